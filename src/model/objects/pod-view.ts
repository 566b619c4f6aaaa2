import { SetView } from './set-view';
import { podName } from '../identity/names';
import { text } from '../values/json';

/**
 * A set as one of its pods sees it. Rules read what holds for all pods and never open a Secret. `diff` compares the values that one
 * pod gets, so through this view the readers also open Secrets and fill in the name of the pod.
 */
export class PodView extends SetView {
  /** @param other the same set in the other rendering. A ConfigMap or Secret that only one of them has counts as unchanged. */
  constructor(
    set: SetView,
    readonly other: SetView,
    readonly ordinal = 0,
  ) {
    super(set.object, set.all);
  }

  /** What a `fieldRef` gives. Hazard ids contain these texts, also those in angle brackets. */
  fieldValue(field: string): { readonly value: string; readonly unknown?: boolean } {
    const label = /^metadata\.labels\['(.+)'\]$/.exec(field)?.[1] ?? '';
    if (field === 'metadata.name' || label.endsWith('/pod-name')) return { value: this.ownName };
    if (label.endsWith('/pod-index')) return { value: String(this.ordinal) };
    if (field !== 'metadata.namespace') return { value: text(this.templateLabels[label]) ?? `<${field}>` };
    return this.ownNamespace === '' ? { value: '<namespace>', unknown: true } : { value: this.ownNamespace };
  }

  /** What a shell makes of `$HOSTNAME`, `$(hostname -f)` and the like; undefined for any other reference. */
  hostValue(reference: string): string | undefined {
    if (reference === '$(hostname -f)') {
      return `${this.ownName}.${this.serviceName}.${this.ownNamespace}.svc.cluster.local`;
    }
    if (reference === '${HOSTNAME##*-}') return String(this.ordinal);
    if (!/^\$[({]?hostname\b/i.test(reference)) return undefined;
    return this.pod.hostNetwork === true ? '<spec.nodeName>' : this.ownName;
  }

  private get ownName(): string {
    return podName(this.name, this.ordinal);
  }

  private get ownNamespace(): string {
    return this.namespace || this.other.namespace;
  }
}
