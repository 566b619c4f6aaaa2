// Writes rendered apps to a folder, so that they can be read while their findings are labelled.
import { cpSync } from 'fs';
import { join } from 'path';
import { Command } from 'commander';
import { renderedApps } from './rendered-apps';
import { folderNameOf, readRepository } from './repositories';

const command = new Command('write-apps')
  .description('Renders each app into <folder>/<owner>+<name>/<app>.yaml.')
  .argument('<folder>', 'where to write the apps')
  .argument('<repositories...>', 'files like those in e2e/linter/precision/repositories')
  .parse();
const [folder, ...repositoryFiles] = command.args;

for (const repositoryFile of repositoryFiles) {
  try {
    for (const { repository, name, file } of renderedApps([readRepository(repositoryFile)])) {
      cpSync(file, join(folder, folderNameOf(repository), `${name}.yaml`));
    }
  } catch (error) {
    console.error(`error: ${(error as Error).message}`);
    process.exitCode = 1;
  }
}
