import { join, resolve } from 'path';
import { Claim, claimOf } from './page-claim';
import { atPort, startPlaced } from './placed';
import { proveVariants } from './rule-variants';
import { pages } from '../../../scripts/docs/rule-page';
import { DNS_RULES } from '../../../src/rules/dns';
import { CoreDns } from '../../harness/core-dns/core-dns';
import { Answer } from '../../harness/core-dns/resolver';
import { StubApi } from '../../harness/core-dns/stub-api';
import { Run } from '../../harness/process/run';
import { waitFor } from '../../harness/process/wait';
import { atATime } from '../../linter/oracle/at-a-time';
import { comparisonTest } from '../../linter/oracle/comparison-test';
import { objectsOf, readBlocks } from '../../linter/oracle/manifests/page-blocks';
import { Part } from '../../linter/oracle/tally';

const FOLDER = join(resolve(__dirname, '../../..'), 'docs/rules');
const ZONE = 'db.prod.svc.cluster.local';
const MISSING = 'no-such-pod';
/** The timeout in seconds. */
const LIMIT = 30;
/** The milliseconds between two queries. */
const EVERY = 20;

/** A Corefile from a rule's page, and what the page claims about it. */
interface Trial {
  readonly id: string;
  readonly name: string;
  readonly files: Readonly<Record<string, string>>;
  readonly claim: Claim;
}

/** A CoreDNS that runs with a Corefile from a rule's page, and the stub API server that it watches. */
class Bench {
  private asked = 0;

  public constructor(
    private readonly api: StubApi,
    private readonly dns: CoreDns,
  ) {}

  public name(pod: string): string {
    return `${pod}.${ZONE}`;
  }

  public ask(name: string): Promise<Answer> {
    return this.dns.resolver.ask(name);
  }

  /** Publishes these pods, and waits until CoreDNS has seen them. */
  public async publish(...pods: readonly string[]): Promise<void> {
    this.api.publish(pods);
    await this.until(
      'the pods to be known',
      async () => (await this.ask(this.name(this.api.marker(this.asked++)))).rcode === 'NOERROR',
    );
  }

  /** Waits until CoreDNS has synced with the API server. Until then, it answers SERVFAIL. */
  public ready(): Promise<void> {
    return this.until(
      'an answer',
      async () => (await this.ask(this.name(`early-${this.asked++}`))).rcode !== 'SERVFAIL',
    );
  }

  /** Polls until the condition is true. */
  public async until(what: string, holds: () => Promise<boolean>): Promise<void> {
    await waitFor(what, LIMIT, holds, EVERY);
  }
}

function trials(): Trial[] {
  return pages()
    .filter((id) => DNS_RULES.some((rule) => rule.id === id))
    .flatMap((id) => readBlocks(FOLDER, id))
    .map((block) => ({
      id: block.id,
      name: `${block.id}, ${block.heading.toLowerCase()}`,
      files: inFolder(Object.assign({}, ...objectsOf(block).map(({ data }) => data))),
      claim: claimOf(block.outcomes),
    }));
}

/** Turns the keys of a ConfigMap into the files that the Corefile imports. */
function inFolder({ Corefile, ...imported }: Record<string, string>): Record<string, string> {
  return { Corefile, ...Object.fromEntries(Object.entries(imported).map(([key, text]) => [`custom/${key}`, text])) };
}

async function prove(run: Run, { files, claim }: Trial): Promise<string | undefined> {
  const api = await StubApi.start();
  try {
    const dns = await startPlaced(run, files, api.url);
    try {
      if (claim.kind === 'refused') return differs(atPort(claim.text, dns.port), dns.refusal ?? 'it starts');
      if (dns.refusal !== undefined) return `it does not start: ${dns.refusal}`;
      const bench = new Bench(api, dns);
      const expectsFailure = claim.kind === 'answers' && claim.rcode === 'SERVFAIL';
      if (expectsFailure && dns.log.includes('unsynced Kubernetes API')) return 'it has not reached the API server';
      if (!expectsFailure) await bench.ready();
      return await found(bench, claim);
    } finally {
      await dns.stop();
    }
  } finally {
    await api.stop();
  }
}

async function found(bench: Bench, claim: Exclude<Claim, { kind: 'refused' }>): Promise<string | undefined> {
  if (claim.kind === 'answers') return differs(claim.rcode, (await bench.ask(claim.name)).rcode);
  return claim.kind === 'kept' ? keeps(bench, claim.seconds) : denies(bench, claim.denied);
}

/** Queries a pod before it exists, publishes it, and queries again. A negative answer must then come from the cache. */
async function keeps(bench: Bench, seconds: number): Promise<string | undefined> {
  const start = Date.now();
  const first = await bench.ask(bench.name(MISSING));
  await bench.publish(MISSING);
  const second = await bench.ask(bench.name(MISSING));
  const said = `${first.rcode} ${second.rcode}`;
  if (seconds === 0) return differs('NXDOMAIN NOERROR', said);
  if (said !== 'NXDOMAIN NXDOMAIN' || first.ttl !== seconds) {
    return differs(`NXDOMAIN NXDOMAIN with ttl ${seconds}`, `${said} with ttl ${first.ttl}`);
  }
  // The TTL shows how long the answer is cached. Only for a short TTL does the test also wait until it expires.
  if (seconds > 5) return undefined;
  await bench.until('the pod to be found', async () => (await bench.ask(bench.name(MISSING))).rcode === 'NOERROR');
  const passed = (Date.now() - start) / 1000;
  return passed > seconds - 1 && passed < seconds + 2 ? undefined : differs(`${seconds} seconds`, `${passed} seconds`);
}

/**
 * Removes a pod until CoreDNS gives a negative answer, publishes it again, and queries again. A negative answer must
 * then come from the cache.
 */
async function denies(bench: Bench, denied: boolean): Promise<string | undefined> {
  await bench.publish('pod-0');
  const rcode = async () => (await bench.ask(bench.name('pod-0'))).rcode;
  if ((await rcode()) !== 'NOERROR') return 'the pod is not found';
  await bench.publish();
  await bench.until('the pod to be gone', async () => (await rcode()) === 'NXDOMAIN');
  await bench.publish('pod-0');
  return differs(denied ? 'NXDOMAIN' : 'NOERROR', await rcode());
}

function differs(expected: string, actual: string): string | undefined {
  return actual === expected ? undefined : `expected ${expected}, got ${actual}`;
}

/**
 * Starts CoreDNS with the Corefiles of every rule page about cluster DNS, and compares its behavior with the page's
 * claim.
 *
 * @param ids only these pages
 */
export async function provePages(run: Run, ids: readonly string[] = []): Promise<Part> {
  const all = trials().filter(({ id }) => ids.length === 0 || ids.includes(id));
  const failures: string[] = [];
  await atATime(all, async (trial) => {
    const difference = await prove(run, trial).catch((error: Error) => error.message);
    if (difference !== undefined) failures.push(`${trial.name}: ${difference}`);
  });
  const passed = all.length - failures.length;
  if (all.length === 0) failures.push(`there is no page ${ids.join(', ')}`);
  return {
    name: 'pages of rules',
    passed,
    failed: failures.length,
    detail: `${new Set(all.map(({ id }) => id)).size} pages`,
    failures,
  };
}

if (require.main === module) {
  const ids = process.argv.slice(2);
  comparisonTest('pages of rules', (run) => provePages(run, ids));
  if (ids.length === 0) comparisonTest('rules and starts', proveVariants);
}
