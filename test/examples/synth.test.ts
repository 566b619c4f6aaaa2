import { readdirSync, readFileSync } from 'fs';
import { join } from 'path';
import { JsonPatch, Testing } from 'cdk8s';
import { RedisReplicationChart } from '../../examples/redis-replication/main';
import { exampleNames, EXAMPLES, manifestFolder } from '../../scripts/docs/example-folders';
import { synthExample } from '../../scripts/docs/synth-examples';
import { ClusterContext, type Finding, IdentitySnapshot, ManifestChecker, StatefulWorkload } from 'cdk8s-stateful';

const BOOTSTRAP_TOGETHER = ['parallel-update-drops-quorum: the members bootstrap together, which needs Parallel'];
const ONE_MEMBER = 'pdb-single-replica: the server has one member, which a drain has to stop';
const SHOP = [ONE_MEMBER, 'stateful-without-storage: a cache keeps nothing', ONE_MEMBER];
const ACKNOWLEDGED: Record<string, string[]> = {
  'coredns-negative-cache': BOOTSTRAP_TOGETHER,
  'elasticsearch': BOOTSTRAP_TOGETHER,
  'etcd': BOOTSTRAP_TOGETHER,
  'garage': BOOTSTRAP_TOGETHER,
  'glusterfs': BOOTSTRAP_TOGETHER,
  'mongodb': BOOTSTRAP_TOGETHER,
  'rabbitmq': BOOTSTRAP_TOGETHER,
  'seaweedfs': BOOTSTRAP_TOGETHER,
  'shop': [...SHOP, ...SHOP],
  'vault': BOOTSTRAP_TOGETHER,
};

describe.each(exampleNames())('the example %s', (name) => {
  const text = (file: string) => readFileSync(join(EXAMPLES, name, file), 'utf8');
  let first: ReturnType<typeof synthExample> | undefined;
  const synthesized = () => (first ??= synthExample(name));

  test('has a main.ts that synthesizes its charts only when it is run directly, and names the first chart after the example', () => {
    const [, ids] =
      /\nif \(require\.main === module\) {\n  const app = new App\(\);\n((?:  new \w+Chart\(app, '[-a-z0-9]+'\);\n)+)  app\.synth\(\);\n}\n$/.exec(
        text('main.ts'),
      )!;
    expect([...ids.matchAll(/'(.+)'/g)].map(([, id]) => id)).toEqual(synthesized().charts.map(({ node }) => node.id));
    expect(synthesized().chart.node.id).toBe(name);
  });

  test('synthesizes to the committed manifests, byte for byte, and to no others', () => {
    const { charts, manifests } = synthesized();
    expect([...manifests.keys()]).toEqual(charts.map(({ node }) => `${node.id}.k8s.yaml`).sort());
    expect(readdirSync(manifestFolder(name)).sort()).toEqual([...manifests.keys()]);
    for (const [file, yaml] of manifests) {
      const path = join(manifestFolder(name), file);
      const committed = readFileSync(path, 'utf8');
      if (yaml !== committed) {
        throw new Error(
          `${path} differs from what the example declares: run npm run synth, and commit what changed\n\n${difference(committed, yaml)}`,
        );
      }
    }
  });

  test('synthesizes to the same bytes twice', () => {
    expect(synthExample(name).manifests).toEqual(synthesized().manifests);
  });

  test('gets no error or warning from any rule', () => {
    const workloads = synthesized()
      .chart.node.findAll()
      .filter((construct) => construct instanceof StatefulWorkload);
    expect(workloads.length).toBeGreaterThan(0);
    expect(workloads.flatMap((workload) => workload.findings).filter((finding) => finding.severity !== 'info')).toEqual(
      [],
    );
  });

  test('gets the same findings about our objects from the synth and from check, including infos', () => {
    const { charts, manifests } = synthesized();
    const lineOf = ({ severity, ruleId, kind, name: of, path }: Finding) =>
      `${severity} ${ruleId} ${kind} ${of} ${path}`;
    for (const chart of charts) {
      const workloads = chart.node.findAll().filter((construct) => construct instanceof StatefulWorkload);
      const objects = workloads.flatMap((workload) => workload._internals.declaration.objects);
      const isOurs = (finding: Finding) =>
        objects.some(({ kind, name: of }) => kind === finding.kind && of === finding.name);
      const checker = new ManifestChecker({ images: chart.node.tryGetContext(ClusterContext.IMAGES) });
      const ofCheck = checker.checkYaml(manifests.get(`${chart.node.id}.k8s.yaml`)!);
      const ofSynth = workloads.flatMap(({ findings }) => findings);
      expect(ofSynth.filter(isOurs).map(lineOf).sort()).toEqual(ofCheck.filter(isOurs).map(lineOf).sort());
    }
  });

  test('acknowledges only the findings that are expected for it', () => {
    const acknowledged = synthesized()
      .charts.flatMap((chart) => chart.toJson())
      .flatMap(({ metadata }) => metadata.annotations?.['cdk8s-stateful.dev/ignore']?.split('\n') ?? []);
    expect(acknowledged).toEqual(ACKNOWLEDGED[name] ?? []);
  });

  test('keeps the names, PVCs, PodDisruptionBudgets and pod order of its identity snapshot', () => {
    expect(IdentitySnapshot.complete(synthesized().chart).text).toMatchSnapshot();
  });
});

describe('the master in the example redis-replication', () => {
  const SAVE_PATH = 'tcp://test-redis-pod-0.test-redis-service.default.svc.cluster.local:6379';

  test('has a tcp:// URL that a PHP client can use as session.save_path', () => {
    const { identity } = new RedisReplicationChart(Testing.app(), 'redis-replication').workload;
    expect(identity.pod(0).url('tcp', 6379)).toBe(SAVE_PATH);
  });

  test('fails the synth without its PVC, because a master that restarts empty would empty its replicas', () => {
    const app = Testing.app();
    const { statefulSet } = new RedisReplicationChart(app, 'redis-replication').workload;
    statefulSet.addJsonPatch(
      JsonPatch.remove('/spec/volumeClaimTemplates'),
      JsonPatch.remove('/spec/template/spec/containers/0/volumeMounts'),
    );
    expect(() => app.synth()).toThrow(
      /stateful-without-storage.*replicas copy all their data from test-redis-pod-0\.test-redis-service\.default\.svc\.cluster\.local/s,
    );
  });

  test("has the URL that the example's README gives for PHP's session.save_path", () => {
    expect(readFileSync(join(EXAMPLES, 'redis-replication', 'README.md'), 'utf8')).toContain(
      `session.save_path = "${SAVE_PATH}"`,
    );
  });
});

/** The first lines that two texts do not share. */
function difference(committed: string, declared: string): string {
  const [before, after] = [committed.split('\n'), declared.split('\n')];
  const line = before.findIndex((value, i) => value !== after[i]);
  const at = line < 0 ? before.length : line;
  return [`line ${at + 1}`, `committed: ${before[at] ?? '(end)'}`, `declared:  ${after[at] ?? '(end)'}`].join('\n');
}
