import { apiVersionServed } from '../../../src/rules/identity/api-version-served';
import { barePodNameCollision } from '../../../src/rules/identity/bare-pod-name-collision';
import { duplicateObject } from '../../../src/rules/identity/duplicate-object';
import { fqdnHostname64 } from '../../../src/rules/identity/fqdn-hostname-64';
import { objectNameValid } from '../../../src/rules/identity/object-name-valid';
import { podFqdn253 } from '../../../src/rules/identity/pod-fqdn-253';
import { selectorNotEmpty } from '../../../src/rules/identity/selector-not-empty';
import { statefulSetKind } from '../../../src/rules/identity/stateful-set-kind';
import { templateHostnameIgnored } from '../../../src/rules/identity/template-hostname-ignored';
import { judge } from '../../../src/rules/runner/run';
import { afterChange, findings, validSet } from '../harness';

describe('api-version-served', () => {
  const version = (apiVersion: unknown) =>
    afterChange(apiVersionServed, ({ set }) => {
      set.apiVersion = apiVersion;
    });

  test('apps/v1 passes', () => {
    expect(findings(apiVersionServed, validSet().objects)).toEqual([]);
  });

  test('fails versions that ended with Kubernetes 1.15, whose selector nobody fills in any more', () => {
    const [finding, ...others] = version('apps/v1beta1');
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'api-version-served',
      severity: 'error',
      path: 'apiVersion',
      kind: 'StatefulSet',
      acknowledgeable: false,
    });
    expect(finding.message).toBe(
      'apiVersion is "apps/v1beta1"; Kubernetes 1.16 and later do not serve it, so the object is not created',
    );
    expect(finding.fix).toContain('write apiVersion: apps/v1, add spec.selector');
    expect(version('apps/v1beta2')).toHaveLength(1);
  });

  test.each(['v1', 'extensions/v1beta1', 'batch/v1'])('fails a group that has no StatefulSets: %s', (apiVersion) => {
    expect(version(apiVersion)).toMatchObject([
      {
        message: `apiVersion is "${apiVersion}"; the API has no StatefulSet in that version, so the object is not created`,
      },
    ]);
  });

  test.each(['apps.kruise.io/v1beta1', undefined, null, 5])(
    'a custom resource and a version that is missing are left alone: %p',
    (apiVersion) => {
      expect(version(apiVersion)).toEqual([]);
    },
  );

  test.each([
    ['apps/v2', 'StatefulSet', 'apps/v1'],
    ['apps/V1', 'StatefulSet', 'apps/v1'],
    ['apps/v1 ', 'StatefulSet', 'apps/v1'],
    ['apps/v1beta3', 'StatefulSet', 'apps/v1'],
    ['apps', 'StatefulSet', 'apps/v1'],
    ['apps/v1/x', 'StatefulSet', 'apps/v1'],
    ['storage.k8s.io/v1alpha1', 'StorageClass', 'storage.k8s.io/v1'],
    ['v2', 'Service', 'v1'],
    ['apps/v1', 'PersistentVolumeClaim', 'v1'],
    ['extensions/v1beta1', 'PodDisruptionBudget', 'policy/v1'],
    ['networking.k8s.io/v2', 'NetworkPolicy', 'networking.k8s.io/v1'],
  ])('fails a version of an own group that nobody serves: %s %s', (apiVersion, kind, served) => {
    expect(findings(apiVersionServed, [{ apiVersion, kind, metadata: { name: 'a' } }])).toMatchObject([
      {
        severity: 'error',
        path: 'apiVersion',
        acknowledgeable: false,
        message: `apiVersion is ${JSON.stringify(apiVersion)}; the API has no ${kind} in that version, so the object is not created`,
        fix: `write apiVersion: ${served}`,
      },
    ]);
  });

  test('fails versions of other kinds that ended, and says when', () => {
    const message = (apiVersion: string, kind: string) =>
      findings(apiVersionServed, [{ apiVersion, kind }]).map((found) => found.message);
    expect(message('extensions/v1beta1', 'NetworkPolicy')).toEqual([
      'apiVersion is "extensions/v1beta1"; Kubernetes 1.16 and later do not serve it, so the object is not created',
    ]);
    expect(message('storage.k8s.io/v1beta1', 'StorageClass')).toEqual([
      'apiVersion is "storage.k8s.io/v1beta1"; Kubernetes 1.22 and later do not serve it, so the object is not created',
    ]);
  });

  test('fails a kind of an own group in another case, which the API does not know', () => {
    const kind = (apiVersion: string, given: string) => findings(apiVersionServed, [{ apiVersion, kind: given }]);
    expect(kind('apps/v1', 'Statefulset')).toMatchObject([
      {
        severity: 'error',
        path: 'kind',
        message: 'kind is "Statefulset"; the API has no such kind, so the object is not created',
        fix: 'write kind: StatefulSet',
      },
    ]);
    expect(kind('apps/v2', 'statefulset')).toMatchObject([
      { path: 'kind', fix: 'write kind: StatefulSet and apiVersion: apps/v1' },
    ]);
    expect(kind('policy/v1', 'PodDisruptionbudget')).toMatchObject([
      { path: 'kind', fix: 'write kind: PodDisruptionBudget' },
    ]);
    expect(kind('example.org/v1', 'Statefulset')).toEqual([]);
  });

  test('a group without a dot that nobody knows is a warning, since no custom resource has one', () => {
    expect(version('app/v1')).toMatchObject([
      { severity: 'warning', path: 'apiVersion', fix: 'write apiVersion: apps/v1' },
    ]);
  });

  test.each([
    ['serving.knative.dev/v1', 'Service'],
    ['policy/v1beta1', 'PodDisruptionBudget'],
    ['crd.projectcalico.org/v1', 'NetworkPolicy'],
    ['gateway.networking.k8s.io/v1', 'NetworkPolicy'],
    ['v1', 'Config'],
  ])('is silent on what another API or another rule tells: %s %s', (apiVersion, kind) => {
    expect(findings(apiVersionServed, [{ apiVersion, kind }])).toEqual([]);
  });

  test('fails an autoscaler in a version that ended, of a set and of what stands beside it', () => {
    const autoscaler = (apiVersion: string, kind: string) =>
      afterChange(apiVersionServed, ({ objects }) =>
        objects.push({
          apiVersion,
          kind: 'HorizontalPodAutoscaler',
          metadata: { name: 'h' },
          spec: { scaleTargetRef: { kind, name: 'web' } },
        }),
      );
    expect(autoscaler('autoscaling/v2beta2', 'StatefulSet')).toMatchObject([
      {
        message: expect.stringContaining('Kubernetes 1.26 and later do not serve it'),
        fix: 'write apiVersion: autoscaling/v2, and add apiVersion: apps/v1 to scaleTargetRef',
      },
    ]);
    expect(autoscaler('autoscaling/v1', 'StatefulSet')).toEqual([]);
    expect(autoscaler('autoscaling/v2beta1', 'Deployment')).toMatchObject([
      { message: expect.stringContaining('Kubernetes 1.25 and later do not serve it') },
    ]);
  });

  test('the missing selector of such a set is no mistake of its own', () => {
    const missing = (apiVersion: string) =>
      afterChange(selectorNotEmpty, ({ set }) => {
        set.apiVersion = apiVersion;
        delete set.spec.selector;
      });
    expect([missing('apps/v1'), missing('apps/v1beta1'), missing('apps/v1beta2')].map((found) => found.length)).toEqual(
      [1, 0, 0],
    );
  });

  test.each(['constructor', '__proto__', 'toString'])('fails the version %s in words of its own', (apiVersion) => {
    expect(
      version(apiVersion)
        .map(({ message }) => message)
        .join(),
    ).not.toMatch(/native code|object Object/);
  });
});

