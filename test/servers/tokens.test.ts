import { App, Chart, Cron, type IResolver, Lazy } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { SERVER_NAMES, type ServerName, declaredServer } from './every-class';
import {
  Bucket,
  BucketCredentials,
  Credentials,
  Metrics,
  PlatformDefaults,
  type Postgres,
  RestoreSource,
  type StatefulServer,
  Tls,
  WhenEmpty,
} from '../../src';
import { sample, sampledTest } from '../sample';

const TOKEN = '${Token[TOKEN.12]}';
const NOT_DEPLOYED = 'Failed fetching value for output aws/Name: Error: Command failed: node\nno such stack\n';

type Props = (value: any, chart: Chart) => object;

/** Like AwsCdkResolver, it replaces a string only if all of it is an output, and rejects other strings with a token. */
function outputs(values: Record<string, string>): IResolver {
  return {
    resolve(context) {
      if (typeof context.value !== 'string' || !context.value.includes('${Token[')) return;
      if (!(context.value in values)) throw new Error(`Unable to find output defined for ${context.value}`);
      context.replaceValue(values[context.value]);
    },
  };
}

interface Synth {
  readonly value: unknown;
  readonly resolver?: IResolver;
  readonly name?: ServerName;
  readonly afterwards?: (server: StatefulServer) => void;
}

function synth(props: Props, { value, resolver, name = 'Postgres', afterwards }: Synth) {
  const chart = new Chart(new App({ resolvers: resolver && [resolver] }), 'chart', { namespace: 'prod' });
  const server = declaredServer(chart, name, props(value, chart));
  afterwards?.(server);
  const objects = chart.toJson();
  const { containers } = objects.find(({ kind }) => kind === 'StatefulSet').spec.template.spec;
  const warnings = server.workload.findings
    .filter(({ ruleId }) => /^server-(token|image)/.test(ruleId))
    .map(({ ruleId, path, message }) => `${ruleId}: ${path}: ${message}`);
  return { objects, image: containers[0].image, warnings };
}

function resolved(props: Props, output: string, name?: ServerName) {
  return synth(props, { value: TOKEN, resolver: outputs({ [TOKEN]: output }), name });
}

function bucket(options: object): Bucket {
  return Bucket.s3({ name: 'acme', credentials: BucketCredentials.fromSecretName('keys'), ...options });
}

const backup = (options: object) => ({
  backup: { schedule: Cron.daily(), bucket: bucket(options), whenEmpty: WhenEmpty.startEmpty() },
});
const asImage: Props = (image) => ({ image });
const asBucketName: Props = (name) => backup({ name, prefix: 'prod/' });
const asRestoredBucket: Props = (name) => ({ restoreFrom: RestoreSource.fromBucket(bucket({ name, prefix: 'prod' })) });
const asDefault = (option: string): Props => {
  return (value, chart) => {
    PlatformDefaults.of(chart).add({ [option]: option.endsWith('nnotations') ? { role: value } : value });
    return {};
  };
};

describe('a token as the image of a server', () => {
  describe.each(sample(SERVER_NAMES, 2))('%s', (name) => {
    test.each(['example.com/ours:one', 'example.com/ours'])('renders the same objects as %s does', (image) => {
      const { objects } = synth(asImage, { value: image, name });
      expect(resolved(asImage, image, name).objects).toEqual(objects);
      expect(synth(asImage, { value: Lazy.any({ produce: () => image }), name }).objects).toEqual(objects);
    });
  });

  describe('with a digest in the defaults', () => {
    const digest = `sha256:${'a'.repeat(64)}`;
    const withDigest: Props = (image, chart) => {
      PlatformDefaults.of(chart).add({ imageDigests: { 'example.com/ours:17.10-trixie': digest } });
      return { image };
    };

    test.each([
      [TOKEN, 'example.com/ours'],
      [`${TOKEN}:17.10-trixie`, 'example.com/ours:17.10-trixie'],
    ])('pins the image that %s resolves to', (value, output) => {
      expect(synth(withDigest, { value, resolver: outputs({ [value]: output }) })).toMatchObject({
        image: `example.com/ours:17.10-trixie@${digest}`,
        warnings: [],
      });
    });

    test('takes the digest from version, without a warning', () => {
      const props: Props = (...given) => ({ ...withDigest(...given), version: `17.10-trixie@${digest}` });
      expect(resolved(props, 'example.com/ours')).toMatchObject({
        image: `example.com/ours:17.10-trixie@${digest}`,
        warnings: [],
      });
    });
  });

  test('gets a warning if it resolves to another major version', () => {
    expect(resolved(asImage, 'example.com/library/postgres:18.6-trixie').warnings).toEqual([
      'server-image-mismatch: image: example.com/library/postgres:18.6-trixie contains Postgres 18.6, but the pods are set up for version 17.10-trixie',
    ]);
  });

  test('still gets a tag if no resolver replaces it, and a warning says so', () => {
    expect(synth(asImage, { value: TOKEN })).toMatchObject({
      image: '${Token[TOKEN.12]}:17.10-trixie',
      warnings: [expect.stringContaining('server-token-unusable: image: no resolver replaces this token')],
    });
  });

  test.each([
    [
      '${Token[AWS.AccountId.3]}.dkr.ecr.example.com/db',
      '${Token[AWS.AccountId.3]}.dkr.ecr.example.com/db:17.10-trixie',
    ],
    ['${Token[TOKEN.12]}:abc', '${Token[TOKEN.12]}:abc'],
  ])('needs no resolver if it is only a part of %s', (value, image) => {
    expect(synth(asImage, { value })).toMatchObject({ image, warnings: [] });
  });
});

