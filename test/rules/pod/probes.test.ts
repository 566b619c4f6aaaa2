import { livenessDiffersFromReadiness } from '../../../src/rules/pod/liveness-differs-from-readiness';
import { probePortExists } from '../../../src/rules/pod/probe-port-exists';
import { readinessProbePresent } from '../../../src/rules/pod/readiness-probe-present';
import { startupProbeRecovery } from '../../../src/rules/pod/startup-probe-recovery';
import { DELETE_POD, afterChange, findings, validSet, ValidSet } from '../harness';

describe('liveness-differs-from-readiness', () => {
  test('reports a liveness probe with the same handler as the readiness probe, whatever its thresholds and key order', () => {
    expect(
      afterChange(livenessDiffersFromReadiness, ({ container }) => {
        container.livenessProbe = { failureThreshold: 9, httpGet: { port: 'http', path: '/' } };
      }),
    ).toMatchObject([{ severity: 'info', path: 'spec.template.spec.containers[0].livenessProbe' }]);
  });

  test('accepts probes with different paths or handlers, and ignores probes without a handler', () => {
    expect(
      afterChange(livenessDiffersFromReadiness, ({ container }) => {
        container.livenessProbe = { httpGet: { path: '/live', port: 'http' } };
      }),
    ).toEqual([]);
    expect(
      afterChange(livenessDiffersFromReadiness, ({ container }) => {
        container.livenessProbe = { tcpSocket: { port: 'http' } };
      }),
    ).toEqual([]);
    expect(
      afterChange(livenessDiffersFromReadiness, ({ container }) => {
        container.livenessProbe = {};
        container.readinessProbe = [];
      }),
    ).toEqual([]);
  });

  test('accepts liveness and readiness commands that have the same words in a different order', () => {
    const commands = (a: string[], b: string[]) =>
      afterChange(livenessDiffersFromReadiness, ({ container }) => {
        container.livenessProbe = { exec: { command: a } };
        container.readinessProbe = { exec: { command: b } };
      });
    expect(commands(['a', 'b'], ['a', 'b'])).toHaveLength(1);
    expect(commands(['a', 'b'], ['b', 'a'])).toEqual([]);
  });

  /** What is said of two probes that ask the same, of members that decide by majority. */
  const same = (handler: any, replicas = 3, beside: any = {}) =>
    afterChange(livenessDiffersFromReadiness, ({ set, container }) => {
      Object.assign(
        container,
        { image: 'hashicorp/vault:1.20', livenessProbe: handler, readinessProbe: handler },
        beside,
      );
      set.spec.replicas = replicas;
    }).map(({ message }) => message.split('; ')[1]);
  const OTHERS =
    'when a member cannot serve without the others (no quorum, no leader), the kubelet restarts it, and soon all the members';
  const SLOW_START =
    'if a start takes longer than the probe allows, the kubelet keeps killing the container before it is ready';
  const http = { httpGet: { path: '/ready', port: 80 } };
  const command = (...words: string[]) => ({ exec: { command: words } });

  test('says that identical probes would kill a single replica that starts slowly, unless it has a startup probe or no data', () => {
    expect([
      same(http),
      same(http, 1),
      same(http, 1, { startupProbe: http }),
      same(http, 1, { volumeMounts: [] }),
    ]).toEqual([[OTHERS], [SLOW_START], [], []]);
    expect(same(command('pg_isready', '-U', 'postgres'))).toEqual([SLOW_START]);
  });

  test.each([
    ['a TCP port', { tcpSocket: { port: 80 } }],
    ['the ruok command of ZooKeeper', command('sh', '-c', 'echo ruok | nc localhost 2181')],
    ['the PING command of Redis', command('redis-cli', 'ping')],
  ])('accepts identical probes that check %s, which does not depend on other members', (_, handler) => {
    expect(same(handler)).toEqual([]);
  });

  test('warns that identical probes restart Consul without a quorum and Postgres without a primary, and ignores servers with independent replicas', () => {
    const kept = (image: string, beside: any = {}) => same(http, 3, { image, startupProbe: http, ...beside });
    expect([kept('hashicorp/consul:1.21'), kept('postgres:17')]).toEqual([
      [OTHERS],
      [OTHERS.replace('no quorum, no leader', 'no primary')],
    ]);
    expect(
      [
        'memcached:1.6',
        'nginx:1.29',
        'prom/prometheus:v3.5.0',
        'example/api:1',
        'prometheuscommunity/postgres-exporter:v0.16.0',
      ].flatMap((image) => kept(image)),
    ).toEqual([]);
    expect(kept('example/store:1', { args: ['--initial-cluster=web-0.web,web-1.web,web-2.web'] })).toEqual([OTHERS]);
  });

  test('reports identical probes for an unknown image if the StatefulSet is annotated as a quorum', () => {
    expect(
      afterChange(livenessDiffersFromReadiness, ({ set, container }) => {
        set.metadata.annotations = { 'cdk8s-stateful.dev/members': 'quorum' };
        Object.assign(container, { livenessProbe: http, readinessProbe: http, startupProbe: http });
      }),
    ).toHaveLength(1);
  });
});

