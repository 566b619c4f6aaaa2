import { readFileSync } from 'fs';
import { checkFile, startupFindingsIn } from './check-file';
import { corpusPath } from './corpus';
import { suggestionsFor } from '../check/suggested-lines';

test('the rules about pod startup report nothing for the published Helm charts in the corpus', () => {
  expect(startupFindingsIn('charts')).toEqual([]);
});

/** One report has a question mark between braces, for which kubectl rejects the whole file. */
const withQuotedPath = (text: string): string => text.replace(/\/health\?serializable=true/g, '"$&"');
const rulesOf = (report: string) =>
  checkFile('reports', `${report}.yaml`, withQuotedPath).findings.map(({ ruleId }) => ruleId);

test.each([
  ['02-argocd-outofsync', 'unknown-field'],
  ['03-claim-template-without-kind', 'vct-type-written'],
  ['05-postgres17-parent-mount', 'data-off-claim'],
  ['07-minio-distributed', 'ordered-ready-bootstrap-deadlock'],
  ['10b-client-service-selects-nothing', 'client-service-selects-pods'],
  ['13-kafka-one-address-for-all', 'member-setting-shared'],
  ['14-neo4j-service-links', 'service-links-misread'],
  ['17-liveness-kills-recovery', 'liveness-differs-from-readiness'],
  ['24-volume-by-hand-does-not-fit', 'volume-fits-claim'],
])('the manifest from the bug report %s violates the rule %s, and its fixed version does not', (report, rule) => {
  expect([report, `${report}.fixed`].map((file) => rulesOf(file).includes(rule))).toEqual([true, false]);
});

test('the bug report about etcd with OrderedReady gets the finding about a bootstrap deadlock', () => {
  expect(rulesOf('04c-etcd-ordered-readyz')).toContain('ordered-ready-bootstrap-deadlock');
});

const seriousIn = (report: string) =>
  checkFile('reports', `${report}.yaml`)
    .findings.filter(({ severity }) => severity !== 'info')
    .map(({ ruleId }) => ruleId);

test.each([
  ['vault-env-order', 'env-reference-defined'],
  ['cassandra-heap-above-limit', 'memory-fits-limit'],
  ['etcd-http-probe-on-tls', 'probe-scheme-matches'],
  ['rabbit-discovery-no-rbac', 'discovery-permitted'],
  ['postgres-read-only-root', 'written-path-writable'],
  ['mongo-loopback-only', 'listen-address-reachable'],
  ['mysql-secret-key-missing', 'referenced-objects-exist'],
  ['sentinel-config-on-configmap', 'written-path-writable'],
  ['valkey-config-not-mounted', 'named-file-mounted'],
  ['redpanda-job-in-service', 'workload-selector-overlap'],
])(
  'the manifest from the bug report %s gets an error or warning only from the rule %s, and its fixed version gets none',
  (report, rule) => {
    expect([seriousIn(report), seriousIn(`${report}.fixed`)]).toEqual([[rule], []]);
  },
);

test.each([
  ['kafka-voters-on-loopback', 'member-list-usable'],
  ['pulsar-probe-on-service-port', 'probe-port-exists'],
  ['elastic-no-initial-masters', 'required-setting-present'],
  ['valkey-cluster-remembers-ips', 'member-address-stable'],
  ['zookeeper-on-emptydir', 'data-path-ephemeral'],
  ['loki-cannot-write-volume', 'fs-group-set'],
  ['postgres-other-image-other-path', 'data-off-claim'],
  ['transaction-log-beside-the-mount', 'data-off-claim'],
])(
  'fixing the manifest from the bug report %s removes the warning of the rule %s, and no other warning',
  (report, rule) => {
    const cured = seriousIn(`${report}.fixed`);
    expect(seriousIn(report).filter((id) => !cured.includes(id))).toEqual([rule]);
  },
);

test.each([
  ['false-arbiter', []],
  ['spare-budget', ['warning pdb-selector-matches']],
  ['spare-budget.advice-followed', ['error pdb-overlap']],
  ['percent-majority', []],
  ['false-shell-variable-in-name', []],
  ['false-password', []],
  ['single-replica-info-or-error', ['warning pdb-unhealthy-policy']],
  ['postgres-no-password', ['warning required-setting-present']],
  ['opensearch-no-admin-password', ['warning required-setting-present']],
  ['zookeeper-data-on-emptydir', ['warning data-path-ephemeral']],
  ['zookeeper-emptydir-mounted-twice', ['warning data-path-ephemeral']],
])('for the once misjudged manifest %s, check reports the errors and warnings %j', (name, expected) => {
  const { findings } = checkFile('misjudged', `${name}.yaml`);
  // These small inputs leave out how their pods are spread.
  const serious = findings.filter(({ severity, ruleId }) => severity !== 'info' && ruleId !== 'spread-present');
  expect(serious.map(({ severity, ruleId }) => `${severity} ${ruleId}`)).toEqual(expected);
});

test('a liveness probe that waits five minutes for Postgres gets no warning', () => {
  expect(seriousIn('liveness-long-initial-delay')).toEqual([]);
});

test('a hand-written StatefulSet with the label managed-by: cdk8s gets no error', () => {
  const { findings, summary } = checkFile('platform', 'managed-by.yaml');
  expect(findings.find(({ ruleId }) => ruleId === 'governing-service-headless')?.severity).toBe('info');
  expect([summary.errors, summary.unknownImages]).toEqual([0, ['example.com/one:1.0']]);
});

test.each([
  ['rabbit-node-named-by-ip', 'member-setting-shared'],
  ['vault-raft-pod-ip', 'member-setting-shared'],
  ['keycloak-startup-too-short', 'startup-probe-recovery'],
  ['rabbitmq-fsgroup-loosens-cookie', 'fs-group-keeps-private'],
])(
  'the manifest from the bug report %s gets a warning from the rule %s, and its fixed version does not',
  (report, rule) => {
    const severities = (name: string) =>
      checkFile('reports', `${name}.yaml`)
        .findings.filter(({ ruleId }) => ruleId === rule)
        .map(({ severity }) => severity);
    expect([severities(report), severities(`${report}.fixed`)]).toEqual([['warning'], []]);
  },
);

test('the lines suggested for the bug report redpanda-kustomize-namespace are those of its fixed version', () => {
  const [wrong, fixed] = ['yaml', 'fixed.yaml'].map((ending) =>
    readFileSync(corpusPath('reports', `redpanda-kustomize-namespace.${ending}`), 'utf8'),
  );
  const suggested = suggestionsFor(wrong).filter(({ id }) => id === 'peer-list-domain');
  expect(suggested.map(({ line }) => fixed.includes(line))).toEqual([true, true, true]);
  expect(rulesOf('redpanda-kustomize-namespace.fixed')).not.toContain('peer-list-domain');
});

test('the summary for the bug report openbao-cilium-blocks-peers names the policy that was not read', () => {
  const { summary } = checkFile('reports', 'openbao-cilium-blocks-peers.yaml');
  expect(summary.unreadPolicies).toEqual(['CiliumNetworkPolicy secrets/bao']);
});
