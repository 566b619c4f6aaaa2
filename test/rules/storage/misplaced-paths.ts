// Generates a correct StatefulSet for every image with a data directory, and the mistakes that are tried on each.
import { readConfig } from '../../../src/check/engine/settings/config';
import { SOFTWARE } from '../../../src/facts';
import { APPLICATIONS } from '../../../src/facts/catalogs/applications';
import { VENDOR_IMAGES } from '../../../src/facts/catalogs/vendors';
import type { DataDirectory } from '../../../src/facts/software';
import { RULES } from '../../../src/rules';
import type { Finding } from '../../../src/rules/finding';
import { judge } from '../../../src/rules/runner/run';
import { type ValidSet, validSet } from '../harness';

type DataFact = Omit<DataDirectory, 'source'>;

/** An image, with what a container needs so that it keeps its data in `directory`. */
export interface ImageCase {
  /** The name in the lists of exceptions: the id of a server, or the title of another image. */
  readonly name: string;
  readonly image: string;
  readonly directory: string;
  /** Where the PVC belongs: at the directory, or at the VOLUME that contains it. */
  readonly mountPath: string;
  readonly hasImageVolume: boolean;
  /** The directories that need a PVC as well, such as that of a transaction log. */
  readonly others: readonly string[];
  readonly settings: object;
  /** The image's entry in the section `images` of the settings file. */
  readonly stated?: object;
}

/** The first of these that the facts about an image accept becomes its tag. */
const TAGS = ['17.6', '18.1', '5.7', '2.7', '3.1', '1.11', 'v3.6.5', 'v3.5.21'];
/** Where the data goes if an image has no default directory. */
const CHOSEN = '/srv/store';

/** What makes a server use its data directory, where that takes more than one setting. */
const SETTINGS: Readonly<Record<string, object>> = {
  nats: { args: ['--jetstream'] },
  consul: { args: ['agent', '-server'] },
  minio: { args: ['server', CHOSEN] },
  vault: {
    args: ['server'],
    env: [
      { name: 'STORAGE', value: 'storage "raft"' },
      { name: 'VAULT_RAFT_PATH', value: CHOSEN },
    ],
  },
  redis: { args: ['--appendonly', 'yes'] },
  valkey: { args: ['--appendonly', 'yes'] },
};

function imageCase(
  name: string,
  image: string,
  fact: DataFact,
  server = name,
  changes: readonly DataFact[] = [],
): ImageCase {
  const directory = fact.directory ?? CHOSEN;
  const hasImageVolume = fact.volume !== undefined && `${directory}/`.startsWith(`${fact.volume}/`);
  return {
    name,
    image,
    directory,
    mountPath: hasImageVolume ? fact.volume! : directory,
    hasImageVolume,
    others: changes.map((each) => each.directory!),
    settings: SETTINGS[server] ?? (fact.directory === undefined ? settingOf(fact) : {}),
  };
}

function settingOf({ settings: [name] = [] }: DataFact): object {
  return name.startsWith('-') ? { args: [`${name}=${CHOSEN}`] } : { env: [{ name, value: CHOSEN }] };
}

/** A tag that selects this one of the facts about an image. */
function tagFor(fact: DataFact, facts: readonly DataFact[]): string {
  const tag = TAGS.find((each) => facts.find(({ tag: pattern }) => pattern?.test(each) ?? true) === fact);
  if (tag === undefined) throw new Error(`add a tag that matches ${fact.tag} to TAGS`);
  return tag;
}

function serverCases(
  name: string,
  repository: string,
  id: string,
  all: readonly DataFact[],
  changes?: readonly DataFact[],
) {
  const facts = all.filter(({ special }) => special === undefined);
  return facts.map((fact) => imageCase(name, `${repository}:${tagFor(fact, facts)}`, fact, id, changes));
}

