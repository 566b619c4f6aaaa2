import { governingServiceExists } from '../../../src/rules/identity/governing-service-exists';
import { governingServiceHeadless } from '../../../src/rules/identity/governing-service-headless';
import { governingServiceNamespace } from '../../../src/rules/identity/governing-service-namespace';
import { governingServiceNotExternalname } from '../../../src/rules/identity/governing-service-not-externalname';
import { headlessPortNamed } from '../../../src/rules/identity/headless-port-named';
import { headlessPortRemap } from '../../../src/rules/identity/headless-port-remap';
import { headlessServiceUnreferenced } from '../../../src/rules/identity/headless-service-unreferenced';
import { headlessTargetPortExists } from '../../../src/rules/identity/headless-target-port-exists';
import { publishNotReadyAddresses } from '../../../src/rules/identity/publish-not-ready-addresses';
import { serviceNameSet } from '../../../src/rules/identity/service-name-set';
import { judge } from '../../../src/rules/runner/run';
import { allAfterChange } from '../all-rules';
import { afterChange, findings, markAsDeclared, parse, validSet, VALID, UNPROVEN } from '../harness';

describe('governing-service-exists', () => {
  test('accepts a StatefulSet whose serviceName names a Service in the same namespace', () => {
    expect(findings(governingServiceExists, validSet().objects)).toEqual([]);
  });

  test('only warns when the governing Service is missing, because it may be defined elsewhere', () => {
    const [finding, ...others] = afterChange(governingServiceExists, ({ objects, container }) => {
      objects.shift();
      container.image = 'example/db:1';
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'governing-service-exists',
      severity: 'warning',
      path: 'spec.serviceName',
      kind: 'StatefulSet',
      acknowledgeable: true,
    });
    expect(finding.message).toBe(
      'Service "web" is not in the manifests; without it the pods run, but no per-pod DNS name resolves',
    );
  });

  test("reports a missing governing Service as an error if this library's constructs generated the StatefulSet", () => {
    const [finding] = afterChange(governingServiceExists, ({ set, objects }) => {
      objects.shift();
      markAsDeclared(set);
    });
    expect(finding).toMatchObject({ severity: 'error', acknowledgeable: true });
  });

  test('reports a missing governing Service if a headless Service with a different name selects the pods, and suggests that name', () => {
    const [finding, ...others] = afterChange(governingServiceExists, ({ service }) => {
      service.metadata.name = 'web-headless';
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject(UNPROVEN);
    expect(finding.message).toBe(
      'Service "web" is not in the manifests, and the headless Service that selects the pods is "web-headless"; ' +
        'the pods run, but no per-pod DNS name resolves',
    );
    expect(finding.fix).toBe(
      'write serviceName: web-headless; if the StatefulSet already exists, the API server rejects this change, so add a copy of that Service with the name web instead',
    );
    const client = (image: string) =>
      afterChange(governingServiceExists, ({ service, container }) => {
        service.metadata.name = 'web-client';
        delete service.spec.clusterIP;
        container.image = image;
      }).map(({ severity }) => severity);
    expect([client('example/db:1'), client('nginx:1.29')]).toEqual([['warning'], ['info']]);
  });

  test('leaves a Service in another namespace to governing-service-namespace', () => {
    expect(
      afterChange(governingServiceExists, ({ service }) => {
        service.metadata.namespace = 'staging';
      }),
    ).toEqual([]);
  });

  test('treats a Service and a StatefulSet that both omit the namespace as being in the same one', () => {
    expect(
      afterChange(governingServiceExists, ({ service, set }) => {
        delete service.metadata.namespace;
        delete set.metadata.namespace;
      }),
    ).toEqual([]);
  });

  test('leaves a serviceName that is missing or not a DNS label to other rules', () => {
    expect(
      afterChange(governingServiceExists, ({ set }) => {
        delete set.spec.serviceName;
      }),
    ).toEqual([]);
    expect(
      afterChange(governingServiceExists, ({ set }) => {
        set.spec.serviceName = 'web.prod';
      }),
    ).toEqual([]);
  });

  test('can be acknowledged by an annotation with a reason on the StatefulSet', () => {
    expect(
      afterChange(governingServiceExists, ({ set, objects }) => {
        objects.shift();
        set.metadata.annotations = {
          'cdk8s-stateful.dev/ignore': 'governing-service-exists: rendered by the platform team',
        };
      }),
    ).toEqual([]);
  });

  test('reports a missing governing Service as info for a single pod whose DNS name is not used, unless the manifests are declared to be complete', () => {
    const single = (args: string[], closedWorld = false) => {
      const { objects, set, container } = validSet();
      set.spec.replicas = 1;
      container.args = args;
      return judge(objects.slice(1), [governingServiceExists], {
        minor: 28,
        clusterDomain: 'cluster.local',
        closedWorld,
      }).map(({ finding }) => finding.severity);
    };
    expect([single([]), single(['--host=web-0.web']), single([], true)]).toEqual([['info'], ['warning'], ['error']]);
  });
});

describe('governing-service-headless', () => {
  const POD = 'web-0.web.prod.svc.cluster.local';

  test.each([
    ['a file', `routes: [nats://${POD}:6222]`, undefined, 'warning'],
    ['a comment with #', `port: 1\n# routes: [nats://${POD}:6222]`, undefined, 'info'],
    ['a comment at the end of a line', `port: 1 # later ${POD}`, undefined, 'info'],
    ['a comment with //', `port = 1\n  // peer = "${POD}"`, undefined, 'info'],
    ['a comment with ;', `[a]\n; peer = ${POD}`, undefined, 'info'],
    ['a script', '', 'serve --name $(hostname).web', 'warning'],
    ['a comment of a script', '', `serve\n# --name $(hostname).web --peer ${POD}`, 'info'],
  ])('judges the DNS name of a single pod in %s', (_, file, script, severity) => {
    const found = afterChange(governingServiceHeadless, ({ set, service, container, objects }) => {
      set.spec.replicas = 1;
      delete service.spec.clusterIP;
      container.args = script && [script];
      objects.push({ apiVersion: 'v1', kind: 'ConfigMap', metadata: set.metadata, data: { file } });
    });
    expect(found.map((finding) => finding.severity)).toEqual([severity]);
  });

  test('accepts a governing Service with clusterIP: None', () => {
    expect(findings(governingServiceHeadless, validSet().objects)).toEqual([]);
  });

  test('reports a governing Service that is not headless as an error when the DNS name of a pod is used', () => {
    const [finding, ...others] = afterChange(governingServiceHeadless, ({ service, container }) => {
      delete service.spec.clusterIP;
      container.args = ['--peers=web-0.web,web-1.web,web-2.web'];
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'governing-service-headless',
      severity: 'error',
      path: 'spec.clusterIP',
      kind: 'Service',
      acknowledgeable: true,
    });
    expect(finding.message).toContain('clusterIP is not set, so "web" is not headless');
    expect(finding.message).toContain('although "web-0.web" is used as a host name');
  });

  const withAddress = (clusterIP: any, image: string, args: string[] = []) =>
    afterChange(governingServiceHeadless, ({ service, container }) => {
      service.spec.clusterIP = clusterIP;
      Object.assign(container, { image, args });
    }).map(({ severity }) => severity);

  test('only warns of a governing Service that is not headless when no pod DNS name appears in the manifests', () => {
    expect([withAddress('10.0.0.7', 'example/db:1'), withAddress(null, 'example/db:1')]).toEqual([
      ['warning'],
      ['warning'],
    ]);
  });

  test.each([
    'nginx:1.29',
    'registry.k8s.io/nginx-slim:0.24',
    'nginxinc/nginx-unprivileged',
    'sorintlab/stolon:master-pg10',
  ])(
    'reports a governing Service that is not headless as info for the image %s, unless the manifests use a pod DNS name',
    (image) => {
      expect([withAddress(null, image), withAddress(null, image, ['--host=web-0.web'])]).toEqual([['info'], ['error']]);
    },
  );

  test('reports a governing Service that is not headless as an error even if only an unrelated ConfigMap uses a pod DNS name', () => {
    const one = validSet();
    delete one.service.spec.clusterIP;
    const objects = [
      ...one.objects,
      ...parse(VALID.replace(/\bweb\b/g, 'db')),
      {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name: 'clients', namespace: 'prod' },
        data: { 'app.conf': 'upstream=web-2.web.prod.svc' },
      },
    ];
    expect(findings(governingServiceHeadless, objects)).toMatchObject([{ severity: 'error', name: 'web' }]);
  });

  test('suggests moving type NodePort or LoadBalancer to a second Service, because a headless Service cannot have it', () => {
    const fix = (type?: string) =>
      afterChange(governingServiceHeadless, ({ service }) => {
        delete service.spec.clusterIP;
        service.spec.type = type;
      }).map((finding) => finding.fix);
    const again = 'if the Service already exists, delete and recreate it, because the field is immutable';
    expect([fix('NodePort'), fix('LoadBalancer'), fix('ClusterIP'), fix()]).toEqual([
      [
        `move type: NodePort and every nodePort to a second Service for clients, and write clusterIP: None here, because a Service cannot have both; ${again}`,
      ],
      [
        `move type: LoadBalancer and every nodePort to a second Service for clients, and write clusterIP: None here, because a Service cannot have both; ${again}`,
      ],
      [`set clusterIP: None, and add a second Service for clients; ${again}`],
      [`set clusterIP: None, and add a second Service for clients; ${again}`],
    ]);
  });

  test('leaves an ExternalName Service and a misspelled None to other rules', () => {
    expect(
      afterChange(governingServiceHeadless, ({ service }) => {
        service.spec = { type: 'ExternalName', externalName: 'x.example' };
      }),
    ).toEqual([]);
    expect(
      allAfterChange(({ service }) => {
        service.spec.clusterIP = 'NONE';
      }),
    ).toMatchObject([{ ruleId: 'cluster-ip-none-case' }]);
  });

  test('accepts a cluster IP on a Service that is not the governing Service', () => {
    expect(
      afterChange(governingServiceHeadless, ({ objects }) =>
        objects.push(
          {
            apiVersion: 'v1',
            kind: 'Service',
            metadata: { name: 'web-client', namespace: 'prod' },
            spec: { selector: { app: 'web' } },
          },
          {
            apiVersion: 'v1',
            kind: 'Service',
            metadata: { name: 'web', namespace: 'staging' },
            spec: { selector: { app: 'web' } },
          },
        ),
      ),
    ).toEqual([]);
  });

  test('can be acknowledged by an annotation on the StatefulSet', () => {
    expect(
      afterChange(governingServiceHeadless, ({ service, set }) => {
        delete service.spec.clusterIP;
        set.metadata.annotations = { 'cdk8s-stateful.dev/ignore': 'governing-service-headless: older than the set' };
      }),
    ).toEqual([]);
  });

  test('reports a governing Service that is not headless as info for a single pod whose DNS name is not used', () => {
    const single = (args: string[]) =>
      afterChange(governingServiceHeadless, ({ service, set, container }) => {
        delete service.spec.clusterIP;
        set.spec.replicas = 1;
        container.args = args;
      }).map(({ severity }) => severity);
    expect([single([]), single(['--host=web-0.web'])]).toEqual([['info'], ['warning']]);
  });
});

describe('governing-service-namespace', () => {
  test('accepts a governing Service that is in the same namespace, or is not in the manifests', () => {
    expect(findings(governingServiceNamespace, validSet().objects)).toEqual([]);
    expect(
      afterChange(governingServiceNamespace, ({ objects }) => {
        objects.shift();
      }),
    ).toEqual([]);
  });

  test('reports a governing Service in another namespace, and names both namespaces', () => {
    const [finding, ...others] = afterChange(governingServiceNamespace, ({ service }) => {
      service.metadata.namespace = 'staging';
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'governing-service-namespace',
      ...UNPROVEN,
      path: 'spec.serviceName',
      kind: 'StatefulSet',
      acknowledgeable: true,
    });
    expect(finding.message).toContain(
      'the Service "web" is in namespace "staging", but the StatefulSet is in namespace "prod"',
    );
    expect(finding.fix).toContain('("prod")');
  });

  test('only warns when just one of the Service and the StatefulSet has a namespace', () => {
    expect(
      afterChange(governingServiceNamespace, ({ service }) => {
        delete service.metadata.namespace;
      }),
    ).toMatchObject([{ severity: 'warning' }]);
    expect(
      afterChange(governingServiceNamespace, ({ set }) => {
        delete set.metadata.namespace;
      }),
    ).toMatchObject([{ severity: 'warning' }]);
  });

  test('ignores a Service of the same name in another namespace if the right one exists too', () => {
    expect(
      afterChange(governingServiceNamespace, ({ service, objects }) =>
        objects.push({ ...service, metadata: { name: 'web', namespace: 'staging' } }),
      ),
    ).toEqual([]);
  });

  test('ignores a Service of the same name that governs its own StatefulSet in another namespace', () => {
    const objects = () => {
      const [one, two] = [validSet(), validSet()];
      for (const object of two.objects) object.metadata.namespace = 'staging';
      one.container.image = 'example/db:1';
      return [...one.objects.filter(({ kind }) => kind !== 'Service'), ...two.objects];
    };
    expect(findings(governingServiceNamespace, objects())).toEqual([]);
    expect(findings(governingServiceExists, objects())).toMatchObject([
      {
        severity: 'warning',
        namespace: 'prod',
        message: expect.stringContaining('Service "web" is not in the manifests;'),
      },
    ]);
  });
});

describe('governing-service-not-externalname', () => {
  test('accepts a governing Service of type ClusterIP, whether or not the type is set', () => {
    expect(findings(governingServiceNotExternalname, validSet().objects)).toEqual([]);
    expect(
      afterChange(governingServiceNotExternalname, ({ service }) => {
        service.spec.type = 'ClusterIP';
      }),
    ).toEqual([]);
  });

  test('reports a governing Service of type ExternalName, which the API server accepts unless it is also headless', () => {
    const [finding, ...others] = afterChange(governingServiceNotExternalname, ({ service }) => {
      service.spec = { type: 'ExternalName', externalName: 'x.example' };
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'governing-service-not-externalname',
      ...UNPROVEN,
      path: 'spec.type',
      acknowledgeable: true,
    });
    expect(finding.message).toBe(
      '"web" is of type "ExternalName"; it is an alias without endpoints, so no pod of the StatefulSet has a DNS name',
    );
    expect(
      afterChange(governingServiceNotExternalname, ({ service }) => {
        service.spec.type = 'ExternalName';
      }),
    ).toMatchObject([{ acknowledgeable: false }]);
  });

  test('ignores an ExternalName Service that governs no StatefulSet, even if it selects the pods', () => {
    expect(
      afterChange(governingServiceNotExternalname, ({ objects }) =>
        objects.push({
          apiVersion: 'v1',
          kind: 'Service',
          metadata: { name: 'alias', namespace: 'prod' },
          spec: { type: 'ExternalName', externalName: 'x', selector: { app: 'web' } },
        }),
      ),
    ).toEqual([]);
  });
});

describe('headless-port-named', () => {
  test('accepts a headless Service with a named port or with no ports', () => {
    expect(findings(headlessPortNamed, validSet().objects)).toEqual([]);
    expect(
      afterChange(headlessPortNamed, ({ service }) => {
        delete service.spec.ports;
      }),
    ).toEqual([]);
  });

  test('reports the only port of a headless Service if it has no name, because it gets no SRV record', () => {
    const [finding, ...others] = afterChange(headlessPortNamed, ({ service }) => {
      service.spec.ports = [{ port: 80 }];
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'headless-port-named',
      severity: 'info',
      path: 'spec.ports[0].name',
      kind: 'Service',
    });
    expect(finding.message).toContain('port 80 has no name; there is no SRV record _<port>._tcp.web');
  });

  test('ignores two unnamed ports, which another rule reports, and a Service that is not headless', () => {
    expect(
      afterChange(headlessPortNamed, ({ service }) => {
        service.spec.ports = [{ port: 80 }, { port: 81 }];
      }),
    ).toEqual([]);
    expect(
      afterChange(headlessPortNamed, ({ objects }) =>
        objects.push({
          apiVersion: 'v1',
          kind: 'Service',
          metadata: { name: 'c', namespace: 'prod' },
          spec: { selector: { app: 'web' }, ports: [{ port: 80 }] },
        }),
      ),
    ).toEqual([]);
  });
});

describe('headless-port-remap', () => {
  const port = (value: any) =>
    afterChange(headlessPortRemap, ({ service }) => {
      service.spec.ports = [value];
    });

  test('accepts a targetPort that is omitted or equals the port, by number or by name', () => {
    expect(findings(headlessPortRemap, validSet().objects)).toEqual([]);
    expect(port({ name: 'http', port: 80 })).toEqual([]);
    expect(port({ name: 'http', port: 80, targetPort: 'http' })).toEqual([]);
  });

  test('reports a targetPort that differs from the port of a headless Service', () => {
    const [finding, ...others] = port({ name: 'http', port: 80, targetPort: 8080 });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'headless-port-remap',
      severity: 'info',
      path: 'spec.ports[0].targetPort',
      kind: 'Service',
    });
    expect(finding.message).toBe(
      'port 80 differs from targetPort 8080; a headless Service does not translate ports, so clients that connect to 80 reach port 80 of the pod',
    );
    expect(finding.fix).toBe('set port: 8080');
  });

  test('reports a named targetPort whose container port differs from the port of the Service', () => {
    const [finding] = port({ name: 'http', port: 8080, targetPort: 'http' });
    expect(finding.message).toContain('port 8080 differs from targetPort "http" (80)');
  });

  test('ignores a Service that is not headless, and a targetPort name that no container declares', () => {
    expect(port({ name: 'http', port: 8080, targetPort: 'nowhere' })).toEqual([]);
    expect(
      afterChange(headlessPortRemap, ({ objects }) =>
        objects.push({
          apiVersion: 'v1',
          kind: 'Service',
          metadata: { name: 'c', namespace: 'prod' },
          spec: { selector: { app: 'web' }, ports: [{ port: 8080, targetPort: 80 }] },
        }),
      ),
    ).toEqual([]);
  });
});

