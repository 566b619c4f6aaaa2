import { declareNamed, startNamed } from './declaration';
import { showDisruptions } from './disruptions';
import { Members, Software } from '../../../../src';
import { Context } from '../../runner/context';
import { Scenario } from '../../runner/scenario';
import { showLess } from '../../support/columns';
import { Ledger, Store, wordsIn } from '../../support/ledger';
import { followProcedure } from '../../support/printed-procedure';
import { whenUpdated } from '../../support/rollout';
import { Etcd, OF_ETCD } from '../etcd/etcd';

const storeOf = (context: Context): Store => ({
  add: (word) => context.exec('etcd-0', ['etcdctl', 'put', word, 'yes']),
  read: async (pod) =>
    wordsIn(await context.exec(pod, ['etcdctl', 'get', '', '--prefix', '--keys-only', '--consistency=s'])),
});

export const namedEtcd: Scenario = {
  name: 'named-etcd',
  description:
    'the deprecated Software declaration of etcd keeps every key through a deleted pod, a drain and an update, and a fourth member joins and leaves',
  ...OF_ETCD,
  disturbs: true,
  slow: true,
  run: async (context) => {
    const set = await startNamed(context, Software.ETCD);
    const etcd = await Etcd.start(context, set.identity);
    const ledger = await showDisruptions(context, set, storeOf(context));
    const grown = context.synth((chart) =>
      declareNamed(chart, Software.ETCD, { replicas: 4, members: Members.quorum({ bootstrapSize: 3 }) }),
    );
    await etcd.join('etcd-3', grown.declared.identity.pod(3).url('http', 2380), () => context.apply(grown));
    await whenUpdated(context, set, 400);
    await ledger.replicate('four');
    await etcd.remove(await etcd.member('etcd-3'));
    await showLess(set, () => ledger.replicate('three'));
  },
};

export const etcdProcedures: Scenario = {
  name: 'etcd-procedures',
  description:
    'etcd goes from three members to five and back by the commands that diff prints, and every member has every key',
  ...OF_ETCD,
  slow: true,
  run: async (context) => {
    const ledger = new Ledger(context, await startNamed(context, Software.ETCD), storeOf(context));
    const three = context.synth((chart) => declareNamed(chart, Software.ETCD));
    const five = context.synth((chart) =>
      declareNamed(chart, Software.ETCD, { replicas: 5, members: Members.quorum({ bootstrapSize: 3 }) }),
    );
    await ledger.replicate('three');
    await followProcedure(context, three, five);
    await ledger.replicate('five');
    await followProcedure(context, five, three);
    await ledger.replicate('back');
  },
};
