import * as fs from 'node:fs';
import * as path from 'node:path';
import { expectSet } from './apps';
import { repository } from './packages';
import { MINUTE, ROOT, expect, offline, run, succeed } from './processes';

const FIRST_COMMANDS = ['npm ci && npm run synth', 'npm ci && npm test'];
/**
 * The most lines that the README's commands may print, from the clone to the first synth of the app. We aim at 120, but
 * Jest prints a line for each core, and the registry can deprecate a package of others on any day.
 */
const MOST_LINES = 200;
const INSTALLS = /^npm (ci|install)\b/;
/** A scenario runs this command, because it needs a cluster. */
const REHEARSAL = 'npm run rehearse ';

interface Followed {
  readonly folder: string;
  readonly outputs: Array<{ readonly command: string; readonly output: string }>;
}

function blocksOf(readme: string): Array<{ language: string; text: string }> {
  const blocks = fs.readFileSync(path.join(ROOT, readme), 'utf8').matchAll(/^```(sh|ts)\n([\s\S]*?)^```$/gm);
  return [...blocks].map(([, language, text]) => ({ language, text }));
}

function commandsOf(block: string): string[] {
  return block
    .trim()
    .split('\n')
    .map((line) => line.replace(/ +#.*/, ''));
}

/**
 * Types the commands of a README in a fresh clone, in their order, and saves its program as `main.ts`.
 *
 * @param tarball if given, the clone is neither installed, tested nor built again: it borrows the results of this checkout
 * @returns the folder in which the commands end, and what each has printed
 */
export async function followReadme(work: string, readme: string, tarball?: string): Promise<Followed> {
  const outputs: Followed['outputs'] = [];
  let folder = path.join(work, 'clone');
  await succeed(work, ['git', 'clone', '--quiet', (await repository(work)).replace(/^git\+/, ''), folder], MINUTE);
  if (tarball) {
    for (const built of ['lib', 'node_modules']) fs.symlinkSync(path.join(ROOT, built), path.join(folder, built));
  }

  for (const { language, text } of blocksOf(readme)) {
    if (language === 'ts') {
      const isWholeProgram = text.startsWith('import ');
      if (isWholeProgram) fs.writeFileSync(path.join(folder, 'main.ts'), text);
      continue;
    }
    for (const command of commandsOf(text)) {
      if (command.startsWith(REHEARSAL)) continue;
      if (command.startsWith('cd ')) {
        folder = path.resolve(folder, command.slice('cd '.length));
      } else if (!tarball) {
        outputs.push({ command, output: await type(folder, command) });
      } else if (!FIRST_COMMANDS.includes(command)) {
        const borrowing = command.replace('npm pack --quiet --pack-destination', `cp '${tarball}'`);
        outputs.push({ command, output: await type(folder, borrowing) });
      }
    }
  }
  return { folder, outputs };
}

function expectQuiet({ outputs }: Followed): void {
  const untilSynth = outputs.slice(0, outputs.findIndex(({ command }) => command === 'npm run synth') + 1);
  const printed = untilSynth.map(({ output }) => output).join('');
  const lines = printed.trimEnd().split('\n');
  console.log(`  the commands have printed ${lines.length} lines up to the first synth of the app`);
  expect(lines.length <= MOST_LINES, `the commands print ${lines.length} lines`, printed);
  expect(!/EBADENGINE|warn install-scripts.*install:/.test(printed), 'npm warns about our choice of tools', printed);
}

/** Only an install gets a network, so an `npx` of something that is not installed fails. */
function type(folder: string, command: string): Promise<string> {
  const shell = ['sh', '-ec', command];
  return succeed(folder, INSTALLS.test(command) ? shell : offline(shell), 20 * MINUTE);
}

/** The README of the project leads to an app whose `diff` stops a change that Kubernetes rejects. */
export async function startByReadme(work: string, tarball?: string): Promise<void> {
  const [first] = blocksOf('README.md');
  expect(
    commandsOf(first.text).join() === FIRST_COMMANDS.join(),
    `the README does not begin with ${FIRST_COMMANDS.join(' and ')}`,
    first.text,
  );
  const followed = await followReadme(work, 'README.md', tarball);
  expectQuiet(followed);
  const app = followed.folder;
  await expectSet(app, 'alerts');

  const manifest = path.join(app, 'dist/my-app.k8s.yaml');
  fs.writeFileSync(manifest, fs.readFileSync(manifest, 'utf8').replace('storage: 1Gi', 'storage: 30Gi'));
  const { code, output } = await run(app, offline(['npx', 'cdk8s-stateful', 'diff', '--git', 'main', 'dist/']), MINUTE);
  expect(code === 1 && output.includes('30Gi'), `diff exited with ${code} for a larger volume`, output);
}