describe('bare-pod-name-collision', () => {
  const withPod = (metadata: any, change: (s: any) => void = () => {}) =>
    afterChange(barePodNameCollision, (s) => {
      s.objects.push({ apiVersion: 'v1', kind: 'Pod', metadata: { namespace: 'prod', ...metadata } });
      change(s);
    });

  test('the valid set passes', () => {
    expect(findings(barePodNameCollision, validSet().objects)).toEqual([]);
  });

  test('fails a Pod that takes the name of a member', () => {
    const [finding, ...others] = withPod({ name: 'web-2' });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'bare-pod-name-collision',
      severity: 'error',
      kind: 'Pod',
      path: 'metadata.name',
      acknowledgeable: true,
    });
    expect(finding.message).toBe(
      '"web-2" is the name of a pod of StatefulSet "web"; the StatefulSet cannot create its own pod, and no event reports this',
    );
  });

  test('fails a Pod that the set would adopt, and says so', () => {
    expect(withPod({ name: 'web-0', labels: { app: 'web' } })[0].message).toContain(
      'its labels match, so the StatefulSet adopts it and then fails to update it',
    );
  });

  test.each([
    [{ name: 'web-3' }],
    [{ name: 'web' }],
    [{ name: 'web-02' }],
    [{ name: 'db-0' }],
    [{ name: 'web-0', namespace: 'stage' }],
    [{ name: 'web-0', ownerReferences: [{ kind: 'StatefulSet', name: 'web' }] }],
  ])('%j passes', (metadata) => {
    expect(withPod(metadata)).toEqual([]);
  });

  test('ordinals count from the start of the set', () => {
    const start = ({ set }: any) => {
      set.spec.ordinals = { start: 5 };
    };
    expect([withPod({ name: 'web-0' }, start), withPod({ name: 'web-7' }, start)].map((found) => found.length)).toEqual(
      [0, 1],
    );
  });

  test('fails with a warning where the Pod is a hook of Helm, which comes and goes', () => {
    expect(
      afterChange(barePodNameCollision, ({ objects }) =>
        objects.push({
          kind: 'Pod',
          metadata: { name: 'web-1', namespace: 'prod', annotations: { 'helm.sh/hook': 'test' } },
        }),
      ),
    ).toMatchObject([{ severity: 'warning' }]);
  });
});