/** A name that a vendor's pattern matches: the first alternative of each group, without the optional ones. */
function repositoryMatching(pattern: RegExp): string {
  const name = pattern.source
    .replace('(^|\\/)', '')
    .replace(/\([^()]*\)\?/g, '')
    .replace(/\(([^|()]*)[^()]*\)/g, '$1')
    .replace(/\\d\+/g, '9')
    .replace(/[\\$]/g, '');
  if (!pattern.test(name)) throw new Error(`cannot make up a name that matches ${pattern}`);
  return name;
}

const OWN = 'registry.example.com/team/app';
const OWN_DATA = '/var/lib/app/store';

/** The images of a company, whose facts come from the settings. Each server is also the base of one. */
function statedCases(servers: readonly ImageCase[]): ImageCase[] {
  const plain = imageCase('stated', `${OWN}:4.2`, { directory: OWN_DATA });
  const onVolume = imageCase('stated', `${OWN}:4.3`, { directory: OWN_DATA, volume: '/var/lib/app' });
  return [
    { ...plain, stated: { dataDirectories: [OWN_DATA] } },
    { ...onVolume, stated: { dataDirectories: [OWN_DATA], volumes: ['/var/lib/app', '/var/log/app'] } },
    { ...plain, image: 'postgres:17.6', stated: { dataDirectories: [OWN_DATA] } },
    ...servers.map((server, i) => ({ ...server, image: `${OWN}:build-${i}`, stated: { builtFrom: server.image } })),
  ];
}

const KNOWN_CASES: readonly ImageCase[] = [
  ...SOFTWARE.flatMap(({ id, images, data = [], changes }) => serverCases(id, images[0], id, data, changes)),
  ...SOFTWARE.flatMap(({ id, bitnami }) =>
    serverCases(`bitnami ${id}`, `bitnamilegacy/${bitnami?.names?.[0] ?? id}`, id, bitnami?.data ?? []),
  ),
  ...VENDOR_IMAGES.flatMap(({ server, repository, data }) => {
    const name = repositoryMatching(repository);
    return data ? serverCases(name, name, server, [data]) : [];
  }),
  ...APPLICATIONS.flatMap(({ title, images, data, moreData }) =>
    data ? serverCases(title, images[0], title, [data], moreData) : [],
  ),
];

export const IMAGE_CASES: readonly ImageCase[] = [...KNOWN_CASES, ...statedCases(KNOWN_CASES)];

/** A StatefulSet that runs the image with a PVC at each of its data directories. */
function correctSet({ image, mountPath, others, settings }: ImageCase): ValidSet {
  const s = validSet();
  s.set.spec.replicas = 1;
  Object.assign(s.container, { image }, structuredClone(settings));
  s.container.volumeMounts = [mountPath, ...others].map((at, i) => ({ name: 'data', mountPath: at, subPath: `${i}` }));
  s.pod.volumes = [];
  return s;
}

/** A way to misplace a path. `twin` is a similar manifest that is correct. */
export interface Mistake {
  readonly name: string;
  /** The rules that may report the mistake. Exactly one finding is expected. */
  readonly rules: readonly string[];
  readonly make: (s: ValidSet, image: ImageCase) => void;
  readonly twin: (s: ValidSet, image: ImageCase) => void;
  /** Set if the mistake only loses the data, which is acceptable for a cache. */
  readonly losesData?: true;
  /** For a mistake that is harmless for some images: whether it is one for this image. */
  readonly appliesTo?: (image: ImageCase) => boolean;
}

const dataMount = ({ container }: ValidSet) => container.volumeMounts[0];

function withVolume(s: ValidSet, source: object): void {
  delete s.set.spec.volumeClaimTemplates;
  s.pod.volumes.push({ name: 'data', ...source });
}

function withoutVolumes(s: ValidSet): void {
  delete s.set.spec.volumeClaimTemplates;
  s.container.volumeMounts = [];
}

function addMount(s: ValidSet, name: string, mountPath: string, more: object = {}): void {
  s.container.volumeMounts.push({ name, mountPath, ...more });
}

function addScratch(s: ValidSet, mountPath: string): void {
  s.pod.volumes.push({ name: 'scratch', emptyDir: {} });
  addMount(s, 'scratch', mountPath);
}

