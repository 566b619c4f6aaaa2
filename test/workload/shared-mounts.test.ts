import { Size, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { StatefulWorkload } from '../../src';

const RULE = 'container-props-shared';

describe('a volumeMounts list that two containers have', () => {
  test('gets a warning if a volume claim template is mounted in only one of them', () => {
    const workload = new StatefulWorkload(Testing.chart(), 'store', { replicas: 3 });
    const volumeMounts: kplus.VolumeMount[] = [];
    const [main] = ['main', 'proxy'].map((name) => workload.addContainer({ name, image: 'store:1', volumeMounts }));
    workload.claim('data', { storage: Size.gibibytes(1) }).mount(main, '/data');
    expect(workload.findings.filter(({ ruleId }) => ruleId === RULE)).toMatchObject([
      { path: 'claim("data").mount', message: expect.stringContaining('container proxy of test/store') },
    ]);
  });
});