describe('duplicate-object', () => {
  const twice = (pick: (s: any) => any, change: (copy: any) => void = () => {}) =>
    afterChange(duplicateObject, (s) => {
      const copy = structuredClone(pick(s));
      change(copy);
      s.objects.push(copy);
    });

  test('objects with names of their own pass', () => {
    expect(findings(duplicateObject, validSet().objects)).toEqual([]);
  });

  test('fails a set that is rendered twice, at the second', () => {
    const [finding, ...others] = twice(
      ({ set }) => set,
      (copy) => {
        copy.spec.replicas = 5;
      },
    );
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'duplicate-object',
      severity: 'error',
      kind: 'StatefulSet',
      path: 'metadata.name',
      acknowledgeable: true,
    });
    expect(finding.message).toBe(
      'StatefulSet "web" is defined 2 times in namespace "prod"; an apply silently overwrites the first with the last',
    );
  });

  test('fails a second Service or PodDisruptionBudget of the set, whatever it selects', () => {
    expect(
      twice(
        ({ service }) => service,
        (copy) => {
          copy.spec.selector = { app: 'other' };
        },
      ),
    ).toMatchObject([{ kind: 'Service' }]);
    expect(
      twice(
        ({ budget }) => budget,
        (copy) => {
          copy.spec.selector.matchLabels.app = 'other';
        },
      ),
    ).toMatchObject([{ kind: 'PodDisruptionBudget' }]);
  });

  test('fails every copy but the first', () => {
    expect(
      afterChange(duplicateObject, ({ set, objects }) => objects.push(structuredClone(set), structuredClone(set))),
    ).toHaveLength(2);
  });

  test('the same name in another namespace, for another kind or in another API group passes', () => {
    expect(
      twice(
        ({ set }) => set,
        (copy) => {
          copy.metadata.namespace = 'staging';
        },
      ),
    ).toEqual([]);
    expect(
      twice(
        ({ set }) => set,
        (copy) => {
          delete copy.metadata.namespace;
        },
      ),
    ).toEqual([]);
    expect(
      twice(
        ({ set }) => set,
        (copy) => {
          copy.kind = 'Deployment';
        },
      ),
    ).toEqual([]);
    expect(
      twice(
        ({ service }) => service,
        (copy) => {
          copy.apiVersion = 'serving.knative.dev/v1';
        },
      ),
    ).toEqual([]);
  });

  test('copies of what belongs to no set are not judged', () => {
    const other = {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 'x', namespace: 'prod' },
      spec: { selector: { app: 'x' } },
    };
    const budget = { apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata: { name: 'x', namespace: 'prod' } };
    expect(
      afterChange(duplicateObject, ({ objects }) => objects.push(other, { ...other }, budget, { ...budget })),
    ).toEqual([]);
  });

  const policy = (name: string, matchLabels: any = { app: 'web' }) => ({
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name, namespace: 'prod' },
    spec: { podSelector: { matchLabels } },
  });

  test('fails two NetworkPolicies over the pods of a set, and names the first beside the second', () => {
    const s = validSet();
    const [first, second] = [policy('web'), policy('web')];
    s.objects.push(first, second);
    const [judged, ...others] = judge(s.objects, [duplicateObject], { minor: 28, clusterDomain: 'cluster.local' });
    expect(others).toEqual([]);
    expect(judged.finding.message).toBe(
      'NetworkPolicy "web" is defined 2 times in namespace "prod"; an apply silently overwrites the first with the last',
    );
    expect([judged.object, judged.related, judged.set?.name]).toEqual([second, first, 'web']);
  });

  test('fails copies of an autoscaler and of what the pods refer to', () => {
    const copies = (object: any) =>
      afterChange(duplicateObject, ({ objects, pod }) => {
        pod.serviceAccountName = 'web';
        pod.volumes = [
          { name: 'a', configMap: { name: 'settings' } },
          { name: 'b', projected: { sources: [{ secret: { name: 'keys' } }] } },
        ];
        objects.push(object, structuredClone(object));
      }).map(({ kind }) => kind);
    const named = (kind: string, name: string) => ({ apiVersion: 'v1', kind, metadata: { name, namespace: 'prod' } });
    const hpa = {
      apiVersion: 'autoscaling/v2',
      kind: 'HorizontalPodAutoscaler',
      metadata: { name: 'x', namespace: 'prod' },
      spec: { scaleTargetRef: { kind: 'StatefulSet', name: 'web' } },
    };
    expect(
      [hpa, named('ServiceAccount', 'web'), named('ConfigMap', 'settings'), named('Secret', 'keys')].flatMap(copies),
    ).toEqual(['HorizontalPodAutoscaler', 'ServiceAccount', 'ConfigMap', 'Secret']);
    expect(copies(named('ConfigMap', 'other'))).toEqual([]);
  });

  test('fails two budgets of one name that select pods which are not rendered', () => {
    const budget = {
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata: { name: 'x', namespace: 'prod' },
      spec: { selector: { matchLabels: { app: 'x' } } },
    };
    expect(findings(duplicateObject, [budget, { ...budget }])).toHaveLength(1);
  });

  test('policies with names of their own, in other namespaces or over other pods pass', () => {
    expect(afterChange(duplicateObject, ({ objects }) => objects.push(policy('web'), policy('web-2')))).toEqual([]);
    expect(
      afterChange(duplicateObject, ({ objects }) =>
        objects.push(policy('web'), { ...policy('web'), metadata: { name: 'web', namespace: 'stage' } }),
      ),
    ).toEqual([]);
    expect(
      afterChange(duplicateObject, ({ objects }) => objects.push(policy('x', { app: 'x' }), policy('x', { app: 'x' }))),
    ).toEqual([]);
  });
});

