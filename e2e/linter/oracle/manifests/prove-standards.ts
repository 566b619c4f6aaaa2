import { isDeepStrictEqual } from 'util';
import { ensureAccount } from './ensure';
import { madeByController } from './fields/made-by-controller';
import { withChanges } from './fields/mutants';
import { shapes, strictSet } from './fields/pod-shapes';
import { randomOf, some } from './fields/random';
import { Relation } from './fields/relations';
import { refusalOf } from './fields/verdicts';
import { Version } from './versions';
import { psaBaseline } from '../../../../src/rules/pod/psa-baseline';
import { psaRestricted } from '../../../../src/rules/pod/psa-restricted';
import { judge } from '../../../../src/rules/runner/run';
import { ControlPlane } from '../../../harness/control-plane/control-plane';
import { KubernetesObject } from '../../../harness/control-plane/resource-paths';
import { atATime } from '../at-a-time';
import { Progress } from '../progress';
import { Part, Tally } from '../tally';

const IN_FLIGHT = 16;
const LEVELS = ['baseline', 'restricted'];
/**
 * The versions before and after each change to a Pod Security check, and versions that are newer than the API server.
 */
const PINNED = [
  undefined,
  'latest',
  ...[0, 7, 8, 18, 19, 21, 22, 23, 24, 25, 26, 27, 28, 29, 30, 31, 32, 33, 34, 35, 36, 37, 38, 99].map(
    (minor) => `v1.${minor}`,
  ),
];

/** A namespace that enforces a Pod Security level, optionally pinned to a version. */
export function namespaceOf(level: string, version: string | undefined): KubernetesObject {
  const label = 'pod-security.kubernetes.io/enforce';
  const name = `${level}-${(version ?? 'unsaid').replace('.', '-')}`;
  return {
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: { name, labels: { [label]: level, ...(version && { [`${label}-version`]: version }) } },
  } as KubernetesObject;
}

/** The violations in an API server's error or in a finding, without the details in parentheses. */
export function reasonsIn(text: string): string[] {
  const named =
    /violates PodSecurity "[^"]*": (.*)$/.exec(text)?.[1] ??
    /the pod template violates: (.*); the StatefulSet is accepted/.exec(text)?.[1];
  return (named ?? '')
    .split(/ \([^()]*\)(?:[,;] |$)/)
    .filter((part) => part !== '')
    .map((reason) => reason.replace('profiles', 'profile'))
    .sort();
}

interface Case {
  readonly namespace: KubernetesObject;
  readonly shape: Relation;
}

/** Each pod variant in every namespace, and `count` pairs of values in a random namespace each. */
export function casesOf(count: number, seed: number): Case[] {
  const random = randomOf(seed);
  const namespaces = LEVELS.flatMap((level) => PINNED.map((version) => namespaceOf(level, version)));
  const { alone, together } = shapes();
  return [
    ...namespaces.flatMap((namespace) => alone.map((shape) => ({ namespace, shape }))),
    ...some(together, count, random).map((shape) => ({ namespace: namespaces[random(namespaces.length)], shape })),
  ];
}

/**
 * Sends many pod variants to namespaces that enforce a Pod Security level, and compares the API server's violations
 * with those of the rules.
 */
export async function proveStandards(version: Version, cases: readonly Case[]): Promise<Part> {
  const name = `standards, Kubernetes ${version}`;
  const plane = await ControlPlane.start({ version });
  const failures: string[] = [];
  const kinds = new Tally();
  const seen = new Set<string>();
  const progress = new Progress(name, cases.length);
  try {
    for (const namespace of new Map(cases.map((each) => [each.namespace.metadata.name, each.namespace])).values()) {
      await plane.client.create(namespace);
      await ensureAccount(plane.client, namespace.metadata.name);
    }
    await atATime(
      cases,
      async ({ namespace, shape }) => {
        const {
          what,
          objects: [set],
        } = withChanges([strictSet(namespace.metadata.name)], 0, shape.changes);
        const said = await refusalOf(plane.client, madeByController(set).at(-1)!);
        const ofStandard = said === undefined || said.includes('violates PodSecurity');
        kinds.add(said === undefined ? 'taken' : ofStandard ? 'forbidden' : 'refused by other rules');
        const found = judge([namespace, set], [psaBaseline, psaRestricted], {
          minor: Number(version.split('.')[1]),
          clusterDomain: 'cluster.local',
        });
        const [ours, theirs] = [reasonsIn(found[0]?.finding.message ?? ''), reasonsIn(said ?? '')];
        for (const reason of theirs) seen.add(reason);
        if (ofStandard && !isDeepStrictEqual(ours, theirs)) {
          failures.push(
            `${namespace.metadata.name}: ${what}: the rule says ${ours.join(', ') || 'nothing'}, and the server ${said ?? 'nothing'}`,
          );
        }
        progress.step();
      },
      IN_FLIGHT,
    );
  } finally {
    await plane.stop();
  }
  return {
    name,
    passed: cases.length - failures.length,
    failed: failures.length,
    detail: `${kinds}; ${seen.size} reasons`,
    failures,
  };
}
