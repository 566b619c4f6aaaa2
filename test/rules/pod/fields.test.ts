import { integerFields, textFields } from '../../../src/rules/constraints/types';
import { fieldTypes } from '../../../src/rules/pod/field-types';
import { missingValue } from '../../../src/rules/pod/missing-value';
import { unknownField } from '../../../src/rules/pod/unknown-field';
import { afterChange, findings, parse, validSet, ValidSet } from '../harness';

describe('field-types', () => {
  test('accepts a valid StatefulSet', () => {
    expect(afterChange(fieldTypes, () => undefined)).toEqual([]);
  });

  test.each<[string, Parameters<typeof afterChange>[1], string, string]>([
    [
      'a boolean in quotes',
      ({ pod }) => {
        pod.automountServiceAccountToken = 'false';
      },
      'spec.template.spec.automountServiceAccountToken',
      'automountServiceAccountToken is "false"',
    ],
    [
      'a command that is not a list',
      ({ container }) => {
        container.command = '/db';
      },
      'spec.template.spec.containers[0].command',
      'command is "/db"',
    ],
    [
      'volumeClaimTemplates written as a map instead of a list',
      ({ set, claim }) => {
        set.spec.volumeClaimTemplates = claim;
      },
      'spec.volumeClaimTemplates',
      'volumeClaimTemplates is a mapping',
    ],
    [
      'an argument that is a number',
      ({ container }) => {
        container.args = ['--port', 5432];
      },
      'spec.template.spec.containers[0].args[1]',
      'args[1] is 5432',
    ],
    [
      'an environment variable whose value is a number',
      ({ container }) => {
        container.env = [{ name: 'A', value: 1 }];
      },
      'spec.template.spec.containers[0].env[0].value',
      'value is 1',
    ],
    [
      'resources written as a string',
      ({ container }) => {
        container.resources = '1Gi';
      },
      'spec.template.spec.containers[0].resources',
      'resources is "1Gi"',
    ],
    [
      'accessModes written as a string',
      ({ claim }) => {
        claim.spec.accessModes = 'ReadWriteOnce';
      },
      'spec.volumeClaimTemplates[0].spec.accessModes',
      'accessModes is "ReadWriteOnce"',
    ],
    [
      'a status written as a string',
      ({ set }) => {
        set.status = 'foo';
      },
      'status',
      'status is "foo"',
    ],
    [
      'status.replicas in quotes',
      ({ set }) => {
        set.status = { replicas: '0' };
      },
      'status.replicas',
      'replicas is "0"',
    ],
    [
      'a creationTimestamp that is not a time',
      ({ set }) => {
        set.metadata.creationTimestamp = 'foo';
      },
      'metadata.creationTimestamp',
      'creationTimestamp is "foo"',
    ],
    [
      'a pod template whose uid is a number',
      ({ set }) => {
        set.spec.template.metadata.uid = 5;
      },
      'spec.template.metadata.uid',
      'uid is 5',
    ],
    [
      'a quoted boolean in an ownerReference',
      ({ set }) => {
        set.metadata.ownerReferences = [{ apiVersion: 'v1', kind: 'A', name: 'a', uid: 'b', controller: 'true' }];
      },
      'metadata.ownerReferences[0].controller',
      'controller is "true"',
    ],
  ])('reports %s, which the API server cannot decode', (_name, change, path, message) => {
    for (const minor of [28, 36]) {
      const [finding, ...others] = afterChange(fieldTypes, change, minor);
      expect(others).toEqual([]);
      expect(finding).toMatchObject({
        path,
        severity: 'error',
        acknowledgeable: false,
        message: `${message}, which the API server cannot read; it rejects the StatefulSet`,
      });
    }
  });

  test('reports values of the wrong type in Services, PodDisruptionBudgets and NetworkPolicies', () => {
    const found = findings(
      fieldTypes,
      parse(`
{ apiVersion: v1, kind: Service, metadata: { name: a }, spec: { publishNotReadyAddresses: 'true', selector: { a: b } } }
---
{ apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: { name: a }, spec: { selector: a } }
---
{ apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: { name: a }, spec: { podSelector: {}, policyTypes: Ingress } }
`),
    );
    expect(found.map(({ kind, path, fix }) => `${kind} ${path}: ${fix}`)).toEqual([
      'Service spec.publishNotReadyAddresses: write true or false without quotes',
      'PodDisruptionBudget spec.selector: write an object',
      'NetworkPolicy spec.policyTypes: write a list',
    ]);
  });

  test('ignores a Service kind from another API group', () => {
    expect(
      findings(fieldTypes, [
        {
          apiVersion: 'serving.knative.dev/v1',
          kind: 'Service',
          metadata: { name: 'a' },
          spec: { selector: 1, ports: 1 },
        },
      ]),
    ).toEqual([]);
  });

  const READING =
    '{ apiVersion: apps/v1, kind: StatefulSet, metadata: { name: a }, spec: { template: { spec: { volumes: [{ name: a, secret: { secretName: a } }, { name: b, configMap: { name: a } }] } } } }\n---\n';

  test('reports Secret data that is not base64, without printing it', () => {
    const [finding, ...others] = findings(
      fieldTypes,
      parse(
        `${READING}{ apiVersion: v1, kind: Secret, metadata: { name: a }, data: { good: aGk=, password: hunter2! } }`,
      ),
    );
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      path: 'data.password',
      fix: 'write the values in base64, or put plain strings in stringData',
      acknowledgeable: false,
      message: 'password has a value that is not shown here, which the API server cannot read; it rejects the Secret',
    });
  });

  test('reports annotations of the wrong type on an unused ConfigMap, but ignores its data', () => {
    expect(
      findings(
        fieldTypes,
        parse('{ apiVersion: v1, kind: ConfigMap, metadata: { name: a, annotations: { a: [""] } }, data: { a: 1 } }'),
      ),
    ).toMatchObject([{ path: 'metadata.annotations' }]);
  });

  test('reports values of the wrong type in autoscalers, PVCs, StorageClasses, Namespaces, ServiceAccounts and ConfigMaps', () => {
    const fails = (yaml: string) => findings(fieldTypes, parse(yaml)).map(({ kind, path }) => `${kind} ${path}`);
    expect(
      fails(`${READING}{ apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: { name: a }, spec: { scaleTargetRef: { apiVersion: apps/v1, kind: StatefulSet, name: a }, maxReplicas: '3' } }
---
{ apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: a }, spec: { accessModes: ReadWriteOnce, resources: { requests: { storage: 1Gi } } } }
---
{ apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: { name: a }, provisioner: a, parameters: { iops: 3000 }, allowVolumeExpansion: 'true' }
---
{ apiVersion: v1, kind: Namespace, metadata: { name: a, labels: { a: true } } }
---
{ apiVersion: v1, kind: ServiceAccount, metadata: { name: a }, imagePullSecrets: [registry] }
---
{ apiVersion: v1, kind: ConfigMap, metadata: { name: a }, data: { replicas: 3 } }
`),
    ).toEqual([
      'HorizontalPodAutoscaler spec.maxReplicas',
      'PersistentVolumeClaim spec.accessModes',
      'StorageClass parameters',
      'StorageClass allowVolumeExpansion',
      'Namespace metadata.labels',
      'ServiceAccount imagePullSecrets[0]',
      'ConfigMap data',
    ]);
  });

  test('reports the wrong type in a feature-gated field even on a Kubernetes version that drops the field', () => {
    expect(
      afterChange(
        fieldTypes,
        ({ container }) => {
          container.resizePolicy = ['x'];
        },
        28,
      ),
    ).toMatchObject([{ path: 'spec.template.spec.containers[0].resizePolicy[0]' }]);
    expect(
      afterChange(
        fieldTypes,
        ({ pod }) => {
          pod.resourceClaims = 1;
        },
        28,
      ),
    ).toMatchObject([{ path: 'spec.template.spec.resourceClaims', acknowledgeable: false }]);
  });

  test('reports metadata fields of the wrong type in a Service', () => {
    const found = (metadata: string) =>
      findings(
        fieldTypes,
        parse(`{ apiVersion: v1, kind: Service, metadata: { name: a, ${metadata} }, spec: { ports: [{ port: 80 }] } }`),
      ).map(({ path }) => path);
    expect(found('creationTimestamp: null, generation: 1, deletionTimestamp: "2026-01-31T12:00:00+01:00"')).toEqual([]);
    expect(found('uid: 5, generation: "1", deletionGracePeriodSeconds: "1", creationTimestamp: 2026-01-31')).toEqual([
      'metadata.uid',
      'metadata.generation',
      'metadata.deletionGracePeriodSeconds',
      'metadata.creationTimestamp',
    ]);
    expect(found('ownerReferences: [{ apiVersion: v1, kind: A, name: a, uid: b, blockOwnerDeletion: 1 }]')).toEqual([
      'metadata.ownerReferences[0].blockOwnerDeletion',
    ]);
  });

  test('reports a volume that cannot be decoded even if a volume claim template replaces it', () => {
    expect(
      afterChange(fieldTypes, ({ pod }) => {
        pod.volumes = [{ name: 'data', emptyDir: { sizeLimit: 'x' } }];
      }),
    ).toMatchObject([{ path: 'spec.template.spec.volumes[0].emptyDir.sizeLimit', acknowledgeable: false }]);
  });

  test.each([
    [
      'Service',
      'v1',
      'loadBalancer.ingress[0].ports[0].port',
      '{ loadBalancer: { ingress: [{ ip: 192.0.2.1, ports: [{ port: PORT }] }] } }',
      80,
    ],
    ['PodDisruptionBudget', 'policy/v1', 'disruptionsAllowed', '{ disruptionsAllowed: PORT, conditions: [] }', 0],
    [
      'HorizontalPodAutoscaler',
      'autoscaling/v2',
      'currentReplicas',
      '{ currentReplicas: PORT, currentMetrics: null }',
      1,
    ],
    [
      'HorizontalPodAutoscaler',
      'autoscaling/v1',
      'currentCPUUtilizationPercentage',
      '{ currentCPUUtilizationPercentage: PORT }',
      1,
    ],
    ['PersistentVolumeClaim', 'v1', 'capacity', '{ phase: Bound, capacity: { storage: PORT } }', '1Gi'],
    ['Namespace', 'v1', 'phase', '{ phase: PORT }', 'Active'],
  ])('reports a %s (apiVersion %s) whose status.%s has the wrong type', (kind, apiVersion, field, status, validSet) => {
    const reported = (value: unknown) =>
      findings(
        fieldTypes,
        parse(
          `{ apiVersion: ${apiVersion}, kind: ${kind}, metadata: { name: a }, status: ${status.replace('PORT', JSON.stringify(value))} }`,
        ),
      );
    expect(reported(validSet)).toEqual([]);
    expect(reported(['x'])).toMatchObject([{ path: `status.${field}`, acknowledgeable: false }]);
  });

  test('reports a value of the wrong type in the status of a volume claim template', () => {
    expect(
      afterChange(fieldTypes, ({ claim }) => {
        claim.status = { phase: 5 };
      }),
    ).toMatchObject([{ path: 'spec.volumeClaimTemplates[0].status.phase', acknowledgeable: false }]);
  });
});

