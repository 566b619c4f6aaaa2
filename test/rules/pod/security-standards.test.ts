import { ObjectSet } from '../../../src/model/objects/object-set';
import { SetView } from '../../../src/model/objects/set-view';
import { isSet } from '../../../src/model/values/json';
import { psaRestricted } from '../../../src/rules/pod/psa-restricted';
import {
  containerHolders,
  forbidden,
  grown,
  holders,
  ofWindows,
  ownUsers,
} from '../../../src/rules/pod/security/check';
import { policyOf } from '../../../src/rules/pod/security/enforced';
import { afterChange, validSet, ValidSet } from '../harness';
import { changesIn, reasons, viewAfter } from '../pod-security/reasons';

const context =
  (values: object) =>
  ({ container }: ValidSet) => {
    Object.assign(container.securityContext, values);
  };

const ofPod =
  (values: object) =>
  ({ pod }: ValidSet) => {
    Object.assign(pod.securityContext, values);
  };

describe('check', () => {
  const policy = (version: number) => ({ level: 'restricted', version, server: 36 }) as const;

  test('the pod comes before its containers, and a context that is missing is empty', () => {
    const view = viewAfter(({ pod, container }) => {
      delete container.securityContext;
      pod.initContainers = [{ name: 'i', securityContext: 'x' }];
    });
    expect(holders(view).map(({ who, path }) => [who, path.slice(3).join('.')])).toEqual([
      ['pod', 'securityContext'],
      ['container "web"', 'containers.0.securityContext'],
      ['container "i"', 'initContainers.0.securityContext'],
    ]);
    expect(containerHolders(view).map(({ context }) => context)).toEqual([{}, {}]);
  });

  test('null is as good as nothing, and nothing else is', () => {
    expect([undefined, null, false, 0, '', {}].map(isSet)).toEqual([false, false, true, true, true, true]);
  });

  test('a forbidden value is named with its holder and its path; a value that is missing is not asked about', () => {
    const among = ['a', 'b', 'c'].map((who, i) => ({ who, context: { x: [0, 1, null][i] }, path: [who] }));
    const zero = (value: unknown) => value === 0 || value === null;
    expect(forbidden(among, 'x', zero)).toEqual([{ path: ['a', 'x'], text: 'a: 0' }]);
    expect(forbidden(among, 'x', zero, false)).toEqual([{ path: ['a', 'x'], text: 'a' }]);
  });

  test('a list has what was added up to its version', () => {
    expect([0, 26, 27, 36].map((version) => grown(version, [0, 'a', 'b'], [27, 'c']).join(''))).toEqual([
      'ab',
      'ab',
      'abc',
      'abc',
    ]);
  });

  test('users of its own count from 1.35 on, Windows from 1.25 on and only where the pod itself says so', () => {
    const view = viewAfter(({ pod }) => {
      Object.assign(pod, { hostUsers: false, os: { name: 'windows' } });
    });
    expect([34, 35].map((version) => ownUsers(view, policy(version)))).toEqual([false, true]);
    expect([24, 25].map((version) => ofWindows(view, policy(version)))).toEqual([false, true]);
    expect(
      ofWindows(
        viewAfter(({ pod }) => {
          pod.nodeSelector = { 'kubernetes.io/os': 'windows' };
        }),
        policy(36),
      ),
    ).toBe(false);
    expect(
      ownUsers(
        viewAfter(({ pod }) => {
          pod.hostUsers = true;
        }),
        policy(36),
      ),
    ).toBe(false);
  });
});

