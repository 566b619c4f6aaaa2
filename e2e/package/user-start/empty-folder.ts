import * as fs from 'node:fs';
import * as path from 'node:path';
import { expectSet, install } from './apps';
import { MINUTE, expect, offline, succeed } from './processes';

/** Source maps, browser builds, the TypeScript sources of dependencies, and the declarations of the commands. */
const UNUSED = /\.map$|\/browser\/|^node_modules\/.*(?<!\.d)\.ts$|^lib\/cli\/.*\.d\.ts$/;
/** An ES module in plain JavaScript, which needs no compiler and uses named imports. */
const REDIS = `import { App, Chart, Size } from 'cdk8s';
import { StatefulWorkload } from 'cdk8s-stateful';

const app = new App();
const redis = new StatefulWorkload(new Chart(app, 'cache', { namespace: 'prod' }), 'redis', { replicas: 3, runAs: 999 });
const server = redis.addContainer({
  image: 'redis:8.2',
  ports: [{ name: 'redis', number: 6379 }],
  command: redis.byOrdinal({ first: ['redis-server'], others: ['redis-server', '--replicaof', redis.fqdn(0), '6379'] }),
});
redis.claim('data', { storage: Size.gibibytes(1) }).mount(server, '/data');
app.synth();
`;

/** Installs only this package into an empty folder. npm adds its peer dependencies. */
async function installAlone(folder: string, from: string): Promise<void> {
  fs.mkdirSync(folder);
  // npm 12 installs nothing from Git without this setting, as docs/guides/installing.md explains.
  fs.writeFileSync(path.join(folder, '.npmrc'), 'allow-git=root\n');
  await install(folder, from);
  const installed = fs.readdirSync(path.join(folder, 'node_modules/cdk8s-stateful'), {
    recursive: true,
    encoding: 'utf8',
  });
  const unused = installed.filter((file) => UNUSED.test(file));
  expect(unused.length === 0, 'the installed package has files that nothing reads', unused.join('\n'));
  fs.writeFileSync(path.join(folder, 'redis.mjs'), REDIS);
}

async function synthRedis(folder: string): Promise<void> {
  await succeed(folder, offline([process.execPath, 'redis.mjs']), MINUTE);
  await expectSet(folder, 'redis', [process.execPath, 'node_modules/.bin/cdk8s-stateful']);
}

/** Installs the tarball into an empty folder, and runs an app that is an ES module. */
export async function startInEmptyFolder(work: string, tarball: string): Promise<void> {
  const folder = path.join(work, 'module-app');
  await installAlone(folder, tarball);
  await synthRedis(folder);
}

/** Installs from the Git repository into an empty folder, for which npm must build the package. */
export async function startFromGit(work: string, url: string): Promise<void> {
  const folder = path.join(work, 'git-app');
  await installAlone(folder, url);
  await synthRedis(folder);
}
