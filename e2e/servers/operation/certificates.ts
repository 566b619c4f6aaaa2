import { chmodSync } from 'fs';
import type { LocalPod } from '../../harness/pod/local-pod';
import type { Run } from '../../harness/process/run';
import { Authority } from '../../scenarios/servers/faults/authority';

/** Gives the pods one certificate for these names, from a new authority. */
export function addCertificate(run: Run, pods: readonly LocalPod[], names: readonly string[]): void {
  const files = Object.entries(new Authority(run.folder).issue(names));
  for (const pod of pods) {
    for (const [name, text] of files) pod.write(`etc/tls/${name}`, text);
    chmodSync(pod.file('etc/tls/tls.key'), 0o600);
  }
}
