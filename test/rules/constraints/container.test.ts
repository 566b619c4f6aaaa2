import {
  containerImagePresent,
  containerNameValid,
  containerPortValid,
  quantityValid,
  sidecarMinVersion,
} from '../../../src/rules/constraints/container';
import { envNameValid, envSourceValid } from '../../../src/rules/constraints/env';
import { containerPresent } from '../../../src/rules/constraints/pod';
import {
  lifecycleValid,
  livenessSuccessThreshold,
  probeFieldsValid,
} from '../../../src/rules/constraints/probes-and-hooks';
import { securityContextValid } from '../../../src/rules/constraints/security-context';
import { fieldValues } from '../../../src/rules/pod/field-values';
import { resourcesValid } from '../../../src/rules/pod/resources-valid';
import { Rule } from '../../../src/rules/rule';
import { allAfterChange } from '../all-rules';
import { afterChange, findings, validSet, ValidSet } from '../harness';

describe('container-image-present', () => {
  test.each([undefined, '', null])('reports a container whose image is %p', (image) => {
    const change = ({ container }: ValidSet) => {
      container.image = image;
    };
    expect(afterChange(containerImagePresent, change)).toMatchObject([
      { path: 'spec.template.spec.containers[0].image', acknowledgeable: true },
    ]);
    expect(afterChange(containerImagePresent, change, 34)).toMatchObject([{ acknowledgeable: false }]);
  });

  test('says that the container has no image when the field is missing', () => {
    expect(
      afterChange(containerImagePresent, ({ container }) => {
        delete container.image;
      })[0].message,
    ).toBe('container "web" has no image; the pod cannot be created');
  });

  test('reports whitespace around an image name, which the API server accepts in a pod template', () => {
    expect(
      afterChange(
        containerImagePresent,
        ({ container }) => {
          container.image = 'web:1 ';
        },
        36,
      ),
    ).toMatchObject([{ fix: 'write image: web:1', acknowledgeable: true }]);
  });

  test('reports an init container without an image', () => {
    expect(
      afterChange(containerImagePresent, ({ pod }) => {
        pod.initContainers = [{ name: 'i' }];
      }),
    ).toMatchObject([{ path: 'spec.template.spec.initContainers[0].image' }]);
  });
});

describe('container-name-valid', () => {
  test.each(['Web', 'we.b', 'w'.repeat(64), '', undefined])('reports the invalid container name %p', (name) => {
    const change = ({ container }: ValidSet) => {
      container.name = name;
    };
    expect(afterChange(containerNameValid, change)).toMatchObject([
      { path: 'spec.template.spec.containers[0].name', acknowledgeable: true },
    ]);
    expect(afterChange(containerNameValid, change, 34)).toMatchObject([{ acknowledgeable: false }]);
  });

  test('reports an init container that has the same name as a regular container', () => {
    expect(
      afterChange(containerNameValid, ({ pod }) => {
        pod.initContainers = [{ name: 'web' }];
      }),
    ).toMatchObject([{ path: 'spec.template.spec.initContainers[0].name' }]);
  });

  test('accepts a name of 63 characters, and the same container name in two StatefulSets', () => {
    expect(
      afterChange(containerNameValid, ({ container }) => {
        container.name = 'w'.repeat(63);
      }),
    ).toEqual([]);
    expect(findings(containerNameValid, [...validSet().objects, ...validSet().objects])).toEqual([]);
  });
});

