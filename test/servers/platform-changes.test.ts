import { ApiObject, Chart, JsonPatch, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { errorsOf, renderedServer, warningsOf } from './every-class';
import { rendered } from './support';
import {
  Credentials,
  Disruption,
  ManifestDiff,
  PlatformDefaults,
  type PlatformDefaultsOptions,
  Postgres,
  Redis,
  RestoreSource,
} from '../../src';

interface Shop {
  readonly defaults?: PlatformDefaultsOptions;
  readonly secret?: string;
  readonly image?: string;
  readonly connection?: object;
  readonly restoreFrom?: RestoreSource;
}

function shop({
  defaults = {},
  secret = 'db',
  image = 'example.com/shop:1',
  connection,
  restoreFrom,
}: Shop = {}): any[] {
  return rendered((chart) => {
    PlatformDefaults.of(chart).add(defaults);
    const credentials = Credentials.fromSecretName(secret);
    const db = new Postgres(chart, 'db', {
      version: '17.11-trixie',
      storage: Size.gibibytes(1),
      credentials,
      restoreFrom,
    });
    const app = new kplus.Deployment(chart, 'shop', { metadata: { name: 'shop' }, containers: [{ image }] });
    db.connect(app, connection ?? { url: 'DATABASE_URL' });
  }).objects;
}

const compare = (before: any[], after: any[]) => new ManifestDiff().compareObjects(before, after);

describe('the report of diff for a client of a server', () => {
  const NOTE = 'the pods of Deployment prod/shop restart too, because what they get from connect() changes';

  test.each<[string, Shop]>([
    ['its init container comes from a mirror', { defaults: { registry: 'registry.example.com/hub' } }],
    ['the password moves to another Secret', { secret: 'other' }],
    ['it no longer gets a URL', { connection: {} }],
  ])('names the client if %s', (_, changed) => {
    expect(compare(shop(), shop(changed)).notices).toContain(NOTE);
  });

  test('does not take the pod of restoreFrom for a client', () => {
    const restoreFrom = RestoreSource.fromClaim('old');
    expect(compare(shop({ restoreFrom }), shop({ restoreFrom, secret: 'other' })).notices).toContain(NOTE);
  });

  test('does not name the client if only its own image changes', () => {
    expect(compare(shop(), shop({ image: 'example.com/shop:2' })).notices).toEqual([]);
  });
});

test.each<[string, PlatformDefaultsOptions]>([
  ['storageClassName', { storageClassName: 'fast' }],
  ['claimLabels', { claimLabels: { team: 'shop' } }],
])('diff points to remove() if the default %s is rejected for a running server', (option, defaults) => {
  expect(compare(shop(), shop({ defaults })).changes).toMatchObject([
    {
      fix: expect.stringContaining(
        `if PlatformDefaults sets it, call remove('${option}') in a scope around this server`,
      ),
    },
  ]);
});

describe('replacing a Deployment with a server class', () => {
  const cache = rendered((chart: Chart) =>
    Redis.cache(chart, 'db', {
      version: '8.8.0',
      memory: Size.mebibytes(256),
      credentials: Credentials.none('a test'),
    }),
  ).objects;

  function verdictFor(container: object, volumes: object[] = []): string[] {
    const template = { spec: { containers: [{ name: 'main', ...container }], volumes } };
    const metadata = { name: 'db', namespace: 'prod' };
    const { changes } = compare([{ apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec: { template } }], cache);
    return changes.filter(({ kind }) => kind === 'Deployment').map(({ effect, message }) => `${effect}: ${message}`);
  }

  test('is no hazard for a cache without a volume', () => {
    expect(verdictFor({ image: 'redis:7.2.3' })).toEqual([
      'in-place: this Deployment becomes a StatefulSet: the old pods have no persistent volume, and the new ones start empty',
    ]);
  });

  test('is a hazard for a database that has its data only in its pod', () => {
    expect(verdictFor({ image: 'postgres:17.6' })).toEqual([
      'hazard: this Deployment becomes a StatefulSet: the data of Postgres is deleted with the old pods; copy it out first, and load it into the new ones',
    ]);
  });

  test('is a hazard for a cache with a PVC', () => {
    expect(verdictFor({ image: 'redis:7.2.3' }, [{ name: 'data', persistentVolumeClaim: { claimName: 'a' } }])).toEqual(
      ['hazard: this Deployment becomes a StatefulSet: its PVCs and their data are not carried over'],
    );
  });
});

test.each([
  ['registry.example.com/Platform', 1],
  ['registry.example.com/hub/old_', 1],
  ['registry.example.com/a..b', 1],
  ['Registry.example.com:5000/team_a/docker--hub', 0],
])('the registry %s gets %i errors about the name of an image', (registry, count) => {
  const errors = errorsOf('Postgres', { registry, version: '17.11-trixie' });
  expect(errors.filter((line) => line.includes('cannot be part of an image name'))).toHaveLength(count);
});

/** The warnings of a rule for a Postgres whose chart has these defaults and further constructs. */
function warningsAbout(
  ruleId: string,
  defaults: PlatformDefaultsOptions,
  declare: (chart: Chart, db: Postgres) => void,
) {
  const { server } = rendered((chart) => {
    PlatformDefaults.of(chart).add(defaults);
    const credentials = Credentials.fromSecretName('db');
    const db = new Postgres(chart, 'db', { version: '17.11-trixie', storage: Size.gibibytes(1), credentials });
    declare(chart, db);
    return db;
  });
  const found = server.workload.findings.filter((finding) => finding.ruleId === ruleId);
  return found.map(({ severity, message }) => `${severity}: ${message}`);
}

describe('a default pod label and the NetworkPolicy of another workload', () => {
  const withPolicy = (matchLabels: Record<string, string>) =>
    warningsAbout('defaults-policy-selects', { podLabels: { app: 'shop' } }, (chart, db) => {
      const spec = { podSelector: { matchLabels }, ingress: [{}] };
      new kplus.k8s.KubeNetworkPolicy(chart, 'web', { metadata: { name: 'web' }, spec });
      db.workload.addNetworkPolicy();
    });

  test('get a warning if the label alone puts the server under that policy', () => {
    expect(withPolicy({ app: 'shop' })).toEqual([
      'warning: with these labels, the NetworkPolicy web selects the pods of this StatefulSet, so it also decides which connections they accept and make',
    ]);
  });

  test('get none if the policy selects all pods, or needs a further label', () => {
    expect([withPolicy({}), withPolicy({ app: 'shop', tier: 'web' })]).toEqual([[], []]);
  });
});

describe('a client whose init container comes from a mirror', () => {
  const MIRROR = { registry: 'registry.example.com/hub', imagePullSecrets: ['pull'] };
  const containers = [{ name: 'main', image: 'example.com/shop:1' }];
  const ofPlus = (chart: Chart, secret?: string) =>
    new kplus.Deployment(chart, 'shop', {
      containers,
      dockerRegistryAuth: secret === undefined ? undefined : kplus.Secret.fromSecretName(chart, 'secret', secret),
    });
  const ofKube = (chart: Chart, imagePullSecrets?: Array<{ name: string }>) =>
    new kplus.k8s.KubePod(chart, 'shop', {
      metadata: { labels: { app: 'shop' } },
      spec: { containers, imagePullSecrets },
    });
  function patched(chart: Chart): kplus.Deployment {
    const client = ofPlus(chart);
    ApiObject.of(client).addJsonPatch(JsonPatch.add('/spec/template/spec/imagePullSecrets', [{ name: 'pull' }]));
    return client;
  }

  test.each<[number, string, PlatformDefaultsOptions, (chart: Chart) => any]>([
    [1, 'has no pull secret', MIRROR, ofPlus],
    [1, 'has only another pull secret', MIRROR, (chart) => ofPlus(chart, 'other')],
    [1, 'is a plain pod without a pull secret', MIRROR, ofKube],
    [0, 'has the pull secret', MIRROR, (chart) => ofPlus(chart, 'pull')],
    [0, 'is a plain pod with the pull secret', MIRROR, (chart) => ofKube(chart, [{ name: 'pull' }])],
    [0, 'gets the pull secret from a JSON patch', MIRROR, patched],
    [0, 'uses a mirror that needs none', { registry: MIRROR.registry }, ofPlus],
  ])('gets %i warnings if it %s', (count, _, defaults, client) => {
    const connect = (chart: Chart, db: Postgres) => db.connect(client(chart), { url: 'DATABASE_URL' });
    expect(warningsAbout('server-client-pull-secret', defaults, connect)).toHaveLength(count);
  });
});

test('a server with both disruption and workload.disruption gets a warning, and the former wins', () => {
  const props = { replicas: 3, disruption: Disruption.atMost(1), workload: { disruption: Disruption.atMost(2) } };
  expect(warningsOf('Postgres', props).filter((line) => line.startsWith('server-disruption-twice'))).toEqual([
    'server-disruption-twice: workload.disruption: the server also has the prop disruption, which wins, so this one has no effect; keep only disruption',
  ]);
  expect(renderedServer('Postgres', props).object('PodDisruptionBudget').spec.maxUnavailable).toBe(1);
});
