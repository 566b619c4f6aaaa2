import { type Chart, JsonPatch, Testing } from 'cdk8s';
import { Disruption, StatefulWorkload, type StatefulWorkloadProps } from '../../../src';

const CONTAINER = '/spec/template/spec/containers/0';
const TWICE = [
  JsonPatch.add(
    '/spec/template/spec/volumes',
    ['a', 'b'].map((name) => ({ name, emptyDir: {} })),
  ),
  JsonPatch.add(
    `${CONTAINER}/volumeMounts`,
    ['a', 'b'].map((name) => ({ name, mountPath: '/cache' })),
  ),
];

function chartWith(patches: JsonPatch[], props: StatefulWorkloadProps = {}): Chart {
  const chart = Testing.chart();
  const workload = new StatefulWorkload(chart, 'db', { disruption: Disruption.allowOutage('one pod'), ...props });
  workload.addContainer({ image: 'example.com/db:1' });
  workload.statefulSet.addJsonPatch(...patches);
  return chart;
}

function failureOf(chart: Chart): string {
  try {
    Testing.synth(chart);
    return '';
  } catch (error) {
    return (error as Error).message;
  }
}

test.each([
  ['mount-path-unique', TWICE],
  ['container-name-valid', [JsonPatch.replace(`${CONTAINER}/name`, 'Not_A_Name')]],
  ['container-image-present', [JsonPatch.replace(`${CONTAINER}/image`, 'example.com/db:1 ')]],
])(
  'the error %s does not suggest acknowledge(), because Kubernetes could not create the pods anyway',
  (ruleId, patches) => {
    const failure = failureOf(chartWith(patches));
    expect(failure).toContain(ruleId);
    expect(failure).not.toContain('accept it');
  },
);

test('acknowledging an error lets the synth pass, even if the error prevents Kubernetes from creating the pods', () => {
  expect(failureOf(chartWith(TWICE, { acknowledge: { 'mount-path-unique': 'as an earlier message said' } }))).toBe('');
});

test('an error that does not prevent pods from running, such as a grace period of zero, suggests acknowledge()', () => {
  const noGrace = [JsonPatch.add('/spec/template/spec/terminationGracePeriodSeconds', 0)];
  expect(failureOf(chartWith(noGrace))).toContain("or accept it: acknowledge('termination-grace-zero', '<why>')");
});