describe('container-port-valid', () => {
  const ports =
    (...given: any[]) =>
    ({ container }: ValidSet) => {
      container.ports = given;
    };

  test.each([
    [0, true],
    [65536, true],
    ['80', false],
    [8.5, false],
    [undefined, true],
  ])('reports the invalid containerPort %p', (containerPort, acknowledgeable) => {
    expect(afterChange(containerPortValid, ports({ containerPort }))).toMatchObject([
      { path: 'spec.template.spec.containers[0].ports[0].containerPort', acknowledgeable },
    ]);
    expect(afterChange(containerPortValid, ports({ containerPort }), 34)).toMatchObject([{ acknowledgeable: false }]);
  });

  test('says that containerPort is missing when a port has only a name', () => {
    expect(afterChange(containerPortValid, ports({ name: 'http' }))).toMatchObject([
      { message: 'a port has no containerPort in container "web"; the pod cannot be created' },
    ]);
  });

  test.each(['HTTP', 'a'.repeat(16), '8080', 'a--b', '-a', 'a_b'])('reports the invalid port name %p', (name) => {
    expect(afterChange(containerPortValid, ports({ name, containerPort: 80 }))).toMatchObject([
      { path: 'spec.template.spec.containers[0].ports[0].name' },
    ]);
  });

  test('reports a duplicate port name and a lower-case protocol', () => {
    expect(
      afterChange(
        containerPortValid,
        ports(
          { name: 'a', containerPort: 80 },
          { name: 'a', containerPort: 81 },
          { containerPort: 82, protocol: 'udp' },
        ),
      ).map(({ path }) => path),
    ).toEqual(['spec.template.spec.containers[0].ports[1].name', 'spec.template.spec.containers[0].ports[2].protocol']);
  });

  test('accepts a repeated port number, and the same port name in two containers', () => {
    expect(
      afterChange(containerPortValid, (s) => {
        ports(
          { name: 'dns', containerPort: 53 },
          { name: 'dns-tcp', containerPort: 53, protocol: 'UDP' },
          { containerPort: 53 },
        )(s);
        s.pod.initContainers = [{ name: 'i', ports: [{ name: 'dns', containerPort: 53 }] }];
      }),
    ).toEqual([]);
  });

  test('reports an invalid hostPort, and one that differs from containerPort when hostNetwork is set', () => {
    const host = (hostPort: unknown, hostNetwork = false) =>
      afterChange(containerPortValid, ({ pod, container }) => {
        pod.hostNetwork = hostNetwork;
        container.ports[0].hostPort = hostPort;
      }).map(({ path }) => path);
    const at = ['spec.template.spec.containers[0].ports[0].hostPort'];
    expect([host(8080), host(80, true), host(0), host(null)]).toEqual([[], [], [], []]);
    expect([host(70000), host('80'), host(8080, true)]).toEqual([at, at, at]);
  });

  test('does not let the user acknowledge a quoted containerPort, because the API server cannot decode it', () => {
    const port = (containerPort: unknown) =>
      afterChange(containerPortValid, ({ container }) => {
        container.ports[0].containerPort = containerPort;
      }).map(({ acknowledgeable }) => acknowledgeable);
    expect([port('80'), port(70000)]).toEqual([[false], [true]]);
  });

  test('accepts an init container whose hostPort differs from its containerPort when hostNetwork is set', () => {
    expect(
      afterChange(containerPortValid, ({ pod }) => {
        pod.hostNetwork = true;
        pod.initContainers = [{ name: 'i', ports: [{ containerPort: 80, hostPort: 81 }] }];
      }),
    ).toEqual([]);
  });
});

describe('container-present', () => {
  test.each([undefined, null, []])('reports a pod template whose containers field is %p', (containers) => {
    const change = ({ pod }: ValidSet) => {
      pod.containers = containers;
    };
    expect(afterChange(containerPresent, change)).toMatchObject([
      { path: 'spec.template.spec.containers', acknowledgeable: true },
    ]);
    expect(afterChange(containerPresent, change, 34)).toMatchObject([{ acknowledgeable: false }]);
  });

  test('reports a pod template that has only a sidecar, and a StatefulSet without a pod template', () => {
    expect(
      afterChange(containerPresent, ({ pod }) => {
        pod.initContainers = [{ ...pod.containers[0], restartPolicy: 'Always' }];
        pod.containers = [];
      }),
    ).toHaveLength(1);
    expect(
      afterChange(containerPresent, ({ set }) => {
        set.spec = null;
      }),
    ).toHaveLength(1);
  });
});

