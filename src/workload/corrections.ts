/**
 * A fixed set of corrections to the pod templates that this library renders.
 *
 * Changing a pod template restarts the pods, so a new release of this library never changes one unless you opt in.
 * Adding this value or changing it to a newer one restarts the pods once, if one of its corrections applies to them.
 * The output for a value never changes after its release, and each value includes the earlier ones.
 * See docs/reference/server-options.md#corrections for what each value changes.
 */
export enum Corrections {
  /** The first set of corrections. */
  V1 = 'v1',

  /** The second set of corrections, which includes the first. Use it for every new server. */
  V2 = 'v2',
}