describe('fqdn-hostname-64', () => {
  const asFqdn = (name: string, replicas = 3, value: unknown = true) =>
    afterChange(fqdnHostname64, ({ pod, set }) => {
      pod.setHostnameAsFQDN = value;
      set.metadata.name = name;
      set.spec.replicas = replicas;
    });

  test('a set that does not ask for it passes, however long its names are', () => {
    expect(findings(fqdnHostname64, validSet().objects)).toEqual([]);
    expect(asFqdn('a'.repeat(50), 3, false)).toEqual([]);
  });

  test('a full name of 64 characters passes', () => {
    expect(asFqdn('a'.repeat(35))).toEqual([]);
  });

  test('fails a full name of 65 characters, under which no container starts', () => {
    const [finding, ...others] = asFqdn('a'.repeat(36));
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'fqdn-hostname-64',
      severity: 'error',
      path: 'spec.template.spec.setHostnameAsFQDN',
      acknowledgeable: true,
    });
    expect(finding.message).toContain('which has 65 characters; a host name is limited to 64');
    expect(finding.fix).toContain('by a total of 1 or more characters');
  });

  test('fails when the highest ordinal, or the cluster domain, makes the name too long', () => {
    expect(asFqdn('a'.repeat(35), 11)).toHaveLength(1);
    const s = validSet();
    s.pod.setHostnameAsFQDN = true;
    expect(findings(fqdnHostname64, s.objects, 28, 'cluster.local')).toEqual([]);
    expect(findings(fqdnHostname64, s.objects, 28, `${'a'.repeat(40)}.example`)).toHaveLength(1);
  });

  test('an omitted namespace counts as default', () => {
    expect(
      afterChange(fqdnHostname64, ({ pod, set }) => {
        pod.setHostnameAsFQDN = true;
        set.metadata = { name: 'a'.repeat(33) };
      }),
    ).toHaveLength(1);
  });
});

