import { createHash } from 'crypto';
import { ApiObject, App, Chart } from 'cdk8s';
import type { TestBedProps } from './driver';
import type { Driver } from './test-bed';
import { usualProps } from './usual-props';
import * as library from '../../../../src';

type Declaration = Pick<Driver, 'name' | 'hasBackups' | 'replicas' | 'declare'>;

/** Pod templates contain the namespace, and each run has its own, so the hash is computed in a fixed one. */
const NAMESPACE = 'faults';

const hashes = new WeakMap<Declaration, string>();

/** A hash of the scripts and the specs of all objects that the fault suite runs for a server. It needs no cluster. */
export function serverHash(driver: Declaration): string {
  if (!hashes.has(driver)) {
    const parts = testedProps(driver).map((props) => contentsOf(driver, props));
    hashes.set(driver, createHash('sha256').update(JSON.stringify(parts, withSortedKeys)).digest('hex').slice(0, 16));
  }
  return hashes.get(driver)!;
}

/** The scripts and the pods of a restore are rendered only with `restoreFrom`, and those of a bucket only with one. */
function testedProps(driver: Declaration): TestBedProps[] {
  const usual = usualProps(driver);
  if (!driver.hasBackups) return [usual];
  const bucket = library.Bucket.s3({ name: 'backups', credentials: library.BucketCredentials.fromSecretName('keys') });
  return [
    usual,
    { ...usual, restoreFrom: library.RestoreSource.fromClaim(`${driver.name}-backup`) },
    { ...usual, backup: { ...usual.backup!, bucket }, restoreFrom: library.RestoreSource.fromBucket(bucket) },
  ];
}

/** Each object without its metadata, by its kind and name. */
function contentsOf(driver: Declaration, props: TestBedProps): Record<string, unknown> {
  const chart = new Chart(new App(), 'scenario', { namespace: NAMESPACE });
  driver.declare(chart, driver.name, props, library);
  // Unlike chart.toJson(), this does not print the warnings of the deprecated declarations.
  const objects = chart.node
    .findAll()
    .filter(ApiObject.isApiObject)
    .map((object) => object.toJson());
  return Object.fromEntries(objects.map(({ kind, metadata, ...content }) => [`${kind}/${metadata.name}`, content]));
}

/** The order of keys means nothing to Kubernetes. */
function withSortedKeys(_key: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([first], [second]) => (first < second ? -1 : 1)));
}
