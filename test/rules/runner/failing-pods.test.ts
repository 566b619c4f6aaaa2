import { JsonPatch } from 'cdk8s';
import { type StatefulWorkloadProps, UpdatePolicy } from '../../../src';
import { compare } from '../../../src/diff/pipeline/compare';
import { RULES } from '../../../src/rules';
import { DNS_RULES } from '../../../src/rules/dns';
import { isAboutFailingPods } from '../../../src/rules/runner/failing-pods';
import { judge } from '../../../src/rules/runner/run';
import { fsGroupSet } from '../../../src/rules/storage/fs-group-set';
import { sampledTest } from '../../sample';
import { db } from '../../support';
import { DELETE_ONLY_POD, DELETE_POD, afterChange, findings } from '../harness';
import { page } from '../page';

const withSpec = (objects: readonly any[], spec: object) =>
  objects.map((each) => (each.kind === 'StatefulSet' ? { ...each, spec: { ...each.spec, ...spec } } : each));
const ORDERED = { podManagementPolicy: 'OrderedReady' };

/** The correct example of a rule's page, with these fields in the pod or in its first container. */
function changed(id: string, ofPod: object, ofContainer: object = {}): any[] {
  const objects = structuredClone(page(id).correct.objects) as any[];
  const pod = objects.find(({ kind }) => kind === 'StatefulSet').spec.template.spec;
  Object.assign(pod, ofPod);
  Object.assign(pod.containers[0], ofContainer);
  return objects;
}

const EXAMPLES = [
  'fs-group-set',
  'image-capabilities',
  'key-file-mode',
  'mount-root-not-empty',
  'probe-host-loopback',
  'required-anti-affinity-capacity',
  'required-setting-present',
  'run-as-non-root',
  'startup-probe-recovery',
  'template-node-name',
].map((id) => ({ id, what: 'its example', incorrect: page(id).incorrect.objects, correct: page(id).correct.objects }));

const IS_READY = { exec: { command: ['pg_isready'] } };
const OTHER_CASES = [
  {
    id: 'template-pod-valid',
    what: 'a scheduler that cannot exist',
    incorrect: changed('template-pod-valid', { schedulerName: 'My Scheduler' }),
    correct: page('template-pod-valid').correct.objects,
  },
  {
    id: 'startup-probe-recovery',
    what: 'a short startup probe',
    incorrect: changed('startup-probe-recovery', {}, { startupProbe: IS_READY }),
    correct: page('startup-probe-recovery').correct.objects,
  },
  {
    id: 'liveness-differs-from-readiness',
    what: 'a server that recovers its data',
    incorrect: withSpec(
      changed('startup-probe-recovery', {}, { startupProbe: null, livenessProbe: IS_READY, readinessProbe: IS_READY }),
      { replicas: 1 },
    ),
    correct: withSpec(page('startup-probe-recovery').correct.objects, { replicas: 1 }),
  },
];

describe.each([...EXAMPLES, ...OTHER_CASES])('a finding of $id about $what', ({ id, incorrect, correct }) => {
  const rule = RULES.find((each) => each.id === id)!;
  const fixWith = (spec: object) => findings(rule, withSpec(incorrect, spec), 38)[0].fix;
  const warningsWith = (spec: object) =>
    compare(withSpec(incorrect, spec), withSpec(correct, spec), { minor: 38 }).changes.filter(
      ({ ruleId }) => ruleId === 'diff-update-waits',
    );

  test('says to delete a failing pod, and diff warns about the fix without stopping it', () => {
    expect(fixWith(ORDERED)).toContain(DELETE_ONLY_POD);
    expect(warningsWith(ORDERED)).toMatchObject([{ effect: 'none', severity: 'warning' }]);
  });

  test.each([
    { podManagementPolicy: 'Parallel' },
    { ...ORDERED, updateStrategy: { type: 'Recreate' } },
    { ...ORDERED, updateStrategy: { type: 'OnDelete' } },
  ])('needs neither with %j', (spec) => {
    expect(fixWith(spec)).not.toContain(DELETE_ONLY_POD);
    expect(warningsWith(spec)).toEqual([]);
  });
});

sampledTest.each(
  RULES.filter((rule) => !DNS_RULES.includes(rule) && !isAboutFailingPods(rule) && rule.failsStart === undefined),
)('the example of $id does not say that a pod fails which a new template would repair', (rule) => {
  const found = judge(page(rule.id).incorrect.objects, [rule], { minor: 34, clusterDomain: 'cluster.local' });
  const ofTemplate = found.filter(
    ({ finding, path }) => path[1] === 'template' && finding.acknowledgeable && !finding.neverWorks,
  );
  const messages = ofTemplate.map(({ finding }) => finding.message);
  const saysPodFails = /(not|never) (starts?|becomes? ready)\b|stays? Pending|keeps killing/;
  expect(messages.filter((message) => saysPodFails.test(message))).toEqual([]);
});

describe.each(['redis:8.2.1', 'valkey/valkey:9'])('the finding that %s cannot write', (image) => {
  const fixWith = (...args: string[]) =>
    afterChange(fsGroupSet, ({ pod, container }) => {
      pod.securityContext = { fsGroup: 1001 };
      Object.assign(container, {
        image,
        args: ['--dir', '/mnt', ...args],
        securityContext: {},
        volumeMounts: [{ name: 'data', mountPath: '/mnt' }],
      });
    })[0].fix;

  test('has a rescue for a server that runs', () => {
    expect(fixWith('--appendonly', 'no')).toContain('in each pod, run chown 999 /mnt');
    expect(fixWith('--appendonly', 'no')).not.toContain(DELETE_ONLY_POD);
  });

  test('has none for a server that never starts', () => {
    expect(fixWith('--appendonly', 'yes')).not.toContain('chown');
    expect(fixWith('--appendonly', 'yes')).toContain(DELETE_POD);
  });
});

describe('the advice to delete a failing pod of a StatefulWorkload', () => {
  const fixWith = (props: StatefulWorkloadProps) => {
    const { workload } = db(props);
    workload.statefulSet.addJsonPatch(
      JsonPatch.replace('/spec/template/spec/containers/0/readinessProbe/tcpSocket/port', 'missing'),
    );
    return workload.findings.find(({ ruleId }) => ruleId === 'probe-port-exists')!.fix;
  };

  test.each([
    [{}, 0],
    [{ ordinalsStart: 5 }, 5],
  ])('with %j first asks for fromOrdinal: %i, because the default brings the old template back', (props, first) => {
    expect(fixWith(props)).toContain(
      `${DELETE_ONLY_POD}; first also set updatePolicy: UpdatePolicy.rolling({ fromOrdinal: ${first} }), or the deleted pod`,
    );
  });

  test.each([{ replicas: 1 }, { updatePolicy: UpdatePolicy.rolling({ fromOrdinal: 0 }) }])(
    'asks for nothing else with %j',
    (props) => {
      expect(fixWith(props).slice(-DELETE_ONLY_POD.length)).toBe(DELETE_ONLY_POD);
    },
  );
});
