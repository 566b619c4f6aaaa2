import { templateLabelsValid } from '../../../src/rules/constraints/labels';
import { podOsValid } from '../../../src/rules/constraints/operating-system';
import {
  podSecurityIds,
  restartPolicyAlways,
  templateHostnameOverride,
  templateNodeName,
  templatePodValid,
} from '../../../src/rules/constraints/pod';
import { affinityValid, spreadValid } from '../../../src/rules/constraints/scheduling';
import { allAfterChange } from '../all-rules';
import { afterChange, findings, validSet, UNPROVEN } from '../harness';

describe('affinity-valid', () => {
  const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
  const PREFERRED = 'preferredDuringSchedulingIgnoredDuringExecution';
  const TERM = { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app: 'web' } } };
  const affinity = (given: any, minor = 28) =>
    afterChange(
      affinityValid,
      ({ pod }) => {
        pod.affinity = given;
      },
      minor,
    );
  const paths = (given: any) => affinity(given).map(({ path }) => path.replace('spec.template.spec.affinity.', ''));

  test('accepts a pod without affinity, and valid pod and node affinity terms', () => {
    expect(findings(affinityValid, validSet().objects)).toEqual([]);
    expect(
      affinity({
        podAntiAffinity: {
          [REQUIRED]: [TERM],
          [PREFERRED]: [
            { weight: 1, podAffinityTerm: TERM },
            { weight: 100, podAffinityTerm: TERM },
          ],
        },
        podAffinity: { [REQUIRED]: null },
        nodeAffinity: {
          [REQUIRED]: {
            nodeSelectorTerms: [
              {
                matchExpressions: [
                  { key: 'a', operator: 'In', values: ['b'] },
                  { key: 'a', operator: 'Exists' },
                  { key: 'n', operator: 'Gt', values: ['1'] },
                ],
              },
            ],
          },
        },
      }),
    ).toEqual([]);
  });

  test('reports a required pod affinity term without topologyKey', () => {
    const [finding, ...others] = affinity({ podAntiAffinity: { [REQUIRED]: [{ labelSelector: TERM.labelSelector }] } });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'affinity-valid',
      severity: 'error',
      path: `spec.template.spec.affinity.podAntiAffinity.${REQUIRED}[0].topologyKey`,
      acknowledgeable: true,
    });
    expect(finding.message).toBe('topologyKey is missing; the pod cannot be created');
    expect(affinity({ podAffinity: { [REQUIRED]: [{}] } }, 34)).toMatchObject([{ acknowledgeable: false }]);
  });

  test.each([0, 101, 1.5, '1', undefined])('reports a preferred term with the invalid weight %p', (weight) => {
    expect(paths({ podAntiAffinity: { [PREFERRED]: [{ weight, podAffinityTerm: TERM }] } })).toEqual([
      `podAntiAffinity.${PREFERRED}[0].weight`,
    ]);
  });

  test('reports a preferred term whose fields are not nested under podAffinityTerm', () => {
    expect(affinity({ podAntiAffinity: { [PREFERRED]: [{ weight: 1, ...TERM }] } })).toMatchObject([
      { fix: 'write it below podAffinityTerm' },
    ]);
    expect(paths({ podAntiAffinity: { [PREFERRED]: [{ weight: 1 }] } })).toEqual([
      `podAntiAffinity.${PREFERRED}[0].podAffinityTerm.topologyKey`,
    ]);
  });

  test('reports node affinity without nodeSelectorTerms, with an unknown operator, or with values that do not fit the operator', () => {
    expect(paths({ nodeAffinity: { [REQUIRED]: {} } })).toEqual([`nodeAffinity.${REQUIRED}.nodeSelectorTerms`]);
    const expressions = [
      { key: 'a', operator: 'Equals', values: ['b'] },
      { key: 'a', operator: 'In' },
      { key: 'a', operator: 'Exists', values: ['b'] },
    ];
    expect(
      paths({ nodeAffinity: { [PREFERRED]: [{ weight: 1, preference: { matchExpressions: expressions } }] } }),
    ).toEqual([
      `nodeAffinity.${PREFERRED}[0].preference.matchExpressions[0].operator`,
      `nodeAffinity.${PREFERRED}[0].preference.matchExpressions[1].values`,
      `nodeAffinity.${PREFERRED}[0].preference.matchExpressions[2].values`,
    ]);
  });

  test('does not throw when affinity fields have the wrong type', () => {
    for (const given of [
      5,
      null,
      [],
      { podAntiAffinity: 'x' },
      { podAntiAffinity: { [REQUIRED]: [null], [PREFERRED]: 5 } },
      { nodeAffinity: { [REQUIRED]: 5, [PREFERRED]: [null] } },
    ]) {
      expect(() => affinity(given)).not.toThrow();
    }
  });

  test('reports matchLabelKeys that repeat a key of the labelSelector or have no labelSelector, from Kubernetes 1.31 on', () => {
    const keys = (minor: number) =>
      affinity(
        {
          podAntiAffinity: {
            [REQUIRED]: [{ ...TERM, matchLabelKeys: ['app'] }],
            [PREFERRED]: [
              { weight: 1, podAffinityTerm: { ...TERM, mismatchLabelKeys: ['app'], labelSelector: undefined } },
            ],
          },
        },
        minor,
      );
    expect(keys(30)).toEqual([]);
    expect(keys(36)).toMatchObject([
      { path: `spec.template.spec.affinity.podAntiAffinity.${REQUIRED}[0].matchLabelKeys`, acknowledgeable: true },
      {
        path: `spec.template.spec.affinity.podAntiAffinity.${PREFERRED}[0].podAffinityTerm.mismatchLabelKeys`,
        acknowledgeable: false,
      },
    ]);
  });
});

