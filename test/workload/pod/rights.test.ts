import { JsonPatch, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Keep, PodDefaults, StatefulWorkload, type StatefulWorkloadProps } from '../../../src';
import { chart, mistakes } from '../../support';

const ID = 'root-without-capabilities';
const ROOT = { user: 0, ensureNonRoot: false };
const FOR_FILES = 'kplus.Capability.CHOWN, kplus.Capability.DAC_OVERRIDE, kplus.Capability.FOWNER';
const SEVEN = `${FOR_FILES}, kplus.Capability.KILL, kplus.Capability.NET_BIND_SERVICE, kplus.Capability.SETGID, kplus.Capability.SETUID`;
const SYSCTL =
  "for the port below 1024 write securityContext: { sysctls: [{ name: 'net.ipv4.ip_unprivileged_port_start', value: '0' }] } on the workload";

type Container = Partial<kplus.ContainerProps>;

function declare(props: StatefulWorkloadProps, container: Container = {}, level?: string): StatefulWorkload {
  const scope = chart();
  const labels = { 'pod-security.kubernetes.io/enforce': level! };
  if (level) {
    new kplus.Namespace(scope, 'prod', { metadata: { name: 'prod', labels, annotations: Keep.annotations() } });
  }
  const workload = new StatefulWorkload(scope, 'app', { replicas: 2, ...props });
  const main = workload.addContainer({
    image: 'example.com/app:1.0',
    portNumber: 8080,
    readiness: kplus.Probe.fromTcpSocket(),
    resources: { memory: { request: Size.gibibytes(1) } },
    ...container,
  });
  workload.claim('data', { storage: Size.gibibytes(1) }).mount(main, '/data');
  return workload;
}

const idsOf = (workload: StatefulWorkload) => mistakes(workload).map(({ ruleId }) => ruleId);
const fixesOf = (workload: StatefulWorkload) => mistakes(workload).map(({ fix }) => fix);

describe('a root container whose capabilities our defaults drop', () => {
  test('gets a warning that keeps the user, and says how to state that it needs none', () => {
    const fix = `keep the user, and write capabilities: { add: [${SEVEN}] } in the container's securityContext; if it works without them, state that with capabilities: { drop: [kplus.Capability.ALL] }`;
    expect(mistakes(declare({ runAs: 0 }))).toMatchObject([{ ruleId: ID, severity: 'warning', fix }]);
  });

  test.each<[string, StatefulWorkloadProps, Container]>([
    ['the user is in the security context of the pod', { securityContext: { user: 0 } }, {}],
    ['the user is in that of the container', { runAs: 1000 }, { securityContext: ROOT }],
    ['only runAsNonRoot is off', { securityContext: { ensureNonRoot: false } }, {}],
    ['a script replaces a server that needs none', { runAs: 0 }, { image: 'redis:8.2', command: ['/start'] }],
    ['such a server has a low port', { runAs: 0 }, { image: 'redis:8.2', portNumber: 379 }],
    ['the image may be a copy of a known one', { runAs: 0 }, { image: 'example.com/nginx:1.29' }],
  ])('gets the warning if %s', (_, props, container) => {
    expect(idsOf(declare(props, container))).toContain(ID);
  });

  test.each<[string, StatefulWorkloadProps, Container]>([
    ['it drops them itself', {}, { securityContext: { capabilities: { drop: [kplus.Capability.ALL] } } }],
    ['it adds one', {}, { securityContext: { capabilities: { add: [kplus.Capability.CHOWN] } } }],
    ['it drops none', {}, { securityContext: { capabilities: { drop: [] } } }],
    ['it is privileged', {}, { securityContext: { privileged: true } }],
    ['its server needs none', {}, { image: 'redis:8.2' }],
    ['a rule proves the failure', {}, { image: 'redis:7.4' }],
    ['the defaults drop nothing', { podDefaults: PodDefaults.baseline() }, {}],
    ['it is acknowledged', { acknowledge: { [ID]: 'it runs' } }, {}],
  ])('does not get the warning if %s', (_, props, container) => {
    expect(idsOf(declare({ runAs: 0, ...props }, container))).not.toContain(ID);
  });

  test('does not get the warning if a JSON patch adds capabilities', () => {
    const workload = declare({ runAs: 0 });
    workload.statefulSet.addJsonPatch(
      JsonPatch.add('/spec/template/spec/containers/0/securityContext/capabilities/add', ['CHOWN']),
    );
    expect(idsOf(workload)).toEqual([]);
  });

  test.each([
    [1000, 'addJob("setup").securityContext'],
    [0, 'addContainer("main").securityContext'],
  ])('is reported once if it is in a Job beside members with the user %d', (runAs, path) => {
    const workload = declare({ runAs });
    workload.addJob('setup', { command: ['setup'], securityContext: ROOT });
    expect(mistakes(workload)).toMatchObject([{ ruleId: ID, path }]);
  });
});

describe('the advice of a synth', () => {
  test('offers only the baseline defaults for nginx without a user', () => {
    expect(fixesOf(declare({}, { image: 'nginx:1.29' }))).toEqual([
      'write podDefaults: PodDefaults.baseline() without ensureNonRoot, which runs the image as its own user',
    ]);
  });

  test.each(['example.com/app:1.0', 'nginx:1.29', 'vaultwarden/server:1.34.3'])(
    'names the sysctl but not the baseline defaults for %s on port 80 in a restricted namespace',
    (image) => {
      const [fix] = fixesOf(declare({}, { image, portNumber: 80 }, 'restricted'));
      expect(fix).toContain(SYSCTL);
      expect(fix).not.toContain('baseline');
    },
  );

  test.each<[Container, string]>([
    [{ command: ['true'] }, 'write securityContext: { user } in addInitContainer()'],
    [{ command: ['chown', 'root', '/data'] }, 'write user: 0, ensureNonRoot: false'],
    [{ image: 'nginx:1.29' }, 'write user: 0, ensureNonRoot: false'],
  ])('changes only an init container with %j if the server needs no runAs', (container, fix) => {
    const workload = declare({}, { image: 'grafana/tempo:2.8.2' });
    workload.addInitContainer({ image: 'busybox:1.37', ...container });
    expect(mistakes(workload).find(({ ruleId }) => ruleId === 'run-as-user-known')!.fix).toContain(fix);
  });

  test('names the sysctl beside a known user', () => {
    expect(fixesOf(declare({}, { image: 'redis:7.4', portNumber: 379 }))[0]).toBe(
      `write runAs: 999, and ${SYSCTL}; or, on OpenShift, set ClusterContext.PLATFORM`,
    );
  });

  test('does not change the user of the server for the sake of a second container', () => {
    const workload = declare({ runAs: 1000 });
    workload.addContainer({ name: 'proxy', image: 'nginx:1.29' });
    expect(fixesOf(workload)).toEqual([
      `write user: 0, ensureNonRoot: false, capabilities: { add: [${SEVEN}] } in the container's securityContext; or keep the user, and mount an emptyDir at /var/cache/nginx and another at /run`,
    ]);
  });

  test.each([
    [{ user: 0 }, 'run-as-non-root'],
    [ROOT, 'init-command-permitted'],
  ])('gives an init container with %j the capabilities for chown', (securityContext, ruleId) => {
    const workload = declare({ runAs: 1000 });
    workload.addInitContainer({ image: 'busybox:1.37', command: ['chown', '1000', '/data'], securityContext });
    const fix = expect.stringContaining(
      `write user: 0, ensureNonRoot: false, capabilities: { add: [${FOR_FILES}] } in`,
    );
    expect(mistakes(workload)).toMatchObject([{ ruleId, fix }]);
  });
});
