import { NATS_DRIVER, addStream } from './driver';
import { Scenario } from '../../runner/scenario';
import { restartOnFullDisks } from '../faults/disk-faults';
import { faultScenario } from '../faults/suite';
import type { Fault } from '../faults/trial';

const fault: Fault = {
  ...restartOnFullDisks,
  fresh: true,
  run: async (trial) => {
    await trial.create();
    await addStream(trial);
    await trial.verify();
    await restartOnFullDisks.run(trial);
  },
};

export const natsFullDisk: Scenario = {
  ...faultScenario({ ...NATS_DRIVER, faults: [fault] }, [fault.name]),
  name: 'nats-full-disk',
  description: `NATS keeps every acknowledged message when ${fault.title}`,
  system: 'NATS',
  slow: true,
};
