import { initWaitsForHigherOrdinal } from '../../../src/rules/ordering/init-waits-for-higher-ordinal';
import { orderedReadyBootstrapDeadlock } from '../../../src/rules/ordering/ordered-ready-bootstrap-deadlock';
import { preStopWithinGrace } from '../../../src/rules/ordering/pre-stop-within-grace';
import { terminationGraceShort } from '../../../src/rules/ordering/termination-grace-short';
import { terminationGraceZero } from '../../../src/rules/ordering/termination-grace-zero';
import { afterChange, UNPROVEN } from '../harness';

describe('init-waits-for-higher-ordinal', () => {
  const waiting = (script: string, change: (set: any) => void = () => {}) =>
    afterChange(initWaitsForHigherOrdinal, ({ set, pod }) => {
      pod.initContainers = [{ name: 'wait', command: ['sh', '-c'], args: [script] }];
      change(set);
    });

  test('reports an init container that waits for a pod with a higher ordinal', () => {
    const [finding, ...others] = waiting('until nslookup web-2.web; do sleep 1; done');
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      severity: 'error',
      path: 'spec.template.spec.initContainers[0]',
      acknowledgeable: true,
    });
    expect(finding.message).toBe(
      'init container "wait" waits for web-2, which OrderedReady creates only when web-0 is ready; ' +
        'web-0 runs this init container first, so neither pod ever starts',
    );
  });

  test('reports a wait for web-6 but not for web-5 when ordinals start at 5', () => {
    const from5 = (set: any) => {
      set.spec.ordinals = { start: 5 };
    };
    expect(waiting('getent hosts web-6.web', from5)).toHaveLength(1);
    expect(waiting('getent hosts web-5.web', from5)).toEqual([]);
  });

  test('accepts a wait for the first pod, or for a host name that only resembles one of the pods', () => {
    for (const host of ['web-0.web', 'my-web-1.db', 'web-1-metrics', 'web-1a', 'web']) {
      expect(waiting(`until nslookup ${host}; do sleep 1; done`)).toEqual([]);
    }
  });

  test('accepts a script that mentions later pods without waiting for them', () => {
    expect(waiting('echo peers=web-0,web-1,web-2 > /etc/peers')).toEqual([]);
  });

  test('accepts a script that checks its own host name, because it may wait only for the previous pod', () => {
    expect(waiting('case $HOSTNAME in web-2) until nslookup web-1.web; do sleep 1; done;; esac')).toEqual([]);
  });

  test('accepts a wait for a later pod with podManagementPolicy: Parallel, or in a sidecar', () => {
    expect(
      waiting('until nslookup web-1; do sleep 1; done', (set) => {
        set.spec.podManagementPolicy = 'Parallel';
      }),
    ).toEqual([]);
    expect(
      waiting('until nslookup web-1; do sleep 1; done', (set) => {
        set.spec.template.spec.initContainers[0].restartPolicy = 'Always';
      }),
    ).toEqual([]);
  });

  test('warns of a start script in the main container that loops until a later pod answers', () => {
    expect(
      afterChange(initWaitsForHigherOrdinal, ({ container }) => {
        container.args = ['sh', '-c', 'until pg_isready -h web-1.web; do sleep 1; done; exec server'];
      }),
    ).toMatchObject([
      {
        severity: 'warning',
        path: 'spec.template.spec.containers[0]',
        message: expect.stringContaining('waits for web-1, which OrderedReady creates only when web-0 is ready'),
      },
    ]);
  });

  const severity = (script: string) =>
    waiting(script)
      .map((finding) => finding.severity)
      .join();

  test.each([
    'until nslookup web-1.web; do sleep 1; done',
    'while ! nc -z web-1.web 80; do sleep 1; done; echo done',
    'set -e; apk add curl\nuntil curl -m 2 -sf http://web-2.web.prod.svc:80/; do sleep 1; done',
    'for i in 0 1 2; do until getent hosts web-$i.web; do sleep 1; done; done',
    'while true; do ping -c1 web-1.web && break; sleep 1; done',
    'until nslookup web-1.web > /dev/null 2>&1; do :; done || true',
    'getent hosts web-1.web',
    'echo start; nslookup web-1.web',
    'nslookup web-1.web && echo there',
    'nslookup web-1.web || exit 1; echo there',
    'set -eu\nnslookup web-1.web\necho there',
    '(until nslookup web-1.web; do sleep 1; done)',
    'until psql -h web-1.web -c "select 1"; do sleep 1; done',
    'timeout 5 nslookup web-1.web',
  ])('reports an error for a script that cannot succeed without a later pod: %s', (script) => {
    expect(severity(script)).toBe('error');
  });

  test.each([
    'until nslookup web-1.web || [ $n -ge 5 ]; do n=$((n+1)); done',
    'until nslookup web-1.web; do [ $n -ge 5 ] && break; done',
    'until nslookup web-1.web; do [ $n -ge 5 ] && exit 0; done',
    '[ -f /data/joined ] && exit 0; until nslookup web-1.web; do sleep 1; done',
    '[ -f /data/joined ] || until nslookup web-1.web; do sleep 1; done',
    'until ./probe web-1.web; do sleep 1; done',
    'wait_for() { until nslookup web-1.web; do sleep 1; done; }; wait_for',
    'wait-for-it.sh web-1.web:80 -- echo there',
    'until getent hosts web-1.web | grep -q .; do sleep 1; done',
    'until [ -n "$(dig +short web-1.web)" ]; do sleep 1; done',
    'until nslookup web-1; do sleep 1; done',
    'until nslookup web-1.web.staging; do sleep 1; done',
    'getent hosts localhost || nslookup web-1.web',
    'while ! ip=$(getent hosts web-1.web); do sleep 1; done',
    'if ! nslookup web-1.web; then exit 1; fi',
    'if [ ! -f /data/joined ]; then nslookup web-1.web; fi',
    'timeout 60 sh -c "until nslookup web-1.web; do sleep 1; done"',
    'until curl --data web-1.web http://registry; do sleep 1; done',
  ])('only warns of a script that might succeed without a later pod: %s', (script) => {
    expect(severity(script)).toBe('warning');
  });

  test.each([
    'if getent hosts web-1.web; then echo join > /c/mode; else echo bootstrap > /c/mode; fi',
    'ping -c1 -W1 web-1.web || true',
    'curl -m 2 http://web-1.web || echo alone',
    'nslookup web-1.web; echo done',
    '(until nslookup web-1.web; do sleep 1; done) & exit 0',
    'wget -q http://config/file; echo web-1.web',
    '# until nslookup web-1.web\nwget -q http://config/file',
    'wget http://config/web-1.web.conf',
    'while nslookup web-1.web; do sleep 1; done',
    'cat > /wait.sh <<EOF\nuntil nslookup web-1.web; do sleep 1; done\nEOF\n',
    'until nslookup web-1.web.staging.svc; do sleep 1; done',
    'until nslookup web-1.web.example.com; do sleep 1; done',
    'dig web-1.web; true',
    'nslookup web-1.web | tee /tmp/log',
    '! nslookup web-1.web',
    'set -e; set +e; nslookup web-1.web; echo',
    'set -u; nslookup web-1.web; echo',
    'if a; then set -e; fi; nslookup web-1.web; echo',
    'nslookup web-1.web && join; true',
  ])('accepts a script that does not wait for a later pod: %s', (script) => {
    expect(severity(script)).toBe('');
  });

  test('reports a lookup of a later pod that runs without a shell, or in a shell started with errexit', () => {
    const command = (...words: string[]) =>
      afterChange(initWaitsForHigherOrdinal, ({ pod }) => {
        pod.initContainers = [{ name: 'wait', command: words }];
      }).map((finding) => finding.severity);
    expect([
      command('nslookup', 'web-1.web'),
      command('/bin/sh', '-ec', 'nslookup web-1.web; echo'),
      command('bash', '-o', 'errexit', '-c', 'nslookup web-1.web; echo'),
    ]).toEqual([['error'], ['error'], ['error']]);
    expect([
      command('dockerize', '-wait', 'tcp://web-1.web:80'),
      command('sh', '-c', 'nslookup web-1.web; echo'),
      command('echo', 'web-1.web'),
    ]).toEqual([['warning'], [], []]);
  });

  test('reports an error for a loop that always waits for web-2, even after a command that only might wait for web-1', () => {
    expect(waiting('wait-for web-1.web:80; until nslookup web-2.web; do sleep 1; done')).toMatchObject([
      { severity: 'error', message: expect.stringContaining('waits for web-2') },
    ]);
  });

  test.each([
    [
      'a break before the loop',
      'for i in 0 1 2; do\n [ "web-$i" = "$ME" ] && break\n until nslookup web-$i.web; do sleep 1; done\ndone',
    ],
    [
      'a continue before the loop',
      'for i in 0 1 2; do\n [ "$i" -ge "$N" ] && continue\n until nslookup web-$i.web; do sleep 1; done\ndone',
    ],
    [
      'a break after a string that contains "<<"',
      'until nslookup web-1.web; do echo "<<waiting"\n[ -f /skip ] && break\ndone',
    ],
    ['a break after an arithmetic shift', 'until nslookup web-1.web; do x=$((1<<n))\n[ -f /skip ] && break\ndone'],
    [
      'a break after a here-document whose delimiter has hyphens',
      'until nslookup web-1.web; do cat <<END-OF-TEXT\nx\nEND-OF-TEXT\n[ -f /skip ] && break\ndone',
    ],
    [
      'an exit in a case branch whose pattern is in parentheses',
      'case "$ME" in\n (web-0) exit 0 ;;\nesac\nuntil nslookup web-1.web; do sleep 1; done',
    ],
    ['"command exit"', 'until nslookup web-1.web; do command exit 0; done'],
  ])('gives a warning, not an error, if the wait for a later pod can be skipped by %s', (_, script) => {
    expect(severity(script)).toBe('warning');
  });

  test('does not mistake an empty shell array for a function definition, and reports the wait after it', () => {
    expect(severity('hosts=()\nuntil nslookup web-1.web; do sleep 1; done')).toBe('error');
  });

  test("accepts a wait for a later pod if the script checks any variable that holds the pod's own name or index", () => {
    const script = 'until [ "$ME" = web-0 ] || nslookup web-1.web; do sleep 1; done';
    const own = (fieldPath: string) =>
      waiting(script, (set) => {
        set.spec.template.spec.initContainers[0].env = [{ name: 'ME', valueFrom: { fieldRef: { fieldPath } } }];
      }).length;
    expect([own('metadata.name'), own("metadata.labels['apps.kubernetes.io/pod-index']"), own('status.podIP')]).toEqual(
      [0, 0, 1],
    );
  });

  test('does not treat a -c argument after a script file as an inline shell script', () => {
    const run = (...command: string[]) =>
      afterChange(initWaitsForHigherOrdinal, ({ pod }) => {
        pod.initContainers = [{ name: 'wait', command }];
      }).map((finding) => finding.severity);
    expect([
      run('bash', '-o', 'errexit', '-c', 'nslookup web-1.web'),
      run('bash', '-e', '/run.sh', '-c', 'until nslookup web-1.web; do :; done'),
    ]).toEqual([['error'], ['warning']]);
  });
});

