import { serviceViews } from '../../model/objects/network/services';
import { shown } from '../../model/values/json';
import { explained } from '../../text/message';
import type { Rule } from '../rule';

export const headlessPortNamed: Rule = {
  id: 'headless-port-named',
  severity: 'info',
  title: 'the port of a headless Service has a name',
  source: 'coredns v1.11.1 plugin/kubernetes/kubernetes.go (matchPortAndProtocol)',
  all: (all, report) => {
    for (const { service, name, ports, set, headless } of serviceViews(all)) {
      // With several ports, names are required, and `service-multiport-names` reports missing ones.
      if (!headless || ports.length !== 1 || ports[0].name) continue;
      report({
        object: service,
        path: ['spec', 'ports', 0, 'name'],
        set,
        message: explained(
          `port ${shown(ports[0].port)} has no name`,
          `there is no SRV record _<port>._tcp.${name} for discovering the members, and a service mesh cannot tell the protocol`,
        ),
        fix: 'give the port a name of at most 15 characters, such as its protocol',
      });
    }
  },
};
