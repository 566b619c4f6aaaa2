import type { AppliedBy } from '../../../check/engine/settings/applied-by';
import { ALLOW_DELETION_ANNOTATION } from '../../../model/identity/labels';
import { claimName, podName } from '../../../model/identity/names';
import { shellWord } from '../../../model/identity/shell-word';
import { strategyOf } from '../../../model/objects/disruption/update-order';
import { namespaceOf } from '../../../model/objects/object-set';
import { TRACKING } from '../../../model/values/argo-cd-tracking';
import { type Json, list, map } from '../../../model/values/json';
import type { Precondition, Step } from '../../changes/procedure';
import type { SetChange } from '../spec';

/** A StatefulSet before and after a change that needs manual steps. */
export interface Transition extends Pick<SetChange, 'members' | 'newMembers' | 'images'> {
  readonly namespace: string;
  readonly name: string;
  /**
   * The file that contains the new StatefulSet.
   *
   * @default - the commands use the placeholder NEW
   */
  readonly file?: string;
  /** The old StatefulSet, with its defaults. */
  readonly old: Json;
  /** The StatefulSet as it is stored after an apply, with its defaults. */
  readonly next: Json;
  /** The new StatefulSet as written in the manifest, without the fields that an apply keeps from the old one. */
  readonly declared: Json;
  /** The size of a member's PVC, by its name. With `growTo`, it differs from that of the template. */
  readonly oldClaimSize: (claim: string) => unknown;
  readonly newClaimSize: (claim: string) => unknown;
  /** Whether a PVC that `growTo` has put into the old manifests is missing from the new ones. */
  readonly losesGrownClaim: (claim: string) => boolean;
  readonly minor: number;
  readonly appliedBy?: AppliedBy;
  /** Whether the old or the new StatefulSet has `preventDeletion` or `deletionProtection`. */
  readonly isProtected?: boolean;
}

/** The manifests show neither the chart nor its values, and an upgrade with other values could do anything. */
const HELM_UPGRADE = 'helm_upgrade';

export const HAS_HELM_UPGRADE: Precondition = {
  what: `you have defined a shell function ${HELM_UPGRADE} that runs your usual helm upgrade command, with the chart and the values that rendered the new manifests`,
  command: `command -v ${HELM_UPGRADE}`,
  prints: HELM_UPGRADE,
};

/** A self-healing controller such as Argo CD would undo the steps, or apply the whole change at once. */
export const PAUSED: Precondition = {
  what:
    'nothing else applies the StatefulSet during these steps: pause Argo CD, ' +
    'Flux and operators before the merge, and resume them after the last step',
};

/** The label with which Argo CD may track resources, and so treat pods and PVCs as its own. */
const INSTANCE = 'app.kubernetes.io/instance';

/**
 * The precondition for deleting or creating a StatefulSet by hand. Pausing Argo CD is not enough, because version 2.14
 * prunes the new StatefulSet's PVCs when it resumes.
 */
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

/** Selects the pods that a verification command lists. */
interface AddressedMembers {
  /**
   * The pods that must not be replaced, and whose UIDs are therefore compared.
   *
   * @default - all
   */
  readonly pods?: readonly string[];
  /**
   * The pods that exist before and after the procedure, whether or not they are replaced.
   *
   * @default - all
   */
  readonly names?: readonly string[];
}

/** The names of a StatefulSet's pods and PVCs, and the commands that several procedures share. */
export class SetCommands {
  /** The kubectl arguments that identify the StatefulSet, such as `db -n prod`. */
  readonly set: string;
  /** The namespace option with a leading space, such as ` -n prod`; empty if the manifests have no namespace. */
  readonly at: string;
  readonly ordinals: readonly number[];
  readonly pods: readonly string[];
  readonly claims: readonly string[];
  /** The file in which the old StatefulSet is saved for a rollback. */
  readonly manifest: string;
  /** The file in which a procedure records the initial state, such as the UIDs of pods and PVCs. */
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

  /** The command that applies the new manifests. Helm does not take over the objects that kubectl has created. */
  get apply(): string {
    return this.transition.appliedBy === 'helm' ? HELM_UPGRADE : `kubectl apply${this.file}`;
  }

  /** The kubectl options that name the file with the new StatefulSet, with a leading space. */
  get file(): string {
    const { file = 'NEW', declared } = this.transition;
    const at = namespaceOf(declared) === '' ? this.at : '';
    return `${at} -f ${shellWord(file.startsWith('-') ? `./${file}` : file)}`;
  }

  get ready(): Precondition {
    return {
      what: 'all pods are ready',
      command: `kubectl get statefulset ${this.set} -o jsonpath='{.status.readyReplicas}'`,
      prints: String(this.pods.length),
    };
  }

