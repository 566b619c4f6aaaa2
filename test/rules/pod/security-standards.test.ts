import { ObjectSet } from '../../../src/model/objects/object-set';
import { SetView } from '../../../src/model/objects/set-view';
import { isSet } from '../../../src/model/values/json';
import { psaRestricted } from '../../../src/rules/pod/psa-restricted';
import {
  containerHolders,
  forbidden,
  allowedValues,
  holders,
  isWindowsPod,
  isExemptByUserNamespace,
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

describe('the helpers of the Pod Security checks', () => {
  const policy = (version: number) => ({ level: 'restricted', version, server: 36 }) as const;

  test('list the securityContext of the pod before those of its containers, and treat a missing one as empty', () => {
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

  test('treat only null and undefined as not set', () => {
    expect([undefined, null, false, 0, '', {}].map(isSet)).toEqual([false, false, true, true, true, true]);
  });

  test('forbidden() returns each forbidden securityContext value with its path and the pod or container that sets it, and skips unset values', () => {
    const among = ['a', 'b', 'c'].map((who, i) => ({ who, context: { x: [0, 1, null][i] }, path: [who] }));
    const zero = (value: unknown) => value === 0 || value === null;
    expect(forbidden(among, 'x', zero)).toEqual([{ path: ['a', 'x'], text: 'a: 0' }]);
    expect(forbidden(among, 'x', zero, false)).toEqual([{ path: ['a', 'x'], text: 'a' }]);
  });

  test('allowedValues() returns the values that a policy version allows, leaving out those that later versions added', () => {
    expect([0, 26, 27, 36].map((version) => allowedValues(version, [0, 'a', 'b'], [27, 'c']).join(''))).toEqual([
      'ab',
      'ab',
      'abc',
      'abc',
    ]);
  });

  test('treat a pod as exempt for hostUsers: false from policy version 1.35 on, and for os.name: windows from 1.25 on', () => {
    const view = viewAfter(({ pod }) => {
      Object.assign(pod, { hostUsers: false, os: { name: 'windows' } });
    });
    expect([34, 35].map((version) => isExemptByUserNamespace(view, policy(version)))).toEqual([false, true]);
    expect([24, 25].map((version) => isWindowsPod(view, policy(version)))).toEqual([false, true]);
    expect(
      isWindowsPod(
        viewAfter(({ pod }) => {
          pod.nodeSelector = { 'kubernetes.io/os': 'windows' };
        }),
        policy(36),
      ),
    ).toBe(false);
    expect(
      isExemptByUserNamespace(
        viewAfter(({ pod }) => {
          pod.hostUsers = true;
        }),
        policy(36),
      ),
    ).toBe(false);
  });
});

describe('the Pod Security policy that a Namespace enforces', () => {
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

  test('has the version of the API server if the enforce-version label is missing, "latest" or invalid', () => {
    for (const version of [undefined, 'latest', 'v1', '1.21', 'v1.x']) {
      expect(policy({ [ENFORCE]: 'restricted', [`${ENFORCE}-version`]: version })).toEqual({
        level: 'restricted',
        version: 30,
        server: 30,
      });
    }
  });

  test('has the pinned version, unless that is newer than the API server', () => {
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

  test('is absent if the enforce label is missing or "privileged"', () => {
    for (const labels of [undefined, {}, { [ENFORCE]: 'privileged' }, { [`${ENFORCE}-version`]: 'v1.21' }, 'x']) {
      expect(policy(labels)).toBeUndefined();
    }
  });

  test("is named with its version in a finding only if that differs from the API server's", () => {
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

  test('does not include requirements that were added after its pinned version', () => {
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

describe('the Pod Security checks of host access', () => {
  const volume =
    (source: object) =>
    ({ pod }: ValidSet) => {
      pod.volumes = [{ name: 'v', ...source }];
    };

  test('report hostNetwork, hostPID and hostIPC at both the baseline and restricted levels', () => {
    for (const field of ['hostNetwork', 'hostPID', 'hostIPC']) {
      const change = ({ pod, container }: ValidSet) => {
        pod[field] = true;
        delete container.ports;
      };
      expect(reasons(change, 'baseline')).toEqual([`host namespaces: ${field}`]);
      expect(reasons(change, 'restricted', 0)).toEqual([`host namespaces: ${field}`]);
    }
  });

  test('report hostPath volumes at both levels, and nfs volumes only at the restricted level', () => {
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

  test('accept the allowed volume types, a volume without a source, and one that a volume claim template replaces', () => {
    for (const source of [{ configMap: {} }, { image: {} }, { ephemeral: {} }, { csi: {} }, {}, { hostPath: null }]) {
      expect(reasons(volume(source), 'restricted')).toEqual([]);
    }
    expect(reasons(volume({ name: 'data', hostPath: { path: '/' } }), 'restricted')).toEqual([]);
  });

  test('report a hostPort, including one that the API server fills in because of hostNetwork', () => {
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

  test('report Windows hostProcess on the pod or on a container', () => {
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

  test('report a probe or lifecycle hook that sets a host, from policy version 1.34 on', () => {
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

describe('the Pod Security checks of privileges', () => {
  test('report a privileged container at both the baseline and restricted levels', () => {
    for (const level of ['baseline', 'restricted'] as const) {
      expect(reasons(context({ privileged: true }), level, 0)).toEqual(['privileged: container "web"']);
    }
  });

  test('report adding a non-default capability, and from 1.22 on allow only NET_BIND_SERVICE at the restricted level', () => {
    const raw = context({ capabilities: { drop: ['ALL'], add: ['NET_RAW', 'CHOWN'] } });
    expect(reasons(raw, 'baseline')).toEqual(['non-default capabilities: container "web" adds "NET_RAW"']);
    expect(reasons(raw, 'restricted', 21)).toEqual(['non-default capabilities: container "web" adds "NET_RAW"']);
    expect(reasons(raw, 'restricted', 22)).toEqual([
      'unrestricted capabilities: container "web" adds "NET_RAW", "CHOWN"',
    ]);
    expect(reasons(context({ capabilities: { drop: ['ALL'], add: ['NET_BIND_SERVICE'] } }), 'restricted')).toEqual([]);
  });

  test('require dropping ALL capabilities, in upper case, at the restricted level from 1.22 on', () => {
    for (const capabilities of [undefined, { drop: ['all'] }, { drop: ['NET_RAW'] }]) {
      expect(reasons(context({ capabilities }), 'restricted')).toEqual([
        'unrestricted capabilities: container "web" does not drop ALL',
      ]);
      expect(changesIn(context({ capabilities }), 'restricted')).toEqual([22]);
      expect(reasons(context({ capabilities }), 'baseline')).toEqual([]);
    }
  });

  test('require allowPrivilegeEscalation: false at the restricted level from 1.8 on', () => {
    for (const allowPrivilegeEscalation of [undefined, true]) {
      expect(reasons(context({ allowPrivilegeEscalation }), 'restricted')).toEqual([
        'allowPrivilegeEscalation != false: container "web"',
      ]);
      expect(changesIn(context({ allowPrivilegeEscalation }), 'restricted')).toEqual([8]);
    }
  });

  test('exempt Windows pods from the capabilities, privilege escalation and seccomp requirements from 1.25 on', () => {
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

  test('report runAsNonRoot if it is false, or if neither the pod nor the container sets it', () => {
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

  test('report runAsUser: 0 at the restricted level from 1.23 on', () => {
    expect(reasons(ofPod({ runAsUser: 0 }), 'restricted')).toEqual(['runAsUser=0: pod']);
    expect(reasons(context({ runAsUser: 0 }), 'restricted')).toEqual(['runAsUser=0: container "web"']);
    expect(changesIn(context({ runAsUser: 0 }), 'restricted')).toEqual([23]);
  });

  test('allow root in a pod with hostUsers: false from 1.35 on', () => {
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

describe('the Pod Security checks of security profiles and sysctls', () => {
  const annotated =
    (key: string, value: string) =>
    ({ set }: ValidSet) => {
      set.spec.template.metadata.annotations = { [key]: value };
    };
  const sysctl = (name: string) => ofPod({ sysctls: [{ name, value: '1' }] });

  test('report an unconfined AppArmor profile in an annotation, and in the securityContext from Kubernetes 1.30 on', () => {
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

  test('report an SELinux user, role or disallowed type, and allow container_engine_t from 1.31 on', () => {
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

  test('report procMount: Unmasked, except where the API server drops the field, or at the baseline level with hostUsers: false from 1.35 on', () => {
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

  test('report an Unconfined seccomp profile at both levels, and a missing one at the restricted level', () => {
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

  test('read the seccomp profile only from annotations before policy version 1.19', () => {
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

  test('report unsafe sysctls, and allow more of them from 1.27, 1.29, 1.32 and 1.37 on', () => {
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

describe('the Pod Security checks together', () => {
  test('accept a valid StatefulSet at both levels in every policy version', () => {
    for (let version = 0; version <= 36; version++) {
      for (const level of ['baseline', 'restricted'] as const) {
        expect(reasons(() => undefined, level, version)).toEqual([]);
      }
    }
  });

  test('report each violation separately, and apply the restricted checks only at the restricted level', () => {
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
