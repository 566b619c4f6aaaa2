import { mkdirSync, writeFileSync } from 'fs';
import { stringify } from 'yaml';
import type { Shell } from './shell';
import type { Delivery } from './trial';
import { helmBinary } from '../../harness/build/renderers';
import type { KubernetesObject } from '../../harness/control-plane/resource-paths';

/** Installs the manifests as the only template of a chart, and defines the shell function that the steps call. */
export function helmDelivery(shell: Shell, release: string): Delivery {
  const chart = `${shell.folder}/chart`;
  mkdirSync(`${chart}/templates`, { recursive: true });
  writeFileSync(`${chart}/Chart.yaml`, stringify({ apiVersion: 'v2', name: 'db', version: '1.0.0' }));
  const write = (objects: readonly KubernetesObject[]): void =>
    writeFileSync(`${chart}/templates/all.yaml`, objects.map((object) => stringify(object)).join('---\n'));
  shell.define('helm_upgrade', `'${helmBinary()}' upgrade --install ${release} ./chart`);
  return {
    appliedBy: 'helm',
    install: (objects) => {
      write(objects);
      return shell.succeed('helm_upgrade');
    },
    merge: async (objects) => write(objects),
    resume: () => shell.succeed('helm_upgrade'),
  };
}
