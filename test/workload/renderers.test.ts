import { execFileSync, spawnSync } from 'child_process';
import * as fc from 'fast-check';
import { byOrdinalCommand, shellWord } from '../../src/workload/renderers/by-ordinal';
import { claimTemplate, quantity } from '../../src/workload/renderers/claim-template';
import {
  protectionBindingSpec,
  protectionName,
  protectionPolicySpec,
} from '../../src/workload/renderers/deletion-protection';
import { disruptionBudgetSpec } from '../../src/workload/renderers/disruption-budget';
import { compact, nonEmpty } from '../../src/workload/renderers/json';
import { networkPolicySpec } from '../../src/workload/renderers/network-policy';
import {
  clientServiceSpec,
  headlessServiceSpec,
  peerServiceSpec,
  publishedPorts,
} from '../../src/workload/renderers/service';
import { spreadConstraints } from '../../src/workload/renderers/spread';
import { statefulSetSpec } from '../../src/workload/renderers/stateful-set';

describe('by ordinal', () => {
  const run = (pod: string, args: string[] = []) => {
    const [shell, ...rest] = byOrdinalCommand(
      'POD_NAME',
      [
        { ordinal: 0, command: ['echo', 'master'] },
        { ordinal: 10, command: ['echo', 'ten'] },
      ],
      ['echo', 'replica of', "it's $HOME"],
    );
    return execFileSync(shell, [...rest, ...args], { env: { ...process.env, POD_NAME: pod }, encoding: 'utf8' }).trim();
  };

  test('a real shell runs the command of its own ordinal', () => {
    expect([run('redis-0'), run('redis-10'), run('redis-1'), run('my-set-0')]).toEqual([
      'master',
      'ten',
      "replica of it's $HOME",
      'master',
    ]);
  });

  test('the command keeps its bytes, since another one would restart every pod', () => {
    expect(byOrdinalCommand('POD_NAME', [{ ordinal: 0, command: ['a'] }], ['b'])).toEqual([
      '/bin/sh',
      '-c',
      'case "${POD_NAME##*-}" in\n0) exec a "$@" ;;\n*) exec b "$@" ;;\nesac',
      'sh',
    ]);
  });

  test('container args follow the chosen command', () => {
    expect(run('redis-0', ['--port', '1 2'])).toBe('master --port 1 2');
  });

  test('fails a pod without a command by name', () => {
    const [shell, ...rest] = byOrdinalCommand('POD_NAME', [{ ordinal: 0, command: ['true'] }], undefined);
    const { status, stderr } = spawnSync(shell, rest, {
      env: { ...process.env, POD_NAME: 'redis-1' },
      encoding: 'utf8',
    });
    expect([status, stderr.trim()]).toEqual([64, 'no command for redis-1']);
  });

  test('any text is one word of a real shell', () => {
    fc.assert(
      fc.property(
        fc.array(
          fc.string({ unit: 'grapheme' }).filter((s) => !s.includes('\0')),
          { minLength: 1, maxLength: 20 },
        ),
        (words) => {
          const out = execFileSync('/bin/sh', ['-c', `printf '%s\\0' ${words.map(shellWord).join(' ')}`], {
            encoding: 'utf8',
          });
          expect(out.split('\0').slice(0, -1)).toEqual(words);
        },
      ),
      { numRuns: 30 },
    );
  });
});

describe('claim template', () => {
  test.each([
    [10 * 1024 * 1024, '10Gi'],
    [1536 * 1024, '1536Mi'],
    [1, '1Ki'],
    [0, '0Ki'],
    [1024 ** 3, '1Ti'],
    [1024 ** 5, '1024Pi'],
  ])('%i KiB are %s: the largest unit without a fraction', (kibibytes, text) => {
    expect(quantity(kibibytes)).toBe(text);
  });

  test('a template carries apiVersion, kind and volumeMode, as the API server stores it', () => {
    expect(
      claimTemplate({ name: 'data', storage: '1Gi', accessModes: ['ReadWriteOnce'], volumeMode: 'Filesystem' }),
    ).toEqual({
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name: 'data' },
      spec: { accessModes: ['ReadWriteOnce'], volumeMode: 'Filesystem', resources: { requests: { storage: '1Gi' } } },
    });
  });
});

