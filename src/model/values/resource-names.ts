import { isQualifiedName } from './label-syntax';
import { parseQuantity } from './quantity';

const STANDARD = ['cpu', 'memory', 'ephemeral-storage'];
const HUGEPAGES = 'hugepages-';

export function isHugepages(name: string): boolean {
  return name.startsWith(HUGEPAGES);
}

/** Whether the name is an extended resource, such as `nvidia.com/gpu`. */
export function isExtended(name: string): boolean {
  return name.includes('/') && !name.includes('kubernetes.io/');
}

/** Whether a resource can be overcommitted. For huge pages and extended resources, request and limit must be equal. */
export function isShareable(name: string): boolean {
  return !isHugepages(name) && !isExtended(name);
}

/** Whether a name is valid in a container's `resources`. */
export function isResourceOfContainer(name: string): boolean {
  if (!isQualifiedName(name)) return false;
  if (!name.includes('/')) return STANDARD.includes(name) || isHugepages(name);
  return !isExtended(name) || (!name.startsWith('requests.') && isQualifiedName(`requests.${name}`));
}

/** Whether a name is valid in pod-level `resources`. */
export function isResourceOfPod(name: string): boolean {
  return name === 'cpu' || name === 'memory' || (isHugepages(name) && isQualifiedName(name));
}

/** Explains why an amount of huge pages or of an extended resource is invalid; otherwise undefined. */
export function badAmount(name: string, amount: number | undefined): string | undefined {
  if (amount === undefined || amount < 0) return undefined;
  if (isExtended(name)) return Math.ceil(amount * 1000) % 1000 === 0 ? undefined : 'is not a whole number';
  if (!isHugepages(name)) return undefined;
  const page = parseQuantity(name.slice(HUGEPAGES.length));
  if (page === undefined || !Number.isInteger(page) || page <= 0) return 'has no page size in its name';
  return Math.ceil(amount) % page === 0 ? undefined : 'is not a multiple of its page size';
}
