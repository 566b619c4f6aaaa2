// `npm run corpus:fetch`: fetches the public files that some parts of test:all read.
import { Argument, Command } from 'commander';
import { fetchCommits, fetchFiles, fetchHistories } from './fetch';
import { PLACES } from './places';
import { SOURCES } from './sources';
import { COLLECTIONS, Collection } from '../../../projenrc/test-parts';
import { GITOPS_REPOSITORIES } from '../../linter/history/merged-commits';
import { CHART_REPOSITORY, MANIFEST_REPOSITORIES, cloneNameOf } from '../../linter/history/repositories';
import { SAMPLES, folderNameOf, repositoriesOf } from '../../linter/precision/repositories';

const HISTORIES = [...MANIFEST_REPOSITORIES, CHART_REPOSITORY, ...GITOPS_REPOSITORIES].map((repository) => ({
  url: `https://github.com/${repository.name}`,
  commit: repository.head,
  cloneName: cloneNameOf(repository),
}));

const LABELLED_COMMITS = repositoriesOf(SAMPLES).map((repository) => ({
  url: `https://github.com/${repository.name}`,
  commit: repository.commit,
  cloneName: folderNameOf(repository),
}));

function fetchCollection(collection: Collection): void {
  const folder = PLACES.fetched(collection);
  if (collection === 'history') fetchHistories(HISTORIES, folder, console.log);
  else if (collection === 'precision') fetchCommits(LABELLED_COMMITS, folder, console.log);
  else fetchFiles(SOURCES[collection], folder, console.log);
  console.log(`fetched ${collection} into ${folder}`);
}

const command = new Command('corpus:fetch')
  .description('Fetches public files from their repositories, at fixed commits, into the folder .cache of this clone.')
  .addArgument(new Argument('[collections...]', 'what to fetch').choices(COLLECTIONS).default(COLLECTIONS, 'all'))
  .option('--if-missing', 'leave out the collections that are on this machine already')
  .parse();
const named: Collection[] = command.processedArgs[0];
const collections = command.opts().ifMissing ? named.filter((collection) => !PLACES.has(collection)) : named;

for (const collection of collections) {
  try {
    fetchCollection(collection);
  } catch (error) {
    console.error(`error: ${(error as Error).message}`);
    process.exitCode = 1;
  }
}
