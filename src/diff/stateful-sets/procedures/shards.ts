import { whyClaimsAreDeleted } from './scaled-down';
import { PAUSED, SetCommands, type Transition } from './transition';
import { claimName, podName } from '../../../model/identity/names';
import { type Json, list } from '../../../model/values/json';
import type { DiffId } from '../../changes/catalogue';
import type { FieldChange } from '../../changes/change';
import { NO_TESTED_STEPS, type Obstacle, combinedWith } from '../../changes/obstacles';
import type { ManualSteps, Precondition, Step } from '../../changes/procedure';
import { isQuorum } from '../spec';

const RULE_ID = 'diff-replicas-down';
/** The pod template often lists the members, so it may change too. */
const MAY_ACCOMPANY = new Set<DiffId>(['diff-metadata', 'diff-template']);

/** Only the server knows where its data is, so the user supplies these commands as shell functions. */
const MOVE_DATA = 'move_data';
const IS_EMPTY = 'is_empty';
const HAS_ALL_COPIES = 'has_all_copies';

/**
 * Steps that remove pods with shards one at a time. A command that removes anything first repeats the checks that it
 * relies on, so it does nothing after an earlier step has failed or was skipped.
 */
export function fewerShards(transition: Transition, fieldChanges: readonly FieldChange[]): ManualSteps | Obstacle {
  if (!fieldChanges.some(({ ruleId }) => ruleId === RULE_ID)) return NO_TESTED_STEPS;
  const isTested = ({ ruleId, effect }: FieldChange): boolean =>
    ruleId === RULE_ID || (MAY_ACCOMPANY.has(ruleId) && effect !== 'hazard');
  const obstacle = whyClaimsAreDeleted(transition) ?? combinedWith(fieldChanges.filter((each) => !isTested(each)));
  if (obstacle) return obstacle;

  const commands = new SetCommands(transition);
  const removed = commands.ordinals.slice(transition.next.spec.replicas).toReversed();
  const writer = new ShardWriter(transition, commands);
  return {
    ruleIds: [RULE_ID],
    quoted: [],
    before: [PAUSED, ...writer.functions(), commands.ready, commands.retains('whenScaled')],
    steps: [
      ...removed.flatMap((ordinal) => [writer.moveData(ordinal), writer.removePod(ordinal)]),
      writer.apply(),
      ...writer.deleteClaims(removed),
    ],
    back: [writer.startAgain()],
  };
}

class ShardWriter {
  constructor(
    private readonly transition: Transition,
    private readonly commands: SetCommands,
  ) {}

  functions(): Precondition[] {
    const { next, images, members } = this.transition;
    const isMember = members !== undefined || isQuorum(next, images);
    const leaves = isMember ? ", and then removes the pod from the cluster's membership" : '';
    return [
      isDefined(
        MOVE_DATA,
        `takes the name of a pod, keeps new data away from it, moves its data to the pods that stay${leaves}`,
      ),
      isDefined(IS_EMPTY, 'takes the name of a pod, and exits with 0 only if the server keeps no data on it'),
      isDefined(HAS_ALL_COPIES, 'exits with 0 only if the running pods have all copies of every item'),
    ];
  }

  moveData(ordinal: number): Step {
    const pod = podName(this.transition.name, ordinal);
    return {
      what: `move the data of ${pod} to the pods that stay; repeat the check until the server has finished`,
      command: `${HAS_ALL_COPIES} && ${MOVE_DATA} ${pod}`,
      check: `${isSpare(pod)} && echo moved`,
      prints: 'moved',
    };
  }

  removePod(ordinal: number): Step {
    const { name, old } = this.transition;
    const pod = podName(name, ordinal);
    const size = ordinal - old.spec.ordinals.start;
    const scale = `kubectl scale statefulset ${this.commands.set} --current-replicas=${size + 1} --replicas=${size}`;
    return {
      what: `remove the pod ${pod}; its PVCs are kept`,
      command: `${isSpare(pod)} && ${scale}`,
      check: `${this.until('replicas', size)} && ${HAS_ALL_COPIES} && echo complete`,
      prints: 'complete',
    };
  }

  apply(): Step {
    const { next } = this.transition;
    // kubectl has no rollout status for OnDelete, under which an apply replaces no pod.
    const isOnDelete = next.spec.updateStrategy.type === 'OnDelete';
    const settled = isOnDelete ? this.until('readyReplicas', next.spec.replicas) : this.commands.untilRolledOut(next);
    return {
      what: 'apply the manifests',
      command: `${this.hasNewSize} && ${this.commands.apply}`,
      check: `${settled} && echo ready`,
      prints: 'ready',
    };
  }

  deleteClaims(removed: readonly number[]): Step[] {
    const { name, old } = this.transition;
    const { commands } = this;
    const claims = list(old.spec.volumeClaimTemplates).flatMap(({ metadata }: Json) =>
      removed.map((ordinal) => claimName(metadata.name, name, ordinal)),
    );
    if (claims.length === 0) return [];
    return [
      {
        what: `read your data through a client; if it is complete, delete the PVCs of the removed pods, which cannot be undone${commands.aboutProtection}`,
        command: `${this.hasNewSize} && ${HAS_ALL_COPIES} && ${commands.deletionOfClaims(claims)}`,
        check: `found=$(kubectl get pvc ${claims.join(' ')}${commands.at} --ignore-not-found -o name) && echo "\${found:-none}"`,
        prints: 'none',
      },
    ];
  }

  startAgain(): Step {
    const { name, old } = this.transition;
    return {
      what:
        'start the removed pods again, or apply the old manifests if you have applied the new ones; ' +
        `then undo what ${MOVE_DATA} has told the server, so that it uses these pods again`,
      command: `kubectl scale statefulset ${this.commands.set} --replicas=${old.spec.replicas}`,
      check: this.until('readyReplicas', old.spec.replicas),
      prints: `statefulset.apps/${name} condition met`,
    };
  }

  /** A command that fails unless the StatefulSet has been scaled down, and the removed pods are gone. */
  private get hasNewSize(): string {
    const { replicas } = this.transition.next.spec;
    const sizes = `kubectl get statefulset ${this.commands.set} -o jsonpath='{.spec.replicas}/{.status.replicas}'`;
    return `test "$(${sizes})" = ${replicas}/${replicas}`;
  }

  private until(field: string, count: number): string {
    return `kubectl wait statefulset/${this.commands.set} --for=jsonpath='{.status.${field}}'=${count} --timeout=10m`;
  }
}

function isDefined(name: string, purpose: string): Precondition {
  return {
    what: `you have defined a shell function ${name} that ${purpose}`,
    command: `command -v ${name}`,
    prints: name,
  };
}

/** A command that fails unless the server can do without a pod. */
function isSpare(pod: string): string {
  return `${IS_EMPTY} ${pod} && ${HAS_ALL_COPIES}`;
}