describe('enforced', () => {
  const ENFORCE = 'pod-security.kubernetes.io/enforce';

  function policy(labels: unknown, server = 30) {
    const { set, objects } = validSet();
    return policyOf(
      new SetView(
        set,
        new ObjectSet([...objects, { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'prod', labels } }]),
      ),
      server,
    );
  }

  test('a level without a version is that of the server, and so is the latest and a version that is none', () => {
    for (const version of [undefined, 'latest', 'v1', '1.21', 'v1.x']) {
      expect(policy({ [ENFORCE]: 'restricted', [`${ENFORCE}-version`]: version })).toEqual({
        level: 'restricted',
        version: 30,
        server: 30,
      });
    }
  });

  test('a pinned version counts where it is not above that of the server', () => {
    expect(policy({ [ENFORCE]: 'baseline', [`${ENFORCE}-version`]: 'v1.21' })).toEqual({
      level: 'baseline',
      version: 21,
      server: 30,
    });
    expect(policy({ [ENFORCE]: 'baseline', [`${ENFORCE}-version`]: 'v1.36' })).toEqual({
      level: 'baseline',
      version: 30,
      server: 30,
    });
  });

  test('a namespace that enforces nothing, or level privileged, has no policy', () => {
    for (const labels of [undefined, {}, { [ENFORCE]: 'privileged' }, { [`${ENFORCE}-version`]: 'v1.21' }, 'x']) {
      expect(policy(labels)).toBeUndefined();
    }
  });

  test('a finding names the version where it is not that of the server', () => {
    const found = (version: string) =>
      afterChange(psaRestricted, ({ objects, pod }) => {
        objects.push({
          apiVersion: 'v1',
          kind: 'Namespace',
          metadata: { name: 'prod', labels: { [ENFORCE]: 'restricted', [`${ENFORCE}-version`]: version } },
        });
        pod.hostPID = true;
      })[0].message;
    expect(found('v1.21')).toContain(
      'enforces the restricted Pod Security Standard of Kubernetes 1.21, which the pod template violates: host namespaces (hostPID);',
    );
    expect(found('latest')).toContain('enforces the restricted Pod Security Standard, which');
  });

  test('what a pinned version does not ask for is accepted', () => {
    expect(
      afterChange(psaRestricted, ({ objects, container }) => {
        objects.push({
          apiVersion: 'v1',
          kind: 'Namespace',
          metadata: { name: 'prod', labels: { [ENFORCE]: 'restricted', [`${ENFORCE}-version`]: 'v1.21' } },
        });
        delete container.securityContext.capabilities;
      }),
    ).toEqual([]);
  });
});

describe('host checks', () => {
  const volume =
    (source: object) =>
    ({ pod }: ValidSet) => {
      pod.volumes = [{ name: 'v', ...source }];
    };

  test('fails each namespace of the node in both levels and every version', () => {
    for (const field of ['hostNetwork', 'hostPID', 'hostIPC']) {
      const change = ({ pod, container }: ValidSet) => {
        pod[field] = true;
        delete container.ports;
      };
      expect(reasons(change, 'baseline')).toEqual([`host namespaces: ${field}`]);
      expect(reasons(change, 'restricted', 0)).toEqual([`host namespaces: ${field}`]);
    }
  });

  test('fails hostPath in both levels, and other volumes of old in level restricted alone', () => {
    expect(reasons(volume({ hostPath: { path: '/' } }), 'baseline')).toEqual([
      'hostPath volumes: volume "v": hostPath',
    ]);
    expect(reasons(volume({ hostPath: { path: '/' } }), 'restricted')).toEqual([
      'restricted volume types: volume "v": hostPath',
    ]);
    expect(reasons(volume({ nfs: { server: 'x' } }), 'baseline')).toEqual([]);
    expect(reasons(volume({ nfs: { server: 'x' } }), 'restricted')).toEqual([
      'restricted volume types: volume "v": nfs',
    ]);
  });

  test('volumes of the pod, volumes without a source and a volume that a claim replaces are accepted', () => {
    for (const source of [{ configMap: {} }, { image: {} }, { ephemeral: {} }, { csi: {} }, {}, { hostPath: null }]) {
      expect(reasons(volume(source), 'restricted')).toEqual([]);
    }
    expect(reasons(volume({ name: 'data', hostPath: { path: '/' } }), 'restricted')).toEqual([]);
  });

  test('fails a port of the node, also one that the server writes because the pod has the network of the node', () => {
    expect(
      reasons(({ container }) => {
        container.ports = [{ containerPort: 80, hostPort: 81 }];
      }, 'baseline'),
    ).toEqual(['hostPort: container "web": 81']);
    expect(
      reasons(({ container }) => {
        container.ports = [{ containerPort: 80, hostPort: 0 }];
      }, 'baseline'),
    ).toEqual([]);
    expect(
      reasons(({ pod }) => {
        pod.hostNetwork = true;
      }, 'baseline'),
    ).toEqual(['host namespaces: hostNetwork', 'hostPort: container "web": 80']);
  });

  test('fails a process of the node on Windows, of the pod and of a container', () => {
    const windowsOptions = { hostProcess: true };
    expect(
      reasons(({ pod }) => {
        pod.securityContext.windowsOptions = windowsOptions;
      }, 'baseline'),
    ).toEqual(['hostProcess: pod']);
    expect(
      reasons(({ container }) => {
        container.securityContext.windowsOptions = windowsOptions;
      }, 'baseline'),
    ).toEqual(['hostProcess: container "web"']);
    expect(
      reasons(({ pod }) => {
        pod.securityContext.windowsOptions = { hostProcess: false };
      }, 'baseline'),
    ).toEqual([]);
  });

  test('fails a probe or a hook that asks another host, from 1.34 on', () => {
    const probe = ({ container }: ValidSet) => {
      container.livenessProbe = { tcpSocket: { port: 80, host: '192.0.2.1' } };
    };
    const hook = ({ container }: ValidSet) => {
      container.lifecycle = { preStop: { httpGet: { port: 80, host: 'x' } } };
    };
    expect(reasons(probe, 'baseline')).toEqual(['probe or lifecycle host: container "web": "192.0.2.1"']);
    expect(reasons(hook, 'restricted')).toEqual(['probe or lifecycle host: container "web": "x"']);
    for (const change of [probe, hook]) expect(changesIn(change, 'baseline')).toEqual([34]);
    expect(
      reasons(({ container }) => {
        container.livenessProbe = { httpGet: { port: 80, host: '' } };
      }, 'baseline'),
    ).toEqual([]);
  });
});

