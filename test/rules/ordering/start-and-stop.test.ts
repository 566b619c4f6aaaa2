import { initWaitsForHigherOrdinal } from '../../../src/rules/ordering/init-waits-for-higher-ordinal';
import { orderedReadyBootstrapDeadlock } from '../../../src/rules/ordering/ordered-ready-bootstrap-deadlock';
import { preStopWithinGrace } from '../../../src/rules/ordering/pre-stop-within-grace';
import { terminationGraceShort } from '../../../src/rules/ordering/termination-grace-short';
import { terminationGraceZero } from '../../../src/rules/ordering/termination-grace-zero';
import { afterChange, findings, validSet } from '../harness';

describe('init-waits-for-higher-ordinal', () => {
  test('the valid set passes', () => {
    expect(findings(initWaitsForHigherOrdinal, validSet().objects)).toEqual([]);
  });

  const waiting = (script: string, change: (set: any) => void = () => {}) =>
    afterChange(initWaitsForHigherOrdinal, ({ set, pod }) => {
      pod.initContainers = [{ name: 'wait', command: ['sh', '-c'], args: [script] }];
      change(set);
    });

  test('fails an init container that waits for a pod of a higher ordinal', () => {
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

  test('fails a wait for web-6 where ordinals start at 5, and not one for web-5', () => {
    const from5 = (set: any) => {
      set.spec.ordinals = { start: 5 };
    };
    expect(waiting('getent hosts web-6.web', from5)).toHaveLength(1);
    expect(waiting('getent hosts web-5.web', from5)).toEqual([]);
  });

  test('a wait for the first pod, for a pod of another set or for a longer name passes', () => {
    for (const host of ['web-0.web', 'my-web-1.db', 'web-1-metrics', 'web-1a', 'web']) {
      expect(waiting(`until nslookup ${host}; do sleep 1; done`)).toEqual([]);
    }
  });

  test('a mention without a wait passes', () => {
    expect(waiting('echo peers=web-0,web-1,web-2 > /etc/peers')).toEqual([]);
  });

  test('a script that asks for its own name passes, as it may wait for its predecessor', () => {
    expect(waiting('case $HOSTNAME in web-2) until nslookup web-1.web; do sleep 1; done;; esac')).toEqual([]);
  });

  test('a Parallel set and a sidecar pass', () => {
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

  test('fails with a warning a start script that loops until a higher ordinal answers', () => {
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
  ])('fails what never ends or always fails without the pod: %s', (script) => {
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
  ])('fails with a warning what may go on without the pod: %s', (script) => {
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
  ])('a script that does not wait for the pod passes: %s', (script) => {
    expect(severity(script)).toBe('');
  });

  test('fails a command without a shell that fails without the pod, and a shell that ends with the first failure', () => {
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

  test('fails a certain wait although a possible one stands before it', () => {
    expect(waiting('wait-for web-1.web:80; until nslookup web-2.web; do sleep 1; done')).toMatchObject([
      { severity: 'error', message: expect.stringContaining('waits for web-2') },
    ]);
  });

  test.each([
    [
      'a break before it',
      'for i in 0 1 2; do\n [ "web-$i" = "$ME" ] && break\n until nslookup web-$i.web; do sleep 1; done\ndone',
    ],
    [
      'a step to the next round before it',
      'for i in 0 1 2; do\n [ "$i" -ge "$N" ] && continue\n until nslookup web-$i.web; do sleep 1; done\ndone',
    ],
    [
      'a break behind a text with two angle brackets',
      'until nslookup web-1.web; do echo "<<waiting"\n[ -f /skip ] && break\ndone',
    ],
    ['a break behind an arithmetic shift', 'until nslookup web-1.web; do x=$((1<<n))\n[ -f /skip ] && break\ndone'],
    [
      'a break behind a here-document with a hyphen',
      'until nslookup web-1.web; do cat <<END-OF-TEXT\nx\nEND-OF-TEXT\n[ -f /skip ] && break\ndone',
    ],
    [
      'an exit in a case whose pattern has parentheses',
      'case "$ME" in\n (web-0) exit 0 ;;\nesac\nuntil nslookup web-1.web; do sleep 1; done',
    ],
    ['an exit by another word', 'until nslookup web-1.web; do command exit 0; done'],
  ])('fails with a warning what may end by %s', (_, script) => {
    expect(severity(script)).toBe('warning');
  });

  test('an empty list of a shell is no function, and the wait behind it is reported', () => {
    expect(severity('hosts=()\nuntil nslookup web-1.web; do sleep 1; done')).toBe('error');
  });

  test('a script that reads the own name from a variable passes, whatever the variable is called', () => {
    const script = 'until [ "$ME" = web-0 ] || nslookup web-1.web; do sleep 1; done';
    const own = (fieldPath: string) =>
      waiting(script, (set) => {
        set.spec.template.spec.initContainers[0].env = [{ name: 'ME', valueFrom: { fieldRef: { fieldPath } } }];
      }).length;
    expect([own('metadata.name'), own("metadata.labels['apps.kubernetes.io/pod-index']"), own('status.podIP')]).toEqual(
      [0, 0, 1],
    );
  });

  test('the argument of a script in a file is no script of the shell', () => {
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
  test('the valid set passes', () => {
    expect(findings(orderedReadyBootstrapDeadlock, validSet().objects)).toEqual([]);
  });

  const together = (change: (spec: any) => void = () => {}) =>
    afterChange(orderedReadyBootstrapDeadlock, ({ set }) => {
      set.metadata.annotations = { 'cdk8s-stateful.dev/bootstrap': 'together' };
      change(set.spec);
    });

  test('fails members that bootstrap together one after the other', () => {
    const [finding, ...others] = together();
    expect(others).toEqual([]);
    expect(finding).toMatchObject({ severity: 'error', path: 'spec.podManagementPolicy', acknowledgeable: true });
    expect(finding.message).toContain('OrderedReady creates web-1 only when web-0 is ready');
    expect(finding.fix).toBe(
      'write podManagementPolicy: Parallel before the first apply, because the field is immutable',
    );
  });

  test('fails them with the policy left out, as OrderedReady is the default', () => {
    expect(
      together((spec) => {
        delete spec.podManagementPolicy;
      }),
    ).toHaveLength(1);
  });

  test('fails with the names of the first two pods where ordinals start at 5', () => {
    expect(
      together((spec) => {
        spec.ordinals = { start: 5 };
      })[0].message,
    ).toContain('OrderedReady creates web-6 only when web-5 is ready');
  });

  test('Parallel members, a single member and a policy that the API server refuses pass', () => {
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

  test('an init container that waits for a higher ordinal is left to its own rule', () => {
    expect(
      together((spec) => {
        spec.template.spec.initContainers = [
          { name: 'wait', command: ['sh', '-c', 'until nslookup web-1.web; do sleep 1; done'] },
        ];
      }),
    ).toEqual([]);
  });

  test('fails a readiness probe that asks for a higher ordinal', () => {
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

  test('a probe that asks the member itself or the first one passes', () => {
    for (const host of ['localhost', 'web-0.web', '$HOSTNAME.web']) {
      expect(
        afterChange(orderedReadyBootstrapDeadlock, ({ container }) => {
          container.readinessProbe = { exec: { command: ['ping', host] } };
        }),
      ).toEqual([]);
    }
  });

  test('fails with a warning a probe that may be satisfied without the pod, and passes one that is', () => {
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

  test('fails members that bootstrap together beside an init container that may wait', () => {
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

  test('fails a known server whose readiness takes the others', () => {
    expect(etcd()).toMatchObject([
      {
        severity: 'error',
        path: 'spec.podManagementPolicy',
        message:
          'readinessProbe of container "web" succeeds only when etcd serves requests, which needs more than one of its 3 members, but OrderedReady creates web-1 only when web-0 is ready; ' +
          'web-0 never becomes ready, so the StatefulSet never starts, and cannot recover from a full outage',
        fix: 'write podManagementPolicy: Parallel before the first apply, because the field is immutable',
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

  test('fails with a warning a server whose project starts its members at once, and names the Service that hides them', () => {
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
        fix: 'write podManagementPolicy: Parallel before the first apply, and publishNotReadyAddresses: true on Service "web"',
      },
    ]);
    expect(minio(true)).toMatchObject([{ fix: 'write podManagementPolicy: Parallel before the first apply' }]);
    expect([minio(true, '/minio/health/cluster').map(({ severity }) => severity), minio(true, '')]).toEqual([
      ['error'],
      [],
    ]);
  });
});

describe('pre-stop-within-grace', () => {
  test('the valid set passes', () => {
    expect(findings(preStopWithinGrace, validSet().objects)).toEqual([]);
  });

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

  test('fails a script that sleeps longer than the default grace period of 30 seconds', () => {
    const [finding, ...others] = preStop(exec('sh', '-c', 'touch /drain; sleep 60'));
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      severity: 'error',
      path: 'spec.template.spec.containers[0].lifecycle.preStop',
      acknowledgeable: true,
    });
    expect(finding.message).toBe(
      'container "web": preStop sleeps 60 seconds, but the pod has only 30 seconds to stop: the process is killed without a clean shutdown',
    );
  });

  test('fails minutes and separate arguments as well', () => {
    expect(preStop(exec('sleep', '1m'), 28, 45)[0].message).toContain(
      'preStop sleeps 60 seconds, but the pod has only 45',
    );
  });

  test('fails a sleep above the grace period, which the API server refuses from 1.34 on', () => {
    expect(preStop({ sleep: { seconds: 20 } }, 33, 10)).toMatchObject([{ acknowledgeable: true }]);
    expect(preStop({ sleep: { seconds: 20 } }, 34, 10)).toMatchObject([{ acknowledgeable: false }]);
    expect(preStop({ sleep: { seconds: 10 } }, 36, 10)).toMatchObject([{ acknowledgeable: true }]);
  });

  test('fails the sleep handler on Kubernetes 1.29, which drops it', () => {
    expect(preStop({ sleep: { seconds: 5 } }, 29)[0].message).toContain(
      'preStop uses sleep, which Kubernetes 1.29 drops',
    );
  });

  test('short sleeps, other commands and junk pass', () => {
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

  test('a grace period of 0 is left to its own rule', () => {
    expect(preStop(exec('sleep', '5'), 28, 0)).toEqual([]);
  });

  test('fails a sleep above a grace period of nothing, which the API server refuses', () => {
    expect(preStop({ sleep: { seconds: 5 } }, 36, 0)).toMatchObject([{ acknowledgeable: false }]);
    expect(preStop({ sleep: {} }, 36, -1)).toMatchObject([{ acknowledgeable: false }]);
    expect([preStop({ sleep: {} }, 36, 0), preStop(exec('sleep', '5'), 36, 0)]).toEqual([[], []]);
  });

  test('fails a sleep of 0 seconds before 1.33', () => {
    expect(preStop({ sleep: {} }, 32)).toMatchObject([
      { message: expect.stringContaining('sleeps 0 seconds, which Kubernetes 1.32 rejects') },
    ]);
    expect(preStop({ sleep: {} }, 33)).toEqual([]);
  });

  test('a sleep that is dropped beside another handler is accepted', () => {
    expect(preStop({ ...exec('/bin/drain'), sleep: { seconds: 5 } }, 29)).toEqual([]);
  });
});

describe('termination-grace-short', () => {
  const found = (image: string, seconds?: number, more: object = {}) =>
    afterChange(terminationGraceShort, ({ pod, container }) => {
      pod.terminationGracePeriodSeconds = seconds;
      Object.assign(container, { image, ...more });
    });

  test('fails less than the default for a server that is slow to shut down', () => {
    expect(found('cassandra:5.0', 10)).toMatchObject([
      {
        path: 'spec.template.spec.terminationGracePeriodSeconds',
        message:
          'terminationGracePeriodSeconds is 10, but the Helm chart or operator of Cassandra gives it 120 s to shut down; a server that needs longer is killed, so every update or node drain is like a crash for it',
      },
    ]);
  });

  test('the default passes, and so do a server without a known time, one without data, and zero, which has its own rule', () => {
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
  test('the valid set passes', () => {
    expect(findings(terminationGraceZero, validSet().objects)).toEqual([]);
  });

  const grace = (seconds: any) =>
    afterChange(terminationGraceZero, ({ pod }) => {
      pod.terminationGracePeriodSeconds = seconds;
    });

  test('fails a grace period of 0, which lets two pods hold one identity', () => {
    const [finding, ...others] = grace(0);
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      severity: 'error',
      path: 'spec.template.spec.terminationGracePeriodSeconds',
      acknowledgeable: true,
    });
    expect(finding.message).toContain('two pods can have the same identity');
  });

  test('pods without claims share no volume, and the message speaks of none', () => {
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

  test('fails a negative one, which is treated as 1', () => {
    expect(grace(-5)[0].message).toBe(
      'terminationGracePeriodSeconds is -5, which is treated as 1: the process is killed after one second',
    );
  });

  test('1 second, a missing field and junk pass', () => {
    for (const seconds of [1, undefined, null, '0', {}]) expect(grace(seconds)).toEqual([]);
  });
});
