import { NATS_DRIVER, addStream } from './driver';
import { Scenario } from '../../runner/scenario';
import { staleNames } from '../faults/stale-names';
import { faultScenario } from '../faults/suite';

/** NATS itself accepts a route from any server with the same cluster name and password. */
const fault = staleNames({ prepare: addStream, twinPassword: 'another-password' });

export const natsStaleNames: Scenario = {
  ...faultScenario({ ...NATS_DRIVER, faults: [fault] }, [fault.name]),
  name: 'nats-stale-names',
  description: `NATS keeps every acknowledged message when ${fault.title} that has another password`,
  system: 'NATS',
  slow: true,
  whyNoDryRun: 'each of its steps runs inside a rule of iptables',
};