describe('env-name-valid', () => {
  const named = (name: unknown, minor?: number) =>
    afterChange(
      envNameValid,
      ({ container }) => {
        container.env = [{ name: 'POD_NAME' }, { name, value: 'x' }];
      },
      minor,
    );

  test.each(['1ST', 'a b', 'a$'])(
    'reports the environment variable name %s before Kubernetes 1.32, and accepts it from 1.32 on',
    (name) => {
      expect(named(name, 31)).toMatchObject([
        { path: 'spec.template.spec.containers[0].env[1].name', acknowledgeable: true },
      ]);
      expect(named(name, 32)).toEqual([]);
    },
  );

  test.each(['A=B', '', undefined, 'naïve'])(
    'reports the environment variable name %p, which makes the API server reject the StatefulSet from 1.34 on',
    (name) => {
      expect(named(name)).toMatchObject([{ acknowledgeable: true }]);
      expect(named(name, 34)).toMatchObject([{ acknowledgeable: false }]);
    },
  );

  test('accepts dots, hyphens and duplicates in variable names, but not a name that starts with two dots', () => {
    for (const name of ['discovery.type', 'a-b', '_x', 'POD_NAME']) expect(named(name)).toEqual([]);
    expect(named('..a')).toHaveLength(1);
  });
});

describe('env-source-valid', () => {
  const env = (given: any, minor = 28) =>
    afterChange(
      envSourceValid,
      ({ container }) => {
        container.env = [given];
      },
      minor,
    );
  const from = (valueFrom: any) => env({ name: 'A', valueFrom });

  test('accepts plain values and each valid kind of valueFrom', () => {
    expect(findings(envSourceValid, validSet().objects)).toEqual([]);
    for (const given of [{ value: 'x' }, { value: 'x', valueFrom: null }, {}]) {
      expect(env({ name: 'A', ...given })).toEqual([]);
    }
    for (const source of [
      { fieldRef: { fieldPath: 'metadata.name' } },
      { fieldRef: { fieldPath: 'status.podIP' } },
      { fieldRef: { fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']" } },
      { resourceFieldRef: { resource: 'limits.cpu' } },
      { configMapKeyRef: { name: 'a', key: 'b' } },
      { secretKeyRef: { name: 'a', key: 'b', optional: true } },
    ]) {
      expect(from(source)).toEqual([]);
    }
  });

  test('reports a fieldRef to a field that the downward API does not expose, such as metadata.ordinal', () => {
    const [finding, ...others] = from({ fieldRef: { fieldPath: 'metadata.ordinal' } });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'env-source-valid',
      severity: 'error',
      path: 'spec.template.spec.containers[0].env[0].valueFrom.fieldRef.fieldPath',
      acknowledgeable: true,
    });
    expect(finding.message).toBe(
      'environment variable "A" asks for the field "metadata.ordinal", which the downward API does not expose; the pod cannot be created',
    );
    expect(env({ name: 'A', valueFrom: { fieldRef: { fieldPath: 'spec.hostname' } } }, 34)).toMatchObject([
      { acknowledgeable: false },
    ]);
  });

  test('reports a variable with both value and valueFrom, and a valueFrom with two sources or none', () => {
    expect(env({ name: 'A', value: 'x', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } })).toMatchObject([
      { message: expect.stringContaining('has both value and valueFrom') },
    ]);
    expect(from({ fieldRef: { fieldPath: 'metadata.name' }, secretKeyRef: { name: 'a', key: 'b' } })).toMatchObject([
      { message: expect.stringContaining('has the sources fieldRef and secretKeyRef') },
    ]);
    expect(from({})).toHaveLength(1);
    expect(from({ secretRef: { name: 'a' } })).toMatchObject([{ message: expect.stringContaining('(secretRef)') }]);
  });

  test.each([
    [{ secretKeyRef: { name: 'a' } }, 'secretKeyRef.key'],
    [{ configMapKeyRef: { key: 'a' } }, 'configMapKeyRef.name'],
    [{ resourceFieldRef: {} }, 'resourceFieldRef.resource'],
    [{ fieldRef: {} }, 'fieldRef.fieldPath'],
  ])('reports the missing field in the valueFrom %j', (source, field) => {
    expect(from(source)).toMatchObject([{ path: `spec.template.spec.containers[0].env[0].valueFrom.${field}` }]);
  });

  test('reports a fileKeyRef to a volume that is not an emptyDir, and any fileKeyRef before Kubernetes 1.35', () => {
    const file = (volume: any, minor: number) =>
      afterChange(
        envSourceValid,
        ({ pod, container }) => {
          pod.volumes = [volume];
          container.env = [{ name: 'A', valueFrom: { fileKeyRef: { volumeName: 'v', path: 'a', key: 'A' } } }];
        },
        minor,
      ).map(({ path }) => path);
    const AT = 'spec.template.spec.containers[0].env[0].valueFrom';
    expect(file({ name: 'v', emptyDir: {} }, 35)).toEqual([]);
    expect(file({ name: 'v', hostPath: { path: '/' } }, 35)).toEqual([`${AT}.fileKeyRef.volumeName`]);
    expect(file({ name: 'v', emptyDir: {} }, 34)).toEqual([AT]);
  });
});