describe('integer-fields', () => {
  test('whole numbers and absent fields are accepted', () => {
    expect(afterChange(integerFields, () => undefined)).toEqual([]);
    expect(
      afterChange(integerFields, ({ set }) => {
        delete set.spec.replicas;
        set.spec.ordinals = null;
      }),
    ).toEqual([]);
  });

  test.each([
    [2.5, '2.5'],
    ['3', '"3"'],
    [NaN, 'NaN'],
    [Infinity, 'Infinity'],
    [2147483648, '2147483648'],
    [true, 'true'],
  ])('reports replicas %p, which the API server cannot decode', (value, text) => {
    const [finding, ...others] = afterChange(integerFields, ({ set }) => {
      set.spec.replicas = value;
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'integer-fields',
      severity: 'error',
      path: 'spec.replicas',
      acknowledgeable: false,
    });
    expect(finding.message).toBe(
      `replicas is ${text}, which is not a whole number; the API server cannot read the StatefulSet and rejects it`,
    );
  });

  test('reports a fractional probe period and a quoted runAsUser', () => {
    const found = afterChange(integerFields, ({ container, pod }) => {
      container.readinessProbe.periodSeconds = 0.5;
      pod.securityContext.runAsUser = '1000';
    });
    expect(found.map((f) => f.path)).toEqual([
      'spec.template.spec.securityContext.runAsUser',
      'spec.template.spec.containers[0].readinessProbe.periodSeconds',
    ]);
  });

  test('accepts values above 32 bits in 64-bit fields, and leaves their range to other rules', () => {
    expect(
      afterChange(integerFields, ({ pod }) => {
        pod.terminationGracePeriodSeconds = 2147483648;
        pod.securityContext.runAsUser = 2147483648;
      }),
    ).toEqual([]);
  });

  test('reports a quoted port in the Service and a quoted minReplicas in the autoscaler', () => {
    const found = afterChange(integerFields, ({ service, objects }) => {
      service.spec.ports[0].port = '80';
      objects.push({
        apiVersion: 'autoscaling/v2',
        kind: 'HorizontalPodAutoscaler',
        metadata: { name: 'h', namespace: 'prod' },
        spec: { minReplicas: '3', maxReplicas: 5, scaleTargetRef: { kind: 'StatefulSet', name: 'web' } },
      });
    });
    expect(found.map(({ kind, path, acknowledgeable }) => [kind, path, acknowledgeable])).toEqual([
      ['Service', 'spec.ports[0].port', false],
      ['HorizontalPodAutoscaler', 'spec.minReplicas', false],
    ]);
    expect(found[0].message).toContain(
      'port is "80", which is not a whole number; the API server cannot read the Service and rejects it',
    );
  });
});

