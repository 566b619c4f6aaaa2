import type { ApiObjectMetadataDefinition } from 'cdk8s';
import type { ChosenCorrections } from './chosen-corrections';
import { NEVER_SUBSTITUTED } from '../../model/identity/labels';
import { Corrections } from '../corrections';
import type * as kube from '../renderers/kubernetes';
import { containerWithoutBraces } from '../renderers/without-braces';

const REPLACED_BY_FLUX = "a shell script reads the pod's name or ordinal with ${…}, which Flux's postBuild substitutes";

/** Protects what `byOrdinal()` and `selfShell()` write into a pod template from Flux, which replaces every `${…}`. */
export class Braces {
  /** @param frozen whether the workload uses the `software` prop, whose pod template must never change */
  public constructor(
    private readonly corrections: ChosenCorrections,
    private readonly metadata: ApiObjectMetadataDefinition,
    private readonly frozen: boolean,
  ) {}

  /**
   * Whether to write scripts without `${…}`. A frozen pod template keeps the braces; with corrections, its StatefulSet
   * gets an annotation that turns off Flux's substitution instead.
   */
  public drops(): boolean {
    if (!this.frozen) return this.corrections.corrects(Corrections.V1, REPLACED_BY_FLUX);
    if (this.corrections.includes(Corrections.V1)) {
      for (const [key, value] of Object.entries(NEVER_SUBSTITUTED)) this.metadata.addAnnotation(key, value);
    }
    return false;
  }

  /** Removes the braces from the shell scripts of a pod spec, if the user has chosen that correction. */
  public corrected(spec: kube.PodSpec): kube.PodSpec {
    const corrected: kube.PodSpec = {
      ...spec,
      containers: spec.containers.map(containerWithoutBraces),
      initContainers: spec.initContainers?.map(containerWithoutBraces),
    };
    return JSON.stringify(corrected) !== JSON.stringify(spec) && this.drops() ? corrected : spec;
  }
}
