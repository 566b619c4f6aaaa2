import { join } from 'path';
import { Yaml } from 'cdk8s';

/** The policy and the binding that `deletionProtection` of 0.14.0 rendered for the StatefulSet prod/db. Clusters may still have them. */
export function oldProtection(): any[] {
  return Yaml.load(join(__dirname, 'fixtures/deletion-protection-0.14.0.yaml'));
}
