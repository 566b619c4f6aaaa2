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
  test('the valid set is accepted, in every version', () => {
    expect([28, 34, 36].flatMap((minor) => findings(annotationKeysValid, validSet().objects, minor))).toEqual([]);
  });

  test.each(['a b', 'a/b/c', '', '/a', 'x/', 'a'.repeat(64)])(
    'fails the key %p on the set, which every version rejects',
    (key) => {
      expect(
        afterChange(annotationKeysValid, ({ set }) => {
          set.metadata.annotations = { [key]: 'x' };
        }),
      ).toMatchObject([{ acknowledgeable: false }]);
    },
  );

  test('fails a value of the template that is not a string', () => {
    expect(
      afterChange(annotationKeysValid, ({ set }) => {
        set.spec.template.metadata.annotations = { 'prometheus.io/port': 9090, 'prometheus.io/scrape': 'true' };
      }),
    ).toMatchObject([{ path: 'spec.template.metadata.annotations["prometheus.io/port"]', acknowledgeable: false }]);
  });

  test('upper case in a prefix, any text as a value and annotations that are no map are accepted', () => {
    expect(
      afterChange(annotationKeysValid, ({ set }) => {
        set.metadata.annotations = { 'Example.com/Note': '{"a": 1}\n' };
        set.spec.template.metadata = 'x';
      }),
    ).toEqual([]);
  });

  test.each([
    [
      'the set',
      ({ set }: ValidSet, annotations: object) => {
        set.metadata.annotations = annotations;
      },
      'metadata.annotations',
    ],
    [
      'the template',
      ({ set }: ValidSet, annotations: object) => {
        set.spec.template.metadata.annotations = annotations;
      },
      'spec.template.metadata.annotations',
    ],
  ])('fails annotations of %s that have more than 262144 bytes in total, keys and values', (_, write, path) => {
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

  test('the valid set passes, and so do numbers from 1 on and percentages', () => {
    expect(findings(maxUnavailableValid, validSet().objects)).toEqual([]);
    expect([1, 3, '1%', '100%', null].flatMap((value) => given(value))).toEqual([]);
  });

  test.each([0, -1, '0%', '150%', '1'])(
    'fails %j, of which one API server says nothing and another refuses it',
    (value) => {
      expect(given(value)).toMatchObject([
        { severity: 'error', path: 'spec.updateStrategy.rollingUpdate.maxUnavailable', acknowledgeable: true },
      ]);
    },
  );

  test('says what to write instead', () => {
    const [{ message, fix }] = given(0);
    expect(message).toBe(
      'maxUnavailable is 0; the API server rejects the StatefulSet if the feature gate MaxUnavailableStatefulSet is on, and otherwise drops the field',
    );
    expect(fix).toContain('type: OnDelete');
  });

  test('an update that is not rolling is left to the rule about strategies', () => {
    expect(given(0, 'OnDelete')).toEqual([]);
  });

  test('from Kubernetes 1.37 on the API server refuses the set', () => {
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
  test('the valid set passes', () => {
    expect(findings(minReadySecondsNonnegative, validSet().objects)).toEqual([]);
  });

  test('fails a negative number, which the API server refuses', () => {
    const [finding, ...others] = afterChange(minReadySecondsNonnegative, ({ set }) => {
      set.spec.minReadySeconds = -1;
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({ severity: 'error', path: 'spec.minReadySeconds', acknowledgeable: false });
    expect(finding.message).toBe('minReadySeconds is -1; the API server rejects a negative number');
  });

  test('0 and 10 pass', () => {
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
  test('numbers from zero on pass, and so do omitted ones', () => {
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

  test('fails negative replicas, which the API server refuses', () => {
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

  test('fails a negative first ordinal', () => {
    expect(
      afterChange(ordinalsNonnegative, ({ set }) => {
        set.spec.ordinals = { start: -1 };
      }),
    ).toMatchObject([{ path: 'spec.ordinals.start', fix: 'set ordinals.start to 0 or more' }]);
  });

  test('what is no number is not judged', () => {
    expect(
      afterChange(ordinalsNonnegative, ({ set }) => {
        set.spec.replicas = '-1';
        set.spec.ordinals = [-1];
      }),
    ).toEqual([]);
  });
});

describe('pdb-api-version', () => {
  test('the valid set passes', () => {
    expect(findings(pdbApiVersion, validSet().objects)).toEqual([]);
  });

  const version = (apiVersion: any) =>
    afterChange(pdbApiVersion, ({ budget }) => {
      budget.apiVersion = apiVersion;
    });

  test('fails policy/v1beta1, which no supported API server knows', () => {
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

  test('fails a missing version, a version without a group and junk', () => {
    for (const given of [undefined, null, 'v1', 7, {}]) expect(version(given)).toHaveLength(1);
  });

  test('a kind of the same name in another API group passes', () => {
    expect(version('example.com/v1alpha1')).toEqual([]);
  });
});

describe('pdb-one-field', () => {
  test('the valid set passes', () => {
    expect(findings(pdbOneField, validSet().objects)).toEqual([]);
  });

  const fields = (given: any) =>
    afterChange(pdbOneField, ({ budget }) => {
      Object.assign(budget.spec, given);
    });

  test('fails a budget with both fields, which the API server refuses', () => {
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

  test('one field beside null passes', () => {
    expect(fields({ minAvailable: null })).toEqual([]);
    expect(fields({ minAvailable: 2, maxUnavailable: null })).toEqual([]);
  });
});

describe('pdb-unhealthy-policy-value', () => {
  test('the valid set passes', () => {
    expect(findings(pdbUnhealthyPolicyValue, validSet().objects)).toEqual([]);
  });

  const policy = (unhealthyPodEvictionPolicy: any) =>
    afterChange(pdbUnhealthyPolicyValue, ({ budget }) => {
      Object.assign(budget.spec, { unhealthyPodEvictionPolicy });
    });

  test('fails a policy that does not exist, which the API server refuses', () => {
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

  test('fails junk', () => {
    for (const given of [1, {}, ['AlwaysAllow']]) expect(policy(given)).toHaveLength(1);
  });

  test('both policies, null and a missing field pass', () => {
    for (const given of ['IfHealthyBudget', 'AlwaysAllow', null, undefined]) expect(policy(given)).toEqual([]);
  });
});

describe('pdb-value-format', () => {
  test('the valid set passes', () => {
    expect(findings(pdbValueFormat, validSet().objects)).toEqual([]);
  });

  const value = (maxUnavailable: any) =>
    afterChange(pdbValueFormat, ({ budget }) => {
      budget.spec.maxUnavailable = maxUnavailable;
    });

  test('fails a percentage above 100%, which the API server refuses', () => {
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

  test('fails a number in quotes, a negative one, a fraction and junk', () => {
    for (const given of ['1', -1, 1.5, '1.5%', '', true, [], {}]) expect(value(given)).toHaveLength(1);
  });

  test('fails minAvailable on its own path', () => {
    expect(
      afterChange(pdbValueFormat, ({ budget }) => {
        budget.spec = { selector: budget.spec.selector, minAvailable: '50' };
      }),
    ).toMatchObject([{ path: 'spec.minAvailable' }]);
  });

  test('integers, percentages and null pass', () => {
    for (const given of [0, 1, 99, '0%', '100%', null]) expect(value(given)).toEqual([]);
  });
});

describe('pod-management-policy-valid', () => {
  test('the valid set passes', () => {
    expect(findings(podManagementPolicyValid, validSet().objects)).toEqual([]);
  });

  test('a missing policy, an empty one and both known ones pass', () => {
    for (const policy of [undefined, null, '', 'OrderedReady', 'Parallel']) {
      expect(
        afterChange(podManagementPolicyValid, ({ set }) => {
          set.spec.podManagementPolicy = policy;
        }),
      ).toEqual([]);
    }
  });

  test('fails a policy that does not exist, which nothing can acknowledge as the API server refuses it', () => {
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
  test('the valid set passes', () => {
    expect(findings(revisionHistoryNonnegative, validSet().objects)).toEqual([]);
  });

  test('fails a negative limit, which crashes the controller manager of 1.28', () => {
    const [finding, ...others] = afterChange(revisionHistoryNonnegative, ({ set }) => {
      set.spec.revisionHistoryLimit = -1;
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({ severity: 'error', path: 'spec.revisionHistoryLimit', acknowledgeable: true });
    expect(finding.message).toContain('crashes the kube-controller-manager of the whole cluster, in 1.28');
  });

  test('fails it on 1.36, where it keeps every revision', () => {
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

  test('0, 10 and junk pass', () => {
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

  test('the valid set passes', () => {
    expect(findings(selectorValid, validSet().objects)).toEqual([]);
  });

  test('fails an operator that does not exist, in the selector of the set', () => {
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

  test('fails it in the selector of a budget, and a label that cannot exist in that of a Service', () => {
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

  test('fails it in what spreads the pods, which an API server before 1.34 accepts with the set', () => {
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

  test('what such a selector matches is no question of its own', () => {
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

  test('fails values that are no list, and an expression that is none', () => {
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
  test('a name of lower-case letters, digits and inner hyphens passes, also one that starts with a digit', () => {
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

  test('fails a name with dots, which the API server refuses', () => {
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

  test.each(['Web', 'we_b', '-web', 'web-', 'a'.repeat(64), '', 5, null])('fails the name %j', (name) => {
    expect(
      afterChange(stsNameDnsLabel, ({ set }) => {
        set.metadata.name = name;
      }),
    ).toHaveLength(1);
  });

  test('a name that the server generates is not judged', () => {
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

  test('fails a name of 53 characters, which the API server accepts and no pod survives', () => {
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

  test('an annotation with a reason acknowledges it, one without a reason does not', () => {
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
  test('the valid set passes', () => {
    expect(findings(updateStrategyValid, validSet().objects)).toEqual([]);
  });

  const strategy = (updateStrategy: any) =>
    afterChange(updateStrategyValid, ({ set }) => {
      set.spec.updateStrategy = updateStrategy;
    });

  test('fails a type that does not exist, which the API server refuses', () => {
    const [finding, ...others] = strategy({ type: 'Recreate', rollingUpdate: { partition: -1 } });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({ severity: 'error', path: 'spec.updateStrategy.type', acknowledgeable: false });
    expect(finding.message).toBe(
      'type is "Recreate", which is neither RollingUpdate nor OnDelete; the API server rejects it',
    );
  });

  test('fails rollingUpdate beside OnDelete, even an empty one', () => {
    expect(strategy({ type: 'OnDelete', rollingUpdate: {} })).toMatchObject([
      { path: 'spec.updateStrategy.rollingUpdate' },
    ]);
  });

  test('fails a negative partition', () => {
    expect(strategy({ rollingUpdate: { partition: -1 } })).toMatchObject([
      {
        path: 'spec.updateStrategy.rollingUpdate.partition',
        message: 'partition is -1, which is negative; the API server rejects it',
      },
    ]);
  });

  test('a missing strategy, an empty one, OnDelete alone and a partition of 0 pass', () => {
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