describe('missing-value', () => {
  const paths = (change: Parameters<typeof afterChange>[1]) =>
    afterChange(missingValue, change).map(({ path }) => path);
  const CONTAINER = 'spec.template.spec.containers[0]';

  test('reports an image whose tag is "undefined", and says that a value was missing', () => {
    const [finding, ...others] = afterChange(missingValue, ({ container }) => {
      container.image = 'redis:undefined';
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({ severity: 'error', acknowledgeable: true, path: `${CONTAINER}.image` });
    expect(finding.message).toBe(
      'image is "redis:undefined": a value was missing when the string was built, and undefined is in its place',
    );
  });

  test.each(['/redis:8.2', 'redis:'])('reports the image %s, whose registry or tag is empty', (image) => {
    const [finding, ...others] = afterChange(missingValue, ({ container }) => {
      container.image = image;
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({ severity: 'error', acknowledgeable: true, path: `${CONTAINER}.image` });
    expect(finding.message).toBe(
      `image is "${image}": a value was missing when the string was built, and nothing is in its place, so the container runtime cannot parse the image name`,
    );
  });

  test('reports null or undefined in args or command, which the API server turns into an empty string', () => {
    expect(
      paths(({ container }) => {
        container.args = ['--appendonly', null];
        container.command = [undefined];
      }),
    ).toEqual([`${CONTAINER}.args[1]`, `${CONTAINER}.command[0]`]);
  });

  test.each([
    ['supplementalGroups', 'zero, write 0', { securityContext: { supplementalGroups: [null] } }, {}],
    ['exit codes', 'zero, write 0', {}, { restartPolicyRules: [{ exitCodes: { operator: 'In', values: [null] } }] }],
    ['args', 'an empty string, write ""', {}, { args: [null] }],
  ])('says what a missing item of %s becomes', (_, advice, ofPod, ofContainer) => {
    const found = afterChange(missingValue, ({ pod, container }) => {
      Object.assign(pod, ofPod);
      Object.assign(container, ofContainer);
    });
    expect(found.map(({ fix }) => fix)).toEqual([`give the value, or remove the item; if you mean ${advice}`]);
  });

  test('reports "[object Object]" in an environment variable, a script and a ConfigMap that the pods read', () => {
    const hosts = 'web-0.web.[object Object].svc.cluster.local';
    const s = validSet();
    s.container.env = [{ name: 'PEERS', value: hosts }];
    s.container.command = ['sh', '-c', `exec web --join ${hosts}:80`];
    s.container.envFrom = [{ configMapRef: { name: 'conf' } }];
    s.objects.push({
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'conf', namespace: 'prod' },
      data: { 'web.conf': `peers ${hosts}\n`, 'ok': 'x' },
    });
    expect(findings(missingValue, s.objects).map(({ kind, path }) => [kind, path])).toEqual([
      ['StatefulSet', `${CONTAINER}.env[0].value`],
      ['StatefulSet', `${CONTAINER}.command[2]`],
      ['ConfigMap', 'data["web.conf"]'],
    ]);
  });

  test('gives a warning, not an error, for an argument that seems to contain a memory address such as 0xc00001a2b0 in place of a value', () => {
    const [finding, ...others] = afterChange(missingValue, ({ container }) => {
      container.args = ['--initial-cluster=0xc00001a2b0', '--cpu-mask=0xff0000ff00'];
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({ severity: 'warning', acknowledgeable: true, path: `${CONTAINER}.args[0]` });
    expect(finding.message).toBe(
      'args is "--initial-cluster=0xc00001a2b0": a memory address was put into the string instead of the value, and 0xc00001a2b0 is in its place',
    );
  });

  test('reports an "undefined" namespace once, and not again in labels and host names', () => {
    expect(
      paths(({ set, container }) => {
        set.metadata.namespace = 'undefined';
        set.metadata.labels = { release: 'undefined' };
        container.args = ['--join=web-0.web.undefined.svc.cluster.local'];
      }),
    ).toEqual(['metadata.namespace']);
  });

  test('leaves null values and entries of the wrong type to other rules', () => {
    expect(
      paths(({ container, pod }) => {
        container.env = [{ name: 'EMPTY', value: null }, null, 5];
        pod.volumes = null;
      }),
    ).toEqual([]);
  });

  test('reports "undefined" in the name of a StatefulSet or volume claim template, and not again where the name is used', () => {
    expect(
      paths(({ set }) => {
        set.metadata = { ...set.metadata, name: 'web-undefined', labels: { instance: 'web-undefined' } };
      }),
    ).toEqual(['metadata.name']);
    expect(
      paths(({ claim, container }) => {
        claim.metadata.name = 'data-undefined';
        container.volumeMounts = [{ name: 'data-undefined', mountPath: '/data' }];
      }),
    ).toEqual(['spec.volumeClaimTemplates[0].metadata.name']);
  });

  test('reports "undefined" in the name of a Service that selects the pods', () => {
    const s = validSet();
    s.objects.push({
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 'web-undefined', namespace: 'prod' },
      spec: { selector: s.set.spec.template.metadata.labels },
    });
    expect(findings(missingValue, s.objects).map(({ kind, path }) => [kind, path])).toEqual([
      ['Service', 'metadata.name'],
    ]);
  });
});

describe('text-fields', () => {
  const of = (change: (s: ValidSet) => void) => afterChange(textFields, change);

  test('accepts string fields that are strings, null or omitted', () => {
    expect(findings(textFields, validSet().objects)).toEqual([]);
    expect(
      of(({ container }) =>
        Object.assign(container, {
          env: [{ name: 'A', value: '1' }, { name: 'B' }, { name: 'C', value: null }],
          command: ['sh'],
          args: null,
        }),
      ),
    ).toEqual([]);
  });

  test('reports an environment variable whose value is a number', () => {
    const [finding, ...others] = of(({ container }) => {
      container.env = [{ name: 'PORT', value: 3306 }];
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'text-fields',
      severity: 'error',
      path: 'spec.template.spec.containers[0].env[0].value',
      acknowledgeable: false,
    });
    expect(finding.message).toBe('3306 is not a string; the API server cannot read the StatefulSet and rejects it');
    expect(finding.fix).toBe('put it in quotes: "3306"');
  });

  test('reports an environment variable whose value is a boolean, and explains which words YAML reads as booleans', () => {
    expect(
      of(({ container }) => {
        container.env = [{ name: 'DEBUG', value: true }];
      })[0].message,
    ).toContain('true is not a string (YAML reads true, yes, on and their opposites as booleans)');
  });

  test('reports a number in args, and a command that is not a list', () => {
    expect(
      of(({ container }) => {
        container.args = ['--port', 80];
      }),
    ).toMatchObject([{ path: 'spec.template.spec.containers[0].args[1]' }]);
    expect(
      of(({ container }) => {
        container.command = 'sh -c true';
      }),
    ).toMatchObject([{ path: 'spec.template.spec.containers[0].command', fix: 'write a list: ["sh","-c","true"]' }]);
  });

  test('reports a number in the selector of a StatefulSet, a Service or a PodDisruptionBudget', () => {
    expect(
      of(({ set, service, budget }) => {
        set.spec.selector.matchLabels.version = 2;
        service.spec.selector.version = 2;
        budget.spec.selector = { matchExpressions: [{ key: 'version', operator: 'In', values: [2, '3'] }] };
      }).map(({ kind, path }) => [kind, path]),
    ).toEqual([
      ['Service', 'spec.selector.version'],
      ['StatefulSet', 'spec.selector.matchLabels.version'],
      ['PodDisruptionBudget', 'spec.selector.matchExpressions[0].values[0]'],
    ]);
  });

  test('reports a number in a ConfigMap once, and only if the StatefulSet uses that ConfigMap', () => {
    const config = (name: string) =>
      of(({ container, objects }) => {
        container.envFrom = [{ configMapRef: { name: 'settings' } }];
        container.env = [{ name: 'A', valueFrom: { configMapKeyRef: { name: 'settings', key: 'replicas' } } }];
        objects.push({
          apiVersion: 'v1',
          kind: 'ConfigMap',
          metadata: { name, namespace: 'prod' },
          data: { replicas: 3, name: 'x' },
        });
      });
    expect(config('settings')).toMatchObject([{ kind: 'ConfigMap', path: 'data.replicas' }]);
    expect(config('other')).toEqual([]);
  });

  test('reports matchLabels in a Service selector, and suggests the selector without it', () => {
    expect(
      afterChange(textFields, ({ service }) => {
        service.spec.selector = { matchLabels: { app: 'web' } };
      }),
    ).toMatchObject([
      { path: 'spec.selector.matchLabels', fix: 'a Service has no matchLabels: write selector: {"app":"web"}' },
    ]);
  });
});

describe('unknown-field', () => {
  test('accepts a valid StatefulSet on Kubernetes 1.28 and 1.36', () => {
    expect(afterChange(unknownField, () => undefined)).toEqual([]);
    expect(afterChange(unknownField, () => undefined, 36)).toEqual([]);
  });

  test('reports a misspelled field, and suggests the correct name', () => {
    const [finding, ...others] = afterChange(unknownField, ({ set }) => {
      set.spec.volumeClaimTemplate = [];
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({ severity: 'warning', path: 'spec.volumeClaimTemplate', acknowledgeable: true });
    expect(finding.message).toBe(
      'volumeClaimTemplate is not a field of spec: the API server drops it; kubectl refuses to apply the StatefulSet',
    );
    expect(finding.fix).toBe('did you mean volumeClaimTemplates? Otherwise remove it');
  });

  test('reports a field in the wrong place, and says where it belongs', () => {
    expect(
      afterChange(unknownField, ({ container }) => {
        container.nodeSelector = { disk: 'ssd' };
      }),
    ).toMatchObject([
      {
        path: 'spec.template.spec.containers[0].nodeSelector',
        fix: 'move it to spec.template.spec.nodeSelector, or remove it',
      },
    ]);
    expect(
      afterChange(unknownField, ({ service }) => {
        service.labels = { a: 'b' };
      })[0],
    ).toMatchObject({
      message: 'labels is not a field of a Service: the API server drops it; kubectl refuses to apply the Service',
      fix: 'move it to metadata.labels, or remove it',
    });
  });

  test('suggests moving a pod or container field from the StatefulSet spec into the pod template', () => {
    const fix = (name: string, value: unknown) =>
      afterChange(unknownField, ({ set }) => {
        set.spec[name] = value;
      })[0].fix;
    expect(fix('serviceAccountName', 'db')).toBe('move it to spec.template.spec.serviceAccountName, or remove it');
    expect(fix('nodeSelector', { disk: 'ssd' })).toBe('move it to spec.template.spec.nodeSelector, or remove it');
    expect(fix('volumeMounts', [])).toBe('move it to spec.template.spec.containers[0].volumeMounts, or remove it');
  });

  test('suggests updateStrategy for "strategy", and resources.requests.storage for "storage"', () => {
    expect(
      afterChange(unknownField, ({ set }) => {
        set.spec.strategy = {};
      })[0].fix,
    ).toBe('did you mean updateStrategy? Otherwise remove it');
    expect(
      afterChange(unknownField, ({ claim }) => {
        claim.spec.storage = '1Gi';
      })[0].fix,
    ).toBe('move it to spec.volumeClaimTemplates[0].spec.resources.requests.storage, or remove it');
  });

  test('suggests removing a field whose name resembles no known field', () => {
    expect(
      afterChange(unknownField, ({ budget }) => {
        budget.spec.colour = 'red';
      }),
    ).toMatchObject([{ path: 'spec.colour', fix: 'remove it' }]);
  });

  test('reports a field that was added after the target Kubernetes version', () => {
    const later = (minor: number) =>
      afterChange(
        unknownField,
        ({ service }) => {
          service.spec.trafficDistribution = 'PreferClose';
        },
        minor,
      );
    expect(later(28)).toMatchObject([
      {
        message:
          'trafficDistribution was added in Kubernetes 1.30: in 1.28 the API server drops it; kubectl refuses to apply the Service',
        fix: 'remove it, or target Kubernetes 1.30 or later',
      },
    ]);
    expect(later(30)).toEqual([]);
  });

  test('reports a field that the target Kubernetes version no longer has, and names the version that removed it', () => {
    const claim = parse(
      '{ apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: a }, spec: { resources: { claims: [] } } }',
    );
    expect(findings(unknownField, claim, 29)).toMatchObject([
      { message: expect.stringContaining('claims was removed in Kubernetes 1.29: ') },
    ]);
  });

  test('stays silent about a field that has its own rule, such as hostnameOverride', () => {
    expect(
      afterChange(unknownField, ({ pod }) => {
        pod.hostnameOverride = 'db';
      }),
    ).toEqual([]);
  });
});