describe('pod-os-valid', () => {
  const POD = 'spec.template.spec';
  const of = (pod: any, securityContext: any = {}, minor = 36) =>
    afterChange(
      podOsValid,
      (s) => {
        Object.assign(s.pod, { securityContext: {} }, pod);
        s.container.securityContext = securityContext;
      },
      minor,
    );
  const paths = (...given: Parameters<typeof of>) => of(...given).map(({ path }) => path);
  const WINDOWS = { os: { name: 'windows' } };

  test('accepts a valid StatefulSet, with or without os.name: linux', () => {
    expect([28, 34, 36].flatMap((minor) => findings(podOsValid, validSet().objects, minor))).toEqual([]);
    expect(
      afterChange(podOsValid, ({ pod }) => {
        pod.os = { name: 'linux' };
      }),
    ).toEqual([]);
  });

  test('reports Linux-only fields in a Windows pod', () => {
    expect(
      paths(
        { ...WINDOWS, hostPID: true, shareProcessNamespace: false, securityContext: { fsGroup: 0 } },
        { runAsUser: 1 },
      ),
    ).toEqual([
      `${POD}.securityContext.fsGroup`,
      `${POD}.containers[0].securityContext.runAsUser`,
      `${POD}.hostPID`,
      `${POD}.shareProcessNamespace`,
    ]);
    expect(of({ ...WINDOWS, securityContext: { fsGroup: 0 } }, {}, 28)).toMatchObject([{ acknowledgeable: true }]);
    expect(
      paths(
        { ...WINDOWS, hostPID: false, securityContext: { sysctls: [], runAsNonRoot: true } },
        { runAsNonRoot: true },
      ),
    ).toEqual([]);
  });

  test('suggests removing hostPID or os.name when a Windows pod sets hostPID', () => {
    expect(of({ ...WINDOWS, hostPID: true })).toMatchObject([{ fix: 'remove hostPID or os.name' }]);
  });

  test('accepts hostUsers in a Windows pod before Kubernetes 1.33, which drops the field', () => {
    expect([paths({ ...WINDOWS, hostUsers: false }, {}, 32), paths({ ...WINDOWS, hostUsers: false }, {}, 33)]).toEqual([
      [],
      [`${POD}.hostUsers`],
    ]);
  });

  test('reports windowsOptions in a Linux pod, and an unknown os.name', () => {
    expect(paths({ os: { name: 'linux' }, securityContext: { windowsOptions: {} } })).toEqual([
      `${POD}.securityContext.windowsOptions`,
    ]);
    expect(paths({ os: { name: 'plan9' } })).toEqual([`${POD}.os.name`]);
  });

  test('reports hostProcess without hostNetwork, on only some containers, or with different values for pod and container', () => {
    const options = (hostProcess: boolean) => ({ windowsOptions: { hostProcess } });
    expect(paths({ securityContext: options(true) })).toEqual([`${POD}.hostNetwork`]);
    expect(paths({ securityContext: options(true), hostNetwork: true })).toEqual([]);
    expect(paths({ hostNetwork: true, initContainers: [{ name: 'i' }] }, options(true))).toEqual([
      `${POD}.securityContext`,
    ]);
    expect(paths({ securityContext: options(true), hostNetwork: true }, options(false))).toContain(
      `${POD}.containers[0].securityContext.windowsOptions.hostProcess`,
    );
  });

  test.each(['', 'a\\b\\c', 'a\\', '..', 'a/b', 'a:b\\c'])(
    'reports the invalid Windows runAsUserName %p',
    (runAsUserName) => {
      expect(paths({}, { windowsOptions: { runAsUserName } })).toEqual([
        `${POD}.containers[0].securityContext.windowsOptions.runAsUserName`,
      ]);
    },
  );

  test.each(['ContainerUser', 'NT AUTHORITY\\SYSTEM', 'example.org\\db'])(
    'accepts the Windows runAsUserName %p',
    (runAsUserName) => {
      expect(paths({}, { windowsOptions: { runAsUserName } })).toEqual([]);
    },
  );
});