describe('privilege checks', () => {
  test('fails a privileged container in both levels and every version', () => {
    for (const level of ['baseline', 'restricted'] as const) {
      expect(reasons(context({ privileged: true }), level, 0)).toEqual(['privileged: container "web"']);
    }
  });

  test('fails a capability that no runtime gives by default; level restricted has a check of its own from 1.22 on', () => {
    const raw = context({ capabilities: { drop: ['ALL'], add: ['NET_RAW', 'CHOWN'] } });
    expect(reasons(raw, 'baseline')).toEqual(['non-default capabilities: container "web" adds "NET_RAW"']);
    expect(reasons(raw, 'restricted', 21)).toEqual(['non-default capabilities: container "web" adds "NET_RAW"']);
    expect(reasons(raw, 'restricted', 22)).toEqual([
      'unrestricted capabilities: container "web" adds "NET_RAW", "CHOWN"',
    ]);
    expect(reasons(context({ capabilities: { drop: ['ALL'], add: ['NET_BIND_SERVICE'] } }), 'restricted')).toEqual([]);
  });

  test('fails a container that does not drop ALL from 1.22 on, and lower case drops nothing', () => {
    for (const capabilities of [undefined, { drop: ['all'] }, { drop: ['NET_RAW'] }]) {
      expect(reasons(context({ capabilities }), 'restricted')).toEqual([
        'unrestricted capabilities: container "web" does not drop ALL',
      ]);
      expect(changesIn(context({ capabilities }), 'restricted')).toEqual([22]);
      expect(reasons(context({ capabilities }), 'baseline')).toEqual([]);
    }
  });

  test('fails what does not forbid more privileges, from 1.8 on', () => {
    for (const allowPrivilegeEscalation of [undefined, true]) {
      expect(reasons(context({ allowPrivilegeEscalation }), 'restricted')).toEqual([
        'allowPrivilegeEscalation != false: container "web"',
      ]);
      expect(changesIn(context({ allowPrivilegeEscalation }), 'restricted')).toEqual([8]);
    }
  });

  test('pods of Windows need neither, from 1.25 on', () => {
    const change = ({ pod, container }: ValidSet) => {
      pod.os = { name: 'windows' };
      pod.securityContext = { runAsNonRoot: true };
      delete container.securityContext;
    };
    expect(reasons(change, 'restricted', 25)).toEqual([]);
    expect(reasons(change, 'restricted', 24)).toEqual([
      'unrestricted capabilities: container "web" does not drop ALL',
      'allowPrivilegeEscalation != false: container "web"',
      'seccompProfile: container "web"',
    ]);
  });

  test('fails where it is said that the user may be root, and where neither pod nor container says otherwise', () => {
    expect(reasons(ofPod({ runAsNonRoot: false }), 'restricted')).toEqual([
      'runAsNonRoot != true: pod: false, container "web"',
    ]);
    expect(reasons(ofPod({ runAsNonRoot: undefined }), 'restricted')).toEqual([
      'runAsNonRoot != true: container "web"',
    ]);
    expect(reasons(context({ runAsNonRoot: false }), 'restricted')).toEqual([
      'runAsNonRoot != true: container "web": false',
    ]);
    expect(
      reasons(({ pod, container }) => {
        pod.securityContext.runAsNonRoot = undefined;
        container.securityContext.runAsNonRoot = true;
      }, 'restricted'),
    ).toEqual([]);
  });

  test('fails user 0 from 1.23 on', () => {
    expect(reasons(ofPod({ runAsUser: 0 }), 'restricted')).toEqual(['runAsUser=0: pod']);
    expect(reasons(context({ runAsUser: 0 }), 'restricted')).toEqual(['runAsUser=0: container "web"']);
    expect(changesIn(context({ runAsUser: 0 }), 'restricted')).toEqual([23]);
  });

  test('pods with users of their own may be root, from 1.35 on', () => {
    const change = ({ pod }: ValidSet) => {
      pod.hostUsers = false;
      Object.assign(pod.securityContext, { runAsNonRoot: false, runAsUser: 0 });
    };
    expect(reasons(change, 'restricted', 35)).toEqual([]);
    expect(reasons(change, 'restricted', 34)).toEqual([
      'runAsNonRoot != true: pod: false, container "web"',
      'runAsUser=0: pod',
    ]);
  });
});