describe('headless-service-unreferenced', () => {
  const second = (spec: any, metadata: any = {}) =>
    afterChange(headlessServiceUnreferenced, ({ objects }) =>
      objects.push({
        apiVersion: 'v1',
        kind: 'Service',
        metadata: { name: 'web-headless', namespace: 'prod', ...metadata },
        spec,
      }),
    );

  test('accepts the headless Service that serviceName refers to', () => {
    expect(findings(headlessServiceUnreferenced, validSet().objects)).toEqual([]);
  });

  test('reports a headless Service that selects the pods but is not the serviceName of their StatefulSet', () => {
    const [finding, ...others] = afterChange(headlessServiceUnreferenced, ({ service }) => {
      service.metadata.name = 'web-headless';
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'headless-service-unreferenced',
      severity: 'warning',
      path: 'metadata.name',
      kind: 'Service',
      name: 'web-headless',
    });
    expect(finding.message).toBe(
      '"web-headless" is headless and selects the pods of StatefulSet "web", whose serviceName is "web"; ' +
        'no pod gets a DNS name under "web-headless"',
    );
  });

  test('lowers the severity to info for a second headless Service next to the governing one', () => {
    const given = { clusterIP: 'None', selector: { app: 'web' } };
    expect(second(given)).toMatchObject([{ severity: 'info', name: 'web-headless' }]);
    expect(
      afterChange(headlessServiceUnreferenced, ({ service, objects }) => {
        objects.push({ ...service, metadata: { name: 'web-headless', namespace: 'prod' } });
        service.spec = { selector: { app: 'web' }, ports: [] };
      }),
    ).toMatchObject([{ severity: 'warning' }]);
  });

  test('ignores a Service that is not headless, is in another namespace, has no selector or selects a single pod', () => {
    expect(second({ selector: { app: 'web' } })).toEqual([]);
    expect(second({ clusterIP: 'None', selector: { app: 'web' } }, { namespace: 'staging' })).toEqual([]);
    expect(second({ clusterIP: 'None' })).toEqual([]);
    expect(second({ clusterIP: 'None', selector: { 'statefulset.kubernetes.io/pod-name': 'web-0' } })).toEqual([]);
  });

  test('leaves a StatefulSet without serviceName to service-name-set', () => {
    expect(
      afterChange(headlessServiceUnreferenced, ({ set }) => {
        delete set.spec.serviceName;
      }),
    ).toEqual([]);
  });

  test('lowers the severity to info for a headless Service that selects the pods of several workloads', () => {
    const other = {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name: 'api', namespace: 'prod' },
      spec: { template: { metadata: { labels: { app: 'web' } } } },
    };
    expect(
      afterChange(headlessServiceUnreferenced, ({ service, objects }) => {
        service.metadata.name = 'ring';
        objects.push(other);
      }),
    ).toMatchObject([{ severity: 'info', name: 'ring' }]);
  });
});

