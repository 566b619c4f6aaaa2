// Writes docs/rules.md, and the heads of docs/rules/*.md, from the rules. With --check nothing is written: it
// fails when a file differs.
import { existsSync, readFileSync, writeFileSync } from 'fs';
import { join, relative, resolve } from 'path';
import { constructSeveritiesOf } from './construct-severities';
import { allSeveritiesOf, hasOwnVerdicts, pageFile, pages, readPage, withoutTags, withRule } from './rule-page';
import { RULES } from '../../src/rules';
import { DISRUPTION_RULES } from '../../src/rules/disruption';
import { DNS_RULES } from '../../src/rules/dns';
import { IDENTITY_RULES } from '../../src/rules/identity';
import { ORDERING_RULES } from '../../src/rules/ordering';
import { POD_RULES } from '../../src/rules/pod';
import type { Rule, Severity } from '../../src/rules/rule';
import { PROVED_MINORS } from '../../src/rules/runner/target';
import { STARTUP_RULES } from '../../src/rules/startup';
import { STORAGE_RULES } from '../../src/rules/storage';

const ROOT = resolve(__dirname, '../..');
const FILE = join(ROOT, 'docs/rules.md');

const GROUPS: ReadonlyArray<readonly [title: string, about: string, rules: readonly Rule[]]> = [
  ['Identity', 'The names, labels, selectors and Services that are used to find pods.', IDENTITY_RULES],
  ['Pod', 'Fields of the pod template that decide whether a pod starts and becomes ready.', POD_RULES],
  ['Storage', 'Volume claim templates, PVCs, volumes and mounts.', STORAGE_RULES],
  [
    'Startup',
    'Settings that make a server exit, or that keep it from being reached or from finding its peers.',
    STARTUP_RULES,
  ],
  ['Ordering', 'How pods are started, updated and stopped.', ORDERING_RULES],
  ['Disruption', 'PodDisruptionBudgets, and how pods are spread over nodes and zones.', DISRUPTION_RULES],
  [
    'Cluster DNS',
    'The Corefiles of CoreDNS and of the node-local DNS cache, which determine how soon the name of a new pod resolves.',
    DNS_RULES,
  ],
];

/** Minor versions that the API server's verdict is asked for. */
const OLDEST = 25;
const [, NEWEST] = PROVED_MINORS;

type StatedSeverity = 'error' | 'warning' | 'error or warning';

/** Ids of findings about the code of a user, which the constructs report. */
export const OF_THE_DECLARATION: ReadonlyArray<
  readonly [id: string, severity: StatedSeverity, acknowledgeable: boolean, sentence: string]
