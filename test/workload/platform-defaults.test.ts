import { App, Chart, Size, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Construct } from 'constructs';
import { FastApp, PlatformDefaults, PodDisruptionBudget, StatefulWorkload, StatefulWorkloadProps } from '../../src';

const DIGEST = `sha256:${'ab12'.repeat(16)}`;

function newChart(app = new App()): Chart {
  return new Chart(app, 'chart', { namespace: 'prod' });
}

function addWorkload(scope: Construct, props: StatefulWorkloadProps = {}): StatefulWorkload {
  const workload = new StatefulWorkload(scope, 'web', { replicas: 2, runAs: 1000, ...props });
  const container = workload.addContainer({
    image: 'acme.example/web:1',
    ports: [{ name: 'http', number: 8080 }],
    readiness: kplus.Probe.fromHttpGet('/', { port: 8080 }),
    resources: { memory: { request: Size.mebibytes(64) } },
  });
  workload.claim('data', { storage: Size.gibibytes(1) }).mount(container, '/data');
  return workload;
}

function statefulSetOf(chart: Chart): any {
  return Testing.synth(chart).find(({ kind }) => kind === 'StatefulSet');
}

describe('the scopes of PlatformDefaults', () => {
  test("a prop overrides the chart's defaults, which override the app's, key by key", () => {
    const app = new App();
    const chart = newChart(app);
    PlatformDefaults.of(chart).add({ nodeSelector: { b: 'chart', c: 'chart' }, priorityClassName: 'chart' });
    PlatformDefaults.of(app).add({ nodeSelector: { a: 'app', b: 'app', c: 'app' }, priorityClassName: 'app' });
    addWorkload(chart, { nodeSelector: { c: 'prop' } });
    const { nodeSelector, priorityClassName } = statefulSetOf(chart).spec.template.spec;
    expect([nodeSelector, priorityClassName]).toEqual([{ a: 'app', b: 'chart', c: 'prop' }, 'chart']);
  });

  test('pull secrets and tolerations from all scopes are combined, and the nearest toleration of a taint wins', () => {
    const app = new App();
    const tolerations = ['a', 'b'].map((key) => ({ key, value: 'app', effect: 'NoSchedule' }));
    PlatformDefaults.of(app).add({ imagePullSecrets: ['app', 'own'], tolerations });
    const chart = newChart(app);
    PlatformDefaults.of(chart).add({ imagePullSecrets: ['chart', 'app'] });
    const workload = addWorkload(chart, { dockerRegistryAuth: kplus.Secret.fromSecretName(chart, 'Own', 'own') });
    const taint = kplus.NodeTaintQuery.is('b', 'own', { effect: kplus.TaintEffect.NO_SCHEDULE });
    workload.scheduling.tolerate(kplus.Node.tainted(taint));
    const pod = statefulSetOf(chart).spec.template.spec;
    expect(pod.imagePullSecrets).toEqual([{ name: 'own' }, { name: 'chart' }, { name: 'app' }]);
    expect(pod.tolerations.map(({ key, value }: any) => `${key}=${value}`)).toEqual(['b=own', 'a=app']);
  });

  test('remove() stops a nested scope from inheriting the named defaults, such as storageClassName, and keeps the rest', () => {
    const chart = newChart();
    PlatformDefaults.of(chart).add({ storageClassName: 'fast', claimLabels: { a: 'b' }, priorityClassName: 'data' });
    const existing = new Construct(chart, 'Existing');
    PlatformDefaults.of(existing).remove('storageClassName', 'claimLabels');
    addWorkload(existing);
    const { volumeClaimTemplates, template } = statefulSetOf(chart).spec;
    expect([volumeClaimTemplates[0].metadata.labels, volumeClaimTemplates[0].spec.storageClassName]).toEqual([
      undefined,
      undefined,
    ]);
    expect(template.spec.priorityClassName).toBe('data');
  });

  test('the default labels for objects are not added to pod templates or volume claim templates', () => {
    const [plain, labelled] = [newChart(), newChart()];
    PlatformDefaults.of(labelled).add({ labels: { team: 'a' }, annotations: { note: 'b' } });
    [plain, labelled].forEach((chart) => addWorkload(chart));
    expect(statefulSetOf(labelled).metadata.labels.team).toBe('a');
    expect(statefulSetOf(labelled).spec).toEqual(statefulSetOf(plain).spec);
  });

  test('a standalone PodDisruptionBudget gets the default labels, but a cdk8s-plus Deployment does not', () => {
    const chart = newChart();
    PlatformDefaults.of(chart).add({ labels: { team: 'a' } });
    const podMetadata = { labels: { app: 'web' } };
    new kplus.Deployment(chart, 'Web', { replicas: 2, podMetadata, containers: [{ image: 'web:1' }] });
    new PodDisruptionBudget(chart, 'web', { selector: podMetadata.labels, replicas: 2 });
    expect(Testing.synth(chart).map(({ kind, metadata }) => [kind, metadata.labels?.team])).toEqual([
      ['Deployment', undefined],
      ['PodDisruptionBudget', 'a'],
    ]);
  });

  test('a FastApp applies the defaults exactly as an App does', () => {
    const [fast, usual] = [new FastApp(), new App()].map((app) => {
      PlatformDefaults.of(app).add({ podLabels: { team: 'a' }, readOnlyRootFilesystem: true });
      addWorkload(newChart(app));
      return app.synthYaml();
    });
    expect(fast).toContain('readOnlyRootFilesystem: true');
    expect(fast).toBe(usual);
  });
});

