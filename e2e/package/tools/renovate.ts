/**
 * Runs the real Renovate without a network on the files that `init` writes. For each server it must offer the patch
 * release among made-up tags and nothing else, and `diff` must find that update harmless.
 */
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import * as fs from 'node:fs';
import * as os from 'node:os';
import * as path from 'node:path';
import { ManifestDiff } from '../../../src';
import { RENOVATE_FILE, SERVERS, appFiles, serverNamed } from '../../../src/cli/templates';
import { type ServerName, renderedServer } from '../../../test/servers/every-class';
import { condaPackages } from '../../harness/build/conda-packages';
import { npmPackages } from '../../harness/build/npm-packages';
import { shared, slowTest } from '../../harness/slow-test';
import { MINUTE, offline, succeed } from '../user-start';

/** Renovate needs a newer Node than this project. */
const NODE = 'nodejs=24.16.0';

const digestOf = (tag: string) => `sha256:${createHash('sha256').update(tag).digest('hex')}`;
const pinned = (version: string, tag = version) => `${version}@${digestOf(tag)}`;
const outdated = (version: string) => pinned(version, 'an earlier build');

type Case = readonly [server: ServerName, image: string, version: string, offered?: string];

const ETCD = 'gcr.io/etcd-development/etcd';
const PROMETHEUS = 'quay.io/prometheus/prometheus';
const CASES: readonly Case[] = [
  ['Postgres', 'postgres', '17.11-trixie', '17.12-trixie'],
  ['Postgres', 'postgres', '17.11-bookworm', '17.13-bookworm'],
  ['Postgres', 'postgres', outdated('17.11-trixie'), pinned('17.12-trixie')],
  ['Postgres', 'postgres', outdated('17-trixie'), pinned('17-trixie')],
  ['Postgres', 'postgres', '17-trixie'],
  ['Postgres', 'postgres', '17.11'],
  ['Postgres', 'postgres', outdated('17')],
  ['Redis', 'redis', '8.8.2', '8.8.3'],
  ['Redis', 'redis', '8.8.2-alpine', '8.8.4-alpine'],
  ['Redis', 'redis', '8.8'],
  ['Redis', 'redis', outdated('8')],
  ['Valkey', 'valkey/valkey', '9.1.0', '9.1.1'],
  ['MySql', 'mysql', '8.4.11', '8.4.12'],
  ['MariaDb', 'mariadb', '11.8.8', '11.8.9'],
  ['Etcd', ETCD, '3.6.16', '3.6.17'],
  ['Etcd', ETCD, outdated('3.6.16'), pinned('3.6.17', 'v3.6.17')],
  ['Kafka', 'apache/kafka', '4.3.1', '4.3.2'],
  ['ZooKeeper', 'zookeeper', '3.9.5', '3.9.6'],
  ['Nats', 'nats', '2.14.5', '2.14.6'],
  ['Nats', 'nats', outdated('2.14.5-alpine'), pinned('2.14.6-alpine')],
  ['Prometheus', PROMETHEUS, '3.13.2', '3.13.3'],
  ['Prometheus', PROMETHEUS, outdated('3')],
  ['Memcached', 'memcached', '1.6.45', '1.6.46'],
];

/** Each image has a patch release, and newer minor and major versions, variants or release candidates. */
const TAGS: Readonly<Record<string, string>> = {
  'postgres': '17 17.11 17.13 17-trixie 17.12-trixie 17.13-bookworm 17.14-forky 18-trixie 18.6-trixie 19beta1-trixie',
  'redis': '8 8.8 8.8.3 8.8.4-alpine 8.10 8.10.0 9 9.0.0 latest',
  'valkey/valkey': '9.1.1 9.1.2-alpine 9.2.0 10.0.0',
  'mysql': '8.4.12 8.4.13-oraclelinux10 8.5.0 9.7.0',
  'mariadb': '11.8.9 11.8.10-ubi 11.9.1 12.3.2',
  [ETCD]: 'v3.6.17 v3.6.18-arm64 v3.7.0 v4.0.0',
  'apache/kafka': '4.3.2 4.3.3-rc1 4.4.0 5.0.0',
  'zookeeper': '3.9.6 3.9.7-jre-21 3.10.0 4.0.0',
  'nats': '2.14.5 2.14.6 2.14.6-alpine 2.14.7-scratch 2.15.0 3.0.0',
  [PROMETHEUS]: 'v3 v3.13.3 v3.13.4-rc.0 v3.14.0 v4 v4.0.0',
  'memcached': '1.6.46 1.6.47-alpine 1.7.0 2.0.0',
};

type Files = Readonly<Record<string, string>>;

function filesOfInit(id: string): Files {
  const library = { name: 'cdk8s-stateful', version: '1.0.0', peerDependencies: {} };
  const files = appFiles({ name: 'app', server: serverNamed(id)!, library, from: '^1.0.0' });
  return Object.fromEntries(files.map(({ fileName, text }) => [fileName, text]));
}