describe('lifecycle-valid', () => {
  const hooks = (lifecycle: any, minor = 28) =>
    afterChange(
      lifecycleValid,
      ({ container }) => {
        container.lifecycle = lifecycle;
      },
      minor,
    );

  test('accepts a container without lifecycle hooks, and hooks with one handler each', () => {
    expect(findings(lifecycleValid, validSet().objects)).toEqual([]);
    expect(hooks({ preStop: { exec: { command: ['x'] } }, postStart: { httpGet: { port: 80 } } })).toEqual([]);
    expect(hooks({ preStop: { sleep: { seconds: 5 } }, postStart: null })).toEqual([]);
  });

  test('reports a lifecycle hook without a known handler', () => {
    const [finding, ...others] = hooks({ preStop: { command: ['sleep', '5'] } });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'lifecycle-valid',
      severity: 'error',
      path: 'spec.template.spec.containers[0].lifecycle.preStop',
      acknowledgeable: true,
    });
    expect(finding.message).toBe(
      'preStop of container "web" has no known handler (command); the pod cannot be created',
    );
    expect(hooks({ preStop: {} }, 34)).toMatchObject([{ acknowledgeable: false }]);
  });

  test('reports a lifecycle hook with two handlers', () => {
    expect(hooks({ postStart: { exec: {}, httpGet: {} } })).toMatchObject([
      { message: 'postStart of container "web" has the handlers exec and httpGet; the pod cannot be created' },
    ]);
  });

  test('reports a lifecycle hook on an init container, but not on a sidecar', () => {
    const init = (extra: any, minor?: number) =>
      afterChange(
        lifecycleValid,
        ({ pod }) => {
          pod.initContainers = [{ name: 'i', image: 'x:1', lifecycle: { preStop: { exec: {} } }, ...extra }];
        },
        minor,
      );
    expect(init({})).toMatchObject([{ path: 'spec.template.spec.initContainers[0].lifecycle.preStop' }]);
    expect(init({ restartPolicy: 'Always' }, 29)).toEqual([]);
    expect(init({ restartPolicy: 'Always' }, 28)).toMatchObject([
      { fix: 'remove it, or target Kubernetes 1.29 or later' },
    ]);
  });

  test('reports a postStart sleep before Kubernetes 1.30, and one that is longer than the termination grace period', () => {
    const sleep = (seconds: number, minor: number) =>
      hooks({ postStart: { sleep: { seconds } } }, minor).map(({ message }) => message);
    expect(sleep(5, 29)).toEqual([
      'postStart of container "web" has no known handler (sleep); the pod cannot be created',
    ]);
    expect(sleep(31, 36)).toEqual([
      'postStart of container "web" sleeps 31 seconds, more than the 30 seconds that the pod has to stop; the pod cannot be created',
    ]);
    expect(sleep(30, 36)).toEqual([]);
  });

  test('accepts a hook with both exec and sleep before Kubernetes 1.30, where the API server drops sleep', () => {
    const both = (minor: number) =>
      hooks({ preStop: { exec: { command: ['x'] }, sleep: { seconds: 1 } } }, minor).length;
    expect([both(29), both(30)]).toEqual([0, 1]);
  });
});

describe('liveness-success-threshold', () => {
  test.each(['livenessProbe', 'startupProbe'])('reports successThreshold: 2 in a %s', (kind) => {
    const change = ({ container }: ValidSet) => {
      container[kind] = { exec: {}, successThreshold: 2 };
    };
    expect(afterChange(livenessSuccessThreshold, change)).toMatchObject([
      { path: `spec.template.spec.containers[0].${kind}.successThreshold`, acknowledgeable: true },
    ]);
    expect(afterChange(livenessSuccessThreshold, change, 34)).toMatchObject([{ acknowledgeable: false }]);
  });

  test('reports a negative successThreshold in the liveness probe of a sidecar', () => {
    expect(
      afterChange(livenessSuccessThreshold, ({ pod }) => {
        pod.initContainers = [{ name: 's', restartPolicy: 'Always', livenessProbe: { successThreshold: -1 } }];
      }),
    ).toHaveLength(1);
  });

  test('accepts successThreshold: 2 in a readiness probe, and 1 or the default in other probes', () => {
    expect(
      afterChange(livenessSuccessThreshold, ({ container }) => {
        container.readinessProbe.successThreshold = 2;
        container.livenessProbe = { successThreshold: 1 };
        container.startupProbe = { successThreshold: 0 };
      }),
    ).toEqual([]);
  });
});

