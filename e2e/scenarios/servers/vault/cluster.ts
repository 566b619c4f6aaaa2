import { deepStrictEqual, notStrictEqual, ok, rejects } from 'assert';
import { VaultChart } from '../../../../examples/vault/main';
import { condaPackages } from '../../../harness/build/conda-packages';
import { condaPrograms } from '../../../harness/images/conda';
import { DEFAULT_TEXTS, Image } from '../../../harness/images/image';
import { PrivateFolder } from '../../../harness/process/private-folder';
import { Context } from '../../runner/context';
import { Scenario } from '../../runner/scenario';
import { CURL_PACKAGES, curlImage, startCurl } from '../../support/curl';
import { example } from '../../support/example';
import { Ledger } from '../../support/ledger';
import { LiveSet } from '../../support/live-set';
import { followReadme } from '../../support/readme-steps';
import { restart } from '../../support/rollout';
import { createSecret } from '../../support/secrets';
import { showStopOfAll } from '../../support/stop-all';
import { Authority } from '../faults/authority';

const PODS = ['vault-0', 'vault-1', 'vault-2'];
/** Seconds for a pod to start on a busy machine. */
const PATIENCE = 600;

export const vaultCluster: Scenario = {
  name: 'vault-cluster',
  description:
    'Three Vault servers join over TLS, a Service follows their leader, and they keep their secrets through an update of one pod after the other and a stop of all pods',
  system: 'Vault',
  images: () => [vaultImage(), curlImage()],
  packages: CURL_PACKAGES,
  slow: true,
  run: async (context) => {
    const { declared, objects } = example(context, VaultChart);
    // The cluster has no cert-manager, so the scenario issues the certificate for exactly the names that the example asks for.
    const certificate = objects.find(({ kind }) => kind === 'Certificate')!;
    const tls = context.onHost(() => issue(certificate.spec.dnsNames));
    await createSecret(context, certificate.spec.secretName, tls);
    const set = await LiveSet.apply(context, { declared, objects: objects.filter((each) => each !== certificate) });

    const curl = await startCurl(context);
    let token = 'none';
    const api = async (host: string, path: string, body?: object) => {
      const options = ['--cacert', '/dev/stdin', '--header', `X-Vault-Token: ${token}`];
      const content = body ? ['--json', JSON.stringify(body)] : [];
      const answer = await curl([...options, ...content, `https://${host}:8200/v1/${path}`], tls['ca.crt']);
      return answer === '' ? undefined : JSON.parse(answer);
    };
    const hostOf = (pod: string) => `${pod}.${set.identity.serviceFqdn}`;
    const statusOf = (pod: string) => api(hostOf(pod), 'sys/seal-status').catch(() => undefined);

    const { version } = await context.until('vault-0 to listen', PATIENCE, () => statusOf(PODS[0]), 2000);
    context.runs('vault', version);
    const printed = await followReadme(context, 'vault', 'initialize');
    const keys = [...printed.matchAll(/^Unseal Key \d: (\S+)$/gm)].map(([, key]) => key);
    token = /^Initial Root Token: (\S+)$/m.exec(printed)![1];

    /** A new server accepts the keys only after it has found the leader. */
    const unseal = async (pod: string) => {
      await context.until(
        `${pod} to wait for the keys`,
        PATIENCE,
        async () => (await statusOf(pod))?.initialized,
        2000,
      );
      for (const key of keys.slice(0, 3)) await context.exec(pod, ['vault', 'operator', 'unseal', key], 120);
    };
    const leader = async () => /\/\/([\w-]+)\./.exec((await api('vault-active', 'sys/leader')).leader_address)![1];
    const whenFormed = () =>
      context.eventually('three healthy voters, and the Service to lead only to their leader', async () => {
        const { data } = await api('vault-active', 'sys/storage/raft/autopilot/state');
        deepStrictEqual([data.healthy, data.voters.sort()], [true, PODS]);
        deepStrictEqual(await podsBehind(context, 'vault-active'), [data.leader]);
      });
    for (const pod of PODS) await unseal(pod);
    await set.whenComplete(PATIENCE);
    await whenFormed();

    await api('vault-active', 'sys/mounts/words', { type: 'kv' });
    const ledger = new Ledger(context, set, {
      add: (word) => api('vault-active', `words/${word}`, { word }),
      read: async (pod) => {
        const { data } = await api(hostOf(pod), 'words?list=true');
        const read = async (key: string) => (await api(hostOf(pod), `words/${key}`)).data.word;
        return Promise.all(data.keys.map(read));
      },
    });
    await ledger.replicate('first');
    await rejects(curl(['https://vault-active:8200/v1/sys/health']), /certificate/);

    context.step('an update replaces the standbys, and then the leader');
    const [before, firstLeader] = [await set.pods(), await leader()];
    await restart(context, set);
    const standbysFirst = [...before].sort((a, b) => Number(a.name === firstLeader) - Number(b.name === firstLeader));
    for (const pod of standbysFirst) {
      await followReadme(context, 'vault', 'replace', { POD: pod.name });
      await ledger.write(`without-${pod.name}`);
      if (pod.name === firstLeader) notStrictEqual(await leader(), firstLeader);
      await unseal(pod.name);
      await set.whenReplaced(pod, PATIENCE);
      await whenFormed();
    }
    ok((await set.pods()).every(({ revision }) => revision !== before[0].revision));
    await ledger.verify();

    await showStopOfAll(context, set, { whileStarting: () => Promise.all(PODS.map(unseal)) });
    await whenFormed();
    await ledger.verify();
    await ledger.replicate('restarted');
  },
};

function issue(names: readonly string[]): Record<string, string> {
  const folder = new PrivateFolder();
  try {
    return new Authority(folder).issue(names);
  } finally {
    folder.remove();
  }
}

/** The pods to which a Service sends connections. */
async function podsBehind(context: Context, service: string): Promise<string[]> {
  const selector = encodeURIComponent(`kubernetes.io/service-name=${service}`);
  const { items } = await context.client.get(
    context.path(`discovery.k8s.io/v1/endpointslices?labelSelector=${selector}`),
  );
  return items.flatMap(({ endpoints }: any) => endpoints ?? []).map(({ targetRef }: any) => targetRef.name);
}

/** conda-forge's build with BusyBox, because the published image is built on Alpine. */
function vaultImage(): Image {
  const { programs, links } = condaPrograms(condaPackages('vault=1.21.4'), ['vault']);
  return {
    name: 'hashicorp/vault:1.21.4',
    programs,
    links,
    texts: { '/etc/passwd': `${DEFAULT_TEXTS['/etc/passwd']}vault:x:100:1000::/home/vault:/sbin/nologin\n` },
    volumes: ['/vault/file', '/vault/logs'],
  };
}