> = [
  ['target', 'error', false, '`kubernetesVersion` is a version of Kubernetes 1.x and `clusterDomain` is a DNS name'],
  [
    'peer-template',
    'error',
    false,
    'templates for `peers()` and `self()` are not empty and use only known placeholders, and a selection of members is not empty',
  ],
  ['peer-list-empty', 'error', false, 'a StatefulSet whose peer list you use has at least one pod'],
  ['ordinal-unknown', 'error', false, 'every ordinal that you use exists in the StatefulSet'],
  [
    'bootstrap-range-unstated',
    'error',
    true,
    '`bootstrapSize` is set if members bootstrap together and their pods get a peer list, unless there are one or three replicas',
  ],
  ['bootstrap-size', 'error', false, '`bootstrapSize` is a whole number from 1 to the number of replicas'],
  [
    'autoscaler-derived',
    'error',
    true,
    '`autoscale` is set if an autoscaler targets the StatefulSet and something, such as a peer list, depends on the number of replicas',
  ],
  [
    'replicas-or-autoscale',
    'error',
    false,
    '`replicas` and `autoscale` are not both set, and `autoscale` is a range of positive whole numbers',
  ],
  [
    'client-selector-replaced',
    'warning',
    true,
    'the `selector` of a client Service has a label that only its workload has',
  ],
  ['client-group-ports', 'error', true, 'each entry of `clientGroups` lists its `ports`'],
  ['mesh-unstated', 'warning', true, 'a NetworkPolicy states `mesh` if its pods ask for the proxy of Linkerd'],
  ['keep-missing', 'error or warning', true, 'a Namespace or a mounted PVC with lasting data has `Keep.annotations()`'],
  ['keep-disposable', 'warning', true, 'a Namespace whose workloads all delete their PVCs is not kept'],
  ['service-public', 'error', true, 'a LoadBalancer has `sourceRanges`, or is internal'],
  ['job-before-source', 'warning', true, 'no ConfigMap or Secret that a Job of `addJob()` reads depends on that Job'],
  [
    'pod-file-literals',
    'error',
    true,
    'a template of `addPodFile()` with a placeholder that is an ordinary word, such as `{host}`, states its `literals`',
  ],
  ['pod-file-placeholder', 'warning', true, 'a template of `addPodFile()` has no mistyped placeholder'],
  ['pod-file-unused', 'warning', true, 'each override of `addPodFile()` is for a pod that exists'],
  ['pod-files-size', 'warning', true, 'the ConfigMap of `addPodFile()` is small enough to be applied'],
  ['self-unexpanded', 'error or warning', true, 'the result of `self()` is used only where the kubelet expands it'],
  ['peer-services-unused', 'warning', true, 'the names of peer Services are used somewhere'],
  [
    'claim-source-placeholder',
    'error',
    true,
    'the `dataSource` of a volume claim template has no placeholder such as `{ordinal}`, which only `restoreClaims()` fills in',
  ],
  ['claim-growth-autoscaled', 'warning', true, '`growTo` renders no PVCs for pods that an autoscaler may never start'],
  [
    'prop-ignored',
    'error or warning',
    true,
    'a workload gets no option that has no effect on it, such as `strategy` of cdk8s-plus, or `upstreams` without `restrictEgress`',
  ],
  [
    'autoscaler-budget',
    'error',
    true,
    'the PodDisruptionBudget keeps what `disruption` asks for over the whole range of `autoscale`',
  ],
  [
    'pod-metadata-ignored',
    'warning',
    true,
    '`podMetadata` has only labels and annotations, because its other fields are not rendered',
  ],
  [
    'server-metrics-blocked',
    'warning',
    true,
    'the NetworkPolicy of a server with `metrics` allows the metrics to be scraped',
  ],
  [
    'server-peer-port-open',
    'error',
    true,
    'an etcd with a password has `tls`, or a NetworkPolicy that closes its peer port',
  ],
  [
    'server-port-open',
    'error',
    true,
    'a Prometheus or a Memcached, which has no password, has a NetworkPolicy that limits its clients',
  ],
  [
    'server-egress-blocked',
    'warning',
    true,
    'the NetworkPolicy of a server lets it reach the destinations in its props',
  ],
  [
    'server-image-mismatch',
    'warning',
    true,
    'the `image` of a server contains the right software in the given `version`',
  ],
  ['server-token-unusable', 'warning', true, 'a token in `image` or in a bucket resolves to a value that works there'],
  ['server-client-pull-secret', 'warning', true, 'a client has the pull secret for the init container of `connect()`'],
  ['server-disruption-twice', 'warning', true, 'a server does not have both `disruption` and `workload.disruption`'],
  ['defaults-policy-selects', 'warning', true, 'a default pod label alone puts no workload under a NetworkPolicy'],
  ['dns-zone-missed', 'error', true, 'no JSON patch moves a workload out of the zones of a `CoreDnsPatch`'],
  [
    'server-image-not-found',
    'error or warning',
    true,
    '`version`, `image` and `registry` together name images that exist',
  ],
  [
    'server-image-distribution',
    'error or warning',
    true,
    'the tag of a Postgres image names its distribution, because text indexes depend on it',
  ],
  [
    'server-image-limited',
    'error or warning',
    true,
    'the `image` of a server needs nothing that its class does not provide',
  ],
  [
    'server-version-untested',
    'warning',
    true,
    'the class of a server has been tested with the release line of its `version`',
  ],
  [
    'server-client-administrator',
    'error',
    true,
    'the clients of a server with added or copied databases do not log in as the administrator',
  ],
  ['server-client-unverified', 'error', true, 'the JDBC URL of a MySQL with `tls` verifies the certificate'],
  [
    'server-client-variable',
    'error or warning',
    true,
    '`connect()` sets a variable, and the client does not refer to one that it has set under another name',
  ],
  [
    'server-client-password',
    'error',
    true,
    'a password that is declared in the app can be used in the URL of a client',
  ],
  ['server-client-shared', 'error', true, 'a container with the password belongs only to the clients of `connect()`'],
  [
    'server-copy-database',
    'error',
    true,
    'a copy of selected databases includes the database that the server declares',
  ],
  [
    'server-copy-version',
    'warning',
    true,
    'the source of a copy, if it is declared in the app, does not run a newer release line than the server',
  ],
  [
    'server-namespace-missing',
    'warning',
    true,
    'a server has a namespace if the app declares its Secret or the source of its copy in one',
  ],
  [
    'server-volume-missing',
    'warning',
    true,
    'a server whose data volume is made by hand also has volumes for its other PVCs',
  ],
  ['server-setting-invalid', 'error or warning', true, 'the names and values in the `settings` of a server are valid'],
  [
    'server-setting-overrides',
    'warning',
    true,
    'the `settings` of a server do not override values that its members and scripts depend on',
  ],
  ['server-backup-untested', 'error', true, 'the backups of a server have a trial restore'],
  [
    'server-backup-empty-tables',
    'error',
    true,
    'no migration or import has emptied a table during a backup. This fails the Job of that backup, and never a synth',
  ],
  [
    'server-backup-changed-values',
    'error',
    true,
    'a backup or a copy of MySQL or MariaDB keeps every value. This fails the Job or the copy, and never a synth',
  ],
  [
    'server-backup-memory',
    'warning',
    true,
    'a Redis server with backups and a memory limit sets `maxmemory` to at most half of that limit',
  ],
  [
    'server-memory-limit',
    'warning',
    true,
    'the memory limit of a SQL server has room for its cache and its connections, and a Redis server with a PVC sets `maxmemory` to at most half of its limit',
  ],
  ['server-wal-size', 'warning', true, 'the `max_wal_size` of a Postgres server is at most a quarter of its volume'],
  ['server-binary-logs-kept', 'warning', true, 'a MariaDB server with `log-bin` removes its old binary logs'],
  [
    'server-starts-empty',
    'error or warning',
    true,
    'a server with backups does not start empty after it loses its volumes',
  ],
  [
    'server-bucket-identity-shared',
    'warning',
    true,
    'the pods of a server do not have the cloud identity of its bucket',
  ],
  ['server-script-line-endings', 'warning', true, 'the shell scripts in `initScripts` do not have CRLF line endings'],
  ['server-config-map-size', 'warning', true, 'the ConfigMaps of a server are small enough to be applied'],
  [
    'autoscaler-missing',
    'error',
    true,
    'with `autoscale` or `markHasAutoscaler()`, the app has a HorizontalPodAutoscaler for the StatefulSet, which otherwise runs a single pod',
  ],
  [
    'plus-defaults',
    'warning',
    true,
    'a container that you create yourself and attach does not have the defaults of cdk8s-plus, which are made for web servers',
  ],
  [
    'root-without-capabilities',
    'warning',
    true,
    'a container that runs as root [states its capabilities](guides/identities.md#run-a-container-as-root), because the defaults drop all of them',
  ],
  [
    'token-not-mounted',
    'warning',
    true,
    'if the chart binds a role to the ServiceAccount of the pods, `automountServiceAccountToken` is set, because they get no API token by default',
  ],
  [
    'self-shell-unexpanded',
    'error or warning',
    true,
    'the results of `selfShell()` and `otherPeers()` are used only where they are expanded',
  ],
  ['entry-without-value', 'error', true, 'labels, annotations, node labels and environment variables have a value'],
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
    'volume claim templates, containers, ordinals, ports and peer Services belong to the same StatefulSet, and values have the right type',
  ],
  ['renders', 'error', false, 'every object can be rendered'],
];

