/** The page of a server: what the rules know of its images, with the source of each fact. */
import { starter } from './software-starters';
import { BITNAMI_USER } from '../../src/facts';
import { dataSettingsOf } from '../../src/facts/catalogs/data-settings';
import type {
  DataDirectory,
  WriteAuthority,
  Misread,
  OwnSetting,
  SoftwareFacts,
  TaggedUser,
  Tagged,
} from '../../src/facts/software';

export const DECIDES: Readonly<Record<WriteAuthority, string>> = {
  majority: 'a majority',
  primary: 'the primary',
  shards: 'the member that owns the key',
  nobody: 'each member independently',
};

type Row = readonly [what: string, value: string, source: string];

const code = (text: unknown) => `\`${text}\``;
const many = (texts: readonly string[]) => texts.map(code).join(', ');
const upper = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);

/** Patterns of tags in words. Any other is printed as it is. */
const VERSIONS: ReadonlyArray<readonly [RegExp, string]> = [
  [/(^|pg)(1[89]|[2-9]\d)\b/, 'version 18 and later'],
  [/(^|pg)(9|1[0-7])\b/, 'versions 9 to 17'],
  [/^8\.[0-2]\b/, 'versions 8.0 to 8.2'],
  [/^v3\.[6-9]/, 'versions 3.6 to 3.9'],
  [/^(5(?!\.[56])\b|8\.0\.([0-9]|1[0-5])\b)/, 'versions 5.7 to 8.0.15'],
];

/** Which tags a fact is about, behind the name of the fact. */
function tagsOf({ tag }: Tagged): string {
  if (tag === undefined) return '';
  const [, versions] = VERSIONS.find(([pattern]) => pattern.source === tag.source) ?? [];
  if (versions !== undefined) return `, ${versions}`;
  const [, start, word] = /^(\^?)(\w+)$/.exec(tag.source) ?? [];
  if (word !== undefined) return start ? `, tags that begin with ${code(word)}` : `, tags with ${code(word)}`;
  const [, others] = /^\^\(\?!\[(\d+)\]\\b\)$/.exec(tag.source) ?? [];
  return others === undefined
    ? `, tags that match ${code(tag.source.replace(/\|/g, '\\|'))}`
    : `, all tags except those that begin with ${many([...others])}`;
}

function userRow(user: TaggedUser): Row {
  const { start, runAs, variables = [], source } = user;
  const number = runAs ?? (typeof start === 'number' ? start : undefined);
  const said =
    start === number
      ? `runs as ${start}`
      : `starts as ${typeof start === 'number' ? start : code(start)}, ${number === undefined ? 'and no other user is known to work, so [run it as root](../guides/identities.md#run-a-container-as-root)' : `so write ${code(`runAs: ${number}`)}`}`;
  return [
    `user${tagsOf(user)}`,
    `${said}${variables.length > 0 ? `, and set ${many(variables)} to ${code('true')}` : ''}`,
    source,
  ];
}

function dataRow(data: DataDirectory): Row {
  const { directory, refuses, former, source } = data;
  const settings = [...new Set([...(data.settings ?? []), ...(data.keys?.slice(0, 1) ?? [])])];
  const moved =
    settings.length > 0
      ? `${directory === undefined ? 'set with' : ', unless you set'} ${many(settings)}`
      : data.argument
        ? 'an argument of the server'
        : '';
  const root = refuses
    ? `. Use a subdirectory of the volume, such as ${code(refuses.below)}. The root of a volume contains ${code('lost+found')}, and ${refuses.says}`
    : '';
  const old = former ? `. Older versions used ${code(former)}` : '';
  return [
    `data directory${tagsOf(data)}${data.special ? `, ${data.special}` : ''}`,
    `${directory === undefined ? '' : directory.split('/')[1] === 'tmp' ? 'a temporary directory' : code(directory)}${moved}${root}${old}`,
    source,
  ];
}

