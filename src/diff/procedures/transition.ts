import type { Precondition, Step } from './procedure';
import { quoted } from './shell';
import { claimName, podName } from '../../model/identity/names';
import { namespaceOf } from '../../model/objects/object-set';
import { TRACKING } from '../../model/values/argo-cd-tracking';
import { list, map } from '../../model/values/json';
import type { Json } from '../../rules/rule';
import type { SetChange } from '../set-changes';

/** A StatefulSet before and after a change that needs manual steps. */
export interface Transition extends Pick<SetChange, 'members' | 'newMembers'> {
  readonly namespace: string;
  readonly name: string;
  /**
   * The file that holds the new set.
   *
   * @default - none is known: the commands say NEW
   */
  readonly file?: string;
  /** With its defaults. */
  readonly old: Json;
  /** As an apply makes it of the old one, with its defaults. */
  readonly next: Json;
  /** As it is declared, without what an apply leaves of the old one. */
  readonly declared: Json;
  /** The size of a member's PVC, by its name. With `growTo`, it differs from that of the template. */
  readonly oldClaimSize: (claim: string) => unknown;
  readonly newClaimSize: (claim: string) => unknown;
  readonly minor: number;
}

/** A controller that heals would undo the steps, or make the whole change at once. */
export const PAUSED: Precondition = {
  what:
    'nothing else applies the StatefulSet during these steps: pause Argo CD, ' +
    'Flux and operators before the merge, and resume them after the last step',
};

/** The label by which Argo CD may take pods and claims for its own. */
const INSTANCE = 'app.kubernetes.io/instance';

/** For a set that is deleted or made by hand. A pause is not enough: Argo CD 2.14 was seen to prune the claims of the new set when it was resumed. */
export function notTrackedByLabel(...sets: readonly Json[]): Precondition[] {
  const labels = sets.flatMap(({ spec }) => [spec.selector?.matchLabels, spec.template?.metadata?.labels]);
  return labels.some((each) => INSTANCE in map(each))
    ? [
        {
          what:
            'if you use Argo CD, it does not track resources by label, ' +
            'because it would then delete pods and PVCs with their data even after a pause; from Argo CD 3.0 on, ' +
            'empty output is also correct',
          command: TRACKING,
          prints: 'annotation',
        },
      ]
    : [];
}

/** Whom a command looks at. */
interface AddressedMembers {
  /**
   * Pods that stay the same ones.
   *
   * @default - all
   */
  readonly pods?: readonly string[];
  /**
   * Pods that are there before and after, as the same ones or anew.
   *
   * @default - all
   */
  readonly names?: readonly string[];
}

/** The names of a set's objects, and the commands that several procedures need. */
export class SetCommands {
  /** `db -n prod`. */
  readonly set: string;
  /** `-n prod`, behind a space; empty where the manifests leave the namespace to whoever applies them. */
  readonly at: string;
  readonly ordinals: readonly number[];
  readonly pods: readonly string[];
  readonly claims: readonly string[];
  /** Where the old set is kept for the way back. */
  readonly manifest: string;
  /** Where it is written down who was there. */
  readonly notes: string;

  constructor(private readonly transition: Transition) {
    const { name, namespace, old } = transition;
    this.ordinals = Array.from({ length: old.spec.replicas }, (_, i): number => old.spec.ordinals.start + i);
    this.pods = this.ordinals.map((ordinal) => podName(name, ordinal));
    this.claims = list(old.spec.volumeClaimTemplates).flatMap(({ metadata }: Json) =>
      this.ordinals.map((ordinal) => claimName(metadata.name, name, ordinal)),
    );
    this.at = namespace === '' ? '' : ` -n ${namespace}`;
    this.set = `${name}${this.at}`;
    const saved = `before-${[namespace, name].filter(Boolean).join('-')}`;
    [this.manifest, this.notes] = [`${saved}.yaml`, `${saved}.txt`];
  }

  /** Applies the file of the new set. */
  get apply(): string {
    return `kubectl apply${this.file}`;
  }

  /** The options that name the file of the new set, behind a space. */
  get file(): string {
    const { file = 'NEW', declared } = this.transition;
    const at = namespaceOf(declared) === '' ? this.at : '';
    return `${at} -f ${quoted(file.startsWith('-') ? `./${file}` : file)}`;
  }

  /** Whether everybody is there before it begins. */
  get ready(): Precondition {
    return {
      what: 'all pods are ready',
      command: `kubectl get statefulset ${this.set} -o jsonpath='{.status.readyReplicas}'`,
      prints: String(this.pods.length),
    };
  }

  /** For the way back. Whoever begins once more finds the file still there, and must not have the new set in it. */
  get kept(): Step {
    const { set, manifest } = this;
    return {
      what: 'save the old StatefulSet to a file; an existing file is not overwritten',
      command: `(set -C; kubectl get statefulset ${set} -o yaml > ${manifest})`,
      check: `grep -c "uid: $(kubectl get statefulset ${set} -o jsonpath='{.metadata.uid}')" ${manifest}`,
      prints: '1',
    };
  }

  retains(when: 'whenDeleted' | 'whenScaled'): Precondition {
    return {
      what:
        when === 'whenDeleted'
          ? 'the PVCs are retained when the StatefulSet is deleted'
          : 'the PVCs are retained when the StatefulSet is scaled down',
      command: `kubectl get statefulset ${this.set} -o jsonpath='{.spec.persistentVolumeClaimRetentionPolicy.${when}}'`,
      prints: 'Retain',
    };
  }

  /** A command that prints names and uids of pods and of all claims; names alone where there is nothing that stays the same. */
  members({ names = this.pods, pods = names }: AddressedMembers = {}): string {
    const all = [...pods.map((pod) => `pod/${pod}`), ...this.claims.map((claim) => `pvc/${claim}`)];
    if (all.length === 0) {
      return `kubectl get ${names.length === 0 ? `statefulset ${this.transition.name}` : `pod ${names.join(' ')}`}${this.at} -o name`;
    }
    return `kubectl get ${all.join(' ')}${this.at} --no-headers -o custom-columns=:.metadata.name,:.metadata.uid`;
  }

  /** Writes down what `members` prints. */
  noted(members: string): Step {
    return {
      what: 'record the names and UIDs of the existing objects in a file',
      command: `${members} > ${this.notes}`,
      ...this.same(members),
    };
  }

  /** Whether the controller has nothing left to do, and the noted ones are still there. */
  settled(members: string): Pick<Step, 'check' | 'prints'> {
    const { check, prints } = this.same(members);
    return { check: `kubectl rollout status statefulset/${this.set} && ${check}`, prints };
  }

  private same(members: string): Pick<Step, 'check' | 'prints'> {
    return { check: `${members} | diff ${this.notes} - && echo same`, prints: 'same' };
  }
}
