// Writes docs/rules.md, and the heads of docs/rules/*.md, from the rules. With --check nothing is written: it
// fails when a file differs.
import { existsSync, readFileSync, writeFileSync } from 'fs';
import { join, relative, resolve } from 'path';
import { differs, pageFile, pages, readPage, withRule } from './rule-page';
import { RULES } from '../../src/rules';
import { DISRUPTION_RULES } from '../../src/rules/disruption';
import { DNS_RULES } from '../../src/rules/dns';
import { IDENTITY_RULES } from '../../src/rules/identity';
import { ORDERING_RULES } from '../../src/rules/ordering';
import { POD_RULES } from '../../src/rules/pod';
import type { Rule } from '../../src/rules/rule';
import { PROVED_MINORS } from '../../src/rules/runner/target';
import { STARTUP_RULES } from '../../src/rules/startup';
import { STORAGE_RULES } from '../../src/rules/storage';

const ROOT = resolve(__dirname, '../..');
const FILE = join(ROOT, 'docs/rules.md');

const GROUPS: ReadonlyArray<readonly [title: string, about: string, rules: readonly Rule[]]> = [
  ['Identity', 'Names, labels, selectors and Services, by which pods are found.', IDENTITY_RULES],
  ['Pod', 'Fields of the pod template that decide whether a pod starts and becomes ready.', POD_RULES],
  ['Storage', 'Claim templates, volumes and mounts.', STORAGE_RULES],
  ['Startup', 'Settings with which a server exits, cannot be reached or does not find its members.', STARTUP_RULES],
  ['Ordering', 'Start, update and stop.', ORDERING_RULES],
  ['Disruption', 'PodDisruptionBudgets and spreading.', DISRUPTION_RULES],
  [
    'Cluster DNS',
    'Corefiles in the ConfigMaps of CoreDNS and of the node cache, which decide how soon a new pod is found.',
    DNS_RULES,
  ],
];

/** Minor versions that the API server's verdict is asked for. */
const OLDEST = 25;
const [, NEWEST] = PROVED_MINORS;

/** Ids of findings about the code of a user: src/private/validation/declaration.ts and src/private/synth/registry.ts. */
const OF_THE_DECLARATION: ReadonlyArray<
  readonly [id: string, severity: 'error' | 'warning', acknowledgeable: boolean, sentence: string]
> = [
  ['target', 'error', false, '`kubernetesVersion` is a version of Kubernetes 1.x and `clusterDomain` is a DNS name'],
  [
    'peer-template',
    'error',
    false,
    'templates for `peers()` and `self()` are not empty and use only known placeholders, and a selection of members is not empty',
  ],
  ['peer-list-empty', 'error', false, 'a set has pods if you ask for its peer list'],
  ['ordinal-unknown', 'error', false, 'an ordinal that you use exists in the set'],
  [
    'bootstrap-range-unstated',
    'error',
    true,
    '`bootstrapSize` is set if members bootstrap together and use a peer list, unless there are one or three replicas',
  ],
  ['bootstrap-size', 'error', false, '`bootstrapSize` is a whole number from 1 to the number of replicas'],
  [
    'autoscaler-derived',
    'error',
    true,
    '`autoscale` is set if an autoscaler targets the set and something, such as a peer list, depends on the number of replicas',
  ],
  [
    'replicas-or-autoscale',
    'error',
    false,
    '`replicas` and `autoscale` are not both set, and `autoscale` is a range of whole numbers from 1 on',
  ],
  ['corrections-missing', 'warning', true, 'the pods have no known fault that `corrections` would remove'],
  ['peer-services-unused', 'warning', true, 'the names of peer Services are used somewhere'],
  [
    'claim-source-placeholder',
    'warning',
    true,
    'the `dataSource` of a claim has no placeholder such as `{ordinal}`, which only `restoreClaims()` fills in',
  ],
  ['claim-growth-autoscaled', 'warning', true, '`growTo` renders no PVCs for pods that an autoscaler may never start'],
  [
    'pod-metadata-ignored',
    'warning',
    true,
    '`podMetadata` has only labels and annotations: its other fields are not rendered',
  ],
  ['server-metrics-blocked', 'warning', true, 'the NetworkPolicy of a server with `metrics` admits a scraper'],
  ['server-egress-blocked', 'warning', true, 'the NetworkPolicy of a server lets it reach what its props name'],
  ['server-image-mismatch', 'warning', true, 'the `image` of a server has the software and the `version` of its class'],
  ['server-image-not-found', 'warning', true, '`version`, `image` and `registry` add up to images that exist'],
  ['server-setting-invalid', 'warning', true, 'a server can read the names and values of its `settings`'],
  ['server-setting-overrides', 'warning', true, 'the `settings` of a server keep what its members and scripts need'],
  ['server-config-map-size', 'warning', true, 'the ConfigMaps of a server are small enough to be applied'],
  [
    'software-empty-member',
    'warning',
    true,
    'with `software`, a member that has lost its disk neither erases nor replaces the data of the others',
  ],
  ['software-crash-loss', 'warning', true, 'with `software`, a crash loses no confirmed writes'],
  [
    'software-incomplete-setup',
    'warning',
    true,
    'with `software`, a member whose first start has failed half-way is not ready',
  ],
  ['software-stale-replica', 'warning', true, 'with `software`, a replica that cannot follow its primary is not ready'],
  ['software-without-password', 'warning', true, 'with `software`, a server that holds data has a password'],
  [
    'software-cache-size',
    'warning',
    true,
    'with `software`, a cache and the memory of its container are raised together',
  ],
  ['software-fills-up', 'warning', true, 'with `software`, old data is dropped before the server runs out of space'],
  [
    'autoscaler-missing',
    'warning',
    true,
    'with `autoscale`, the chart has a HorizontalPodAutoscaler for the set: without one there is a single pod',
  ],
  [
    'plus-defaults',
    'warning',
    true,
    'a container that you create yourself and attach does not have the defaults of cdk8s-plus, which are made for web servers',
  ],
  ['entry-without-value', 'error', true, 'labels, annotations, node labels and variables have a value'],
  [
    'acknowledgement',
    'error',
    false,
    'an acknowledgement has a reason, names an existing rule, and does not cover what the API server rejects',
  ],
  [
    'declaration',
    'error',
    false,
    'claims, containers, ordinals, ports and peer Services belong to the same set, and values have the right type',
  ],
  ['renders', 'error', false, 'every object can be rendered'],
];