describe('deletion protection', () => {
  const redis = { set: 'redis', namespace: 'cache', claims: ['data', 'log'] };

  test('the policy looks at deletions in the namespace of the set alone, and of the set, the namespace and claims', () => {
    const { matchConstraints, matchConditions: [{ expression }] = [] } = protectionPolicySpec(redis);
    expect(matchConstraints).toEqual({
      namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'cache' } },
      resourceRules: [
        { apiGroups: ['apps'], apiVersions: ['v1'], operations: ['DELETE'], resources: ['statefulsets'] },
        {
          apiGroups: [''],
          apiVersions: ['v1'],
          operations: ['DELETE'],
          resources: ['namespaces', 'persistentvolumeclaims'],
        },
      ],
    });
    expect(expression).toContain("oldObject.metadata.name.matches('^(data|log)-redis-[0-9]+$')");
  });

  test('a dot in a name stands for itself, and a set without claims has none to look for', () => {
    const ofClaims = (claims: string[]) =>
      protectionPolicySpec({ set: 'a.b', namespace: 'cache', claims }).matchConditions![0].expression;
    expect(ofClaims(['data'])).toContain("matches('^(data)-a[.]b-[0-9]+$')");
    expect(ofClaims([])).toContain("== 'persistentvolumeclaims' ? false :");
  });

  // What API servers make of these expressions is shown by `npm run test:all -- oracle --parts protection`.
  test('the annotation on the deleted object or on the set allows a deletion, and that on a namespace does not', () => {
    const key = "'cdk8s-stateful.dev/allow-deletion'";
    expect(protectionPolicySpec(redis).variables).toContainEqual({
      name: 'allowed',
      expression:
        "(request.resource.resource != 'namespaces'" +
        ` && has(oldObject.metadata.annotations) && ${key} in oldObject.metadata.annotations && oldObject.metadata.annotations[${key}] == 'true')` +
        ` || (has(params.metadata.annotations) && ${key} in params.metadata.annotations && params.metadata.annotations[${key}] == 'true')`,
    });
  });

  test('the set is always protected, and a claim while its ordinal is one of the set', () => {
    const { variables, validations } = protectionPolicySpec(redis);
    expect(variables?.slice(1)).toEqual([
      {
        name: 'start',
        expression:
          'has(params.spec.ordinals) && has(params.spec.ordinals.start) ? int(params.spec.ordinals.start) : 0',
      },
      {
        name: 'ordinal',
        expression: "int(oldObject.metadata.name.substring(oldObject.metadata.name.lastIndexOf('-') + 1))",
      },
    ]);
    expect(validations).toMatchObject([
      { reason: 'Forbidden', expression: "request.resource.resource == 'persistentvolumeclaims' || variables.allowed" },
      {
        reason: 'Forbidden',
        expression:
          "!(request.resource.resource == 'persistentvolumeclaims') || variables.allowed" +
          ' || variables.ordinal < variables.start || variables.ordinal >= variables.start + int(params.spec.replicas)',
      },
    ]);
  });

  test('a refusal tells the command that allows the deletion', () => {
    const [ofSet, ofClaim] = protectionPolicySpec(redis).validations!;
    expect(ofSet.message).toBe(
      'StatefulSet redis is protected from deletion. To delete it nevertheless, run this first: ' +
        'kubectl -n cache annotate statefulset redis cdk8s-stateful.dev/allow-deletion=true',
    );
    expect(ofClaim.messageExpression).toBe(
      "'pod redis-' + string(variables.ordinal) + ' keeps its data in this claim. To delete it nevertheless, run this first: " +
        "kubectl -n cache annotate pvc ' + oldObject.metadata.name + ' cdk8s-stateful.dev/allow-deletion=true'",
    );
  });

  test('the binding reads the set, and refuses nothing once the set is gone', () => {
    expect(protectionBindingSpec(redis)).toEqual({
      policyName: 'redis.cache.deletion-protection',
      paramRef: { name: 'redis', namespace: 'cache', parameterNotFoundAction: 'Allow' },
      validationActions: ['Deny'],
    });
  });

  test('sets of two namespaces never share a policy', () => {
    expect(protectionName('b', 'a')).not.toBe(protectionName('a', 'b'));
    expect(protectionName('redis', 'cache')).toBe('redis.cache.deletion-protection');
  });

  test('the policy reads a StatefulSet, and refuses the deletion if it cannot be evaluated', () => {
    expect(protectionPolicySpec(redis)).toMatchObject({
      failurePolicy: 'Fail',
      paramKind: { apiVersion: 'apps/v1', kind: 'StatefulSet' },
    });
  });
});

