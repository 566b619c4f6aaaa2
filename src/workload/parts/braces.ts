import type { ApiObjectMetadataDefinition } from 'cdk8s';
import type { ChosenCorrections } from './chosen-corrections';
import { NEVER_SUBSTITUTED } from '../../model/identity/labels';
import { Corrections } from '../corrections';
import type * as kube from '../renderers/kubernetes';
import { containerWithoutBraces } from '../renderers/without-braces';

const REPLACED_BY_FLUX = "a shell script reads the pod's name or ordinal with ${…}, which Flux's postBuild substitutes";

/** Protects what `byOrdinal()` and `selfShell()` write into a pod template from Flux, which replaces every `${…}`. */
export class Braces {
  /** @param frozen whether the set is declared by `software`, whose pod template never changes */
  public constructor(
    private readonly corrections: ChosenCorrections,
    private readonly metadata: ApiObjectMetadataDefinition,
    private readonly frozen: boolean,
  ) {}

  /** Whether to write a script without braces. A frozen template keeps them, and Flux is told to skip the whole set instead. */
  public drops(): boolean {
    if (!this.frozen) return this.corrections.corrects(Corrections.V1, REPLACED_BY_FLUX);
    if (this.corrections.includes(Corrections.V1)) {
      for (const [key, value] of Object.entries(NEVER_SUBSTITUTED)) this.metadata.addAnnotation(key, value);
    }
    return false;
  }

  /** The pod spec with the chosen corrections of its shell scripts. */
  public corrected(spec: kube.PodSpec): kube.PodSpec {
    const corrected: kube.PodSpec = {
      ...spec,
      containers: spec.containers.map(containerWithoutBraces),
      initContainers: spec.initContainers?.map(containerWithoutBraces),
    };
    return JSON.stringify(corrected) !== JSON.stringify(spec) && this.drops() ? corrected : spec;
  }
}
