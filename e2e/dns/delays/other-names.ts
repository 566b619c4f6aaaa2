import { StubUpstream } from './stub-upstream';
import { Resolver } from '../../harness/core-dns/resolver';
import { pause } from '../../harness/process/wait';

/** Which answers for names that the fix does not target are still cached a little over a second later. */
export interface OtherNames {
  /** The address of a pod of another Service. */
  readonly otherService: boolean;
  /** The negative answer for a missing pod of another Service. */
  readonly otherDenial: boolean;
  /** An address outside of the cluster. */
  readonly outside: boolean;
  /** The negative answer for a missing name outside the cluster. */
  readonly outsideDenial: boolean;
}

export const ALL_KEPT: OtherNames = { otherService: true, otherDenial: true, outside: true, outsideDenial: true };

const LATER = 1300;

export interface Names {
  /** The name of a pod of another Service, which runs. */
  readonly pod: string;
  /** The name that its next pod would have. */
  readonly noPod: string;
}

/**
 * Queries each name twice, a little over a second apart. A cluster name was cached if its TTL has decreased, and an
 * external name if the upstream server was queried only once.
 *
 * @param id makes the external names unique to this caller
 */
export async function otherNames(
  resolver: Resolver,
  upstream: StubUpstream,
  { pod, noPod }: Names,
  id: string,
): Promise<OtherNames> {
  const [outside, missing] = [`${id}.example`, `missing-${id}.example`];
  const names = [pod, noPod, outside, missing];
  const ask = () => Promise.all(names.map((name) => resolver.ask(name)));
  const first = await ask();
  const rcodes = first.map(({ rcode }) => rcode).join();
  if (rcodes !== 'NOERROR,NXDOMAIN,NOERROR,NXDOMAIN') throw new Error(`${names.join()} are answered with ${rcodes}`);
  await pause(LATER);
  const second = await ask();
  const wentDown = (at: number) => second[at].ttl! < first[at].ttl!;
  return {
    otherService: wentDown(0),
    otherDenial: wentDown(1),
    outside: upstream.queries(outside) === 1,
    outsideDenial: upstream.queries(missing) === 1,
  };
}

/** Describes for the table which answers are no longer cached. */
export function otherNamesText(kept: OtherNames): string {
  const words: Record<keyof OtherNames, string> = {
    otherService: 'other Services',
    otherDenial: 'their denials',
    outside: 'outside',
    outsideDenial: 'outside denials',
  };
  const not = (Object.keys(words) as (keyof OtherNames)[]).filter((each) => !kept[each]);
  return not.length === 0 ? 'kept' : `not kept: ${not.map((each) => words[each]).join(', ')}`;
}
