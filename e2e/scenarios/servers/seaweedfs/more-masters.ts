import { deepStrictEqual, match, strictEqual } from 'assert';
import { type MasterOptions, addMasters } from './workloads';
import { PeerSelection } from '../../../../src';
import { Scenario } from '../../runner/scenario';
import { seaweedImage } from '../../topics/rehearse/images';
import { Stage } from '../../topics/rehearse/stage';

const ONLY_UPDATE = ['delete-first-pod', 'rolling-restart', 'stop-and-start', 'stop-after-update'].map(
  (step) => `--skip=${step}`,
);

export const seaweedMoreMasters: Scenario = {
  name: 'seaweedfs-more-masters',
  description:
    '`rehearse` fails a scale-up from three masters to five if the new ones are missing from their peer list, and passes it with a list of all masters, unless their readiness probe waits for a leader',
  system: 'SeaweedFS',
  images: () => [seaweedImage()],
  slow: true,
  run: async (context) => {
    const stage = await Stage.of(context);
    const scaleUp = (options: MasterOptions) => [
      ...[3, 5].map((replicas) => stage.synth(`${replicas}.yaml`, (chart) => addMasters(chart, replicas, options))),
      ...ONLY_UPDATE,
    ];
    const listed = PeerSelection.all();

    const { failure: crashed } = await stage.report(1, scaleUp({}));
    deepStrictEqual([crashed!.step, crashed!.timedOut], ['update', false]);
    match(`${crashed!.object!.name} ${crashed!.message}`, /^master-[34] has a container \S+ that ends again and again/);

    // The old masters get the new list only after the new ones are ready, and those wait for the old ones.
    const { failure: stalled } = await stage.report(1, [...scaleUp({ listed, waitsForLeader: true }), '--timeout=120']);
    deepStrictEqual([stalled!.step, stalled!.message], ['update', 'is running, but not ready']);

    strictEqual((await stage.run(...scaleUp({ listed }), '--keep')).status, 0);
    const inside = stage.inside();
    await context.eventually('all five masters to follow one leader', async () => {
      const leaders = new Set<string>();
      for (const ordinal of [0, 1, 2, 3, 4]) {
        const status = await inside.exec(`master-${ordinal}`, ['wget', '-qO-', 'http://localhost:9333/cluster/status']);
        leaders.add(JSON.parse(status).Leader);
      }
      match([...leaders].join(' '), /^master-\d\S+$/);
    });
  },
};
