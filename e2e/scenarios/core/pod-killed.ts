import { deepStrictEqual, notStrictEqual, strictEqual } from 'assert';
import { Scenario } from '../runner/scenario';
import { LiveSet } from '../support/live-set';
import { leadsTo } from '../support/lookup';
import { memberSet } from '../support/member-set';

export const podKilled: Scenario = {
  name: 'pod-killed',
  description: 'a deleted pod comes back with its name, PVC and data, and its name resolves to its new address',
  run: async (context) => {
    const set = await LiveSet.start(
      context,
      context.synth((chart) => memberSet(chart)),
    );
    const [, before] = await set.pods();
    const volumes = await set.volumes();
    await set.write(before, 'kept', 'written before');
    await set.remove(before);
    const after = await set.whenReplaced(before);
    strictEqual(after.name, 'member-1');
    notStrictEqual(after.address, before.address);
    strictEqual(await set.read(after, 'kept'), 'written before');
    strictEqual(await set.read(after, 'born'), 'member-1');
    deepStrictEqual(await set.volumes(), volumes);
    deepStrictEqual(
      Object.keys(volumes).sort(),
      set.identity.pods.flatMap(({ claims }) => claims),
    );
    // Wait, because this cluster may cache the old address for thirty seconds.
    await leadsTo(context, 'member-0', set.identity.pod(1).fqdn, after.address);
  },
};