describe('an app with a resolver', () => {
  sampledTest.each<[string, string, Props]>([
    ["a bucket's name", 'acme', asBucketName],
    ['the name of a bucket to restore from', 'acme', asRestoredBucket],
    ['the name of both buckets', 'acme', (...given) => ({ ...asBucketName(...given), ...asRestoredBucket(...given) })],
    ['a prefix', 'prod/', (prefix) => backup({ prefix })],
    ['a region', 'eu-west-1', (region) => backup({ region })],
    ['an endpoint', 'https://s3.example.com', (endpoint) => backup({ endpoint })],
    ['a setting of rclone', 'arn:aws:kms:key', (id) => backup({ settings: { sse_kms_key_id: id } })],
    ["the bucket's Secret", 'keys', (name) => backup({ credentials: BucketCredentials.fromSecretName(name) })],
    ['its ServiceAccount', 'backup', (name) => backup({ credentials: BucketCredentials.fromServiceAccountName(name) })],
    ['the image of rclone', 'example.com/rclone:1.70.0', (image) => backup({ image })],
    ['the image of a server with backups', 'example.com/db:one', (image) => ({ image, ...backup({}) })],
    ['the image of an exporter', 'example.com/exporter:1.0.0', (image) => ({ metrics: Metrics.podMonitor({ image }) })],
    ["the password's Secret", 'db', (name) => ({ credentials: Credentials.fromSecretName(name) })],
    ['the TLS Secret', 'db', (name) => ({ tls: Tls.fromSecretName(name) })],
    ['a StorageClass', 'gp3', (storageClassName) => ({ storageClassName })],
    ['the default StorageClass', 'gp3', asDefault('storageClassName')],
    ['an annotation', 'arn:aws:iam::1:role/db', asDefault('podAnnotations')],
    [
      'the host to copy from',
      'old.example.com',
      (host) => ({ restoreFrom: RestoreSource.fromServer({ host, credentials: Credentials.fromSecretName('old') }) }),
    ],
  ])('renders a token as %s like the value itself', (_, value, props) => {
    expect(resolved(props, value)).toEqual(synth(props, { value }));
  });

  describe('renders a token like the value itself where a JSON patch sets', () => {
    const identity = (name: string) => bucket({ credentials: BucketCredentials.fromServiceAccountName(name) });
    const client = (server: StatefulServer) =>
      new kplus.k8s.KubeDeployment(Chart.of(server), 'app', {
        spec: {
          selector: { matchLabels: { app: 'web' } },
          template: {
            metadata: { labels: { app: 'web' } },
            spec: { initContainers: [{ name: 'own', image: 'app:1' }], containers: [{ name: 'web', image: 'app:1' }] },
          },
        },
      });
    const withSecrets: Props = (name) => ({
      credentials: Credentials.fromSecretName(name),
      tls: Tls.fromSecretName(name),
    });

    test.each<[string, Props, ((server: StatefulServer, name: string) => unknown)?]>([
      [
        'the ServiceAccount that whenEmpty gives to the members',
        (name) => ({
          backup: { schedule: Cron.daily(), bucket: identity(name), whenEmpty: WhenEmpty.restoreNewest() },
        }),
        undefined,
      ],
      [
        'the Secret of an added database',
        () => ({}),
        (server, name) => (server as Postgres).addDatabase('shop', { credentials: Credentials.fromSecretName(name) }),
      ],
      [
        'the Secrets of a client that is an ApiObject',
        withSecrets,
        (server) => server.connect(client(server), { url: 'DATABASE_URL' }),
      ],
    ])('%s', (_, props, use) => {
      const values: Record<string, string> = {};
      const declare = (name: string) => (server: StatefulServer) => {
        use?.(server, name);
        // An app can declare its outputs after the server.
        values[TOKEN] = 'acme';
      };
      const withToken = synth(props, { value: TOKEN, resolver: outputs(values), afterwards: declare(TOKEN) });
      expect(withToken).toEqual(synth(props, { value: 'acme', afterwards: declare('acme') }));
    });
  });

  test.each<[string, Props]>([
    ['image', asImage],
    ['backup.bucket.name', asBucketName],
    ['backup.bucket.prefix', (prefix) => backup({ prefix })],
    ['backup.bucket.region', (region) => backup({ region })],
    ['restoreFrom.bucket.name', asRestoredBucket],
  ])('synthesizes with a warning about %s before the stack is deployed', (field, props) => {
    expect(resolved(props, NOT_DEPLOYED).warnings).toEqual([
      expect.stringContaining(`server-token-unusable: ${field}: the token resolves to text that is not`),
    ]);
  });

  test('fails with the token that has no output, as the user wrote it', () => {
    expect(() => synth(asBucketName, { value: TOKEN, resolver: outputs({}) })).toThrow(
      /Unable to find output defined for \$\{Token\[TOKEN\.12\]\}(?!\/)/,
    );
  });

  test('is asked once for each token of a server', () => {
    const resolver = outputs({ [TOKEN]: 'acme' });
    const spy = jest.spyOn(resolver, 'resolve');
    synth((name) => ({ ...backup({ name, prefix: name, region: name }), image: name }), { value: TOKEN, resolver });
    expect(spy.mock.calls.filter(([{ value }]) => value === TOKEN)).toHaveLength(1);
  });

  test('opens every port of the object store if the endpoint is a token', () => {
    const afterwards = (server: StatefulServer) =>
      server.restrictNetwork({ bucket: [kplus.NetworkPolicyIpBlock.ipv4(server, 'store', '192.0.2.0/24')] });
    const resolver = outputs({ [TOKEN]: 'https://s3.example.com:9000' });
    const { objects } = synth((endpoint) => backup({ endpoint }), { value: TOKEN, resolver, afterwards });
    const rules = objects.flatMap(({ spec }) => spec?.egress ?? []).filter(({ to }) => to?.[0].ipBlock);
    expect(new Set(rules.map(({ ports }) => ports))).toEqual(new Set([undefined]));
  });
});