describe('pod-security-ids', () => {
  const paths = (security: any) =>
    afterChange(podSecurityIds, ({ pod }) => {
      pod.securityContext = security;
    }).map(({ path }) => path.replace('spec.template.spec.securityContext.', ''));

  test('accepts user and group IDs from 0 to 2147483647', () => {
    expect(findings(podSecurityIds, validSet().objects)).toEqual([]);
    expect(paths({ runAsUser: 0, runAsGroup: 2147483647, fsGroup: 0, supplementalGroups: [0, 2147483647] })).toEqual(
      [],
    );
  });

  test('reports negative user and group IDs', () => {
    expect(paths({ runAsUser: -1, runAsGroup: -1, fsGroup: -1, supplementalGroups: [1, -5] })).toEqual([
      'runAsUser',
      'runAsGroup',
      'fsGroup',
      'supplementalGroups[1]',
    ]);
    const [finding] = afterChange(podSecurityIds, ({ pod }) => {
      pod.securityContext.supplementalGroups = [-5];
    });
    expect(finding).toMatchObject({ ruleId: 'pod-security-ids', severity: 'error', acknowledgeable: true });
    expect(finding.message).toBe(
      'supplementalGroups is -5; an id must be from 0 to 2147483647, so the pod cannot be created',
    );
  });

  test('reports invalid entries in supplementalGroups, and leaves a runAsUser or runAsGroup that is not an integer to another rule', () => {
    expect(paths({ supplementalGroups: ['5', 1.5, 2147483648] })).toEqual([
      'supplementalGroups[0]',
      'supplementalGroups[1]',
      'supplementalGroups[2]',
    ]);
    expect(paths({ runAsUser: '5', runAsGroup: 1.5 })).toEqual([]);
  });

  test('reports an ID above 2147483647, and accepts null in supplementalGroups, which is read as 0', () => {
    expect(paths({ fsGroup: 2147483648, runAsUser: 1e15 })).toEqual(['fsGroup', 'runAsUser']);
    expect(paths({ supplementalGroups: [null] })).toEqual([]);
  });

  test('reports a negative ID in the securityContext of a container or an init container', () => {
    const found = afterChange(podSecurityIds, ({ container, pod }) => {
      container.securityContext.runAsUser = -1;
      pod.initContainers = [{ name: 'i', securityContext: { runAsGroup: -2 } }];
    });
    expect(found.map(({ path }) => path)).toEqual([
      'spec.template.spec.containers[0].securityContext.runAsUser',
      'spec.template.spec.initContainers[0].securityContext.runAsGroup',
    ]);
  });

  test('does not let the user acknowledge a negative runAsUser from Kubernetes 1.34 on, where the API server rejects the StatefulSet', () => {
    const rejected = (minor: number) =>
      !afterChange(
        podSecurityIds,
        ({ pod }) => {
          pod.securityContext.runAsUser = -1;
        },
        minor,
      )[0].acknowledgeable;
    expect([28, 33, 34, 36].map(rejected)).toEqual([false, false, true, true]);
  });
});

