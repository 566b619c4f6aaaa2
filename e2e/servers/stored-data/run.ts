/**
 * Opens what earlier releases have stored. Their pods run under crun, with the images of the scenarios but without a cluster.
 * The fault `from-*` upgrades the last release in a cluster.
 *
 * Arguments choose tests by a part of their names.
 */
import '../../harness/build/own-sources';
import { CASES, Case } from './cases';
import { rootOf } from './container';
import { Installation } from './installation';
import { DNS_PROGRAM, GATEWAY, Network } from './network';
import type { Server } from './servers';
import { goBinary } from '../../harness/build/go-binary';
import { installPackages } from '../../harness/cluster/debian-packages';
import { THIS_MACHINE, missingPackages } from '../../harness/cluster/requirements';
import { Image, qualifiedName } from '../../harness/images/image';
import { busybox } from '../../harness/images/library';
import { RunInside, thisCommand } from '../../harness/process/inside';
import type { Run } from '../../harness/process/run';
import { isSelected, selectTests, shared, slowTest } from '../../harness/slow-test';
import { releasedLibrary } from '../../package/release/released-sources';
import { earlierRcloneImage, rcloneImage } from '../../scenarios/support/s3';
import { Store } from '../buckets/store';

/** Set for the process that runs in the namespaces. */
const INSIDE = 'CDK8S_STATEFUL_STORED_DATA';
const PACKAGES = new Map([
  ['crun', 'crun'],
  ['ip', 'iproute2'],
  ['/bin/busybox', 'busybox-static'],
]);

function titleOf({ server, release, what }: Case): string {
  return `${server.title} of ${release}: ${what}`;
}

function imagesOf(server: Server): Image[] {
  return [...server.images(), busybox(), rcloneImage(), earlierRcloneImage()];
}

/** The releases name other tags of BusyBox, for which we have only one build. */
function imageNamed(images: readonly Image[], name: string): Image {
  const repositoryOf = (image: string) => qualifiedName(image).split(':')[0];
  const builds = images.filter((each) => repositoryOf(each.name) === repositoryOf(name));
  const image = builds.find((each) => qualifiedName(each.name) === qualifiedName(name)) ?? builds[0];
  if (image === undefined) throw new Error(`the test has no image ${name}`);
  return image;
}

async function runCase({ server, release, test }: Case, run: Run, network: Network): Promise<void> {
  const images = imagesOf(server);
  const machine = { run, network, imageNamed: (name: string) => imageNamed(images, name) };
  const [first, second] = ['first', 'second'].map((cluster) => new Installation(machine, server, cluster));
  const store = await Store.start({ address: GATEWAY });
  try {
    await test({ released: releasedLibrary(release), server: first, inOtherCluster: second, store });
  } finally {
    await Promise.all([first.stop(0), second.stop(0)]);
    store.stop();
  }
}

function declareTests(): void {
  const network = shared((run) => new Network(run));
  for (const each of CASES) slowTest(titleOf(each), async (run) => runCase(each, run, await network()));
}

async function runWithoutNetwork(): Promise<void> {
  const chosen = new Set(CASES.filter((each) => isSelected(titleOf(each))).map(({ server }) => server));
  for (const packages of [PACKAGES, ...[...chosen].flatMap((server) => server.packages ?? [])]) {
    installPackages(missingPackages(THIS_MACHINE, packages));
  }
  for (const server of chosen) imagesOf(server).forEach(rootOf);
  goBinary(DNS_PROGRAM);
  // The containers end with the namespace of their processes, even if this process is killed.
  const unshare = ['unshare', '--net', '--mount', '--pid', '--fork', '--kill-child', '--mount-proc'];
  // The containers need no cgroups, and crun refuses a machine that has both versions of them.
  const setUp = 'ip link set lo up && mount -t tmpfs tmpfs /sys/fs/cgroup && "$@"';
  const command = [...unshare, 'sh', '-c', setUp, 'sh', ...thisCommand()];
  process.exitCode = await new RunInside(command, { env: { [INSIDE]: 'true' }, what: 'the cases', limit: 7200 }).ended;
}

selectTests(process.argv.slice(2));
if (process.env[INSIDE]) declareTests();
else void runWithoutNetwork();
