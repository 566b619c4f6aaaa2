import { namedPort } from '../../model/objects/container-ports';
import { serviceViews } from '../../model/objects/services';
import { shown } from '../../model/values/json';
import { explained } from '../../text/message';
import type { Rule } from '../rule';

export const headlessPortRemap: Rule = {
  id: 'headless-port-remap',
  severity: 'warning',
  title: 'port and targetPort are equal on a headless Service',
  source: 'kubernetes v1.28.15 pkg/apis/core/validation/validation.go L5363',
  dependsOn: ['Service.spec.ports[].port'],
  all: (all, report) => {
    for (const { service, ports, headless, set } of serviceViews(all)) {
      if (!headless) continue;
      ports.forEach((port, i) => {
        const target = typeof port.targetPort === 'string' ? namedPort(set, port)?.containerPort : port.targetPort;
        if (typeof target !== 'number' || typeof port.port !== 'number' || target === port.port) return;
        report({
          object: service,
          path: ['spec', 'ports', i, 'targetPort'],
          set,
          message: explained(
            `port ${port.port} differs from targetPort ${shown(port.targetPort)}${target === port.targetPort ? '' : ` (${target})`}`,
            `a headless Service does not translate ports, so clients that connect to ${port.port} reach port ${port.port} of the pod`,
          ),
          fix: `set port: ${target}`,
          correction: { set: { port: target } },
        });
      });
    }
  },
};
