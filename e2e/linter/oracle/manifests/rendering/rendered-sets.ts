import { readFileSync } from 'fs';
import { basename } from 'path';
import { parseAllDocuments } from 'yaml';
import { fullWorkload } from './full-workload';
import { exampleManifests } from '../../../../../scripts/docs/example-folders';
import { generatedSets } from '../fields/bases';

/** This control plane has no definitions of these kinds. `test:all -- cert-manager` validates those that the library renders. */
const OF_OPERATORS: ReadonlySet<string> = new Set(['Certificate', 'ExternalSecret', 'PodMonitor', 'PrometheusRule']);

/** All objects of one chart that this library has rendered. */
export interface RenderedSet {
  readonly name: string;
  readonly objects: readonly any[];
}

/** The committed manifests of the examples, a workload that has everything, and generated declarations. */
export async function renderedSets(generated: number, seed: number): Promise<RenderedSet[]> {
  const examples = exampleManifests().map((file) => ({
    name: basename(file),
    objects: parseAllDocuments(readFileSync(file, 'utf8'))
      .map((document) => document.toJS())
      .filter((object) => object !== null && !OF_OPERATORS.has(object.kind)),
  }));
  return [
    ...examples,
    { name: 'a workload with everything', objects: fullWorkload() },
    ...(await generatedSets(generated, seed)).map((objects, i) => ({ name: `generated ${i + 1}`, objects })),
  ];
}
