import { existsSync, linkSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import * as cdk8s from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { transformSync } from 'esbuild';
import * as fc from 'fast-check';
import { listSync } from 'tar';
import { adopted, objectsIn } from '../../e2e/workload/adopt/adopted';
import { RELEASE } from '../../e2e/workload/adopt/release';
import * as library from '../../src';
import { differencesFromOriginals } from '../../src/adopt/proof';
import { provideTarball, tarballName } from '../../src/cli/apps/tarball';
import { ran } from '../cli/terminal';
import { sampleSize, sampledTest } from '../sample';
import { withOwnImage } from '../servers/own-image';

const folder = mkdtempSync(join(tmpdir(), 'adopt-'));
afterAll(() => rmSync(folder, { recursive: true }));

type Change = (parts: { set: any; container: any; objects: any[] }) => unknown;

function release(change: Change = () => {}): any[] {
  const objects = objectsIn(RELEASE);
  change({ set: objects[0], container: objects[0].spec.template.spec.containers[0], objects });
  return objects;
}

function adopt(change?: Change, flags = '') {
  writeFileSync(join(folder, 'in.json'), JSON.stringify({ apiVersion: 'v1', kind: 'List', items: release(change) }));
  return ran(`adopt ${join(folder, 'in.json')} ${flags}`);
}

/** What the printed program renders after a compiler has read it from a file. */
function rendered(program: string): any[] {
  const modules: Record<string, unknown> = { 'cdk8s': cdk8s, 'cdk8s-plus-28': kplus, 'cdk8s-stateful': library };
  const { code } = transformSync(Buffer.from(program.replace(/app\.synth\(\);\n$/, '')), {
    loader: 'ts',
    format: 'cjs',
  });
  return new Function('require', 'module', `${code}\nreturn app.charts[0].toJson();`)(
    (name: string) => modules[name],
    {},
  );
}

test('adopt turns a StatefulSet into typed props, acknowledges its existing findings in the code, and lists them on stderr', async () => {
  const { status, out, err } = await adopt();
  expect(status).toBe(0);
  expect(out).toContain("const data = db.claim('data', { storage: ExactSize.of('8G') });");
  expect(out).toContain('args: [`--primary=${db.fqdn(0)}:5432`],');
  expect(out).toContain("db.acknowledge('spread-present', 'already so when adopted');");
  expect(err).toContain('with no JSON patches. Applying it restarts no pod.');
  expect(err).toContain('spread-present (warning; the fix restarts the pods)');
});

describe('adopt, for a StatefulSet with the strategy Recreate,', () => {
  const recreating: Change = ({ set }) => (set.spec.updateStrategy = { type: 'Recreate' });

  test('writes UpdatePolicy.recreate() and the version, without a patch or an acknowledgement', async () => {
    const { status, out, err } = await adopt(recreating, '--kubernetes-version 1.38');
    expect(status).toBe(0);
    expect(out).toContain('updatePolicy: UpdatePolicy.recreate(),');
    expect(out).toContain("kubernetesVersion: '1.38',");
    expect(out).not.toContain('update-strategy-valid');
    expect(err).toContain('with no JSON patches');
  });

  test.each(['', '--kubernetes-version 1.37'])(
    'names the version that it needs if the flags are "%s"',
    async (flags) => {
      const { status, err } = await adopt(recreating, flags);
      expect(status).toBe(1);
      expect(err).toContain('Kubernetes 1.38 or later');
    },
  );
});

test('adopt links to the guide on copying data only if the library has a class for the server', async () => {
  const { err } = await adopt(({ container }) => (container.image = 'postgres:15.18'));
  expect(err).toContain('see node_modules/cdk8s-stateful/docs/guides/copying.md:\n  StatefulSet prod/db\n');
  expect((await adopt()).err).not.toContain('copying.md');
});

describe('a database in a Deployment', () => {
  const SECTION = 'node_modules/cdk8s-stateful/docs/guides/copying.md#leave-a-deployment';
  const deployment = (image: string) => ({
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'old', namespace: 'prod' },
    spec: {
      selector: { matchLabels: { app: 'old' } },
      template: { metadata: { labels: { app: 'old' } }, spec: { containers: [{ name: 'main', image }] } },
    },
  });

  test('adopt refuses it, and links to the steps for copying its data', async () => {
    const { status, out, err } = await adopt(({ objects }) => objects.splice(0, Infinity, deployment('postgres:15')));
    expect([status, out]).toEqual([2, '']);
    expect(err).toContain('the input contains no StatefulSet');
    expect(err).toContain(SECTION);
  });

  sampledTest.each([
    ['postgres:15', true],
    ['mysql:8.4', true],
    ['mariadb:10.11', true],
    ['redis:7.2.3', true],
    ['nginx:1.27', false],
  ])('beside a StatefulSet, adopt links to those steps for a Deployment of %s: %s', async (image, isLinked) => {
    const { status, err } = await adopt(({ objects }) => objects.push(deployment(image)));
    expect(status).toBe(0);
    expect(err.includes(`${SECTION}:\n  Deployment prod/old\n`)).toBe(isLinked);
  });
});