/** For each file, its text after each update that Renovate offers. */
async function updatesOf(files: Files, ...presets: string[]): Promise<(file: string) => string[]> {
  const work = fs.mkdtempSync(path.join(os.tmpdir(), 'renovate-'));
  const [app, tagsFile, resultFile] = ['app', 'tags.json', 'result.json'].map((name) => path.join(work, name));
  try {
    fs.mkdirSync(app);
    const config = JSON.parse(filesOfInit('postgres')[RENOVATE_FILE]);
    config.extends.push(...presets);
    for (const [name, text] of Object.entries({ ...files, [RENOVATE_FILE]: JSON.stringify(config) })) {
      fs.writeFileSync(path.join(app, name), text);
    }
    const tags = Object.entries(TAGS).map(([image, list]) => [image, list.split(' ')]);
    fs.writeFileSync(tagsFile, JSON.stringify(Object.fromEntries(tags)));
    const node = path.join(condaPackages(NODE), 'bin/node');
    const dist = path.join(npmPackages('renovate'), 'node_modules/renovate/dist');
    const driver = path.join(__dirname, 'renovate-updates.mjs');
    await succeed(app, offline([node, driver, dist, tagsFile, resultFile]), 5 * MINUTE);
    const { problems, updates } = JSON.parse(fs.readFileSync(resultFile, 'utf8'));
    assert.deepEqual(problems, []);
    return (name) => updates.filter(({ file }: any) => file === name).map(({ text }: any) => text);
  } finally {
    fs.rmSync(work, { recursive: true, force: true });
  }
}

const declaration = (image: string, version: string) => `  // renovate: image=${image}\n  version: '${version}',\n`;
const inPython = (version: string) => `# 8.8.2\r\n# renovate: image=redis\r\nREDIS_8 = "${version}"\r\n`;
const twice = (first: string, second: string) => declaration('redis', first) + declaration('redis', second);
const compose = (tag: string) => `services:\n  cache:\n    image: redis:${tag}\n`;

function expectHarmless(server: ServerName, from: string, to: string): void {
  const [before, after] = [from, to].map((version) => renderedServer(server, { version }).yaml);
  const { changes, notJudged = [] } = new ManifestDiff().compareYaml(before, after);
  const concerns = changes.filter(({ effect }) => ['hazard', 'rejected'].includes(effect));
  assert.deepEqual([...concerns.map(({ message }) => message), ...notJudged], []);
}

const offeredUpdates = shared(() =>
  updatesOf({
    ...Object.fromEntries(CASES.map(([, image, version], index) => [`${index}.ts`, declaration(image, version)])),
    ...Object.fromEntries(SERVERS.map(({ id }) => [`${id}.ts`, filesOfInit(id)['main.ts']])),
    'main.py': inPython('8.8.2'),
    'twice.ts': twice('8.8.2', '8.8.2'),
    'variable.ts': `// renovate: image=redis\nversion,\nother: '8.8.2',\n`,
    'compose.yaml': compose('8.8.2'),
  }),
);

for (const [index, [server, image, version, next]] of CASES.entries()) {
  const name = `${server} ${version} gets ${next ?? 'no update'}`.replace(/(?<=sha256:\w{6})\w+/g, '…');
  slowTest(name, async () => {
    const offered = await offeredUpdates();
    const updates = offered(`${index}.ts`);
    assert.deepEqual(updates, next === undefined ? [] : [declaration(image, next)], `${version} gets ${updates}`);
    if (next !== undefined) expectHarmless(server, version, next);
  });
}

slowTest('the main.ts of every app gets its patch release', async () => {
  const offered = await offeredUpdates();
  for (const { id, repository, version } of SERVERS) {
    const [, , , next] = CASES.find(([, image, from]) => image === repository && from === version)!;
    assert.deepEqual(offered(`${id}.ts`), [filesOfInit(id)['main.ts'].replace(`'${version}'`, `'${next}'`)]);
  }
});

slowTest('only the line after the comment changes, and other uses of an image keep their updates', async () => {
  const offered = await offeredUpdates();
  assert.deepEqual(offered('main.py'), [inPython('8.8.3')]);
  assert.deepEqual(offered('twice.ts'), [twice('8.8.3', '8.8.2'), twice('8.8.2', '8.8.3')]);
  assert.deepEqual(offered('variable.ts'), []);
  assert.deepEqual(offered('compose.yaml'), [compose('8.10.0'), compose('9.0.0')]);
});

slowTest('NATS does not get the digest of another variant', async () => {
  const withPins = await updatesOf({ 'nats.ts': declaration('nats', '2.14.5') }, 'docker:pinDigests');
  assert.deepEqual(withPins('nats.ts'), [declaration('nats', '2.14.6')]);
});