describe('a token that CloudFormation replaces after the synth', () => {
  test.each<[string, Props]>([
    ["a bucket's name", asBucketName],
    ['a region', (region) => backup({ region })],
    ['a setting', (value) => ({ settings: { cluster_name: value } })],
  ])('stays intact as %s', (_, props) => {
    const text = (value: string) => JSON.stringify(synth(props, { value }).objects);
    expect(text(TOKEN).split(TOKEN).join('acme')).toBe(text('acme'));
  });

  test('does not change the pods of a restore when it gets another number', () => {
    const text = (value: string) => JSON.stringify(synth(asRestoredBucket, { value }).objects).split(value);
    expect(text('${Token[TOKEN.13]}')).toEqual(text(TOKEN));
  });
});

test("a token of cdk8s can be a bucket's name", () => {
  const both: Props = (...given) => ({ ...asBucketName(...given), ...asRestoredBucket(...given) });
  expect(synth(both, { value: Lazy.any({ produce: () => 'acme' }) })).toEqual(synth(both, { value: 'acme' }));
});

describe('a token that has the same text in every synth', () => {
  const lazy = Lazy.any({ produce: () => 'acme' });
  const ofTerraform = '${TfToken[TOKEN.0]}';
  const download = (more: object) => RestoreSource.fromContainer({ image: 'example.com/get:1.0', ...more });
  const credentials = Credentials.fromSecretName('old');

  // The hash is in the pod template, and it names the note in the bucket which says that the source was loaded.
  test.each([
    ['a command', download({ command: ['get', lazy] }), 's1bf4d6c03cb236c'],
    [
      'a variable',
      download({ command: ['get'], envVariables: { URL: kplus.EnvValue.fromValue(lazy) } }),
      'sadbb3c5fe4e53c3',
    ],
    ['a host', RestoreSource.fromServer({ host: ofTerraform, credentials }), 's37e7d2fc0bb7b56'],
    ["a bucket's name", RestoreSource.fromBucket(bucket({ name: ofTerraform })), 's827bee889652d63'],
  ])('keeps the hash that 0.6.0 gave a restore with it in %s', (_, restoreFrom, hash) => {
    const { objects } = synth(() => ({ restoreFrom }), { value: undefined });
    const { template } = objects.find(({ kind }) => kind === 'StatefulSet').spec;
    expect(JSON.stringify(template)).toContain(`{"name":"RESTORE_SOURCE","value":"${hash}"}`);
  });
});

describe('a token where none can work', () => {
  const PAGE =
    'not every prop can be a token, see node_modules/cdk8s-stateful/docs/reference/synthesizing.md#where-tokens-work';

  test.each<[string, Props, string]>([
    ['registry', (registry) => ({ registry }), 'registry: a token cannot be a registry'],
    ['the default registry', asDefault('registry'), 'registry: a token cannot be a registry'],
    ['version', (version) => ({ version }), 'version: a token cannot be a version'],
    ['a StorageClass without a resolver', (storageClassName) => ({ storageClassName }), PAGE],
    ['a Secret without a resolver', (name) => ({ credentials: Credentials.fromSecretName(name) }), PAGE],
  ])('fails the synth as %s', (_, props, message) => {
    expect(() => synth(props, { value: TOKEN })).toThrow(message);
  });

  test('fails the synth as a setting that a resolver gets together with its name', () => {
    expect(() => resolved((value) => ({ settings: { cluster_name: value } }), 'acme')).toThrow(PAGE);
  });
});
