import { readFileSync, readdirSync } from 'fs';
import { corpusPath } from './corpus';
import { ManifestDiff } from '../../src';
import { type DiffArguments, runDiff } from '../../src/cli/diff/run-diff';

const REASONS: Record<string, RegExp> = {
  'claim-to-emptydir': /diff-data-moved .* is now on an emptyDir/,
  'consul-ten-to-five': /diff-replicas-down .* a majority of the 10 members is removed at once/,
  'default-strategy-becomes-on-delete': /diff-strategy .* not allowed with OnDelete/,
  'dgraph-selects-chart': /diff-service-selector/,
  'etcd-policy-follows-version': /diff-old-pods-cut-off .* its members cannot all reach each other on ports 2379, 2380/,
  'galera-set-renamed': /diff-sts-rename .* start empty/,
  'harbor-fullname': /diff-claim-removed to keep the data, set metadata.name to "harbor-harbor-registry"/,
  'kafka-cluster-id': /diff-stored-setting Kafka: the cluster id/,
  'kafka-voters-grow': /a static quorum cannot change its voters/,
  'kuma-deployment-to-set': /diff-claim-removed/,
  'loki-scaled-to-zero': /their PVCs are deleted with the data, because whenScaled/,
  'mariadb-user-changed': /diff-data-owner .* runs as user 1000/,
  'mount-removed': /diff-data-moved .* is now on the container's own file system/,
  'mysql-removed-option': /diff-setting-removed MySQL 8.4 no longer supports default-authentication-plugin/,
  'named-etcd-grows': /diff-replicas-up .* member add/,
  'named-etcd-shrinks': /diff-replicas-down .* still count toward the quorum/,
  'named-kafka-renamed': /diff-stored-setting Kafka: the cluster id/,
  'opensearch-diskless-roll': /diff-data-ephemeral .* OpenSearch, because \S+\/data is on no volume/,
  'postgres-leaves-bitnami': /diff-data-format .* postgresql\.conf/,
  'postgres-major': /diff-data-format .* each major version has its own data format/,
  'postgres-mount-moved': /diff-data-moved .* the temporary volume that the image declares/,
  'postgres-password-regenerated': /diff-stored-setting Postgres: the password/,
  'postgres-pgdata-set': /diff-data-moved .* \/18\/docker/,
  'postgres-wrapper-wipes-data': /diff-data-deleted the new command `rm -rf "\$DIR"` .*\/18\/docker/,
  'prometheus-retention-changed': /diff-data-ephemeral .* Prometheus, because \/prometheus is an emptyDir/,
  'rabbitmq-node-name': /diff-stored-setting RabbitMQ: the node name/,
  'raft-scaled-from-three-to-one': /diff-replicas-down .* if the pods form a quorum, remove these .* first/,
  'redis-downgrade': /diff-data-format .* downgrade/,
  'redpanda-immutable-secret-rerendered': /diff-immutable .* the Secret is immutable, but its key password changes/,
  'sidecar-claim-needs-recreate-that-deletes-data': /diff-vct-add/,
  'stolon-fsgroup-added': /diff-new-error .* Postgres refuses these permissions/,
  'teleport-secret-dropped': /diff-object-removed .* StatefulSet agent still needs it/,
  'zone': /diff-data-zone/,
};

const read = (file: string) => readFileSync(corpusPath('upgrades', file), 'utf8');
const stoppers = (file: string) =>
  new ManifestDiff()
    .compareYaml(read(file.replace(/\.\w+\.yaml$/, '.old.yaml')), read(file))
    .changes.filter(({ effect }) => effect === 'hazard' || effect === 'rejected');

test.each(Object.entries(REASONS))('diff stops the harmful upgrade %s, and names the real cause', (name, reason) => {
  expect(
    stoppers(`${name}.new.yaml`)
      .map(({ ruleId, message }) => `${ruleId} ${message}`)
      .join('\n'),
  ).toMatch(reason);
});