describe('PlatformDefaults for containers', () => {
  test('readOnlyRootFilesystem adds a /tmp volume, unless the container already mounts one or sets the field itself', () => {
    const chart = newChart();
    PlatformDefaults.of(chart).add({ readOnlyRootFilesystem: true, emptyDirSizeLimit: Size.mebibytes(10) });
    const workload = addWorkload(chart);
    const volume = kplus.Volume.fromEmptyDir(chart, 'Own', 'tmp-main', { sizeLimit: Size.mebibytes(5) });
    const sidecar = { image: 'acme.example/tool:1', resources: { memory: { request: Size.mebibytes(64) } } };
    workload.addContainer({ ...sidecar, name: 'mounted', volumeMounts: [{ path: '/tmp', volume }] });
    workload.addContainer({ ...sidecar, name: 'writes', securityContext: { readOnlyRootFilesystem: false } });
    const { containers, volumes } = statefulSetOf(chart).spec.template.spec;
    const found = containers.map(({ securityContext, volumeMounts }: any) => [
      securityContext.readOnlyRootFilesystem,
      volumeMounts?.find(({ mountPath }: any) => mountPath === '/tmp').name,
    ]);
    expect(found).toEqual([
      [true, 'tmp-main-2'],
      [true, 'tmp-main'],
      [false, undefined],
    ]);
    expect(volumes).toEqual([
      { name: 'tmp-main', emptyDir: { sizeLimit: '5Mi' } },
      { name: 'tmp-main-2', emptyDir: { sizeLimit: '10Mi' } },
    ]);
  });

  test("the user's own image gets its digest, but is not moved to the default registry", () => {
    const chart = newChart();
    PlatformDefaults.of(chart).add({ registry: 'mirror.example', imageDigests: { 'acme.example/web:1': DIGEST } });
    addWorkload(chart);
    expect(statefulSetOf(chart).spec.template.spec.containers[0].image).toBe(`acme.example/web:1@${DIGEST}`);
  });
});

