import { deepStrictEqual, strictEqual } from 'assert';
import * as kplus from 'cdk8s-plus-28';
import { Members, StatefulIdentity, StatefulWorkload } from '../../../src';
import { Context, Rendered } from '../runner/context';
import { Scenario } from '../runner/scenario';
import { LiveSet } from '../support/live-set';
import { isDenied, leadsTo } from '../support/lookup';
import { memberSet, PORT } from '../support/member-set';
import { Pod } from '../support/pod';

/** The seconds for which the pods must make no progress. Three small pods would normally be ready within that time. */
const STUCK = 10;
const ALL = ['member-0', 'member-1', 'member-2'];

/**
 * A member becomes ready once it has resolved the name of every member. Pod 0 looks up its own name last, so that it
 * does not query it before it exists.
 */
const needsAll = (namespace: string) => `trap 'exit 0' TERM
for n in 1 2 0; do
  until nslookup -type=a member-$n.member.${namespace}.svc.cluster.local. >/dev/null 2>&1; do sleep 1 & wait $!; done
done
httpd -p ${PORT}
while :; do sleep 1 & wait $!; done`;

export const bootstrapDeadlock: Scenario = {
  name: 'bootstrap-deadlock',
  description:
    'members that need each other to become ready start only with both Parallel and publishNotReadyAddresses',
  run: async (context) => {
    // With OrderedReady and publishNotReadyAddresses, pod 1 waits for pod 0 to be ready, and pod 0 waits for the name
    // of pod 1.
    const ordered = await LiveSet.apply(
      context,
      withPolicy(declared(context), kplus.PodManagementPolicy.ORDERED_READY),
    );
    const [first] = await stuck(context, ordered, ['member-0']);
    await leadsTo(context, first.name, ordered.identity.pod(0).fqdn, first.address);
    await isDenied(context, first.name, ordered.identity.pod(1).fqdn);
    await removed(context, ordered);

    // With Parallel but without publishNotReadyAddresses, all pods run, but none of their names resolves.
    const together = await LiveSet.apply(context, unpublished(declared(context)));
    const pods = await stuck(context, together, ALL);
    for (const { name } of pods) await nobodyIsFound(context, name, together.identity);

    // Setting only this field makes the same pods ready, which proves that it was the cause.
    await context.client.patch(context.path('services/member'), { spec: { publishNotReadyAddresses: true } });
    const complete = await together.whenComplete();
    deepStrictEqual(
      complete.map(({ uid }) => uid),
      pods.map(({ uid }) => uid),
    );
  },
};

/** The StatefulSet as this library renders it, with `Parallel` and publishNotReadyAddresses. */
function declared(context: Context): Rendered<StatefulWorkload> {
  const script = needsAll(context.namespace);
  return context.synth((chart) =>
    memberSet(chart, { script, claim: false, members: Members.quorum({ bootstrapTogether: true }) }),
  );
}

function withPolicy(
  rendered: Rendered<StatefulWorkload>,
  policy: kplus.PodManagementPolicy,
): Rendered<StatefulWorkload> {
  for (const { kind, spec } of rendered.objects) if (kind === 'StatefulSet') spec.podManagementPolicy = policy;
  return rendered;
}

function unpublished(rendered: Rendered<StatefulWorkload>): Rendered<StatefulWorkload> {
  for (const { kind, spec } of rendered.objects) {
    if (kind === 'Service' && spec.clusterIP === 'None') spec.publishNotReadyAddresses = false;
  }
  return rendered;
}

/** Asserts that these pods are there and no others, and that they have run for a while without being ready. */
async function stuck(context: Context, set: LiveSet, names: readonly string[]): Promise<readonly Pod[]> {
  const before = await context.until(`${names.join(', ')} to have run for ${STUCK} s`, 60, async () => {
    const { items } = await context.client.get(context.path('pods'));
    const running = items.filter(
      ({ status }: any) =>
        Date.now() - Date.parse(status.containerStatuses?.[0].state.running?.startedAt) > STUCK * 1000,
    );
    return running.length >= names.length && set.pods();
  });
  deepStrictEqual(
    before.map(({ name, ready, restarts }) => ({ name, ready, restarts })),
    names.map((name) => ({ name, ready: false, restarts: 0 })),
  );
  strictEqual((await set.object()).status.readyReplicas ?? 0, 0);
  return before;
}

async function nobodyIsFound(context: Context, from: string, { pods }: StatefulIdentity): Promise<void> {
  for (const { fqdn } of pods) await isDenied(context, from, fqdn);
}

async function removed(context: Context, set: LiveSet): Promise<void> {
  await context.kubectl.run(['delete', 'statefulset', 'member', `--namespace=${context.namespace}`, '--wait'], 60);
  await context.until('pod 0 to be gone', 60, async () => (await set.pods()).length === 0);
}