describe('disruption budget', () => {
  const spec = (intent: object, replicas: number) => disruptionBudgetSpec({ intent, replicas, selector: {} });

  test('percentages become the integers that the controller would compute', () => {
    expect([spec({ minAvailable: '51%' }, 3), spec({ maxUnavailable: '34%' }, 3)]).toEqual([
      { minAvailable: 2, selector: {} },
      { maxUnavailable: 2, selector: {} },
    ]);
  });

  test('the bare majority and every member are computed from the replicas', () => {
    expect([spec({ majority: true }, 7).minAvailable, spec({ everyMember: true }, 7).minAvailable]).toEqual([4, 7]);
  });

  test('a budget never has both fields, which the API server refuses', () => {
    expect(spec({ majority: true, maxUnavailable: 1 }, 5)).toEqual({ minAvailable: 3, selector: {} });
  });

  test('text that is no percentage stays, for the rules to refuse', () => {
    expect(spec({ maxUnavailable: 'half' }, 3)).toEqual({ maxUnavailable: 'half', selector: {} });
  });
});

describe('json', () => {
  test('a key without a value is dropped, one that is false, zero or empty is not', () => {
    expect(compact({ a: undefined, b: false, c: 0, d: '', e: null, f: [] })).toEqual({
      b: false,
      c: 0,
      d: '',
      e: null,
      f: [],
    });
  });

  test('an object without values, and a list without items, are none', () => {
    expect([compact({}), compact({ a: undefined }), nonEmpty([])]).toEqual([undefined, undefined, undefined]);
    expect(nonEmpty([0])).toEqual([0]);
  });
});

describe('network policy', () => {
  const ports = publishedPorts(
    [
      { name: 'sql', number: 5432 },
      { name: 'repl', number: 5433 },
    ],
    {},
  );
  const base = { selector: { app: 'db' }, ports, clients: [], upstreams: [], restrictEgress: false };

  test('peers always reach each other on every port', () => {
    expect(networkPolicySpec(base)).toEqual({
      podSelector: { matchLabels: { app: 'db' } },
      policyTypes: ['Ingress'],
      ingress: [{ from: [{ podSelector: { matchLabels: { app: 'db' } } }] }],
    });
  });

  test('clients reach the ports that are named for them', () => {
    const client = { podSelector: { matchLabels: { app: 'web' } } };
    expect(networkPolicySpec({ ...base, clients: [client], clientPorts: [ports[0]] }).ingress?.[1]).toEqual({
      from: [client],
      ports: [{ port: 5432, protocol: 'TCP' }],
    });
  });

  test('closed egress leaves peers, DNS over UDP and TCP, and upstreams', () => {
    const upstream = { ipBlock: { cidr: '198.18.0.0/15' } };
    expect(networkPolicySpec({ ...base, restrictEgress: true, upstreams: [upstream] }).egress).toEqual([
      { to: [{ podSelector: { matchLabels: { app: 'db' } } }] },
      {
        ports: [
          { port: 53, protocol: 'UDP' },
          { port: 53, protocol: 'TCP' },
        ],
      },
      { to: [upstream] },
    ]);
  });

  test('closed egress without upstreams has no empty rule, which would allow every address', () => {
    const { policyTypes, egress } = networkPolicySpec({ ...base, restrictEgress: true });
    expect(policyTypes).toEqual(['Ingress', 'Egress']);
    expect(egress).toHaveLength(2);
  });

  test('an admitted peer reaches its own ports, with their protocol', () => {
    const from = [{ podSelector: { matchLabels: { app: 'monitor' } } }];
    const admitted = [{ from, ports: publishedPorts([{ number: 8125, protocol: 'UDP' }], {}) }];
    expect(networkPolicySpec({ ...base, admitted }).ingress?.[1]).toEqual({
      from,
      ports: [{ port: 8125, protocol: 'UDP' }],
    });
  });
});

