import { Chart, Cron, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { renderedServer } from './every-class';
import { ManifestDiff, Metrics, RestoreSource } from '../../src';

type PeerIn = (chart: Chart) => kplus.INetworkPolicyPeer;

const labels = { trusted: 'yes' };
const expressions = [kplus.LabelExpression.notIn('stage', ['test']), kplus.LabelExpression.exists('team')];
const SELECTORS = [{}, { labels }, { expressions }, { labels, expressions }];
const NAMESPACES = SELECTORS.flatMap((selector) => [selector, { ...selector, names: ['a', 'b'] }]);
const CONTAINER = { image: 'example.com/copy:1.0' };

function namespaces(options: kplus.NamespacesSelectOptions): (chart: Chart) => kplus.Namespaces {
  return (chart) => kplus.Namespaces.select(chart, 'namespaces', options);
}

/** Renders a server that has the peer in every option that takes one. */
function withPeer(peerIn: PeerIn) {
  let peers: kplus.INetworkPolicyPeer[];
  const props = (chart: Chart) => {
    peers = [peerIn(chart)];
    return {
      metrics: Metrics.podMonitor({ scrapers: peers }),
      backup: { schedule: Cron.daily(), storage: Size.gibibytes(5), upload: CONTAINER },
      restoreFrom: RestoreSource.fromContainer(CONTAINER),
    };
  };
  return renderedServer('Postgres', props, (server) =>
    server.restrictNetwork({ clients: peers, upstreams: peers, upload: peers, restoreSource: peers }),
  );
}

function peerListsIn(objects: any[]): unknown[] {
  const policies = objects.filter(({ kind }) => kind === 'NetworkPolicy');
  const rules = policies.flatMap(({ spec }) => [...(spec.ingress ?? []), ...(spec.egress ?? [])]);
  return rules.map(({ from, to }) => from ?? to);
}

describe('the peers of a NetworkPolicy', () => {
  const keysOf = (options: object) => `{ ${Object.keys(options).join(', ')} }`;

  test.each<[string, PeerIn]>([
    ...NAMESPACES.map((options): [string, PeerIn] => [`namespaces with ${keysOf(options)}`, namespaces(options)]),
    ...SELECTORS.map((options): [string, PeerIn] => [
      `pods with ${keysOf(options)}`,
      (chart) => kplus.Pods.select(chart, 'pods', options),
    ]),
    ...NAMESPACES.map((options): [string, PeerIn] => [
      `pods in namespaces with ${keysOf(options)}`,
      (chart) => kplus.Pods.select(chart, 'pods', { labels, expressions, namespaces: namespaces(options)(chart) }),
    ]),
    ['all namespaces', (chart) => kplus.Namespaces.all(chart, 'all')],
    ['a Namespace', (chart) => new kplus.Namespace(chart, 'namespace')],
    ['a Deployment', (chart) => new kplus.Deployment(chart, 'shop', { containers: [CONTAINER] })],
    [
      'an IPv4 range with a gap',
      (chart) => kplus.NetworkPolicyIpBlock.ipv4(chart, 'v4', '192.0.2.0/24', ['192.0.2.0/28']),
    ],
    ['every IPv6 address', (chart) => kplus.NetworkPolicyIpBlock.anyIpv6(chart, 'v6')],
  ])('are those of cdk8s-plus for %s', (_, peerIn) => {
    const { object } = renderedServer('Memcached', {}, (server, chart) => {
      const peer = peerIn(chart);
      server.restrictNetwork({ clients: [peer], upstreams: [peer] });
      new kplus.NetworkPolicy(chart, 'plus', { metadata: { name: 'plus' } }).addIngressRule(peer);
    });
    const [{ from: expected }] = object('NetworkPolicy', 'plus').spec.ingress;
    const { ingress, egress } = object('NetworkPolicy', 'db-members').spec;
    expect([ingress[1].from, egress[2].to]).toEqual([expected, expected]);
  });

  test('are never an empty list, which would allow everyone, and the synth warns that no scraper is allowed', () => {
    const { objects, server } = withPeer(namespaces({ names: [] }));
    expect(peerListsIn(objects)).not.toContainEqual([]);
    expect(server.workload.findings.map(({ ruleId }) => ruleId)).toContain('server-metrics-blocked');
  });

  test('get no port, and not every one, if clientPorts is empty', () => {
    const { object } = renderedServer('Memcached', {}, ({ workload }, chart) =>
      workload.addNetworkPolicy({ clients: [kplus.Namespaces.all(chart, 'all')], clientPorts: [] }),
    );
    const { ingress, podSelector } = object('NetworkPolicy').spec;
    expect(ingress).toEqual([{ from: [{ podSelector }] }]);
  });
});

describe("diff on a server's NetworkPolicies", () => {
  function reviewed(before: any[], after: any[]): string[] {
    const { notJudged = [] } = new ManifestDiff().compareObjects(before, after);
    return notJudged.map((line) => /NetworkPolicy \S+ spec\.\w+/.exec(line)?.[0] ?? line).sort();
  }

  test('lists the policies of the members and of the other pods if they get narrower, but not if they get wider', () => {
    const [wide, narrow] = [{}, { labels }].map((more) => withPeer(namespaces({ names: ['a'], ...more })).objects);
    expect(reviewed(wide, narrow)).toEqual([
      'NetworkPolicy db-backup-egress, spec.egress',
      'NetworkPolicy db-members, spec.egress',
      'NetworkPolicy db-members, spec.ingress',
      'NetworkPolicy db-restore-egress, spec.egress',
    ]);
    expect(reviewed(wide, withPeer(namespaces({ names: ['a', 'b'] })).objects)).toEqual([]);
  });

  test('lists a policy that loses a rule with an empty list of peers', () => {
    const [before, after] = [0, 1].map(() => withPeer(namespaces({ names: [] })));
    before.object('NetworkPolicy', 'db-members').spec.ingress.push({ from: [], ports: [{ port: 9187 }] });
    expect(reviewed(before.objects, after.objects)).toEqual(['NetworkPolicy db-members, spec.ingress']);
  });
});