describe('probe-fields-valid', () => {
  const readiness =
    (probe: any) =>
    ({ container }: ValidSet) => {
      container.readinessProbe = probe;
    };
  const AT = 'spec.template.spec.containers[0].readinessProbe';

  test('reports a probe with no handler, and one with two', () => {
    expect(afterChange(probeFieldsValid, readiness({ periodSeconds: 5 }))).toMatchObject([
      { path: AT, acknowledgeable: true },
    ]);
    expect(
      afterChange(probeFieldsValid, readiness({ exec: { command: ['x'] }, tcpSocket: { port: 80 } }), 34),
    ).toMatchObject([{ path: AT, acknowledgeable: false }]);
  });

  test.each([
    ['httpGet', undefined],
    ['httpGet', 0],
    ['tcpSocket', '8080'],
    ['tcpSocket', 70000],
    ['tcpSocket', 'A_b'],
    ['httpGet', 'more-than-fifteen'],
    ['grpc', 'http'],
  ])('reports a probe whose %s handler has the invalid port %p', (handler, port) => {
    expect(afterChange(probeFieldsValid, readiness({ [handler as string]: { port } }))).toMatchObject([
      { path: `${AT}.${handler}.port` },
    ]);
  });

  test('leaves an invalid port name to container-port-valid if the container declares a port with that name', () => {
    expect(
      afterChange(probeFieldsValid, ({ container }) => {
        container.ports = [{ name: 'more-than-fifteen', containerPort: 80 }];
        container.readinessProbe = { tcpSocket: { port: 'more-than-fifteen' } };
      }),
    ).toEqual([]);
  });

  test('reports probe timings and thresholds that are negative, fractional or quoted', () => {
    expect(
      allAfterChange(
        readiness({
          exec: { command: ['a'] },
          periodSeconds: -1,
          initialDelaySeconds: '10',
          successThreshold: -1,
          failureThreshold: 1.5,
        }),
      ).map(({ path }) => path),
    ).toEqual(
      ['initialDelaySeconds', 'failureThreshold', 'periodSeconds', 'successThreshold'].map((field) => `${AT}.${field}`),
    );
  });

  test('reports a probe on an init container that is not a sidecar', () => {
    expect(
      afterChange(probeFieldsValid, ({ pod }) => {
        pod.initContainers = [{ name: 'i', startupProbe: { exec: {} } }];
      }),
    ).toMatchObject([{ path: 'spec.template.spec.initContainers[0].startupProbe' }]);
  });

  test('reports a probe on a sidecar before Kubernetes 1.29, which treats it as an ordinary init container', () => {
    const sidecar: Parameters<typeof afterChange>[1] = ({ pod }) => {
      pod.initContainers = [{ name: 's', restartPolicy: 'Always', startupProbe: { exec: {} } }];
    };
    expect(afterChange(probeFieldsValid, sidecar, 28)).toMatchObject([
      { path: 'spec.template.spec.initContainers[0].startupProbe' },
    ]);
    expect(afterChange(probeFieldsValid, sidecar, 29)).toEqual([]);
  });

  test('accepts timings of 0, a probe on a sidecar, a named port and a probe that is null', () => {
    expect(
      afterChange(
        probeFieldsValid,
        ({ pod, container }) => {
          container.readinessProbe = { grpc: { port: 9000 }, timeoutSeconds: 0, periodSeconds: 0, exec: null };
          container.livenessProbe = null;
          pod.initContainers = [{ name: 's', restartPolicy: 'Always', livenessProbe: { tcpSocket: { port: 'http' } } }];
        },
        29,
      ),
    ).toEqual([]);
  });
});