describe('object-name-valid', () => {
  const withObject = (apiVersion: string, kind: string, name: unknown, namespace: unknown = 'prod') =>
    afterChange(objectNameValid, ({ objects }) => objects.push({ apiVersion, kind, metadata: { name, namespace } }));

  test('the fix for the name of a Namespace does not allow dots', () => {
    const namespace = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop.prod' } };
    expect(findings(objectNameValid, [namespace])).toMatchObject([
      { fix: 'write at most 63 lower-case letters, digits and inner hyphens' },
    ]);
  });

  test('the valid set passes, in every version', () => {
    expect([28, 34, 36].flatMap((minor) => findings(objectNameValid, validSet().objects, minor))).toEqual([]);
  });

  test('fails a NetworkPolicy whose name is not a DNS subdomain, which nothing can acknowledge', () => {
    const [finding, ...others] = withObject('networking.k8s.io/v1', 'NetworkPolicy', 'Bad_Name');
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'object-name-valid',
      severity: 'error',
      kind: 'NetworkPolicy',
      path: 'metadata.name',
      acknowledgeable: false,
    });
    expect(finding.message).toBe(
      '"Bad_Name" is not a valid NetworkPolicy name; the API server rejects the NetworkPolicy',
    );
  });

  test.each([
    ['v1', 'ConfigMap', 'Bad_Name'],
    ['v1', 'Secret', '-a'],
    ['v1', 'ServiceAccount', 'a b'],
    ['v1', 'PersistentVolumeClaim', 'a..b'],
    ['apps/v1', 'Deployment', ''],
    ['autoscaling/v2', 'HorizontalPodAutoscaler', 'A'],
    ['storage.k8s.io/v1', 'StorageClass', 'Fast'],
    ['networking.k8s.io/v1', 'NetworkPolicy', 'a'.repeat(254)],
    ['policy/v1', 'PodDisruptionBudget', 'a/b'],
    ['policy/v1', 'PodDisruptionBudget', 'a%b'],
    ['v1', 'ConfigMap', undefined],
    ['policy/v1', 'PodDisruptionBudget', undefined],
  ])('fails %s %s with the name %j', (apiVersion, kind, name) => {
    expect(withObject(apiVersion, kind, name)).toHaveLength(1);
  });

  test.each([
    ['v1', 'ConfigMap', 'a.b-c.0'],
    ['networking.k8s.io/v1', 'NetworkPolicy', 'a'.repeat(253)],
    ['policy/v1', 'PodDisruptionBudget', 'Bad_Name'],
    ['rbac.authorization.k8s.io/v1', 'Role', 'system:Bad_Name'],
    ['example.com/v1', 'ConfigMap', 'Bad_Name'],
    ['v1', 'Unknown', 'Bad_Name'],
  ])('%s %s may be called %j', (apiVersion, kind, name) => {
    expect(withObject(apiVersion, kind, name)).toEqual([]);
  });

  test('a name that the API server makes up passes', () => {
    expect(
      afterChange(objectNameValid, ({ objects }) =>
        objects.push({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { generateName: 'x-' } }),
      ),
    ).toEqual([]);
  });

  test('fails a namespace that cannot exist, on every object that names it', () => {
    const found = afterChange(objectNameValid, ({ set, service }) => {
      set.metadata.namespace = service.metadata.namespace = 'Bad.NS';
    });
    expect(found.map(({ kind, path }) => [kind, path])).toEqual([
      ['Service', 'metadata.namespace'],
      ['StatefulSet', 'metadata.namespace'],
    ]);
    expect(found[0].message).toBe(
      'namespace "Bad.NS" is not a DNS label, so it cannot exist; the API server rejects the Service',
    );
  });

  test('fails the name of a Namespace that is not a DNS label', () => {
    const named = (name: string) =>
      findings(objectNameValid, [{ apiVersion: 'v1', kind: 'Namespace', metadata: { name } }]);
    expect(named('prod')).toEqual([]);
    expect(named('prod.eu')).toMatchObject([{ path: 'metadata.name' }]);
  });

  test('an empty name is one that is made up', () => {
    expect(
      findings(objectNameValid, [{ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: '', generateName: 'a-' } }]),
    ).toEqual([]);
    expect(findings(objectNameValid, [{ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: '' } }])).toHaveLength(
      1,
    );
  });
});