describe('service', () => {
  test('ports are published once, in order, and every one has a name', () => {
    expect(
      publishedPorts(
        [{ number: 80 }, { name: 'x', number: 80 }, { number: 80, protocol: 'UDP' }, { name: 'admin', number: 81 }],
        { admin: 'http' },
      ),
    ).toEqual([
      { name: 'tcp-80', number: 80, protocol: 'TCP', appProtocol: undefined, targetable: false },
      { name: 'udp-80', number: 80, protocol: 'UDP', appProtocol: undefined, targetable: false },
      { name: 'admin', number: 81, protocol: 'TCP', appProtocol: 'http', targetable: true },
    ]);
  });

  test('a headless Service never remaps a port', () => {
    const { ports } = headlessServiceSpec({
      selector: { a: 'b' },
      ports: publishedPorts([{ name: 'x', number: 80 }], {}),
      publishNotReadyAddresses: false,
    });
    expect(ports).toEqual([{ name: 'x', port: 80, targetPort: 80, protocol: 'TCP' }]);
  });

  test('a client Service targets by name where there is one', () => {
    const { ports } = clientServiceSpec({
      type: 'ClusterIP',
      selector: { a: 'b' },
      ports: publishedPorts([{ name: 'x', number: 80 }, { number: 81 }], {}),
    });
    expect(ports?.map((p) => p.targetPort)).toEqual(['x', 81]);
  });

  test('a peer Service has an address, publishes before readiness, and never remaps a port or targets it by name', () => {
    expect(
      peerServiceSpec({
        selector: { a: 'b' },
        ports: publishedPorts([{ name: 'x', number: 80 }], { x: 'http' }),
        ipFamilies: ['IPv4'],
      }),
    ).toEqual({
      type: 'ClusterIP',
      selector: { a: 'b' },
      publishNotReadyAddresses: true,
      ipFamilies: ['IPv4'],
      ports: [{ name: 'x', port: 80, targetPort: 80, protocol: 'TCP', appProtocol: 'http' }],
    });
  });

  test('a headless Service has no address, and publishes pods that are not ready only when asked', () => {
    const spec = (publishNotReadyAddresses: boolean) =>
      headlessServiceSpec({ selector: { a: 'b' }, ports: [], publishNotReadyAddresses });
    expect(spec(false)).toEqual({ type: 'ClusterIP', clusterIP: 'None', selector: { a: 'b' } });
    expect(spec(true).publishNotReadyAddresses).toBe(true);
  });

  test('ports that are written out replace those of the containers, and lead to a name, a number or their own number', () => {
    const explicitPorts = [
      { port: 80, targetPortName: 'web', targetPort: 8080 },
      { port: 81, targetPort: 8081, protocol: 'UDP' },
      { port: 82, name: 'admin' },
    ];
    const model = {
      type: 'ClusterIP',
      selector: { a: 'b' },
      ports: publishedPorts([{ number: 9 }], {}),
      explicitPorts,
    };
    const ports = [
      { port: 80, targetPort: 'web', protocol: 'TCP' },
      { port: 81, targetPort: 8081, protocol: 'UDP' },
      { name: 'admin', port: 82, targetPort: 82, protocol: 'TCP' },
    ];
    expect(clientServiceSpec(model)).toEqual({ type: 'ClusterIP', selector: { a: 'b' }, ports });
    expect(headlessServiceSpec({ ...model, publishNotReadyAddresses: false }).ports).toEqual(ports);
  });

  test('a UDP port is published as UDP', () => {
    const ports = publishedPorts([{ number: 53, protocol: 'UDP' }], {});
    expect(peerServiceSpec({ selector: {}, ports }).ports).toEqual([
      { name: 'udp-53', port: 53, targetPort: 53, protocol: 'UDP' },
    ]);
  });
});

