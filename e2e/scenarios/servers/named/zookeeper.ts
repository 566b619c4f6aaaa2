import { match } from 'assert';
import { startNamed } from './declaration';
import { showDisruptions } from './disruptions';
import { Software } from '../../../../src';
import { JAVA_PACKAGES } from '../../../harness/build/java-libraries';
import { Scenario } from '../../runner/scenario';
import { showScale } from '../../support/columns';
import { zooKeeperImage } from '../zookeeper/images';

export const namedZooKeeper: Scenario = {
  name: 'named-zookeeper',
  description:
    'the deprecated Software declaration of ZooKeeper keeps every znode through a deleted pod, a drain and an update, and a fourth server copies them',
  system: 'ZooKeeper',
  images: () => [zooKeeperImage()],
  packages: JAVA_PACKAGES,
  disturbs: true,
  slow: true,
  run: async (context) => {
    const set = await startNamed(context, Software.ZOOKEEPER);
    const ask = (pod: string, command: string) =>
      context.exec(pod, ['sh', '-c', `zkCli.sh -server 127.0.0.1 ${command} 2>&1 || true`], 60);
    const ledger = await showDisruptions(context, set, {
      add: async (word) => match(await ask('zookeeper-0', `create /${word}`), /^(Created|Node already exists:) \//m),
      read: async (pod) =>
        /^\[(.*)\]$/m
          .exec(await ask(pod, 'ls /'))![1]
          .split(', ')
          .filter((name) => name !== 'zookeeper'),
    });
    await showScale(
      set,
      () => ledger.replicate('four'),
      () => ledger.replicate('three'),
    );
  },
};
