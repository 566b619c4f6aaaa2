import { podIndexLabelMinVersion } from '../../../src/rules/identity/pod-index-label-min-version';
import { selectorLabelsStable } from '../../../src/rules/identity/selector-labels-stable';
import { selectorMatchesTemplate } from '../../../src/rules/identity/selector-matches-template';
import { selectorNotEmpty } from '../../../src/rules/identity/selector-not-empty';
import { selectorReservedLabels } from '../../../src/rules/identity/selector-reserved-labels';
import { serviceSelectorExact } from '../../../src/rules/identity/service-selector-exact';
import { serviceSelectorMatchesTemplate } from '../../../src/rules/identity/service-selector-matches-template';
import { serviceSelectorPresent } from '../../../src/rules/identity/service-selector-present';
import { templateReservedLabels } from '../../../src/rules/identity/template-reserved-labels';
import { workloadSelectorOverlap } from '../../../src/rules/identity/workload-selector-overlap';
import { afterChange, findings, markAsDeclared, validSet, UNPROVEN, severityOf } from '../harness';

describe('pod-index-label-min-version', () => {
  const REF = { fieldRef: { fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']" } };
  const env = (valueFrom: any, minor: number) =>
    afterChange(
      podIndexLabelMinVersion,
      ({ container }) => {
        container.env = [{ name: 'ORDINAL', valueFrom }];
      },
      minor,
    );

  test('accepts a StatefulSet that does not read the pod-index label, even on old Kubernetes versions', () => {
    expect(findings(podIndexLabelMinVersion, validSet().objects, 20)).toEqual([]);
    expect(env({ fieldRef: { fieldPath: 'metadata.name' } }, 27)).toEqual([]);
  });

  test('reports an environment variable that reads the pod-index label before Kubernetes 1.28, but not from 1.28 on', () => {
    const [finding, ...others] = env(REF, 27);
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'pod-index-label-min-version',
      severity: 'warning',
      path: 'spec.template.spec.containers[0].env[0].valueFrom',
      acknowledgeable: true,
    });
    expect(finding.message).toContain(
      'Kubernetes 1.27 does not set this label; the container gets an empty string for its ordinal',
    );
    expect(env(REF, 28)).toEqual([]);
  });

  test('reports downwardAPI and projected volumes that read the pod-index label before Kubernetes 1.28', () => {
    expect(
      afterChange(
        podIndexLabelMinVersion,
        ({ pod }) => {
          pod.volumes = [
            { downwardAPI: { items: [{ path: 'a', ...REF }] } },
            { projected: { sources: [null, { downwardAPI: { items: [{ path: 'a', ...REF }] } }] } },
          ];
        },
        27,
      ).map(({ path }) => path),
    ).toEqual(['spec.template.spec.volumes[0]', 'spec.template.spec.volumes[1]']);
  });

  test('reports a Service that selects by the pod-index label before Kubernetes 1.28', () => {
    const service = (minor: number) =>
      afterChange(
        podIndexLabelMinVersion,
        ({ objects }) =>
          objects.push({
            kind: 'Service',
            metadata: { name: 'web-0', namespace: 'prod' },
            spec: { selector: { 'app': 'web', 'apps.kubernetes.io/pod-index': '0' } },
          }),
        minor,
      );
    expect(service(27)).toMatchObject([{ kind: 'Service', path: 'spec.selector["apps.kubernetes.io/pod-index"]' }]);
    expect(service(28)).toEqual([]);
  });
});

