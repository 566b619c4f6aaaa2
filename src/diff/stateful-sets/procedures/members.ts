import { PAUSED, SetCommands, type Transition } from './transition';
import type { Joiner, MemberSteps, SettingPatterns } from '../../../facts/upgrades/upgrades';
import { claimName, podName } from '../../../model/identity/names';
import { shellWord } from '../../../model/identity/shell-word';
import { commandLine } from '../../../model/objects/containers/container-inputs';
import type { Json } from '../../../model/values/json';
import type { DiffId } from '../../changes/catalogue';
import type { FieldChange } from '../../changes/change';
import { isSame } from '../../changes/differences';
import { type Obstacle, combinedWith } from '../../changes/obstacles';
import type { Step, ManualSteps } from '../../changes/procedure';
import type { ComparedContainer } from '../../data/compared-container';

/** Changes that may accompany the scaling. The pod template often lists the members, so it may change too. */
const MAY_ACCOMPANY = new Set<DiffId>(['diff-metadata', 'diff-template']);
/** No procedure is written for more members: quorums are not larger than this, and each member adds several steps. */
const MOST_MEMBERS = 15;

const UNKNOWN_COMMANDS: Obstacle = {
  because:
    'members must be added or removed with the commands of the server itself, which diff does not know for this ' +
    'configuration; follow the manual of the server, one member at a time',
};

/**
 * Steps that add or remove members one at a time, with the server's own commands. To roll back, the user follows the
 * procedure for the opposite change.
 */
export function changedMembers(transition: Transition, fieldChanges: readonly FieldChange[]): ManualSteps | Obstacle {
  const { old, next, members, newMembers } = transition;
  if (!members || !newMembers) return UNKNOWN_COMMANDS;
  if (Math.max(old.spec.replicas, next.spec.replicas) > MOST_MEMBERS) {
    return { because: `they are written for at most ${MOST_MEMBERS} members` };
  }
  const steps = members.membership.steps?.find(
    (each) => members.container.meets(each) && newMembers.container.meets(each),
  );
  const ruleId = next.spec.replicas > old.spec.replicas ? 'diff-replicas-up' : 'diff-replicas-down';
  const isPlain = [old, next].every(
    ({ spec }) => spec.updateStrategy.type === 'RollingUpdate' && !spec.updateStrategy.rollingUpdate?.partition,
  );
  if (!steps) return UNKNOWN_COMMANDS;
  if (!isPlain) return { because: 'they need the update strategy RollingUpdate, without a partition' };
  const isTested = (change: FieldChange): boolean =>
    change.ruleId === ruleId || (MAY_ACCOMPANY.has(change.ruleId) && change.effect !== 'hazard');
  const combined = combinedWith(fieldChanges.filter((change) => !isTested(change)));
  if (combined) return combined;
  const writer = new MemberWriter(transition, steps, members.container, newMembers.container);
  const manualSteps = ruleId === 'diff-replicas-up' ? writer.grow() : writer.shrink();
  return writer.isComplete ? { ruleIds: [ruleId], ...manualSteps, back: [], quoted: writer.quoted } : UNKNOWN_COMMANDS;
}

class MemberWriter {
  /** False once a step has needed a setting that cannot be put into a command. */
  isComplete = true;
  readonly quoted: string[] = [];
  private readonly commands: SetCommands;

  constructor(
    private readonly transition: Transition,
    private readonly server: MemberSteps,
    private readonly old: ComparedContainer,
    private readonly next: ComparedContainer,
  ) {
    this.commands = new SetCommands(transition);
  }

  shrink(): Pick<ManualSteps, 'before' | 'steps'> {
    const {
      transition: { old, next },
      commands,
    } = this;
    const steps: Step[] = [];
    for (let size = old.spec.replicas - 1; size >= next.spec.replicas; size--) {
      const member = this.member(this.old, size, size);
      steps.push(...this.server.leave(member), {
        what: `remove the pod ${member.pod}`,
        command: this.scale(size),
        ...this.counts('replicas', size),
      });
      steps.push(...(this.server.left?.(member) ?? []));
    }
    return {
      before: [PAUSED, commands.ready],
      steps: [...steps, { what: 'apply the manifests', command: commands.apply, ...this.rolledOut }],
    };
  }

