import { Advice } from './advice';
import { CacheWait } from './chain';
import { WaitExplanation, ServiceWait } from './explain';
import { Platform } from './platform';

/** A summary of the cache delays before and after the change, in one sentence each. */
export interface Answer {
  readonly today: string;
  readonly afterwards: string;
}

function delayText({ seconds }: CacheWait): string {
  if (seconds === undefined) return 'after an unknown time';
  return seconds === 0 ? 'at once' : `up to ${seconds} s late`;
}

/** The longest of the delays. An unknown delay counts as the longest. */
function worst(waits: readonly CacheWait[]): CacheWait {
  return waits.reduce((most, each) =>
    most.seconds !== undefined && (each.seconds === undefined || each.seconds > most.seconds) ? each : most,
  );
}

/** Describes the worst-case delay before a member can be found through DNS. */
export function found({ services }: WaitExplanation): string {
  if (services.some((each) => each.negative.isIntercepted)) {
    return 'no peer is found at all, because another plugin answers in place of kubernetes';
  }
  const [negative, positive] = [
    worst(services.map((each) => each.negative)),
    worst(services.map((each) => each.positive)),
  ];
  const differs = services.some(
    (each) => delayText(each.negative) !== delayText(negative) || delayText(each.positive) !== delayText(positive),
  );
  const caveat = [negative, positive].every(({ exact, seconds }) => exact || seconds === undefined)
    ? ''
    : ', as far as the Corefiles show';
  const times =
    delayText(negative) === delayText(positive)
      ? `a peer that was looked up too early and one that restarted are both found ${delayText(negative)}`
      : `a peer that was looked up too early is found ${delayText(negative)}, one that restarted ${delayText(positive)}`;
  return `${times}${caveat}${differs ? ' (the worst of the Services; each is explained below)' : ''}`;
}

function isAtOnce({ negative, positive }: ServiceWait): boolean {
  return negative.seconds === 0 && positive.seconds === 0;
}

/** The end of a short answer on a platform with a cache that the Corefiles do not show. */
export function frontCacheClause(platform: Platform | undefined): string {
  return platform?.frontCache ? `; ${platform.frontCache.summary}` : '';
}

function afterwards({ kind, after, refusals, platform }: Advice): string {
  if (kind === 'refused') return `no change is written: ${refusals[0].message}`;
  const besides = frontCacheClause(platform);
  if (kind === 'nothing') {
    const remains = after !== undefined && !after.services.every(isAtOnce);
    return `the same: there is nothing to change${remains ? ' in this Corefile for these names; the remaining delay is explained below' : ''}${besides}`;
  }
  return `${after ? found(after) : 'a peer that was looked up too early is found sooner; provide the current Corefile to see by how much'}${besides}`;
}

export function answer(advice: Advice): Answer {
  const { before, platform } = advice;
  return {
    today: before ? found(before) : (platform.found ?? 'unknown without the current Corefile'),
    afterwards: afterwards(advice),
  };
}
