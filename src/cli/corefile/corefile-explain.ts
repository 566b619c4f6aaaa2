import { CorefileInput, CorefileOptions, readInput, situation } from './input';
import { Advice, AdviceRefusal } from '../../dns/advice/advice';
import { advise } from '../../dns/advice/advise';
import { Answer, answer, found, frontCacheClause } from '../../dns/advice/answer';
import { bundledCoreDns } from '../../dns/advice/bundled-coredns';
import { explain, WaitExplanation } from '../../dns/advice/explain';
import { frontCacheSentences } from '../../dns/advice/front-cache';
import { textRefusals, versionRefusals } from '../../dns/advice/input-refusals';
import { readings } from '../../dns/advice/known-version';
import {
  bundleNotes,
  domainNotes,
  foreignNotes,
  nodeCacheNotes,
  platformNotes,
  probeNotes,
  templateNotes,
} from '../../dns/advice/notes';
import { NODE_LOCAL_PLATFORM, Platform } from '../../dns/advice/platform';
import { liveSentences } from '../../dns/advice/reload';
import { kubernetesMinor, versionText } from '../../dns/advice/version';
import { parse } from '../../model/corefile/parse';
import { json } from '../../text/printable';
import { Exit, FILE_FIX, needsFile, refusalLine, report, Terminal, UnusableInput } from '../process/output';

export interface ExplainOptions extends CorefileOptions {
  readonly json?: boolean;
}

/** A stand-in if the user names no Service: any name in the cluster domain that no narrower server block handles. */
const ANY = { service: 'any', namespace: 'default' };
const CLIENTS =
  'these times do not include the caches of clients; for example, ' +
  'the JVM caches a negative answer for 10 s by default (networkaddress.cache.negative.ttl)';
const CUSTOMISED =
  'kubeadm 1.32 and later writes a Corefile that disables both caches for the cluster domain, ' +
  'but an upgrade keeps a customised Corefile, so only your Corefile shows what applies';
const NOTHING_READ: WaitExplanation = { services: [], sentences: [] };

/** The result of analyzing a Corefile. */
interface Explained {
  /** The short summary; undefined if the Corefile could not be analyzed. */
  readonly answer?: Answer;
  readonly today: WaitExplanation;
  readonly advice?: Advice;
  readonly refusals: readonly AdviceRefusal[];
  readonly notes: readonly string[];
}

/** Notes on the CoreDNS that comes with a Kubernetes version. They are only hints: the actual Corefile decides. */
function versionNotes(platform: Platform | undefined, kubernetesVersion: string | undefined): string[] {
  const minor = kubernetesVersion === undefined ? undefined : kubernetesMinor(kubernetesVersion);
  if (!platform?.bundle || minor === undefined) return [];
  const bundled = bundledCoreDns(platform.bundle, minor);
  const comes = bundled
    ? [`on this platform, Kubernetes 1.${minor} comes with CoreDNS ${versionText(bundled)} or later`]
    : [];
  return platform.bundle === 'kubeadm' && minor >= 32 ? [...comes, CUSTOMISED] : comes;
}

/** A message that names the options that are still needed to suggest a change. */
function further({ platform, services }: CorefileInput): string {
  const missing = [
    ...(platform ? [] : ['--platform <name>']),
    ...(services.length > 0 ? [] : ['--for <service>.<namespace>']),
  ];
  return `unknown; pass ${missing.join(' and ')} to see the possible changes`;
}

