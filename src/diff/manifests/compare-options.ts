import type { FilledVariables } from './filled-variables';
import type { Forced } from './flux-force';
import type { LoadedObject } from '../../check/engine/input/load';
import type { Applier } from '../../check/engine/kustomize/appliers';
import type { Settings } from '../../check/engine/settings/settings';
import type { ShippedScripts } from '../../model/secrets/searched-parts';
import type { Json } from '../../model/values/json';
import type { AcceptanceLog } from '../changes/acceptance';

/** What is known about an object from the other files that have a copy of it. */
export interface CopyFacts {
  /** Goes into the ids of its hazards, so that an acceptance for another copy does not cover them. */
  readonly idSuffix?: string;
  /** Whether this copy is new, while another one is not. */
  readonly isAdded: boolean;
}

/** PVCs that stay in the files, but that Flux or Argo CD deletes, or leaves in another namespace than their pods. */
export interface LostClaims {
  /** What happens to the application that has applied them. With `unknown`, the input does not show whether they are lost. */
  readonly cause: 'removed' | 'not generated' | 'pruned' | 'left behind' | 'unknown';
  readonly application: string;
  readonly claims: readonly string[];
}

export interface CompareOptions {
  /** @default - every changed script is to be reviewed */
  readonly shippedScripts?: ShippedScripts;
  readonly minor: number;
  /** The accepted hazards, and the settings that decide which findings of `check` are errors. */
  readonly settings?: Settings;
  /** Returns where an old or a new object comes from, if it belongs to a kustomization. */
  readonly kustomized?: (object: Json) => LoadedObject | undefined;
  /**
   * Collects the acceptances of several comparisons, since one that has no effect here may have one in another build.
   *
   * @default - this comparison reports the acceptances that have no effect
   */
  readonly acceptances?: AcceptanceLog;
  /** The old and the new objects in files that no overlay applies. */
  readonly unused?: ReadonlySet<Json>;
  /** The old files beside a kustomization that did not list them. A tool may apply a subdirectory, but not such a file. */
  readonly unlistedFiles?: ReadonlySet<string | undefined>;
  /** Tells whether Flux applies the objects of a file with `spec.force`. */
  readonly forcedAt?: (file: string) => Forced;
  /** Tells which tool applies the objects of a file, as far as the input shows that. */
  readonly applierAt?: (file: string) => Applier | undefined;
  /** The old and the new StatefulSets and PVCs that an object of Flux or Argo CD in the input applies. */
  readonly appliedObjects?: ReadonlyMap<Json, Applier['tool']>;
  /** For each removed or remaining object of Flux or Argo CD, the PVCs that it deletes. */
  readonly claimsOfAppliers?: ReadonlyMap<Json, readonly LostClaims[]>;
  /** Set if some objects are in several files. */
  readonly copyFactsOf?: (object: Json) => CopyFacts | undefined;
  /** New objects that are on the old side too, in place of an old version that is invalid. */
  readonly repaired?: ReadonlySet<Json>;
  /** Set if the objects have numbers in place of the variables that their manifests have. */
  readonly variables?: FilledVariables;
  /** Returns the file that an object of the new manifests was read from. */
  readonly fileOf?: (object: Json) => string | undefined;
}