/** What no manifest shows, and how the rules deal with it. */
const UNKNOWN: ReadonlyArray<readonly [what: string, how: string]> = [
  [
    'Objects that already exist in the cluster.',
    'A missing Service is a warning, and missing ConfigMaps, Secrets and similar objects are one info. With `closedWorld` each is an error. ' +
      'Existing claims (`pvc-preexisting`) and the `volumeBindingMode` of a class that is not in the manifests (`storage-class-binding-mode`) are unknown.',
  ],
  ['The number of nodes and zones.', '`required-anti-affinity-capacity` tells you how many you need.'],
  [
    'Settings of the cluster.',
    'Set the DNS domain of the kubelets with `clusterDomain`. Pod Security levels are read from the labels of a Namespace in the manifests, not from the ' +
      'defaults of the API server. The current Corefile is known only if it is in the manifests, or if you pass it to `CoreDnsPatch` or `corefile patch`, which keep every other byte of it.',
  ],
  [
    'The content of images.',
    'For well-known servers the rules know the user, the data directory, and whether the server refuses a directory that is not empty (Postgres).',
  ],
  [
    'How the application works.',
    'The rules learn from `Members`, from the annotation `cdk8s-stateful.dev/members`, from probes and scripts, and from peer lists in a `Parallel` set whether ' +
      'members decide by majority or need each other to start. Whether an application retries a DNS lookup is unknown.',
  ],
  [
    'What happens at run time.',
    'With `OrderedReady`, an update stops at a pod that never becomes ready, and containers of several pods can restart at the same time. No manifest prevents that, so there is ' +
      'no rule for it.',
  ],
];

/** Marks where a finding of the rule carries a severity or a verdict of its own. */
function asterisk(rule: Rule, field: 'severity' | 'rejected'): string {
  return differs(rule, field) ? '\\*' : '';
}

/** From which minor version on the API server itself rejects a violation. */
function rejection({ rejected }: Rule): string {
  const minors = Array.from({ length: NEWEST - OLDEST + 1 }, (_, i) => OLDEST + i);
  const refusing = minors.filter((minor) => rejected?.(minor));
  if (refusing.length === 0) return 'never';
  if (refusing.length === minors.length) return 'always';
  const [first, last] = [refusing[0], refusing[refusing.length - 1]];
  if (last - first + 1 !== refusing.length) return refusing.map((minor) => `1.${minor}`).join(', ');
  if (last === NEWEST) return `from 1.${first}`;
  return first === OLDEST ? `up to 1.${last}` : `1.${first} to 1.${last}`;
}

/** Text inside a cell of a table. */
function cell(text: string): string {
  return text.replace(/\|/g, '\\|').replace(/</g, '&lt;');
}