describe('selector-labels-stable', () => {
  const selecting = (labels: any) =>
    afterChange(selectorLabelsStable, ({ set }) => {
      Object.assign(set.spec.selector.matchLabels, labels);
      Object.assign(set.spec.template.metadata.labels, labels);
    });

  test.each([
    ['app.kubernetes.io/version', '1.2'],
    ['app.kubernetes.io/version', '16'],
    ['helm.sh/chart', 'redis-17.0.1'],
    ['chart', 'redis-17'],
    ['git-commit', '9f3c2a'],
    ['version', '1.2.0'],
  ])('reports the selector label %s: %s, which changes with each release', (key, value) => {
    const [finding, ...others] = selecting({ [key]: value });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'selector-labels-stable',
      severity: 'error',
      kind: 'StatefulSet',
      acknowledgeable: true,
    });
    expect(finding.message).toBe(
      `the selector requires ${key}: "${value}"; when a release changes this value, the API server rejects the whole update, because the selector is immutable`,
    );
  });

  test('accepts selector labels that do not change, and a version label that is only on the pod template', () => {
    expect(
      selecting({
        'app.kubernetes.io/name': 'web',
        'version': 'v1',
        'app.kubernetes.io/version': 'master',
        'release': 'web-1.2',
      }),
    ).toEqual([]);
    expect(
      afterChange(selectorLabelsStable, ({ set }) => {
        set.spec.template.metadata.labels['app.kubernetes.io/version'] = '1.2';
      }),
    ).toEqual([]);
  });

  test('only warns of a version label in the selector of the governing Service, because that selector can be changed', () => {
    expect(
      afterChange(selectorLabelsStable, ({ service }) => {
        service.spec.selector['app.kubernetes.io/version'] = '1.2';
      }),
    ).toMatchObject([{ severity: 'warning', kind: 'Service', path: 'spec.selector["app.kubernetes.io/version"]' }]);
  });

  test("leaves controller-revision-hash in the StatefulSet's selector to another rule, but reports it in the Service's selector", () => {
    expect(selecting({ 'controller-revision-hash': 'web-5bd744fcd' })).toEqual([]);
    expect(
      afterChange(selectorLabelsStable, ({ service }) => {
        service.spec.selector['controller-revision-hash'] = 'web-5bd744fcd';
      }),
    ).toMatchObject([{ severity: 'warning', kind: 'Service' }]);
  });
});

describe('selector-matches-template', () => {
  const selector = (value: any) =>
    afterChange(selectorMatchesTemplate, ({ set }) => {
      set.spec.selector = value;
    });

  test('accepts matchLabels and matchExpressions that match the pod template', () => {
    expect(findings(selectorMatchesTemplate, validSet().objects)).toEqual([]);
    expect(
      selector({
        matchExpressions: [
          { key: 'app', operator: 'In', values: ['web', 'api'] },
          { key: 'canary', operator: 'DoesNotExist' },
        ],
      }),
    ).toEqual([]);
  });

  test("reports a selector label whose value differs from the pod template's, which the API server rejects", () => {
    const [finding, ...others] = selector({ matchLabels: { app: 'api' } });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'selector-matches-template',
      severity: 'error',
      path: 'spec.selector',
      acknowledgeable: false,
    });
    expect(finding.message).toBe(
      '{"matchLabels":{"app":"api"}} does not match the template labels {"app":"web"}; the API server rejects the StatefulSet',
    );
    expect(finding.fix).toBe('add {"app":"api"} to spec.template.metadata.labels');
  });

  test('reports a selector expression that does not match the pod template', () => {
    expect(selector({ matchExpressions: [{ key: 'app', operator: 'NotIn', values: ['web'] }] })).toHaveLength(1);
  });

  test('reports a pod template without labels', () => {
    expect(
      afterChange(selectorMatchesTemplate, ({ set }) => {
        delete set.spec.template.metadata;
      }),
    ).toHaveLength(1);
  });

  test('leaves a missing, empty or malformed selector to other rules', () => {
    expect(selector(undefined)).toEqual([]);
    expect(selector({})).toEqual([]);
    expect(selector({ matchExpressions: [{ key: 'app', operator: 'In', values: 5 }, null] })).toEqual([]);
  });
});