describe('headless-target-port-exists', () => {
  const port = (value: any, change: (s: any) => void = () => {}) =>
    afterChange(headlessTargetPortExists, (s) => {
      s.service.spec.ports = [value];
      change(s);
    });

  test('accepts a targetPort that is a number or the name of a container port', () => {
    expect(findings(headlessTargetPortExists, validSet().objects)).toEqual([]);
    expect(port({ port: 80, targetPort: 'http' })).toEqual([]);
  });

  test('reports a targetPort name that no container declares', () => {
    const [finding, ...others] = port({ port: 80, targetPort: 'web' });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'headless-target-port-exists',
      severity: 'warning',
      path: 'spec.ports[0].targetPort',
      kind: 'Service',
    });
    expect(finding.message).toBe(
      'targetPort "web" does not name any TCP port in the containers of StatefulSet "web"; the port gets no SRV record',
    );
  });

  test('reports a targetPort name that is declared only for another protocol, or only by an init container that is not a sidecar', () => {
    expect(port({ port: 80, targetPort: 'http', protocol: 'UDP' })).toHaveLength(1);
    expect(
      port({ port: 81, targetPort: 'metrics' }, ({ pod }) => {
        pod.initContainers = [{ ports: [{ name: 'metrics', containerPort: 81 }] }];
      }),
    ).toHaveLength(1);
  });

  test('accepts a targetPort name that a sidecar declares', () => {
    expect(
      port({ port: 81, targetPort: 'metrics' }, ({ pod }) => {
        pod.initContainers = [{ restartPolicy: 'Always', ports: [{ name: 'metrics', containerPort: 81 }] }];
      }),
    ).toEqual([]);
  });

  test('accepts a client Service for several StatefulSets if one of them declares the port name', () => {
    const shared = (name: string) =>
      afterChange(headlessTargetPortExists, ({ set, objects }) => {
        const second = structuredClone(set);
        second.metadata.name = 'second';
        second.spec.serviceName = 'second';
        second.spec.template.spec.containers[0].ports = [{ name: 'query', containerPort: 9000 }];
        objects.push(second, {
          apiVersion: 'v1',
          kind: 'Service',
          metadata: { name: 'c', namespace: 'prod' },
          spec: { selector: { app: 'web' }, ports: [{ port: 1, targetPort: name }] },
        });
      });
    expect(shared('query')).toEqual([]);
    expect(shared('nothing')).toHaveLength(1);
  });

  test('leaves a targetPort that is not a valid port name to service-port-name-format', () => {
    const ids = (targetPort: string) =>
      allAfterChange(({ service }) => {
        service.spec.ports[0].targetPort = targetPort;
      }).map(({ ruleId }) => ruleId);
    expect(['5432', '', 'UPPER'].map(ids)).toEqual([['service-port-name-format'], [], ['service-port-name-format']]);
  });
});

