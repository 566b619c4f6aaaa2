import { SetView } from './set-view';
import { podName } from '../identity/names';
import { text } from '../values/json';

/**
 * A StatefulSet as one of its pods sees it. Rules only read values that are the same in all pods and never read
 * Secrets. `diff` compares the values of one pod, so this view also reads Secrets and fills in the pod's name.
 */
export class PodView extends SetView {
  readonly ordinal: number;
  private readonly ordinalOfFiles: number;

  /**
   * @param other the same StatefulSet on the other side of the diff. A ConfigMap or Secret that exists on only one side
   * counts as unchanged.
   */
  constructor(
    set: SetView,
    readonly other: SetView,
    ordinal?: number,
  ) {
    super(set.object, set.all, set.templatePath);
    // By default, names are those of pod 0 whatever the start ordinal is, because hazard ids contain them.
    this.ordinal = ordinal ?? 0;
    this.ordinalOfFiles = ordinal ?? set.fileOrdinal;
  }

  get fileOrdinal(): number {
    return this.ordinalOfFiles;
  }

  /** The value of a `fieldRef`. Hazard ids contain these strings, including the placeholders in angle brackets. */
  fieldValue(field: string): { readonly value: string; readonly unknown?: boolean } {
    const label = /^metadata\.labels\['(.+)'\]$/.exec(field)?.[1] ?? '';
    if (field === 'metadata.name' || label.endsWith('/pod-name')) return { value: this.ownName };
    if (label.endsWith('/pod-index')) return { value: String(this.ordinal) };
    if (field !== 'metadata.namespace') return { value: text(this.templateLabels[label]) ?? `<${field}>` };
    return this.ownNamespace === '' ? { value: '<namespace>', unknown: true } : { value: this.ownNamespace };
  }

  /** The value of `$HOSTNAME`, `$(hostname -f)` and similar shell expressions; undefined for any other reference. */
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
