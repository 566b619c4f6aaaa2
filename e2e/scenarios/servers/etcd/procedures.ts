import { OF_ETCD } from './etcd';
import { Context } from '../../runner/context';
import { Scenario } from '../../runner/scenario';
import { startRendered } from '../../support/example';
import { Ledger, Store, wordsIn } from '../../support/ledger';
import { followProcedure } from '../../support/printed-procedure';
import { softwareWorkload } from '../../support/software-workload';

const storeOf = (context: Context): Store => ({
  add: (word) => context.exec('etcd-0', ['etcdctl', 'put', word, 'yes']),
  read: async (pod) =>
    wordsIn(await context.exec(pod, ['etcdctl', 'get', '', '--prefix', '--keys-only', '--consistency=s'])),
});

export const etcdProcedures: Scenario = {
  name: 'etcd-procedures',
  description:
    'etcd goes from three members to five and back by the commands that diff prints, and every member has every key',
  ...OF_ETCD,
  slow: true,
  run: async (context) => {
    // The class Etcd changes its members by itself, so these steps need a StatefulSet without our scripts.
    const [three, five] = [3, 5].map((replicas) =>
      context.synth((chart) => softwareWorkload(chart, 'etcd', 'etcd', { replicas, bootstrapSize: 3 })),
    );
    const ledger = new Ledger(context, await startRendered(context, three), storeOf(context));
    await ledger.replicate('three');
    await followProcedure(context, three, five);
    await ledger.replicate('five');
    await followProcedure(context, five, three);
    await ledger.replicate('back');
  },
};