describe('probe-port-exists', () => {
  test('reports a probe on a named port that the container does not declare', () => {
    const [finding, ...others] = afterChange(probePortExists, ({ container }) => {
      container.readinessProbe.httpGet.port = 'web';
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      severity: 'error',
      path: 'spec.template.spec.containers[0].readinessProbe.httpGet.port',
      fix: 'name one of http, or add a port named web' + DELETE_POD,
    });
  });

  test('reports an undeclared port name as an error in a startup probe, and as a warning in a liveness probe', () => {
    expect(
      afterChange(probePortExists, ({ container }) => {
        container.livenessProbe = { tcpSocket: { port: 'web' } };
        container.startupProbe = { tcpSocket: { port: 'web' } };
      }).map(({ severity, message }) => [severity, message.split('; ')[1]]),
    ).toEqual([
      ['error', 'it never succeeds, so the pod never becomes ready'],
      ['warning', 'it has no result, so a container that hangs is not restarted'],
    ]);
  });

  test('reports a probe on a port name that only another container declares', () => {
    expect(
      afterChange(probePortExists, ({ pod }) => {
        pod.initContainers = [{ name: 's', restartPolicy: 'Always', livenessProbe: { tcpSocket: { port: 'http' } } }];
      }),
    ).toMatchObject([{ path: 'spec.template.spec.initContainers[0].livenessProbe.tcpSocket.port' }]);
  });

  test('reports an undeclared port name as an error in a postStart hook, and as a warning in a preStop hook', () => {
    expect(
      afterChange(probePortExists, ({ container }) => {
        container.lifecycle = { postStart: { httpGet: { port: 'web' } }, preStop: { httpGet: { port: 'web' } } };
      }).map(({ severity, path }) => [severity, path]),
    ).toEqual([
      ['error', 'spec.template.spec.containers[0].lifecycle.postStart.httpGet.port'],
      ['warning', 'spec.template.spec.containers[0].lifecycle.preStop.httpGet.port'],
    ]);
  });

  test('reports an undeclared port number once and only as info, because the server may still listen there', () => {
    expect(
      afterChange(probePortExists, ({ container }) => {
        container.readinessProbe = { tcpSocket: { port: 81 } };
        container.livenessProbe = { tcpSocket: { port: 81 } };
      }),
    ).toMatchObject([{ severity: 'info', path: 'spec.template.spec.containers[0].livenessProbe.tcpSocket.port' }]);
  });

  test('leaves a lifecycle hook with two handlers to lifecycle-valid', () => {
    expect(
      afterChange(probePortExists, ({ container }) => {
        container.lifecycle = { preStop: { exec: { command: ['stop'] }, httpGet: { port: 'web' } } };
      }),
    ).toEqual([]);
  });

  test('accepts an undeclared port number that appears in the arguments, or in a container that declares no ports', () => {
    expect(
      afterChange(probePortExists, ({ container }) => {
        container.readinessProbe = { tcpSocket: { port: 81 } };
        container.args = ['--health=:81'];
      }),
    ).toEqual([]);
    expect(
      afterChange(probePortExists, ({ container }) => {
        container.readinessProbe = { tcpSocket: { port: 81 } };
        container.ports = [];
      }),
    ).toEqual([]);
  });

  test('accepts a declared port number, and ignores a quoted number and malformed ports', () => {
    expect(
      afterChange(probePortExists, ({ container }) => {
        container.ports = [null, 5, { name: 7 }, { name: 'x', containerPort: 80 }];
        container.readinessProbe = { tcpSocket: { port: 80 } };
        container.livenessProbe = { httpGet: { port: '80' } };
        container.startupProbe = { httpGet: 'x' };
      }),
    ).toEqual([]);
  });

  test('reports a probe on a port number that another container declares, and names that container', () => {
    expect(
      afterChange(probePortExists, ({ container, pod }) => {
        container.readinessProbe = { tcpSocket: { port: 9100 } };
        pod.containers.push({ name: 'exporter', ports: [{ containerPort: 9100 }] });
      })[0].message,
    ).toBe(
      'readinessProbe of container "web" uses port 9100, which container "exporter" declares: the answer of that container counts as the answer of "web"',
    );
  });

  test("reports a probe on another container's port even if its own container declares no ports", () => {
    expect(
      afterChange(probePortExists, ({ container, pod }) => {
        container.ports = [];
        container.readinessProbe = { tcpSocket: { port: 9100 } };
        pod.containers.push({ name: 'exporter', ports: [{ containerPort: 9100 }] });
      }),
    ).toMatchObject([
      {
        severity: 'info',
        fix: 'use a port of "web"; keep this port if one container is meant to answer for the other',
      },
    ]);
  });

  test('reports an undeclared port number in a gRPC probe as info, and ignores a port name there', () => {
    expect(
      afterChange(probePortExists, ({ container }) => {
        container.readinessProbe = { grpc: { port: 81 } };
      }),
    ).toMatchObject([{ severity: 'info', path: 'spec.template.spec.containers[0].readinessProbe.grpc.port' }]);
    expect(
      afterChange(probePortExists, ({ container }) => {
        container.readinessProbe = { grpc: { port: 'web' } };
      }),
    ).toEqual([]);
  });

  test('says that a liveness probe on the wrong port number keeps restarting the container', () => {
    const [{ message }] = afterChange(probePortExists, ({ container }) => {
      container.livenessProbe = { tcpSocket: { port: 81 } };
    });
    expect(message.split('; ')[1]).toBe('otherwise it fails, so the container is restarted again and again');
  });
});