test('adopt generates the same program from kubectl get output as from the original manifest', () => {
  const dump = release(({ set, container, objects: [, service] }) => {
    set.metadata.uid = service.metadata.uid = '1';
    set.status = { replicas: 3 };
    Object.assign(set.spec, {
      revisionHistoryLimit: 10,
      updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition: 0 } },
    });
    Object.assign(container, { imagePullPolicy: 'IfNotPresent', terminationMessagePolicy: 'File', resources: {} });
    Object.assign(service.spec, {
      clusterIPs: ['None'],
      ipFamilies: ['IPv4'],
      ipFamilyPolicy: 'SingleStack',
      sessionAffinity: 'None',
    });
  });
  expect(adopted(dump).program).toBe(adopted(release()).program);
});

test('adopt uses JSON patches for fields that no prop can express', async () => {
  const odd = {
    stdin: true,
    livenessProbe: { grpc: { port: 5432 } },
    env: [
      { name: 'A', value: '1' },
      { name: 'A', value: '2' },
    ],
  };
  const { out, err } = await adopt(({ container }) => Object.assign(container, odd));
  expect(err).toContain('3 JSON patches');
  expect(rendered(out)[1].spec.template.spec.containers[0]).toMatchObject(odd);
});

test.each<[string, any[]]>([
  ["shadowedVolume: { claimName: 'old' }", [{ name: 'data', persistentVolumeClaim: { claimName: 'old' } }]],
  [
    'db.addVolume(data.asVolume());',
    [
      { name: 'data', emptyDir: {} },
      { name: 'unmounted', emptyDir: {} },
    ],
  ],
])(
  'adopt needs no JSON patch for a volume that has the name of a volume claim template, and writes %s',
  (line, volumes) => {
    const { program } = adopted(release(({ set }) => (set.spec.template.spec.volumes = volumes)));
    expect(program).toContain(line);
    expect(program).not.toContain('JsonPatch');
    expect(rendered(program)[1].spec.template.spec.volumes).toEqual(volumes);
  },
);

sampledTest.each<[string, string, string | undefined]>([
  ['`${db.fqdn(1)}.:5432`', 'db-1.db.prod.svc.cluster.local.:5432', 'prod'],
  ['args: [db.fqdn(1)]', 'db-1.db.default.svc.cluster.local', undefined],
  ["args: ['db-1.db.prod.svc.cluster.local.example']", 'db-1.db.prod.svc.cluster.local.example', 'prod'],
  ["args: ['db-3.db.prod.svc.cluster.local']", 'db-3.db.prod.svc.cluster.local', 'prod'],
])('adopt generates the code %s for a container argument with the host name %s', (line, name, namespace) => {
  const { program } = adopted(
    release(({ container, objects }) => {
      container.args = [name];
      for (const { metadata } of objects) metadata.namespace = namespace;
    }),
  );
  expect(program).toContain(line);
});

test('adopt explains in a comment that it patches in an empty field because removing it would restart the pods', () => {
  expect(adopted(release(({ container }) => (container.lifecycle = {}))).program).toContain(
    '// This is empty, but removing lifecycle would restart the pods.',
  );
});

