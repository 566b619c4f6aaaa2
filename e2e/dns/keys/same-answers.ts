// The default key takes the names of all Services away from the platform's server block, whose other plugins may change
// the answers for them.
import { deepStrictEqual } from 'assert';
import { adviceFor, DEFAULTS, text } from '../../../test/dns/advice/situations';
import type { CoreDnsVersion } from '../../harness/build/programs';
import type { Access } from '../../harness/control-plane/access';
import type { ControlPlane } from '../../harness/control-plane/control-plane';
import { startInCluster } from '../delays/cluster-core-dns';

interface Cluster {
  readonly plane: ControlPlane;
  readonly access: Access;
  readonly upstream: string;
  readonly version: CoreDnsVersion;
}

const DOMAIN = 'svc.cluster.local';
const QUOTED = String.raw`svc\.cluster\.local`;
/** Has the effect of the rewrite that Gardener puts into its Corefile, in the same long form. */
const SEARCH_REWRITE = `rewrite stop {
    name regex (.+)\\.${QUOTED}\\.${QUOTED} {1}.${DOMAIN}
    answer name (.+)\\.${QUOTED} {1}.${DOMAIN}.${DOMAIN}
    answer value (.+)\\.${QUOTED} {1}.${DOMAIN}.${DOMAIN}
  }`;
const OVERRIDE = { 'names.override': `rewrite name node.prod.${DOMAIN} node-1\n` };
const SERVICES = ['redis.prod', 'alias.prod', 'inner.prod', 'absent.prod', 'node.prod'];
const NAMES = SERVICES.flatMap((name) => [`${name}.${DOMAIN}`, `${name}.${DOMAIN}.${DOMAIN}`]);
/** The name for which each platform needs a plugin of its own. */
const SPECIAL: Readonly<Record<string, string>> = {
  k3s: `node.prod.${DOMAIN}`,
  gardener: `redis.prod.${DOMAIN}.${DOMAIN}`,
};

export async function requireSameAnswers(cluster: Cluster, platform: string, isCorefileGiven: boolean): Promise<void> {
  const usual = DEFAULTS[platform]!;
  const corefile = platform === 'gardener' ? usual.replace('ready', () => `ready\n  ${SEARCH_REWRITE}`) : usual;
  const { serverBlock } = adviceFor(platform, { current: isCorefileGiven ? text(corefile) : undefined });
  const before = await answers(cluster, corefile, OVERRIDE);
  const after = await answers(cluster, corefile, { ...OVERRIDE, [serverBlock!.key]: serverBlock!.text });
  deepStrictEqual(after, before);
  deepStrictEqual(before[SPECIAL[platform] ?? NAMES[0]].addresses.length, 1);
}

async function answers(
  { plane, access, upstream, version }: Cluster,
  corefile: string,
  custom: Record<string, string>,
) {
  const files = { NodeHosts: '192.0.2.1 node-1\n' };
  const dns = await startInCluster(access, plane, { version, corefile, custom, upstream, files });
  try {
    const found = await Promise.all(NAMES.map((name) => dns.resolver.ask(name)));
    return Object.fromEntries(found.map(({ rcode, addresses, owners }, i) => [NAMES[i], { rcode, addresses, owners }]));
  } finally {
    await dns.stop();
  }
}
