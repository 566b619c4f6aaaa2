import type { Json } from '../../rules/rule';
import type { ServerWithMembers } from '../data/members';

/** What is known about the server of a StatefulSet whose number of replicas changes. */
export interface Scaling {
  /** Whether its pods have no volume that outlives them. */
  readonly isStateless?: boolean;
  /** Whether its settings show that its pods do not vote, whatever its software is known for. */
  readonly isOutsideQuorum?: boolean;
  /** Its server before the change, if that keeps a list of its members. */
  readonly members?: ServerWithMembers;
  /** The same after the change. */
  readonly newMembers?: ServerWithMembers;
}

/** A StatefulSet before and after a change, with its defaults. */
export interface SetChange extends Scaling {
  readonly name: string;
  readonly old: Json;
  readonly next: Json;
  readonly minor: number;
  /** Whether the old manifest has `spec.replicas` and the new one does not. */
  readonly dropsReplicas: boolean;
}