describe('spread', () => {
  test('each constraint carries the selector of the set, and minDomains only where it was said', () => {
    const selector = { matchLabels: { app: 'web' } };
    expect(
      spreadConstraints(
        [
          { topologyKey: 'zone', maxSkew: 1, whenUnsatisfiable: 'ScheduleAnyway' },
          { topologyKey: 'host', maxSkew: 2, whenUnsatisfiable: 'DoNotSchedule', minDomains: 3 },
        ],
        selector,
      ),
    ).toEqual([
      { labelSelector: selector, maxSkew: 1, topologyKey: 'zone', whenUnsatisfiable: 'ScheduleAnyway' },
      { labelSelector: selector, maxSkew: 2, minDomains: 3, topologyKey: 'host', whenUnsatisfiable: 'DoNotSchedule' },
    ]);
    expect(spreadConstraints([], selector)).toEqual([]);
  });

  test('a constraint with labels of its own selects by these', () => {
    const constraint = {
      topologyKey: 'zone',
      maxSkew: 1,
      whenUnsatisfiable: 'ScheduleAnyway',
      selector: { tier: 'db' },
    };
    expect(spreadConstraints([constraint], { matchLabels: { app: 'web' } })[0].labelSelector).toEqual({
      matchLabels: { tier: 'db' },
    });
  });
});

describe('stateful set', () => {
  const model = {
    replicas: 3,
    start: 0,
    serviceName: 's',
    podManagementPolicy: 'OrderedReady',
    update: {},
    selector: {},
    template: {},
    claims: [],
  };

  test('what is immutable or has a surprising default is always written', () => {
    expect(statefulSetSpec(model)).toEqual({
      replicas: 3,
      serviceName: 's',
      podManagementPolicy: 'OrderedReady',
      updateStrategy: { type: 'RollingUpdate' },
      selector: {},
      template: {},
    });
  });

  test('updating from an ordinal on is the offset from the start', () => {
    expect(statefulSetSpec({ ...model, start: 5, update: { fromOrdinal: 7 } }).updateStrategy).toEqual({
      type: 'RollingUpdate',
      rollingUpdate: { partition: 2 },
    });
    expect(statefulSetSpec({ ...model, update: { maxUnavailable: 2 } }).updateStrategy).toEqual({
      type: 'RollingUpdate',
      rollingUpdate: { maxUnavailable: 2 },
    });
  });

  test("an autoscaler's set has no replicas", () => {
    expect('replicas' in statefulSetSpec({ ...model, replicas: undefined })).toBe(false);
  });

  test('a retention that says nothing is not written', () => {
    expect(statefulSetSpec({ ...model, retention: {} })).not.toHaveProperty('persistentVolumeClaimRetentionPolicy');
  });

  test('a start other than 0, the retention of claims and OnDelete are written', () => {
    const spec = statefulSetSpec({
      ...model,
      start: 5,
      retention: { whenScaled: 'Delete' },
      update: { onDelete: true },
    });
    expect(spec.ordinals).toEqual({ start: 5 });
    expect(spec.persistentVolumeClaimRetentionPolicy).toEqual({ whenScaled: 'Delete' });
    expect(spec.updateStrategy).toEqual({ type: 'OnDelete' });
  });
});
