import { readFileSync, writeFileSync } from 'fs';
import type { TestContext } from 'node:test';
import { availableParallelism, platform } from 'os';
import { join } from 'path';
import { Command, Option } from 'commander';
import { parse } from 'yaml';
import { CASES, exampleCases, TOO_OLD } from './cases';
import { DnsCase } from './dns-case';
import { measureAll, Watched } from './measure';
import { asFinishedCase, failed, Result } from './result';
import { Session } from './session';
import { lateSets, setOfManifest } from './stateful-sets';
import { goBinary } from '../../harness/build/go-binary';
import { CoreDnsVersion, coreDns, coreDnsVersions } from '../../harness/build/programs';
import { reportCase, slowTest } from '../../harness/slow-test';

const EXAMPLE = join(__dirname, '../../../examples/coredns-negative-cache');
/** The StatefulSet whose names no fix targets, which shows the side effects of a fix. */
const OTHER = 'other';

/** The StatefulSets of the cases and of the example. */
function watchedSets(wanted: (each: DnsCase) => boolean): {
  watched: Watched[];
  other: ReturnType<typeof setOfManifest>;
} {
  const read = (file: string) => readFileSync(join(EXAMPLE, file), 'utf8');
  const example = setOfManifest(read('manifests/coredns-negative-cache.k8s.yaml'));
  const sets = lateSets([OTHER, ...CASES.map(({ set }) => set)]);
  const seen = exampleCases(
    example.identity.setName,
    read('corefile.before'),
    parse(read('manifests/cluster-dns.k8s.yaml')).data.Corefile,
  ).filter(wanted);
  return {
    watched: [
      ...CASES.filter(wanted).map((each) => ({ set: sets.get(each.set)!, cases: [each] })),
      ...(seen.length > 0 ? [{ set: example, cases: seen, watch: true }] : []),
    ],
    other: sets.get(OTHER)!,
  };
}

/**
 * Checks that CoreDNS refuses to start with a fix that its version does not support, rather than silently ignoring it.
 */
async function tooOld(session: Session): Promise<Result> {
  const { text, version, fix, corefile } = TOO_OLD;
  const named = { text, version, fix };
  try {
    const refusal = await session.refusal(version, corefile('redis.default.svc.cluster.local'));
    if (refusal === undefined) return failed(named, new Error('it starts'));
    if (!refusal.includes("after 'disable'")) {
      return failed(named, new Error(`it ends, but not because of disable:\n${refusal}`));
    }
    return { text, coreDns: version, fix, bounds: 'does not start', others: '', passed: true };
  } catch (error) {
    return failed(named, error as Error);
  }
}

async function run(
  only: string | undefined,
  versions: readonly CoreDnsVersion[],
): Promise<{ kubernetes: string; results: Result[] }> {
  const isNamed = (text: string) => text.includes(only ?? '');
  const wanted = ({ text, version, fix }: Pick<DnsCase, 'text' | 'version' | 'fix'>) =>
    versions.includes(version) && isNamed(`${text} ${version} ${fix}`);
  const { watched, other } = watchedSets(wanted);
  const refused = wanted(TOO_OLD);
  if (watched.length === 0 && !refused) {
    throw new Error(`no case holds "${only}" in its text, version or fix`);
  }
  for (const version of versions) goBinary(coreDns(version));
  const session = await Session.start();
  try {
    const old = refused ? [await tooOld(session)] : [];
    const results = [
      ...(watched.length > 0 ? await measureAll(session, watched, await session.otherSet(other)) : []),
      ...old,
    ];
    if (results.some(({ passed }) => !passed)) console.error(`all logs: ${session.keepLogs()}`);
    return { kubernetes: session.cluster.plane.gitVersion, results };
  } catch (error) {
    throw new Error(`${(error as Error).message}\nall logs: ${session.keepLogs()}`);
  } finally {
    await session.stop();
  }
}

interface Options {
  readonly json?: string;
  readonly only?: string;
  readonly oldVersions?: boolean;
}

async function measureDelays(context: TestContext, { json, only, oldVersions }: Options): Promise<void> {
  if (platform() !== 'linux') {
    throw new Error(
      `Linux is needed here, and this is ${platform()}: the processes are ended by their groups, and addresses are those of its loopback`,
    );
  }
  const start = performance.now();
  const versions = coreDnsVersions(oldVersions);
  const { kubernetes, results } = await run(only, versions);
  const seconds = Math.round((performance.now() - start) / 1000);
  context.diagnostic(
    `Kubernetes ${kubernetes}; a delay lasts from the endpoint in the API to the first answer with its address`,
  );
  for (const result of results) await reportCase(context, asFinishedCase(result));
  if (json) {
    const machine = { node: process.version, cpus: availableParallelism() };
    writeFileSync(
      json,
      `${JSON.stringify({ date: new Date().toISOString(), kubernetes, coreDns: versions, ...machine, seconds, results }, undefined, 2)}\n`,
    );
  }
}

const options = new Command('test:all dns')
  .description('Measures how long names of StatefulSets do not resolve, on a real control plane with real CoreDNS.')
  .addOption(new Option('--json <file>', 'write the results of all versions of CoreDNS').implies({ oldVersions: true }))
  .option('--old-versions', 'also run the cases of older versions of CoreDNS')
  .option('--only <text>', 'run the cases that hold this text')
  .parse();
slowTest('names resolve within the expected time', (_, context) => measureDelays(context, options.opts()));
