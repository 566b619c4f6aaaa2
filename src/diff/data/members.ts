import { ComparedContainer } from './compared-container';
import { releaseIn } from './release';
import { NO_SERVER_PROGRAM } from '../../facts/helpers';
import type { Membership } from '../../facts/upgrades/upgrades';
import { tolerated } from '../../model/identity/quorum';
import { PodView } from '../../model/objects/pod-view';
import type { SetView } from '../../model/objects/set-view';
import { append } from '../../model/values/collections';
import { upToThree } from '../../model/values/up-to-three';

/** A container whose server keeps a list of its cluster's members. */
export interface ServerWithMembers {
  readonly container: ComparedContainer;
  readonly membership: Membership;
}

/** @param other the same StatefulSet on the other side of the comparison */
export function membersOf(set: SetView, other: SetView): ServerWithMembers | undefined {
  const pod = new PodView(set, other);
  for (const holder of pod.containers.filter(({ init }) => !init)) {
    const known = releaseIn(pod, holder)?.upgrades.membership;
    if (known === undefined) continue;
    const container = new ComparedContainer(pod, holder);
    const membership = known.find((each) => container.meets(each));
    if (membership && !NO_SERVER_PROGRAM.test(container.commandLine)) return { container, membership };
  }
  return undefined;
}

/** Whether the settings show that the servers do not form a quorum, such as NATS without JetStream. */
export function isOutsideQuorum(set: SetView, other: SetView): boolean {
  const pod = new PodView(set, other);
  return (
    !set.quorum &&
    pod.containers
      .filter(({ init }) => !init)
      .every((holder) => {
        const release = releaseIn(pod, holder);
        const known = release?.upgrades.membership;
        if (known === undefined) return release?.software.decides !== 'majority';
        const container = new ComparedContainer(pod, holder);
        const isExcluded = known.some(({ unless }) => !container.meets({ unless }));
        return !known.some((each) => container.meets(each)) && (isExcluded || container.unread.length === 0);
      })
  );
}

/** Explains why added pods do not join the server's cluster; undefined if they join by themselves. */
export function whyNotJoining({ container, membership: { grows, joins } }: ServerWithMembers): string | undefined {
  return [container, ...container.neighbours].some(({ text }) => joins?.test(text)) ? undefined : grows;
}

/**
 * Finds StatefulSets that share a quorum and lose it by restarting together: each waits only for its own pods.
 *
 * @param downAtOnce how many pods of each StatefulSet restart together
 * @returns a message for the first restarting StatefulSet of each such quorum
 */
export function restartingTogether(
  sets: readonly SetView[],
  downAtOnce: ReadonlyMap<SetView, number>,
): Map<SetView, string> {
  const found = new Map<SetView, string>();
  // If every StatefulSet keeps a majority of its own pods, a quorum that they share keeps its majority too.
  if (downAtOnce.size < 2 || [...downAtOnce].every(([set, down]) => down <= tolerated(set.replicas))) return found;
  for (const quorum of quorumsOf(sets)) {
    const restarting = quorum.filter((set) => downAtOnce.has(set));
    const down = restarting.reduce((sum, set) => sum + downAtOnce.get(set)!, 0);
    const voters = quorum.reduce((sum, set) => sum + set.replicas, 0);
    if (restarting.length < 2 || voters < 3 || down <= tolerated(voters)) continue;
    const names = upToThree(
      restarting,
      () => true,
      ({ name }) => name,
    );
    found.set(
      restarting[0],
      `the StatefulSets ${names} form one quorum and restart at the same time, ` +
        `so ${down} of ${voters} members are down and the quorum is lost; update one StatefulSet at a time`,
    );
  }
  return found;
}

/** Groups the StatefulSets that share a Service or name each other in their member lists. */
function quorumsOf(sets: readonly SetView[]): SetView[][] {
  const linksOfSet = new Map(sets.map((set) => [set, linksOf(set)]));
  const setsOfLink = new Map<string, SetView[]>();
  for (const [set, links] of linksOfSet) for (const link of links) append(setsOfLink, link, set);
  return sets.map((first) => {
    const quorum = new Set([first]);
    for (const set of quorum) {
      for (const link of linksOfSet.get(set)!) {
        setsOfLink.get(link)?.forEach((linked) => quorum.add(linked));
        setsOfLink.delete(link);
      }
    }
    return [...quorum];
  });
}

function linksOf(set: SetView): string[] {
  const members = membersOf(set, set);
  const voters = members?.membership.voters;
  if (!voters && !set.quorum) return [];
  const listed = voters
    ? members.container
        .preparedValuesOf(voters)
        .flatMap(({ value }) => value.match(/(?<![\w.-])[a-z][a-z0-9-]*/g) ?? [])
    : [];
  const rendered = listed
    .flatMap((host) => [host, host.replace(/-\d+$/, '')])
    .filter((name) => set.all.find('StatefulSet', set.namespace, name) ?? set.all.find('Service', set.namespace, name));
  const cluster = members?.membership.name && members.container.preparedValuesOf(members.membership.name)[0]?.value;
  // A shared cluster name also links StatefulSets, except single servers named `rs0`, the name that tutorials use.
  const isNamed = cluster !== undefined && (cluster !== 'rs0' || set.replicas > 1 || set.name.includes('arbiter'));
  return [set.name, set.serviceName ?? set.name, ...rendered, ...(isNamed ? [''] : [])].map((name) =>
    [set.namespace, members?.container.release?.software.id, cluster, name].join('/'),
  );
}