/** Explains only the Corefile, if no platform or Service is given. No wait times are computed for a rejected one. */
function read(input: CorefileInput, options: ExplainOptions): Explained {
  const { current, nodeLocal, services, domain, domainStated, platform } = input;
  const {
    corednsVersion: coreDnsVersion,
    nodeLocalCorednsVersion: nodeLocalCoreDnsVersion,
    kubernetesVersion,
  } = options;
  const versions = { coreDnsVersion, nodeLocalCoreDnsVersion };
  const reading = readings({ ...versions, kubernetesVersion, platform }, domain);
  const [file, front] = [
    current && parse(current.corefile, reading.coreDns),
    nodeLocal && parse(nodeLocal.corefile, reading.nodeLocal),
  ];
  const refusals = [
    ...versionRefusals(versions, file, front, platform?.id === NODE_LOCAL_PLATFORM),
    ...textRefusals(file, front),
  ];
  const fronts = nodeLocal?.corefile ?? (options.nodeLocalDns === false ? undefined : platform?.nodeCache);
  const asked = services.length > 0 ? services : [{ ...ANY, domain }];
  const today = refusals.length > 0 || !current ? NOTHING_READ : explain(current.corefile, fronts, asked, reading);
  const ofPlatform = platform
    ? [
        ...nodeCacheNotes({ platform, nodeLocal, withoutNodeLocal: options.nodeLocalDns === false }),
        ...probeNotes(platform, file),
        ...bundleNotes({ coreDnsVersion, kubernetesVersion, platform }, file),
        ...frontCacheSentences(platform.frontCache),
        platform.because,
        ...platformNotes({ platform, nodeLocal, withoutNodeLocal: options.nodeLocalDns === false }),
      ]
    : [];
  return {
    ...(refusals.length === 0 && {
      answer: {
        today: current
          ? found(today) + frontCacheClause(platform)
          : (platform?.found ?? 'unknown without the current Corefile'),
        afterwards: further(input),
      },
    }),
    today,
    refusals,
    notes: [
      ...(domainStated ? [] : domainNotes(file, domain)),
      ...templateNotes(file, domain),
      ...foreignNotes(file, front),
      ...ofPlatform,
    ],
  };
}

function explainInput(input: CorefileInput, options: ExplainOptions): Explained {
  const asked = input.services.length > 0 ? situation(input, options) : undefined;
  if (!asked) return read(input, options);
  const advice = advise(asked);
  needsFile(input, advice);
  const isExplained = advice.kind !== 'refused' || advice.before !== undefined;
  return {
    ...(isExplained && { answer: answer(advice) }),
    today: advice.before ?? NOTHING_READ,
    advice,
    refusals: advice.refusals,
    notes: advice.notes,
  };
}

/** Runs `corefile explain`, which shows how DNS caching delays peer discovery and what would help. */
export async function corefileExplain(
  terminal: Terminal,
  path: string | undefined,
  options: ExplainOptions,
): Promise<Exit> {
  const input = await readInput(terminal, path, options);
  if (!input.current && !input.platform) throw new UnusableInput('FILE', 'there is nothing to explain', FILE_FIX);
  const {
    answer: short,
    today: { services, sentences },
    advice,
    refusals,
    ...explained
  } = explainInput(input, options);
  const { reasons = [], costs = [] } = advice ?? {};
  const then = advice && advice.kind !== 'nothing' ? (advice.after?.sentences ?? []) : [];
  const notes = [...versionNotes(input.platform, options.kubernetesVersion), ...explained.notes, CLIENTS];
  const unknown = services.some(
    ({ negative, positive }) => negative.seconds === undefined || positive.seconds === undefined,
  );
  if (options.json) {
    const live =
      refusals.length > 0 ? [] : liveSentences(input.current && parse(input.current.corefile), input.platform?.live);
    // The fields of a JSON report stay. `dangers` is empty, because a dangerous change is refused.
    terminal.out(
      `${json({ domain: input.domain, answer: short, services, sentences, afterwards: then, advice: advice?.kind, dangers: [], reasons, costs, refusals, live, notes })}\n`,
    );
  } else {
    terminal.out(
      [
        ...(short ? [report('today', [short.today]), report('after the change', [short.afterwards])] : []),
        report('refused', refusals.map(refusalLine)),
        report('why', sentences),
        report('then', then),
        report('approach', reasons),
        report('cost', costs),
        report('note', notes),
      ].join(''),
    );
  }
  return refusals.length > 0 || (!advice && unknown) ? Exit.REFUSED : Exit.DONE;
}
