import { Size } from 'cdk8s';
import type * as kplus from 'cdk8s-plus-28';
import type * as kube from './kubernetes';
import { quantity as inLargestUnit } from './quantity';
import { parseQuantity } from '../../model/values/quantity';

/** The original string of each `ExactSize`. It is kept in a map because `Size` cannot be subclassed. */
const spellings = new WeakMap<Size, string>();

const RESOURCES = [
  ['memory', 'memory'],
  ['ephemeralStorage', 'ephemeral-storage'],
] as const;
const BOUNDS = [
  ['request', 'requests'],
  ['limit', 'limits'],
] as const;

export function spelledSize(quantity: string): Size {
  const bytes = parseQuantity(quantity);
  if (bytes === undefined || bytes < 0) {
    throw new Error(
      `ExactSize.of(${JSON.stringify(quantity)}): this is not a valid Kubernetes quantity; write for example '8G', '1500M' or '50Mi'`,
    );
  }
  const size = Size.kibibytes(bytes / 1024);
  spellings.set(size, String(quantity));
  return size;
}

/** The original string of an `ExactSize`, such as `8G`. Undefined for any other size. */
export function spellingOf(size: Size | undefined): string | undefined {
  return size && spellings.get(size);
}

/** Formats a size as a Kubernetes quantity. */
export function writtenSize(size: Size): string {
  return spellingOf(size) ?? inLargestUnit(size.toKibibytes());
}

/** Rounds up each `ExactSize`, since cdk8s-plus rejects fractions. `restoreSpellings()` puts the exact values back. */
export function roundedForPlus(resources: kplus.ContainerResources): kplus.ContainerResources {
  let rounded = resources;
  for (const [resource] of RESOURCES) {
    for (const [bound] of BOUNDS) {
      const size = resources[resource]?.[bound];
      if (!size || !spellings.has(size)) continue;
      const mebibytes = Math.ceil(size.toKibibytes() / 1024);
      const whole = resource === 'memory' ? Size.mebibytes(mebibytes) : Size.gibibytes(Math.ceil(mebibytes / 1024));
      rounded = { ...rounded, [resource]: { ...rounded[resource], [bound]: whole } };
    }
  }
  return rounded;
}

/** Writes the exact sizes of a container into its rendered `resources`. */
export function restoreSpellings(rendered: kube.ResourceRequirements, declared: kplus.ContainerResources): void {
  for (const [resource, name] of RESOURCES) {
    for (const [bound, field] of BOUNDS) {
      const spelling = spellingOf(declared[resource]?.[bound]);
      if (spelling !== undefined) rendered[field]![name] = spelling;
    }
  }
}