describe('adopt, given a live StatefulSet that was scaled to 3,', () => {
  const spec = {
    minReplicas: 2,
    maxReplicas: 5,
    scaleTargetRef: { apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'db' },
  };
  const autoscaler = {
    apiVersion: 'autoscaling/v2',
    kind: 'HorizontalPodAutoscaler',
    metadata: { name: 'db', namespace: 'prod' },
    spec,
  };
  const adoptAfter = (applied: object, ...more: object[]) =>
    adopt(({ set, objects }) => {
      Object.assign(set.metadata, {
        uid: '1',
        annotations: { 'kubectl.kubernetes.io/last-applied-configuration': JSON.stringify({ spec: applied }) },
      });
      objects.push(...more);
    });

  test('leaves replicas to the HorizontalPodAutoscaler if the last applied manifest did not set them', async () => {
    const { out } = await adoptAfter({}, autoscaler);
    expect(out).toContain('autoscale: { min: 2, max: 5 }');
    expect(rendered(out)[1].spec).not.toHaveProperty('replicas');
  });

  test('keeps replicas if the last applied manifest set them, and warns that removing them scales down to 1', async () => {
    const { out, err } = await adoptAfter({ replicas: 2 }, autoscaler);
    expect(out).toContain('replicas: 3,');
    expect(err).toContain('hpa-owns-replicas (warning; the fix scales the StatefulSet to 1, unless');
  });

  test('keeps replicas and warns if the input has no HorizontalPodAutoscaler that explains the number', async () => {
    expect(await adoptAfter({})).toMatchObject({
      out: expect.stringContaining('replicas: 3,'),
      err: expect.stringContaining('something else has scaled'),
    });
  });
});

test('adopt drops the fields that the API server added to a live Job and CronJob, and keeps those that the user set', () => {
  const pod = { restartPolicy: 'Never', containers: [{ name: 'backup', image: 'example/backup:1' }] };
  const filled = { ...pod, dnsPolicy: 'ClusterFirst', securityContext: {} };
  const labels = { 'batch.kubernetes.io/controller-uid': '1', 'job-name': 'once' };
  const live = (kind: string, metadata: object, spec: object) => ({
    apiVersion: 'batch/v1',
    kind,
    metadata: { uid: '1', ...metadata },
    spec,
  });
  const { manifests } = adopted(
    release(({ objects }) =>
      objects.push(
        live(
          'Job',
          { name: 'once', labels },
          {
            backoffLimit: 6,
            completions: 1,
            parallelism: 2,
            selector: { matchLabels: labels },
            template: { metadata: { labels }, spec: filled },
          },
        ),
        live(
          'CronJob',
          { name: 'daily' },
          {
            schedule: '@daily',
            concurrencyPolicy: 'Forbid',
            suspend: false,
            jobTemplate: { metadata: {}, spec: { template: { metadata: {}, spec: filled } } },
          },
        ),
      ),
    ),
  );
  expect(manifests.slice(2).map(({ metadata, spec }) => ({ metadata, spec }))).toEqual([
    { metadata: { name: 'once' }, spec: { completions: 1, parallelism: 2, template: { spec: pod } } },
    {
      metadata: { name: 'daily' },
      spec: { schedule: '@daily', concurrencyPolicy: 'Forbid', jobTemplate: { spec: { template: { spec: pod } } } },
    },
  ]);
});

test('adopt warns about a StatefulSet whose managed-by label names an operator', async () => {
  const { status, err } = await adopt(
    ({ set }) => (set.metadata.labels = { 'app.kubernetes.io/managed-by': 'db-operator' }),
  );
  expect(status).toBe(0);
  expect(err).toMatch(/names an operator.*\n {2}StatefulSet prod\/db\n/);
});

describe('adopt, for a literal password in a variable,', () => {
  const withPassword: Change = ({ container }) => (container.env = [{ name: 'DB_PASSWORD', value: 'FAKE-literal' }]);

  test('writes nothing, and names the field and both ways out', async () => {
    expect(await adopt(withPassword)).toEqual({
      status: 1,
      out: '',
      written: {},
      err:
        'refused: StatefulSet prod/db spec.template.spec.containers[0].env[0].value seems to contain a literal password, which would be written into the code; ' +
        'first move it into a Secret, which restarts the pods, or pass --copy-passwords if it may be committed\nNothing was written.\n',
    });
  });

  test('copies it with --copy-passwords, but still leaves Secrets out of the code', async () => {
    const { out, err } = await adopt(withPassword, '--copy-passwords');
    expect(out.match(/FAKE[\w-]+/g)).toEqual(['FAKE-literal']);
    expect(err).not.toContain('FAKE');
    expect(err).toMatch(/prunes.*\n {2}Secret prod\/db\n/);
  });
});

