import {
  pdbApiVersion,
  pdbOneField,
  pdbUnhealthyPolicyValue,
  pdbValueFormat,
} from '../../../src/rules/constraints/budget';
import { annotationKeysValid, selectorValid } from '../../../src/rules/constraints/labels';
import {
  maxUnavailableValid,
  minReadySecondsNonnegative,
  ordinalsNonnegative,
  podManagementPolicyValid,
  revisionHistoryNonnegative,
  stsNameDnsLabel,
  stsNameMax52,
  updateStrategyValid,
} from '../../../src/rules/constraints/stateful-set';
import { pdbSelectorMatches } from '../../../src/rules/disruption/pdb-selector-matches';
import { selectorMatchesTemplate } from '../../../src/rules/identity/selector-matches-template';
import { afterChange, findings, validSet, ValidSet } from '../harness';

describe('annotation-keys-valid', () => {
  test.each(['a b', 'a/b/c', '', '/a', 'x/', 'a'.repeat(64)])(
    'reports the invalid annotation key %p on a StatefulSet',
    (key) => {
      expect(
        afterChange(annotationKeysValid, ({ set }) => {
          set.metadata.annotations = { [key]: 'x' };
        }),
      ).toMatchObject([{ acknowledgeable: false }]);
    },
  );

  test('reports a pod template annotation whose value is not a string', () => {
    expect(
      afterChange(annotationKeysValid, ({ set }) => {
        set.spec.template.metadata.annotations = { 'prometheus.io/port': 9090, 'prometheus.io/scrape': 'true' };
      }),
    ).toMatchObject([{ path: 'spec.template.metadata.annotations["prometheus.io/port"]', acknowledgeable: false }]);
  });

  test('accepts upper case in a key prefix and any string as a value, and ignores metadata that is not a map', () => {
    expect(
      afterChange(annotationKeysValid, ({ set }) => {
        set.metadata.annotations = { 'Example.com/Note': '{"a": 1}\n' };
        set.spec.template.metadata = 'x';
      }),
    ).toEqual([]);
  });

  test.each([
    [
      'the StatefulSet',
      ({ set }: ValidSet, annotations: object) => {
        set.metadata.annotations = annotations;
      },
      'metadata.annotations',
    ],
    [
      'the pod template',
      ({ set }: ValidSet, annotations: object) => {
        set.spec.template.metadata.annotations = annotations;
      },
      'spec.template.metadata.annotations',
    ],
  ])('reports annotations of %s whose keys and values total more than 262144 bytes', (_, write, path) => {
    const reported = (annotations: object) => afterChange(annotationKeysValid, (s) => write(s, annotations));
    expect(reported({ a: 'x'.repeat(262142), b: '' })).toEqual([]);
    expect(reported({ a: 'x'.repeat(131070), b: 'x'.repeat(131073) })).toMatchObject([
      {
        path,
        acknowledgeable: false,
        message: 'the annotations have more than 262144 bytes in total; the API server rejects the StatefulSet',
      },
    ]);
    // Bytes count, and not letters.
    expect(reported({ a: '\u00e9'.repeat(131071) })).toEqual([]);
    expect(reported({ a: '\u00e9'.repeat(131072) })).toHaveLength(1);
  });
});

describe('max-unavailable-valid', () => {
  const given = (maxUnavailable: any, type = 'RollingUpdate') =>
    afterChange(maxUnavailableValid, ({ set }) => {
      set.spec.updateStrategy = { type, rollingUpdate: { maxUnavailable } };
    });

  test('accepts integers from 1 upwards and percentages from 1% to 100%', () => {
    expect(findings(maxUnavailableValid, validSet().objects)).toEqual([]);
    expect([1, 3, '1%', '100%', null].flatMap((value) => given(value))).toEqual([]);
  });

  test.each([0, -1, '0%', '150%', '1'])(
    'reports maxUnavailable: %j, which the API server rejects or drops depending on a feature gate',
    (value) => {
      expect(given(value)).toMatchObject([
        { severity: 'error', path: 'spec.updateStrategy.rollingUpdate.maxUnavailable', acknowledgeable: true },
      ]);
    },
  );

  test('says that a feature gate decides whether maxUnavailable: 0 is rejected or dropped, and suggests OnDelete instead', () => {
    const [{ message, fix }] = given(0);
    expect(message).toBe(
      'maxUnavailable is 0; the API server rejects the StatefulSet if the feature gate MaxUnavailableStatefulSet is on, and otherwise drops the field',
    );
    expect(fix).toContain('type: OnDelete');
  });

  test('leaves maxUnavailable under the OnDelete strategy to update-strategy-valid', () => {
    expect(given(0, 'OnDelete')).toEqual([]);
  });

  test('says that the API server rejects maxUnavailable: 0 from Kubernetes 1.37 on, whatever the feature gates', () => {
    const at = (minor: number) =>
      afterChange(
        maxUnavailableValid,
        ({ set }) => {
          set.spec.updateStrategy = { type: 'RollingUpdate', rollingUpdate: { maxUnavailable: 0 } };
        },
        minor,
      );
    expect([36, 37].map((minor) => at(minor)[0].acknowledgeable)).toEqual([true, false]);
    expect(at(37)[0].message).toBe('maxUnavailable is 0; the API server rejects the StatefulSet');
  });
});