function addReader(s: ValidSet): void {
  const volumeMounts = [{ name: 'data', mountPath: '/backup', readOnly: true }];
  s.pod.containers.push({ ...s.container, name: 'reader', image: 'busybox:1.37', ports: [], volumeMounts });
}

const EXISTING_CLAIM = { persistentVolumeClaim: { claimName: 'store' } };

export const DATA_MISTAKES: readonly Mistake[] = [
  {
    name: 'there is no volume at all',
    rules: ['stateful-without-storage'],
    losesData: true,
    make: withoutVolumes,
    twin: (s) => withVolume(s, EXISTING_CLAIM),
  },
  {
    name: 'the only volume is the time zone of the node',
    rules: ['stateful-without-storage'],
    losesData: true,
    make: (s) => {
      withoutVolumes(s);
      s.pod.volumes.push({ name: 'zone', hostPath: { path: '/etc/localtime' } });
      addMount(s, 'zone', '/etc/localtime', { readOnly: true });
    },
    twin: (s) => withVolume(s, { nfs: { server: 'nfs.example', path: '/store' } }),
  },
  {
    name: 'the PVC is somewhere else',
    rules: ['data-off-claim'],
    make: (s) => (dataMount(s).mountPath = '/mnt/elsewhere'),
    twin: (s) => addMount(s, 'data', '/mnt/elsewhere', { subPath: 'other' }),
  },
  {
    name: 'the PVC is only below the data directory',
    rules: ['data-off-claim'],
    make: (s, { directory }) => (dataMount(s).mountPath = `${directory}/extra`),
    twin: (s, { directory }) => addMount(s, 'data', `${directory}/extra`, { subPath: 'other' }),
  },
  {
    name: 'the PVC is above a VOLUME of the image',
    rules: ['data-off-claim'],
    appliesTo: ({ hasImageVolume, mountPath }) => hasImageVolume && mountPath.lastIndexOf('/') > 0,
    make: (s, { mountPath }) => (dataMount(s).mountPath = mountPath.replace(/\/[^/]+$/, '')),
    twin: (s, { mountPath }) => addMount(s, 'data', mountPath.replace(/\/[^/]+$/, ''), { subPath: 'other' }),
  },
  {
    name: 'the pod has a PVC that nothing mounts',
    rules: ['data-off-claim'],
    make: (s) => {
      withVolume(s, EXISTING_CLAIM);
      s.container.volumeMounts = [];
    },
    twin: (s) => withVolume(s, EXISTING_CLAIM),
  },
  {
    name: 'nothing mounts the claim template',
    rules: ['vct-unmounted'],
    make: (s) => (s.container.volumeMounts = []),
    twin: () => undefined,
  },
  {
    name: 'only another container mounts the PVC',
    rules: ['data-off-claim'],
    losesData: true,
    make: (s) => {
      addReader(s);
      s.container.volumeMounts = [];
    },
    twin: addReader,
  },
  {
    name: 'the data is on an emptyDir',
    rules: ['data-path-ephemeral', 'stateful-without-storage'],
    losesData: true,
    make: (s) => withVolume(s, { emptyDir: {} }),
    twin: (s) => addScratch(s, '/var/log/scratch'),
  },
  {
    name: 'the data is on an emptyDir, and the PVC holds backups',
    rules: ['data-path-ephemeral'],
    losesData: true,
    make: (s, { mountPath }) => {
      dataMount(s).mountPath = '/backup';
      addScratch(s, mountPath);
    },
    twin: (s) => addScratch(s, '/backup'),
  },
  {
    name: 'the data is on an emptyDir with the PVC below it',
    rules: ['data-off-claim'],
    losesData: true,
    make: (s, { mountPath, directory }) => {
      dataMount(s).mountPath = `${directory}/extra`;
      addScratch(s, mountPath);
    },
    twin: (s, { directory }) => addScratch(s, `${directory}/extra`),
  },
  {
    name: 'the mount is read-only',
    rules: ['written-path-writable'],
    make: (s) => (dataMount(s).readOnly = true),
    twin: (s) => addMount(s, 'data', '/mnt/copy', { readOnly: true }),
  },
  {
    name: 'the volume of the PVC is read-only',
    rules: ['written-path-writable'],
    make: (s) => withVolume(s, { persistentVolumeClaim: { claimName: 'store', readOnly: true } }),
    twin: (s) => withVolume(s, { persistentVolumeClaim: { claimName: 'store', readOnly: false } }),
  },
  {
    name: 'the root is read-only and there is no volume',
    // If the tag does not show whether the image has a VOLUME, only the loss of the data is certain.
    rules: ['written-path-writable', 'stateful-without-storage'],
    appliesTo: ({ hasImageVolume }) => !hasImageVolume,
    make: (s) => {
      withoutVolumes(s);
      s.container.securityContext.readOnlyRootFilesystem = true;
    },
    twin: (s) => (s.container.securityContext.readOnlyRootFilesystem = true),
  },
];

