import { deepStrictEqual, rejects } from 'assert';
import { type Chart, Size } from 'cdk8s';
import * as thisCheckout from '../../../../src';
import { ALLOW_DELETION_ANNOTATION } from '../../../../src/model/identity/labels';
import { protectionName } from '../../../../src/model/identity/names';
import { BUSYBOX } from '../../../harness/images/library';
import type { Library } from '../../../package/release/released-sources';
import type { Context } from '../../runner/context';
import { LiveSet } from '../../support/live-set';
import { DATA } from '../../support/member-set';
import { otherNamespace } from '../../support/namespaces';
import { enforceBaseline } from '../../topics/rights/subject';

function declare(
  library: Library,
  chart: Chart,
  props: thisCheckout.StatefulWorkloadProps,
): thisCheckout.StatefulWorkload {
  const annotations = { 'accept.cdk8s-stateful.dev/diff-pods-overlap-8115d080': 'the old pod is stopped first' };
  const disruption = library.Disruption.allowOutage('a test');
  const workload = new library.StatefulWorkload(chart, 'files', {
    untracked: false,
    ...props,
    disruption,
    metadata: { annotations },
  });
  const command = ['sh', '-c', 'trap exit TERM; while :; do sleep 1 & wait $!; done'];
  workload
    .claim('data', { storage: Size.gibibytes(1) })
    .mount(workload.addContainer({ image: BUSYBOX, command }), DATA);
  return workload;
}

type Declaration = (chart: Chart) => thisCheckout.StatefulWorkload;

/** Updates the library under a workload with `runAs: 0`, in a namespace of its own, because that of the server forbids root. */
export async function updateRootWorkload(ofServer: Context, released: Library): Promise<void> {
  const asRoot =
    (library: Library): Declaration =>
    (chart) =>
      declare(library, chart, { runAs: 0 });
  await expectSamePod(await otherNamespace(ofServer, 'root'), [asRoot(released), asRoot(thisCheckout)]);
}

/** Updates the library under a workload with `baseline()` and `deletionProtection`, and switches to `preventDeletion`. */
export async function updateProtectedWorkload(ofServer: Context, released: Library): Promise<void> {
  const context = await otherNamespace(ofServer, 'protected');
  const { client, namespace } = context;
  context.atEnd(async () => {
    await context.kubectl.run(['annotate', 'namespace', namespace, `${ALLOW_DELETION_ANNOTATION}=true`]);
    const kinds = 'validatingadmissionpolicybinding,validatingadmissionpolicy';
    await context.kubectl.run(['delete', kinds, protectionName('files', namespace), '--ignore-not-found']);
  });
  const protectedBy =
    (library: Library, prop: 'deletionProtection' | 'preventDeletion'): Declaration =>
    (chart) =>
      declare(library, chart, { podDefaults: library.PodDefaults.baseline(), [prop]: true });
  await expectSamePod(context, [
    protectedBy(released, 'deletionProtection'),
    protectedBy(thisCheckout, 'preventDeletion'),
  ]);
  await context.eventually('the refusal of preventDeletion', () =>
    rejects(
      client.delete(context.path('apps/v1/statefulsets/files'), { dryRun: ['All'] }),
      /with its PVCs and its namespace/,
    ),
  );
}

/** Applies the declarations in turn. None may replace the pod or lose its data. */
async function expectSamePod(context: Context, [first, ...later]: readonly Declaration[]): Promise<void> {
  await enforceBaseline(context);
  const set = await LiveSet.start(context, context.synth(first));
  const before = await set.pod(0);
  await set.write(before, 'word', 'kept');
  for (const declaration of later) {
    await context.apply(context.synth(declaration));
    const [after] = await set.whenComplete();
    const { generation } = (await set.object()).metadata;
    deepStrictEqual([generation, after.uid, await set.read(after, 'word')], [1, before.uid, 'kept']);
  }
}
