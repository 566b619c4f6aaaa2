import { declareNamed, startNamed } from './declaration';
import { showDisruptions } from './disruptions';
import { Members, Software } from '../../../src';
import { showLess } from '../columns';
import { Etcd, OF_ETCD } from '../etcd/etcd';
import { wordsIn } from '../ledger';
import { whenUpdated } from '../rollout';
import { Scenario } from '../scenario';

export const namedEtcd: Scenario = {
  name: 'named-etcd',
  law: 'etcd by name keeps every key through a deleted pod, a drain and an update, and a fourth member joins and leaves',
  ...OF_ETCD,
  disturbs: true,
  slow: true,
  run: async (context) => {
    const set = await startNamed(context, Software.ETCD);
    const etcd = await Etcd.start(context, set.identity);
    const ledger = await showDisruptions(context, set, {
      add: (word) => context.exec('etcd-0', ['etcdctl', 'put', word, 'yes']),
      read: async (pod) => wordsIn(await context.exec(pod, ['etcdctl', 'get', '', '--prefix', '--keys-only', '--consistency=s'])),
    });
    const grown = context.synth((chart) => declareNamed(chart, Software.ETCD, { replicas: 4, members: Members.quorum({ bootstrapSize: 3 }) }));
    await etcd.join('etcd-3', grown.declared.identity.pod(3).url('http', 2380), () => context.apply(grown));
    await whenUpdated(context, set, 400);
    await ledger.replicate('four');
    await etcd.remove(await etcd.member('etcd-3'));
    await showLess(context, set, () => ledger.replicate('three'));
  },
};
