import { readFileSync } from 'fs';
import { join } from 'path';

/** The manifests that the `software` prop of 0.14.0 rendered for three pods. Clusters may still run them. */
export function storedWorkload(name: string): { yaml: string } {
  return { yaml: readFileSync(join(__dirname, `../fixtures/software-0.14.0/${name}.k8s.yaml`), 'utf8') };
}