  /**
   * Saves the old StatefulSet for a rollback. A second attempt must not overwrite the file with the new StatefulSet.
   */
  get kept(): Step {
    const { set, manifest } = this;
    return {
      what: 'save the old StatefulSet to a file; an existing file is not overwritten',
      command: `(set -C; kubectl get statefulset ${set} -o yaml > ${manifest})`,
      check: `grep -c "uid: $(kubectl get statefulset ${set} -o jsonpath='{.metadata.uid}')" ${manifest}`,
      prints: '1',
    };
  }

  /**
   * A command that deletes those of the objects that exist. If they are protected, it annotates them first, so that
   * the protection of every other object stays on.
   */
  deletion(kind: 'statefulset' | 'pvc', ...options: string[]): string {
    const objects = kind === 'statefulset' ? `${kind} ${this.set}` : `${kind} ${this.claims.join(' ')}${this.at}`;
    return this.deletionOf(objects, ...options);
  }

  /** Like `deletion()`, for the PVCs of some pods. */
  deletionOfClaims(claims: readonly string[]): string {
    return this.deletionOf(`pvc ${claims.join(' ')}${this.at}`);
  }

  private deletionOf(objects: string, ...options: string[]): string {
    const deletion = ['kubectl delete', objects, ...options, '--ignore-not-found'].join(' ');
    if (!this.transition.isProtected) return deletion;
    const annotation = `kubectl annotate "$object"${this.at} --overwrite ${ALLOW_DELETION_ANNOTATION}=true`;
    return `for object in $(kubectl get ${objects} --ignore-not-found -o name); do ${annotation}; done && ${deletion}`;
  }

  /** The end of the description of a step that uses `deletion()`. */
  get aboutProtection(): string {
    return this.transition.isProtected ? '; the annotation lifts the protection only for what this step deletes' : '';
  }

  /** The step for PVCs that have been replaced. Helm reads `resource-policy` from the live PVC, and not from the chart. */
  get keptByHelm(): Step[] {
    if (this.transition.appliedBy !== 'helm') return [];
    const claims = `pvc ${this.claims.join(' ')}${this.at}`;
    return [
      {
        what: 'annotate the new PVCs, so that Helm does not delete them in a later upgrade or rollback',
        command: `kubectl annotate ${claims} --overwrite helm.sh/resource-policy=keep`,
        check: `kubectl get ${claims} --no-headers -o 'custom-columns=:.metadata.annotations.helm\\.sh/resource-policy' | sort -u | xargs`,
        prints: 'keep',
      },
    ];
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

  /** A command that prints the names and UIDs of `pods` and all PVCs. If there are neither, it prints only names. */
  members({ names = this.pods, pods = names }: AddressedMembers = {}): string {
    const all = [...pods.map((pod) => `pod/${pod}`), ...this.claims.map((claim) => `pvc/${claim}`)];
    if (all.length === 0) {
      return `kubectl get ${names.length === 0 ? `statefulset ${this.transition.name}` : `pod ${names.join(' ')}`}${this.at} -o name`;
    }
    return `kubectl get ${all.join(' ')}${this.at} --no-headers -o custom-columns=:.metadata.name,:.metadata.uid`;
  }

  /** The step that saves the output of the `members` command to a file. */
  noted(members: string): Step {
    return {
      what: 'record the names and UIDs of the existing objects in a file',
      command: `${members} > ${this.notes}`,
      ...this.same(members),
    };
  }

  /**
   * A check that the rollout has finished and that the recorded pods and PVCs still exist.
   *
   * @param running the StatefulSet that the cluster has at this step
   */
  settled(members: string, running: Json): Pick<Step, 'check' | 'prints'> {
    const { check, prints } = this.same(members);
    return { check: `${this.untilRolledOut(running)} && ${check}`, prints };
  }

  /** A command that waits until all pods have the template of this StatefulSet and are ready. */
  untilRolledOut({ spec }: Json): string {
    if (strategyOf(spec) !== 'Recreate') return `kubectl rollout status statefulset/${this.set}`;
    // kubectl has no rollout status for Recreate. The old pods are gone once all are updated, so none of them counts as ready.
    const generation = `"$(kubectl get statefulset ${this.set} -o jsonpath='{.metadata.generation}')"`;
    // The status leaves out a count of 0, except for `replicas`.
    const counts = spec.replicas === 0 ? ['replicas'] : ['updatedReplicas', 'readyReplicas'];
    const until = (field: string, value: string | number): string =>
      `kubectl wait statefulset/${this.set} --for=jsonpath='{.status.${field}}'=${value} --timeout=10m`;
    return [until('observedGeneration', generation), ...counts.map((field) => until(field, spec.replicas))].join(
      ' && ',
    );
  }

  private same(members: string): Pick<Step, 'check' | 'prints'> {
    return { check: `${members} | diff ${this.notes} - && echo same`, prints: 'same' };
  }
}