describe('publish-not-ready-addresses', () => {
  test('accepts a StatefulSet with no sign that its pods need each other to start, even if they start in parallel', () => {
    expect(findings(publishNotReadyAddresses, validSet().objects)).toEqual([]);
    expect(
      afterChange(publishNotReadyAddresses, ({ set }) => {
        set.spec.podManagementPolicy = 'Parallel';
      }),
    ).toEqual([]);
  });

  test('reports a Service without publishNotReadyAddresses when the pods are annotated as bootstrapping together', () => {
    const [finding, ...others] = afterChange(publishNotReadyAddresses, ({ set }) => {
      set.metadata.annotations = { 'cdk8s-stateful.dev/bootstrap': 'together' };
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'publish-not-ready-addresses',
      severity: 'error',
      path: 'spec.publishNotReadyAddresses',
      kind: 'Service',
    });
    expect(finding.message).toBe(
      'publishNotReadyAddresses is not set; pods have no DNS records until they are ready, ' +
        'but the members are declared to look each other up before that, so each waits for the others forever',
    );
  });

  const quorum = (podManagementPolicy: string, replicas: number) =>
    afterChange(publishNotReadyAddresses, ({ set }) => {
      set.metadata.annotations = { 'cdk8s-stateful.dev/members': 'quorum' };
      Object.assign(set.spec, { podManagementPolicy, replicas });
    });

  test('only warns of a missing publishNotReadyAddresses for a quorum whose pods start in parallel', () => {
    expect(quorum('Parallel', 3)).toMatchObject([{ severity: 'warning' }]);
  });

  test('accepts a quorum that uses OrderedReady or has a single member', () => {
    expect(quorum('OrderedReady', 3)).toEqual([]);
    expect(quorum('Parallel', 1)).toEqual([]);
  });

  test('accepts a governing Service that sets publishNotReadyAddresses, or is not in the manifests', () => {
    expect(
      afterChange(publishNotReadyAddresses, ({ set, service }) => {
        set.metadata.annotations = { 'cdk8s-stateful.dev/bootstrap': '' };
        service.spec.publishNotReadyAddresses = true;
      }),
    ).toEqual([]);
    expect(
      afterChange(publishNotReadyAddresses, ({ set }) => {
        set.metadata.annotations = { 'cdk8s-stateful.dev/bootstrap': '' };
        set.spec.serviceName = 'elsewhere';
      }),
    ).toEqual([]);
  });

  test('warns when pods that have a readiness probe start in parallel and refer to each other by DNS name', () => {
    const named = (change: (s: any) => void = () => undefined) =>
      afterChange(publishNotReadyAddresses, (s) => {
        s.set.spec.podManagementPolicy = 'Parallel';
        s.container.args = ['--initial-cluster=web-0.web,web-1.web,web-2.web'];
        change(s);
      });
    expect(named()).toMatchObject([
      { severity: 'warning', message: expect.stringContaining('know each other as "web-0.web"') },
    ]);
    expect(
      named(({ container }) => {
        delete container.readinessProbe;
      }),
    ).toEqual([]);
    expect(
      named(({ set }) => {
        set.spec.podManagementPolicy = 'OrderedReady';
      }),
    ).toEqual([]);
    expect(
      named(({ set }) => {
        set.spec.replicas = 1;
      }),
    ).toEqual([]);
  });

  test('reports a missing publishNotReadyAddresses for etcd as an error if the readiness probe needs the other members, and otherwise warns', () => {
    const etcd = (path: string) =>
      afterChange(publishNotReadyAddresses, ({ set, container }) => {
        set.spec.podManagementPolicy = 'Parallel';
        Object.assign(container, {
          image: 'quay.io/coreos/etcd:v3.6.5',
          args: [
            '--initial-cluster=web-0=http://web-0.web:2380,web-1=http://web-1.web:2380,web-2=http://web-2.web:2380',
          ],
        });
        container.readinessProbe = { httpGet: { path, port: 2379 } };
      }).map(({ severity, message }) => [severity, message.split('; ')[1]]);
    expect([etcd('/readyz'), etcd('/health?serializable=true')].flat()).toEqual([
      [
        'error',
        'pods have no DNS records until they are ready, but etcd has to find its peers before its readinessProbe succeeds, so each member waits for the others forever',
      ],
      [
        'warning',
        'pods have no DNS records until they are ready, but members that start in parallel and know each other as "web-0.web" usually look each other up before that',
      ],
    ]);
  });
});

