import { readFileSync } from 'fs';
import { join } from 'path';
import * as fc from 'fast-check';
import { parseAllDocuments } from 'yaml';
import { exampleManifests } from '../../../../../scripts/docs/example-folders';
import { declarations, render, madeValid } from '../../../../../test/workload/arbitraries/declaration';

/**
 * The kinds that the constructs render or whose fields the rules read. For other kinds, the rules only read the name
 * and the selector.
 */
export const KINDS: ReadonlySet<string> = new Set([
  'Service',
  'StatefulSet',
  'PodDisruptionBudget',
  'NetworkPolicy',
  'HorizontalPodAutoscaler',
  'PersistentVolumeClaim',
  'StorageClass',
  'Namespace',
  'ServiceAccount',
  'ConfigMap',
  'Secret',
]);

function objectsIn(file: string): any[] {
  return parseAllDocuments(readFileSync(file, 'utf8'))
    .map((document) => document.toJS())
    .filter((object) => KINDS.has(object?.kind));
}

/** A StatefulSet and its related objects, which use every field. */
export function wholeSet(): any[] {
  return objectsIn(join(__dirname, 'whole.yaml'));
}

/** Other objects that may accompany a StatefulSet, with every field set. */
export function besideSet(): any[] {
  return objectsIn(join(__dirname, 'besides.yaml'));
}

/** What the examples render, chart by chart. */
export function exampleSets(): any[][] {
  return exampleManifests()
    .map(objectsIn)
    .filter((objects) => objects.length > 0);
}

/** The manifests that `StatefulWorkload` renders for random declarations. */
export async function generatedSets(count: number, seed: number): Promise<any[][]> {
  const generated = await fc.sample(declarations, { numRuns: count, seed });
  return generated.map(madeValid).map((declaration) => {
    const { service, set, budget } = render(declaration);
    return [service, set, budget].filter((object) => object !== undefined);
  });
}
