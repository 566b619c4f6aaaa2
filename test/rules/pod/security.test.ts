import { imageBitnamiLegacy } from '../../../src/rules/pod/image-bitnami-legacy';
import { imageTagFixed } from '../../../src/rules/pod/image-tag-fixed';
import { psaBaseline } from '../../../src/rules/pod/psa-baseline';
import { psaRestricted } from '../../../src/rules/pod/psa-restricted';
import { runAsNonRoot } from '../../../src/rules/pod/run-as-non-root';
import { runAsUserKnown } from '../../../src/rules/pod/run-as-user-known';
import { DELETE_POD, afterChange, findings, validSet, ValidSet } from '../harness';

describe('image-bitnami-legacy', () => {
  const image = (name: unknown) =>
    afterChange(imageBitnamiLegacy, ({ container }) => {
      container.image = name;
    });

  test.each([
    'bitnami/redis:7.2',
    'docker.io/bitnami/redis:7.2.4-debian-12-r0',
    'bitnami/redis@sha256:aa',
    'bitnamilegacy/redis',
    'docker.io/bitnamilegacy/redis:7',
  ])('reports the Bitnami image %s', (name) => {
    expect(image(name)).toMatchObject([{ severity: 'warning', path: 'spec.template.spec.containers[0].image' }]);
  });

  test.each([
    'bitnami/redis',
    'bitnami/redis:latest',
    'registry.example.com/bitnami/redis:7.2',
    'localhost:5000/bitnami/redis:7',
    'bitnamisecure/redis:latest',
    'bitnami',
    'quay.io/x/bitnami:1',
    5,
    '',
  ])('accepts the image %p', (name) => {
    expect(image(name)).toEqual([]);
  });

  test('suggests the bitnamilegacy image as a stopgap, because the upstream image is not a drop-in replacement', () => {
    const project =
      "use the project's own image, which has different environment variables, directories and users, or a copy in your own registry; " +
      'to move the data to the class Redis, see node_modules/cdk8s-stateful/docs/guides/copying.md';
    expect([image('bitnami/redis:7.2'), image('bitnamilegacy/redis:7.2')].flat().map(({ fix }) => fix)).toEqual([
      `write bitnamilegacy/redis for now, which is the same image without updates; then ${project}`,
      project,
    ]);
  });

  test('reports a Bitnami image in an init container', () => {
    expect(
      afterChange(imageBitnamiLegacy, ({ pod }) => {
        pod.initContainers = [{ name: 'i', image: 'bitnami/os-shell:12' }];
      }),
    ).toMatchObject([{ path: 'spec.template.spec.initContainers[0].image' }]);
  });
});

describe('image-tag-fixed', () => {
  const found = (image: string) =>
    afterChange(imageTagFixed, ({ container }) => {
      container.image = image;
    });

  test.each([
    'postgres:17',
    'postgres:17.2-alpine',
    'registry.example.com:5000/db:v1',
    'postgres@sha256:0123456789abcdef',
    'postgres:latest@sha256:0123456789abcdef',
    'debian:bookworm-slim',
    'db:$(TAG)',
    'db:undefined',
    'db:vundefined',
    'db:None',
    'db:',
    '',
  ])('accepts the image "%s"', (image) => {
    expect(found(image)).toEqual([]);
  });

  test.each([
    ['postgres', 'has no tag, which means latest'],
    ['postgres:latest', 'has the tag latest, which names no version'],
    ['postgres:alpine', 'has the tag alpine'],
    ['postgres:bookworm', 'has the tag bookworm'],
    ['registry.example.com:5000/db', 'has no tag'],
  ])('reports the image %s, which pins no version, in a container that stores data', (image, message) => {
    const [finding, ...others] = found(image);
    expect(others).toEqual([]);
    expect(finding).toMatchObject({ severity: 'warning', path: 'spec.template.spec.containers[0].image' });
    expect(finding.message).toContain(message);
  });

  test('accepts the tag latest with imagePullPolicy: Never', () => {
    const pulled = (imagePullPolicy: string) =>
      afterChange(imageTagFixed, ({ container }) => {
        Object.assign(container, { image: 'etcd-server:latest', imagePullPolicy });
      });
    expect([pulled('Never'), pulled('IfNotPresent').length]).toEqual([[], 1]);
  });

  test('combines the unpinned images of all containers that store no data in one info finding, and ignores init containers', () => {
    const objects = ['a', 'b'].flatMap((name) => {
      const made = validSet(name);
      made.pod.containers.push({ name: 'exporter', image: 'exporter' });
      made.pod.initContainers = [{ name: 'wait', image: 'busybox' }];
      return made.objects;
    });
    const all = findings(imageTagFixed, objects);
    expect(all).toMatchObject([{ severity: 'info', name: 'a', path: 'spec.template.spec.containers[1].image' }]);
    expect(all[0].message).toMatch(/; the same applies to 1 more: container "exporter" of StatefulSet "b"$/);
  });
});

