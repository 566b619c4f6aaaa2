import { Chart, Size, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Keep, PlatformDefaults, PodDefaults, StatefulWorkload, type StatefulWorkloadProps } from '../../src';
import { chart, mistakes, pod, set } from '../support';

function web(scope: Chart, props: StatefulWorkloadProps = {}, image = 'nginx:1.29'): StatefulWorkload {
  const workload = new StatefulWorkload(scope, 'db', { replicas: 2, podDefaults: PodDefaults.baseline(), ...props });
  workload.addContainer({ image, portNumber: 80, readiness: kplus.Probe.fromTcpSocket() });
  return workload;
}

function withClaim(workload: StatefulWorkload): StatefulWorkload {
  workload.claim('data', { storage: Size.gibibytes(1) }).mount(workload.containers[0], '/data');
  return workload;
}

describe('PodDefaults.baseline()', () => {
  const POD = { fsGroup: 1000, fsGroupChangePolicy: 'OnRootMismatch', seccompProfile: { type: 'RuntimeDefault' } };

  test.each(['nginx:1.29', 'caddy:2.11', 'example.com/app:1.0'])('runs %s without runAs or a warning', (image) => {
    expect(mistakes(withClaim(web(chart(), {}, image)))).toEqual([]);
  });

  test('differs from the recommended defaults only in the user and the capabilities', () => {
    const [ofBaseline, ofRecommended] = [chart(), chart()];
    withClaim(web(ofBaseline));
    withClaim(web(ofRecommended, { podDefaults: undefined, acknowledge: { 'run-as-user-known': 'a test' } }));
    const { template } = set(ofRecommended).spec;
    delete template.spec.securityContext.runAsNonRoot;
    delete template.spec.containers[0].securityContext;
    expect(set(ofBaseline).spec.template).toEqual(template);
    expect(pod(ofBaseline).securityContext).toEqual(POD);
  });

  test('also holds for init containers and Jobs, and an added capability drops no other', () => {
    const scope = chart();
    const workload = withClaim(web(scope));
    workload.addInitContainer({
      image: 'busybox:1.37',
      securityContext: { capabilities: { add: [kplus.Capability.MKNOD] } },
    });
    workload.addJob('setup', { command: ['true'] });
    const job = Testing.synth(scope).find(({ kind }) => kind === 'Job').spec.template.spec;
    expect([job.securityContext, job.containers[0].securityContext]).toEqual([POD, undefined]);
    expect(pod(scope).initContainers[0].securityContext).toEqual({ capabilities: { add: ['MKNOD'] } });
  });

  test('sets fsGroup only if the pods write to a PVC', () => {
    const scope = chart();
    const workload = web(scope);
    expect(workload.securityContext.fsGroup).toBeUndefined();
    const claim = kplus.PersistentVolumeClaim.fromClaimName(scope, 'claim', 'pages');
    workload.containers[0].mount('/pages', kplus.Volume.fromPersistentVolumeClaim(scope, 'pages', claim));
    expect(workload.securityContext.fsGroup).toBe(1000);
  });

  test.each([
    ['baseline', []],
    ['restricted', ['psa-restricted']],
  ])('gets these findings in a namespace that enforces %s: %j', (level, ids) => {
    const scope = chart();
    new kplus.Namespace(scope, 'prod', {
      metadata: {
        name: 'prod',
        labels: { 'pod-security.kubernetes.io/enforce': level },
        annotations: Keep.annotations(),
      },
    });
    expect(mistakes(withClaim(web(scope))).map(({ ruleId }) => ruleId)).toEqual(ids);
  });

  test.each([true, false])(
    'reports what is rendered in securityContext if readOnlyRootFilesystem is %s',
    (isReadOnly) => {
      const scope = chart();
      PlatformDefaults.of(scope).add({ readOnlyRootFilesystem: isReadOnly });
      const { securityContext, containers } = web(scope, { runAs: 33 });
      expect(securityContext).toMatchObject({ ensureNonRoot: false, user: 33, group: 33, fsGroup: 33 });
      expect(containers[0].securityContext).toMatchObject({
        ensureNonRoot: false,
        allowPrivilegeEscalation: true,
        readOnlyRootFilesystem: isReadOnly,
      });
    },
  );
});