describe('ordered-ready-bootstrap-deadlock', () => {
  const together = (change: (spec: any) => void = () => {}) =>
    afterChange(orderedReadyBootstrapDeadlock, ({ set }) => {
      set.metadata.annotations = { 'cdk8s-stateful.dev/bootstrap': 'together' };
      change(set.spec);
    });

  test('reports OrderedReady for pods that are annotated as bootstrapping together', () => {
    const [finding, ...others] = together();
    expect(others).toEqual([]);
    expect(finding).toMatchObject({ severity: 'error', path: 'spec.podManagementPolicy', acknowledgeable: true });
    expect(finding.message).toContain('OrderedReady creates web-1 only when web-0 is ready');
    expect(finding.fix).toBe(
      'write podManagementPolicy: Parallel; if the StatefulSet already exists, the API server rejects this change, so follow the steps that cdk8s-stateful diff --steps prints for it',
    );
  });

  test('reports pods that bootstrap together when podManagementPolicy is unset, because OrderedReady is the default', () => {
    expect(
      together((spec) => {
        delete spec.podManagementPolicy;
      }),
    ).toHaveLength(1);
  });

  test('says in its message that web-6 is created only when web-5 is ready if ordinals start at 5', () => {
    expect(
      together((spec) => {
        spec.ordinals = { start: 5 };
      })[0].message,
    ).toContain('OrderedReady creates web-6 only when web-5 is ready');
  });

  test('accepts Parallel and a single replica, and ignores an invalid podManagementPolicy', () => {
    expect(
      together((spec) => {
        spec.podManagementPolicy = 'Parallel';
      }),
    ).toEqual([]);
    expect(
      together((spec) => {
        spec.replicas = 1;
      }),
    ).toEqual([]);
    expect(
      together((spec) => {
        spec.podManagementPolicy = 'Serial';
      }),
    ).toEqual([]);
  });

  test('leaves an init container that waits for a later pod to init-waits-for-higher-ordinal', () => {
    expect(
      together((spec) => {
        spec.template.spec.initContainers = [
          { name: 'wait', command: ['sh', '-c', 'until nslookup web-1.web; do sleep 1; done'] },
        ];
      }),
    ).toEqual([]);
  });

  test('reports a readiness probe that checks a pod with a higher ordinal', () => {
    const [finding, ...others] = afterChange(orderedReadyBootstrapDeadlock, ({ container }) => {
      container.readinessProbe = { exec: { command: ['sh', '-c', 'redis-cli -h web-1.web ping'] } };
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      severity: 'error',
      path: 'spec.template.spec.containers[0].readinessProbe.exec.command',
    });
    expect(finding.message).toContain(
      'readinessProbe of container "web" checks web-1, which OrderedReady creates only when web-0 is ready',
    );
  });

  test('accepts a readiness probe that checks its own pod or the first pod', () => {
    for (const host of ['localhost', 'web-0.web', '$HOSTNAME.web']) {
      expect(
        afterChange(orderedReadyBootstrapDeadlock, ({ container }) => {
          container.readinessProbe = { exec: { command: ['ping', host] } };
        }),
      ).toEqual([]);
    }
  });

  test('only warns of a readiness probe that might succeed without the later pod, and accepts one that always does', () => {
    const probe = (...command: string[]) =>
      afterChange(orderedReadyBootstrapDeadlock, ({ container }) => {
        container.readinessProbe = { exec: { command } };
      }).map(({ severity }) => severity);
    expect([
      probe('sh', '-c', 'pg_isready -h localhost || psql -h web-1.web'),
      probe('/check', 'web-1.web'),
      probe('sh', '-c', 'psql -h web-1.web || true'),
      probe('sh', '-c', 'echo web-1.web'),
    ]).toEqual([['warning'], ['warning'], [], []]);
  });

  test('reports OrderedReady for pods that bootstrap together, even if they have an init container that might wait for a later pod', () => {
    expect(
      together((spec) => {
        spec.template.spec.initContainers = [{ name: 'wait', command: ['sh', '-c', 'wait-for web-1.web:80'] }];
      }),
    ).toHaveLength(1);
  });

  const etcd = (change: (s: any) => void = () => undefined) =>
    afterChange(orderedReadyBootstrapDeadlock, (s) => {
      Object.assign(s.container, {
        image: 'quay.io/coreos/etcd:v3.6.5',
        args: ['--initial-cluster=web-0=http://web-0.web:2380,web-1=http://web-1.web:2380,web-2=http://web-2.web:2380'],
      });
      s.container.readinessProbe = { httpGet: { path: '/readyz', port: 2379 } };
      change(s);
    });

  test('reports etcd with OrderedReady when its readiness probe needs the other members', () => {
    expect(etcd()).toMatchObject([
      {
        severity: 'error',
        path: 'spec.podManagementPolicy',
        message:
          'readinessProbe of container "web" succeeds only when etcd serves requests, which needs more than one of its 3 members, but OrderedReady creates web-1 only when web-0 is ready; ' +
          'web-0 never becomes ready, so the StatefulSet never starts, and cannot recover from a full outage',
        fix: 'write podManagementPolicy: Parallel; if the StatefulSet already exists, the API server rejects this change, so follow the steps that cdk8s-stateful diff --steps prints for it',
      },
    ]);
    expect([
      etcd(({ set }) => {
        set.spec.podManagementPolicy = 'Parallel';
      }),
      etcd(({ container }) => {
        container.readinessProbe = { tcpSocket: { port: 2379 } };
      }),
    ]).toEqual([[], []]);
  });

  test('warns of MinIO with OrderedReady, and names the Service if it lacks publishNotReadyAddresses', () => {
    const minio = (publishNotReadyAddresses: boolean, path = '/minio/health/ready') =>
      afterChange(orderedReadyBootstrapDeadlock, ({ container, service }) => {
        Object.assign(container, { image: 'minio/minio', args: ['server', 'http://web-{0...2}.web/data'] });
        container.readinessProbe = path ? { httpGet: { path, port: 9000 } } : undefined;
        service.spec.publishNotReadyAddresses = publishNotReadyAddresses;
      });
    expect(minio(false)).toMatchObject([
      {
        severity: 'warning',
        message:
          'MinIO serves nothing until enough of its 3 members have found each other, but OrderedReady creates web-1 only when web-0 is ready, ' +
          'and Service "web" hides members that are not ready; a pod that does not become ready keeps all later pods from starting',
        fix: 'write publishNotReadyAddresses: true on Service "web", and write podManagementPolicy: Parallel; if the StatefulSet already exists, the API server rejects this change, so follow the steps that cdk8s-stateful diff --steps prints for it',
      },
    ]);
    expect(minio(true)).toMatchObject([
      {
        fix: 'write podManagementPolicy: Parallel; if the StatefulSet already exists, the API server rejects this change, so follow the steps that cdk8s-stateful diff --steps prints for it',
      },
    ]);
    // One suggested line would be only half of the fix.
    expect(minio(false)).toMatchObject([{ correction: undefined }]);
    expect(minio(true)).toMatchObject([{ correction: { set: { podManagementPolicy: 'Parallel' } } }]);
    expect([minio(true, '/minio/health/cluster').map(({ severity }) => severity), minio(true, '')]).toEqual([
      ['error'],
      [],
    ]);
  });
});

