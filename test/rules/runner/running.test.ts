import { readFileSync } from 'fs';
import { join } from 'path';
import { SetView } from '../../../src/model/objects/set-view';
import type { FieldPath } from '../../../src/model/values/json';
import { RULES } from '../../../src/rules';
import { vctStorageClassName } from '../../../src/rules/constraints/claim-template';
import { among, constraintRule, CONTAINER, never, POD, SPEC } from '../../../src/rules/constraints/rows';
import { ordinalsNonnegative } from '../../../src/rules/constraints/stateful-set';
import { DetailedFinding } from '../../../src/rules/details';
import { Constraint } from '../../../src/rules/fields/constraint';
import { replicasZero } from '../../../src/rules/identity/replicas-zero';
import { fieldTypes } from '../../../src/rules/pod/field-types';
import { fieldValues } from '../../../src/rules/pod/field-values';
import { ALWAYS, Problem, Report, Rule, Target } from '../../../src/rules/rule';
import { withoutConsequences } from '../../../src/rules/runner/consequences';
import { docsUrl } from '../../../src/rules/runner/docs-url';
import { judge } from '../../../src/rules/runner/run';
import { DEFAULT_TARGET, parseDomain, parseMinor } from '../../../src/rules/runner/target';
import { largeTest } from '../../sample';
import { allAfterChange } from '../all-rules';
import { afterChange, validSet, ValidSet, severityOf } from '../harness';

describe('removing findings that only follow from another finding', () => {
  const finding = (ruleId: string, more: Partial<DetailedFinding> = {}): DetailedFinding => ({
    ruleId,
    severity: 'error',
    message: '',
    fix: '',
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    namespace: 'prod',
    name: 'db',
    path: 'spec.replicas',
    acknowledgeable: false,
    ...more,
  });

  test('drops peer-list-empty when replicas is reported as not an integer, but keeps a finding about ordinals.start', () => {
    const [unreadable, empty] = [finding('integer-fields'), finding('peer-list-empty', { path: 'peers' })];
    expect(withoutConsequences([unreadable, empty])).toEqual([unreadable]);
    expect(
      withoutConsequences([finding('ordinals-nonnegative', { path: 'spec.ordinals.start' }), unreadable]),
    ).toHaveLength(2);
  });

  test('keeps one finding when runAsUser, runAsGroup and fsGroup share an invalid value, and one for each different value', () => {
    const of = (field: string, value: string) =>
      finding('integer-fields', { path: `spec.template.spec.securityContext.${field}`, subjects: { value } });
    const [user, group, files, other] = [
      of('runAsUser', '"999"'),
      of('runAsGroup', '"999"'),
      of('fsGroup', '"999"'),
      of('fsGroup', '"x"'),
    ];
    expect(withoutConsequences([user, group, files])).toEqual([user]);
    expect(withoutConsequences([user, group, other])).toEqual([user, other]);
  });

  test('keeps unrelated findings in their original order', () => {
    const list = [finding('pdb-single-replica'), finding('peer-list-ordinals'), finding('service-name-label')];
    expect(withoutConsequences(list)).toEqual(list);
  });

  test('drops the finding about a duplicate Service that is named after a duplicate StatefulSet, but keeps other duplicates', () => {
    const copy = (kind: string, name: string) => finding('duplicate-object', { kind, name, path: 'metadata.name' });
    const [set, service, other] = [copy('StatefulSet', 'db'), copy('Service', 'db-client'), copy('Service', 'dba')];
    expect(withoutConsequences([service, set, other])).toEqual([set, other]);
  });

  test('keeps only one finding about a misspelled kind', () => {
    const [unknown, misspelt] = ['api-version-served', 'stateful-set-kind'].map((id) =>
      finding(id, { kind: 'statefulset', path: 'kind' }),
    );
    expect(withoutConsequences([misspelt, unknown])).toEqual([unknown]);
  });

  test('drops the unknown-field finding for a preStop sleep that pre-stop-within-grace already reports', () => {
    const path = 'spec.template.spec.containers[0].lifecycle.preStop';
    const [cause, dropped, other] = [
      finding('pre-stop-within-grace', { path }),
      finding('unknown-field', { path: `${path}.sleep` }),
      finding('unknown-field', { path: `${path}.wait` }),
    ];
    expect(withoutConsequences([cause, dropped, other])).toEqual([cause, other]);
  });

  test('drops the finding that the claim template "data" is unmounted when a mount misspells it as "dta", but keeps the one about "logs"', () => {
    const mount = finding('mount-volume-exists', { subjects: { value: 'dta' } });
    const [meant, other] = ['data', 'logs'].map((name) =>
      finding('vct-unmounted', { severity: 'warning', subjects: { value: name } }),
    );
    expect(withoutConsequences([mount, meant, other])).toEqual([mount, other]);
  });

  test("drops the finding that a headless Service is unreferenced only if serviceName is a misspelling of that Service's name", () => {
    const [meant, other] = ['db', 'db-all'].map((name) =>
      finding('headless-service-unreferenced', { kind: 'Service', name, path: 'metadata.name' }),
    );
    const reference = finding('governing-service-exists', {
      path: 'spec.serviceName',
      subjects: { intendedService: 'db' },
    });
    expect(withoutConsequences([meant, other, reference])).toEqual([other, reference]);
  });

  test('drops the finding that a Service or PodDisruptionBudget selects other workloads if workload-selector-overlap already names them all', () => {
    const overlap = finding('workload-selector-overlap', {
      path: 'spec.selector',
      subjects: { workloads: ['Deployment db', 'Job load'] },
    });
    const service = (...workloads: string[]) =>
      finding('service-selector-exact', { kind: 'Service', path: 'spec.selector', subjects: { workloads } });
    const budget = (...workloads: string[]) =>
      finding('pdb-selector-exact', {
        kind: 'PodDisruptionBudget',
        path: 'spec.selector',
        subjects: { workloads },
      });
    expect(withoutConsequences([overlap, service('Deployment db'), budget('Deployment db', 'Job load')])).toEqual([
      overlap,
    ]);
    const wider = [overlap, service('Deployment db', 'Deployment api'), budget('Deployment api')];
    expect(withoutConsequences(wider)).toEqual(wider);
  });
});