describe('pod-fqdn-253', () => {
  test('names under an ordinary cluster domain pass, also the longest', () => {
    expect(findings(podFqdn253, validSet().objects)).toEqual([]);
    expect(
      afterChange(podFqdn253, ({ set }) => {
        set.metadata = { name: 'a'.repeat(52), namespace: 'b'.repeat(63) };
        set.spec.serviceName = 'c'.repeat(63);
      }),
    ).toEqual([]);
  });

  const under = (domain: string, portName?: string) => {
    const s = validSet();
    s.service.spec.ports[0].name = portName;
    return findings(podFqdn253, s.objects, 28, domain);
  };

  test('a name of 253 characters passes', () => {
    expect(under('d'.repeat(253 - 'web-2.web.prod.svc.'.length))).toEqual([]);
  });

  test('fails a name of 254 characters, which no resolver takes', () => {
    const [finding, ...others] = under('d'.repeat(254 - 'web-2.web.prod.svc.'.length));
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'pod-fqdn-253',
      severity: 'error',
      path: 'spec.serviceName',
      kind: 'StatefulSet',
      acknowledgeable: true,
    });
    expect(finding.message).toContain('has 254 characters; a DNS name is limited to 253');
  });

  test('fails the SRV name of a port that is too long', () => {
    expect(under('d'.repeat(253 - 'web-2.web.prod.svc.'.length), 'http')).toHaveLength(1);
  });
});