/** What no manifest shows, and how the rules deal with it. */
const UNKNOWN: ReadonlyArray<readonly [what: string, how: string]> = [
  [
    'Objects that already exist in the cluster.',
    'A missing Service is a warning, and missing ConfigMaps, Secrets and similar objects are reported together as one info. With `closedWorld`, each of them is an error. ' +
      'The rules cannot check a PVC (`pvc-preexisting`) or a StorageClass (`storage-class-binding-mode`) that is not in the manifests.',
  ],
  ['The number of nodes and zones.', '`required-anti-affinity-capacity` tells you how many you need.'],
  [
    'Settings of the cluster.',
    'Set the DNS domain of the kubelets with `clusterDomain`. Pod Security levels are read from the labels of a Namespace in the manifests, not from the ' +
      'defaults of the API server. The current Corefile is known only if it is in the manifests, or if you pass it to `CoreDnsPatch` or `corefile patch`.',
  ],
  [
    'The content of images.',
    'For well-known servers, the rules know the user, the data directory, and whether that directory must be empty at the first start.',
  ],
  [
    'How the application works.',
    'To find out whether members decide by majority or need each other to start, the rules use `Members`, the annotation `cdk8s-stateful.dev/members`, ' +
      'probes, scripts, and the peer lists of a `Parallel` StatefulSet. They cannot tell whether an application retries a DNS lookup.',
  ],
  [
    'What happens at run time.',
    'With `OrderedReady`, an update stops at a pod that never becomes ready, and the containers of several pods can restart at the same time. No manifest can prevent either, so there are ' +
      'no rules for them.',
  ],
];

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
  return withoutTags(text).replace(/\|/g, '\\|');
}