describe('psa-baseline', () => {
  const baseline = (change: (s: ValidSet) => void, level = 'baseline', minor = 28) =>
    afterChange(
      psaBaseline,
      (s) => {
        s.objects.push({
          apiVersion: 'v1',
          kind: 'Namespace',
          metadata: { name: 'prod', labels: { 'pod-security.kubernetes.io/enforce': level } },
        });
        change(s);
      },
      minor,
    );

  test('accepts a StatefulSet without any securityContext', () => {
    expect(
      [28, 36].flatMap((minor) =>
        baseline(
          ({ pod, container }) => {
            delete pod.securityContext;
            delete container.securityContext;
          },
          'baseline',
          minor,
        ),
      ),
    ).toEqual([]);
  });

  test('reports all violations of the baseline standard in one finding, with a fix for each', () => {
    const [finding, ...others] = baseline(({ pod, container }) => {
      pod.volumes = [
        { name: 'fine', emptyDir: {} },
        { name: 'host', hostPath: { path: '/' } },
      ];
      container.securityContext = { privileged: true };
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      severity: 'error',
      acknowledgeable: true,
      path: 'spec.template.spec.volumes[1].hostPath',
    });
    expect(finding.message).toBe(
      'namespace "prod" enforces the baseline Pod Security Standard, which the pod template violates: hostPath volumes (volume "host": hostPath); ' +
        'privileged (container "web"); the StatefulSet is accepted, but its pods cannot be created',
    );
    expect(finding.fix).toBe('use a volume claim template or an emptyDir, not hostPath; remove privileged');
  });

  test('leaves a restricted namespace to psa-restricted, and ignores a privileged namespace', () => {
    for (const level of ['restricted', 'privileged']) {
      expect(
        baseline(({ pod }) => {
          pod.hostNetwork = true;
        }, level),
      ).toEqual([]);
    }
  });
});

