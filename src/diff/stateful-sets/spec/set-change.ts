import type { StatedImages } from '../../../facts/stated/stated-images';
import type { Json } from '../../../model/values/json';
import type { ServerWithMembers } from '../../data/members';

/** What is known about the server of a StatefulSet whose number of replicas changes. */
export interface Scaling {
  /** Whether the pods have no volume that outlives them. */
  readonly isStateless?: boolean;
  /** Whether the settings show that the pods do not vote, even if their software usually forms a quorum. */
  readonly isOutsideQuorum?: boolean;
  /** The server before the change, if it keeps a list of its members. */
  readonly members?: ServerWithMembers;
  /** The server after the change, if it keeps a list of its members. */
  readonly newMembers?: ServerWithMembers;
  /** Whether pods with shards leave a peer list and `replicas` in the same change. */
  readonly shrinksWithList?: boolean;
}

/** A StatefulSet before and after a change, with its defaults. */
export interface SetChange extends Scaling {
  readonly name: string;
  readonly old: Json;
  readonly next: Json;
  readonly minor: number;
  readonly images?: StatedImages;
  /** Whether the old manifest has `spec.replicas` and the new one does not. */
  readonly dropsReplicas: boolean;
  /** The `persistentVolumeClaimRetentionPolicy` of the new manifest, without defaults. */
  readonly statedRetention?: Json;
  /** The minimum of the old autoscaler. If it is set, the number of running pods is not known. */
  readonly autoscaledFrom?: number;
}
