import { startPlaced } from './placed';
import { parse } from '../../../src/model/corefile/parse';
import { DNS_RULES } from '../../../src/rules/dns';
import { judge } from '../../../src/rules/runner/run';
import { corefile, platforms } from '../../../test/model/corefile/corefiles';
import * as cases from '../../../test/model/corefile/plugin-cases';
import { CoreDns } from '../../harness/core-dns/core-dns';
import { StubApi } from '../../harness/core-dns/stub-api';
import { Run } from '../../harness/process/run';
import { atATime } from '../../linter/oracle/at-a-time';
import { Part } from '../../linter/oracle/tally';

type Outcome = 'does not start' | 'does not find the pod' | 'finds the pod';

/** A Corefile with its keys of coredns-custom, and what CoreDNS must do with them. */
interface Trial {
  readonly corefile: string;
  readonly custom?: Readonly<Record<string, string>>;
  readonly expected: Outcome;
  /** What the error of a CoreDNS that does not start must say. */
  readonly refusal?: RegExp;
  /** The Corefile that CoreDNS gets, if it is not the one that the rules get. */
  readonly started?: string;
}

const POD = 'db-0';
const NAME = `${POD}.db.prod.svc.cluster.local`;
/** The address with which the templates of the cases answer. */
const WRONG_ADDRESS = '192.0.2.1';
/** A repeated bind and a repeated tsig have errors of their own. */
const ONCE = /only be used once|already defined|after 'tsig'/;
const NO_ADDRESS = /not an IP address|failed to resolve/;
const IMPORT = 'import custom/*.override';
const PLUGINS = { ...cases.ONLY_ONCE, ...cases.REPEATABLE };

/** Every plugin alone, twice in the Corefile, and once more through an override. */
function pluginTrials(): Trial[] {
  return Object.entries(PLUGINS).flatMap(([plugin, line]): Trial[] => {
    const once = plugin === 'kubernetes' ? '' : line;
    const expected = plugin in cases.ONLY_ONCE ? 'does not start' : 'finds the pod';
    const custom = { 'a.override': `${line}\n` };
    return [
      { corefile: cases.besideKubernetes(once), expected: 'finds the pod' },
      { corefile: cases.besideKubernetes(`${once}\n${line}`), expected, refusal: ONCE },
      { corefile: cases.besideKubernetes(`${once}\n${IMPORT}`), custom, expected, refusal: ONCE },
    ];
  });
}

/** The same lines in the Corefile, and under the key of coredns-custom that would hold them. */
function lineTrials(lines: readonly string[], expected: Outcome): Trial[] {
  const importing = `${cases.besideKubernetes(IMPORT)}import custom/*.server\n`;
  return lines.flatMap((line): Trial[] => [
    { corefile: cases.besideKubernetes(line), expected },
    {
      corefile: importing,
      custom: line.startsWith('}') ? { 'a.server': `${line.slice(1)}\n}\n` } : { 'a.override': `${line}\n` },
      expected,
    },
  ]);
}

/** CoreDNS looks host names up at a closed port of this machine, so that no query leaves it. */
function upstreamTrials(upstreams: readonly string[], expected: Outcome): Trial[] {
  return upstreams.map((upstream) => ({
    corefile: cases.besideKubernetes(`forward . ${upstream}`),
    started: cases.besideKubernetes(`forward . ${upstream} {\nresolver 127.0.0.1:1\n}`),
    expected,
    refusal: NO_ADDRESS,
  }));
}

function trials(): Trial[] {
  return [
    ...pluginTrials(),
    ...lineTrials(cases.INTERCEPTING, 'does not find the pod'),
    ...lineTrials(cases.NOT_INTERCEPTING, 'finds the pod'),
    ...upstreamTrials([...cases.INVALID_UPSTREAMS, ...cases.NAMED_UPSTREAMS], 'does not start'),
    ...upstreamTrials(cases.VALID_UPSTREAMS, 'finds the pod'),
  ];
}

function predicted({ corefile: Corefile, custom = {} }: Trial): Outcome {
  const objects = Object.entries({ 'coredns': { Corefile }, 'coredns-custom': custom }).map(([name, data]) => ({
    ...{ apiVersion: 'v1', kind: 'ConfigMap' },
    ...{ metadata: { name }, data },
  }));
  const found = judge(objects, DNS_RULES, { minor: 28, clusterDomain: 'cluster.local' });
  if (found.length === 0) return 'finds the pod';
  const starts = found.every(({ finding }) => finding.ruleId === 'corefile-kubernetes-reached');
  return starts ? 'does not find the pod' : 'does not start';
}

async function observed(dns: CoreDns, { refusal }: Trial): Promise<string> {
  if (dns.refusal !== undefined) return refusal?.test(dns.refusal) ? 'does not start' : `says ${dns.refusal}`;
  // CoreDNS starts to serve only once it has read the pods from the API server, or after it has waited in vain.
  if (dns.log.includes('unsynced Kubernetes API')) return 'has not reached the API server';
  const { addresses } = await dns.resolver.ask(NAME);
  return addresses.some((address) => address !== WRONG_ADDRESS) ? 'finds the pod' : 'does not find the pod';
}

async function difference(run: Run, api: StubApi, trial: Trial): Promise<string | undefined> {
  const custom = Object.entries(trial.custom ?? {}).map(([key, text]) => [`custom/${key}`, text]);
  const files = {
    ...Object.fromEntries(custom),
    'Corefile': trial.started ?? trial.corefile,
    'resolv.conf': 'nameserver 127.0.0.1\n',
  };
  const dns = await startPlaced(run, files, api.url);
  const real = await observed(dns, trial)
    .catch((error: Error) => error.message)
    .finally(() => dns.stop());
  const ours = predicted(trial);
  if (real === trial.expected && ours === trial.expected) return undefined;
  return `${JSON.stringify([trial.corefile, trial.custom])}: CoreDNS ${real}; the rules say that it ${ours}, and the case that it ${trial.expected}`;
}

function pluginsWithoutCase(): string[] {
  const blocks = platforms.flatMap((platform) => parse(corefile(platform, 'cache')).blocks);
  const used = new Set(blocks.flatMap(({ directives }) => directives.map(({ name }) => name.text)));
  return [...used].filter((plugin) => !(plugin in PLUGINS));
}

/** Compares the rules with CoreDNS: which plugins may appear only once, and which keep kubernetes from answering. */
export async function provePluginBehaviour(run: Run): Promise<Part> {
  const api = await StubApi.start();
  api.publish([POD]);
  const all = trials();
  const differences: string[] = [];
  await atATime(all, async (trial) => {
    const found = await difference(run, api, trial);
    if (found !== undefined) differences.push(found);
  }).finally(() => api.stop());
  const failures = [
    ...pluginsWithoutCase().map((plugin) => `a platform uses ${plugin}, which has no case`),
    ...differences,
  ];
  return {
    name: 'behaviour of plugins',
    passed: all.length - differences.length,
    failed: failures.length,
    detail: `${Object.keys(PLUGINS).length} plugins`,
    failures,
  };
}
