import { NATS_DRIVER, addStream } from './driver';
import { Scenario } from '../scenario';
import { staleNames } from '../servers/stale-names';
import { faultScenario } from '../servers/suite';

const fault = staleNames({ prepare: addStream });

export const natsStaleNames: Scenario = {
  ...faultScenario({ ...NATS_DRIVER, faults: [fault] }, [fault.name]),
  name: 'nats-stale-names',
  description: `NATS keeps every acknowledged message when ${fault.title}`,
  system: 'NATS',
  slow: true,
};
