// The index of API.md. A type belongs to a topic by its source file, so a new type needs no entry here.

/** What the index needs of a type or a member in the jsii assembly. */
interface Documented {
  readonly name: string;
  readonly docs?: { readonly summary?: string };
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

/** Lists every type under its topic, with the summary of each class. */
export function indexOf(types: readonly ApiType[]): string {
  const titles = new Set([...FIRST, ...TOPICS.map(({ title }) => title)]);
  const sections = [...titles].flatMap((title) => {
    const ofTopic = types.filter((type) => topicOf(type).title === title);
    return ofTopic.length > 0 ? section(title, ofTopic) : [];
  });
  return ['## Index by topic', '', ...sections].join('\n');
}
