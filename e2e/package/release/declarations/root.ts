// Declarations with pods that run as root, and settings of cdk8s-plus.
import { Chart, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Declaration, declaration } from './servers';
import type { StatefulWorkload, StatefulWorkloadProps } from '../../../../src';
import type { Library } from '../released-sources';

const CONTEXTS: Readonly<Record<string, kplus.ContainerSecurityContextProps | undefined>> = {
  'the default capabilities': undefined,
  'an added capability': { capabilities: { add: [kplus.Capability.CHOWN] } },
  'no dropped capability': { capabilities: { drop: [] } },
  'a privileged container': { privileged: true },
};

function addWebServer(
  lib: Library,
  chart: Chart,
  props: StatefulWorkloadProps,
  securityContext?: kplus.ContainerSecurityContextProps,
): StatefulWorkload {
  const workload = new lib.StatefulWorkload(chart, 'web', { untracked: false, replicas: 3, ...props });
  const claim = workload.claim('www', { storage: Size.gibibytes(1) });
  const server = workload.addContainer({ image: 'nginx:1.29', ports: [{ name: 'web', number: 80 }], securityContext });
  const owner = workload.addInitContainer({
    image: 'busybox:1.37.0',
    command: ['chown', '-R', '101:101', '/www'],
    securityContext: { user: 0, ensureNonRoot: false },
  });
  claim.mount(server, '/usr/share/nginx/html');
  claim.mount(owner, '/www');
  workload.addJob('warm-up', { command: ['curl', 'http://web'] });
  return workload;
}

export function rootDeclarations(lib: Library): Declaration[] {
  return [
    ...Object.entries(CONTEXTS).map(([name, context]) =>
      declaration(`runAs: 0 with ${name}`, (chart) => void addWebServer(lib, chart, { runAs: 0 }, context)),
    ),
    declaration('a root init container, and settings of cdk8s-plus that are ignored', (chart) => {
      const acknowledge = { 'prop-ignored': 'the pods keep their rolling update' };
      const props = { runAs: 101, strategy: kplus.StatefulSetUpdateStrategy.onDelete(), acknowledge };
      addWebServer(lib, chart, props).podMetadata.addFinalizers('example.com/keep');
    }),
    declaration('a container that copies the inherited security properties', (chart) => {
      const workload = addWebServer(lib, chart, { runAs: 101 });
      const { user } = workload.securityContext;
      const { readOnlyRootFilesystem } = workload.containers[0].securityContext;
      workload.addContainer({
        name: 'log',
        image: 'busybox:1.37.0',
        securityContext: { user, readOnlyRootFilesystem },
      });
    }),
  ];
}