describe('psa-restricted', () => {
  const restricted = (change: (s: ValidSet) => void, level = 'restricted', name = 'prod') =>
    afterChange(psaRestricted, (s) => {
      s.objects.push({
        apiVersion: 'v1',
        kind: 'Namespace',
        metadata: { name, labels: { 'pod-security.kubernetes.io/enforce': level } },
      });
      change(s);
    });

  test('accepts a valid StatefulSet in a namespace that enforces the restricted standard', () => {
    expect(restricted(() => undefined)).toEqual([]);
  });

  test('reports all violations of the restricted standard in one finding', () => {
    const [finding, ...others] = restricted(({ pod, container }) => {
      delete pod.securityContext;
      container.securityContext = { privileged: true };
      pod.hostNetwork = true;
      pod.volumes = [{ name: 'host', hostPath: { path: '/' } }];
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({ severity: 'error', acknowledgeable: true, path: 'spec.template.spec.hostNetwork' });
    expect(finding.message).toBe(
      'namespace "prod" enforces the restricted Pod Security Standard, which the pod template violates: host namespaces (hostNetwork); ' +
        'restricted volume types (volume "host": hostPath); hostPort (container "web": 80); privileged (container "web"); ' +
        'unrestricted capabilities (container "web" does not drop ALL); allowPrivilegeEscalation != false (container "web"); ' +
        'runAsNonRoot != true (container "web"); seccompProfile (container "web"); the StatefulSet is accepted, but its pods cannot be created',
    );
  });

  test("reports an init container without a securityContext, and a container that overrides the pod's user with root", () => {
    expect(
      restricted(({ pod }) => {
        pod.initContainers = [{ name: 'i' }];
      })[0].message,
    ).toContain('allowPrivilegeEscalation != false (container "i");');
    expect(
      restricted(({ container }) => {
        container.securityContext.runAsUser = 0;
      })[0].message,
    ).toContain('violates: runAsUser=0 (container "web");');
  });

  test('accepts a compliant securityContext that is set on the container instead of the pod, even if it adds NET_BIND_SERVICE', () => {
    expect(
      restricted(({ pod, container }) => {
        delete pod.securityContext;
        container.securityContext = {
          runAsNonRoot: true,
          seccompProfile: { type: 'Localhost' },
          allowPrivilegeEscalation: false,
          capabilities: { drop: ['ALL'], add: ['NET_BIND_SERVICE'] },
        };
      }),
    ).toEqual([]);
  });

  test('ignores a namespace that only has the warn and audit labels', () => {
    expect(
      afterChange(psaRestricted, ({ objects, pod }) => {
        objects.push({
          apiVersion: 'v1',
          kind: 'Namespace',
          metadata: {
            name: 'prod',
            labels: {
              'pod-security.kubernetes.io/warn': 'restricted',
              'pod-security.kubernetes.io/audit': 'restricted',
            },
          },
        });
        pod.hostNetwork = true;
      }),
    ).toEqual([]);
  });

  test('ignores a baseline namespace, an unrelated restricted namespace, and a StatefulSet without a namespace', () => {
    const change = ({ pod }: ValidSet) => {
      delete pod.securityContext;
    };
    expect(restricted(change, 'baseline')).toEqual([]);
    expect(restricted(change, 'restricted', 'other')).toEqual([]);
    expect(
      restricted((s) => {
        change(s);
        delete s.set.metadata.namespace;
      }),
    ).toEqual([]);
  });

  test('finds the Namespace object even if it has metadata.namespace, as cdk8s may render it', () => {
    const found = afterChange(psaRestricted, ({ objects, pod }) => {
      objects.push({
        apiVersion: 'v1',
        kind: 'Namespace',
        metadata: { name: 'prod', namespace: 'prod', labels: { 'pod-security.kubernetes.io/enforce': 'restricted' } },
      });
      pod.hostNetwork = true;
    });
    expect(found.map((f) => f.ruleId)).toEqual(['psa-restricted']);
  });
});

describe('run-as-non-root', () => {
  const of = (pod: any, own: any) =>
    afterChange(
      runAsNonRoot,
      (s) => {
        s.pod.securityContext = pod;
        s.container.securityContext = own;
      },
      36,
    );

  test('reports runAsNonRoot together with runAsUser: 0, whether each is set on the pod or the container', () => {
    expect(of({ runAsNonRoot: true }, { runAsUser: 0 })).toMatchObject([
      { path: 'spec.template.spec.containers[0].securityContext.runAsUser', acknowledgeable: true },
    ]);
    expect(of({ runAsUser: 0 }, { runAsNonRoot: true })).toMatchObject([
      { path: 'spec.template.spec.securityContext.runAsUser' },
    ]);
  });

  test('lets the securityContext of the container override that of the pod', () => {
    expect(of({ runAsNonRoot: true, runAsUser: 0 }, { runAsUser: 1 })).toEqual([]);
    expect(of({ runAsNonRoot: true, runAsUser: 0 }, { runAsNonRoot: false })).toEqual([]);
  });

  test('accepts runAsNonRoot without runAsUser, and runAsUser: 0 without runAsNonRoot', () => {
    expect([of({ runAsNonRoot: true }, {}), of({}, { runAsUser: 0 }), of(null, 'x')]).toEqual([[], [], []]);
  });
});

describe('run-as-user-known', () => {
  /** What is said of the valid set with another image, whose pod says no user. */
  const of = (image: string, change: (s: ValidSet) => void = () => undefined) =>
    afterChange(runAsUserKnown, (s) => {
      s.container.image = image;
      delete s.pod.securityContext.runAsUser;
      change(s);
    });

  test('accepts a pod that sets runAsUser, or does not require runAsNonRoot', () => {
    expect(
      afterChange(runAsUserKnown, ({ container }) => {
        container.image = 'redis:8';
      }),
    ).toEqual([]);
    expect(
      of('redis:8', ({ pod }) => {
        delete pod.securityContext.runAsNonRoot;
      }),
    ).toEqual([]);
    expect(
      of('redis:8', ({ container }) => {
        container.securityContext.runAsNonRoot = false;
      }),
    ).toEqual([]);
    expect(
      of('redis:8', ({ container }) => {
        container.securityContext.runAsUser = 999;
      }),
    ).toEqual([]);
  });

  test('accepts an image whose user is a non-root UID, and an unknown image', () => {
    for (const image of [
      'elasticsearch:9.2.0',
      'clickhouse:26.7-distroless',
      'example/redis:8',
      'registry.example.com/team/redis:8',
      '',
    ]) {
      expect(of(image)).toEqual([]);
    }
  });

  test('reports runAsNonRoot without runAsUser for an image that starts as root, and suggests the UID', () => {
    expect(of('redis:8')).toMatchObject([
      {
        severity: 'warning',
        path: 'spec.template.spec.securityContext.runAsUser',
        message:
          'container "web" must not run as root (runAsNonRoot), has no runAsUser, and image "redis:8" starts as root: the kubelet does not start it, unless the cluster assigns a user, as OpenShift does',
        fix: 'write runAsUser: 999' + DELETE_POD,
        acknowledgeable: true,
      },
    ]);
  });

  test.each([
    ['postgres:17', 'write runAsUser: 999'],
    ['postgres:17-alpine', 'write runAsUser: 70'],
    [
      'hashicorp/vault:1.20',
      'write runAsUser: 100, and set the environment variables SKIP_CHOWN: "true" and SKIP_SETCAP: "true", and make sure that the configuration of the server has disable_mlock = true',
    ],
    ['nginx:1.29', "write runAsNonRoot: false in the container's securityContext, and drop none of its capabilities"],
  ])('suggests the UID that fits the image %s, if one is known', (image, fix) => {
    expect(of(image)).toMatchObject([{ fix: fix + DELETE_POD }]);
  });

  test('reports an image whose user is a name, which the kubelet cannot verify as non-root', () => {
    expect(of('prom/prometheus:v3.5.0')).toMatchObject([
      {
        message: expect.stringContaining('starts as "nobody", a user name that the kubelet cannot verify as non-root'),
        fix: 'write runAsUser: 65534' + DELETE_POD,
      },
    ]);
  });

  test('lowers the severity to info for a known image name in another registry, which may be a different image', () => {
    expect(of('registry.example.com/library/redis:8')).toMatchObject([
      { severity: 'info', message: expect.stringContaining('starts, if it is a copy of the redis image, as root') },
    ]);
  });

  test('suggests one runAsUser for the pod if its containers can share a UID, and one for each container otherwise', () => {
    const second = (image: string) =>
      of('redis:8', ({ pod, container }) => {
        pod.initContainers = [{ ...container, name: 'second', image }];
      }).map(({ path, fix }) => [path, fix]);
    expect(second('redis:8-alpine')).toEqual([
      ['spec.template.spec.securityContext.runAsUser', 'write runAsUser: 999' + DELETE_POD],
    ]);
    expect(second('busybox:1.36')).toEqual([
      ['spec.template.spec.securityContext.runAsUser', 'write runAsUser: 999' + DELETE_POD],
    ]);
    expect(second('postgres:17-alpine')).toEqual([
      ['spec.template.spec.containers[0].securityContext.runAsUser', 'write runAsUser: 999' + DELETE_POD],
      ['spec.template.spec.initContainers[0].securityContext.runAsUser', 'write runAsUser: 70' + DELETE_POD],
    ]);
    expect(second('example/tool:1')).toEqual([
      ['spec.template.spec.containers[0].securityContext.runAsUser', 'write runAsUser: 999' + DELETE_POD],
    ]);
  });

  test('ignores Windows pods, which have no UID', () => {
    expect(
      of('nats:2.12', ({ pod }) => {
        pod.os = { name: 'windows' };
      }),
    ).toEqual([]);
    expect(findings(runAsUserKnown, validSet().objects)).toEqual([]);
  });

  test.each(['busybox:1.36', 'docker.io/library/alpine:3.22'])(
    'reports an init container with the image %s, which starts as root',
    (image) => {
      expect(
        of('example/server:1', ({ pod, container }) => {
          pod.initContainers = [{ ...container, name: 'init', image }];
        }),
      ).toMatchObject([
        { severity: 'warning', path: 'spec.template.spec.initContainers[0].securityContext.runAsUser' },
      ]);
    },
  );
});
