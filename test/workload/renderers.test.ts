import { execFileSync, spawnSync } from 'child_process';
import * as fc from 'fast-check';
import { TO_OTHER_DNS_PODS } from './dns-egress';
import { protectionName } from '../../src/model/identity/names';
import { shellWord } from '../../src/model/identity/shell-word';
import { disruptionBudgetSpec } from '../../src/workload/budget/budget-spec';
import { claimTemplate } from '../../src/workload/claims/claim-spec';
import { byOrdinalCommand } from '../../src/workload/pod/own-name/by-ordinal-spec';
import { publishedPorts } from '../../src/workload/pod/ports';
import { spreadConstraints } from '../../src/workload/pod/spread-spec';
import { networkPolicySpec } from '../../src/workload/services/network-policy-spec';
import { clientServiceSpec, headlessServiceSpec, peerServiceSpec } from '../../src/workload/services/service-spec';
import { protectionPolicySpec } from '../../src/workload/stateful-set/protection-spec';
import { statefulSetSpec } from '../../src/workload/stateful-set/stateful-set-spec';
import { compact, nonEmpty } from '../../src/workload/values/compact';
import { quantity } from '../../src/workload/values/quantity';
import { sampleSize } from '../sample';

describe('the shell command that byOrdinal() renders', () => {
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

  test('runs the command for the ordinal of its pod in a real shell', () => {
    expect([run('redis-0'), run('redis-10'), run('redis-1'), run('my-set-0')]).toEqual([
      'master',
      'ten',
      "replica of it's $HOME",
      'master',
    ]);
  });

  test('stays the same byte for byte, since any change would restart every pod', () => {
    expect(byOrdinalCommand('POD_NAME', [{ ordinal: 0, command: ['a'] }], ['b'])).toEqual([
      '/bin/sh',
      '-c',
      'case "$POD_NAME" in\n*-0) exec a "$@" ;;\n*) exec b "$@" ;;\nesac',
      'sh',
    ]);
  });

  test('passes the args of the container to the chosen command', () => {
    expect(run('redis-0', ['--port', '1 2'])).toBe('master --port 1 2');
  });

  test('exits with an error that names the pod if its ordinal has no command', () => {
    const [shell, ...rest] = byOrdinalCommand('POD_NAME', [{ ordinal: 0, command: ['true'] }], undefined);
    const { status, stderr } = spawnSync(shell, rest, {
      env: { ...process.env, POD_NAME: 'redis-1' },
      encoding: 'utf8',
    });
    expect([status, stderr.trim()]).toEqual([64, 'no command for redis-1']);
  });

  test('quotes any string so that a real shell reads it as one word', async () => {
    await fc.assert(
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
      { numRuns: sampleSize(30) },
    );
  });
});

