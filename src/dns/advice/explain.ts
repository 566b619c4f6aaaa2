import { CacheWait, wait } from './chain';
import { Readings } from './known-version';
import { memberName, searchedName, ServiceName, serviceText } from './service-name';
import { cachesAutopathAnswer } from '../../model/corefile/autopath';
import { Corefile } from '../../model/corefile/cst';
import { interceptions } from '../../model/corefile/interception';
import { parse } from '../../model/corefile/parse';
import { blocksServing } from '../../model/corefile/server-block';
import { zoneOf } from '../../model/corefile/zone';

/** How long the caches keep the members of one Service from finding each other. */
export interface ServiceWait {
  readonly service: ServiceName;
  /** How long a cached NXDOMAIN hides a pod that was looked up before it existed. */
  readonly negative: CacheWait;
  /** How long the old IP address of a restarted pod is still returned. */
  readonly positive: CacheWait;
}

/** The cache delays of several Services, as data and as sentences. */
export interface WaitExplanation {
  readonly services: readonly ServiceWait[];
  /** Describes the delays. Services with identical results share their sentences. */
  readonly sentences: readonly string[];
}

const NAMED = 3;

function describeWait({ seconds, exact, because }: CacheWait, subject: string, stays: string, gone: string): string {
  if (seconds === undefined) return `how long ${subject} ${stays} is unknown, because ${because}`;
  const caveat = exact ? '' : ', as far as the Corefile shows';
  if (seconds === 0) return `${subject} ${gone}${caveat}, because ${because}`;
  return `${subject} ${stays} for up to ${seconds} s${caveat}, because ${because}`;
}

export function negativeSentence(negative: CacheWait): string {
  return describeWait(
    negative,
    'a peer looked up too early',
    'stays invisible',
    'is found as soon as CoreDNS learns of it',
  );
}

export function positiveSentence(positive: CacheWait): string {
  return describeWait(
    positive,
    'the address of a restarted member',
    'is still returned',
    'is no longer returned once CoreDNS learns of the new one',
  );
}

function servicesPrefix(waits: readonly ServiceWait[], alone: boolean): string {
  if (alone) return '';
  const names = waits
    .slice(0, NAMED)
    .map(({ service }) => serviceText(service))
    .join(', ');
  return waits.length > NAMED ? `${names} and ${waits.length - NAMED} more: ` : `${names}: `;
}

/** How long a member's old IP address is returned, for its full or its short name, whichever takes longer. */
export function positiveWait(coreDns: Corefile, front: Corefile | undefined, service: ServiceName): CacheWait {
  const own = wait(coreDns, front, memberName(service), 'success');
  if (own.seconds === undefined || !cachesAutopathAnswer(coreDns, searchedName(service))) return own;
  const searched = wait(coreDns, front, searchedName(service), 'success');
  if (searched.seconds !== undefined && searched.seconds <= own.seconds) return own;
  const { version } = coreDns.reading;
  const because = `autopath${version ? '' : ' in CoreDNS before 1.14.7'} causes the answer for <pod>.<service>.<namespace> to be cached under the first name in the client's search list`;
  return {
    ...searched,
    exact: searched.exact && version !== undefined,
    because: `${because}; ${searched.because}`,
    ofShortName: true,
  };
}

/** The result for a Service whose names never reach the kubernetes plugin; undefined for all others. */
function interceptedWait(coreDns: Corefile, service: ServiceName): CacheWait | undefined {
  const zone = zoneOf(`svc.${service.domain}`);
  const blocks = blocksServing(coreDns, zoneOf(memberName(service)));
  const [first] = blocks.flatMap((block) => interceptions(block, zone));
  if (first === undefined) return undefined;
  const because = `line ${first.directive.name.line}: ${first.message}; ${first.fix}`;
  return { seconds: undefined, exact: true, because, isIntercepted: true };
}

/** Computes and describes the cache delays that the Corefiles cause for the given Services. */
export function explain(
  corefile: string,
  nodeLocal: string | undefined,
  services: readonly ServiceName[],
  readings?: Readings,
): WaitExplanation {
  const [coreDns, front] = [
    parse(corefile, readings?.coreDns),
    nodeLocal === undefined ? undefined : parse(nodeLocal, readings?.nodeLocal),
  ];
  const waits = services.map((service) => {
    const never = interceptedWait(coreDns, service);
    return {
      service,
      negative: never ?? wait(coreDns, front, memberName(service), 'denial'),
      positive: never ?? positiveWait(coreDns, front, service),
    };
  });
  const groups = new Map<string, ServiceWait[]>();
  for (const each of waits) {
    const sentences = JSON.stringify([negativeSentence(each.negative), positiveSentence(each.positive)]);
    const group = groups.get(sentences);
    if (group) group.push(each);
    else groups.set(sentences, [each]);
  }
  const sentences = [...groups.values()].flatMap((group) => {
    const prefix = servicesPrefix(group, groups.size === 1);
    if (group[0].negative.isIntercepted) return [prefix + group[0].negative.because];
    return [prefix + negativeSentence(group[0].negative), prefix + positiveSentence(group[0].positive)];
  });
  return { services: waits, sentences };
}
