import { readdirSync, readFileSync } from 'fs';
import { basename, join, resolve } from 'path';
import { parseAllDocuments } from 'yaml';
import { Controller } from './controller';
import { failed, Named, Result, result } from './result';
import { KubernetesObject } from '../../harness/control-plane/resource-paths';

const EXAMPLES = resolve(__dirname, '../../../examples');

/** A file of manifests that this repository renders. */
export interface Example extends Named {
  readonly objects: readonly KubernetesObject[];
}

/** The manifests of the examples, each in its own namespace. Those that change the cluster's DNS are left out. */
export function examples(): readonly Example[] {
  const files = readdirSync(EXAMPLES, { recursive: true, encoding: 'utf8' })
    .filter((path) => /^[^/]+\/manifests\/[^/]+\.k8s\.yaml$/.test(path))
    .sort();
  return files
    .filter((path) => !path.includes('cluster-dns'))
    .map((path) => {
      const name = `example-${basename(path, '.k8s.yaml')}`;
      return {
        name,
        subject: path,
        what: 'applied, and compared again',
        objects: parseAllDocuments(readFileSync(join(EXAMPLES, path), 'utf8'))
          .map((document) => document.toJS())
          .map((object) => ({ ...object, metadata: { ...object.metadata, namespace: name } })),
      };
    });
}

/** Applies an example, and checks that it becomes Synced without `ignoreDifferences` and needs no further sync. */
export async function staysSynced(controller: Controller, example: Example): Promise<Result> {
  try {
    const app = await controller.create(example.name, example.objects);
    await app.whenSettled();
    const drift = await app.drift();
    return result(example, drift.length > 0 ? 'OutOfSync' : 'Synced', drift);
  } catch (error) {
    return failed(example, error as Error);
  }
}