describe('stateful-set-kind', () => {
  test('the valid set passes, and so do other workloads with fields of their own', () => {
    expect(findings(statefulSetKind, validSet().objects)).toEqual([]);
    expect(
      afterChange(statefulSetKind, ({ objects }) =>
        objects.push({ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'x' }, spec: { replicas: 1 } }),
      ),
    ).toEqual([]);
  });

  test.each(['Deployment', 'DaemonSet', 'Statefulset'])('fails a set whose kind is %s', (kind) => {
    const [finding, ...others] = afterChange(statefulSetKind, ({ set }) => {
      set.kind = kind;
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'stateful-set-kind',
      severity: 'error',
      kind,
      path: 'kind',
      acknowledgeable: true,
    });
    expect(finding.message).toBe(
      `kind is "${kind}", but the object has spec.serviceName, which only a StatefulSet has; the field is dropped or the object is rejected, ` +
        'so the pods get neither stable names nor their own PVCs',
    );
  });

  test('kinds of operators with such fields pass', () => {
    expect(
      afterChange(statefulSetKind, ({ set }) => {
        set.apiVersion = 'apps.kruise.io/v1beta1';
        set.kind = 'CloneSet';
      }),
    ).toEqual([]);
    expect(
      afterChange(statefulSetKind, ({ set }) => {
        set.apiVersion = 'monitoring.coreos.com/v1';
        set.kind = 'Prometheus';
      }),
    ).toEqual([]);
  });

  test.each([undefined, null, ''])('fails a StatefulSet whose apiVersion is %j', (apiVersion) => {
    const [finding, ...others] = afterChange(statefulSetKind, ({ set }) => {
      set.apiVersion = apiVersion;
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({ severity: 'error', path: 'apiVersion', fix: 'write apiVersion: apps/v1' });
    expect(finding.message).toBe('apiVersion is missing; kubectl cannot identify the object, so it is not created');
  });
});

describe('template-hostname-ignored', () => {
  test('a template without names passes, and so does one that repeats the truth', () => {
    expect(findings(templateHostnameIgnored, validSet().objects)).toEqual([]);
    expect(
      afterChange(templateHostnameIgnored, ({ set, pod }) => {
        pod.subdomain = 'web';
        set.spec.template.metadata.namespace = 'prod';
        set.spec.template.metadata.creationTimestamp = null;
      }),
    ).toEqual([]);
  });

  test('fails a host name, which the controller replaces', () => {
    const [finding, ...others] = afterChange(templateHostnameIgnored, ({ pod }) => {
      pod.hostname = 'db';
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'template-hostname-ignored',
      severity: 'warning',
      path: 'spec.template.spec.hostname',
      acknowledgeable: true,
    });
    expect(finding.message).toBe(
      'the template\'s hostname is "db"; the controller overwrites it on every pod, so it has no effect',
    );
  });

  test('fails another subdomain, a name and another namespace', () => {
    expect(
      afterChange(templateHostnameIgnored, ({ set, pod }) => {
        pod.subdomain = 'peers';
        Object.assign(set.spec.template.metadata, { name: 'web', namespace: 'staging' });
      }).map(({ path }) => path),
    ).toEqual(['spec.template.spec.subdomain', 'spec.template.metadata.name', 'spec.template.metadata.namespace']);
  });

  test('a name is an information, since nobody takes it for a host; a host name is a warning', () => {
    expect(
      afterChange(templateHostnameIgnored, ({ set, pod }) => {
        pod.hostname = 'db';
        set.spec.template.metadata.name = 'db';
      }).map(({ path, severity }) => [path, severity]),
    ).toEqual([
      ['spec.template.spec.hostname', 'warning'],
      ['spec.template.metadata.name', 'info'],
    ]);
  });
});
