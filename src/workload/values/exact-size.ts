import { Size } from 'cdk8s';
import { spelledSize } from './spelled-size';

/** Sizes in Kubernetes quantity notation, for amounts that the binary units of `Size` cannot express. */
export class ExactSize {
  /**
   * Returns a size that appears in the manifest exactly as you write it, for example `8G` or `1500M`.
   *
   * Use it for the `storage` of a volume claim template, and for `memory` and `ephemeralStorage` in `addContainer()`
   * and `addInitContainer()`. Anywhere else, it behaves like an ordinary `Size` with the same number of bytes.
   *
   * @param quantity a number of bytes with an optional suffix: k, M, G, T, P, E, or Ki, Mi, Gi, Ti, Pi, Ei
   */
  public static of(quantity: string): Size {
    return spelledSize(quantity);
  }

  private constructor() {}
}