/** Gives the container a variable that names a file, and the pod a volume with that file. */
function withFile(s: ValidSet, mount: object | undefined, volume: object = {}): void {
  s.container.env = [...(s.container.env ?? []), { name: 'EXTRA_FILE', value: '/etc/extra/extra.conf' }];
  s.pod.volumes.push({ name: 'extra', configMap: { name: 'extra', ...volume } });
  if (mount) s.container.volumeMounts.push({ name: 'extra', ...mount });
  const metadata = { name: 'extra', namespace: 'prod' };
  s.objects.push({ apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { 'extra.conf': 'x' } });
}

const AT_DIRECTORY = { mountPath: '/etc/extra' };
const AT_FILE = { mountPath: '/etc/extra/extra.conf', subPath: 'extra.conf' };
const renamedTo = (path: string) => ({ items: [{ key: 'extra.conf', path }] });

export const FILE_MISTAKES: readonly Mistake[] = [
  {
    name: 'the volume with a named file is not mounted',
    make: (s: ValidSet) => withFile(s, undefined),
    twin: (s: ValidSet) => withFile(s, AT_DIRECTORY),
  },
  {
    name: 'the volume with a named file is mounted elsewhere',
    make: (s: ValidSet) => withFile(s, { mountPath: '/etc/other' }),
    twin: (s: ValidSet) => withFile(s, { mountPath: '/etc/extra/' }),
  },
  {
    name: 'the volume gives a named file another name',
    make: (s: ValidSet) => withFile(s, AT_DIRECTORY, renamedTo('other.conf')),
    twin: (s: ValidSet) => withFile(s, { ...AT_FILE, subPath: 'other.conf' }, renamedTo('other.conf')),
  },
  {
    name: 'a mount without subPath makes a directory of a named file',
    make: (s: ValidSet) => withFile(s, { mountPath: AT_FILE.mountPath }),
    twin: (s: ValidSet) => withFile(s, AT_FILE),
  },
  {
    name: 'a subPath that is no key makes a directory of a named file',
    make: (s: ValidSet) => withFile(s, { ...AT_FILE, subPath: 'extra.cfg' }),
    twin: (s: ValidSet) => withFile(s, AT_FILE),
  },
].map((mistake) => ({ ...mistake, rules: ['named-file-mounted'] }));

const PATH_RULES = new Set([...DATA_MISTAKES, ...FILE_MISTAKES].flatMap(({ rules }) => rules));

/** The errors and warnings about paths that a changed StatefulSet has. */
export function pathFindings(image: ImageCase, change: Mistake['make']): Finding[] {
  const s = correctSet(image);
  change(s, image);
  const rules = RULES.filter(({ id }) => PATH_RULES.has(id));
  const settings = JSON.stringify({ images: image.stated && { [image.image]: image.stated } });
  const { images } = readConfig('settings.yaml', settings);
  const found = judge(s.objects, rules, { minor: 34, clusterDomain: 'cluster.local' }, images).map(
    ({ finding }) => finding,
  );
  return found.filter(({ severity }) => severity !== 'info');
}
