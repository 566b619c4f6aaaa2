// Runs `cdk8s-stateful images` with the real crane against a real registry. Every image name has the address of that
// registry, so no other host is contacted.
import { deepStrictEqual, match, ok, strictEqual } from 'assert';
import { spawnSync } from 'child_process';
import { mkdirSync, writeFileSync } from 'fs';
import { join } from 'path';
import { parse } from 'yaml';
import { Ended, buildCommand, runCommand } from './command';
import { LocalRegistry, PASSWORD, REGISTRY_PACKAGES } from './local-registry';
import { runTool } from '../../harness/build/cached-folder';
import { installPackages } from '../../harness/cluster/debian-packages';
import { THIS_MACHINE, missingPackages } from '../../harness/cluster/requirements';
import { Image } from '../../harness/images/image';
import { freePort } from '../../harness/process/ports';
import { shared, slowTest } from '../../harness/slow-test';

const SECRET = 'a-token-in-a-variable';
const PASSWD = 'root:x:0:0::/root:/bin/sh\nnobody:x:65534:65534::/:/bin/false\napp:x:10001:10002::/:/bin/false\n';
const BASE: Image = { name: 'base', programs: {}, texts: { '/etc/passwd': PASSWD }, variables: { TOKEN: SECRET } };
const NAMED: Image = { ...BASE, user: 'app:app', volumes: ['/var/log/app'] };
const LONG_PATH = `/usr/${'long-name/'.repeat(30)}passwd`;

const IMAGES: Readonly<Record<string, Image>> = {
  'team/named:1': NAMED,
  'team/numeric:1': { ...BASE, user: '1000:1000' },
  'team/numeric:2': { ...BASE, user: '2000' },
  'team/root:1': BASE,
  'library/postgres:17': { ...BASE, volumes: ['/var/lib/postgresql/data'] },
  'library/postgres:16': { ...BASE, user: '26' },
};

/** Changes to the files of `team/named:1`, each as a further layer. */
const LAYERS: Readonly<Record<string, string>> = {
  'team/no-passwd:1': 'touch etc/.wh.passwd',
  'team/renumbered:1': 'echo app:x:20002:0::/: >etc/passwd',
  'team/hard-linked:1': 'echo app:x:40004:0::/: >users; ln users etc/passwd',
  'team/linked:1': `mkdir -p "$(dirname .${LONG_PATH})"; echo app:x:30003:0::/: >.${LONG_PATH}; ln -s ..${LONG_PATH} etc/passwd`,
};

/** A registry with the images above, and the command line. */
class Site {
  private readonly command = buildCommand();

  public constructor(
    public readonly registry: LocalRegistry,
    public readonly folder: string,
  ) {}

  /** Runs `images` on a StatefulSet with these images. The output has `REGISTRY` in place of the registry's address. */
  public async images(paths: readonly string[], { password = PASSWORD, args = [] as string[] } = {}): Promise<Ended> {
    const { registry, folder, command } = this;
    const containers = paths.map((path, i) => ({ name: `c${i}`, image: registry.name(path) }));
    const spec = { template: { spec: { containers } } };
    const set = { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'app' }, spec };
    const options = { cwd: folder, env: registry.environment(password) };
    const { status, stdout, stderr } = await runCommand(command, ['images', ...args], [set], options);
    for (const secret of [SECRET, password]) ok(!(stdout + stderr).includes(secret), `${secret} was printed`);
    const general = (text: string) => text.replaceAll(registry.host, 'REGISTRY');
    console.log(general(stderr + stdout).replace(/^(?=.)/gm, '    '));
    return { status, stdout: general(stdout), stderr: general(stderr) };
  }
}

const NAMED_FACTS = { user: 'app', runAs: 10001, volumes: ['/var/log/app'] };

function assertPrints({ status, stdout }: Ended, exitCode: number, images: object): void {
  deepStrictEqual({ status, ...parse(stdout) }, { status: exitCode, images });
}