describe('quantity-valid', () => {
  const resources =
    (value: any) =>
    ({ container }: ValidSet) => {
      container.resources = value;
    };
  const AT = 'spec.template.spec.containers[0].resources';

  test('reports a request or limit that is not a valid quantity, such as 512MB', () => {
    expect(
      afterChange(quantityValid, resources({ requests: { memory: '512MB' }, limits: { cpu: 'two' } })),
    ).toMatchObject([
      { path: `${AT}.requests.memory`, acknowledgeable: false },
      { path: `${AT}.limits.cpu`, acknowledgeable: false },
    ]);
  });

  test('says what is wrong with an invalid CPU amount, in which container, and what fails as a result', () => {
    const said = (value: any) => afterChange(quantityValid, resources(value)).map(({ message }) => message);
    expect(said({ limits: { cpu: 'two' } })).toEqual([
      'cpu "two" is not a quantity in container "web": the StatefulSet cannot be applied',
    ]);
    expect(said({ limits: { cpu: '-1' } })).toEqual([
      'cpu "-1" is negative in container "web": the pod cannot be created',
    ]);
    expect(said({ requests: { cpu: 2 }, limits: { cpu: 1 } })).toEqual([
      'cpu request 2 is above the limit 1 in container "web": the pod cannot be created',
    ]);
  });

  test('reports a request above its limit, and a negative limit', () => {
    expect(afterChange(quantityValid, resources({ requests: { cpu: '1500m' }, limits: { cpu: 1 } }))).toMatchObject([
      { path: `${AT}.requests.cpu`, acknowledgeable: true },
    ]);
    expect(
      afterChange(quantityValid, resources({ requests: { memory: '1G' }, limits: { memory: '900Mi' } }), 34),
    ).toMatchObject([{ acknowledgeable: false }]);
    expect(afterChange(quantityValid, resources({ limits: { cpu: '-1' } }))).toMatchObject([
      { path: `${AT}.limits.cpu` },
    ]);
  });

  test('reports an invalid quantity in an init container', () => {
    expect(
      afterChange(quantityValid, ({ pod }) => {
        pod.initContainers = [{ name: 'i', resources: { limits: { memory: '1gb' } } }];
      }),
    ).toMatchObject([{ path: 'spec.template.spec.initContainers[0].resources.limits.memory' }]);
  });

  test('accepts a request that equals its limit in another notation or has no limit, and ignores requests that are not a map', () => {
    expect(
      afterChange(
        quantityValid,
        resources({
          requests: { 'cpu': '300m', 'memory': '1Gi', 'ephemeral-storage': '1e9' },
          limits: { cpu: 0.3, memory: '1024Mi' },
        }),
      ),
    ).toEqual([]);
    expect(afterChange(quantityValid, resources({ requests: ['x'], limits: '1Gi' }))).toEqual([]);
    expect(afterChange(quantityValid, resources({ requests: { cpu: null } }))).toEqual([]);
  });

  test('treats a null limit as zero, which is valid alone but lower than a positive request', () => {
    for (const minor of [28, 36]) {
      const found = (rule: Rule, own: any) =>
        afterChange(
          rule,
          ({ container }) => {
            container.resources = own;
          },
          minor,
        ).map(({ path }) => path);
      const alone = [
        { limits: { cpu: null } },
        { requests: { cpu: null }, limits: { cpu: 1 } },
        { requests: { cpu: null } },
      ];
      expect(
        alone.flatMap((own) => [fieldValues, quantityValid, resourcesValid].flatMap((rule) => found(rule, own))),
      ).toEqual([]);
      expect(found(quantityValid, { requests: { cpu: 1 }, limits: { cpu: null } })).toEqual([
        'spec.template.spec.containers[0].resources.requests.cpu',
      ]);
    }
  });
});

