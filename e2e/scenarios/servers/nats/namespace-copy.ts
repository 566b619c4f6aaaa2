import { NATS_DRIVER, addStream } from './driver';
import { Scenario } from '../../runner/scenario';
import { namespaceCopy } from '../faults/namespace-copy';
import { faultScenario } from '../faults/suite';

const fault = namespaceCopy({ prepare: addStream });

export const natsNamespaceCopy: Scenario = {
  ...faultScenario({ ...NATS_DRIVER, faults: [fault] }, [fault.name]),
  name: 'nats-namespace-copy',
  description: `NATS keeps every acknowledged message and gains no other when ${fault.title}`,
  system: 'NATS',
  slow: true,
  whyNoDryRun: 'it copies the live objects of a namespace, and watches the connections with conntrack',
};