describe('restart-policy-always', () => {
  test('reports restartPolicy: OnFailure and activeDeadlineSeconds, which the API server rejects in a StatefulSet', () => {
    expect(
      afterChange(restartPolicyAlways, ({ pod }) => {
        pod.restartPolicy = 'OnFailure';
        pod.activeDeadlineSeconds = 60;
      }),
    ).toMatchObject([
      { path: 'spec.template.spec.restartPolicy', acknowledgeable: false },
      { path: 'spec.template.spec.activeDeadlineSeconds', acknowledgeable: false },
    ]);
  });

  test('accepts a restartPolicy that is Always or empty, and ignores that of an init container', () => {
    expect(
      afterChange(restartPolicyAlways, ({ pod }) => {
        pod.restartPolicy = 'Always';
        pod.activeDeadlineSeconds = null;
      }),
    ).toEqual([]);
    expect(
      afterChange(restartPolicyAlways, ({ pod }) => {
        pod.restartPolicy = '';
        pod.initContainers = [{ name: 'i', restartPolicy: 'OnFailure' }];
      }),
    ).toEqual([]);
  });
});

describe('spread-valid', () => {
  const HOST = { maxSkew: 1, topologyKey: 'kubernetes.io/hostname', whenUnsatisfiable: 'ScheduleAnyway' };
  const spread = (...constraints: any[]) =>
    afterChange(spreadValid, ({ pod }) => {
      pod.topologySpreadConstraints = constraints.map((c) => ({ ...HOST, ...c }));
    }).map(({ path, message }) => [path.replace('spec.template.spec.topologySpreadConstraints', ''), message]);

  test('accepts two constraints that share a topologyKey but differ in whenUnsatisfiable, and minDomains with DoNotSchedule', () => {
    expect(findings(spreadValid, validSet().objects)).toEqual([]);
    expect(
      spread(
        {},
        { whenUnsatisfiable: 'DoNotSchedule', minDomains: 2 },
        { topologyKey: 'zone', nodeTaintsPolicy: 'Honor' },
      ),
    ).toEqual([]);
  });

  test.each([
    [{ topologyKey: '' }, '[0].topologyKey', 'topologyKey is empty; the pod cannot be created'],
    [{ maxSkew: 0 }, '[0].maxSkew', 'maxSkew is 0, not a whole number of 1 or more; the pod cannot be created'],
    [{ maxSkew: undefined }, '[0].maxSkew', 'maxSkew is not set; the pod cannot be created'],
    [{ maxSkew: 1.5 }, '[0].maxSkew', 'maxSkew is 1.5, not a whole number of 1 or more; the pod cannot be created'],
    [
      { whenUnsatisfiable: 'Maybe' },
      '[0].whenUnsatisfiable',
      'whenUnsatisfiable is "Maybe"; the pod cannot be created',
    ],
    [
      { minDomains: 2 },
      '[0].minDomains',
      'minDomains is set together with whenUnsatisfiable "ScheduleAnyway"; the pod cannot be created',
    ],
    [
      { minDomains: 0, whenUnsatisfiable: 'DoNotSchedule' },
      '[0].minDomains',
      'minDomains is 0, not a whole number of 1 or more; the pod cannot be created',
    ],
    [
      { nodeAffinityPolicy: 'honor' },
      '[0].nodeAffinityPolicy',
      'nodeAffinityPolicy is "honor"; the pod cannot be created',
    ],
  ])('reports a topology spread constraint with %j', (constraint, path, message) => {
    expect(spread(constraint)).toEqual([[path, message]]);
  });

  test('reports the second of two constraints with the same topologyKey and whenUnsatisfiable', () => {
    expect(spread({}, { maxSkew: 2 })).toEqual([
      [
        '[1]',
        'a constraint with topologyKey "kubernetes.io/hostname" and whenUnsatisfiable "ScheduleAnyway" is listed twice; the pod cannot be created',
      ],
    ]);
  });

  test('cannot be acknowledged from Kubernetes 1.34 on, where the API server rejects a StatefulSet with an invalid constraint', () => {
    const rejected = (minor: number) =>
      !afterChange(
        spreadValid,
        ({ pod }) => {
          pod.topologySpreadConstraints[0].maxSkew = 0;
        },
        minor,
      )[0].acknowledgeable;
    expect([28, 34].map(rejected)).toEqual([false, true]);
  });

  test('reports matchLabelKeys without a labelSelector, and keys that the labelSelector has as well', () => {
    const keys = (constraint: any, minor: number) =>
      afterChange(
        spreadValid,
        ({ pod }) => {
          pod.topologySpreadConstraints = [{ ...HOST, ...constraint }];
        },
        minor,
      );
    expect(keys({ matchLabelKeys: ['app'] }, 36)).toMatchObject([
      { path: 'spec.template.spec.topologySpreadConstraints[0].matchLabelKeys', acknowledgeable: false },
    ]);
    expect(keys({ matchLabelKeys: ['app'], labelSelector: { matchLabels: { app: 'web' } } }, 36)).toMatchObject([
      { acknowledgeable: true },
    ]);
    expect(keys({ matchLabelKeys: ['app'], labelSelector: {} }, 36)).toEqual([]);
  });
});