describe('selector-not-empty', () => {
  const selector = (value: any) =>
    afterChange(selectorNotEmpty, ({ set }) => {
      set.spec.selector = value;
    });

  test('accepts a selector with matchLabels or matchExpressions', () => {
    expect(findings(selectorNotEmpty, validSet().objects)).toEqual([]);
    expect(selector({ matchExpressions: [{ key: 'app', operator: 'Exists' }] })).toEqual([]);
  });

  test.each([undefined, null, {}, { matchLabels: {} }, { matchLabels: {}, matchExpressions: [] }, 'app=web', ['app']])(
    'reports the StatefulSet selector %j, which is missing, empty or malformed',
    (value) => {
      const [finding, ...others] = selector(value);
      expect(others).toEqual([]);
      expect(finding).toMatchObject({
        ruleId: 'selector-not-empty',
        severity: 'error',
        path: 'spec.selector',
        acknowledgeable: false,
      });
      expect(finding.fix).toBe(
        'write labels that only the pods of this StatefulSet have: selector: {"matchLabels":{"app":"web"}}',
      );
    },
  );

  test('says "spec.selector is {}" in its message about an empty selector', () => {
    expect(selector({})[0].message).toBe(
      'spec.selector is {}; the API server rejects a StatefulSet without a selector for its pods',
    );
  });

  const OF_KUSTOMIZE =
    '; if Kustomize adds the labels to this base, check its output instead: kustomize build DIRECTORY | cdk8s-stateful check -';

  test.each([
    [undefined, OF_KUSTOMIZE],
    [{}, ''],
  ])(
    'suggests labels for both an empty selector and a pod template whose labels are %j, and mentions Kustomize only if they are undefined',
    (labels, more) => {
      const [finding] = afterChange(selectorNotEmpty, ({ set }) => {
        set.spec.selector = {};
        set.spec.template.metadata = { labels };
      });
      expect(finding.fix).toBe(
        'write labels that only the pods of this StatefulSet have, here and in template.metadata.labels: selector: {"matchLabels":{"app":"web"}}' +
          more,
      );
    },
  );
});

describe('selector-reserved-labels', () => {
  test('accepts a selector without labels that the StatefulSet controller sets', () => {
    expect(findings(selectorReservedLabels, validSet().objects)).toEqual([]);
  });

  test.each(['controller-revision-hash', 'statefulset.kubernetes.io/pod-name', 'apps.kubernetes.io/pod-index'])(
    'reports a selector with the label %s, which the StatefulSet controller sets',
    (key) => {
      const [finding, ...others] = afterChange(selectorReservedLabels, ({ set }) => {
        set.spec.selector.matchLabels[key] = '0';
        set.spec.template.metadata.labels[key] = '0';
      });
      expect(others).toEqual([]);
      expect(finding).toMatchObject({
        ruleId: 'selector-reserved-labels',
        severity: 'error',
        path: `spec.selector.matchLabels["${key}"]`,
        acknowledgeable: true,
      });
      expect(finding.message).toContain(`the selector uses "${key}"; the controller overwrites this label`);
    },
  );

  test('reports a selector expression on a label that the StatefulSet controller sets', () => {
    const found = afterChange(selectorReservedLabels, ({ set }) => {
      set.spec.selector.matchExpressions = [
        { key: 'app', operator: 'Exists' },
        { key: 'controller-revision-hash', operator: 'DoesNotExist' },
      ];
    });
    expect(found).toMatchObject([{ path: 'spec.selector.matchExpressions[1]' }]);
  });

  test('leaves a controller label that is only in the pod template to template-reserved-labels', () => {
    expect(
      afterChange(selectorReservedLabels, ({ set }) => {
        set.spec.template.metadata.labels['controller-revision-hash'] = 'x';
      }),
    ).toEqual([]);
  });
});

