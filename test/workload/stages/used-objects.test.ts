import { ApiObject, Cron, JsonPatch, Size, Yaml } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Bucket, BucketCredentials, Credentials, Keep, Postgres } from '../../../src';
import { Check } from '../../../src/check/engine/check';
import { sampledTest } from '../../sample';
import { type WorkloadUnderTest, chart, db, mistakes } from '../../support';

const SIZE = { resources: { requests: { storage: '1Gi' } } };
const PODS = { 'app.kubernetes.io/name': 'db' };
const metadata = { name: 'used', labels: { team: 'not valid' } };
const named = { name: 'used' };

type Manifest = ConstructorParameters<typeof ApiObject>[2];

const core = (kind: string, fields: object = {}): Manifest => ({ apiVersion: 'v1', kind, metadata, ...fields });

/** Gives the pods these fields, and adds the object to their chart. */
function using(object: Manifest, podFields: object = {}): WorkloadUnderTest {
  const made = db();
  new ApiObject(made.chart, 'Used', object);
  const patches = Object.entries(podFields).map(([path, value]) => JsonPatch.add(`/spec/template/spec/${path}`, value));
  ApiObject.of(made.workload).addJsonPatch(...patches);
  return made;
}

sampledTest.each<[string, Manifest, object]>([
  ['a mounted ConfigMap', core('ConfigMap', { data: { 'a b': '' } }), { volumes: [{ name: 'v', configMap: named }] }],
  ['an optional Secret', core('Secret'), { 'containers/0/envFrom': [{ secretRef: { ...named, optional: true } }] }],
  ['a pull secret', core('Secret'), { imagePullSecrets: [named] }],
  ['the ServiceAccount', core('ServiceAccount'), { serviceAccountName: 'used' }],
  ['the Namespace', core('Namespace', { metadata: { ...metadata, name: 'prod' } }), {}],
  ['a Service', core('Service', { spec: { selector: PODS, ports: [{ port: 5432 }] } }), {}],
  ['the PVC of one pod', core('PersistentVolumeClaim', { metadata: { name: 'data-db-0' }, spec: SIZE }), {}],
  [
    'a NetworkPolicy',
    core('NetworkPolicy', { apiVersion: 'networking.k8s.io/v1', spec: { podSelector: {}, ingress: [{}] } }),
    {},
  ],
])('a synth has the errors of check about %s that the API server rejects', (_, object, podFields) => {
  const made = using(object, podFields);
  const check = new Check();
  const objects = made.chart.node.findAll().filter(ApiObject.isApiObject);
  check.add({ file: 'app.yaml', text: Yaml.stringify(...objects.map((each) => each.toJson())) });
  const errors = check.run().findings.filter(({ severity, kind }) => severity === 'error' && kind === object.kind);
  const ofSynth = mistakes(made.workload).filter(({ constructPath }) => constructPath === 'test/Used');
  expect(errors).not.toEqual([]);
  expect(ofSynth.map(({ severity, ruleId, path }) => `${severity} ${ruleId} ${path}`).sort()).toEqual(
    errors.map(({ ruleId, path }) => `error ${ruleId} ${path}`).sort(),
  );
});

test.each(['the members', 'a Job'])('a PVC without accessModes fails the synth if it is mounted by %s', (user) => {
  const { chart: scope, workload, container } = db();
  const claim = new kplus.PersistentVolumeClaim(scope, 'Claim', {
    metadata: { ...named, annotations: Keep.annotations() },
    storage: Size.gibibytes(1),
  });
  const volume = kplus.Volume.fromPersistentVolumeClaim(scope, 'Files', claim);
  if (user === 'a Job') workload.addJob('setup', { command: ['setup'], volumeMounts: [{ path: '/files', volume }] });
  else container.mount('/files', volume);
  expect(mistakes(workload).filter(({ name }) => name === 'used')).toMatchObject([
    { severity: 'error', kind: 'PersistentVolumeClaim', path: 'spec.accessModes' },
  ]);
});