test('adopt turns a projected volume into typed props, and keeps the order of its items', async () => {
  const projected = {
    defaultMode: 0o440,
    sources: [
      { secret: { name: 'keys', items: ['b', 'a'].map((key) => ({ key, path: key, mode: 0o400 })) } },
      { configMap: { name: 'trust', optional: true } },
      { serviceAccountToken: { path: 'token', audience: 'vault', expirationSeconds: 7200 } },
      { downwardAPI: { items: [{ path: 'labels', fieldRef: { apiVersion: 'v1', fieldPath: 'metadata.labels' } }] } },
    ],
  };
  const { out, err } = await adopt(({ set, container }) => {
    (set.spec.template.spec.volumes ??= []).push({ name: 'all', projected });
    container.volumeMounts.push({ name: 'all', mountPath: '/all' });
  });
  expect(err).toContain('with no JSON patches. Applying it restarts no pod.');
  expect(out).toContain('ProjectedSource.fromServiceAccountToken({');
  const { volumes } = rendered(out).find(({ kind }) => kind === 'StatefulSet').spec.template.spec;
  expect(volumes.at(-1).projected.sources.slice(0, 3)).toEqual(projected.sources.slice(0, 3));
});

test('adopt warns that the checksum annotation of a Helm chart becomes a constant, and does not take it for a password', async () => {
  const { out, err } = await adopt(
    ({ set }) => (set.spec.template.metadata.annotations = { 'checksum/secret': 'ab12'.repeat(16) }),
  );
  expect(out).toMatch(/\/\/ A Helm chart computed this checksum[^']*'checksum\/secret'/);
  expect(err).toContain('a checksum annotation of these pods is now a constant');
  expect(err).not.toContain('literal password');
});

test('the generated app gets a copy of the tarball that the library was installed from, or else a newly packed one', () => {
  const ours = { name: 'tiny', version: '0.0.0', peerDependencies: {} };
  const [copied, packed, unbuilt, root] = ['copied', 'packed', 'unbuilt', 'root'].map((name) =>
    mkdtempSync(join(folder, name)),
  );
  writeFileSync(join(folder, 'elsewhere.tgz'), 'packed before');
  expect(provideTarball(ours, 'file:../elsewhere.tgz', copied, root)).toBe('; commit that file with the app');
  expect(readFileSync(join(copied, 'tiny-0.0.0.tgz'), 'utf8')).toBe('packed before');

  expect(provideTarball(ours, 'file:tiny-0.0.0.tgz', unbuilt, root)).toContain('Put that file there first');

  // An installed package has the script in its package.json, and not the file that it runs.
  writeFileSync(join(root, 'package.json'), JSON.stringify({ ...ours, scripts: { prepare: 'node missing.js' } }));
  mkdirSync(join(root, 'lib'));
  writeFileSync(join(root, 'lib', 'index.js'), '');
  expect(provideTarball(ours, 'file:tiny-0.0.0.tgz', packed, root)).toBe('; commit that file with the app');
  expect(readdirSync(packed)).toEqual(['tiny-0.0.0.tgz']);
}, 120_000);

test('a newly packed tarball has no hard links, which npm would skip, even if the installed library has them', () => {
  const ours = { name: 'tiny', version: '0.0.0', peerDependencies: {} };
  const [app, root] = ['app', 'root'].map((name) => mkdtempSync(join(folder, name)));
  writeFileSync(join(root, 'package.json'), JSON.stringify(ours));
  mkdirSync(join(root, 'lib'));
  writeFileSync(join(root, 'lib', 'index.js'), 'exports.equal = true;\n');
  linkSync(join(root, 'lib', 'index.js'), join(root, 'lib', 'other.js'));

  provideTarball(ours, 'file:tiny-0.0.0.tgz', app, root);
  const types: string[] = [];
  listSync({ file: join(app, 'tiny-0.0.0.tgz'), onReadEntry: ({ type }) => types.push(type) });
  expect(types).toEqual(['File', 'File', 'File']);
}, 120_000);

test.each<[string, Change]>([
  [
    'Cluster main owns the StatefulSet',
    ({ set }) =>
      (set.metadata.ownerReferences = [{ apiVersion: 'example.com/v1', kind: 'Cluster', name: 'main', uid: '1' }]),
  ],
  ['spec.selector', ({ set }) => (set.spec.selector.matchLabels.app = 'other')],
  [
    'data.blank: the generated code would change or lose',
    ({ objects }) =>
      objects.push({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'c' }, data: { blank: ' \n' } }),
  ],
  [
    'spec.volumeClaimTemplates[0].spec.accessModes: volume claim template',
    ({ set }) => delete set.spec.volumeClaimTemplates[0].spec.accessModes,
  ],
  ['two different versions', ({ set, objects }) => objects.push({ ...set, spec: { ...set.spec, replicas: 5 } })],
])('adopt refuses input that it cannot reproduce with the message "%s", and writes nothing', async (reason, change) => {
  expect(await adopt(change, `--out ${join(folder, 'refused')}`)).toMatchObject({
    status: 1,
    out: '',
    err: expect.stringContaining(reason),
  });
  expect(existsSync(join(folder, 'refused'))).toBe(false);
});

test.each<[string, Change]>([
  [
    'containers[0].image: the generated code would change this field (rolling-restart)',
    ({ container }) => (container.image = 'example/server:2'),
  ],
  ['Service prod/db: metadata.labels', ({ objects }) => (objects[1].metadata.labels = { more: 'yes' })],
])('adopt reports "%s" if the generated code does not render the original manifests', (line, change) => {
  expect(differencesFromOriginals(release(), release(change), 34)).toEqual([expect.stringContaining(line)]);
});

test('adopt --out writes an app with a snapshot of the adopted StatefulSet, and never overwrites a file', async () => {
  const app = join(folder, 'my-app');
  // If the tarball is missing, adopt packs the whole library, which takes seconds. Another test packs a small one.
  mkdirSync(app);
  writeFileSync(join(app, tarballName(jest.requireActual('../../package.json'))), '');
  expect((await adopt(undefined, `--out ${app}`)).status).toBe(0);
  expect(readFileSync(join(app, 'main.ts'), 'utf8')).toContain("new MyChart(app, 'my-app');");
  expect(readFileSync(join(app, '__snapshots__/main.test.ts.snap'), 'utf8')).toContain('data-db-0');
  expect(await adopt(undefined, `--out ${app}`)).toMatchObject({
    status: 2,
    err: expect.stringContaining('never overwrites'),
  });
});

test('the generated code reproduces any string in a value or a key exactly, and never executes it', async () => {
  const pieces = [
    '`',
    '${neverDefined()}',
    '$',
    '{',
    '*/',
    '//',
    '\\',
    "'",
    '"',
    '\n',
    '\r\n',
    '\t',
    ' ',
    'é',
    'a',
    ' db-1.db.prod.svc.cluster.local ',
  ];
  const texts = fc
    .array(fc.constantFrom(...pieces), { minLength: 1, maxLength: 10 })
    .map((some) => some.join(''))
    // cdk8s can lose the blanks of a text that has nothing else when it writes YAML, and adopt then refuses: see above.
    .filter((text) => text.trim() !== '');
  await fc.assert(
    fc.property(fc.array(texts, { minLength: 10, maxLength: 10 }), (args) => {
      // With {{ in the name of an object, a file counts as a template and is not read.
      const name = `n${args[0].replace(/\{+/g, '{')}`;
      const custom = {
        apiVersion: 'example.com/v1',
        kind: 'Note',
        metadata: { name },
        spec: Object.fromEntries(args.map((text) => [text, text])),
      };
      const { program } = adopted(
        release(({ container, objects }) => {
          container.args = args;
          objects.push(custom);
        }),
      );
      const [, set, note] = rendered(program);
      expect([set.spec.template.spec.containers[0].args, note.spec, note.metadata.name]).toEqual([
        args,
        custom.spec,
        custom.metadata.name,
      ]);
    }),
    { numRuns: sampleSize(20), endOnFailure: true },
  );
});

test('adopt keeps the class and version annotations of a StatefulSet that a server class rendered', async () => {
  const file = join(folder, 'postgres.yaml');
  writeFileSync(file, withOwnImage('postgres').yaml);
  const { status, out } = await ran(`adopt ${file}`);
  expect(status).toBe(0);
  expect(rendered(out).find(({ kind }) => kind === 'StatefulSet').metadata.annotations).toMatchObject({
    'cdk8s-stateful.dev/class': 'Postgres',
    'cdk8s-stateful.dev/version': '17.10',
  });
});

test('adopt reproduces the scripts that byOrdinal() and selfShell() render, without patches', async () => {
  const chart = new cdk8s.Chart(new cdk8s.App(), 'chart', { namespace: 'prod' });
  const set = new library.StatefulWorkload(chart, 'db', { replicas: 3 });
  const script = ['sh', '-c', set.selfShell('exec db {fqdn} {name}_log {ordinal+1}')];
  set.addInitContainer({ name: 'init', image: 'example.com/db:1', command: script });
  set.addContainer({ image: 'example.com/db:1', command: set.byOrdinal({ first: ['db'], others: script }) });
  const objects = [set.statefulSet.toJson(), set.service.toJson()];
  const file = join(folder, 'corrected.yaml');
  writeFileSync(file, cdk8s.Yaml.stringify(...objects));
  const { status, out, err } = await ran(`adopt ${file}`);
  expect([status, err]).toEqual([0, expect.stringContaining('with no JSON patches. Applying it restarts no pod.')]);
  expect(rendered(out).find(({ kind }) => kind === 'StatefulSet').spec.template).toEqual(objects[0].spec.template);
});

test('adopt gives a finding the same severity as check if the path of the file names a local cluster', async () => {
  mkdirSync(join(folder, 'kind'));
  const file = join(folder, 'kind/db.json');
  writeFileSync(file, JSON.stringify({ apiVersion: 'v1', kind: 'List', items: release() }));
  const { findings } = JSON.parse((await ran(`check ${file} --format json`)).out);
  expect(findings).toContainEqual(expect.objectContaining({ ruleId: 'spread-present', severity: 'info' }));
  expect((await ran(`adopt ${file}`)).err).toContain('spread-present (info;');
});

test.each([
  [undefined, 'Prune=false,Delete=false'],
  [{ 'argocd.argoproj.io/sync-options': 'Prune=confirm' }, 'Prune=confirm,Delete=false'],
])(
  'adopt accepts a Namespace and a mounted PVC with the annotations %j, and says that they are kept',
  async (annotations, options) => {
    const { status, out, err } = await adopt(({ set, container, objects }) => {
      const { namespace } = set.metadata;
      const pod = set.spec.template.spec;
      pod.volumes = [...(pod.volumes ?? []), { name: 'shared', persistentVolumeClaim: { claimName: 'shared' } }];
      container.volumeMounts.push({ name: 'shared', mountPath: '/shared', readOnly: true });
      const spec = { accessModes: ['ReadWriteMany'], resources: { requests: { storage: '1Gi' } } };
      objects.push(
        { apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace, annotations } },
        { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'shared', namespace, annotations }, spec },
      );
    });
    expect([status, err]).toEqual([
      0,
      expect.stringContaining('when the app is removed:\n  Namespace prod\n  PersistentVolumeClaim prod/shared\n'),
    ]);
    expect(out.match(/annotations: Keep\.annotations\(/g)).toHaveLength(2);
    const kept = rendered(out).filter(({ kind }) => kind === 'Namespace' || kind === 'PersistentVolumeClaim');
    expect(kept.map(({ metadata }) => metadata.annotations['argocd.argoproj.io/sync-options'])).toEqual([
      options,
      options,
    ]);
  },
);