describe('service-selector-exact', () => {
  test('accepts a governing Service that selects only the pods of its own StatefulSet', () => {
    expect(findings(serviceSelectorExact, validSet().objects)).toEqual([]);
  });

  const withAnother = (change: (another: any, service: any) => void) =>
    afterChange(serviceSelectorExact, ({ service, set, objects }) => {
      const another = structuredClone(set);
      another.metadata.name = 'api';
      another.spec.serviceName = 'api';
      objects.push(another);
      change(another, service);
    });

  test('reports a governing Service that also selects the pods of another StatefulSet', () => {
    const [finding, ...others] = withAnother(() => {});
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'service-selector-exact',
      ...UNPROVEN,
      path: 'spec.selector',
      kind: 'Service',
      name: 'web',
      acknowledgeable: true,
    });
    expect(finding.message).toBe(
      'the selector {"app":"web"} also matches the pods of StatefulSet api; ' +
        'they appear in the DNS records of "web", so members mistake them for peers',
    );
  });

  test.each(['Deployment', 'DaemonSet', 'ReplicaSet', 'Job'])(
    'reports a governing Service that also selects the pods of a %s',
    (kind) => {
      const [finding] = afterChange(serviceSelectorExact, ({ objects }) =>
        objects.push({
          kind,
          metadata: { name: 'tool', namespace: 'prod' },
          spec: { template: { metadata: { labels: { app: 'web', job: 'x' } } } },
        }),
      );
      expect(finding.message).toContain(`also matches the pods of ${kind} tool;`);
    },
  );

  test('reports a governing Service that selects a standalone Pod, but not a Pod that has an owner', () => {
    const pod = (ownerReferences?: unknown) =>
      afterChange(serviceSelectorExact, ({ objects }) =>
        objects.push({
          kind: 'Pod',
          metadata: { name: 'extra', namespace: 'prod', labels: { app: 'web' }, ownerReferences },
        }),
      );
    expect(pod()).toHaveLength(1);
    expect(pod([{ kind: 'StatefulSet', name: 'web' }])).toEqual([]);
  });

  test('accepts another StatefulSet that has different labels or is in another namespace', () => {
    expect(
      withAnother((another) => {
        another.metadata.namespace = 'staging';
      }),
    ).toEqual([]);
    expect(
      withAnother((another) => {
        delete another.metadata.namespace;
      }),
    ).toEqual([]);
    expect(
      withAnother((another) => {
        another.spec.template.metadata.labels = { app: 'api' };
      }),
    ).toEqual([]);
  });

  test('accepts two StatefulSets that share a Service through the same serviceName', () => {
    expect(
      withAnother((another) => {
        another.spec.serviceName = 'web';
      }),
    ).toEqual([]);
  });

  test('names only the first three Pods in its message when the governing Service also selects five standalone Pods', () => {
    const [finding] = afterChange(serviceSelectorExact, ({ objects }) => {
      for (const name of ['a', 'b', 'c', 'd', 'e']) {
        objects.push({ kind: 'Pod', metadata: { name, namespace: 'prod', labels: { app: 'web' } } });
      }
    });
    expect(finding.message).toContain('the pods of Pod a, Pod b, Pod c, …; they');
  });

  test('reports only info when the governing Service also selects a Deployment that is scaled to zero', () => {
    const beside = (replicas: number) =>
      afterChange(serviceSelectorExact, ({ set, objects }) =>
        objects.push({
          apiVersion: 'apps/v1',
          kind: 'Deployment',
          metadata: { name: 'old', namespace: 'prod' },
          spec: { replicas, template: { metadata: set.spec.template.metadata } },
        }),
      ).map(severityOf);
    expect([beside(0), beside(1)]).toEqual([['info'], ['unproven']]);
  });

  const hook = (event: string, kind = 'Pod') =>
    afterChange(serviceSelectorExact, ({ objects }) => {
      const labels = { app: 'web' };
      const metadata = { name: 'hook', namespace: 'prod', annotations: { 'helm.sh/hook': event } };
      objects.push(
        kind === 'Pod'
          ? { kind, metadata: { ...metadata, labels } }
          : { kind, metadata, spec: { template: { metadata: { labels } } } },
      );
    });

  test('ignores the pods of Helm test and pre-install hooks', () => {
    expect([hook('test'), hook('test-success'), hook('test', 'Job'), hook('pre-install', 'Job')]).toEqual([
      [],
      [],
      [],
      [],
    ]);
  });

  test('only warns when the governing Service also selects the Job of a Helm post-install or post-upgrade hook', () => {
    const [finding, ...others] = hook('post-install,post-upgrade', 'Job');
    expect(others).toEqual([]);
    expect(finding).toMatchObject({ severity: 'warning', path: 'spec.selector' });
    expect(finding.message).toContain(
      'also matches the pods of Job hook; while Helm runs them, they appear in the DNS records of "web"',
    );
  });
});