describe('security-context-valid', () => {
  const POD = 'spec.template.spec';
  const change = (of: (s: ValidSet) => void, minor = 36) => afterChange(securityContextValid, of, minor);
  const own = (securityContext: any, pod: any = {}, minor = 36) =>
    change((s) => {
      s.container.securityContext = securityContext;
      Object.assign(s.pod, pod);
    }, minor);

  test('reports allowPrivilegeEscalation: false together with privileged or CAP_SYS_ADMIN', () => {
    expect(own({ allowPrivilegeEscalation: false, privileged: true }, {}, 28)).toMatchObject([
      { path: `${POD}.containers[0].securityContext`, acknowledgeable: true },
    ]);
    expect(own({ allowPrivilegeEscalation: false, capabilities: { add: ['CAP_SYS_ADMIN'] } })).toMatchObject([
      { acknowledgeable: false },
    ]);
    // The server compares with this one word; a runtime takes the other.
    expect(own({ allowPrivilegeEscalation: false, capabilities: { add: ['SYS_ADMIN'] } })).toEqual([]);
    expect(own({ privileged: true, capabilities: { add: ['CAP_SYS_ADMIN'] } })).toEqual([]);
  });

  test('reports hostPID together with shareProcessNamespace', () => {
    expect(own({}, { hostPID: true, shareProcessNamespace: true }, 28)).toMatchObject([
      { path: `${POD}.shareProcessNamespace` },
    ]);
    expect(own({}, { hostPID: true, shareProcessNamespace: false }, 28)).toEqual([]);
  });

  test('reports an IPC sysctl in a pod with hostIPC', () => {
    const sysctl = (name: string) =>
      change(
        ({ pod }) => Object.assign(pod, { hostIPC: true, securityContext: { sysctls: [{ name, value: '1' }] } }),
        28,
      );
    expect(sysctl('kernel.shm_rmid_forced')).toMatchObject([{ path: `${POD}.securityContext.sysctls[0].name` }]);
    expect([sysctl('kernel/msgmax'), sysctl('fs.mqueue.msg_max')].flat()).toHaveLength(2);
    expect([sysctl('net.core.somaxconn'), sysctl('kernel.shmother')]).toEqual([[], []]);
  });

  test('reports hostNetwork, hostPID and volumeDevices together with hostUsers: false, on versions that validate them', () => {
    expect(own({}, { hostUsers: false, hostNetwork: true, hostPID: true }).map(({ path }) => path)).toEqual([
      `${POD}.hostNetwork`,
      `${POD}.hostPID`,
    ]);
    expect(own({}, { hostUsers: false, hostNetwork: true }, 32)).toEqual([]);
    const device = (minor: number) =>
      change(({ pod, container }) => {
        pod.hostUsers = false;
        container.volumeDevices = [{ name: 'data', devicePath: '/dev/a' }];
      }, minor);
    expect([36, 35, 34, 33].map((minor) => device(minor).map(({ severity }) => severity))).toEqual([
      ['error'],
      ['error'],
      ['error'],
      [],
    ]);
  });

  test('reports procMount: Unmasked without hostUsers: false, and an unknown procMount value', () => {
    expect(own({ procMount: 'Unmasked' })).toMatchObject([{ path: `${POD}.containers[0].securityContext.procMount` }]);
    expect(own({ procMount: 'unmasked' })).toMatchObject([{ path: `${POD}.containers[0].securityContext.procMount` }]);
    expect([
      own({ procMount: 'Unmasked' }, { hostUsers: false }),
      own({ procMount: 'Default' }),
      own({ procMount: 'Unmasked' }, {}, 28),
    ]).toEqual([[], [], []]);
  });

  test('reports an AppArmor profile with an invalid type, or a localhostProfile that is missing or does not fit the type', () => {
    const profile = (appArmorProfile: any, minor = 36) =>
      own({ appArmorProfile }, {}, minor).map(({ path }) => path.split('.').at(-1));
    expect(profile({ type: 'Localhost' })).toEqual(['localhostProfile']);
    expect(profile({ type: 'Localhost', localhostProfile: ' a' })).toEqual(['localhostProfile']);
    expect(profile({ type: 'RuntimeDefault', localhostProfile: 'a' })).toEqual(['localhostProfile']);
    expect(profile({ type: 'runtime/default' })).toEqual(['type']);
    expect([
      profile({ type: 'Localhost', localhostProfile: 'a' }),
      profile({ type: 'Unconfined' }),
      profile({ type: 'Localhost' }, 29),
    ]).toEqual([[], [], []]);
    expect(
      change(({ pod }) => {
        pod.securityContext.appArmorProfile = {};
      }),
    ).toMatchObject([{ path: `${POD}.securityContext.appArmorProfile.type` }]);
  });
});