describe('readiness-probe-present', () => {
  test('reports a container that stores data and has no readiness probe', () => {
    expect(
      afterChange(readinessProbePresent, ({ container }) => {
        container.image = 'example/db:1';
        delete container.readinessProbe;
        container.livenessProbe = { exec: {} };
      }),
    ).toMatchObject([{ severity: 'warning', path: 'spec.template.spec.containers[0].readinessProbe' }]);
  });

  test('lowers the severity to info for a web server, unless it has a custom command', () => {
    const severity = (image: string, command?: string[]) =>
      afterChange(readinessProbePresent, ({ container }) => {
        delete container.readinessProbe;
        Object.assign(container, { image, command });
      }).map((finding) => finding.severity);
    expect([severity('nginx:1.29'), severity('registry.k8s.io/nginx-slim:0.8'), severity('httpd')]).toEqual([
      ['info'],
      ['info'],
      ['info'],
    ]);
    expect([severity('nginx:1.29', ['sh', '-c', 'fill-cache && nginx']), severity('example/nginx-sync:1')]).toEqual([
      ['warning'],
      ['warning'],
    ]);
  });

  test('reports a server without a readiness probe even if an exporter in the same pod has one', () => {
    expect(
      afterChange(readinessProbePresent, ({ pod, container }) => {
        pod.containers.unshift({ name: 'exporter', readinessProbe: container.readinessProbe });
        delete container.readinessProbe;
      }),
    ).toMatchObject([{ path: 'spec.template.spec.containers[1].readinessProbe' }]);
  });

  test('reports a pod only once if none of its containers has a probe or data', () => {
    expect(
      afterChange(readinessProbePresent, ({ pod }) => {
        pod.containers = [{ name: 'a' }, { name: 'b' }, null];
      }),
    ).toMatchObject([{ path: 'spec.template.spec.containers[0].readinessProbe' }]);
  });

  test('accepts a startup probe in place of a readiness probe, and requires no probe on an exporter or an init container', () => {
    expect(
      afterChange(readinessProbePresent, ({ pod, container }) => {
        container.startupProbe = container.readinessProbe;
        delete container.readinessProbe;
        pod.containers.push({ name: 'exporter' });
        pod.initContainers = [{ name: 'i', volumeMounts: container.volumeMounts }];
      }),
    ).toEqual([]);
  });

  test('reports a server that declares no ports even if an exporter in the same pod has a probe', () => {
    expect(
      afterChange(readinessProbePresent, ({ pod, container }) => {
        pod.containers.push({
          name: 'exporter',
          ports: [{ containerPort: 9100 }],
          readinessProbe: container.readinessProbe,
        });
        delete container.readinessProbe;
        delete container.ports;
      }),
    ).toMatchObject([{ path: 'spec.template.spec.containers[0].readinessProbe' }]);
  });

  test.each([
    [
      "a backup container that reads the server's data",
      {
        name: 'xtrabackup',
        volumeMounts: [{ name: 'data', mountPath: '/var/lib/mysql' }],
        ports: [{ containerPort: 3307 }],
      },
    ],
    ['a log shipper with its own PVC', { name: 'logs', volumeMounts: [{ name: 'spool', mountPath: '/spool' }] }],
  ])('requires no probe on %s if the server container has one', (_, helper) => {
    expect(
      afterChange(readinessProbePresent, ({ set, pod, claim }) => {
        set.spec.volumeClaimTemplates.push({ ...claim, metadata: { name: 'spool' } });
        pod.containers.push(helper);
      }),
    ).toEqual([]);
  });

  test('reports a second container without a probe if it has its own port and its own PVC', () => {
    expect(
      afterChange(readinessProbePresent, ({ set, pod, claim }) => {
        set.spec.volumeClaimTemplates.push({ ...claim, metadata: { name: 'index' } });
        pod.containers.push({
          name: 'search',
          ports: [{ containerPort: 9200 }],
          volumeMounts: [{ name: 'index', mountPath: '/index' }],
        });
      }),
    ).toMatchObject([{ path: 'spec.template.spec.containers[1].readinessProbe' }]);
  });

  test('reports the server instead of its proxy when neither has a probe', () => {
    expect(
      afterChange(readinessProbePresent, ({ pod, container }) => {
        delete container.readinessProbe;
        pod.containers.unshift({ name: 'proxy', ports: [{ containerPort: 15001 }] });
      }),
    ).toMatchObject([{ path: 'spec.template.spec.containers[1].readinessProbe' }]);
  });

  test('reports the missing probe of a single replica without storage as info, and only if a Service selects the pod', () => {
    const single = (service: boolean) => {
      const { objects, set, container } = validSet();
      set.spec.replicas = 1;
      delete container.readinessProbe;
      delete set.spec.volumeClaimTemplates;
      return findings(readinessProbePresent, service ? objects : [set]).map(
        ({ severity, message }) => `${severity}: ${message}`,
      );
    };
    expect(single(false)).toEqual([]);
    expect(single(true)).toEqual([
      'info: container "web" has no readiness probe, so it counts as ready once started; Services send connections to it before it can serve',
    ]);
  });

  test('requires a readiness probe for Redis, but not for Memcached without storage', () => {
    const cache = (image: string, ...more: any[]) =>
      afterChange(readinessProbePresent, ({ set, pod, container }) => {
        delete set.spec.volumeClaimTemplates;
        delete container.volumeMounts;
        delete container.readinessProbe;
        container.image = image;
        pod.containers.push(...more);
      }).map(({ path }) => path);
    expect([
      cache('memcached:1.6'),
      cache('registry.example.com/bitnami/memcached:1.6', { name: 'exporter', ports: [{ containerPort: 9150 }] }),
    ]).toEqual([[], []]);
    expect(cache('redis:8.2')).toEqual(['spec.template.spec.containers[0].readinessProbe']);
  });

  const advised = (change: (s: any) => void) =>
    afterChange(readinessProbePresent, (s) => {
      delete s.container.readinessProbe;
      change(s);
    }).map(({ fix }) => fix);

  const TOGETHER =
    'and only then add a readinessProbe: the members need each other to start, and under OrderedReady web-0 would wait for pods that are never created; if the StatefulSet already exists, the API server rejects this change, so follow the steps that cdk8s-stateful diff --steps prints for it';

  test('suggests a probe that the first pod can pass alone when the policy is OrderedReady', () => {
    expect(advised(() => undefined)).toEqual([
      'add a readinessProbe that web-0 can pass alone, even after all pods were down, because OrderedReady creates the other pods only when it is ready',
    ]);
    expect(
      advised(({ set }) => {
        set.spec.podManagementPolicy = 'Parallel';
      }),
    ).toEqual(['add a readinessProbe that succeeds once the member can serve']);
  });

  test.each([
    [
      'etcd that lists its members',
      {
        image: 'quay.io/coreos/etcd:v3.6.5',
        args: ['--initial-cluster=web-0=http://web-0.web:2380,web-1=http://web-1.web:2380'],
      },
    ],
    [
      'Consul with -bootstrap-expect=3',
      { image: 'hashicorp/consul:1.21', args: ['agent', '-server', '-bootstrap-expect=3'] },
    ],
    [
      'a script that waits for a pod after the first',
      { command: ['sh', '-c', 'until nslookup web-1.web; do sleep 1; done; exec server'] },
    ],
    [
      'a script that waits for every pod in a loop',
      {
        command: [
          'sh',
          '-ec',
          'HOSTNAME=$(hostname)\nfor i in $(seq 0 2); do\n  while true; do\n    ping -c 1 ${SET_NAME}-${i}.${SET_NAME} > /dev/null && break\n    sleep 1\n  done\ndone\nexec server',
        ],
      },
    ],
  ])(
    'advises switching to podManagementPolicy: Parallel before adding a probe if the pods need each other to start: %s',
    (_, started) => {
      expect(
        advised(({ container }) => {
          Object.assign(container, started);
        }),
      ).toEqual([
        `write podManagementPolicy: Parallel before the first apply, and publishNotReadyAddresses: true on Service "web", ${TOGETHER}`,
      ]);
      expect(
        advised(({ container, service }) => {
          Object.assign(container, started);
          service.spec.publishNotReadyAddresses = true;
        }),
      ).toEqual([`write podManagementPolicy: Parallel before the first apply, ${TOGETHER}`]);
    },
  );

  test.each([
    ['CockroachDB', { image: 'cockroachdb/cockroach:v25.4.2' }],
    ['Elasticsearch in a third-party image', { image: 'quay.io/pires/docker-elasticsearch-kubernetes:6.3.0' }],
    ['OpenSearch, recognized by its port', { image: 'wazuh/wazuh-indexer:5.0.1', ports: [{ containerPort: 9200 }] }],
    [
      'an unknown server whose members list each other',
      {
        image: 'nacos/nacos-server:v3.0.1',
        env: [{ name: 'NACOS_SERVERS', value: 'web-0.web:8848 web-1.web:8848 web-2.web:8848' }],
      },
    ],
  ])(
    'advises switching to podManagementPolicy: Parallel before adding a probe if the first pod may need a quorum after a full outage: %s',
    (_, started) => {
      const why =
        'and only then add a readinessProbe: after all pods were down, web-0 may need the others to serve, and OrderedReady would never create them; ' +
        'a StatefulSet that keeps OrderedReady needs a probe that passes without them, such as tcpSocket on the peer port';
      const first = (publishNotReadyAddresses: boolean) =>
        advised(({ container, service }) => {
          Object.assign(container, started);
          service.spec.publishNotReadyAddresses = publishNotReadyAddresses;
        });
      expect([first(true), first(false)]).toEqual([
        [`write podManagementPolicy: Parallel before the first apply, ${why}`],
        [
          `write podManagementPolicy: Parallel before the first apply, and publishNotReadyAddresses: true on Service "web", ${why}`,
        ],
      ]);
    },
  );

  test('does not suggest Parallel for Postgres or Cassandra, whose first pod can serve alone', () => {
    const first = (image: string) =>
      advised(({ container }) => {
        Object.assign(container, { image, ports: [{ containerPort: 9200 }] });
      });
    const alone = [
      'add a readinessProbe that web-0 can pass alone, even after all pods were down, because OrderedReady creates the other pods only when it is ready',
    ];
    expect([first('postgres:17'), first('cassandra:5.0')]).toEqual([alone, alone]);
  });

  test('suggests publishNotReadyAddresses before adding a probe when parallel pods list each other by DNS name', () => {
    const listed = (publishNotReadyAddresses?: boolean) =>
      advised(({ set, service, container }) => {
        set.spec.podManagementPolicy = 'Parallel';
        service.spec.publishNotReadyAddresses = publishNotReadyAddresses;
        container.env = [{ name: 'SERVERS', value: 'web-0.web:8848 web-1.web:8848 web-2.web:8848' }];
      });
    expect([listed(), listed(true)]).toEqual([
      [
        'write publishNotReadyAddresses: true on Service "web", and only then add a readinessProbe that succeeds once the member can serve, because otherwise the members cannot find each other in DNS',
      ],
      ['add a readinessProbe that succeeds once the member can serve'],
    ]);
  });
});

