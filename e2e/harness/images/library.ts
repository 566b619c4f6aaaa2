import { spawnSync } from 'child_process';
import { Image } from './image';
import { JOB_BUSYBOX, STATIC_BUSYBOX } from '../../../src/facts/catalogs/versions';
import { goBinary } from '../build/go-binary';
import { ClusterVersion, coreDns, CoreDnsVersion } from '../build/programs';
import { skippedBuild } from '../build/skipped-builds';

const BUSYBOX_FILE = '/bin/busybox';
/** The published BusyBox has flock but Debian's does not, so the images get it from util-linux. */
export const FLOCK_FILE = '/usr/bin/flock';

/** The tag matches the version of Debian's BusyBox, from which the image is built. */
export const BUSYBOX = 'busybox:1.35.0';
/** The sandbox image, whose container holds a pod's namespaces. */
export const PAUSE = 'registry.k8s.io/pause:3.9';
/** Kubernetes 1.28 gets the CoreDNS that kubeadm installs. 1.34 gets the current one, which other tests build too. */
const CORE_DNS: ReadonlyMap<ClusterVersion, CoreDnsVersion> = new Map([
  ['1.28', '1.10.1'],
  ['1.34', '1.15.0'],
]);

export function coreDnsOf(kubernetes: ClusterVersion): CoreDnsVersion {
  return CORE_DNS.get(kubernetes)!;
}

export function busybox(): Image {
  const applets = (skippedBuild() ?? spawnSync(BUSYBOX_FILE, ['--list'], { encoding: 'utf8' }).stdout)
    .trim()
    .split('\n')
    .filter((name) => name !== 'busybox');
  return {
    name: BUSYBOX,
    programs: { '/bin/busybox': BUSYBOX_FILE, '/bin/flock': FLOCK_FILE },
    links: Object.fromEntries(applets.map((name) => [`/bin/${name}`, 'busybox'])),
    entrypoint: ['sh'],
  };
}

/** Debian's busybox is linked statically, like the published one with this tag. */
export function staticBusybox(): Image {
  return { ...busybox(), name: STATIC_BUSYBOX };
}

/** Debian's busybox under the name of the image that the Jobs and restore pods of the server classes use. */
export function jobBusybox(): Image {
  return { ...busybox(), name: JOB_BUSYBOX };
}

export function pause(): Image {
  return {
    name: PAUSE,
    programs: { '/bin/sleep': BUSYBOX_FILE },
    entrypoint: ['/bin/sleep', 'inf'],
    user: '65535:65535',
  };
}

/** A CoreDNS image with the name that kubeadm's manifests use. */
export function coreDnsImage(version: CoreDnsVersion): Image {
  return {
    name: `registry.k8s.io/coredns/coredns:v${version}`,
    programs: { '/coredns': goBinary(coreDns(version)) },
    entrypoint: ['/coredns'],
  };
}

/** The images that every node gets when the cluster starts. */
export function baseImages(kubernetes: ClusterVersion): readonly Image[] {
  return [pause(), busybox(), jobBusybox(), coreDnsImage(coreDnsOf(kubernetes))];
}