describe('template-hostname-override', () => {
  test('accepts a pod template without hostnameOverride', () => {
    expect(findings(templateHostnameOverride, validSet().objects, 36)).toEqual([]);
    expect(
      afterChange(
        templateHostnameOverride,
        ({ pod }) => {
          pod.hostnameOverride = null;
          pod.hostname = 'db';
        },
        36,
      ),
    ).toEqual([]);
  });

  const override = (minor: number) =>
    afterChange(
      templateHostnameOverride,
      ({ pod }) => {
        pod.hostnameOverride = 'db';
      },
      minor,
    );

  test('reports hostnameOverride from Kubernetes 1.35 on, where every pod gets that host name', () => {
    const [finding, ...others] = override(35);
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'template-hostname-override',
      ...UNPROVEN,
      path: 'spec.template.spec.hostnameOverride',
      acknowledgeable: true,
    });
    expect(finding.message).toBe(
      'hostnameOverride is "db"; every pod gets this same host name, without a domain, so no pod can find its ordinal in it',
    );
  });

  test('only warns of hostnameOverride before Kubernetes 1.35, because it takes effect after an upgrade', () => {
    expect(override(34)).toMatchObject([{ severity: 'warning' }]);
  });

  test('does not let the user acknowledge a hostnameOverride that is invalid, or is combined with setHostnameAsFQDN or hostNetwork', () => {
    const refused = (fields: any) =>
      afterChange(templateHostnameOverride, ({ pod }) => Object.assign(pod, { hostnameOverride: 'db' }, fields), 36)[0]
        .acknowledgeable === false;
    expect(
      [
        { setHostnameAsFQDN: true },
        { hostNetwork: true },
        { hostnameOverride: 'Db' },
        { hostnameOverride: 'a'.repeat(65) },
      ].map(refused),
    ).toEqual([true, true, true, true]);
    expect(refused({ setHostnameAsFQDN: false })).toBe(false);
  });
});

describe('template-labels-valid', () => {
  test.each([
    ['-app', 'x'],
    ['a/b/c', 'x'],
    ['Example.com/app', 'x'],
    ['', 'x'],
    ['a'.repeat(64), 'x'],
    ['app', 'b c'],
    ['app', 'v'.repeat(64)],
    ['app', '-x'],
    ['app', 5],
    ['app', true],
  ])('reports the invalid label %s: %p on a StatefulSet', (key, value) => {
    expect(
      afterChange(templateLabelsValid, ({ set }) => {
        set.metadata.labels = { [key]: value };
      }),
    ).toMatchObject([{ acknowledgeable: false }]);
  });

  test('reports a pod template label whose value is a number', () => {
    expect(
      afterChange(templateLabelsValid, ({ set }) => {
        set.spec.template.metadata.labels = { app: 'web', version: 1 };
      }),
    ).toMatchObject([{ path: 'spec.template.metadata.labels.version', acknowledgeable: false }]);
  });

  test('accepts empty values, values of 63 characters and prefixed keys, and ignores labels that are not a map', () => {
    expect(
      afterChange(templateLabelsValid, ({ set }) => {
        set.metadata.labels = { 'a': '', 'b': 'v'.repeat(63), 'app.kubernetes.io/name': 'A_b.c-d', 'c': null };
        set.spec.template.metadata.labels = ['x'];
      }),
    ).toEqual([]);
  });
});