function ownRow({ keys = [], settings = keys, shared, remedy, source }: OwnSetting): Row {
  return [
    many(settings),
    `must be different in each pod. Do not share one value: ${shared}. Instead, ${remedy.replace(/`| instead\b/g, '')}`,
    source,
  ];
}

function misreadRow(misread: Misread): Row {
  return [
    `environment variables of Services${tagsOf(misread)}`,
    `write ${code('enableServiceLinks: false')}. Otherwise, if a Service in the namespace causes Kubernetes to set ${code(misread.variables.source.replace('^', '').replace('$', '').replace(/_$/, '_…'))}, ${misread.outcome}`,
    misread.source,
  ];
}

function ofBitnami([what, value, source]: Row): Row {
  return [`${what}, Bitnami`, value, source];
}

/** The settings whose paths the rules compare with the volumes. */
function dataSettingRows(server: SoftwareFacts): Row[] {
  const names = dataSettingsOf(server).flatMap(({ settings = [], keys = [] }) => [...settings, ...keys]);
  if (server.data === undefined || names.length === 0) return [];
  const sources = new Set((server.dataSettings ?? []).map(({ source }) => source));
  const shown = new Set(names.map((name) => name.replace(/^\./, '')));
  return [['settings that must point to a PVC', many([...shown]), [...sources].join('; ')]];
}

function rowsOf(server: SoftwareFacts): Row[] {
  const { images, bitnami, users, data = [], changes = [], peerPorts = [], own = [], misreads = [] } = server;
  const { ports, decides, together, founders, recovery, stop, atOnce } = server;
  return [
    ['images', `${many(images)}${bitnami ? ", and Bitnami's image" : ''}`, ''],
    ...users.map(userRow),
    ...(bitnami ? [ofBitnami(userRow(BITNAMI_USER))] : []),
    ...data.map(dataRow),
    ...(bitnami?.data ?? []).map(dataRow).map(ofBitnami),
    ...changes.map((each): Row => [`log directory${tagsOf(each)}`, dataRow(each)[1], each.source]),
    ...dataSettingRows(server),
    ...(ports
      ? [
          [
            'ports',
            Object.entries(ports)
              .map((port) => port.join(' '))
              .join(', '),
            '',
          ] as const,
        ]
      : []),
    ...(peerPorts.length > 0 ? [['ports between members', peerPorts.join(', '), ''] as const] : []),
    ...(decides ? [['who confirms writes', DECIDES[decides], ''] as const] : []),
    ...(together
      ? [
          [
            together.when.every(({ restartOnly }) => restartOnly) ? 'restart of all members' : 'first start',
            `a member cannot become ready alone, so start all pods at once with ${code('Members.quorum({ bootstrapTogether: true })')}`,
            together.source,
          ] as const,
        ]
      : []),
    ...(founders
      ? [['list of initial members', 'set it for the first start, and remove it afterwards', founders.source] as const]
      : []),
    ...own.map(ownRow),
    ...(bitnami?.own ?? []).map(ownRow).map(ofBitnami),
    ...misreads.map(misreadRow),
    ...(recovery
      ? [
          [
            'startup time',
            `up to ${recovery.seconds} s after a crash or an update, so add a startup probe`,
            recovery.source,
          ] as const,
        ]
      : []),
    ...(atOnce ? [['readiness', 'it is ready as soon as it starts', atOnce.source] as const] : []),
    ...(stop
      ? [['shutdown time', `set ${code('terminationGracePeriod')} to ${stop.seconds} s`, stop.source] as const]
      : []),
  ];
}

/** The file in src/facts keeps it for whoever checks a fact. */
const COMMIT = /@[0-9a-f]{7,}\b/g;

/** The files in src/facts note a test as `run of redis-server 7.0.15 as 999`. */
function sourceInWords(source: string): string {
  return source
    .replace(COMMIT, '')
    .replace(/ as \d+: any number does/g, ': any user ID works')
    .replace(/\bruns? of ([^;:]*?) as (\d+)/g, 'tested with $1 as user $2')
    .replace(/\bruns? of /g, 'tested with ');
}

/** The facts of a server as the lines of a table. */
export function factsTable(server: SoftwareFacts): string[] {
  return [
    '| Fact | Value | Source |',
    '|---|---|---|',
    ...rowsOf(server).map(
      ([what, value, source]) =>
        `| ${[upper(what), value, sourceInWords(source)].map((cell) => cell.replace(/(?<!\\)\|/g, '\\|')).join(' | ')} |`,
    ),
  ];
}

/**
 * @param command writes the page
 * @param example folder of an example with the server
 */
export function factsPage(server: SoftwareFacts, command: string, example?: string): string {
  const { title } = server;
  return [
    `<!-- Generated by scripts/docs/software-pages.ts from src/facts. Do not edit: run ${command} -->`,
    '',
    `# ${title}`,
    '',
    server.id === 'valkey'
      ? 'The class [`Redis`](redis.md) also runs Valkey. This page is for containers that you write yourself.'
      : 'There is no server class for this image, so declare it with a `StatefulWorkload`.',
    `The [rules](../rules.md) recognize ${title} by its image, and check your cdk8s code and your manifests against these facts:`,
    '',
    ...factsTable(server),
    '',
    ...starter(server),
    example === undefined
      ? 'This image has not been tested in a cluster.'
      : `The repository has a full example with three members in \`examples/${example}\`, and \`docs/measured/scenarios.md\` says how it is tested.`,
    '',
  ].join('\n');
}