function ruleTable(rules: readonly Rule[]): string[] {
  const known = new Set(pages());
  const title = (rule: Rule) => (known.has(rule.id) ? `[${cell(rule.title)}](rules/${rule.id}.md)` : cell(rule.title));
  const row = (rule: Rule) =>
    [
      `\`${rule.id}\``,
      `${rule.severity}${asterisk(rule, 'severity')}`,
      title(rule),
      `${rejection(rule)}${asterisk(rule, 'rejected')}`,
    ].join(' | ');
  return [
    '| id | severity | rule | rejected by the API server |',
    '|---|---|---|---|',
    ...rules.map((rule) => `| ${row(rule)} |`),
  ];
}

/** The text of docs/rules.md. */
export function ruleList(): string {
  const missing = RULES.filter((rule) => !GROUPS.some(([, , rules]) => rules.includes(rule))).map(({ id }) => id);
  if (missing.length > 0) throw new Error(`no group has ${missing.join(', ')}: add its list to GROUPS`);
  const count = (severity: string) => RULES.filter((rule) => rule.severity === severity).length;
  return [
    '<!-- Generated by scripts/docs/rule-list.ts from src/rules. Do not edit: run ts-node -P scripts/tsconfig.json scripts/docs/rule-list.ts -->',
    '',
    '# Rules',
    '',
    `Every synth and every \`cdk8s-stateful check\` applies these ${RULES.length} rules: ${count('error')} errors, ${count('warning')} warnings and ${count('info')} infos.`,
    '[Errors, warnings, acknowledgements](guides/findings.md) explains the severities, and how to accept a finding.',
    '',
    `The column *rejected by the API server* shows which versions of Kubernetes, from 1.${OLDEST} to 1.${NEWEST}, refuse such a manifest. You cannot`,
    'accept a finding that the API server of your version rejects. *Never* means that the manifest is accepted, and the problem shows up later.',
    'An asterisk means that single findings of the rule may differ.',
    '',
    '## Rules about your code',
    '',
    'These rules check how you use `StatefulWorkload`, before there is a manifest:',
    '',
    '| id | rule | severity | can be acknowledged |',
    '|---|---|---|---|',
    ...OF_THE_DECLARATION.map(
      ([id, severity, acknowledgeable, sentence]) =>
        `| \`${id}\` | ${sentence} | ${severity} | ${acknowledgeable ? 'yes' : 'no'} |`,
    ),
    '',
    'Some rules below also check your code directly. Their findings then name the prop or method instead of a field:',
    '',
    '- `container-present`, `vct-duplicate-name`, `vct-shadows-volume`, `volume-name-unique`, `selector-matches-template`, `update-strategy-valid` and',
    '  `pdb-selector-empty` are then errors that you cannot acknowledge;',
    '- `partition-below-replicas` is a warning;',
    '- `pdb-single-replica` is an error that you can acknowledge, since a single replica can be intended.',
    ...GROUPS.flatMap(([title, about, rules]) => ['', `## ${title}`, '', about, '', ...ruleTable(rules)]),
    '',
    '## What the rules cannot know',
    '',
    'The rules read your manifests. Some facts are only in the cluster, in an image or in the application:',
    '',
    ...UNKNOWN.map(([what, how]) => `- **${what}** ${how}`),
    '',
    '## Sources',
    '',
    'The source line, issue or test run behind each rule. `kubernetes#n` and paths that start with `pkg/` belong to kubernetes/kubernetes.',
    '',
    ...RULES.map(({ id, source }) => `- \`${id}\`: ${cell(source)}`),
    '',
  ].join('\n');
}

/** The files that this script owns or heads, with the text that they should have. */
function files(): Array<readonly [file: string, text: string]> {
  const heads = RULES.filter(({ id }) => pages().includes(id)).map(
    (rule) => [pageFile(rule.id), withRule(readPage(rule.id), rule)] as const,
  );
  return [[FILE, ruleList()], ...heads];
}

function main(check: boolean): number {
  const differing = files().filter(([file, text]) => !existsSync(file) || readFileSync(file, 'utf8') !== text);
  for (const [file, text] of differing) {
    if (check) {
      console.error(
        `${relative(ROOT, file)} differs from the rules: run ts-node -P scripts/tsconfig.json scripts/docs/rule-list.ts`,
      );
    } else {
      writeFileSync(file, text);
    }
    if (!check) console.log(`written: ${relative(ROOT, file)}`);
  }
  return check && differing.length > 0 ? 1 : 0;
}

if (require.main === module) process.exitCode = main(process.argv.slice(2).includes('--check'));
