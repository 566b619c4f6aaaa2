import { ApiObject, Duration, JsonPatch } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Disruption, Members, PodDisruptionBudget, StatefulWorkload } from '../../../src';
import { Finding } from '../../../src/rules/finding';
import { findingLine } from '../../../src/rules/finding-line';
import { declared } from '../../../src/workload/stages/problem';
import { advisedLine, printWarnings } from '../../../src/workload/stages/report';
import { causesOnly } from '../../../src/workload/stages/root-causes';
import { verdictOn } from '../../../src/workload/stages/stages';
import { chart, db, mistakes, refusal } from '../../support';

describe('the text of a finding in a synth', () => {
  const finding = (more: Partial<Finding>): Finding => ({
    ruleId: 'any-rule',
    severity: 'error',
    message: 'broken',
    fix: 'mend it',
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    namespace: 'prod',
    name: 'db',
    path: 'spec.x',
    acknowledgeable: false,
    ...more,
  });

  test('gives the rule, the object, the field, the problem and the fix', () => {
    expect(advisedLine(finding({}), 'workload')).toBe('any-rule: StatefulSet prod/db spec.x: broken; mend it');
    expect(findingLine(finding({ namespace: '', path: '' }))).toBe('any-rule: StatefulSet db: broken; mend it');
  });

  test.each([
    ['StatefulSet', 'spec.replicas', 'replicas'],
    [
      'StatefulSet',
      'spec.updateStrategy.rollingUpdate.partition',
      'updatePolicy: UpdatePolicy.rolling({ fromOrdinal })',
    ],
    ['StatefulSet', 'spec.volumeClaimTemplates[0].spec.accessModes', 'accessModes of claim()'],
    ['StatefulSet', 'spec.template.spec.containers[1].livenessProbe.httpGet.port', 'liveness of addContainer()'],
    ['StatefulSet', 'spec.template.spec.initContainers[0].image', 'image of addContainer()'],
    ['PodDisruptionBudget', 'spec.minAvailable', 'disruption'],
  ])('names the prop that sets the %s field %s', (kind, path, prop) => {
    expect(advisedLine(finding({ kind, path }), 'workload')).toBe(
      `any-rule: ${kind} prod/db ${path}: broken; mend it; in your code: ${prop}`,
    );
    expect(findingLine(finding({ kind, path }))).toBe(`any-rule: ${kind} prod/db ${path}: broken; mend it`);
  });

  test.each([
    ['spec.template.spec.securityContext.runAsUser', 'runAs: 999', true],
    [
      'spec.template.spec.containers[1].securityContext.runAsUser',
      'securityContext: { user: 999 } in addContainer()',
      false,
    ],
  ])('suggests the prop that sets the user id of the image, for the field %s', (path, prop, isOfPod) => {
    const subjects = {
      imageUser: { image: 'redis:8.2', runAs: 999 },
      remedy: [{ kind: 'user', id: 999, isOfPod }] as const,
    };
    const findings = new Map([
      ['db', [{ ...finding({ ruleId: 'run-as-user-known', severity: 'warning', path }), subjects }]],
    ]);
    causesOnly(findings);
    expect(advisedLine(findings.get('db')![0], 'workload').split('might run as root; ')[1]).toBe(`write ${prop}`);
  });

  test('says how to acknowledge an error that can be acknowledged, but not a warning', () => {
    expect(advisedLine(finding({ acknowledgeable: true }), 'workload')).toBe(
      "any-rule: StatefulSet prod/db spec.x: broken; mend it; or accept it: acknowledge('any-rule', '<why>')",
    );
    expect(advisedLine(finding({ acknowledgeable: true }), 'server class')).toContain(
      "; or accept it: workload: { acknowledge: { 'any-rule': '<why>' } }",
    );
    expect(advisedLine(finding({ acknowledgeable: true, severity: 'warning' }), 'workload')).toBe(
      'any-rule: StatefulSet prod/db spec.x: broken; mend it',
    );
  });

  test('suggests Disruption.allowOutage() for a quorum of two', () => {
    expect(refusal(db({ replicas: 2, members: Members.quorum() }).chart)).toMatch(
      /in your code: disruption: Disruption\.oneAtATime\(\) with three replicas or more, or Disruption\.allowOutage\('<why>'\)$/,
    );
  });

  test('suggests no props of StatefulWorkload for a standalone PodDisruptionBudget', () => {
    const scope = chart();
    new PodDisruptionBudget(scope, 'web', {
      replicas: 1,
      selector: { app: 'web' },
      disruption: Disruption.keepAtLeast(1),
    });
    expect(refusal(scope)).not.toMatch(/in your code|acknowledge[(:]/);
  });
});

describe('one mistake is reported once, without follow-up findings', () => {
  const errors = (id: string, props: object = {}) =>
    db(props, chart(), id)
      .workload.findings.filter((f) => f.severity === 'error')
      .map((f) => f.ruleId);

  test.each(['d'.repeat(64), 'Data_Base', 'data.base'])(
    'the invalid name %s gives one error, although the Service and the labels use it too',
    (name) => {
      expect(errors(name)).toEqual(['sts-name-dns-label']);
    },
  );

  test('a separately set Service name that is also invalid gets its own error', () => {
    expect(errors('Data_Base', { headlessService: { name: 'Other_Name' } })).toEqual([
      'sts-name-dns-label',
      'service-name-dns1035',
    ]);
  });

  test('two workloads with the same name give one finding, even if both add Services', () => {
    const scope = chart();
    const both = [db({}, scope), db({ metadata: { name: 'db' } }, scope, 'other')];
    for (const { workload } of both) {
      workload.addClientService();
      workload.addPeerServices();
      workload.peers('{peer}');
    }
    expect(both.flatMap(({ workload }) => mistakes(workload).map(({ ruleId, kind }) => [ruleId, kind]))).toEqual([
      ['duplicate-object', 'StatefulSet'],
    ]);
  });

  test('an undefined or empty selector value gives one error', () => {
    const missing: any = undefined;
    expect(mistakes(db({ selector: { app: missing } }).workload).map(({ ruleId, path }) => [ruleId, path])).toEqual([
      ['entry-without-value', 'selector["app"]'],
    ]);
    expect(errors('db', { selector: { app: '' } })).toEqual(['selector-not-empty']);
  });

  test.each([
    [1, 'write runAs: 999'],
    [2, 'write securityContext: { user: 999 } in addContainer()'],
  ])(
    "a missing runAs for a known image, in a pod with %s containers, gives one finding with the image's user id and the prop to set",
    (containers, line) => {
      const workload = new StatefulWorkload(chart(), 'redis', { replicas: 3 });
      workload.addContainer({
        image: 'redis:8.2',
        ports: [{ name: 'redis', number: 6379 }],
        readiness: kplus.Probe.fromTcpSocket({ port: 6379 }),
      });
      if (containers === 2) workload.addContainer({ name: 'exporter', image: 'example/exporter:1' });
      expect(mistakes(workload).map((finding) => findingLine(finding).split('.runAsUser: ')[1])).toEqual([
        `redis:8.2 runs as user 999, but your code sets no user: the kubelet does not start a container that might run as root; ${line}; or, on OpenShift, set ClusterContext.PLATFORM`,
      ]);
    },
  );

  test('a port number of NaN is reported for the port, and not again for the probe that uses it', () => {
    const { workload } = db();
    workload.addContainer({
      name: 'two',
      image: 'example/two:1',
      ports: [{ name: 'x', number: NaN }],
      readiness: kplus.Probe.fromTcpSocket({ port: NaN }),
    });
    expect(mistakes(workload).map(({ ruleId }) => ruleId)).toEqual(['container-port-valid']);
  });

  test('a probe on a port number that no container declares gives one warning', () => {
    const { workload } = db();
    workload.addContainer({
      name: 'two',
      image: 'example/two:1',
      ports: [{ name: 'x', number: 9000 }],
      readiness: kplus.Probe.fromTcpSocket({ port: 9001 }),
    });
    expect(mistakes(workload).map(({ ruleId, severity }) => [ruleId, severity])).toEqual([
      ['probe-port-exists', 'warning'],
    ]);
  });

  test.each<[string, (workload: StatefulWorkload) => unknown]>([
    ['addClientService', (workload) => workload.addClientService()],
    ['exposeViaService', (workload) => workload.exposeViaService()],
    ['exposeViaIngress', (workload) => workload.exposeViaIngress('/')],
  ])('two workloads with the same name that both call %s() give one finding', (_, expose) => {
    const scope = chart();
    const both = [db({}, scope), db({ metadata: { name: 'db' } }, scope, 'other')];
    both.forEach(({ workload }) => expose(workload));
    expect(both.flatMap(({ workload }) => mistakes(workload).map(({ ruleId, kind }) => [ruleId, kind]))).toEqual([
      ['duplicate-object', 'StatefulSet'],
    ]);
  });

  describe('when pod names are computed from replicas and ordinalsStart', () => {
    const anything = (value: unknown): any => value;
    const said = (workload: StatefulWorkload) =>
      mistakes(workload)
        .filter(({ path }) => path !== 'software')
        .map(({ ruleId, path }) => [ruleId, path]);

    test.each([NaN, '3', 2.5])('the invalid value replicas: %p is reported only at spec.replicas', (replicas) => {
      const { workload } = db({ replicas: anything(replicas) });
      workload.fqdn(0);
      workload.peers('{fqdn}');
      workload.byOrdinal({ first: ['a'], others: ['b'] });
      expect(said(workload)).toEqual([['integer-fields', 'spec.replicas']]);
    });

    test.each([NaN, '1', 2.5])(
      'the invalid value ordinalsStart: %p is reported only at spec.ordinals.start',
      (start) => {
        const { workload } = db({ ordinalsStart: anything(start) });
        workload.fqdn(0);
        workload.peers('{fqdn}');
        expect(said(workload)).toEqual([['integer-fields', 'spec.ordinals.start']]);
      },
    );

    test('fqdn() for a pod that does not exist is reported if both props are valid integers', () => {
      const { workload } = db();
      workload.fqdn(7);
      expect(said(workload)).toEqual([['ordinal-unknown', 'fqdn(7)']]);
      const parked = db({ replicas: 0 }).workload;
      parked.fqdn(0);
      expect(said(parked)).toEqual([
        ['ordinal-unknown', 'fqdn(0)'],
        ['replicas-zero', 'spec.replicas'],
      ]);
    });
  });

  test.each([
    ['"999"', '999', 'integer-fields'],
    ['-1', -1, 'pod-security-ids'],
  ])('runAs: %s gives one finding', (_, runAs: any, ruleId) => {
    expect(mistakes(db({ runAs }).workload).map((finding) => [finding.ruleId, finding.path])).toEqual([
      [ruleId, 'spec.template.spec.securityContext.runAsUser'],
    ]);
  });

  test('"[object Object]" in an image name gives one finding', () => {
    const { workload } = db();
    workload.addContainer({ name: 'two', image: `redis:${{}}`, readiness: kplus.Probe.fromCommand(['true']) });
    expect(mistakes(workload).map(({ ruleId }) => ruleId)).toEqual(['missing-value']);
  });

  test.each<[string, object, string]>([
    ['a failureThreshold of NaN', { port: 9000, failureThreshold: NaN }, 'integer-fields'],
    ['a port number that is a string in both the container and the probe', { port: '6379' }, 'container-port-valid'],
  ])('a probe with %s gives one finding', (_, options: any, ruleId) => {
    const { workload } = db();
    const number = options.port;
    workload.addContainer({
      name: 'two',
      image: 'example/two:1',
      ports: [{ name: 'x', number }],
      readiness: kplus.Probe.fromTcpSocket(options),
    });
    expect(mistakes(workload).map((finding) => finding.ruleId)).toEqual([ruleId]);
  });
});

describe('a problem in the props of a workload', () => {
  const said = { field: 'replicas', message: 'broken', fix: 'mend it' };

  test('becomes by default an error of the rule "declaration" that cannot be acknowledged, but may set its own rule and severity and allow acknowledging', () => {
    const { statefulSet } = db().workload;
    expect(declared(statefulSet, 'test/db', said)).toEqual({
      ruleId: 'declaration',
      severity: 'error',
      message: 'broken',
      fix: 'mend it',
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      namespace: 'prod',
      name: 'db',
      path: 'replicas',
      acknowledgeable: false,
      constructPath: 'test/db',
    });
    expect(
      declared(statefulSet, 'test/db', { ...said, ruleId: 'any', severity: 'warning', acknowledgeable: true }),
    ).toMatchObject({ ruleId: 'any', severity: 'warning', acknowledgeable: true });
  });
});

describe('printing the findings of a synth', () => {
  const finding = (change: Partial<Finding> = {}): Finding => ({
    ruleId: 'a-rule',
    severity: 'warning',
    message: 'what breaks',
    fix: 'what to write',
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    namespace: 'prod',
    name: 'web',
    path: 'spec.replicas',
    acknowledgeable: true,
    constructPath: 'test/web',
    ...change,
  });

  let written: string[];
  beforeEach(() => {
    written = [];
    jest.spyOn(process.stderr, 'write').mockImplementation((text) => written.push(String(text)) > 0);
  });
  afterEach(() => jest.restoreAllMocks());

  test('a line gives the rule, the object, the field, the problem and the fix, and omits the parts that are empty', () => {
    expect(findingLine(finding())).toBe('a-rule: StatefulSet prod/web spec.replicas: what breaks; what to write');
    expect(findingLine(finding({ namespace: '' }))).toBe(
      'a-rule: StatefulSet web spec.replicas: what breaks; what to write',
    );
    expect(findingLine(finding({ path: '' }))).toBe('a-rule: StatefulSet prod/web: what breaks; what to write');
    expect(findingLine(finding({ kind: '', namespace: '', name: '', path: '' }))).toBe(
      'a-rule: what breaks; what to write',
    );
  });

  test('warnings are wrapped to the width of a terminal', () => {
    const write = jest.fn();
    const stderr = jest
      .spyOn(process, 'stderr', 'get')
      .mockReturnValue({ isTTY: true, columns: 40, hasColors: () => false, write } as any);
    const env = jest.replaceProperty(process, 'env', {});
    printWarnings([finding({ message: 'word '.repeat(30) })]);
    stderr.mockRestore();
    env.restore();
    expect(write.mock.calls[0][0]).toMatch(/^warning .{1,32}\n(?: {2}.{1,38}\n){4,}$/);
  });

  test('warnings are printed with their construct path, errors and infos are not', () => {
    printWarnings([finding(), finding({ severity: 'error' }), finding({ severity: 'info' })]);
    expect(written).toEqual([
      'warning [test/web] a-rule: StatefulSet prod/web spec.replicas: what breaks; what to write\n',
    ]);
  });

  test("a warning about a workload's own objects ends with the prop to change", () => {
    const own = finding();
    printWarnings([own, finding({ constructPath: 'test/other' })], new Map([[own, 'workload']]));
    expect(written.join('').split('\n').slice(0, 2)).toEqual([
      'warning [test/web] a-rule: StatefulSet prod/web spec.replicas: what breaks; what to write; in your code: replicas',
      'warning [test/other] a-rule: StatefulSet prod/web spec.replicas: what breaks; what to write',
    ]);
  });

  test('nothing is printed if there are no warnings', () => {
    printWarnings([finding({ severity: 'info' })]);
    expect(written).toEqual([]);
  });
});

describe('the result of validating the charts of an app', () => {
  test('holds each rendered object of a workload, and the other objects of its chart', () => {
    const { chart: scope, workload } = db({ untracked: true });
    const beside = new ApiObject(scope, 'config', {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'config' },
    });
    const { rendered, findings, failed } = verdictOn(workload.node.root, [workload]);
    expect(rendered.inChart(scope).map(({ json }) => [json.kind, json.metadata.name])).toEqual([
      ['Service', 'db'],
      ['StatefulSet', 'db'],
      ['PodDisruptionBudget', 'db'],
      ['ConfigMap', 'config'],
    ]);
    expect(rendered.manifestOf(beside)).toEqual(beside.toJson());
    expect(findings.size).toBe(1);
    expect(findings.get(workload)).toEqual([]);
    expect(failed).toBe(false);
  });

  test('is a failure if any workload has an error, but not if there are only warnings', () => {
    const scope = chart();
    const parked = db({ replicas: 0, untracked: true }, scope, 'parked').workload;
    expect(verdictOn(parked.node.root, [parked]).failed).toBe(false);
    const broken = db({ untracked: true }, scope, 'broken').workload;
    broken.service.addJsonPatch(JsonPatch.remove('/spec/clusterIP'));
    const { findings, failed } = verdictOn(parked.node.root, [parked, broken]);
    expect(failed).toBe(true);
    expect([parked, broken].map((member) => findings.get(member)!.map(({ ruleId }) => ruleId))).toEqual([
      ['replicas-zero'],
      ['governing-service-headless'],
    ]);
  });

  test('names the container that cannot be rendered', () => {
    const { workload } = db();
    workload.addContainer({
      name: 'two',
      image: 'example/two:1',
      readiness: kplus.Probe.fromTcpSocket({ port: 1, periodSeconds: Duration.seconds(NaN) }),
    });
    expect(
      verdictOn(workload.node.root, [workload])
        .findings.get(workload)!
        .map(({ message }) => message),
    ).toEqual(['container "two" cannot be rendered: NaN must be a whole number of seconds']);
  });
});