describe('sidecar-min-version', () => {
  const init = (restartPolicy: unknown, minor: number) =>
    afterChange(
      sidecarMinVersion,
      ({ pod }) => {
        pod.initContainers = [{ name: 'proxy', image: 'x:1', restartPolicy }];
      },
      minor,
    );

  test('accepts a pod without init containers, and an init container without restartPolicy', () => {
    expect(findings(sidecarMinVersion, validSet().objects)).toEqual([]);
    expect([init(undefined, 28), init(null, 28)]).toEqual([[], []]);
  });

  test('accepts a sidecar from Kubernetes 1.29 on', () => {
    expect([init('Always', 29), init('Always', 36)]).toEqual([[], []]);
  });

  test('reports a sidecar on Kubernetes 1.28, which drops restartPolicy and waits for the container to exit', () => {
    const [finding, ...others] = init('Always', 28);
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'sidecar-min-version',
      severity: 'error',
      path: 'spec.template.spec.initContainers[0].restartPolicy',
      acknowledgeable: true,
    });
    expect(finding.message).toBe(
      'restartPolicy "Always" is set on container "proxy"; Kubernetes 1.28 silently drops the field, so the pod waits forever for this container to exit',
    );
  });

  test.each([29, 33])(
    'reports an init container whose restartPolicy is not Always on Kubernetes 1.%d, which rejects the pod',
    (minor) => {
      expect(['OnFailure', 'Never', 'foo', ''].map((value) => init(value, minor))).toEqual(
        Array(4).fill([
          expect.objectContaining({
            severity: 'error',
            acknowledgeable: true,
            message: expect.stringContaining(
              'before 1.34 an init container accepts only Always, so the pod cannot be created',
            ),
          }),
        ]),
      );
    },
  );

  test.each([28, 34])(
    'warns of restartPolicy: Never on an init container on Kubernetes 1.%d, which drops the field',
    (minor) => {
      const [finding, ...others] = init('Never', minor);
      expect(others).toEqual([]);
      expect(finding).toMatchObject({ severity: 'warning', acknowledgeable: true });
      expect(finding.message).toBe(
        `restartPolicy "Never" is set on container "proxy"; Kubernetes 1.${minor} silently drops the field, so this is an ordinary init container`,
      );
    },
  );

  test('accepts any restartPolicy on an init container from Kubernetes 1.35 on, where the rule field-values reports invalid ones', () => {
    expect([35, 36].flatMap((minor) => ['OnFailure', 'Never', 'foo'].flatMap((value) => init(value, minor)))).toEqual(
      [],
    );
    const values = (minor: number) =>
      ['Always', 'OnFailure', 'Never', 'foo', ''].map(
        (restartPolicy) =>
          afterChange(
            fieldValues,
            ({ pod }) => {
              pod.initContainers = [{ name: 'proxy', image: 'x:1', restartPolicy }];
            },
            minor,
          ).length,
      );
    expect([28, 34, 36].map(values)).toEqual([
      [0, 0, 0, 0, 0],
      [0, 0, 0, 0, 0],
      [0, 0, 0, 1, 1],
    ]);
  });

  test('ignores the restartPolicy of a regular container, which the rule field-values checks', () => {
    const main = (restartPolicy: unknown, minor: number) =>
      [sidecarMinVersion, fieldValues].map((rule) => {
        const found = afterChange(
          rule,
          ({ container }) => {
            container.restartPolicy = restartPolicy;
          },
          minor,
        );
        return found.map(({ severity, path, acknowledgeable }) => [severity, path, acknowledgeable]);
      });
    const path = 'spec.template.spec.containers[0].restartPolicy';
    expect([main('Always', 28), main('', 28), main('Never', 34)]).toEqual([
      [[], [['error', path, true]]],
      [[], [['error', path, true]]],
      [[], []],
    ]);
    expect([main('Never', 36), main('Sometimes', 36), main('', 36)]).toEqual([
      [[], []],
      [[], [['error', path, false]]],
      [[], [['error', path, false]]],
    ]);
  });

  test('is the only rule that reports restartPolicy: Never on an init container on Kubernetes 1.31', () => {
    expect(
      allAfterChange(({ pod }) => {
        pod.initContainers = [{ name: 'proxy', image: 'x:1', restartPolicy: 'Never' }];
      }, 31),
    ).toMatchObject([{ ruleId: 'sidecar-min-version' }]);
  });
});
