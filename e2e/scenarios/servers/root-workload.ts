import { deepStrictEqual } from 'assert';
import { type Chart, Size } from 'cdk8s';
import * as thisCheckout from '../../../src';
import { BUSYBOX } from '../../harness/images/library';
import type { Library } from '../../package/release/server-declarations';
import type { Context } from '../context';
import { LiveSet } from '../live-set';
import { DATA } from '../member-set';
import { otherNamespace } from '../namespaces';
import { enforceBaseline } from '../rights/subject';

function declare(library: Library, chart: Chart): thisCheckout.StatefulWorkload {
  const annotations = { 'accept.cdk8s-stateful.dev/diff-pods-overlap-8115d080': 'the old pod is stopped first' };
  const disruption = library.Disruption.allowOutage('a test');
  const workload = new library.StatefulWorkload(chart, 'files', { runAs: 0, disruption, metadata: { annotations } });
  const command = ['sh', '-c', 'trap exit TERM; while :; do sleep 1 & wait $!; done'];
  workload
    .claim('data', { storage: Size.gibibytes(1) })
    .mount(workload.addContainer({ image: BUSYBOX, command }), DATA);
  return workload;
}

/** Updates the library under a workload with `runAs: 0`, in a namespace of its own, because that of the server forbids root. */
export async function updateRootWorkload(ofServer: Context, released: Library): Promise<void> {
  const context = await otherNamespace(ofServer, 'root');
  await enforceBaseline(context);
  const set = await LiveSet.start(
    context,
    context.synth((chart) => declare(released, chart)),
  );
  const before = await set.pod(0);
  await set.write(before, 'word', 'kept');

  await context.apply(context.synth((chart) => declare(thisCheckout, chart)));
  const [after] = await set.whenComplete();
  const { generation } = (await set.object()).metadata;
  deepStrictEqual([generation, after.uid, await set.read(after, 'word')], [1, before.uid, 'kept']);
}