describe('rules that are declared as field constraints', () => {
  type Change = (s: ValidSet) => void;

  const TARGET = { minor: 28, clusterDomain: 'cluster.local' };
  const ruleOf = (...rows: Constraint[]) =>
    constraintRule({ id: 'row', title: '', source: '', effect: 'it breaks', rows });
  const messages = (row: Constraint, change: Change = () => undefined, minor = 28) =>
    afterChange(ruleOf(row), change, minor).map(({ message }) => message);

  describe('a constraint', () => {
    test('checks every field that matches its path, and reports the field, value, effect and fix', () => {
      expect(
        afterChange(ruleOf({ field: `${CONTAINER}.name`, ...among('a', 'b') }), ({ pod }) => {
          pod.initContainers = [{ name: 'a' }, { name: 'c' }];
        }),
      ).toMatchObject([
        { path: 'spec.template.spec.containers[0].name', message: 'name is "web"; it breaks', fix: 'write a or b' },
        { path: 'spec.template.spec.initContainers[1].name', message: 'name is "c"; it breaks' },
      ]);
    });

    test('throws for a field or a kind that the API does not have', () => {
      expect(() => messages({ field: `${SPEC}.replica`, ...among() })).toThrow(
        'StatefulSet.spec.replica: the API has no replica there',
      );
      expect(() => messages({ field: 'Set.spec', ...among() })).toThrow('fields/kinds.ts has no kind Set');
    });

    test('reports a required field as missing only if its parent is set, unless required is "always"', () => {
      const counts = (change?: Change) =>
        ([undefined, true, 'always'] as const).map(
          (required) => messages({ field: `${POD}.os.name`, required, ...among() }, change).length,
        );
      expect([
        counts(),
        counts(({ pod }) => {
          pod.os = {};
        }),
      ]).toEqual([
        [0, 0, 1],
        [0, 1, 1],
      ]);
    });

    test('skips a value of the wrong type unless its anyType option is set, and then gives a finding that cannot be acknowledged', () => {
      const found = (anyType: boolean) =>
        afterChange(ruleOf({ field: `${SPEC}.serviceName`, anyType, ...among() }), ({ set }) => {
          set.spec.serviceName = 5;
        });
      expect([found(false), found(true)]).toMatchObject([[], [{ acknowledgeable: false }]]);
    });

    test.each<[string, Constraint]>([
      ['from Kubernetes 1.36 on', { field: `${SPEC}.replicas`, since: 36, accepts: never, fix: '' }],
      ['before Kubernetes 1.36', { field: `${SPEC}.replicas`, accepts: (_value, _at, minor) => minor >= 36, fix: '' }],
      [
        'before Kubernetes 1.37',
        { field: `${SPEC}.replicas`, when: (_, minor) => minor < 37, accepts: never, fix: '' },
      ],
    ])(
      'gives a warning that ends in "(%s)" if it applies only to those versions and no Kubernetes version is given',
      (span, row) => {
        expect(
          judge(validSet().objects, [ruleOf(row)], { ...TARGET, minor: 37, older: [35, 36] }).map(
            ({ finding }) => finding,
          ),
        ).toMatchObject([{ severity: 'warning', message: `replicas is 3; it breaks (${span})` }]);
      },
    );
  });

  describe('a field that a constraint rejects', () => {
    const REPLICAS = ['spec', 'replicas'];
    const ids = (path: FieldPath, other: Partial<Rule> = {}, change?: Change) => {
      const s = validSet();
      change?.(s);
      const relation: Rule = {
        id: 'relation',
        severity: 'error',
        title: '',
        source: '',
        set: ({ object }, report) => report({ object, path, message: '', fix: '' }),
        ...other,
      };
      return judge(
        s.objects,
        [relation, fieldTypes, ruleOf({ field: `${SPEC}.replicas`, accepts: never, fix: '' })],
        TARGET,
      ).map(({ finding }) => finding.ruleId);
    };

    test('is not reported again by other rules, although its parent and sibling fields still are', () => {
      expect([ids(REPLICAS), ids(['spec']), ids(['spec', 'serviceName'])]).toEqual([
        ['row'],
        ['relation', 'row'],
        ['relation', 'row'],
      ]);
    });

    test('gets no findings about its subfields from other rules if it has the wrong type', () => {
      expect(
        ids(['spec', 'ordinals', 'start'], {}, ({ set }) => {
          set.spec.ordinals = 1;
        }),
      ).toEqual(['field-types', 'row']);
    });

    test('is checked by other rules again once the finding is acknowledged', () => {
      expect(
        ids(REPLICAS, {}, ({ set }) => {
          set.metadata.annotations = { 'cdk8s-stateful.dev/ignore': 'row: intended' };
        }),
      ).toEqual(['relation']);
    });

    test('is still reported by custom rules, and by rules about what the API server rejects', () => {
      expect([ids(REPLICAS, { rejected: ALWAYS }), ids(REPLICAS, { id: 'acme/count' })]).toEqual([
        ['relation', 'row'],
        ['acme/count', 'row'],
      ]);
    });
  });

  test.each<[string, Change, string, string]>([
    [
      'a configMapKeyRef without a key',
      ({ container }) => {
        container.env = [{ name: 'A', valueFrom: { configMapKeyRef: { name: 'a' } } }];
      },
      'spec.template.spec.containers[0].env[0].valueFrom.configMapKeyRef.key',
      'env-source-valid',
    ],
    [
      'a lifecycle hook without a handler',
      ({ container }) => {
        container.lifecycle = { preStop: {} };
      },
      'spec.template.spec.containers[0].lifecycle.preStop',
      'lifecycle-valid',
    ],
    [
      'an affinity weight of 0',
      ({ pod }) => {
        pod.affinity = {
          podAntiAffinity: {
            preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 0, podAffinityTerm: { topologyKey: 'zone' } }],
          },
        };
      },
      'spec.template.spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].weight',
      'affinity-valid',
    ],
    [
      'a Secret volume without secretName',
      ({ pod }) => {
        pod.volumes = [{ name: 'keys', secret: {} }];
      },
      'spec.template.spec.volumes[0].secret.secretName',
      'volume-valid',
    ],
    [
      'an unknown volumeMode',
      ({ claim }) => {
        claim.spec.volumeMode = 'block';
      },
      'spec.volumeClaimTemplates[0].spec.volumeMode',
      'vct-volume-mode',
    ],
  ])('give one finding for %s, which the API server rejects from Kubernetes 1.34 on', (_, change, path, ruleId) => {
    expect(
      [28, 34].map((minor) => allAfterChange(change, minor).filter((finding) => finding.path === path)),
    ).toMatchObject([[{ ruleId, severity: 'error', acknowledgeable: true }], [{ ruleId, acknowledgeable: false }]]);
  });

  test.each<[string, string, Change]>([
    [
      'ports[0].name',
      'field-types',
      ({ container }) => {
        container.ports[0].name = 7;
      },
    ],
    [
      'image',
      'field-types',
      ({ container }) => {
        container.image = 5;
      },
    ],
    [
      'containers[0].name',
      'field-types',
      ({ container }) => {
        container.name = 5;
      },
    ],
    [
      'containers',
      'field-types',
      ({ pod }) => {
        pod.containers = {};
      },
    ],
    [
      'spec.containers',
      'field-types',
      ({ pod }) => {
        pod.containers = 'web';
      },
    ],
    [
      'env[0].name',
      'field-types',
      ({ container }) => {
        container.env = [{ name: 5 }];
      },
    ],
    [
      'maxUnavailable',
      'field-types',
      ({ set }) => {
        set.spec.updateStrategy.rollingUpdate = { maxUnavailable: 1.5 };
      },
    ],
    [
      'rollingUpdate.maxUnavailable',
      'field-types',
      ({ set }) => {
        set.spec.updateStrategy.rollingUpdate = { maxUnavailable: true };
      },
    ],
    [
      'accessModes',
      'field-types',
      ({ claim }) => {
        claim.spec.accessModes = 'ReadWriteOnce';
      },
    ],
    [
      'accessModes[0]',
      'field-types',
      ({ claim }) => {
        claim.spec.accessModes = [1];
      },
    ],
    [
      'metadata.name',
      'field-types',
      ({ claim }) => {
        claim.metadata.name = 7;
      },
    ],
    [
      'storageClassName',
      'field-types',
      ({ claim }) => {
        claim.spec.storageClassName = 5;
      },
    ],
    [
      'labels.version',
      'vct-metadata-labels-valid',
      ({ claim }) => {
        claim.metadata.labels = { version: 1 };
      },
    ],
    [
      'spec.replicas',
      'integer-fields',
      ({ set }) => {
        set.spec.replicas = -1.5;
      },
    ],
  ])(
    'a wrong type in %s gives exactly one finding, which comes from %s and cannot be acknowledged',
    (field, ruleId, change) => {
      for (const minor of [28, 34, 37]) {
        expect(allAfterChange(change, minor).filter(({ path }) => path.endsWith(field))).toMatchObject([
          { ruleId, acknowledgeable: false },
        ]);
      }
    },
  );

  describe('a rule that depends on another field', () => {
    const ids = (change: Change) => allAfterChange(change, 37).map(({ ruleId }) => ruleId);

    test.each<[string, string, Change]>([
      [
        'quoted replicas are not treated as a single replica',
        'integer-fields',
        ({ set }) => {
          set.spec.replicas = '3';
        },
      ],
      [
        'volumeMounts as a map do not make a claim template look unmounted',
        'field-types',
        ({ container }) => {
          container.volumeMounts = container.volumeMounts[0];
        },
      ],
      [
        'ports as a map do not make the port of a probe look undeclared',
        'field-types',
        ({ container }) => {
          container.ports = container.ports[0];
        },
      ],
      [
        'volumeClaimTemplates as a map do not make a mounted volume look missing',
        'field-types',
        ({ set, claim }) => {
          set.spec.volumeClaimTemplates = claim;
        },
      ],
      [
        'env as a map does not make the data directory look misplaced',
        'field-types',
        ({ container }) => {
          Object.assign(container, {
            image: 'postgres:17.2',
            env: { PGDATA: '/usr/share/nginx/html/data' },
            resources: { requests: { memory: '1Gi' } },
          });
        },
      ],
      [
        'a Service whose name is a number is not reported as missing',
        'service-name-dns1035',
        ({ service }) => {
          service.metadata.name = 1;
        },
      ],
    ])('stays silent when that field is invalid: %s', (_, ruleId, change) => {
      expect(ids(change)).toEqual([ruleId]);
    });

    test('still reports when the invalid field is an unrelated one, or belongs to another StatefulSet', () => {
      expect(
        ids(({ container, objects }) => {
          const other = validSet('other');
          other.container.volumeMounts = 5;
          objects.push(...other.objects);
          Object.assign(container, { workingDir: 5, volumeMounts: [] });
        }).sort(),
      ).toEqual(['field-types', 'field-types', 'vct-unmounted']);
    });

    test('lists only fields that exist in the Kubernetes API in dependsOn', () => {
      for (const field of RULES.flatMap(({ dependsOn = [] }) => dependsOn)) {
        expect(messages({ field, accepts: () => true, fix: '' })).toEqual([]);
      }
    });
  });
});

