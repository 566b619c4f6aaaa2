/**
 * Completes API.md, which jsii-docgen writes, with an index and with links to the manual, and divides it into pages. Members that come from cdk8s or cdk8s-plus without a
 * description get one here. A member that has none at all fails the build.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { ApiType, indexOf } from './api-index';
import { splitPages } from './api-split';

const FILE = resolve(__dirname, '../../API.md');
const ASSEMBLY = resolve(__dirname, '../../.jsii');
const NOTHING = '*No description.*';

/** What members are that others have written no sentence for. */
const INHERITED: Readonly<Record<string, string>> = {
  'FastApp.of': 'The app that a construct belongs to.',
  'StatefulWorkload.addHostAlias': 'Adds a line to `/etc/hosts` of the pods.',
  'StatefulWorkload.attachContainer': 'Adds a container that was created with `new Container()`.',
  'StatefulWorkload.automountServiceAccountToken':
    'Whether containers can use the API of the cluster with the token of the service account.',
  'StatefulWorkload.connections': 'Rules about who may connect to the pods, as NetworkPolicies.',
  'StatefulWorkload.containers': 'Containers of the pods, without init containers.',
  'StatefulWorkload.dns': 'DNS settings of the pods.',
  'StatefulWorkload.dockerRegistryAuth': 'Secret with the login for a private image registry.',
  'StatefulWorkload.hostAliases': 'Lines that are added to `/etc/hosts` of the pods.',
  'StatefulWorkload.hostNetwork': 'Whether the pods use the network of their node.',
  'StatefulWorkload.initContainers': 'Containers that run before the others, and sidecars.',
  'StatefulWorkload.metadata': 'Metadata of the StatefulSet. Labels and annotations can be added.',
  'StatefulWorkload.permissions': 'Gives users and service accounts access to the StatefulSet object.',
  'StatefulWorkload.restartPolicy': 'When containers are restarted. A StatefulSet always restarts them.',
  'StatefulWorkload.scheduling': 'Rules about the nodes that the pods may run on.',
  'StatefulWorkload.serviceAccount': 'Service account that the pods use.',
  'StatefulWorkload.terminationGracePeriod': 'Time that containers get to stop before they are killed.',
  'StatefulWorkload.volumes': 'Volumes that were added to the pods.',
};

/** The page with a sentence for each member. */
export function completed(page: string): string {
  const unused = new Set(Object.keys(INHERITED));
  const missing: string[] = [];
  const text = page
    .split('\n')
    .map((line) => {
      const [, type, name] = /^\| <code><a href="#[\w-]+\.(\w+)\.(?:property\.|parameter\.)?(\w+)">/.exec(line) ?? [];
      if (type === undefined || !line.includes(NOTHING)) return line;
      const member = `${type}.${name}`;
      unused.delete(member);
      if (INHERITED[member] === undefined) missing.push(member);
      return line.replace(NOTHING, INHERITED[member]);
    })
    .join('\n');
  if (missing.length > 0) {
    throw new Error(
      `no sentence says what these are: ${missing.join(', ')}; write one above the member, or in scripts/docs/api-page.ts if it is inherited`,
    );
  }
  if (unused.size > 0) {
    throw new Error(
      `scripts/docs/api-page.ts describes ${[...unused].join(', ')}, which ${unused.size > 1 ? 'have' : 'has'} a sentence by now or ${unused.size > 1 ? 'are' : 'is'} gone`,
    );
  }
  return text;
}

/** jsii-docgen takes every `@see` for a URL. This links a member to its section, and prints anything else as text. */
export function withWorkingReferences(page: string): string {
  return page.replace(/^> \[(?!https?:)(.+)\]\(\1\)$/gm, (_, reference: string) => {
    const anchor = `cdk8s-stateful.${reference}`;
    return page.includes(` id="${anchor}"`) ? `> [${reference}](#${anchor})` : `> ${reference}`;
  });
}

/** Doc comments name a page of the manual by its path, which an editor shows as text. This turns the path into a link. */
export function withLinksToManual(page: string): string {
  const codeOrPath = /^```[^]*?^```$|`[^`\n]*`|(?<![\w/([])(docs\/[\w/-]+\.md(?:#[\w-]+)?)/gm;
  return page.replace(codeOrPath, (whole, path?: string) => (path === undefined ? whole : `[${path}](${path})`));
}

/** Puts the index below the title. */
export function withIndex(page: string, types: readonly ApiType[]): string {
  const firstSection = page.indexOf('\n## ') + 1;
  return `${page.slice(0, firstSection)}${indexOf(types)}\n${page.slice(firstSection)}`;
}

if (require.main === module) {
  const types: ApiType[] = Object.values(JSON.parse(readFileSync(ASSEMBLY, 'utf8')).types);
  const described = withWorkingReferences(completed(readFileSync(FILE, 'utf8')));
  const whole = withLinksToManual(withIndex(described, types));
  for (const [file, text] of splitPages(whole, types)) writeFileSync(resolve(FILE, '..', file), text);
}