  grow(): Pick<ManualSteps, 'before' | 'steps'> {
    const {
      transition: { name, old, next },
      commands,
      server,
    } = this;
    const steps: Step[] = [];
    const claims: string[] = [];
    for (let size = old.spec.replicas + 1; size <= next.spec.replicas; size++) {
      const member = this.member(this.next, size - 1, size);
      claims.push(
        ...old.spec.volumeClaimTemplates.map(({ metadata }: Json) => claimName(metadata.name, name, member.ordinal)),
      );
      steps.push(...(server.announce?.(member) ?? []), this.start(member), ...(server.join?.(member) ?? []));
    }
    const unused = {
      what: 'the new pods have no PVCs yet; delete any PVCs left by removed members, because those members cannot rejoin',
      command: `found=$(kubectl get pvc ${claims.join(' ')}${commands.at} --ignore-not-found -o name) && echo "\${found:-none}"`,
      prints: 'none',
    };
    const ready = this.counts('readyReplicas', next.spec.replicas).check;
    const release = `kubectl patch statefulset ${commands.set} -p '{"spec":{"updateStrategy":{"rollingUpdate":{"partition":0}}}}'`;
    const apply = {
      what: 'once all pods are ready, roll the new manifests out to all of them',
      command: [ready, commands.apply, ...(server.startWith ? [release] : [])].join(' && '),
      ...this.rolledOut,
    };
    return { before: [PAUSED, commands.ready, ...(claims.length > 0 ? [unused] : [])], steps: [...steps, apply] };
  }

  /**
   * The step that starts a new pod. If the pod needs special settings, a partition keeps them from the running pods.
   */
  private start(member: Joiner): Step {
    const step = {
      what: `start ${member.pod}; no other pod restarts`,
      command: this.scale(member.size),
      ...this.counts('replicas', member.size),
    };
    if (!this.server.startWith) return step;
    const patch = [
      { op: 'add', path: '/spec/replicas', value: member.size },
      { op: 'add', path: '/spec/updateStrategy/rollingUpdate', value: { partition: member.size - 1 } },
      ...this.server.startWith(member).map(([names, value]) => this.replacement(names, value)),
    ];
    return {
      ...step,
      command: `kubectl patch statefulset ${this.commands.set} --type json -p ${shellWord(JSON.stringify(patch))}`,
    };
  }

  /** A JSON Patch operation that replaces a setting, which must be a separate argument or environment variable. */
  private replacement(names: SettingPatterns, value: string): object {
    const setting = this.old.writtenValuesOf(names).at(0);
    const path = `/${setting?.origin.join('/')}`;
    const word = commandLine(this.old.holder).find((each) => isSame(each.path, setting?.origin))?.word;
    if (setting && word?.startsWith(`${setting.name}=`)) {
      return { op: 'replace', path, value: `${setting.name}=${value}` };
    }
    const isOwnVariable =
      setting?.form === 'variable' && setting.origin.at(-2) === 'env' && !setting.name.endsWith('_FILE');
    this.isComplete &&= isOwnVariable;
    return { op: 'replace', path, value: { name: setting?.name, value } };
  }

  private member(container: ComparedContainer, index: number, size: number): Joiner {
    const {
      transition: { name, old },
      commands,
    } = this;
    const ordinal = old.spec.ordinals.start + index;
    this.quoted.push(this.old.name);
    const setting = (names: SettingPatterns) => {
      const [first, ...more] = container.inPod(ordinal).ownValuesOf(names);
      this.isComplete &&=
        first !== undefined &&
        more.length === 0 &&
        !first.secret &&
        !first.unknown &&
        shellWord(first.value) === first.value;
      this.quoted.push(first?.value ?? '');
      return first?.value ?? '';
    };
    return {
      pod: podName(name, ordinal),
      ordinal,
      size,
      setting,
      exec: `kubectl exec ${commands.pods[0]}${commands.at} -c ${shellWord(this.old.name)} --`,
    };
  }

  private scale(replicas: number): string {
    return `kubectl scale statefulset ${this.commands.set} --replicas=${replicas}`;
  }

  private counts(field: string, count: number): Pick<Step, 'check' | 'prints'> {
    return {
      check: `kubectl wait statefulset/${this.commands.set} --for=jsonpath='{.status.${field}}'=${count} --timeout=10m`,
      prints: `statefulset.apps/${this.transition.name} condition met`,
    };
  }

  private get rolledOut(): Pick<Step, 'check' | 'prints'> {
    return { check: `kubectl rollout status statefulset/${this.commands.set} && echo ready`, prints: 'ready' };
  }
}