describe('the documentation URL of a finding', () => {
  const ROOT = join(__dirname, '..', '..', '..');

  test("leads to the rule's own page in the repository", () => {
    const { repository } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));
    const docs = `${repository.url.replace(/\.git$/, '')}/blob/main/docs/`;
    expect(docsUrl('pdb-quorum')).toBe(`${docs}rules/pdb-quorum.md`);
    expect(docsUrl('corefile-invalid')).toBe(`${docs}rules/corefile-invalid.md`);
    for (const { id } of RULES) {
      expect(readFileSync(join(ROOT, 'docs', docsUrl(id).slice(docs.length)), 'utf8')).toContain(`# ${id}\n`);
    }
  });

  test('leads to an existing section for findings that come from no rule, such as YAML syntax errors', () => {
    for (const id of ['acknowledgement', 'yaml-syntax', 'input-unreadable']) {
      const [, file, anchor] = /docs\/(.+)#(.+)$/.exec(docsUrl(id))!;
      expect(readFileSync(join(ROOT, 'docs', file), 'utf8').toLowerCase()).toMatch(new RegExp(`^#+ ${anchor}$`, 'm'));
    }
  });
});

describe('running the rules', () => {
  const IGNORE = 'cdk8s-stateful.dev/ignore';

  test('drops an acknowledged finding about something that the API server accepts', () => {
    expect(
      afterChange(replicasZero, ({ set }) => {
        set.spec.replicas = 0;
        set.metadata.annotations = { [IGNORE]: 'replicas-zero: parked for the winter' };
      }),
    ).toEqual([]);
  });

  test('keeps an acknowledged finding about something that the API server rejects, and reports the acknowledgement as an error', () => {
    const found = afterChange(ordinalsNonnegative, ({ set }) => {
      set.spec.replicas = -1;
      set.metadata.annotations = { [IGNORE]: 'ordinals-nonnegative: please' };
    });
    expect(found.map((f) => [f.ruleId, f.severity, f.acknowledgeable])).toEqual([
      ['ordinals-nonnegative', 'error', false],
      ['acknowledgement', 'error', false],
    ]);
    expect(found[1].path).toBe('metadata.annotations["cdk8s-stateful.dev/ignore"]');
  });

  test('decides for each finding of a rule separately whether it can be acknowledged', () => {
    const named = (storageClassName: string) =>
      afterChange(
        vctStorageClassName,
        ({ set, claim }) => {
          claim.spec.storageClassName = storageClassName;
          set.metadata.annotations = { [IGNORE]: 'vct-storage-class-name: volumes are made by hand' };
        },
        34,
      ).map((f) => f.ruleId);
    expect([named(''), named('Fast_SSD')]).toEqual([[], ['vct-storage-class-name', 'acknowledgement']]);
  });

  test('does not let field-values repeat the finding of a more specific rule, even if that finding is acknowledged', () => {
    const ids = (volumeMode: string, reason?: string) => {
      const { objects, set, claim } = validSet();
      claim.spec.volumeMode = volumeMode;
      if (reason) set.metadata.annotations = { [IGNORE]: reason };
      return judge(objects, RULES, { minor: 28, clusterDomain: 'cluster.local' })
        .map(({ finding }) => finding.ruleId)
        .filter((id) => /^(vct-volume-mode|field-)/.test(id));
    };
    expect(ids('Blocks')).toEqual(['vct-volume-mode']);
    expect(ids('Blocks', 'vct-volume-mode: not applied before it is corrected')).toEqual([]);
    const { objects, service } = validSet();
    service.spec.externalIPs = ['nobody'];
    expect(
      judge(objects, RULES, { minor: 28, clusterDomain: 'cluster.local' }).map(({ finding }) => finding.ruleId),
    ).toContain('field-values');
  });

  /** What the rules say of the set, without what they say of its soundness at run time. */
  const refusals = (change: Parameters<typeof afterChange>[1], reason?: string, minor = 28) => {
    const all = validSet();
    change(all);
    if (reason) all.set.metadata.annotations = { [IGNORE]: reason };
    return judge(all.objects, RULES, { minor, clusterDomain: 'cluster.local' })
      .filter(({ finding }) => ['error', 'unproven'].includes(severityOf(finding)))
      .map(({ finding: { ruleId, path } }) => `${ruleId} ${path.replace('spec.template.spec', 'pod')}`);
  };

  test.each<[string, Parameters<typeof afterChange>[1], string, string[]]>([
    [
      'an init container with both a root user and a lifecycle',
      ({ pod }) => {
        pod.initContainers = [
          { name: 'i', image: 'x:1', securityContext: { runAsNonRoot: true, runAsUser: 0 }, lifecycle: {} },
        ];
      },
      'run-as-non-root: built that way',
      ['run-as-non-root pod.initContainers[0].securityContext.runAsUser', 'field-values pod.initContainers[0]'],
    ],
    [
      'a pod with both a relative mountPath and a forbidden sysctl',
      ({ pod, container }) => {
        Object.assign(pod, {
          hostNetwork: true,
          securityContext: { ...pod.securityContext, sysctls: [{ name: 'net.core.somaxconn', value: '1' }] },
        });
        container.volumeMounts[0].mountPath = 'data';
      },
      'mount-path-absolute: runtime allows it',
      ['mount-path-absolute pod.containers[0].volumeMounts[0].mountPath', 'field-values pod'],
    ],
  ])(
    'reports both an invalid field and a separate problem of the object that contains it: %s',
    (_, change, reason, ids) => {
      const found = refusals(change);
      const reported = (within: string[]) => ids.map((id) => within.some((each) => each.startsWith(id)));
      expect([reported(found), reported(refusals(change, reason))]).toEqual([
        [true, true],
        [false, true],
      ]);
    },
  );

  test('gives only one finding for a headless Service of type NodePort', () => {
    expect(
      refusals(({ service }) => {
        service.spec.type = 'NodePort';
      }),
    ).toEqual(['headless-type-clusterip spec.type']);
  });

  test('still reports an invalid field when a finding about the object that contains it is acknowledged', () => {
    const whole: Rule = {
      ...replicasZero,
      id: 'whole',
      severity: 'error',
      set: (set, tell) => tell({ object: set.object, path: ['spec', 'template'], message: '', fix: '' }),
    };
    const paths = (reason?: string) => {
      const { objects, set, pod } = validSet();
      pod.hostAliases = [{ ip: 'nobody' }];
      if (reason) set.metadata.annotations = { [IGNORE]: reason };
      return judge(objects, [whole, fieldValues], { minor: 28, clusterDomain: 'cluster.local' }).map(
        ({ finding }) => finding.ruleId,
      );
    };
    expect([paths(), paths('whole: so be it')]).toEqual([['whole', 'field-values'], ['field-values']]);
  });

  test.each<[string, Parameters<typeof afterChange>[1], string]>([
    [
      'a node affinity with the operator In and no values',
      ({ pod }) => {
        pod.affinity = {
          nodeAffinity: {
            requiredDuringSchedulingIgnoredDuringExecution: {
              nodeSelectorTerms: [{ matchExpressions: [{ key: 'a', operator: 'In' }] }],
            },
          },
        };
      },
      'affinity-valid',
    ],
    [
      'a lifecycle hook on an init container',
      ({ pod }) => {
        pod.initContainers = [{ name: 'i', image: 'x:1', lifecycle: { preStop: { exec: { command: ['a'] } } } }];
      },
      'lifecycle-valid',
    ],
    [
      'a variable with both value and valueFrom',
      ({ container }) => {
        container.env = [{ name: 'A', value: 'a', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } }];
      },
      'env-source-valid',
    ],
  ])('gives exactly one finding on each Kubernetes version for %s', (_, change, id) => {
    expect([28, 34, 36].map((minor) => refusals(change, undefined, minor).map((each) => each.split(' ')[0]))).toEqual([
      [id],
      [id],
      [id],
    ]);
  });

  test.each([
    { key: 'a', operator: 5 },
    { operator: 5 },
    { key: 'a', effect: 5 },
    { key: 'a', operator: 'Exists', value: 5 },
    { operator: 'Exist' },
    { key: 'a', effect: 'No', tolerationSeconds: 5 },
    { key: 'a', operator: 'Exists', value: '-x-' },
    { operator: 'Equal', value: 'x' },
    { key: 5 },
    { key: 'a', effect: 'NoExecute', tolerationSeconds: '5' },
  ])('gives exactly one finding on each Kubernetes version for the invalid toleration %j', (toleration) => {
    for (const minor of [28, 33, 34, 36]) {
      const { objects, pod } = validSet();
      pod.tolerations = [toleration];
      expect(
        judge(objects, RULES, { minor, clusterDomain: 'cluster.local' }).map(
          ({ finding: { ruleId, path } }) => `${ruleId} ${path}`,
        ),
      ).toEqual([expect.stringContaining('tolerations[0]')]);
    }
  });

  /** The valid set under a unique name, so that it has nothing to do with the others. */
  function family(name: string): any[] {
    const { objects, service, set, budget } = validSet();
    for (const { metadata } of [service, set, budget]) metadata.name = name;
    set.spec.serviceName = name;
    for (const object of objects) object.metadata.namespace = name;
    return objects;
  }

  /** More than V8 takes as arguments of one call, which is about 125,000 here. */
  const TOO_MANY = 140_000;

  largeTest.each<[string, ReadonlyMap<string, number>]>([
    ['one StatefulSet', new Map([['db-a', TOO_MANY]])],
    [
      'two StatefulSets',
      new Map([
        ['db-k', TOO_MANY / 2],
        ['db-l', TOO_MANY / 2],
      ]),
    ],
  ])(
    'returns all of 140,000 findings, more than a function call can take as arguments, when they come from %s',
    (_, counts) => {
      const objects = [...'abcdefghijkl'].flatMap((letter) => family(`db-${letter}`));
      const report = (set: SetView, tell: Report) => {
        for (let i = 0; i < (counts.get(set.name) ?? 1); i++) {
          tell({ object: set.object, path: ['spec', i], message: '', fix: '' });
        }
      };
      const found = judge(objects, [{ id: 'many', severity: 'info', title: '', source: '', set: report }], {
        minor: 28,
        clusterDomain: 'cluster.local',
      });
      expect(found).toHaveLength(TOO_MANY + 12 - counts.size);
    },
  );
});