describe('service-name-set', () => {
  test('accepts a StatefulSet with a serviceName', () => {
    expect(findings(serviceNameSet, validSet().objects)).toEqual([]);
  });

  test('reports a StatefulSet without serviceName when a headless Service selects its pods', () => {
    const [finding, ...others] = afterChange(serviceNameSet, ({ set }) => {
      delete set.spec.serviceName;
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'service-name-set',
      ...UNPROVEN,
      path: 'spec.serviceName',
      acknowledgeable: true,
    });
    expect(finding.message).toBe(
      'spec.serviceName is not set; the pods get no subdomain, so no per-pod DNS name ever resolves, although the headless Service "web" exists to provide them',
    );
    expect(finding.fix).toContain('for example "web"');
  });

  test('reports a StatefulSet without serviceName when the DNS name of one of its pods is used', () => {
    expect(
      afterChange(serviceNameSet, ({ set, container, objects }) => {
        delete set.spec.serviceName;
        container.args = ['--join=web-0.web.prod.svc'];
        objects.shift();
      }),
    ).toMatchObject([{ severity: 'error' }]);
  });

  test('only warns of a missing serviceName if no pod DNS name is used, and lowers that to info for web servers', () => {
    const unnamed = (image: string) =>
      afterChange(serviceNameSet, ({ set, objects, container }) => {
        delete set.spec.serviceName;
        objects.shift();
        container.image = image;
      }).map(({ severity }) => severity);
    expect([unnamed('example/db:1'), unnamed('nginx:1.29')]).toEqual([['warning'], ['info']]);
  });

  test.each(['', null, 5, ['web']])('treats serviceName: %j as missing', (serviceName) => {
    expect(
      afterChange(serviceNameSet, ({ set }) => {
        set.spec.serviceName = serviceName;
      }),
    ).toHaveLength(1);
  });

  test('accepts a serviceName whose Service is not in the manifests', () => {
    expect(
      afterChange(serviceNameSet, ({ set }) => {
        set.spec.serviceName = 'elsewhere';
      }),
    ).toEqual([]);
  });

  test('reports a missing serviceName as info for a single pod whose DNS name is not used', () => {
    expect(
      afterChange(serviceNameSet, ({ set, objects }) => {
        delete set.spec.serviceName;
        set.spec.replicas = 1;
        objects.shift();
      }),
    ).toMatchObject([{ severity: 'info' }]);
  });
});

test('governing-service-headless raises its finding to an error for a StatefulSet that this library generated, but not for one that merely has the label managed-by: cdk8s', () => {
  const severities = (mark: (set: any) => unknown) =>
    afterChange(governingServiceHeadless, ({ set, service }) => {
      set.spec.replicas = 1;
      delete service.spec.clusterIP;
      delete service.spec.publishNotReadyAddresses;
      mark(set);
    }).map(({ severity }) => severity);
  expect(severities((set) => (set.metadata.labels = { 'app.kubernetes.io/managed-by': 'cdk8s' }))).toEqual(['info']);
  expect(severities(markAsDeclared)).toEqual(['error']);
});