describe('pre-stop-within-grace', () => {
  const preStop = (hook: any, minor = 28, grace?: number) =>
    afterChange(
      preStopWithinGrace,
      ({ pod, container }) => {
        container.lifecycle = { preStop: hook };
        if (grace === undefined) delete pod.terminationGracePeriodSeconds;
        else pod.terminationGracePeriodSeconds = grace;
      },
      minor,
    );
  const exec = (...command: any[]) => ({ exec: { command } });

  test('reports a preStop script that sleeps longer than the default grace period of 30 seconds', () => {
    const [finding, ...others] = preStop(exec('sh', '-c', 'touch /drain; sleep 60'));
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ...UNPROVEN,
      path: 'spec.template.spec.containers[0].lifecycle.preStop',
      acknowledgeable: true,
    });
    expect(finding.message).toBe(
      'container "web": preStop sleeps 60 seconds, but the pod has only 30 seconds to stop: the process is killed without a clean shutdown',
    );
  });

  test('reports the preStop command ["sleep", "1m"] as 60 seconds, which exceeds a grace period of 45', () => {
    expect(preStop(exec('sleep', '1m'), 28, 45)[0].message).toContain(
      'preStop sleeps 60 seconds, but the pod has only 45',
    );
  });

  test('reports a preStop sleep action that exceeds the grace period, which the API server rejects from Kubernetes 1.34 on', () => {
    expect(preStop({ sleep: { seconds: 20 } }, 33, 10)).toMatchObject([{ acknowledgeable: true }]);
    expect(preStop({ sleep: { seconds: 20 } }, 34, 10)).toMatchObject([{ acknowledgeable: false }]);
    expect(preStop({ sleep: { seconds: 10 } }, 36, 10)).toMatchObject([{ acknowledgeable: true }]);
  });

  test('reports a preStop sleep action on Kubernetes 1.29, which drops it', () => {
    expect(preStop({ sleep: { seconds: 5 } }, 29)[0].message).toContain(
      'preStop uses sleep, which Kubernetes 1.29 drops',
    );
  });

  test('accepts short sleeps and other commands, and ignores malformed hooks', () => {
    for (const hook of [
      exec('sleep', '5'),
      exec('/bin/drain'),
      exec('nosleep 99'),
      exec(null, { sleep: 99 }),
      { httpGet: { path: '/' } },
      'sleep 99',
      [],
      null,
    ]) {
      expect(preStop(hook)).toEqual([]);
    }
    expect(preStop({ sleep: { seconds: 5 } }, 30)).toEqual([]);
  });

  test('leaves a grace period of 0 to termination-grace-zero', () => {
    expect(preStop(exec('sleep', '5'), 28, 0)).toEqual([]);
    expect(preStop({ ...exec('true'), sleep: { seconds: 0 } }, 29, 0)).toEqual([]);
  });

  test('reports a preStop sleep action that exceeds a grace period of zero or less, which the API server rejects', () => {
    expect(preStop({ sleep: { seconds: 5 } }, 36, 0)).toMatchObject([{ acknowledgeable: false }]);
    expect(preStop({ sleep: {} }, 36, -1)).toMatchObject([{ acknowledgeable: false }]);
    expect([preStop({ sleep: {} }, 36, 0), preStop(exec('sleep', '5'), 36, 0)]).toEqual([[], []]);
  });

  test.each([
    [28, 'container "web": preStop uses sleep, which Kubernetes 1.28 drops'],
    [32, 'container "web": preStop sleeps 0 seconds, which Kubernetes 1.32 rejects'],
  ])('reports a preStop sleep action of 0 seconds in Kubernetes 1.%d even with a grace period of 0', (minor, words) => {
    expect(preStop({ sleep: {} }, minor, 0)).toMatchObject([
      { severity: 'error', message: expect.stringContaining(words) },
    ]);
  });

  test('reports a preStop sleep action of 0 seconds before Kubernetes 1.33', () => {
    expect(preStop({ sleep: {} }, 32)).toMatchObject([
      { message: expect.stringContaining('sleeps 0 seconds, which Kubernetes 1.32 rejects') },
    ]);
    expect(preStop({ sleep: {} }, 33)).toEqual([]);
  });

  test('accepts a sleep action next to an exec handler on Kubernetes 1.29, which drops the sleep', () => {
    expect(preStop({ ...exec('/bin/drain'), sleep: { seconds: 5 } }, 29)).toEqual([]);
  });
});