describe('profile checks', () => {
  const annotated =
    (key: string, value: string) =>
    ({ set }: ValidSet) => {
      set.spec.template.metadata.annotations = { [key]: value };
    };
  const sysctl = (name: string) => ofPod({ sysctls: [{ name, value: '1' }] });

  test('fails an AppArmor profile that is switched off, in a field that servers know from 1.30 on and in an annotation', () => {
    const appArmorProfile = { type: 'Unconfined' };
    for (const change of [ofPod({ appArmorProfile }), context({ appArmorProfile })]) {
      expect(reasons(change, 'baseline', 0, 30)).toHaveLength(1);
      expect(reasons(change, 'baseline', 29, 29)).toEqual([]);
    }
    const key = 'container.apparmor.security.beta.kubernetes.io/web';
    expect(reasons(annotated(key, 'unconfined'), 'baseline', 28, 28)).toEqual([
      `forbidden AppArmor profile: annotation ${key}: "unconfined"`,
    ]);
    for (const value of ['', 'runtime/default', 'localhost/x']) {
      expect(reasons(annotated(key, value), 'restricted')).toEqual([]);
    }
    expect(reasons(context({ appArmorProfile: { type: 'Localhost' } }), 'restricted')).toEqual([]);
  });

  test('fails a user, a role and most types of SELinux; one more type is allowed from 1.31 on', () => {
    for (const wrong of [{ user: 'x' }, { role: 'x' }, { type: 'spc_t' }]) {
      expect(reasons(ofPod({ seLinuxOptions: wrong }), 'baseline')).toEqual([
        `seLinuxOptions: pod: ${JSON.stringify(wrong)}`,
      ]);
    }
    for (const right of [{}, { level: 's0' }, { type: '' }, { type: 'container_t' }, { user: '' }]) {
      expect(reasons(context({ seLinuxOptions: right }), 'restricted')).toEqual([]);
    }
    expect(reasons(context({ seLinuxOptions: { type: 'container_engine_t' } }), 'baseline', 31)).toEqual([]);
    expect(changesIn(context({ seLinuxOptions: { type: 'container_engine_t' } }), 'baseline')).toEqual([31]);
  });

  test('fails an unmasked /proc on servers that keep the field, but for pods of level baseline with users of their own from 1.35 on', () => {
    const unmasked = (s: ValidSet) => {
      s.pod.hostUsers = false;
      context({ procMount: 'Unmasked' })(s);
    };
    expect(reasons(unmasked, 'baseline', 34)).toEqual(['procMount: container "web": "Unmasked"']);
    expect(reasons(unmasked, 'baseline', 35)).toEqual([]);
    expect(reasons(unmasked, 'restricted', 35)).toEqual(['procMount: container "web": "Unmasked"']);
    expect(reasons(unmasked, 'restricted', 28, 28)).toEqual([]);
    expect(reasons(context({ procMount: 'Unmasked' }), 'baseline')).toEqual(['procMount: container "web": "Unmasked"']);
    expect(reasons(context({ procMount: 'Default' }), 'restricted')).toEqual([]);
  });

  test('fails seccomp that is switched off, and in level restricted seccomp that nobody names', () => {
    const seccompProfile = { type: 'Unconfined' };
    for (const level of ['baseline', 'restricted'] as const) {
      expect(reasons(context({ seccompProfile }), level)).toEqual([
        'seccompProfile: container "web": {"type":"Unconfined"}',
      ]);
    }
    expect(reasons(ofPod({ seccompProfile }), 'baseline')).toEqual(['seccompProfile: pod: {"type":"Unconfined"}']);
    expect(reasons(ofPod({ seccompProfile: undefined }), 'restricted')).toEqual(['seccompProfile: container "web"']);
    expect(reasons(ofPod({ seccompProfile: undefined }), 'baseline')).toEqual([]);
  });

  test('before 1.19 seccomp is read from annotations alone', () => {
    const [pod, web] = [
      'seccomp.security.alpha.kubernetes.io/pod',
      'container.seccomp.security.alpha.kubernetes.io/web',
    ];
    for (const key of [pod, web]) {
      expect(reasons(annotated(key, 'unconfined'), 'restricted', 18)).toEqual([
        `seccompProfile: annotation ${key}: "unconfined"`,
      ]);
      expect(changesIn(annotated(key, 'unconfined'), 'baseline')).toEqual([19]);
      for (const value of ['runtime/default', 'docker/default', 'localhost/x']) {
        expect(reasons(annotated(key, value), 'restricted', 18)).toEqual([]);
      }
    }
    expect(reasons(annotated(`${web}-of-none`, 'unconfined'), 'restricted', 18)).toEqual([]);
    expect(reasons(ofPod({ seccompProfile: undefined }), 'restricted', 18)).toEqual([]);
  });

  test('fails kernel parameters that are not safe; more are allowed from 1.27, 1.29, 1.32 and 1.37 on', () => {
    expect(reasons(sysctl('net.core.somaxconn'), 'baseline')).toEqual(['forbidden sysctls: "net.core.somaxconn"']);
    expect(reasons(sysctl('net/ipv4/tcp_syncookies'), 'restricted')).toEqual([
      'forbidden sysctls: "net/ipv4/tcp_syncookies"',
    ]);
    const since = {
      'net.ipv4.ip_local_reserved_ports': 27,
      'net.ipv4.tcp_fin_timeout': 29,
      'net.ipv4.tcp_wmem': 32,
      'net.ipv4.tcp_notsent_lowat': 37,
    };
    for (const [name, version] of Object.entries(since)) {
      expect(changesIn(sysctl(name), 'baseline')).toEqual([version]);
      expect(reasons(sysctl(name), 'restricted', version)).toEqual([]);
    }
    expect(reasons(sysctl('kernel.shm_rmid_forced'), 'baseline', 0)).toEqual([]);
  });
});

describe('violations', () => {
  test('the valid set passes every check of both levels in every version', () => {
    for (let version = 0; version <= 36; version++) {
      for (const level of ['baseline', 'restricted'] as const) {
        expect(reasons(() => undefined, level, version)).toEqual([]);
      }
    }
  });

  test('fails each check by itself, and checks of level restricted in that level alone', () => {
    const change = ({ pod, container }: any) => {
      delete pod.securityContext;
      container.securityContext = { privileged: true };
    };
    expect(reasons(change, 'baseline')).toEqual(['privileged: container "web"']);
    expect(reasons(change, 'restricted').map((each) => each.split(':')[0])).toEqual([
      'privileged',
      'unrestricted capabilities',
      'allowPrivilegeEscalation != false',
      'runAsNonRoot != true',
      'seccompProfile',
    ]);
  });
});