function ruleTable(rules: readonly Rule[]): string[] {
  const known = new Set(pages());
  const title = (rule: Rule) => (known.has(rule.id) ? `[${cell(rule.title)}](rules/${rule.id}.md)` : cell(rule.title));
  const row = (rule: Rule) =>
    [
      `\`${rule.id}\``,
      allSeveritiesOf(rule).join(', '),
      title(rule),
      `${rejection(rule)}${hasOwnVerdicts(rule) ? '\\*' : ''}`,
    ].join(' | ');
  return [
    '| Id | Severity | What must be true | Rejected by the API server |',
    '|---|---|---|---|',
    ...rules.map((rule) => `| ${row(rule)} |`),
  ];
}

/** The list item of the rules that a construct reports with this severity. */
function reportedForProps(severity: Severity): string {
  const rules = RULES.filter(({ id }) => constructSeveritiesOf(id).includes(severity));
  return `- These can be ${severity}s: ${rules.map(({ id }) => `\`${id}\``).join(', ')}.`;
}

/** The text of docs/rules.md. */
export function ruleList(): string {
  const missing = RULES.filter((rule) => !GROUPS.some(([, , rules]) => rules.includes(rule))).map(({ id }) => id);
  if (missing.length > 0) throw new Error(`no group has ${missing.join(', ')}: add its list to GROUPS`);
  return [
    '<!-- Generated by scripts/docs/rule-list.ts from src/rules. Do not edit: run npx tsx scripts/docs/rule-list.ts -->',
    '',
    '# Rules',
    '',
    `Every synth and every \`cdk8s-stateful check\` applies these ${RULES.length} rules.`,
    '[Understand errors and warnings](guides/findings.md) explains the severities and how to acknowledge a finding.',
    'A finding can have [another severity](reference/check.md#what-decides-a-severity) than its rule, for example because of your settings or your version of Kubernetes.',
    '',
    `The column *Rejected by the API server* shows which versions of Kubernetes, from 1.${OLDEST} to 1.${NEWEST}, reject such a manifest. You cannot`,
    'acknowledge a finding if your version rejects the manifest. *Never* means that the manifest is accepted and the problem shows up later.',
    'An asterisk means that this can be different for individual findings of the rule.',
    `The examples on the rules' pages are tested with Kubernetes 1.${PROVED_MINORS[0]} and 1.${NEWEST}, or with CoreDNS 1.15.0. The pages name versions only where the result differs.`,
    'Those tests run no containers, so they do not cover what a page says about servers, nodes or other tools.',
    'Each page ends with the source of its rule, where `kubernetes#n` and `pkg/…` refer to the repository kubernetes/kubernetes.',
    '',
    '## Rules about your code',
    '',
    'These rules check how you use `StatefulWorkload`, before there is a manifest:',
    '',
    '| Id | What must be true | Severity | Can be acknowledged |',
    '|---|---|---|---|',
    ...OF_THE_DECLARATION.map(
      ([id, severity, acknowledgeable, sentence]) =>
        `| \`${id}\` | ${sentence} | ${severity} | ${acknowledgeable ? 'yes' : 'no'} |`,
    ),
    '',
    'Some rules below also check your code directly. Their findings then name the prop or method instead of a field:',
    '',
    reportedForProps('error'),
    reportedForProps('warning'),
    '',
    'The message of such an error says how to acknowledge it, if that is possible. For example, a single replica can be intended.',
    ...GROUPS.flatMap(([title, about, rules]) => ['', `## ${title}`, '', about, '', ...ruleTable(rules)]),
    '',
    '## What the rules cannot know',
    '',
    'The rules read your manifests. Some facts are only in the cluster, in an image or in the application:',
    '',
    ...UNKNOWN.map(([what, how]) => `- **${what}** ${how}`),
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
      console.error(`${relative(ROOT, file)} differs from the rules: run npx tsx scripts/docs/rule-list.ts`);
    } else {
      writeFileSync(file, text);
    }
    if (!check) console.log(`written: ${relative(ROOT, file)}`);
  }
  return check && differing.length > 0 ? 1 : 0;
}

if (require.main === module) process.exitCode = main(process.argv.slice(2).includes('--check'));