describe('rendering a volume claim template', () => {
  test.each([
    [10 * 1024 * 1024, '10Gi'],
    [1536 * 1024, '1536Mi'],
    [1, '1Ki'],
    [0, '0Ki'],
    [1024 ** 3, '1Ti'],
    [1024 ** 5, '1024Pi'],
  ])('writes %i KiB as %s, the largest unit that gives a whole number', (kibibytes, text) => {
    expect(quantity(kibibytes)).toBe(text);
  });

  test('includes apiVersion, kind and volumeMode, as the API server stores them', () => {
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

describe('the ValidatingAdmissionPolicy of preventDeletion', () => {
  const redis = { set: 'redis', namespace: 'cache', claims: ['data', 'log'] };

  test('matches only deletions of the StatefulSet, its PVCs and its namespace', () => {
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

  test('escapes a dot in the name of the StatefulSet, and matches no PVC if there are no claim templates', () => {
    const ofClaims = (claims: string[]) =>
      protectionPolicySpec({ set: 'a.b', namespace: 'cache', claims }).matchConditions![0].expression;
    expect(ofClaims(['data'])).toContain("matches('^(data)-a[.]b-[0-9]+$')");
    expect(ofClaims([])).toContain("== 'persistentvolumeclaims' ? false :");
  });

  test('has a name that includes both the StatefulSet and its namespace', () => {
    expect(protectionName('b', 'a')).not.toBe(protectionName('a', 'b'));
    expect(protectionName('redis', 'cache')).toBe('redis.cache.deletion-protection');
  });
});

describe('rendering a PodDisruptionBudget', () => {
  const spec = (intent: object, replicas: number) => disruptionBudgetSpec({ intent, replicas, selector: {} });

  test('converts percentages into the integers that the disruption controller would compute', () => {
    expect([spec({ minAvailable: '51%' }, 3), spec({ maxUnavailable: '34%' }, 3)]).toEqual([
      { minAvailable: 2, selector: {} },
      { maxUnavailable: 2, selector: {} },
    ]);
  });

  test('computes minAvailable for a majority, or for all members, from the replicas', () => {
    expect([spec({ majority: true }, 7).minAvailable, spec({ everyMember: true }, 7).minAvailable]).toEqual([4, 7]);
  });

  test('never sets both minAvailable and maxUnavailable, which the API server would reject', () => {
    expect(spec({ majority: true, maxUnavailable: 1 }, 5)).toEqual({ minAvailable: 3, selector: {} });
  });

  test('passes on a string that is not a percentage, so that validation can report it', () => {
    expect(spec({ maxUnavailable: 'half' }, 3)).toEqual({ maxUnavailable: 'half', selector: {} });
  });
});

describe('removing empty values from a manifest', () => {
  test('drops a key whose value is undefined, but keeps false, zero, null and empty values', () => {
    expect(compact({ a: undefined, b: false, c: 0, d: '', e: null, f: [] })).toEqual({
      b: false,
      c: 0,
      d: '',
      e: null,
      f: [],
    });
  });

  test('turns an object without values, and an empty list, into undefined', () => {
    expect([compact({}), compact({ a: undefined }), nonEmpty([])]).toEqual([undefined, undefined, undefined]);
    expect(nonEmpty([0])).toEqual([0]);
  });
});

describe('rendering a NetworkPolicy', () => {
  const ports = publishedPorts(
    [
      { name: 'sql', number: 5432 },
      { name: 'repl', number: 5433 },
    ],
    {},
  );
  const base = { selector: { app: 'db' }, ports, clients: [], upstreams: [], restrictEgress: false };

  test('always lets the pods of the StatefulSet reach each other on every port', () => {
    expect(networkPolicySpec(base)).toEqual({
      podSelector: { matchLabels: { app: 'db' } },
      policyTypes: ['Ingress'],
      ingress: [{ from: [{ podSelector: { matchLabels: { app: 'db' } } }] }],
    });
  });

  test('lets clients reach only the ports in clientPorts', () => {
    const client = { podSelector: { matchLabels: { app: 'web' } } };
    expect(networkPolicySpec({ ...base, clients: [client], clientPorts: [ports[0]] }).ingress?.[1]).toEqual({
      from: [client],
      ports: [{ port: 5432, protocol: 'TCP' }],
    });
  });

  test('with restrictEgress, allows egress to the other pods, to DNS over UDP and TCP, and to upstreams', () => {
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
      ...TO_OTHER_DNS_PODS,
    ]);
  });

  test('with restrictEgress and no upstreams, renders no empty rule, which would allow every address', () => {
    const { policyTypes, egress } = networkPolicySpec({ ...base, restrictEgress: true });
    expect(policyTypes).toEqual(['Ingress', 'Egress']);
    expect(egress?.slice(2)).toEqual(TO_OTHER_DNS_PODS);
  });

  test('gives an additionally allowed source, such as a monitoring pod, its own ingress rule with its ports and their protocol', () => {
    const from = [{ podSelector: { matchLabels: { app: 'monitor' } } }];
    const admitted = [{ from, ports: publishedPorts([{ number: 8125, protocol: 'UDP' }], {}) }];
    expect(networkPolicySpec({ ...base, admitted }).ingress?.[1]).toEqual({
      from,
      ports: [{ port: 8125, protocol: 'UDP' }],
    });
  });
});

describe('rendering a Service', () => {
  test('each container port is listed once, in order, and an unnamed port gets a generated name', () => {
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

  test('a headless Service uses the same number for port and targetPort', () => {
    const { ports } = headlessServiceSpec({
      selector: { a: 'b' },
      ports: publishedPorts([{ name: 'x', number: 80 }], {}),
      publishNotReadyAddresses: false,
    });
    expect(ports).toEqual([{ name: 'x', port: 80, targetPort: 80, protocol: 'TCP' }]);
  });

  test('a client Service uses the port name as targetPort if the port has one', () => {
    const { ports } = clientServiceSpec({
      type: 'ClusterIP',
      selector: { a: 'b' },
      ports: publishedPorts([{ name: 'x', number: 80 }, { number: 81 }], {}),
    });
    expect(ports?.map((p) => p.targetPort)).toEqual(['x', 81]);
  });

  test('a peer Service has a cluster IP, publishes pods that are not ready, and uses the port number as targetPort', () => {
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

  test('a headless Service has no cluster IP, and publishes pods that are not ready only on request', () => {
    const spec = (publishNotReadyAddresses: boolean) =>
      headlessServiceSpec({ selector: { a: 'b' }, ports: [], publishNotReadyAddresses });
    expect(spec(false)).toEqual({ type: 'ClusterIP', clusterIP: 'None', selector: { a: 'b' } });
    expect(spec(true).publishNotReadyAddresses).toBe(true);
  });

  test('explicitly listed ports replace the container ports, and each targets its targetPortName, else its targetPort, else its own number', () => {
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

describe('rendering topology spread constraints', () => {
  test('each constraint gets the selector of the StatefulSet, and minDomains only if it is set', () => {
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

  test('a constraint with its own selector does not get the selector of the StatefulSet', () => {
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

describe('rendering the spec of a StatefulSet', () => {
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

  test('always writes replicas, serviceName, podManagementPolicy and the update strategy, even with default values', () => {
    expect(statefulSetSpec(model)).toEqual({
      replicas: 3,
      serviceName: 's',
      podManagementPolicy: 'OrderedReady',
      updateStrategy: { type: 'RollingUpdate' },
      selector: {},
      template: {},
    });
  });

  test('writes fromOrdinal as a partition relative to the start ordinal, and passes maxUnavailable on', () => {
    expect(statefulSetSpec({ ...model, start: 5, update: { fromOrdinal: 7 } }).updateStrategy).toEqual({
      type: 'RollingUpdate',
      rollingUpdate: { partition: 2 },
    });
    expect(statefulSetSpec({ ...model, update: { maxUnavailable: 2 } }).updateStrategy).toEqual({
      type: 'RollingUpdate',
      rollingUpdate: { maxUnavailable: 2 },
    });
  });

  test('omits replicas for an autoscaled StatefulSet', () => {
    expect('replicas' in statefulSetSpec({ ...model, replicas: undefined })).toBe(false);
  });

  test('omits an empty PVC retention policy', () => {
    expect(statefulSetSpec({ ...model, retention: {} })).not.toHaveProperty('persistentVolumeClaimRetentionPolicy');
  });

  test('writes a start ordinal other than 0, a PVC retention policy and the OnDelete strategy', () => {
    const spec = statefulSetSpec({
      ...model,
      start: 5,
      retention: { whenScaled: 'Delete' },
      update: { type: 'OnDelete' },
    });
    expect(spec.ordinals).toEqual({ start: 5 });
    expect(spec.persistentVolumeClaimRetentionPolicy).toEqual({ whenScaled: 'Delete' });
    expect(spec.updateStrategy).toEqual({ type: 'OnDelete' });
  });
});