test('an invalid Secret that only the backups of a server read fails the synth', () => {
  const scope = chart();
  new ApiObject(scope, 'Used', core('Secret'));
  const bucket = Bucket.s3({
    name: 'backups',
    region: 'eu-west-1',
    credentials: BucketCredentials.fromSecretName('used'),
  });
  const { workload } = new Postgres(scope, 'db', {
    version: '17.11-trixie',
    replicas: 1,
    storage: Size.gibibytes(20),
    credentials: Credentials.fromSecretName('password'),
    backup: { schedule: Cron.daily(), bucket },
  });
  const found = mistakes(workload).filter(({ kind }) => kind === 'Secret');
  expect(found).toMatchObject([{ severity: 'error', name: 'used' }]);
});

test('an invalid StorageClass of a volume claim template fails the synth', () => {
  const { workload, container } = using({ apiVersion: 'storage.k8s.io/v1', kind: 'StorageClass', metadata: named });
  workload.claim('logs', { storage: Size.gibibytes(1), storageClassName: 'used' }).mount(container, '/logs');
  expect(mistakes(workload)).toContainEqual(expect.objectContaining({ severity: 'error', path: 'provisioner' }));
});

test('an invalid object that no workload uses gets no finding', () => {
  expect(mistakes(using(core('ConfigMap')).workload)).toEqual([]);
});

test('a key without a value, which is not rendered, gets no warning about its ConfigMap', () => {
  const { chart: scope, workload, container } = db();
  const files = new kplus.ConfigMap(scope, 'Files', { data: { a: '1', b: undefined as unknown as string } });
  container.mount('/files', kplus.Volume.fromConfigMap(scope, 'Volume', files));
  expect(mistakes(workload).filter(({ constructPath }) => constructPath?.includes('Files'))).toEqual([]);
});

describe('a placeholder in an object that the workload uses', () => {
  const policy = (cidr: string) => ({
    podSelector: {},
    ingress: [{ from: [{ podSelector: {} }, { ipBlock: { cidr } }] }],
  });
  const balancer = { type: 'LoadBalancer', selector: PODS, ports: [{ port: 5432 }] };
  const claim = { ...SIZE, accessModes: ['ReadWriteOnce'] };
  const PLACES: Record<string, (value: string) => WorkloadUnderTest> = {
    'the data of a Secret': (password) =>
      using(core('Secret', { metadata: named, data: { password } }), {
        'containers/0/envFrom': [{ secretRef: named }],
      }),
    'the CIDR of a NetworkPolicy': (cidr) =>
      using(core('NetworkPolicy', { apiVersion: 'networking.k8s.io/v1', metadata: named, spec: policy(cidr) })),
    'the source ranges of a Service': (range) =>
      using(core('Service', { metadata: named, spec: { ...balancer, loadBalancerSourceRanges: [range] } })),
    'the StorageClass of a PVC': (storageClassName) =>
      using(core('PersistentVolumeClaim', { metadata: { name: 'data-db-0' }, spec: { ...claim, storageClassName } })),
    'a label of the Namespace': (cluster) =>
      using(core('Namespace', { metadata: { name: 'prod', labels: { cluster }, annotations: Keep.annotations() } })),
    'a label of the ServiceAccount': (cluster) =>
      using(core('ServiceAccount', { metadata: { ...named, labels: { cluster } } }), { serviceAccountName: 'used' }),
  };
  const PLACEHOLDERS = ['${VALUE}', '${VALUE:=a}', '$VALUE', '{{ .Values.a | b64enc }}', '${Token[TOKEN.12]}'];
  const errorsOf = ({ workload }: WorkloadUnderTest) =>
    workload.findings.filter(({ severity }) => severity === 'error');

  test.each(Object.keys(PLACES))('is no error in %s, where a wrong value is one', (place) => {
    expect(PLACEHOLDERS.flatMap((value) => errorsOf(PLACES[place](value)))).toEqual([]);
    expect(errorsOf(PLACES[place]('not valid!'))).toMatchObject([{ constructPath: 'test/Used' }]);
  });
});