describe('service-selector-matches-template', () => {
  test('accepts a Service selector whose labels are all on the pod template', () => {
    expect(findings(serviceSelectorMatchesTemplate, validSet().objects)).toEqual([]);
    expect(
      afterChange(serviceSelectorMatchesTemplate, ({ set }) => {
        set.spec.template.metadata.labels.tier = 'db';
      }),
    ).toEqual([]);
  });

  test('reports a Service selector with a label that the pod template does not have', () => {
    const [finding, ...others] = afterChange(serviceSelectorMatchesTemplate, ({ service }) => {
      service.spec.selector = { app: 'web', tier: 'db' };
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'service-selector-matches-template',
      ...UNPROVEN,
      path: 'spec.selector.tier',
      kind: 'Service',
      acknowledgeable: true,
    });
    expect(finding.message).toContain(
      'the selector requires {"tier":"db"}, which the pod template of StatefulSet "web" does not have',
    );
    expect(finding.fix).toBe('copy the labels of the StatefulSet: selector: {"app":"web"}');
  });

  test("reports a Service selector whose label value differs from the pod template's", () => {
    expect(
      afterChange(serviceSelectorMatchesTemplate, ({ service }) => {
        service.spec.selector = { app: 'wbe' };
      }),
    ).toHaveLength(1);
  });

  test('compares with the labels of the pod template, not with the selector of the StatefulSet', () => {
    expect(
      afterChange(serviceSelectorMatchesTemplate, ({ set }) => {
        set.spec.selector = { matchExpressions: [{ key: 'app', operator: 'In', values: ['web'] }] };
      }),
    ).toEqual([]);
  });

  test('leaves an empty selector and client Services to other rules', () => {
    expect(
      afterChange(serviceSelectorMatchesTemplate, ({ service, objects }) => {
        service.spec.selector = {};
        objects.push({
          apiVersion: 'v1',
          kind: 'Service',
          metadata: { name: 'primary', namespace: 'prod' },
          spec: { selector: { app: 'web', role: 'primary' } },
        });
      }),
    ).toEqual([]);
  });

  test('reports each of two StatefulSets that share a governing Service which selects neither', () => {
    expect(
      afterChange(serviceSelectorMatchesTemplate, ({ service, set, objects }) => {
        service.spec.selector = { app: 'x' };
        const second = structuredClone(set);
        second.metadata.name = 'second';
        objects.push(second);
      }),
    ).toHaveLength(2);
  });

  test("stays silent when the pod template does not match the StatefulSet's own selector either, which another rule reports", () => {
    expect(
      afterChange(serviceSelectorMatchesTemplate, ({ set }) => {
        delete set.spec.template.metadata;
      }),
    ).toEqual([]);
  });
});