test.each([
  [undefined, "db.acknowledge('service-public', 'already so when adopted');"],
  [['203.0.113.0/24'], "sourceRanges: ['203.0.113.0/24']"],
])('adopt keeps a LoadBalancer with the source ranges %j as it is', async (loadBalancerSourceRanges, line) => {
  const { status, out } = await adopt(({ set, container, objects }) => {
    const ports = [{ port: container.ports[0].containerPort }];
    const spec = { type: 'LoadBalancer', selector: set.spec.selector.matchLabels, ports, loadBalancerSourceRanges };
    objects.push({ apiVersion: 'v1', kind: 'Service', metadata: { name: 'outside', namespace: 'prod' }, spec });
  });
  expect([status, out]).toEqual([0, expect.stringContaining(line)]);
  const service = rendered(out).find(({ metadata }) => metadata.name === 'outside');
  expect(service.spec.loadBalancerSourceRanges).toEqual(loadBalancerSourceRanges);
});

test('adopt keeps the annotation for a port with both TCP and UDP, and says so', async () => {
  const { status, out, err } = await adopt(({ container }) => {
    const [{ containerPort }] = container.ports;
    container.ports.push({ name: 'udp', containerPort, protocol: 'UDP' });
  });
  expect([status, err]).toEqual([0, expect.stringMatching(/applies them server-side:\n {2}StatefulSet /)]);
  const set = rendered(out).find(({ kind }) => kind === 'StatefulSet');
  expect(set.metadata.annotations['argocd.argoproj.io/sync-options']).toBe('ServerSideApply=true');
});
