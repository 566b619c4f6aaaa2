// The index of API.md. A type belongs to a topic by its source file, so a new type needs no entry here.

/** What the index needs of a type or a member in the jsii assembly. */
interface Documented {
  readonly name: string;
  readonly docs?: { readonly summary?: string; readonly deprecated?: string };
}

export interface ApiType extends Documented {
  readonly kind: string;
  readonly properties?: readonly Documented[];
  readonly methods?: readonly Documented[];
  readonly locationInModule: { readonly filename: string };
}

interface Topic {
  readonly title: string;
  /** Matches the files below `src`, without their extension. The first topic that matches gets the type. */
  readonly files: RegExp;
}

const TOPICS: readonly Topic[] = [
  { title: 'Snapshot tests', files: /^workload\/identity-snapshot$/ },
  { title: 'Platform defaults and large apps', files: /^workload\/(platform-defaults.*|image-list|fast-app)$/ },
  { title: 'StatefulWorkload', files: /^workload\// },
  { title: 'CoreDNS', files: /^dns\// },
  { title: 'Backups and restores', files: /^servers\/(backup|bucket|recovery|restore-source)$/ },
  {
    title: 'Clients, passwords, TLS and metrics of servers',
    files: /^servers\/(connection-details|credentials|database|endpoint|metrics|restrict-network|tls)$/,
  },
  { title: 'Server classes', files: /^servers\// },
  { title: 'Checking manifests and changes', files: /^(check|diff|rules|facts)\// },
];

/** The topics that most readers look for come first. */
const FIRST = ['StatefulWorkload', 'Server classes', 'CoreDNS', 'Snapshot tests'];

/** Members that have a successor but are not deprecated, because users need not change their code. */
const SUPERSEDED: Readonly<Record<string, string>> = {
  'IdentitySnapshot.of': 'Use `IdentitySnapshot.complete()`, which also covers volumes and Services.',
};

function topicOf({ name, locationInModule: { filename } }: ApiType): Topic {
  const topic = TOPICS.find(({ files }) => files.test(filename.replace(/^src\/|\.ts$/g, '')));
  if (topic === undefined) {
    throw new Error(`${name} is in ${filename}, which belongs to no topic; add it in scripts/docs/api-index.ts`);
  }
  return topic;
}

const link = ({ name }: ApiType) => `[\`${name}\`](#cdk8s-stateful.${name})`;

function section(title: string, types: readonly ApiType[]): string[] {
  const namesTopic = ({ name }: ApiType) => Number(name === title);
  const classes = types.filter(({ kind }) => kind === 'class').sort((a, b) => namesTopic(b) - namesTopic(a));
  const others = types.filter(({ kind }) => kind !== 'class');
  const classLines = classes.map((type) => `- ${link(type)}: ${type.docs?.summary}`);
  const otherLines = others.length > 0 ? [`- Props, options and values: ${others.map(link).join(', ')}`] : [];
  return [`**${title}**`, '', ...classLines, ...otherLines, ''];
}

const isDeprecated = ({ docs }: Documented) => docs?.deprecated !== undefined;

/** A line for a deprecated type, or else one for each of its members that has a successor. */
function supersededLines(type: ApiType): string[] {
  const line = (label: string, anchor: string, advice: string) =>
    `- [\`${label}\`](#cdk8s-stateful.${anchor}): ${advice.replace(/\s+/g, ' ')}`;
  if (isDeprecated(type)) return [line(type.name, type.name, type.docs!.deprecated!)];
  const members = [
    ...(type.properties ?? []).map((member) => ({ member, label: member.name, anchor: `property.${member.name}` })),
    ...(type.methods ?? []).map((member) => ({ member, label: `${member.name}()`, anchor: member.name })),
  ];
  return members.flatMap(({ member, label, anchor }) => {
    const advice = member.docs?.deprecated ?? SUPERSEDED[`${type.name}.${member.name}`];
    return advice === undefined ? [] : [line(`${type.name}.${label}`, `${type.name}.${anchor}`, advice)];
  });
}

function supersededSection(types: readonly ApiType[]): string[] {
  const lines = types.flatMap(supersededLines);
  if (lines.length === 0) return [];
  return ['**Superseded**', '', 'These keep working, but do not use them in new code.', '', ...lines, ''];
}

/** Lists every current type under its topic, with the summary of each class, and then the superseded API. */
export function indexOf(types: readonly ApiType[]): string {
  const current = types.filter((type) => !isDeprecated(type));
  const titles = new Set([...FIRST, ...TOPICS.map(({ title }) => title)]);
  const sections = [...titles].flatMap((title) => {
    const ofTopic = current.filter((type) => topicOf(type).title === title);
    return ofTopic.length > 0 ? section(title, ofTopic) : [];
  });
  return ['## Index by topic', '', ...sections, ...supersededSection(types)].join('\n');
}
