import { explain } from '../../../src/dns/advice/explain';
import { memberName, searchedName, ServiceName } from '../../../src/dns/advice/service-name';
import { coreDnsVersion } from '../../../src/dns/advice/version';
import { CoreDnsVersion } from '../../harness/build/programs';
import { CoreDns } from '../../harness/core-dns/core-dns';
import { StubApi } from '../../harness/core-dns/stub-api';
import { freePort } from '../../harness/process/ports';
import { Run } from '../../harness/process/run';
import { waitFor } from '../../harness/process/wait';
import { atATime } from '../../linter/oracle/at-a-time';
import { Part } from '../../linter/oracle/tally';

/** The Service of the stub API server. */
const SERVICE: ServiceName = { service: 'db', namespace: 'prod', domain: 'cluster.local' };
const SEARCH = 'search prod.svc.cluster.local svc.cluster.local cluster.local\nnameserver 127.0.0.1\n';
/**
 * One version from before the behavior changed and one from after. Older versions do not work with the stub API server.
 */
const VERSIONS: readonly CoreDnsVersion[] = ['1.11.1', '1.15.0'];
/** The timeout in seconds. */
const LIMIT = 30;

interface Trial {
  readonly version: CoreDnsVersion;
  /** The zone for which caching is disabled. */
  readonly zone: string;
}

function corefile({ zone }: Trial, port: number, api: string): string {
  return `.:${port} {
    bind 127.0.0.1
    kubernetes cluster.local {
        endpoint ${api}
        ttl 30
    }
    autopath resolv.conf
    cache 30 {
        disable success ${zone}
        disable denial ${zone}
    }
}
`;
}

/**
 * Checks whether a name that is expanded through the search list still returns a pod's old address after its full name
 * returns the new one.
 */
async function keepsOld(run: Run, trial: Trial): Promise<{ readonly old: boolean; readonly expected: boolean }> {
  const api = await StubApi.start();
  try {
    const port = await freePort();
    const text = corefile(trial, port, api.url);
    api.publish(['db-0']);
    const dns = await CoreDns.start(run, CoreDns.folder(run, trial.version), {
      version: trial.version,
      port,
      files: { 'Corefile': text, 'resolv.conf': SEARCH },
    });
    try {
      const address = async (name: string) => (await dns.resolver.ask(name)).addresses.join();
      await waitFor('the pod to be found', LIMIT, async () => (await address(memberName(SERVICE))) !== '');
      const before = await address(searchedName(SERVICE));
      // Publishing another pod before it gives the pod a new address.
      api.publish(['other', 'db-0']);
      await waitFor('the new address', LIMIT, async () => (await address(memberName(SERVICE))) !== before);
      const [{ positive }] = explain(text, undefined, [SERVICE], {
        coreDns: { version: coreDnsVersion(trial.version) },
        nodeLocal: {},
      }).services;
      return { old: (await address(searchedName(SERVICE))) === before, expected: positive.seconds !== 0 };
    } finally {
      await dns.stop();
    }
  } finally {
    await api.stop();
  }
}

/** Checks for each CoreDNS version that the names cached through autopath are those that our analysis predicts. */
export async function proveSearchedNames(run: Run, versions: readonly CoreDnsVersion[]): Promise<Part> {
  const trials = VERSIONS.filter((version) => versions.includes(version)).flatMap((version) =>
    ['db.prod.svc.cluster.local', 'prod.svc.cluster.local'].map((zone) => ({ version, zone })),
  );
  const failures: string[] = [];
  let kept = 0;
  await atATime(trials, async (trial) => {
    const { old, expected } = await keepsOld(run, trial);
    if (old) kept++;
    if (old !== expected) {
      failures.push(
        `CoreDNS ${trial.version} ${old ? 'keeps' : 'does not keep'} the old address where ${trial.zone} is not cached, and the reader says otherwise`,
      );
    }
  });
  return {
    name: 'names that are searched',
    passed: trials.length - failures.length,
    failed: failures.length,
    detail: `${kept} kept behind autopath`,
    failures,
  };
}