describe('service-selector-present', () => {
  test('accepts a governing Service with a selector', () => {
    expect(findings(serviceSelectorPresent, validSet().objects)).toEqual([]);
  });

  test.each([undefined, null, {}, 'app=web', ['app']])(
    'reports a governing Service whose selector is %j as an error when the DNS name of a pod is used',
    (selector) => {
      const [finding, ...others] = afterChange(serviceSelectorPresent, ({ service, container }) => {
        service.spec.selector = selector;
        container.args = ['--join', 'web-0.web'];
      });
      expect(others).toEqual([]);
      expect(finding).toMatchObject({
        ruleId: 'service-selector-present',
        severity: 'error',
        path: 'spec.selector',
        kind: 'Service',
        acknowledgeable: true,
      });
      expect(finding.fix).toBe(
        'copy the labels of the StatefulSet: selector: {"app":"web"}; ' +
          'if the Service already exists in a cluster with one IP family, also set ipFamilyPolicy: SingleStack and leave out ipFamilies',
      );
    },
  );

  test('says that an empty selector gives no pod a DNS name, although publishNotReadyAddresses suggests that the pods need one', () => {
    const [finding] = afterChange(serviceSelectorPresent, ({ service }) => {
      service.spec.selector = {};
      service.spec.publishNotReadyAddresses = true;
    });
    expect(finding.message).toBe(
      'the selector of "web" is {}; it selects no pod, so the Service has no endpoints and no pod has a DNS name, ' +
        'although publishNotReadyAddresses suggests that the members look for each other',
    );
  });

  test('only warns of a missing selector when no pod DNS name is used', () => {
    const [finding, ...others] = afterChange(serviceSelectorPresent, ({ service }) => {
      delete service.spec.selector;
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({ severity: 'warning', path: 'spec.selector' });
    expect(finding.message).toContain('no pod has a DNS name');
    expect(finding.message).not.toContain('although');
  });

  test('accepts a Service without a selector if the manifests have an EndpointSlice or Endpoints for it', () => {
    expect(
      afterChange(serviceSelectorPresent, ({ service, objects }) => {
        delete service.spec.selector;
        objects.push({
          kind: 'EndpointSlice',
          metadata: { name: 'x', namespace: 'prod', labels: { 'kubernetes.io/service-name': 'web' } },
        });
      }),
    ).toEqual([]);
    expect(
      afterChange(serviceSelectorPresent, ({ service, objects }) => {
        delete service.spec.selector;
        objects.push({ kind: 'Endpoints', metadata: { name: 'web', namespace: 'prod' } });
      }),
    ).toEqual([]);
  });

  test('still reports a Service without a selector if its EndpointSlice is in another namespace', () => {
    expect(
      afterChange(serviceSelectorPresent, ({ service, objects }) => {
        delete service.spec.selector;
        objects.push({
          kind: 'EndpointSlice',
          metadata: { name: 'x', namespace: 'staging', labels: { 'kubernetes.io/service-name': 'web' } },
        });
      }),
    ).toHaveLength(1);
  });
});

describe('template-reserved-labels', () => {
  test('accepts a pod template without labels that the StatefulSet controller sets', () => {
    expect(findings(templateReservedLabels, validSet().objects)).toEqual([]);
  });

  test('reports a pod template label that the StatefulSet controller overwrites', () => {
    const [finding, ...others] = afterChange(templateReservedLabels, ({ set }) => {
      set.spec.template.metadata.labels['apps.kubernetes.io/pod-index'] = '0';
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'template-reserved-labels',
      severity: 'warning',
      path: 'spec.template.metadata.labels["apps.kubernetes.io/pod-index"]',
      acknowledgeable: true,
    });
    expect(finding.message).toContain(
      'the template sets "apps.kubernetes.io/pod-index" to "0"; the controller overwrites it on every pod',
    );
  });

  test('leaves a controller label that is also in the selector to selector-reserved-labels', () => {
    expect(
      afterChange(templateReservedLabels, ({ set }) => {
        set.spec.template.metadata.labels['controller-revision-hash'] = 'x';
        set.spec.selector.matchLabels['controller-revision-hash'] = 'x';
      }),
    ).toEqual([]);
  });

  test('accepts controller-revision-hash as a pod annotation or as a label of the StatefulSet itself', () => {
    expect(
      afterChange(templateReservedLabels, ({ set }) => {
        set.metadata.labels = { 'controller-revision-hash': 'x' };
        set.spec.template.metadata.annotations = { 'controller-revision-hash': 'x' };
      }),
    ).toEqual([]);
  });
});

describe('workload-selector-overlap', () => {
  const server = { name: 'server', image: 'example.com/server:1', args: ['serve'], ports: [{ containerPort: 80 }] };
  const tools = { name: 'tools', image: 'example.com/tools:1', args: ['unlock'] };

  test.each<[string, object, object[], boolean]>([
    ['a name that the Job lacks', { ports: [{ port: 80, targetPort: 'http' }] }, [], false],
    [
      'a name that the Job has',
      { ports: [{ port: 80, targetPort: 'http' }] },
      [{ name: 'http', containerPort: 80 }],
      true,
    ],
    ['a number', { ports: [{ port: 80 }] }, [], true],
    ['a name, and is headless', { clusterIP: 'None', ports: [{ port: 80, targetPort: 'http' }] }, [], true],
  ])("decides whether clients reach a Job's pod if the Service targets %s", (_, spec, ports, isReached) => {
    const [finding] = afterChange(workloadSelectorOverlap, ({ set, objects }) => {
      objects.find(({ kind }) => kind === 'Service').spec = { selector: set.spec.selector.matchLabels, ...spec };
      objects.splice(0, objects.length, ...objects.filter(({ kind }) => kind !== 'PodDisruptionBudget'));
      const template = { metadata: set.spec.template.metadata, spec: { containers: [{ ...tools, ports }] } };
      objects.push({
        apiVersion: 'batch/v1',
        kind: 'Job',
        metadata: { name: 'a', namespace: 'prod' },
        spec: { template },
      });
    });
    expect([finding.severity !== 'info', finding.message.includes('send clients')]).toEqual([isReached, isReached]);
  });

  test.each([
    ['runs the same server', [server], [server], true],
    ['runs the same server with other options', [server], [{ ...server, args: ['serve', '--dev'] }], true],
    ['runs the server without its sidecar', [tools, server], [server], true],
    ['runs another command of the same image', [server], [{ ...server, args: ['work'] }], false],
    ['runs another script', [{ ...server, args: ['sh', '-c', 'a'] }], [{ ...server, args: ['sh', '-c', 'b'] }], false],
    ['shares only the image of a sidecar', [tools, server], [tools], false],
  ])('decides whether a Deployment that %s is an alternative', (_, own, containers, isAlternative) => {
    const [finding] = afterChange(workloadSelectorOverlap, ({ set, objects }) => {
      const { selector, template } = set.spec;
      template.spec.containers = own;
      const spec = { selector, template: { ...template, spec: { containers } } };
      objects.push({ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'other', namespace: 'prod' }, spec });
    });
    expect([finding.severity, finding.fix.startsWith('apply only one')]).toEqual(['warning', isAlternative]);
  });

  test('accepts a StatefulSet that is the only workload', () => {
    expect(findings(workloadSelectorOverlap, validSet().objects)).toEqual([]);
  });

  const withAnother = (change: (another: any) => void) =>
    afterChange(workloadSelectorOverlap, ({ set, objects }) => {
      const another = structuredClone(set);
      another.metadata.name = 'api';
      change(another);
      objects.push(another);
    });

  test("reports each of two StatefulSets that select each other's pods", () => {
    const found = withAnother(() => {});
    expect(found.map(({ name }) => name)).toEqual(['web', 'api']);
    expect(found[0]).toMatchObject({
      ruleId: 'workload-selector-overlap',
      ...UNPROVEN,
      path: 'spec.selector',
      kind: 'StatefulSet',
      acknowledgeable: true,
    });
    expect(found[0].message).toContain('{"matchLabels":{"app":"web"}} also matches the pods of StatefulSet api;');
  });

  test("reports two StatefulSets that select each other's pods only as info when one of them is scaled to zero", () => {
    expect(
      withAnother((another) => {
        another.spec.replicas = 0;
      }).map(({ name, severity }) => [name, severity]),
    ).toEqual([
      ['web', 'info'],
      ['api', 'info'],
    ]);
  });

  test('reports a ReplicationController whose selector matches the pods of the StatefulSet', () => {
    const spec = { selector: { app: 'web' }, template: { metadata: { labels: { app: 'web', tier: 'old' } } } };
    const found = afterChange(workloadSelectorOverlap, ({ set, objects }) => {
      set.spec.selector.matchLabels.tier = set.spec.template.metadata.labels.tier = 'new';
      objects.push({
        apiVersion: 'v1',
        kind: 'ReplicationController',
        metadata: { name: 'old', namespace: 'prod' },
        spec,
      });
    });
    expect(found).toMatchObject([{ kind: 'ReplicationController', ...UNPROVEN }]);
  });

  test("reports only the StatefulSet whose selector matches the other's pods when the overlap is one-way", () => {
    const found = withAnother((another) => {
      another.spec.selector.matchLabels.tier = 'db';
      another.spec.template.metadata.labels.tier = 'db';
    });
    expect(found.map(({ name }) => name)).toEqual(['web']);
  });

  test('accepts the same labels in another namespace, and selectors that an expression keeps apart', () => {
    expect(
      withAnother((another) => {
        another.metadata.namespace = 'staging';
      }),
    ).toEqual([]);
    expect(
      withAnother((another) => {
        delete another.metadata.namespace;
      }),
    ).toEqual([]);
    expect(
      afterChange(workloadSelectorOverlap, ({ set, objects }) => {
        const canary = structuredClone(set);
        canary.metadata.name = 'canary';
        canary.spec.selector.matchLabels.track = 'canary';
        canary.spec.template.metadata.labels.track = 'canary';
        set.spec.selector.matchExpressions = [{ key: 'track', operator: 'DoesNotExist' }];
        objects.push(canary);
      }),
    ).toEqual([]);
  });

  const workload = (kind: string, matchLabels: any, labels: any) =>
    afterChange(workloadSelectorOverlap, ({ objects }) =>
      objects.push({
        kind,
        metadata: { name: 'tool', namespace: 'prod' },
        spec: { selector: matchLabels && { matchLabels }, template: { metadata: { labels } } },
      }),
    );

  test.each(['Deployment', 'ReplicaSet', 'DaemonSet', 'Job'])(
    'reports a StatefulSet and a %s with the same labels only once, at the StatefulSet',
    (kind) => {
      const [finding, ...others] = workload(kind, { app: 'web' }, { app: 'web' });
      expect(others).toEqual([]);
      expect(finding).toMatchObject({ kind: 'StatefulSet' });
      expect(finding.message).toContain(`also matches the pods of ${kind} tool;`);
    },
  );

  test('reports another workload whose selector matches the pods of the StatefulSet', () => {
    const found = afterChange(workloadSelectorOverlap, ({ set, objects }) => {
      set.spec.selector.matchLabels.role = 'db';
      set.spec.template.metadata.labels.role = 'db';
      objects.push({
        kind: 'ReplicaSet',
        metadata: { name: 'tool', namespace: 'prod' },
        spec: { selector: { matchLabels: { app: 'web' } }, template: { metadata: { labels: { app: 'web' } } } },
      });
    });
    expect(found).toMatchObject([{ kind: 'ReplicaSet', name: 'tool', path: 'spec.selector' }]);
  });

  test('ignores a Job with other labels and no selector, and a standalone Pod', () => {
    expect(workload('Job', undefined, { app: 'web-migrate' })).toEqual([]);
    expect(
      afterChange(workloadSelectorOverlap, ({ objects }) =>
        objects.push({ kind: 'Pod', metadata: { name: 'x', namespace: 'prod', labels: { app: 'web' } } }),
      ),
    ).toEqual([]);
  });

  test('leaves a missing or malformed selector to other rules', () => {
    expect(
      withAnother((another) => {
        delete another.spec.selector;
      }).map(({ name }) => name),
    ).toEqual(['web']);
    expect(
      afterChange(workloadSelectorOverlap, ({ set }) => {
        set.spec.selector = { matchExpressions: [{ key: 'app', operator: 'In', values: 5 }] };
      }),
    ).toEqual([]);
  });

  test('ignores a Job with the pod labels of the StatefulSet if it is a Helm test hook, and only warns if it is a pre-upgrade hook', () => {
    const hook = (event: string) =>
      afterChange(workloadSelectorOverlap, ({ objects }) =>
        objects.push({
          kind: 'Job',
          metadata: { name: 'hook', namespace: 'prod', annotations: { 'helm.sh/hook': event } },
          spec: { template: { metadata: { labels: { app: 'web' } } } },
        }),
      ).map(({ severity }) => severity);
    expect([hook('test'), hook('pre-upgrade')]).toEqual([[], ['warning']]);
  });

  test('only warns of a workload with the same labels and image, which is probably an alternative to the StatefulSet', () => {
    const beside = (kind: string, image: string) =>
      afterChange(workloadSelectorOverlap, ({ objects }) =>
        objects.push({
          kind,
          metadata: { name: 'web', namespace: 'prod' },
          spec: {
            selector: kind === 'Deployment' ? { matchLabels: { app: 'web' } } : { app: 'web' },
            template: { metadata: { labels: { app: 'web' } }, spec: { containers: [{ image }] } },
          },
        }),
      ).map((finding) => [severityOf(finding), finding.message.split(';')[0]]);
    for (const kind of ['Deployment', 'ReplicationController']) {
      expect(beside(kind, 'acme/nginx-slim:0.21')).toEqual([
        ['warning', `{"matchLabels":{"app":"web"}} also matches the pods of ${kind} web`],
      ]);
      expect(beside(kind, 'example/api:1')).toEqual([
        ['unproven', `{"matchLabels":{"app":"web"}} also matches the pods of ${kind} web`],
      ]);
    }
  });

  test("reports a workload with the same labels and image as an error if this library's constructs generated the StatefulSet", () => {
    expect(
      afterChange(workloadSelectorOverlap, ({ set, objects, pod }) => {
        markAsDeclared(set);
        objects.push({
          kind: 'Deployment',
          metadata: { name: 'web', namespace: 'prod' },
          spec: {
            selector: { matchLabels: { app: 'web' } },
            template: { metadata: { labels: { app: 'web' } }, spec: pod },
          },
        });
      }),
    ).toMatchObject([{ severity: 'error' }]);
  });
});
