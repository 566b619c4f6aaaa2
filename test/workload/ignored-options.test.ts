import * as kplus from 'cdk8s-plus-28';
import { Disruption, type PeerNetworkPolicyOptions, PodDefaults, UnhealthyPodEviction } from '../../src';
import { db, mistakes, refusal, rendered } from '../support';

describe('upstreams', () => {
  function withUpstream(isolate: boolean, options: PeerNetworkPolicyOptions) {
    const declared = db({ isolate });
    const upstreams = [kplus.NetworkPolicyIpBlock.ipv4(declared.chart, 'store', '192.0.2.0/24')];
    declared.workload.addNetworkPolicy({ upstreams, ...options });
    return declared;
  }

  test('beside isolate is refused with the advice to use restrictEgress instead', () => {
    expect(refusal(withUpstream(true, {}).chart)).toContain(
      'if you have set isolate, which is such a call too, replace it with restrictEgress: true',
    );
  });

  test('is an error in a policy without restrictEgress', () => {
    expect(mistakes(withUpstream(true, { name: 'more' }).workload)).toMatchObject([
      { ruleId: 'prop-ignored', severity: 'error', path: 'addNetworkPolicy("more").upstreams' },
    ]);
  });

  test('is allowed once that advice is followed', () => {
    const { chart, workload } = withUpstream(false, { restrictEgress: true });
    expect(mistakes(workload)).toEqual([]);
    expect(rendered(chart)['NetworkPolicy/db'].spec.egress).toContainEqual({
      to: [{ ipBlock: { cidr: '192.0.2.0/24' } }],
    });
  });
});

test('clientPorts without clients gets a warning', () => {
  const { workload } = db();
  workload.addNetworkPolicy({ clientPorts: ['sql'] });
  expect(mistakes(workload)).toMatchObject([{ ruleId: 'prop-ignored', path: 'addNetworkPolicy("db").clientPorts' }]);
});

test.each([
  ['podDefaults', 'recommended'],
  ['members', 'quorum'],
  ['disruption', { maxUnavailable: 1 }],
])('%s gets a warning for %j, which is not an instance of its class', (prop, value) => {
  const [first] = mistakes(db({ [prop]: value }).workload);
  expect(first).toMatchObject({ ruleId: 'prop-ignored', severity: 'warning', path: prop });
});

test.each(['spread', 'updatePolicy'])('%s fails the synth if it is a string', (prop) => {
  expect(() => rendered(db({ [prop]: 'none' }).chart)).toThrow();
});

test.each([
  [
    'unhealthyPodEviction',
    { disruption: Disruption.none('a test'), unhealthyPodEviction: UnhealthyPodEviction.IF_HEALTHY_BUDGET },
  ],
  ['app.partOf', { app: { name: 'sql', partOf: 'shop' }, commonLabels: {}, podDefaults: PodDefaults.none() }],
  ['app.name', { app: { name: 'sql' }, selector: { app: 'db' }, commonLabels: {}, podDefaults: PodDefaults.none() }],
])('%s gets a warning if other props take its effect away', (path, props) => {
  expect(mistakes(db(props).workload).filter(({ ruleId }) => ruleId === 'prop-ignored')).toMatchObject([
    { path, severity: 'warning' },
  ]);
});