// These ids are made from words for volumes, which are easily mistaken for parts of a message.
test.each([
  ['claim-to-emptydir', 'diff-data-moved-d8dcec46'],
  ['mariadb-user-changed', 'diff-data-owner-f3a223f9'],
  ['mount-removed', 'diff-data-moved-37c1adda'],
  ['postgres-mount-moved', 'diff-data-moved-31e787e3'],
])('the hazard in the upgrade %s keeps its id, so that existing annotations still accept it', (name, id) => {
  expect(stoppers(`${name}.new.yaml`).map(({ acceptAnnotation }) => acceptAnnotation)).toEqual([
    `accept.cdk8s-stateful.dev/${id}: "<reason>"`,
  ]);
});

test.each([
  ...readdirSync(corpusPath('upgrades')).filter((file) => file.endsWith('.safe.yaml')),
  'stateless-down.new.yaml',
])('diff finds no hazard in the upgrade %s', (file) => {
  expect(stoppers(file)).toEqual([]);
});

test.each([
  ['script-continued-line', ['diff-data-moved']],
  ['script-comment', []],
  ['operator-database-removed', ['diff-database-removed', 'diff-database-removed', 'diff-database-removed']],
])('diff finds in the upgrade %s the hazards %j', (name, expected) => {
  const [old, now] = ['old', 'new'].map((side) =>
    readFileSync(corpusPath('misjudged', `${name}.${side}.yaml`), 'utf8'),
  );
  const hazards = new ManifestDiff().compareYaml(old, now).changes.filter(({ effect }) => effect === 'hazard');
  expect(hazards.map(({ ruleId }) => ruleId)).toEqual(expected);
});

test.each(['consul-ten-to-five', 'named-kafka-renamed'])(
  'diff prints no manual steps for the upgrade %s, since following them would cause the outage',
  (name) => {
    expect(stoppers(`${name}.new.yaml`).flatMap(({ procedure }) => procedure)).toEqual([]);
  },
);

test.each([
  ['stolon-fsgroup-added', /^prod\/keeper: securityContext\.fsGroup: is set to 1000; /m],
  ['postgres-tiny-limit-added', /: container postgresql, resources\.limits\.memory: is set to "192Mi"; /],
  ['loki-mounts-absent-configmap', /: ConfigMap logs-single-binary-rules-fake: is needed now, but missing from the/],
  ['meilisearch-minor-bump', /: container meilisearch, image: .* diff does not know whether it keeps the data format/],
  ['postgres-wrapper-wipes-data', /: ConfigMap ledger-start, key start\.sh: the script is added; /],
])('diff lists the changed field of the upgrade %s for review', (name, entry) => {
  const { notJudged = [] } = new ManifestDiff().compareYaml(read(`${name}.old.yaml`), read(`${name}.new.yaml`));
  expect(notJudged.join('\n')).toMatch(entry);
});

describe('the diff command', () => {
  async function run(name: string, ending: string, args: Partial<DiffArguments> = {}): Promise<[number, string]> {
    const paths = ['old', 'new'].map((side) => corpusPath('misjudged', `${name}.${side}${ending}`));
    let report = '';
    const code = await runDiff({ paths, format: 'text', ...args }, (text) => (report += text));
    return [code, report.replace(/\n +/g, ' ')];
  }

  test('fails for a password that a Helm chart regenerates, unless Helm applies the manifests', async () => {
    expect(await run('helm-generated-password', '.yaml')).toEqual([1, expect.stringContaining('set appliedBy: helm')]);
    expect(await run('helm-generated-password', '.yaml', { appliedBy: 'helm', failOnReview: true })).toEqual([
      0,
      expect.any(String),
    ]);
  });

  test('does not mention an object in which only a label differs', async () => {
    expect(await run('label-only-notes', '.yaml')).toEqual([0, expect.not.stringMatching(/note|prod\/db|label/)]);
  });

  test('has nothing to review if a target port is written by its name', async () => {
    expect((await run('same-target-port', '.yaml', { failOnReview: true }))[0]).toBe(0);
  });

  test('says first that it has not compared an old file whose lines end with carriage returns', async () => {
    const [code, report] = await run('carriage-returns', '.yaml');
    expect([code, report]).toEqual([0, expect.stringMatching(/^1 repaired file not compared/)]);
    expect(report).toContain('save the file with Unix or Windows line endings');
  });

  test("skips a YAML file that holds an application's configuration instead of manifests, and says so in a note", async () => {
    expect(await run('foreign-yaml', '')).toEqual([0, expect.stringMatching(/note: skipped, .*config\/rules\.yaml/)]);
  });
});
