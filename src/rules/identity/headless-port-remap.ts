import { namedPort } from '../../model/objects/containers/container-ports';
import { isDeclared } from '../../model/objects/declared';
import { type HostUser, namesOfUsers, usersOfHost } from '../../model/objects/hosts/host-users';
import { serviceViews } from '../../model/objects/network/services';
import { addNew } from '../../model/values/collections';
import { shown } from '../../model/values/json';
import { explained } from '../../text/message';
import type { Problem, Rule } from '../rule';

export const headlessPortRemap: Rule = {
  id: 'headless-port-remap',
  severity: 'warning',
  title: 'port and targetPort are equal on a headless Service',
  source: 'kubernetes v1.28.15 pkg/apis/core/validation/validation.go L5363',
  dependsOn: ['Service.spec.ports[].port'],
  all: (all, report) => {
    for (const { service, name, namespace, ports, headless, set } of serviceViews(all)) {
      if (!headless) continue;
      const listed = new Set(ports.map(({ port, protocol = 'TCP' }) => `${port}/${protocol}`));
      ports.forEach((port, i) => {
        const target = typeof port.targetPort === 'string' ? namedPort(set, port)?.containerPort : port.targetPort;
        if (typeof target !== 'number' || typeof port.port !== 'number' || target === port.port) return;
        const everyUser = usersOfHost(all, namespace, name);
        // An earlier fix for this Service may already ask for the same number.
        const isListed = !addNew(listed, `${target}/${port.protocol ?? 'TCP'}`);
        const affected = isListed && port.name ? [port.port, port.name] : [port.port];
        const users = everyUser.filter((user) => affected.includes(user.port));
        // A client may get its port from another setting. The members themselves often only look up addresses.
        const mayConnect = ({ isRoute, object, port: used }: HostUser): boolean =>
          !isRoute && (used === undefined ? object !== set.object : used === port.port);
        report({
          object: service,
          severity: isDeclared(set) || everyUser.some(mayConnect) ? 'warning' : 'info',
          path: ['spec', 'ports', i, 'targetPort'],
          set,
          message: explained(
            `port ${port.port} differs from targetPort ${shown(port.targetPort)}${target === port.targetPort ? '' : ` (${target})`}`,
            `a headless Service does not translate ports, so clients that connect to ${port.port} reach port ${port.port} of the pod`,
          ),
          ...remedy(target, isListed, users),
        });
      });
    }
  },
};

/** @param isListed whether the Service already has the target port, which the API server allows only once */
function remedy(target: number, isListed: boolean, users: readonly HostUser[]): Pick<Problem, 'fix' | 'correction'> {
  const fix = isListed
    ? `remove this port, because another port of the Service also leads to ${target}`
    : `set port: ${target}`;
  if (users.length > 0) {
    return {
      fix: `${fix}, and in the same change replace port ${users[0].port} with ${target} in ${namesOfUsers(users)}`,
    };
  }
  return { fix, correction: isListed ? undefined : { set: { port: target } } };
}
