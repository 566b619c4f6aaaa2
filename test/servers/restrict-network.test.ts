import { ApiObject, Chart, Cron, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { SERVER_NAMES, ServerName, renderedServer } from './every-class';
import {
  Bucket,
  BucketCredentials,
  Credentials,
  ManifestChecker,
  ManifestDiff,
  Postgres,
  RestoreSource,
  RestrictNetworkOptions,
  StatefulServer,
  WhenEmpty,
} from '../../src';
import { sample, sampledTest } from '../sample';
import { TO_OTHER_DNS_PODS } from '../workload/dns-egress';

const RULE = 'network-policy-admits-helpers';
const login = Credentials.fromSecretName('login');
const bucketAt = (endpoint?: string) =>
  Bucket.s3({ name: 'backups', region: 'eu-west-1', endpoint, credentials: BucketCredentials.fromSecretName('s3') });
const DAILY = { schedule: Cron.daily(), verify: Cron.weekly() };
const inBucket = (endpoint?: string) => ({
  backup: { ...DAILY, bucket: bucketAt(endpoint), whenEmpty: WhenEmpty.restoreNewest() },
});
const ON_CLAIM = { backup: { ...DAILY, storage: Size.gibibytes(5) } };
const CONTAINER = { image: 'example.com/copy:1.0' };

/** The hosts outside the cluster, each with the address range that the tests pass for it. */
const HOSTS = { bucket: '192.0.2.0/24', source: '198.51.100.0/24', upload: '203.0.113.0/24', internet: '' };
const PORTS = [22, 53, 443, 2379, 3306, 5432, 6379, 8080, 9000, 26379];

function addresses(chart: Chart): RestrictNetworkOptions {
  const block = (host: keyof typeof HOSTS) => [kplus.NetworkPolicyIpBlock.ipv4(chart, host, HOSTS[host])];
  return { bucket: block('bucket'), restoreSource: block('source'), upload: block('upload') };
}

function addPolicy(chart: Chart, name: string, spec: kplus.k8s.NetworkPolicySpec): void {
  new kplus.k8s.KubeNetworkPolicy(chart, name, { metadata: { name }, spec });
}

const denyAll = (chart: Chart, policyTypes = ['Ingress', 'Egress']) =>
  addPolicy(chart, 'default-deny', { podSelector: {}, policyTypes });

function addDatabase(server: StatefulServer): void {
  if ('addDatabase' in server) (server as Postgres).addDatabase('shop', { credentials: login });
}

function restricted(name: ServerName, props: object, options: RestrictNetworkOptions = {}) {
  return renderedServer(name, props, (server, chart) => {
    denyAll(chart);
    server.restrictNetwork({ ...addresses(chart), ...options });
    addDatabase(server);
  });
}

/** A pod, or a host outside the cluster. */
interface Party {
  readonly name: string;
  readonly labels?: Record<string, string>;
  readonly range?: string;
}

/**
 * Evaluates the rendered policies as the documentation of Kubernetes describes it, without the library's own reader.
 *
 * @returns for each kind of pod, the destinations that it can reach, with their ports unless all are open
 */
function reachable(objects: any[]): Record<string, string[]> {
  const policies = objects.filter(({ kind }) => kind === 'NetworkPolicy').map(({ spec }) => spec);
  const pods: Party[] = objects
    .filter(({ kind }) => ['StatefulSet', 'CronJob', 'Deployment'].includes(kind))
    .map(({ metadata, spec }) => ({ ...metadata, labels: (spec.jobTemplate?.spec ?? spec).template.metadata.labels }));
  const hosts: Party[] = Object.entries(HOSTS).map(([name, range]) => ({ name, range }));
  const selects = ({ matchLabels = {} }: any, { labels }: Party) =>
    labels !== undefined && Object.entries(matchLabels).every(([key, value]) => labels[key] === value);
  // The peers without a podSelector are the namespaces of the cluster's DNS, in which no party runs.
  const isPeer = ({ ipBlock, podSelector }: any, party: Party) =>
    ipBlock ? ipBlock.cidr === party.range : podSelector && selects(podSelector, party);
  const allows = (pod: Party, type: 'Ingress' | 'Egress', other: Party, port: number) => {
    const isolating = policies.filter((each) => selects(each.podSelector, pod) && each.policyTypes.includes(type));
    const rules = isolating.flatMap((each) => each[type.toLowerCase()] ?? []);
    const matches = ({ to, from, ports }: any) =>
      (!(to ?? from)?.length || (to ?? from).some((peer: any) => isPeer(peer, other))) &&
      (!ports?.length || ports.some((each: any) => each.port === port));
    return isolating.length === 0 || rules.some(matches);
  };
  const connects = (from: Party, to: Party, port: number) =>
    allows(from, 'Egress', to, port) && allows(to, 'Ingress', from, port);
  const destinationsOf = (from: Party) => {
    const hasDns = connects(from, { name: 'CoreDNS' }, 53);
    const others = [...pods, ...hosts].flatMap((to) => {
      const tried = PORTS.filter((port) => port !== 53 || !hasDns);
      const open = tried.filter((port) => connects(from, to, port));
      return open.length === tried.length ? [to.name] : open.map((port) => `${to.name}:${port}`);
    });
    return [...(hasDns ? ['DNS'] : []), ...others.sort()];
  };
  return Object.fromEntries(pods.map((pod) => [pod.name, destinationsOf(pod)]));
}

function warningsIn({ server }: ReturnType<typeof renderedServer>): string[] {
  return server.workload.findings.filter(({ ruleId }) => ruleId === RULE).map(({ message }) => message);
}

const WITH_BACKUPS: Array<[ServerName, number]> = [
  ['Postgres', 5432],
  ['MySql', 3306],
  ['MariaDb', 3306],
  ['Redis', 6379],
  ['Valkey', 6379],
];

describe('restrictNetwork() under a default-deny policy', () => {
  describe.each(sample(WITH_BACKUPS, 1))('for %s', (name, port) => {
    const ofDatabases = port === 6379 ? {} : { 'db-databases': ['DNS', `db:${port}`] };

    test('allows each pod only its own connections, with backups and a restore from a bucket', () => {
      const result = restricted(name, { ...inBucket(), restoreFrom: RestoreSource.fromBucket(bucketAt()) });
      expect(reachable(result.objects)).toEqual({
        'db': ['DNS', 'bucket:443', 'db', 'db-restore'],
        'db-backup': ['DNS', 'bucket:443', `db:${port}`],
        'db-verify': ['DNS', 'bucket:443'],
        'db-restore': ['DNS', 'bucket:443'],
        ...ofDatabases,
      });
      expect(result.server.workload.findings.filter(({ ruleId }) => /network|egress/.test(ruleId))).toEqual([]);
    });

    test('allows each pod only its own connections, with backups on a PVC, an upload and a copy of a server', () => {
      const result = restricted(name, {
        backup: { ...ON_CLAIM.backup, upload: CONTAINER },
        restoreFrom: RestoreSource.fromServer({ host: 'old.example.com', credentials: login }),
      });
      expect(reachable(result.objects)).toEqual({
        'db': ['DNS', 'db', 'db-restore'],
        'db-backup': ['DNS', `db:${port}`, 'upload'],
        'db-verify': [],
        'db-restore': ['DNS', `source:${port}`],
        ...ofDatabases,
      });
      expect(warningsIn(result)).toEqual([]);
    });
  });

  test('allows the backups and the restore of etcd', () => {
    const backup = { schedule: Cron.daily(), bucket: bucketAt() };
    const result = restricted('Etcd', { backup, restoreFrom: RestoreSource.fromClaim('old') });
    expect(reachable(result.objects)).toEqual({
      'db': ['DNS', 'db', 'db-restore'],
      'db-backup': ['DNS', 'bucket:443', 'db:2379'],
      'db-restore': ['DNS'],
    });
    expect(warningsIn(result)).toEqual([]);
  });

  test('does not let a backup of Redis reach the Sentinels', () => {
    const { objects } = restricted('Redis', { ...ON_CLAIM, sentinel: {} });
    expect(reachable(objects)['db-backup']).toEqual(['DNS', 'db:6379']);
  });

  test.each([
    ['a PVC', RestoreSource.fromClaim('old'), ['DNS']],
    ["the user's container", RestoreSource.fromContainer(CONTAINER), ['DNS', 'source']],
    ['another port', RestoreSource.fromServer({ host: 'old', port: 9000, credentials: login }), ['DNS', 'source:9000']],
  ])('allows a restore from %s', (_, restoreFrom, destinations) => {
    const result = restricted('Postgres', { restoreFrom });
    expect(reachable(result.objects)['db-restore']).toEqual(destinations);
    expect(warningsIn(result)).toEqual([]);
  });

  sampledTest.each([
    ['https://s3.example.com:9000/path', undefined, ['bucket:9000']],
    ['https://s3.example.com', undefined, ['bucket:443']],
    ['http://minio.storage', [9000, 8080], ['bucket:8080', 'bucket:9000']],
    ['${S3_ENDPOINT}', undefined, ['bucket']],
  ])('allows the endpoint %s with the ports %j', (endpoint, bucketPorts, destinations) => {
    const result = restricted('Postgres', inBucket(endpoint), { bucketPorts });
    expect(reachable(result.objects)['db-verify']).toEqual(['DNS', ...destinations]);
    expect(warningsIn(result)).toEqual([]);
  });

  test('allows no destination, and not every one, for an empty list', () => {
    const { objects } = restricted('Postgres', { backup: { ...ON_CLAIM.backup, upload: CONTAINER } }, { upload: [] });
    expect(reachable(objects)['db-backup']).toEqual(['DNS', 'db:5432']);
  });

  sampledTest.each(SERVER_NAMES)('lets the members of %s reach each other and DNS', (name) => {
    expect(reachable(restricted(name, {}).objects).db).toEqual(['DNS', 'db']);
  });
});

describe('restrictNetwork()', () => {
  test('admits the clients of connect() and the listed ones, and allows the upstreams', () => {
    const { objects } = renderedServer('Postgres', {}, (server, chart) => {
      const [shop, admin] = ['shop', 'admin', 'other'].map(
        (name) => new kplus.Deployment(chart, name, { metadata: { name }, containers: [CONTAINER] }),
      );
      server.restrictNetwork({ clients: [admin], upstreams: addresses(chart).restoreSource });
      server.connect(shop);
    });
    const { db, ...others } = reachable(objects);
    const clients = Object.keys(others).filter((name) => others[name].includes('db:5432'));
    expect({ db, clients }).toEqual({ db: ['DNS', 'db', 'source'], clients: ['shop', 'admin'] });
  });

  test('lets every pod reach the DNS pods of OpenShift and Gardener, and opens their ports nowhere else', () => {
    const { object } = restricted('Postgres', inBucket());
    for (const name of ['db-members', 'db-backup-egress', 'db-verify-egress', 'db-databases-egress']) {
      const { egress } = object('NetworkPolicy', name).spec;
      expect(egress.slice(-2)).toEqual(TO_OTHER_DNS_PODS);
      expect(JSON.stringify(egress.slice(0, -2))).not.toMatch(/5353|8053/);
    }
  });

  test('adds only NetworkPolicies, and a server without the call has no policy for egress', () => {
    const declared = (afterwards?: (server: StatefulServer, chart: Chart) => void) =>
      renderedServer('Postgres', inBucket(), (server, chart) => {
        addDatabase(server);
        server.workload.addNetworkPolicy();
        afterwards?.(server, chart);
      }).objects;
    const before = declared();
    const after = declared((server, chart) => server.restrictNetwork(addresses(chart)));
    const isEgressPolicy = ({ spec }: any) => spec?.policyTypes?.includes('Egress');
    expect(after.filter((object) => !isEgressPolicy(object))).toEqual(before);
    expect(
      after
        .filter(isEgressPolicy)
        .map(({ metadata }) => metadata.name)
        .sort(),
    ).toEqual(['db-backup-egress', 'db-bucket-egress', 'db-databases-egress', 'db-members', 'db-verify-egress']);
  });

  test('does not make diff list the policy of a restore that is removed with its pod', () => {
    const restoreFrom = RestoreSource.fromClaim('old');
    const [before, after] = [{ restoreFrom }, {}].map((props) => restricted('Postgres', props).yaml);
    expect(JSON.stringify(new ManifestDiff().compareYaml(before, after).notJudged ?? [])).not.toContain('egress');
  });

  sampledTest.each<[string, object, object, string]>([
    [
      'without the addresses of the bucket',
      inBucket(),
      {},
      'restrictNetwork.bucket: the addresses of the object store',
    ],
    ['with an empty list for the bucket', inBucket(), { bucket: [] }, 'restrictNetwork.bucket'],
    ['with a host name for the bucket', inBucket(), { bucket: ['s3.example.com'] }, 'restrictNetwork.bucket'],
    [
      'without the source',
      { restoreFrom: RestoreSource.fromContainer(CONTAINER) },
      {},
      'restrictNetwork.restoreSource',
    ],
    ['without the upload', { backup: { ...ON_CLAIM.backup, upload: CONTAINER } }, {}, 'restrictNetwork.upload'],
    ['with no ports', {}, { bucketPorts: [] }, '[] is not a list of port numbers'],
    ['with no ports of the source', {}, { restoreSourcePorts: [] }, 'restoreSourcePorts: [] is not a list'],
    ['with the port 0', {}, { bucketPorts: [0] }, '[0] is not a list of port numbers'],
  ])('fails the synth %s', (_, props, options, message) => {
    expect(() => renderedServer('Postgres', props, (server) => server.restrictNetwork(options))).toThrow(message);
  });

  test('fails the synth if it is called twice', () => {
    const callTwice = (server: StatefulServer) => [server.restrictNetwork(), server.restrictNetwork()];
    expect(() => renderedServer('Redis', {}, callTwice)).toThrow('restrictNetwork() is called twice');
  });
});

describe(RULE, () => {
  const DNS = { ports: [{ port: kplus.k8s.IntOrString.fromNumber(53), protocol: 'UDP' }] };
  const NAMESPACE = { to: [{ podSelector: {} }] };
  const toBlock = (cidr: string, except?: string[]) => ({ to: [{ ipBlock: { cidr, except } }] });
  const onPort = (port: number) => ({ ports: [{ port: kplus.k8s.IntOrString.fromNumber(port) }] });

  /** What the backup cannot reach if the namespace allows only these outgoing connections. */
  function cutOff(props: object, ...egress: kplus.k8s.NetworkPolicyEgressRule[]): string | undefined {
    const result = renderedServer('Postgres', props, (_, chart) =>
      addPolicy(chart, 'egress', { podSelector: {}, policyTypes: ['Egress'], egress }),
    );
    return /"db-backup" reach (.*?)[,:;.] /.exec(warningsIn(result).join('\n'))?.[1];
  }

  sampledTest.each(WITH_BACKUPS)(
    'names every pod of %s that a default-deny policy cuts off, also in check',
    (name, port) => {
      const props = { ...inBucket(), restoreFrom: RestoreSource.fromServer({ host: 'old', credentials: login }) };
      const result = renderedServer(name, props, (server, chart) => {
        denyAll(chart);
        addDatabase(server);
      });
      const expected = [
        `CronJob "db-backup" reach DNS or port ${port} of StatefulSet "db" or the bucket`,
        ...(port === 6379 ? [] : [`CronJob "db-databases" reach DNS or port ${port} of StatefulSet "db"`]),
        'CronJob "db-verify" reach DNS or the bucket',
        'Deployment "db-restore" reach DNS or the server that they copy',
        'StatefulSet "db" reach DNS or port 8080 of Deployment "db-restore"',
        'StatefulSet "db" reach DNS or the bucket',
      ];
      const subjects = (messages: string[]) => messages.map((text) => /the pods of (.*?)[,:;.] /.exec(text)![1]).sort();
      expect(subjects(warningsIn(result))).toEqual(expected);
      const findings = new ManifestChecker().checkYaml(result.yaml).filter(({ ruleId }) => ruleId === RULE);
      expect(subjects(findings.map(({ message }) => message))).toEqual(expected);
    },
  );

  test('warns about the helpers although the members have their own policy with the bucket', () => {
    const result = renderedServer('Postgres', inBucket(), (server, chart) => {
      denyAll(chart);
      server.workload.addNetworkPolicy({ restrictEgress: true, upstreams: addresses(chart).bucket });
    });
    expect(warningsIn(result)).toEqual([
      expect.stringContaining('CronJob "db-backup"'),
      expect.stringContaining('CronJob "db-verify"'),
    ]);
  });

  test('warns if only the ingress of the server is denied, until addNetworkPolicy() admits the helpers', () => {
    const declare = (hasPolicy: boolean) =>
      renderedServer('MySql', ON_CLAIM, (server, chart) => {
        denyAll(chart, ['Ingress']);
        if (hasPolicy) server.workload.addNetworkPolicy();
      });
    expect(warningsIn(declare(false))).toEqual([expect.stringContaining('reach port 3306 of StatefulSet "db"')]);
    expect(warningsIn(declare(true))).toEqual([]);
  });

  sampledTest.each<[string, string | undefined, kplus.k8s.NetworkPolicyEgressRule[], string | undefined]>([
    ['everything', undefined, [{}], undefined],
    ['DNS, the namespace and port 443', undefined, [DNS, NAMESPACE, onPort(443)], undefined],
    ['every address', undefined, [toBlock('0.0.0.0/0')], undefined],
    ['DNS and the namespace', undefined, [DNS, NAMESPACE], 'the bucket'],
    ['DNS and the namespace, which has the bucket', 'http://minio:9000', [DNS, NAMESPACE], undefined],
    [
      'another port than that of the bucket',
      'https://s3.example.com:9000',
      [DNS, NAMESPACE, onPort(443)],
      'the bucket',
    ],
    ['the namespace and port 443', undefined, [NAMESPACE, onPort(443)], 'DNS'],
    ['only a public range', undefined, [toBlock('192.0.2.0/24')], 'DNS or port 5432 of StatefulSet "db"'],
    ['a private range, which may hold the pods', undefined, [toBlock('10.244.0.0/16')], undefined],
    [
      'DNS and the internet',
      undefined,
      [DNS, toBlock('0.0.0.0/0', ['10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16'])],
      'port 5432 of StatefulSet "db"',
    ],
  ])('judges a policy that allows %s', (_, endpoint, egress, expected) => {
    expect(cutOff(inBucket(endpoint), ...egress)).toBe(expected);
  });

  test("warns about the user's upload container if nothing but DNS and the server is allowed", () => {
    const { matchLabels } = renderedServer('Postgres', {}).server.workload;
    const server = { to: [{ podSelector: { matchLabels } }] };
    const props = { backup: { ...ON_CLAIM.backup, upload: CONTAINER } };
    expect(cutOff(props, DNS, server)).toBe('the destination of their container upload');
    expect(cutOff(props, DNS, server, onPort(22))).toBeUndefined();
  });

  describe('with a Service that forwards to another port', () => {
    const copyOf = (host: string, port?: number) => ({
      restoreFrom: RestoreSource.fromServer({ host, port, credentials: login }),
    });

    function findingsWith(props: object, service: any = {}, options: RestrictNetworkOptions = {}): string[] {
      const result = renderedServer('Postgres', props, (server, chart) => {
        const containers = [{ ...CONTAINER, ports: [{ name: 'main', number: 9000 }] }];
        const old = new kplus.Deployment(chart, 'pods', { containers });
        const ports = [80, 5432].map((port) => ({ name: `port-${port}`, port, targetPort: 9000 }));
        const spec = { selector: old.matchLabels, ports, ...service };
        new ApiObject(chart, 'old', { apiVersion: 'v1', kind: 'Service', metadata: { name: 'old' }, spec });
        server.restrictNetwork({ bucket: [old], restoreSource: [old], ...options });
      });
      const findings = new ManifestChecker().checkYaml(result.yaml).filter(({ ruleId }) => ruleId === RULE);
      // A synth does not read the ports of Deployments, so only check can resolve a name.
      if (service.ports?.[0].targetPort !== 'main') expect(warningsIn(result)).toHaveLength(findings.length);
      return findings.map(({ message, fix }) => `${message}; ${fix}`);
    }

    sampledTest.each<[string, object, object, string]>([
      ['a short name', copyOf('old'), {}, 'restoreSourcePorts'],
      ['a name with its namespace', copyOf('old.prod'), {}, 'restoreSourcePorts'],
      ['a full name and a port', copyOf('old.prod.svc.cluster.local', 80), {}, 'restoreSourcePorts'],
      ['a named target port', copyOf('old'), { ports: [{ port: 5432, targetPort: 'main' }] }, 'restoreSourcePorts'],
      ['the bucket of the backups', inBucket('http://old.prod.svc'), {}, 'bucketPorts'],
      ['the bucket of a restore', { restoreFrom: RestoreSource.fromBucket(bucketAt('http://old')) }, {}, 'bucketPorts'],
    ])('warns about %s until its advice is followed', (_, props, service, option) => {
      const [finding] = findingsWith(props, service);
      expect(finding).toContain('on port 9000, to which Service "old" forwards port');
      expect(finding).toContain(`add 9000 to ${option} in restrictNetwork()`);
      expect(findingsWith(props, service, { [option]: [9000] })).toEqual([]);
    });

    sampledTest.each<[string, string, object]>([
      ['is headless', 'old', { clusterIP: 'None' }],
      ['has no selector', 'old', { selector: undefined }],
      ['keeps the port that is used', 'old', { ports: [{ port: 5432 }] }],
      ['is not in the namespace of the host', 'old.other.svc', {}],
      ['only resembles an external host', 'old.prod.example.com', {}],
    ])('does not warn if the Service %s', (_, host, service) => {
      expect(findingsWith(copyOf(host), service)).toEqual([]);
    });
  });

  test('can be acknowledged on the server', () => {
    const props = { ...inBucket(), workload: { acknowledge: { [RULE]: 'Cilium allows them' } } };
    expect(warningsIn(renderedServer('Postgres', props, (_, chart) => denyAll(chart)))).toEqual([]);
  });
});
