import { strictEqual } from 'assert';
import { Chart, Duration, JsonPatch } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Spread, StatefulWorkload } from '../../../src';
import { BUSYBOX } from '../../harness/images/library';
import { Context } from '../runner/context';
import { Scenario } from '../runner/scenario';
import { RESTRICTED } from '../support/client-pod';
import { LiveSet } from '../support/live-set';
import { memberSet } from '../support/member-set';
import { nodeNames, removeZone } from '../support/nodes';

/** Only the choice of the scheduler matters, so no pod waits for another one. */
const QUICK = {
  claim: false,
  podManagementPolicy: kplus.PodManagementPolicy.PARALLEL,
  terminationGracePeriod: Duration.seconds(1),
};
const ONLY_CONSTRAINTS = Spread.of({ topologyKey: Spread.HOSTNAME }, { topologyKey: Spread.ZONE });

export const placement: Scenario = {
  name: 'placement',
  description:
    'the default spread gives each pod its own node if all, some or no nodes have a zone label, unless only a busier node lacks one; spread constraints alone let pods share a node',
  ours: true,
  run: async (context) => {
    const nodes = await nodeNames(context);
    const requests = await context.forManifests({ cpu: '100m', memory: '1Gi' }, () => shareOf(context, nodes[0], 0.05));
    let sets = 0;
    const nodesUsed = async (what: string, spread?: Spread): Promise<number> => {
      const chosen = await chosenNodes(context, (chart) => {
        const workload = memberSet(chart, { ...QUICK, metadata: { name: `member${++sets}` }, spread });
        workload.statefulSet.addJsonPatch(
          JsonPatch.replace('/spec/template/spec/containers/0/resources', { requests }),
        );
        return workload;
      });
      context.step(`${what}: ${chosen.join(' ')}`);
      return new Set(chosen).size;
    };

    strictEqual(await nodesUsed('three nodes with a zone'), 3);

    await removeZone(context, nodes[2]);
    strictEqual(await nodesUsed('two nodes with a zone'), 3);
    strictEqual(await nodesUsed('the same with constraints alone', ONLY_CONSTRAINTS), 2);
    // The constraints prefer a node with a zone as much as the anti-affinity prefers a free one, so the load decides.
    await occupy(context, nodes[2]);
    strictEqual(await nodesUsed('two nodes with a zone, and a busy one without'), 2);

    for (const node of nodes.slice(0, 2)) await removeZone(context, node);
    await occupy(context, nodes[1]);
    strictEqual(await nodesUsed('no zones, and two busy nodes'), 3);
    strictEqual(await nodesUsed('the same with constraints alone', ONLY_CONSTRAINTS), 1);
  },
};

/** Where the scheduler puts the pods. They are removed afterwards, so that they do not affect the next choice. */
async function chosenNodes(context: Context, declare: (chart: Chart) => StatefulWorkload): Promise<string[]> {
  const set = await LiveSet.apply(context, context.synth(declare));
  const chosen = await context.started('three pods to be scheduled', 60, async () => {
    const nodes = (await set.pods()).map(({ node }) => node).filter((node) => node !== '');
    return nodes.length === 3 && nodes;
  });
  await set.scale(0);
  await context.until('the pods to be gone', 120, async () => (await set.pods()).length === 0);
  return chosen;
}

/** The requests for a share of a node's CPU and memory. */
async function shareOf(context: Context, node: string, share: number): Promise<{ cpu: string; memory: string }> {
  const { cpu, memory } = (await context.client.get(`/api/v1/nodes/${node}`)).status.allocatable;
  return { cpu: `${Math.round(Number(cpu) * 1000 * share)}m`, memory: `${Math.round(parseInt(memory) * share)}Ki` };
}

/** Reserves a fifth of a node, so that the scheduler prefers the other nodes. */
async function occupy(context: Context, node: string): Promise<void> {
  const requests = await shareOf(context, node, 0.2);
  const container = { name: 'idle', image: BUSYBOX, command: ['sleep', '600'], resources: { requests } };
  await context.client.create({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: `on-${node}`, namespace: context.namespace },
    spec: {
      nodeName: node,
      securityContext: RESTRICTED.pod,
      terminationGracePeriodSeconds: 1,
      containers: [{ ...container, securityContext: RESTRICTED.container }],
    },
  });
}