describe('min-ready-seconds-nonnegative', () => {
  test('reports a negative minReadySeconds, which the API server rejects', () => {
    const [finding, ...others] = afterChange(minReadySecondsNonnegative, ({ set }) => {
      set.spec.minReadySeconds = -1;
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({ severity: 'error', path: 'spec.minReadySeconds', acknowledgeable: false });
    expect(finding.message).toBe('minReadySeconds is -1; the API server rejects a negative number');
  });

  test('accepts a minReadySeconds of 0, 10 or null', () => {
    for (const seconds of [0, 10, null]) {
      expect(
        afterChange(minReadySecondsNonnegative, ({ set }) => {
          set.spec.minReadySeconds = seconds;
        }),
      ).toEqual([]);
    }
  });
});

describe('ordinals-nonnegative', () => {
  test('accepts replicas and ordinals.start that are zero or omitted', () => {
    expect(findings(ordinalsNonnegative, validSet().objects)).toEqual([]);
    expect(
      afterChange(ordinalsNonnegative, ({ set }) => {
        set.spec.replicas = 0;
        set.spec.ordinals = { start: 0 };
      }),
    ).toEqual([]);
    expect(
      afterChange(ordinalsNonnegative, ({ set }) => {
        delete set.spec.replicas;
      }),
    ).toEqual([]);
  });

  test('reports negative replicas, which the API server rejects', () => {
    const [finding, ...others] = afterChange(ordinalsNonnegative, ({ set }) => {
      set.spec.replicas = -1;
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'ordinals-nonnegative',
      severity: 'error',
      path: 'spec.replicas',
      acknowledgeable: false,
    });
    expect(finding.message).toBe('replicas is -1; the API server rejects a negative number');
  });

  test('reports a negative ordinals.start', () => {
    expect(
      afterChange(ordinalsNonnegative, ({ set }) => {
        set.spec.ordinals = { start: -1 };
      }),
    ).toMatchObject([{ path: 'spec.ordinals.start', fix: 'set ordinals.start to 0 or more' }]);
  });

  test('ignores replicas and ordinals of the wrong type', () => {
    expect(
      afterChange(ordinalsNonnegative, ({ set }) => {
        set.spec.replicas = '-1';
        set.spec.ordinals = [-1];
      }),
    ).toEqual([]);
  });
});

describe('pdb-api-version', () => {
  const version = (apiVersion: any) =>
    afterChange(pdbApiVersion, ({ budget }) => {
      budget.apiVersion = apiVersion;
    });

  test('reports policy/v1beta1, which no supported API server knows', () => {
    const [finding, ...others] = version('policy/v1beta1');
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      severity: 'error',
      kind: 'PodDisruptionBudget',
      path: 'apiVersion',
      acknowledgeable: false,
    });
    expect(finding.message).toContain(
      'apiVersion is "policy/v1beta1"; Kubernetes 1.25 and later serve PodDisruptionBudgets only as policy/v1',
    );
  });

  test('reports an apiVersion that is missing, has no group or is not a string', () => {
    for (const given of [undefined, null, 'v1', 7, {}]) expect(version(given)).toHaveLength(1);
  });

  test('ignores a PodDisruptionBudget kind from another API group', () => {
    expect(version('example.com/v1alpha1')).toEqual([]);
  });
});

