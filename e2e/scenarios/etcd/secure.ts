import { rejects, strictEqual } from 'assert';
import { OF_ETCD, etcdImage } from './etcd';
import { EtcdSecureChart } from '../../../examples/etcd-secure/main';
import { goBinary } from '../../build/go-binary';
import { ETCDUTL } from '../../build/programs';
import { example, startRendered } from '../example';
import { Ledger, wordsIn } from '../ledger';
import { whenScraped } from '../metrics';
import { Scenario } from '../scenario';
import { certificate, createSecret } from '../secrets';

const PASSWORD = 'open-sesame';
const BACKUP = '/var/lib/etcd/backup.db';

export const etcdSecure: Scenario = {
  name: 'etcd-secure',
  law: 'etcd members accept each other by one certificate, clients need a certificate and a password, metrics are served, and a snapshot restores deleted keys on every member',
  ...OF_ETCD,
  images: () => [etcdImage({ '/usr/local/bin/etcdutl': goBinary(ETCDUTL) })],
  slow: true,
  run: async (context) => {
    const rendered = example(context, EtcdSecureChart);
    const { identity } = rendered.declared;
    await createSecret(context, 'etcd-password', { password: PASSWORD });
    await createSecret(context, 'etcd-tls', certificate(identity.tlsNames()));
    const set = await startRendered(context, rendered);
    const etcdctl = (pod: string, ...args: string[]) => context.exec(pod, ['etcdctl', '--dial-timeout=10s', ...args]);
    const ledger = new Ledger(context, set, {
      add: (word) => etcdctl('etcd-0', 'put', `words/${word}`, word),
      read: async (pod) => wordsIn(await etcdctl(pod, 'get', '--prefix', 'words/', '--print-value-only')),
    });
    await context.exec('etcd-0', ['etcdctl', 'user', 'add', 'root', '--interactive=false'], 30, PASSWORD);
    await etcdctl('etcd-0', 'auth', 'enable');
    await ledger.replicate('first');
    context.shows('members see each other');
    const readWith = (...env: string[]) => context.exec('etcd-0', ['env', ...env, 'etcdctl', '--dial-timeout=5s', 'get', 'words/first']);
    await rejects(readWith('ETCDCTL_PASSWORD=wrong'), /authentication failed/);
    await rejects(readWith('-u', 'ETCDCTL_USER', '-u', 'ETCDCTL_PASSWORD'), /permission denied/);
    await rejects(readWith('-u', 'ETCDCTL_CERT', '-u', 'ETCDCTL_KEY'), /deadline exceeded/);
    await whenScraped(context, 'etcd-1', 2381, /^etcd_server_has_leader 1$/m);

    await etcdctl('etcd-0', 'snapshot', 'save', BACKUP);
    strictEqual(await etcdctl('etcd-0', 'del', '--prefix', 'words/'), '1\n');
    for (const { name, fqdn } of identity.pods) {
      await context.copy('files', `etcd-0:${BACKUP}`, `${name}:${BACKUP}`);
      await context.exec(name, [
        'etcdutl', 'snapshot', 'restore', BACKUP, '--data-dir=/var/lib/etcd/restored', `--name=${name}`, '--bump-revision=1000000000', '--mark-compacted',
        `--initial-advertise-peer-urls=https://${fqdn}:2380`, `--initial-cluster=${identity.peers('{name}=https://{fqdn}:2380')}`, '--initial-cluster-token=restored',
      ]);
    }
    await Promise.all((await set.pods()).map((pod) => set.remove(pod)));
    await set.whenComplete();
    await ledger.replicate('restored');
    await ledger.showKill(await set.pod(1));
  },
};
