// Builds a library around StatefulWorkload with projen's ConstructLibraryCdk8s and the options from docs/guides/installing.md.
import assert from 'node:assert/strict';
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { compileFunction } from 'node:vm';
import { cdk8s, javascript } from 'projen';
import { slowTest } from '../../harness/slow-test';
import { MINUTE, install, pack, succeed } from '../user-start';
import { ROOT } from '../user-start/processes';

const WRAPPER = `import { Size } from 'cdk8s';
import { StatefulWorkload, StatefulWorkloadProps } from 'cdk8s-stateful';
import { Construct } from 'constructs';

export interface QueueProps extends StatefulWorkloadProps {
  readonly image: string;
}

export class Queue extends Construct {
  public readonly workload: StatefulWorkload;

  public constructor(scope: Construct, id: string, props: QueueProps) {
    super(scope, id);
    const { image, ...rest } = props;
    this.workload = new StatefulWorkload(this, id, { runAs: 1000, ...rest });
    const container = this.workload.addContainer({ image, portNumber: 8080 });
    this.workload.claim('data', { storage: Size.gibibytes(1) }).mount(container, '/data');
    this.workload.addPodFile('/etc/queue.conf', 'id={ordinal}');
  }
}
`;

const APP = `const { App, Chart } = require('cdk8s');
const { Queue } = require('./lib');
const chart = new Chart(new App(), 'shop', { namespace: 'prod' });
new Queue(chart, 'orders', { image: 'acme/queue:1.0', replicas: 2 });
require('fs').writeFileSync('objects.json', JSON.stringify(chart.toJson()));
`;

const readJson = (...path: string[]): any => JSON.parse(readFileSync(join(...path), 'utf8'));

function optionsOfGuide(): object {
  const guide = readFileSync(join(ROOT, 'docs/guides/installing.md'), 'utf8');
  const [, options] = /^```js\n([^]*?)^```$/m.exec(guide)!;
  return compileFunction(`return { ${options} };`)();
}

/** Writes the files of the project, and returns its devDependency on our package. Nothing is installed. */
function writeProject(outdir: string, options: object): string {
  process.env.PROJEN_DISABLE_POST = 'true';
  const installedVersion = (name: string): string => readJson(ROOT, 'node_modules', name, 'package.json').version;
  new cdk8s.ConstructLibraryCdk8s({
    outdir,
    name: 'acme-queue',
    author: 'Acme',
    authorAddress: 'platform@acme.example',
    repositoryUrl: 'https://git.acme.example/queue.git',
    defaultReleaseBranch: 'main',
    cdk8sVersion: installedVersion('cdk8s'),
    projenVersion: installedVersion('projen'),
    // projen asks for the same version of jsii-rosetta, whose patch releases have other numbers.
    jsiiVersion: `~${installedVersion('jsii')}`,
    typescriptVersion: installedVersion('typescript'),
    minNodeVersion: '26.0.0',
    packageManager: javascript.NodePackageManager.NPM,
    github: false,
    release: false,
    eslint: false,
    jest: false,
    docgen: false,
    sampleCode: false,
    ...options,
  }).synth();
  return readJson(outdir, 'package.json').devDependencies['cdk8s-stateful'];
}

slowTest('projen replaces the tarball with a version number unless it is told not to', ({ folder }) => {
  const options = { ...optionsOfGuide(), peerDependencyOptions: undefined };
  assert.match(writeProject(folder.file('pinned'), options), /^\d+\.\d+\.\d+$/);
});

slowTest(
  'a library with the options of the guide keeps the tarball, compiles with jsii and renders its workload',
  async ({ folder }) => {
    const tarball = await pack(folder.path);
    const library = folder.file('library');
    // This comes before the install, so that npm never asks a registry for our name.
    assert.equal(writeProject(library, optionsOfGuide()), `file:./${basename(tarball)}`);
    copyFileSync(tarball, join(library, basename(tarball)));
    await succeed(library, ['git', 'init', '--quiet'], MINUTE);
    await succeed(library, ['git', 'add', basename(tarball)], MINUTE);

    mkdirSync(join(library, 'src'));
    writeFileSync(join(library, 'src/index.ts'), WRAPPER);
    await install(library);
    await succeed(library, ['npx', 'projen', 'compile'], 10 * MINUTE);
    await succeed(library, ['node', '--eval', APP], MINUTE);

    const files = readJson(library, 'objects.json').find(({ kind }: any) => kind === 'ConfigMap');
    assert.deepEqual(files.data, { 'orders-0_etc_queue.conf': 'id=0', 'orders-1_etc_queue.conf': 'id=1' });
  },
);