describe('validating PlatformDefaults', () => {
  test('defaults that are added after a workload is declared are refused', () => {
    const chart = newChart();
    addWorkload(chart);
    expect(() => PlatformDefaults.of(chart).add({ labels: { team: 'a' } })).toThrow(
      'PlatformDefaults.of(chart).add():\n  chart/web is already declared, and would not get this change; call add() first.',
    );
  });

  test('all mistakes in the options are reported at once', () => {
    const options: any = {
      podLabel: {},
      annotations: { wave: -1 },
      registry: 'https://mirror.example',
      imageDigests: { busybox: 'ab12' },
      imagePullSecrets: 'pull',
      tolerations: [{ taint: 'a' }],
      helperResources: { memory: { request: Size.gibibytes(1), limit: Size.mebibytes(64) }, cpu: { limit: '1' } },
      emptyDirSizeLimit: '1Gi',
    };
    expect(() => PlatformDefaults.of(new App()).add(options)).toThrow(
      [
        'PlatformDefaults.of(app).add():',
        'podLabel: there is no such default; write one of the options, for example podLabels',
        'annotations["wave"]: expected a string; write the value in quotes',
        'registry: "https://mirror.example" is not a valid registry; write a host with an optional path, such as registry.example.com/hub',
        'imageDigests["busybox"]: a digest belongs to one tag of an image; write the key as <image>:<tag>',
        'imageDigests["busybox"]: "ab12" is not a valid image digest, so the image could not be pulled; write sha256: followed by 64 lowercase hexadecimal digits',
        'imagePullSecrets: expected a list; write the entries as [...]',
        'tolerations[0]: this is not a toleration; write an object with key, operator, value, effect, tolerationSeconds',
        'helperResources.cpu.limit: expected an amount of CPU above zero; write for example Cpu.millis(100)',
        'helperResources.memory: the request is above the limit, so the API server would reject the pods; lower the request or raise the limit',
        'emptyDirSizeLimit: expected a size above zero; write for example Size.mebibytes(256)',
      ].join('\n  '),
    );
  });

  test('claimLabels refuses the label by which Argo CD would track and delete the PVCs', () => {
    const claimLabels = { 'app.kubernetes.io/instance': 'shop' };
    expect(() => PlatformDefaults.of(new App()).add({ claimLabels })).toThrow(
      'claimLabels["app.kubernetes.io/instance"]: if Argo CD tracks resources by this label, it deletes the PVCs and their data together with the StatefulSet; leave this label out of claimLabels',
    );
  });

  test('an invalid name of a PriorityClass for helper pods is refused', () => {
    expect(() => PlatformDefaults.of(new App()).add({ helperPriorityClassName: 'Bad_' })).toThrow(
      'helperPriorityClassName: "Bad_" is not a valid name, so the API server would reject the pods; write the name of a PriorityClass in lower case',
    );
  });

  test('a sync wave that Argo CD would ignore is refused', () => {
    const annotations = { 'argocd.argoproj.io/sync-wave': 'early' };
    expect(() => PlatformDefaults.of(new App()).add({ annotations })).toThrow(
      `annotations["argocd.argoproj.io/sync-wave"]: "early" is not a whole number, so Argo CD would ignore it; write for example '-1'`,
    );
  });

  test('a registry without a host is refused, because the images would come from Docker Hub', () => {
    expect(() => PlatformDefaults.of(new App()).add({ registry: 'mirror' })).toThrow(
      'registry: "mirror" does not begin with a host, so the nodes would pull from an account of that name on Docker Hub; write a host with a dot or a port, such as registry.example.com/hub',
    );
  });

  test.each(['localhost', 'mirror:5000', 'mirror.example/hub'])('the registry %s is accepted', (registry) => {
    expect(() => PlatformDefaults.of(new App()).add({ registry })).not.toThrow();
  });

  test('a pull secret that is written as { name } is refused, with the advice to write only the name', () => {
    const options: any = { imagePullSecrets: [{ name: 'pull' }] };
    expect(() => PlatformDefaults.of(new App()).add(options)).toThrow(
      "imagePullSecrets[0]: expected a string; write only the Secret's name, as in ['pull-secret']",
    );
  });

  test('changing the options object after add() does not change the defaults', () => {
    const chart = newChart();
    const options = { labels: { team: 'a' }, tolerations: [{ key: 'a', operator: 'Exists' }] };
    PlatformDefaults.of(chart).add(options);
    options.labels.team = 'b';
    options.tolerations[0].key = 'b';
    addWorkload(chart);
    const { metadata, spec } = statefulSetOf(chart);
    expect([metadata.labels.team, spec.template.spec.tolerations[0].key]).toEqual(['a', 'a']);
  });

  function synthWithService(selector: Record<string, string>): unknown {
    const chart = newChart();
    PlatformDefaults.of(chart).add({ podLabels: { app: 'shop' } });
    addWorkload(chart);
    new kplus.k8s.KubeService(chart, 'Shop', {
      metadata: { name: 'shop' },
      spec: { selector, ports: [{ port: 8080 }] },
    });
    return Testing.synth(chart);
  }

  test('the synth fails if default pod labels alone would make an unrelated Service select the pods of a workload', () => {
    expect(() => synthWithService({ app: 'shop' })).toThrow(
      'with these labels, the Service shop would select the pods of this StatefulSet, and send traffic to them',
    );
  });

  test("a Service may select a workload's pods by a default label if it also selects by one of the workload's own labels", () => {
    expect(synthWithService({ 'app': 'shop', 'app.kubernetes.io/name': 'web' })).toHaveLength(4);
  });

  test('remove() with a misspelt option suggests the correct spelling', () => {
    expect(() => PlatformDefaults.of(new App()).remove('storage_class_name')).toThrow(
      'storage_class_name: there is no such default; write one of the options, for example storageClassName',
    );
  });

  test('an invalid default label fails the synth', () => {
    const chart = newChart();
    PlatformDefaults.of(chart).add({ labels: { team: 'not valid' } });
    addWorkload(chart);
    expect(() => Testing.synth(chart)).toThrow('label team has the value "not valid"');
  });
});

test("a workload's own pod annotation wins over a default one", () => {
  const chart = newChart();
  PlatformDefaults.of(chart).add({ podAnnotations: { owner: 'platform', tier: 'gold' } });
  addWorkload(chart, { podMetadata: { annotations: { owner: 'shop' } } });
  const { spec } = Testing.synth(chart).find(({ kind }) => kind === 'StatefulSet');
  expect(spec.template.metadata.annotations).toEqual({ owner: 'shop', tier: 'gold' });
});
