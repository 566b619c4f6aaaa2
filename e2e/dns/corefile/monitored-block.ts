// Tests what `ready` and `prometheus` do in the server block that is generated for AKS and k3s, and what is lost
// without them.
import { isDeepStrictEqual } from 'util';
import { serverBlock } from '../../../src/dns/advice/own-server-block';
import { platformOf } from '../../../src/dns/advice/platforms';
import { parse } from '../../../src/model/corefile/parse';
import { corefile } from '../../../test/model/corefile/corefiles';
import { CoreDnsVersion } from '../../harness/build/programs';
import { CoreDns } from '../../harness/core-dns/core-dns';
import { localCorefile } from '../../harness/core-dns/local-corefile';
import { StubApi } from '../../harness/core-dns/stub-api';
import { freePort } from '../../harness/process/ports';
import { Run } from '../../harness/process/run';
import { waitFor } from '../../harness/process/wait';
import { Part } from '../../linter/oracle/tally';

/** Older versions do not work with the stub API server. */
const VERSIONS: readonly CoreDnsVersion[] = ['1.11.1', '1.15.0'];
const ZONES = ['db.prod.svc.cluster.local', 'mq.prod.svc.cluster.local'];
const MEMBER = `db-0.${ZONES[0]}`;
const MONITORING = /^ +(ready|prometheus)\b.*\n/gm;
/** The timeout in seconds. */
const LIMIT = 30;

interface Seen {
  /** Whether the pod is ready while the second kubernetes plugin is still waiting for the API server. */
  readonly isReadyEarly: boolean;
  /** Whether the request metrics have the zone of the server block. */
  readonly isCounted: boolean;
}

async function observe(run: Run, version: CoreDnsVersion, main: string, block: string): Promise<Seen> {
  const [mainApi, ownApi] = [await StubApi.start(), await StubApi.start()];
  const [port, health, ready, metrics] = [await freePort(), await freePort(), await freePort(), await freePort()];
  const folder = CoreDns.folder(run, version);
  const local = (text: string, api: StubApi): string =>
    localCorefile(text, { port, health, ready, metrics, folder, api: `endpoint ${api.url}`, upstream: '127.0.0.1:1' });
  const isReady = async (): Promise<boolean> => (await fetch(`http://127.0.0.1:${ready}/ready`)).ok;

  ownApi.publish(['db-0']);
  ownApi.hold();
  const files = { 'Corefile': local(main, mainApi), 'custom/db.server': local(block, ownApi) };
  const starting = CoreDns.start(run, folder, { version, port, files });
  try {
    // The plugins start one after the other, so the main one has its answers by now.
    await waitFor('the second kubernetes plugin to ask', LIMIT, () => ownApi.isAwaited);
    const isReadyEarly = await isReady();
    ownApi.release();
    const dns = await starting;
    await waitFor('CoreDNS to be ready', LIMIT, isReady);
    await waitFor('the pod to be found', LIMIT, async () => (await dns.resolver.ask(MEMBER)).addresses.length > 0);
    const lines = (await (await fetch(`http://127.0.0.1:${metrics}/metrics`)).text()).split('\n');
    const isCounted = lines.some((line) => line.startsWith('coredns_dns_requests_total') && line.includes(ZONES[0]));
    return { isReadyEarly, isCounted };
  } finally {
    ownApi.release();
    await (await starting).stop();
    await Promise.all([mainApi.stop(), ownApi.stop()]);
  }
}

/** Runs the server block as it is written, and without the two plugins. */
export async function proveMonitoredBlock(run: Run, versions: readonly CoreDnsVersion[]): Promise<Part> {
  const trials = VERSIONS.filter((version) => versions.includes(version)).flatMap((version) =>
    (['AKS', 'k3s'] as const).flatMap((platform) => [true, false].map((isWhole) => ({ version, platform, isWhole }))),
  );
  const failures: string[] = [];
  for (const { version, platform, isWhole } of trials) {
    const main = corefile(platform, 'cache 30');
    const block = serverBlock(ZONES, ['cluster.local'], parse(main), platformOf(platform.toLowerCase())!);
    const seen = await observe(run, version, main, isWhole ? block : block.replace(MONITORING, ''));
    if (isDeepStrictEqual(seen, { isReadyEarly: !isWhole, isCounted: isWhole })) continue;
    const which = isWhole ? 'as it is written' : 'without ready and prometheus';
    failures.push(`CoreDNS ${version}, the server block of ${platform} ${which}: ${JSON.stringify(seen)}`);
  }
  return {
    name: 'monitoring of a server block',
    passed: trials.length - failures.length,
    failed: failures.length,
    detail: 'readiness and request metrics, with and without their plugins',
    failures,
  };
}
