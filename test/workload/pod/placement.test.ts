import * as kplus from 'cdk8s-plus-28';
import { Members, PodDefaults, Spread, StatefulWorkload, type StatefulWorkloadProps } from '../../../src';
import { chart, db, pod, refusal, rendered } from '../../support';

const { HOSTNAME, ZONE } = kplus.Topology;
const selector = { app: 'db' };
const OWN_NODES = {
  podAffinityTerm: { labelSelector: { matchLabels: { app: 'db' } }, topologyKey: 'kubernetes.io/hostname' },
  weight: 100,
};
const others = (workload: StatefulWorkload) => kplus.Pods.select(workload, 'Web', { labels: { app: 'web' } });
type Scheduling = (workload: StatefulWorkload) => void;

function affinityOf(props: StatefulWorkloadProps, schedule?: Scheduling) {
  const { chart: scope, workload } = db({ selector, ...props });
  schedule?.(workload);
  return pod(scope).affinity;
}

describe('the preferred anti-affinity by host name', () => {
  test.each([
    ['by default', {}],
    ['with Spread.soft()', { spread: Spread.soft() }],
  ])('is rendered %s, because spread constraints do nothing on nodes without a zone', (_, props) => {
    expect(affinityOf(props)).toEqual({
      podAntiAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [OWN_NODES] },
    });
  });

  test.each([
    ['a single pod', { replicas: 1 }],
    ['PodDefaults.none()', { podDefaults: PodDefaults.none() }],
    ['Spread.none()', { spread: Spread.none() }],
    ['Spread.perHost()', { spread: Spread.perHost() }],
    ['Spread.of()', { spread: Spread.of({ topologyKey: Spread.HOSTNAME }, { topologyKey: Spread.ZONE }) }],
  ])('is not rendered for %s', (_, props) => {
    expect(affinityOf(props)).toBeUndefined();
  });

  test.each<[string, Scheduling]>([
    ['a node affinity', ({ scheduling }) => scheduling.attract(kplus.Node.labeled(kplus.NodeLabelQuery.is('a', 'b')))],
    ['an affinity to other pods', (workload) => workload.scheduling.colocate(others(workload))],
    ['a required anti-affinity to other pods', (workload) => workload.scheduling.separate(others(workload))],
    ['a preferred one', (workload) => workload.scheduling.separate(others(workload), { weight: 7 })],
    ['a preferred spread across zones', ({ scheduling }) => scheduling.spread({ topology: ZONE, weight: 7 })],
    [
      'an anti-affinity to pods with the same labels in another namespace',
      (workload) => {
        const namespaces = kplus.Namespaces.select(workload, 'Staging', { names: ['staging'] });
        workload.scheduling.separate(kplus.Pods.select(workload, 'Twins', { labels: selector, namespaces }));
      },
    ],
  ])("is added to %s of the user's", (_, schedule) => {
    const own = affinityOf({ spread: Spread.none() }, schedule);
    const preferred = own.podAntiAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? [];
    expect(affinityOf({}, schedule)).toEqual({
      ...own,
      podAntiAffinity: {
        ...own.podAntiAffinity,
        preferredDuringSchedulingIgnoredDuringExecution: [...preferred, OWN_NODES],
      },
    });
  });

  test.each<[string, Scheduling]>([
    ['requires separate nodes', ({ scheduling }) => scheduling.spread({ topology: HOSTNAME })],
    ['prefers separate nodes', ({ scheduling }) => scheduling.spread({ topology: HOSTNAME, weight: 7 })],
    ['wants one node for all pods', (workload) => workload.scheduling.colocate(workload, { weight: 7 })],
  ])('is left out if the user already %s, so those pods do not restart', (_, schedule) => {
    expect(affinityOf({}, schedule)).toEqual(affinityOf({ spread: Spread.none() }, schedule));
  });

  test('stays out of the pod of a Job', () => {
    const { chart: scope, workload } = db();
    workload.addJob('setup', { command: ['true'] });
    const job = Object.values(rendered(scope)).find(({ kind }) => kind === 'Job');
    expect(job.spec.template.spec.affinity).toBeUndefined();
  });
});

describe('the choice whether copies may share a node', () => {
  const members = Members.sharded({ copies: 2 });

  test.each<[string, StatefulWorkloadProps, Scheduling?]>([
    ['shards', { members }],
    ['a quorum', { members: Members.quorum({ copies: 2 }) }],
    ['pods without our defaults', { members, podDefaults: PodDefaults.none() }],
    ['pods that only prefer separate nodes', { members }, ({ scheduling }) => scheduling.spread({ weight: 100 })],
    ['pods that avoid only other pods', { members }, (workload) => workload.scheduling.separate(others(workload))],
  ])('is demanded of %s', (_, props, schedule = () => {}) => {
    const { chart: scope, workload } = db(props);
    schedule(workload);
    const error = refusal(scope);
    expect(error).toContain('spread: the pods may share a node, so all 2 copies of an item can be on one node');
    expect(error).toContain('scheduling.spread({ topology: kplus.Topology.HOSTNAME })');
    expect(error).toContain('spread: Spread.soft()');
    expect(error).not.toContain('perHost');
  });

  test.each<[string, StatefulWorkloadProps, Scheduling?]>([
    ['a stated spread', { members, spread: Spread.soft() }],
    ['separate nodes', { members }, ({ scheduling }) => scheduling.spread({ topology: HOSTNAME })],
    ['separate zones', { members }, ({ scheduling }) => scheduling.spread({ topology: ZONE })],
    ['a host port', { members }, ({ containers }) => containers[0].addPort({ name: 'a', number: 81, hostPort: 81 })],
    ['a single copy', { members: Members.sharded({ copies: 1 }) }],
  ])('is not demanded with %s', (_, props, schedule = () => {}) => {
    const { workload } = db(props);
    schedule(workload);
    expect(workload.findings.filter(({ path }) => path === 'spread')).toEqual([]);
  });

  test('is not demanded without PVCs', () => {
    const workload = new StatefulWorkload(chart(), 'cache', { replicas: 3, runAs: 1000, members });
    workload.addContainer({ image: 'example/cache:1' });
    expect(workload.findings.filter(({ severity }) => severity === 'error')).toEqual([]);
  });
});