describe('startup-probe-recovery', () => {
  const ISREADY = { exec: { command: ['pg_isready', '-U', 'postgres'] } };

  /** What is said of a Postgres that is ready by a query and alive by another check. */
  const found = (livenessProbe: object, change: (s: ValidSet) => void = () => undefined, image = 'postgres:17.11') =>
    afterChange(startupProbeRecovery, (s) => {
      Object.assign(s.container, {
        image,
        livenessProbe,
        readinessProbe: { exec: { command: ['psql', '-c', 'select 1'] } },
      });
      change(s);
    });

  test('reports a liveness probe that would kill Postgres during crash recovery', () => {
    expect(found({ ...ISREADY, initialDelaySeconds: 30, periodSeconds: 10, failureThreshold: 6 })).toMatchObject([
      {
        severity: 'warning',
        path: 'spec.template.spec.containers[0].livenessProbe',
        message:
          'livenessProbe of container "web" gives up after 90 s, but Postgres can take 300 s to recover from a crash; ' +
          'the kubelet keeps killing it before the recovery is done',
        fix: `add a startupProbe with the same check, with periodSeconds: 10 and failureThreshold: 30 or more${DELETE_POD}`,
      },
    ]);
    expect(found(ISREADY)[0].message).toContain('gives up after 30 s');
  });

  test.each([
    ['waits long enough for the recovery', { ...ISREADY, initialDelaySeconds: 270 }, undefined],
    ['checks only the TCP port, which is open during the recovery', { tcpSocket: { port: 5432 } }, undefined],
    [
      'starts only after a startup probe has succeeded',
      ISREADY,
      ({ container }: ValidSet) => {
        container.startupProbe = { ...ISREADY, failureThreshold: 60 };
      },
    ],
    [
      'checks a server without a PVC',
      ISREADY,
      ({ set, container }: ValidSet) => {
        delete set.spec.volumeClaimTemplates;
        delete container.volumeMounts;
      },
    ],
    [
      'equals the readiness probe, which another rule reports',
      ISREADY,
      ({ container }: ValidSet) => {
        container.readinessProbe = ISREADY;
      },
    ],
  ])('accepts a liveness probe that %s', (_, probe, change) => {
    expect(found(probe, change)).toEqual([]);
  });

  test('reports a liveness probe that leaves MySQL, Neo4j or PostGIS too little time for crash recovery, and ignores Redis and unknown images', () => {
    const of = (image: string, probe: object) => found(probe, undefined, image).length;
    const admin = { exec: { command: ['mysqladmin', 'ping'] }, initialDelaySeconds: 30 };
    expect(of('mysql:8.4.10', admin)).toBe(1);
    expect(of('mysql:8.4.10', { tcpSocket: { port: 3306 } })).toBe(1);
    expect(of('mysql:8.4.10', { ...admin, initialDelaySeconds: 90 })).toBe(0);
    expect(of('neo4j:5.26.29', { tcpSocket: { port: 7687 }, failureThreshold: 40 })).toBe(1);
    expect(of('postgis/postgis:16-3.4', ISREADY)).toBe(1);
    expect(of('redis:8.2', { exec: { command: ['redis-cli', 'ping'] } })).toBe(0);
    expect(of('example/db:1', ISREADY)).toBe(0);
  });
});