describe('template-node-name', () => {
  test('reports nodeName in the pod template', () => {
    expect(
      afterChange(templateNodeName, ({ pod }) => {
        pod.nodeName = 'node-1';
      }),
    ).toMatchObject([{ ...UNPROVEN, path: 'spec.template.spec.nodeName' }]);
  });

  test('reports scheduling gates beside nodeName as an error, because the API server rejects such a pod', () => {
    const withGates = (nodeName: string, schedulingGates: object[]) =>
      afterChange(templateNodeName, ({ pod }) => Object.assign(pod, { nodeName, schedulingGates })).filter(
        ({ path }) => path === 'spec.template.spec.schedulingGates',
      );
    expect(withGates('node-1', [{ name: 'example.org/a' }])).toMatchObject([
      { severity: 'error', message: 'schedulingGates is set together with nodeName; the pod cannot be created' },
    ]);
    expect([withGates('', [{ name: 'example.org/a' }]), withGates('node-1', [])]).toEqual([[], []]);
  });

  test('leaves repeated scheduling gates beside nodeName to field-values, whose error cannot be acknowledged', () => {
    const schedulingGates = [{ name: 'a' }, { name: 'a' }];
    const found = allAfterChange(({ pod }) => Object.assign(pod, { nodeName: 'node-1', schedulingGates }), 37);
    expect(found.filter(({ path }) => path === 'spec.template.spec.schedulingGates')).toMatchObject([
      { ruleId: 'field-values', acknowledgeable: false },
    ]);
  });

  test('accepts an empty nodeName and a nodeSelector', () => {
    expect(
      afterChange(templateNodeName, ({ pod }) => {
        pod.nodeName = '';
        pod.nodeSelector = { 'kubernetes.io/hostname': 'node-1' };
      }),
    ).toEqual([]);
  });

  test('cannot be acknowledged for an invalid node name from Kubernetes 1.34 on, where the API server rejects the StatefulSet', () => {
    const named = (nodeName: string, minor: number) =>
      afterChange(
        templateNodeName,
        ({ pod }) => {
          pod.nodeName = nodeName;
        },
        minor,
      ).map(({ acknowledgeable }) => acknowledgeable);
    expect([named('Node_0', 33), named('Node_0', 34), named('node-0', 34)]).toEqual([[true], [false], [true]]);
  });
});