/** The last case stops the registry. */
const CASES: Readonly<Record<string, (site: Site) => Promise<void>>> = {
  'a named user gets the ID from /etc/passwd': async (site) => {
    const ended = await site.images(['team/named:1']);
    assertPrints(ended, 0, { 'REGISTRY/team/named': NAMED_FACTS });
    match(ended.stderr, /team\/named:1: downloading layers/);
  },
  'numeric users need no layer, and tags that differ get an entry each': async (site) => {
    const before = site.registry.server.log.length;
    assertPrints(await site.images(['team/numeric:1', 'team/numeric:2']), 0, {
      'REGISTRY/team/numeric:1': { user: 1000, runAs: 1000 },
      'REGISTRY/team/numeric:2': { user: 2000, runAs: 2000 },
    });
    const requests = site.registry.server.log.slice(before);
    const { config, layers } = JSON.parse(await site.registry.crane('manifest', site.registry.name('team/numeric:1')));
    deepStrictEqual([requests.includes(config.digest), requests.includes(layers[0].digest)], [true, false]);
  },
  'an image that starts as root gets a list of likely users': async (site) => {
    const ended = await site.images(['team/root:1']);
    assertPrints(ended, 0, { 'REGISTRY/team/root': { user: 'root' } });
    match(
      ended.stdout,
      /unknown, because the image starts as root. Likely users, if it can start without root: 10001 \("app"\)\.\n/,
    );
  },
  'an index is read for amd64, or for the only platform that it has': async (site) => {
    const ended = await site.images(['team/both:1', 'team/arm-only:1']);
    assertPrints(ended, 0, {
      'REGISTRY/team/both': NAMED_FACTS,
      'REGISTRY/team/arm-only': { ...NAMED_FACTS, runAs: 20002 },
    });
    match(ended.stdout, /linux\/arm64[^]*linux\/amd64/);
  },
  'a later layer deletes /etc/passwd, replaces it, or makes it a link': async (site) => {
    const ended = await site.images(Object.keys(LAYERS));
    assertPrints(ended, 0, {
      'REGISTRY/team/no-passwd': { user: 'app', volumes: ['/var/log/app'] },
      'REGISTRY/team/renumbered': { ...NAMED_FACTS, runAs: 20002 },
      'REGISTRY/team/hard-linked': { user: 'app', volumes: ['/var/log/app'] },
      'REGISTRY/team/linked': { ...NAMED_FACTS, runAs: 30003 },
    });
    match(ended.stdout, /unknown, because the image has no \/etc\/passwd/);
  },
  'a missing tag is reported, and the other images are printed': async (site) => {
    const ended = await site.images(['team/named:1', 'team/root:404', 'library/postgres:404']);
    assertPrints(ended, 1, { 'REGISTRY/team/named': NAMED_FACTS });
    match(ended.stderr, /^error: REGISTRY\/team\/root:404: crane says: .*MANIFEST_UNKNOWN/m);
    match(ended.stderr, /^error: REGISTRY\/library\/postgres:404: crane says: .*MANIFEST_UNKNOWN/m);
  },
  'the copy of a known image is compared with our facts': async (site) => {
    const same = await site.images(['library/postgres:17']);
    deepStrictEqual([same.status, same.stdout], [0, '']);
    const other = await site.images(['library/postgres:16']);
    deepStrictEqual([other.status, other.stdout], [1, '']);
    match(other.stderr, /it starts as 26, but the rules assume "root"/);
    match(other.stderr, /it has no VOLUME "\/var\/lib\/postgresql\/data"/);
  },
  'the printed section is accepted as settings, and agrees with the registry': async (site) => {
    const paths = [...Object.keys(IMAGES).filter((path) => path.startsWith('team/')), ...Object.keys(LAYERS)];
    const settings = join(site.folder, 'printed.yaml');
    writeFileSync(settings, (await site.images(paths)).stdout.replaceAll('REGISTRY', site.registry.host));
    const { status, stdout, stderr } = await site.images(paths, { args: ['--config', settings] });
    deepStrictEqual([status, stdout], [0, '']);
    match(stderr, /no difference from the facts for 8 known images/);
  },
  'a wrong password is reported': async (site) => {
    const { status, stdout, stderr } = await site.images(['team/named:1'], { password: 'not-the-password' });
    deepStrictEqual([status, stdout], [1, '']);
    match(stderr, /^error: REGISTRY\/team\/named:1: crane says: .*UNAUTHORIZED/m);
  },
  'a registry that does not answer runs into the time limit, and no crane is left': async (site) => {
    site.registry.server.signal('SIGSTOP');
    const { status, stderr } = await site
      .images(['team/named:1'], { args: ['--timeout', '2'] })
      .finally(() => site.registry.server.signal('SIGCONT'));
    strictEqual(status, 1);
    match(stderr, /did not finish within 2 s/);
    strictEqual(spawnSync('pgrep', ['--full', `^crane .*${site.registry.host}`]).status, 1);
  },
  'a stopped registry is reported for each image': async (site) => {
    await site.registry.server.stop();
    const { status, stdout, stderr } = await site.images(['team/named:1', 'team/root:1']);
    deepStrictEqual([status, stdout], [1, '']);
    strictEqual(stderr.match(/^error: .*crane says: .*connection refused/gm)?.length, 2);
  },
};

async function fill(registry: LocalRegistry, folder: string): Promise<void> {
  const name = (path: string) => registry.name(path);
  for (const [path, image] of Object.entries(IMAGES)) await registry.push(image, path);
  for (const [i, [path, change]] of Object.entries(LAYERS).entries()) {
    const layer = join(folder, `layer-${i}`);
    mkdirSync(join(layer, 'etc'), { recursive: true });
    // In reverse order, the target of the link comes before the link.
    runTool('sh', '-ec', `cd "$0"; ${change}; tar -cf "$0.tar" $(ls -r)`, layer);
    await registry.crane('mutate', name('team/named:1'), '--append', `${layer}.tar`, '--tag', name(path));
  }
  const [amd, arm] = [name('team/parts:amd64'), name('team/parts:arm64')];
  await registry.crane('mutate', name('team/named:1'), '--set-platform', 'linux/amd64', '--tag', amd);
  await registry.crane('mutate', name('team/renumbered:1'), '--set-platform', 'linux/arm64', '--tag', arm);
  await registry.crane('index', 'append', '--manifest', arm, '--manifest', amd, '--tag', name('team/both:1'));
  await registry.crane('index', 'append', '--manifest', arm, '--tag', name('team/arm-only:1'));
}

const filledSite = shared(async (run) => {
  installPackages(missingPackages(THIS_MACHINE, REGISTRY_PACKAGES));
  const site = new Site(await LocalRegistry.start(run, await freePort()), run.folder.path);
  await fill(site.registry, site.folder);
  return site;
});

for (const [title, test] of Object.entries(CASES)) slowTest(title, async () => test(await filledSite()));