describe('the target cluster of the rules', () => {
  test('defaults to all supported Kubernetes versions and cluster.local, and does not assume that the manifests are complete', () => {
    expect(DEFAULT_TARGET).toEqual({ minor: 38, older: [35, 36, 37], clusterDomain: 'cluster.local' });
  });

  test.each([
    ['1.31', 31],
    ['v1.31.4', 31],
    ['1.30.2-gke.100', 30],
    ['1.27', 27],
    ['1.26', undefined],
    ['2.1', undefined],
    ['1', undefined],
    [1.3, undefined],
    [undefined, undefined],
  ])('reads the Kubernetes version %p as the minor version %p', (version, minor) => {
    expect(parseMinor(version)).toBe(minor);
  });

  test.each([
    ['cluster.local', 'cluster.local'],
    ['.k8s.example.org.', 'k8s.example.org'],
    ['a b', undefined],
    ['a..b', undefined],
    ['A.b', undefined],
    ['', undefined],
    [5, '5'],
    ['undefined', undefined],
  ])('reads the cluster domain %p as %p', (given, domain) => {
    expect(parseDomain(given)).toBe(domain);
  });
});

describe('checking against Kubernetes versions', () => {
  const at = (minor: number): Target => ({ minor, clusterDomain: 'cluster.local' });

  /** What is said of the valid set by a rule that finds `replicas` wrong on some versions. */
  function said(
    on: (minor: number) => Partial<Problem> | undefined,
    {
      target = DEFAULT_TARGET,
      reason = '',
      rule = {},
    }: { target?: Target; reason?: string; rule?: Partial<Rule> } = {},
  ) {
    const { set, objects } = validSet();
    if (reason) set.metadata.annotations = { 'cdk8s-stateful.dev/ignore': `pdb-hpa: ${reason}` };
    const found: Rule = {
      id: 'pdb-hpa',
      severity: 'error',
      proof: 'no-start',
      title: '',
      source: '',
      ...rule,
      set: ({ object }, report, { minor }) => {
        const problem = on(minor);
        if (problem) report({ object, path: ['spec', 'replicas'], message: `bad on 1.${minor}`, fix: '', ...problem });
      },
    };
    return judge(objects, [found], target).map(({ finding: { ruleId, severity, message, acknowledgeable } }) => [
      ruleId,
      severity,
      message,
      acknowledgeable,
    ]);
  }

  test('with no version given, a problem that affects all supported versions is reported as one error', () => {
    expect(said(() => ({}))).toEqual([['pdb-hpa', 'error', 'bad on 1.38', true]]);
  });

  test('with no version given, a problem that affects only some supported versions is reported as a warning that names them', () => {
    const rejected = { rejected: true };
    expect(said((minor) => (minor < 37 ? rejected : undefined))).toEqual([
      ['pdb-hpa', 'warning', 'bad on 1.36 (before Kubernetes 1.37)', true],
    ]);
    expect(said((minor) => (minor < 36 ? rejected : undefined))).toEqual([
      ['pdb-hpa', 'warning', 'bad on 1.35 (before Kubernetes 1.36)', true],
    ]);
    expect(said((minor) => (minor > 35 ? rejected : undefined))).toEqual([
      ['pdb-hpa', 'warning', 'bad on 1.38 (from Kubernetes 1.36 on)', true],
    ]);
    expect(said((minor) => (minor > 36 ? { severity: 'info' } : undefined))).toEqual([
      ['pdb-hpa', 'info', 'bad on 1.38 (from Kubernetes 1.37 on)', true],
    ]);
    expect(said((minor) => (minor < 37 ? rejected : undefined), { reason: 'we are on 1.37' })).toEqual([]);
  });

  test('with no version given, a problem that affects only unsupported versions is ignored', () => {
    expect(said((minor) => (minor < 35 ? {} : undefined))).toEqual([]);
  });

  test('with no version given, a finding can be acknowledged if Kubernetes 1.28 accepts the object, even though later versions reject it', () => {
    const since34 = { rule: { rejected: (minor: number) => minor >= 34 } };
    expect(said(() => ({}), since34)).toEqual([['pdb-hpa', 'error', 'bad on 1.38', true]]);
    expect(said(() => ({}), { ...since34, reason: 'made by hand' })).toEqual([]);
    expect(said((minor) => ({ rejected: minor >= 34 }), { reason: 'made by hand' })).toEqual([]);
    expect(said(() => ({}), { ...since34, target: at(34) })).toEqual([['pdb-hpa', 'error', 'bad on 1.34', false]]);
  });

  test('never lets a finding be acknowledged if every version rejects the object, whether or not a version is given', () => {
    const always = { rule: { rejected: () => true }, reason: 'no' };
    expect(said(() => ({}), always).map(([id]) => id)).toEqual(['pdb-hpa', 'acknowledgement']);
    expect(said(() => ({}), { ...always, target: at(37) }).map(([id]) => id)).toEqual(['pdb-hpa', 'acknowledgement']);
  });

  test('lets any finding be acknowledged on a version that is newer than all known ones', () => {
    const always = { rule: { rejected: () => true }, target: at(39) };
    expect(said(() => ({}), always)).toEqual([['pdb-hpa', 'error', 'bad on 1.39', true]]);
    expect(said(() => ({ rejected: true }), { ...always, reason: 'seen on 1.39' })).toEqual([]);
  });

  test('runs a rule only once if it does not read the version', () => {
    let times = 0;
    judge(
      validSet().objects,
      [
        {
          id: 'x',
          severity: 'info',
          title: '',
          source: '',
          all: () => {
            times++;
          },
        },
      ],
      DEFAULT_TARGET,
    );
    expect(times).toBe(1);
  });

  test('accepts sidecars and preStop sleep actions when no version is given', () => {
    const { objects, pod, container } = validSet();
    pod.initContainers = [
      {
        ...container,
        name: 'log',
        restartPolicy: 'Always',
        ports: undefined,
        readinessProbe: undefined,
        volumeMounts: undefined,
      },
    ];
    container.lifecycle = { preStop: { sleep: { seconds: 5 } } };
    const errors = (target: Target) =>
      judge(objects, RULES, target)
        .filter(({ finding }) => finding.severity === 'error')
        .map(({ finding }) => finding.ruleId);
    expect(errors(DEFAULT_TARGET)).toEqual([]);
    expect(errors(at(28))).toContain('sidecar-min-version');
  });

  test.each([
    ['seLinuxChangePolicy: MountOption', { seLinuxChangePolicy: 'MountOption' }, 'warning', '(before Kubernetes 1.37)'],
    [
      'a clusterTrustBundle with both name and signerName',
      {
        volumes: [
          {
            name: 'v',
            projected: { sources: [{ clusterTrustBundle: { name: 'a', signerName: 'b.example/c', path: 'd' } }] },
          },
        ],
      },
      'warning',
      '(from Kubernetes 1.37 on)',
    ],
  ])(
    'with no version given, %s gets a warning that names the versions that reject it',
    (_, pod, severity, versions) => {
      const { pod: template, objects } = validSet();
      Object.assign(template, {
        securityContext: { ...template.securityContext, ...('seLinuxChangePolicy' in pod ? pod : {}) },
        ...('volumes' in pod ? pod : {}),
      });
      const found = judge(objects, RULES, DEFAULT_TARGET)
        .map(({ finding }) => finding)
        .filter(({ message }) => message.includes('Kubernetes 1.37'));
      expect(found.map((finding) => [finding.severity, finding.acknowledgeable])).toEqual([[severity, true]]);
      expect(found[0].message).toContain(versions);
    },
  );
});