describe('template-pod-valid', () => {
  const pod = (fields: any, minor = 28) =>
    afterChange(
      templatePodValid,
      (s) => {
        Object.assign(s.pod, fields);
      },
      minor,
    );

  test('accepts a pod spec whose fields have valid values', () => {
    expect(findings(templatePodValid, validSet().objects)).toEqual([]);
    expect(
      pod({
        nodeSelector: { 'example.com/disk': 'ssd', 'empty': '' },
        priorityClassName: 'system-node-critical',
        runtimeClassName: 'kata.v2',
        serviceAccountName: 'web.a',
        schedulerName: 'default-scheduler',
        dnsPolicy: 'None',
        dnsConfig: { nameservers: ['10.0.0.10'] },
        ephemeralContainers: [],
        tolerations: [{ operator: 'Exists' }, { key: 'a', value: 'b', effect: 'NoExecute' }],
        securityContext: {
          fsGroupChangePolicy: 'Always',
          seccompProfile: { type: 'Localhost', localhostProfile: 'x.json' },
        },
        initContainers: [{ name: 'i', imagePullPolicy: '', terminationMessagePolicy: 'FallbackToLogsOnError' }],
      }),
    ).toEqual([]);
  });

  test.each([
    [
      { nodeSelector: { 'bad key!': 'x' } },
      'nodeSelector["bad key!"]',
      'nodeSelector: label key "bad key!" is not a qualified name',
    ],
    [
      { nodeSelector: { disk: 'x y' } },
      'nodeSelector.disk',
      'nodeSelector: label disk has the value "x y", which is not a valid label value',
    ],
    [{ priorityClassName: 'Bad Name' }, 'priorityClassName', 'priorityClassName "Bad Name" is not a valid object name'],
    [{ runtimeClassName: 'A_B' }, 'runtimeClassName', 'runtimeClassName "A_B" is not a valid object name'],
    [{ serviceAccount: 'Bad_Name' }, 'serviceAccount', 'serviceAccount "Bad_Name" is not a valid object name'],
    [
      { serviceAccountName: 'Bad_Name' },
      'serviceAccountName',
      'serviceAccountName "Bad_Name" is not a valid object name',
    ],
    [{ dnsPolicy: 'clusterFirst' }, 'dnsPolicy', 'dnsPolicy is "clusterFirst"'],
    [{ tolerations: [{ key: 'a', operator: 'Is' }] }, 'tolerations[0].operator', 'operator of a toleration is "Is"'],
    [
      { tolerations: [{ key: 'a', operator: 'Exists', value: 'b' }] },
      'tolerations[0].value',
      'a toleration with operator Exists has the value "b"',
    ],
    [{ tolerations: [{ key: 'a', effect: 'No' }] }, 'tolerations[0].effect', 'effect of a toleration is "No"'],
    [
      { securityContext: { fsGroupChangePolicy: 'x' } },
      'securityContext.fsGroupChangePolicy',
      'fsGroupChangePolicy is "x"',
    ],
    [
      { securityContext: { seccompProfile: { type: 'x' } } },
      'securityContext.seccompProfile.type',
      'type of the seccomp profile is "x"',
    ],
    [
      { securityContext: { seccompProfile: { type: 'Localhost' } } },
      'securityContext.seccompProfile.localhostProfile',
      'a seccomp profile of type Localhost names no file',
    ],
    [
      { securityContext: { seccompProfile: { type: 'Localhost', localhostProfile: '../x' } } },
      'securityContext.seccompProfile.localhostProfile',
      'localhostProfile is "../x"',
    ],
    [
      { securityContext: { seccompProfile: { type: 'Localhost', localhostProfile: 'a/../x' } } },
      'securityContext.seccompProfile.localhostProfile',
      'localhostProfile is "a/../x"',
    ],
    [
      {
        containers: [
          {
            name: 'c',
            image: 'x:1',
            securityContext: { seccompProfile: { type: 'Localhost', localhostProfile: '/x' } },
          },
        ],
      },
      'containers[0].securityContext.seccompProfile.localhostProfile',
      'localhostProfile is "/x"',
    ],
    [
      { securityContext: { seccompProfile: { type: 'RuntimeDefault', localhostProfile: 'x' } } },
      'securityContext.seccompProfile.localhostProfile',
      'localhostProfile is set together with type RuntimeDefault',
    ],
    [{ dnsPolicy: 'None' }, 'dnsConfig.nameservers', 'dnsPolicy is None and dnsConfig lists no nameservers'],
    [
      { dnsPolicy: 'None', dnsConfig: { nameservers: [], searches: ['a.b'] } },
      'dnsConfig.nameservers',
      'dnsPolicy is None and dnsConfig lists no nameservers',
    ],
    [
      { ephemeralContainers: [{ name: 'debug', image: 'x:1' }] },
      'ephemeralContainers',
      'ephemeralContainers are set in a pod template',
    ],
  ])('reports the invalid pod spec %j', (fields, path, message) => {
    expect(pod(fields)).toMatchObject([
      {
        severity: 'error',
        path: `spec.template.spec.${path}`,
        message: `${message}; the pod cannot be created`,
        acknowledgeable: true,
      },
    ]);
    expect(pod(fields, 34)).toMatchObject([{ acknowledgeable: false }]);
  });

  test('reports an invalid imagePullPolicy and an invalid terminationMessagePolicy', () => {
    expect(
      afterChange(templatePodValid, ({ container }) => {
        Object.assign(container, { imagePullPolicy: 'Always ', terminationMessagePolicy: 'file' });
      }).map(({ path }) => path),
    ).toEqual([
      'spec.template.spec.containers[0].imagePullPolicy',
      'spec.template.spec.containers[0].terminationMessagePolicy',
    ]);
  });

  test('only warns of a malformed schedulerName, because the API server does not validate it', () => {
    for (const minor of [28, 36]) {
      expect(pod({ schedulerName: 'Bad Name!' }, minor)).toMatchObject([
        { severity: 'warning', path: 'spec.template.spec.schedulerName', acknowledgeable: true },
      ]);
    }
  });
});