describe('termination-grace-short', () => {
  const found = (image: string, seconds?: number, more: object = {}) =>
    afterChange(terminationGraceShort, ({ pod, container }) => {
      pod.terminationGracePeriodSeconds = seconds;
      Object.assign(container, { image, ...more });
    });

  test('reports a grace period below the default for a server that shuts down slowly, such as Cassandra', () => {
    expect(found('cassandra:5.0', 10)).toMatchObject([
      {
        path: 'spec.template.spec.terminationGracePeriodSeconds',
        message:
          'terminationGracePeriodSeconds is 10, but the Helm chart or operator of Cassandra gives it 120 s to shut down; a server that needs longer is killed, so every update or node drain is like a crash for it',
      },
    ]);
  });

  test('accepts Cassandra with the default grace period, and ignores nginx, a Cassandra without volumes and a grace period of 0', () => {
    expect(
      [
        found('cassandra:5.0'),
        found('cassandra:5.0', 30),
        found('nginx:1.29', 10),
        found('cassandra:5.0', 10, { volumeMounts: [] }),
        found('cassandra:5.0', 0),
      ].flat(),
    ).toEqual([]);
  });
});

describe('termination-grace-zero', () => {
  const grace = (seconds: any) =>
    afterChange(terminationGraceZero, ({ pod }) => {
      pod.terminationGracePeriodSeconds = seconds;
    });

  test('reports a grace period of 0, which lets two pods with the same identity run at once', () => {
    const [finding, ...others] = grace(0);
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ...UNPROVEN,
      path: 'spec.template.spec.terminationGracePeriodSeconds',
      acknowledgeable: true,
    });
    expect(finding.message).toContain('two pods can have the same identity');
  });

  test('mentions a shared volume in its message only if the StatefulSet has volume claim templates', () => {
    const why =
      'terminationGracePeriodSeconds is 0: a deleted pod is replaced before its process has stopped, so two pods can have the same identity';
    expect(grace(0)[0].message).toBe(`${why} and the same volume`);
    expect(
      afterChange(terminationGraceZero, ({ set, pod }) => {
        pod.terminationGracePeriodSeconds = 0;
        delete set.spec.volumeClaimTemplates;
      })[0].message,
    ).toBe(why);
  });

  test('reports a negative grace period, which Kubernetes treats as 1 second', () => {
    expect(grace(-5)[0].message).toBe(
      'terminationGracePeriodSeconds is -5, which is treated as 1: the process is killed after one second',
    );
  });

  test('accepts a grace period of 1 second or none, and ignores values of the wrong type', () => {
    for (const seconds of [1, undefined, null, '0', {}]) expect(grace(seconds)).toEqual([]);
  });
});