describe('pdb-one-field', () => {
  const fields = (given: any) =>
    afterChange(pdbOneField, ({ budget }) => {
      Object.assign(budget.spec, given);
    });

  test('reports a PodDisruptionBudget with both minAvailable and maxUnavailable, which the API server rejects', () => {
    const [finding, ...others] = fields({ minAvailable: 0 });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      severity: 'error',
      kind: 'PodDisruptionBudget',
      path: 'spec',
      acknowledgeable: false,
    });
    expect(finding.message).toBe(
      'minAvailable is 0 and maxUnavailable is 1; the API server rejects a PodDisruptionBudget with both',
    );
  });

  test('accepts minAvailable or maxUnavailable when the other is null', () => {
    expect(fields({ minAvailable: null })).toEqual([]);
    expect(fields({ minAvailable: 2, maxUnavailable: null })).toEqual([]);
  });
});

describe('pdb-unhealthy-policy-value', () => {
  const policy = (unhealthyPodEvictionPolicy: any) =>
    afterChange(pdbUnhealthyPolicyValue, ({ budget }) => {
      Object.assign(budget.spec, { unhealthyPodEvictionPolicy });
    });

  test('reports an unknown unhealthyPodEvictionPolicy, which the API server rejects', () => {
    const [finding, ...others] = policy('Always');
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      severity: 'error',
      kind: 'PodDisruptionBudget',
      path: 'spec.unhealthyPodEvictionPolicy',
      acknowledgeable: false,
    });
    expect(finding.message).toBe(
      'unhealthyPodEvictionPolicy is "Always"; the API server accepts only IfHealthyBudget and AlwaysAllow',
    );
  });

  test('reports an unhealthyPodEvictionPolicy that is not a string', () => {
    for (const given of [1, {}, ['AlwaysAllow']]) expect(policy(given)).toHaveLength(1);
  });

  test('accepts IfHealthyBudget, AlwaysAllow, null and a missing field', () => {
    for (const given of ['IfHealthyBudget', 'AlwaysAllow', null, undefined]) expect(policy(given)).toEqual([]);
  });
});

describe('pdb-value-format', () => {
  const value = (maxUnavailable: any) =>
    afterChange(pdbValueFormat, ({ budget }) => {
      budget.spec.maxUnavailable = maxUnavailable;
    });

  test('reports a percentage above 100%, which the API server rejects', () => {
    const [finding, ...others] = value('101%');
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      severity: 'error',
      kind: 'PodDisruptionBudget',
      path: 'spec.maxUnavailable',
      acknowledgeable: false,
    });
    expect(finding.message).toBe(
      'maxUnavailable is "101%", which is neither a non-negative integer nor a percentage from 0% to 100%; the API server rejects it',
    );
    expect(finding.fix).toBe('write an integer without quotes, for example maxUnavailable: 1');
  });

  test('reports a maxUnavailable that is a quoted number, negative, fractional or of the wrong type', () => {
    for (const given of ['1', -1, 1.5, '1.5%', '', true, [], {}]) expect(value(given)).toHaveLength(1);
  });

  test('reports an invalid minAvailable at the path spec.minAvailable', () => {
    expect(
      afterChange(pdbValueFormat, ({ budget }) => {
        budget.spec = { selector: budget.spec.selector, minAvailable: '50' };
      }),
    ).toMatchObject([{ path: 'spec.minAvailable' }]);
  });

  test('accepts integers, percentages and null', () => {
    for (const given of [0, 1, 99, '0%', '100%', null]) expect(value(given)).toEqual([]);
  });
});

describe('pod-management-policy-valid', () => {
  test('accepts a podManagementPolicy that is OrderedReady, Parallel, empty or missing', () => {
    for (const policy of [undefined, null, '', 'OrderedReady', 'Parallel']) {
      expect(
        afterChange(podManagementPolicyValid, ({ set }) => {
          set.spec.podManagementPolicy = policy;
        }),
      ).toEqual([]);
    }
  });

  test('reports an unknown podManagementPolicy even if an annotation acknowledges it, because the API server rejects it', () => {
    const [finding, ...others] = afterChange(podManagementPolicyValid, ({ set }) => {
      set.spec.podManagementPolicy = 'Serial';
      set.metadata.annotations = { 'cdk8s-stateful.dev/ignore': 'pod-management-policy-valid: we want it' };
    });
    expect(others.map((f) => f.ruleId)).toEqual(['acknowledgement']);
    expect(finding).toMatchObject({ severity: 'error', path: 'spec.podManagementPolicy', acknowledgeable: false });
    expect(finding.message).toBe(
      'podManagementPolicy is "Serial"; the API server accepts only OrderedReady and Parallel',
    );
  });
});

