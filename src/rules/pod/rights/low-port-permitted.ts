import { ImageSteps } from './image-steps';
import { fixedBy } from './remedies';
import { lacksCapability, lowPortIndex, startUserIn } from '../../../model/objects/containers/rights';
import { onWindows } from '../../../model/objects/storage/mounts';
import { shown } from '../../../model/values/json';
import { explained } from '../../../text/message';
import { SECURITY_CONTEXT } from '../../constraints/rows';
import type { Rule } from '../../rule';

const BIND = 'NET_BIND_SERVICE';

export const lowPortPermitted: Rule = {
  id: 'low-port-permitted',
  severity: 'info',
  title: 'a container with a port below 1024 may listen on it with every container runtime',
  source: 'the scenario image-nginx, on containerd 1.6; containerd/nerdctl#4595 (the default of containerd 2.0)',
  dependsOn: [SECURITY_CONTEXT],
  set: (set, report, { platform }) => {
    for (const holder of onWindows(set) ? [] : set.containers) {
      const index = lowPortIndex(set, holder);
      if (index === undefined || ImageSteps.of(set, holder)?.ofFile.includes(BIND)) continue;
      const { container } = holder;
      const isOtherUser = startUserIn(set, holder, platform)?.isRoot === false;
      const isDropped = lacksCapability(container, BIND);
      if (!isOtherUser && !isDropped) continue;
      const isOnNode = set.pod.hostNetwork === true;
      const reserves = isOnNode
        ? 'the node reserves such ports'
        : 'the runtime reserves such ports, as containerd 1.x does';
      // The sysctl holds for the whole pod, so one finding is enough.
      return report({
        object: set.object,
        path: [...holder.path, 'ports', index, 'containerPort'],
        message: explained(
          `container ${shown(container.name)} has port ${container.ports[index].containerPort}, but ${isOtherUser ? 'does not run as root' : `lacks ${BIND}`}`,
          `if ${reserves}, the server cannot listen on it${isDropped ? '' : `, unless its program has ${BIND} as a file capability`}`,
        ),
        ...fixedBy(
          isOnNode ? ['use a port from 1024, because hostNetwork allows no network sysctls'] : [{ kind: 'low ports' }],
        ),
      });
    }
  },
};