describe('revision-history-nonnegative', () => {
  test('reports a negative revisionHistoryLimit, which crashes kube-controller-manager 1.28', () => {
    const [finding, ...others] = afterChange(revisionHistoryNonnegative, ({ set }) => {
      set.spec.revisionHistoryLimit = -1;
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({ severity: 'error', path: 'spec.revisionHistoryLimit', acknowledgeable: true });
    expect(finding.message).toContain('crashes the kube-controller-manager of the whole cluster, in 1.28');
  });

  test('reports a negative revisionHistoryLimit on Kubernetes 1.36, where it keeps every revision forever', () => {
    expect(
      afterChange(
        revisionHistoryNonnegative,
        ({ set }) => {
          set.spec.revisionHistoryLimit = -1;
        },
        36,
      ),
    ).toMatchObject([
      {
        message: 'revisionHistoryLimit is -1; every revision is kept forever',
      },
    ]);
  });

  test('accepts a revisionHistoryLimit of 0, 10 or null, and ignores a string', () => {
    for (const limit of [0, 10, null, '-1']) {
      expect(
        afterChange(revisionHistoryNonnegative, ({ set }) => {
          set.spec.revisionHistoryLimit = limit;
        }),
      ).toEqual([]);
    }
  });
});

describe('selector-valid', () => {
  const WRONG = { matchExpressions: [{ key: 'app', operator: 'Equals', values: ['web'] }] };

  test('reports an unknown operator in the selector of a StatefulSet', () => {
    const [finding, ...others] = afterChange(selectorValid, ({ set }) => {
      set.spec.selector = WRONG;
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'selector-valid',
      severity: 'error',
      path: 'spec.selector.matchExpressions[0].operator',
      kind: 'StatefulSet',
      acknowledgeable: false,
    });
    expect(finding.message).toBe(
      'operator "Equals" is not In, NotIn, Exists or DoesNotExist; the API server rejects the StatefulSet',
    );
  });

  test('reports an unknown operator in a PodDisruptionBudget selector, and an invalid label value in a Service selector', () => {
    expect(
      afterChange(selectorValid, ({ budget }) => {
        budget.spec.selector = WRONG;
      }),
    ).toMatchObject([{ kind: 'PodDisruptionBudget', acknowledgeable: false }]);
    expect(
      afterChange(selectorValid, ({ service }) => {
        service.spec.selector.tier = 'a b';
      }),
    ).toMatchObject([{ kind: 'Service', path: 'spec.selector.tier' }]);
  });

  test('reports an invalid selector in a topology spread constraint, which makes the StatefulSet invalid from Kubernetes 1.34 on', () => {
    const spread = (minor: number) =>
      afterChange(
        selectorValid,
        ({ pod }) => {
          pod.topologySpreadConstraints[0].labelSelector = WRONG;
        },
        minor,
      );
    expect(spread(28)).toMatchObject([
      {
        path: 'spec.template.spec.topologySpreadConstraints[0].labelSelector.matchExpressions[0].operator',
        acknowledgeable: true,
      },
    ]);
    expect(spread(34)).toMatchObject([{ acknowledgeable: false }]);
  });

  test('an invalid selector is not reported a second time by selector-matches-template or pdb-selector-matches', () => {
    expect(
      afterChange(selectorMatchesTemplate, ({ set }) => {
        set.spec.selector = WRONG;
      }),
    ).toEqual([]);
    expect(
      afterChange(pdbSelectorMatches, ({ budget }) => {
        budget.spec.selector = WRONG;
      }),
    ).toEqual([]);
  });

  test('reports matchExpressions whose values are not a list, and an expression that is null', () => {
    expect(
      afterChange(selectorValid, ({ set }) => {
        set.spec.selector = { matchExpressions: [{ key: 'app', operator: 'In', values: 5 }, null] };
      }).map(({ path }) => path),
    ).toEqual([
      'spec.selector.matchExpressions[0].values',
      'spec.selector.matchExpressions[1].key',
      'spec.selector.matchExpressions[1].operator',
    ]);
  });
});

describe('sts-name-dns-label', () => {
  test('accepts a name of lower-case letters, digits and inner hyphens, even if it starts with a digit', () => {
    expect(findings(stsNameDnsLabel, validSet().objects)).toEqual([]);
    expect(
      afterChange(stsNameDnsLabel, ({ set }) => {
        set.metadata.name = '0-web-1';
      }),
    ).toEqual([]);
    expect(
      afterChange(stsNameDnsLabel, ({ set }) => {
        set.metadata.name = 'a'.repeat(63);
      }),
    ).toEqual([]);
  });

  test('reports a StatefulSet name with dots, which the API server rejects', () => {
    const [finding, ...others] = afterChange(stsNameDnsLabel, ({ set }) => {
      set.metadata.name = 'we.b';
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'sts-name-dns-label',
      severity: 'error',
      path: 'metadata.name',
      kind: 'StatefulSet',
      acknowledgeable: false,
    });
    expect(finding.message).toBe(
      '"we.b" contains dots, which a DNS label cannot; the API server rejects the StatefulSet, because the name must be usable in the host names of its pods',
    );
  });

  test.each(['Web', 'we_b', '-web', 'web-', 'a'.repeat(64), '', 5, null])(
    'reports the invalid StatefulSet name %j',
    (name) => {
      expect(
        afterChange(stsNameDnsLabel, ({ set }) => {
          set.metadata.name = name;
        }),
      ).toHaveLength(1);
    },
  );

  test('ignores a StatefulSet that uses generateName', () => {
    expect(
      afterChange(stsNameDnsLabel, ({ set }) => {
        set.metadata = { generateName: 'web-', namespace: 'prod' };
      }),
    ).toEqual([]);
  });
});

describe('sts-name-max-52', () => {
  test('a name of 52 characters is accepted', () => {
    expect(
      afterChange(stsNameMax52, ({ set }) => {
        set.metadata.name = 'a'.repeat(52);
      }),
    ).toEqual([]);
    expect(findings(stsNameMax52, validSet().objects)).toEqual([]);
  });

  test('reports a StatefulSet name of 53 characters, which the API server accepts although no pod can be created', () => {
    const [finding, ...others] = afterChange(stsNameMax52, ({ set }) => {
      set.metadata.name = 'a'.repeat(53);
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'sts-name-max-52',
      severity: 'error',
      path: 'metadata.name',
      kind: 'StatefulSet',
      acknowledgeable: true,
    });
    expect(finding.message).toContain('has 53 characters');
    expect(finding.fix).toBe(
      'shorten the name by 1 or more characters before the first apply, because a StatefulSet cannot be renamed',
    );
  });

  test('is silenced by an ignore annotation only if the annotation gives a reason', () => {
    const named = (reason: string) =>
      afterChange(stsNameMax52, ({ set }) => {
        set.metadata.name = 'a'.repeat(53);
        set.metadata.annotations = { 'cdk8s-stateful.dev/ignore': `other: x\nsts-name-max-52:${reason}` };
      });
    expect(named(' runs since 2019')).toEqual([]);
    expect(named('  ')).toHaveLength(1);
  });
});

describe('update-strategy-valid', () => {
  const strategy = (updateStrategy: any) =>
    afterChange(updateStrategyValid, ({ set }) => {
      set.spec.updateStrategy = updateStrategy;
    });

  test('reports an unknown updateStrategy type, which the API server rejects', () => {
    const [finding, ...others] = strategy({ type: 'Rolling', rollingUpdate: { partition: -1 } });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({ severity: 'error', path: 'spec.updateStrategy.type', acknowledgeable: false });
    expect(finding.message).toBe(
      'type is "Rolling", which is neither RollingUpdate nor OnDelete; the API server rejects it',
    );
  });

  test('reports rollingUpdate together with type OnDelete, even if it is empty', () => {
    expect(strategy({ type: 'OnDelete', rollingUpdate: {} })).toMatchObject([
      { path: 'spec.updateStrategy.rollingUpdate' },
    ]);
  });

  test('reports a negative partition', () => {
    expect(strategy({ rollingUpdate: { partition: -1 } })).toMatchObject([
      {
        path: 'spec.updateStrategy.rollingUpdate.partition',
        message: 'partition is -1, which is negative; the API server rejects it',
      },
    ]);
  });

  test('accepts a missing or empty updateStrategy, OnDelete alone and a partition of 0', () => {
    for (const given of [
      undefined,
      null,
      {},
      { type: '' },
      { type: 'OnDelete' },
      { type: 'OnDelete', rollingUpdate: null },
      { rollingUpdate: { partition: 0 } },
    ]) {
      expect(strategy(given)).toEqual([]);
    }
  });
});
