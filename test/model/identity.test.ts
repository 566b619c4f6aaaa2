import * as fc from 'fast-check';
import { isDomain } from '../../src/model/identity/dns-names';
import { CONTROLLER_LABELS, ignoreLines, selectorLabels } from '../../src/model/identity/labels';
import {
  claimName,
  claimPrefix,
  clientServiceName,
  ephemeralClaimName,
  hostFqdn,
  namespaceFqdn,
  peerFqdn,
  peerServiceName,
  peerServiceOf,
  peerShortNames,
  podName,
  serviceFqdn,
  shortNames,
  splitOrdinal,
  srvName,
} from '../../src/model/identity/names';
import { ordinals, partitionOffset } from '../../src/model/identity/ordinals';
import { majority, scaled, tolerated } from '../../src/model/identity/quorum';
import { stableId, stableUuid } from '../../src/model/identity/stable-id';
import {
  fill,
  knownMember,
  ownByEnv,
  ownByShell,
  peerPlaceholder,
  templateProblems,
} from '../../src/model/identity/template';

describe('the labels and annotations of a StatefulSet', () => {
  test('the selector uses only the name and instance labels, which do not change between releases', () => {
    expect(selectorLabels('postgres', 'orders')).toEqual({
      'app.kubernetes.io/name': 'postgres',
      'app.kubernetes.io/instance': 'orders',
    });
  });

  test('three pod labels are reserved for the StatefulSet controller', () => {
    expect(CONTROLLER_LABELS).toEqual([
      'controller-revision-hash',
      'statefulset.kubernetes.io/pod-name',
      'apps.kubernetes.io/pod-index',
    ]);
  });

  test('each ignored rule is written as one line with its id and its reason, with whitespace collapsed', () => {
    expect(
      ignoreLines([
        ['a-rule', ' one\n two '],
        ['b-rule', 'three'],
      ]),
    ).toBe('a-rule: one two\nb-rule: three');
  });
});

describe('the names that are derived from a StatefulSet', () => {
  const names = { set: 'zk', service: 'zk-hs', namespace: 'prod', domain: 'k8s.example.org' };

  test('a pod is called <set>-<ordinal>', () => expect(podName('zk', 12)).toBe('zk-12'));
  test('a PVC is called <claim>-<set>-<ordinal>', () => expect(claimName('data', 'zk', 0)).toBe('data-zk-0'));
  test('the PVCs of one claim template begin with <claim>-<set>', () =>
    expect(claimPrefix('data', 'zk')).toBe('data-zk'));
  test.each([
    ['zk-12', { prefix: 'zk', ordinal: 12 }],
    ['data-zk-3-0', { prefix: 'data-zk-3', ordinal: 0 }],
    ['zk', undefined],
    ['zk-0-peer', undefined],
    ['-0', undefined],
  ])('the name %s is split at its last number, if it ends with one', (name, parts) =>
    expect(splitOrdinal(name)).toEqual(parts),
  );
  test('the Service for clients is called <set>-client', () => expect(clientServiceName('zk')).toBe('zk-client'));
  test('the DNS name of the governing Service is <service>.<namespace>.svc.<domain>', () =>
    expect(serviceFqdn(names)).toBe('zk-hs.prod.svc.k8s.example.org'));
  test('the DNS names in a namespace end in <namespace>.svc.<domain>', () =>
    expect(namespaceFqdn(names)).toBe('prod.svc.k8s.example.org'));
  test('the DNS name of a pod is <pod>.<DNS name of the governing Service>', () =>
    expect(hostFqdn(names, 'zk-0')).toBe('zk-0.zk-hs.prod.svc.k8s.example.org'));
  test('the short DNS names of a pod are <pod>.<service>, then with the namespace, then with svc', () =>
    expect(shortNames(names, 'zk-0')).toEqual(['zk-0.zk-hs', 'zk-0.zk-hs.prod', 'zk-0.zk-hs.prod.svc']));
  test('an SRV name has the port and the protocol in lower case', () =>
    expect(srvName(names, 'client', 'TCP')).toBe('_client._tcp.zk-hs.prod.svc.k8s.example.org'));
  test('the Service for a single pod is called <pod>-peer, and its DNS name is directly below the namespace', () => {
    expect(peerServiceName(podName('zk', 2))).toBe('zk-2-peer');
    expect(peerFqdn(names, 'zk-2')).toBe('zk-2-peer.prod.svc.k8s.example.org');
  });
  test('the short DNS names of the Service for a single pod are <pod>-peer, then with the namespace, then with svc', () =>
    expect(peerShortNames(names, 'zk-0')).toEqual(['zk-0-peer', 'zk-0-peer.prod', 'zk-0-peer.prod.svc']));
  test('the StatefulSet and the ordinal are parsed from a name of the form <set>-<ordinal>-peer, and from no other name', () => {
    expect(peerServiceOf('zk-2-peer')).toEqual({ set: 'zk', ordinal: 2 });
    expect(peerServiceOf('zk-0-peer-10-peer')).toEqual({ set: 'zk-0-peer', ordinal: 10 });
    expect(
      ['zk-2', 'zk-peer', 'zk-02-peer', 'zk-2-peers', '2-peer', '-2-peer', '-peer', ''].map(peerServiceOf),
    ).toEqual(Array(8).fill(undefined));
  });

  test('the PVC of an ephemeral volume is called <pod>-<volume>', () => {
    expect(ephemeralClaimName('scratch', 'web', 2)).toBe('web-2-scratch');
  });
});

describe('the ordinals of a StatefulSet', () => {
  test('count upwards from the start ordinal', () => expect(ordinals(5, 3)).toEqual([5, 6, 7]));
  test('are an empty list if the number of replicas is zero, negative or not finite', () =>
    expect([ordinals(0, 0), ordinals(0, -2), ordinals(0, NaN), ordinals(0, Infinity)]).toEqual([[], [], [], []]));
  test('are refused for more pods than a cluster can run, instead of exhausting the memory', () =>
    expect(() => ordinals(0, 1e9)).toThrow(
      'the names of 1000000000 pods were requested, but a cluster runs at most 150000 pods; write a smaller number of replicas',
    ));
  test('are counted from the start ordinal, not from zero, when a partition is applied', () =>
    expect([partitionOffset(6, 5), partitionOffset(2, 0)]).toEqual([1, 2]));

  test('consist of the start ordinal alone if there is one replica', () => expect(ordinals(5, 1)).toEqual([5]));
});

describe('quorum and disruption arithmetic', () => {
  test.each([
    [1, 1, 0],
    [2, 2, 0],
    [3, 2, 1],
    [4, 3, 1],
    [5, 3, 2],
    [7, 4, 3],
  ])('with %i members, the majority is %i and %i may be unavailable', (n, q, f) => {
    expect([majority(n), tolerated(n)]).toEqual([q, f]);
  });

  test('percentages round up, as the disruption controller does', () => {
    expect([
      scaled('50%', 3),
      scaled('34%', 3),
      scaled('33%', 3),
      scaled('1%', 3),
      scaled('0%', 3),
      scaled('100%', 3),
    ]).toEqual([2, 2, 1, 1, 0, 3]);
  });

  test('an integer is used as it is, and a value that is neither an integer nor a whole percentage gives no result', () => {
    expect([scaled(2, 5), scaled('2', 5), scaled('x%', 5), scaled(undefined, 5), scaled('1.5%', 5)]).toEqual([
      2,
      undefined,
      undefined,
      undefined,
      undefined,
    ]);
    expect([scaled('50%x', 4), scaled(['50%'], 4)]).toEqual([undefined, undefined]);
  });
});

describe('the stable id that is derived from a DNS name', () => {
  test('never changes for a given name', () => {
    expect(stableId('kafka-0.kafka.prod.svc.cluster.local')).toBe('4qvK-N49TSaZ20IOAJvJew');
    expect(stableUuid('kafka-0.kafka.prod.svc.cluster.local')).toBe('e2abcaf8-de3d-4d26-99db-420e009bc97b');
  });

  test('is a version 4 UUID in 22 characters of base64url, and never begins with a dash', async () => {
    await fc.assert(
      fc.property(fc.string(), (name) => {
        const id = stableId(name);
        const bytes = Buffer.from(id, 'base64url');
        expect(id).toMatch(/^[A-Za-z0-9_][A-Za-z0-9_-]{21}$/);
        expect([bytes.length, bytes[6] >> 4, bytes[8] >> 6]).toEqual([16, 4, 2]);
        expect(stableUuid(name).replace(/-/g, '')).toBe(bytes.toString('hex'));
      }),
    );
  });

  test('is hashed a second time if it would otherwise begin with a dash', () => {
    expect(stableId('kafka-6')).toBe('CQBkrsGqQsu-_SW7qtPDuQ');
  });
});

describe("placeholders in a template for a member's name", () => {
  const names = { set: 'zk', service: 'zk-hs', namespace: 'prod', domain: 'cluster.local' };
  const second = knownMember(names, 1);
  const env = ownByEnv(names, 'POD_NAME', 'POD_ORDINAL');
  const shell = ownByShell(names, 'POD_NAME');

  test('every placeholder is filled in for a member whose ordinal is known at synth time', () => {
    expect(
      fill('{name} {host} {fqdn} {ordinal} {ordinal+1} {ordinal-1} {service} {serviceFqdn} {namespace}', second),
    ).toBe('zk-1 zk-1.zk-hs zk-1.zk-hs.prod.svc.cluster.local 1 2 0 zk-hs zk-hs.prod.svc.cluster.local prod');
    expect(fill('{id}/{uuid}', second)).toMatch(/^[\w-]{22}\/[0-9a-f-]{36}$/);
    expect(templateProblems('{name}{id}', second)).toEqual([]);
  });

  test('{peer} and {peerFqdn} name the Service of the pod, whether the synth, the kubelet or a shell expands them', () => {
    expect(fill('{peer} {peerFqdn}', second)).toBe('zk-1-peer zk-1-peer.prod.svc.cluster.local');
    expect(fill('{peer} {peerFqdn}', env)).toBe('$(POD_NAME)-peer $(POD_NAME)-peer.prod.svc.cluster.local');
    expect(fill('{peer} {peerFqdn}', shell)).toBe('${POD_NAME}-peer ${POD_NAME}-peer.prod.svc.cluster.local');
  });

  test('{peer} and {peerFqdn} are recognized as needing a Service for each pod, and {fqdn} is not', () => {
    expect(['{name}={peerFqdn}', '{peer+1}', '{fqdn}', '{peers}', 'peer'].map(peerPlaceholder)).toEqual([
      '{peerFqdn}',
      '{peer+1}',
      undefined,
      undefined,
      undefined,
    ]);
  });

  test('braces that are not placeholders are kept, so JSON and shell syntax still work', () => {
    expect(fill('{"_id":{ordinal},"host":"{fqdn}:27017"} ${X} {1}', second)).toBe(
      '{"_id":1,"host":"zk-1.zk-hs.prod.svc.cluster.local:27017"} ${X} {1}',
    );
    expect(templateProblems('{"_id":{ordinal}}', second)).toEqual([]);
  });

  test("a pod's own name and ordinal become $(VARIABLE) references that the kubelet expands", () => {
    expect(fill('https://{fqdn}:2380 {name} {ordinal}', env)).toBe(
      'https://$(POD_NAME).zk-hs.prod.svc.cluster.local:2380 $(POD_NAME) $(POD_ORDINAL)',
    );
  });

  test('an ordinal with an offset becomes shell arithmetic in a shell template', () => {
    expect(fill('{name} {ordinal} {ordinal+100} {ordinal-1}', shell)).toBe(
      '${POD_NAME} ${POD_NAME##*-} $((${POD_NAME##*-}+100)) $((${POD_NAME##*-}-1))',
    );
  });

  test('an unknown placeholder is reported together with the known ones', () => {
    expect(templateProblems('{nmae}', second)).toEqual([
      '{nmae} is not a placeholder (known: {name}, {fqdn}, {host}, {ordinal}, {service}, {serviceFqdn}, {namespace}, {id}, {uuid}, {peer}, {peerFqdn})',
    ]);
  });

  test('an offset is rejected on any placeholder except {ordinal}', () => {
    expect(templateProblems('{name+1}', second)).toEqual(['{name+1}: only {ordinal} takes an offset']);
  });

  test('a placeholder is rejected if the pod cannot compute it, such as {ordinal} without the pod-index label', () => {
    expect(templateProblems('{ordinal+1}', env)).toEqual([
      '{ordinal+1}: the kubelet cannot do arithmetic: start a shell and use selfShell() in its script, as in ' +
        "['sh', '-c', 'exec server --id=' + workload.selfShell('{ordinal+1}')], which also works as a command of byOrdinal(); or set ordinalsStart",
    ]);
    expect(templateProblems('{ordinal}', ownByEnv(names, 'POD_NAME', undefined))).toEqual([
      '{ordinal}: this Kubernetes version has no pod-index label, and the kubelet cannot extract the ordinal from $(POD_NAME): ' +
        "start a shell and use selfShell() in its script, as in ['sh', '-c', 'exec server --id=' + workload.selfShell('{ordinal}')], " +
        'which also works as a command of byOrdinal()',
    ]);
    expect(templateProblems('{ordinal+1}', ownByEnv(names, 'POD_NAME', undefined))[0]).toContain(
      "workload.selfShell('{ordinal+1}')",
    );
    expect(templateProblems('{ordinal-1}', ownByEnv(names, 'POD_NAME', undefined))[0]).toContain(
      "workload.selfShell('{ordinal-1}')",
    );
    expect(templateProblems('{uuid}', env)).toEqual([
      '{uuid}: it can be computed only during the synth, not inside the pod: use peers() or byOrdinal()',
    ]);
    expect(templateProblems('{id}', shell)).toEqual([
      '{id}: it can be computed only during the synth, not inside the pod: use peers() or byOrdinal()',
    ]);
  });

  test('an unknown word in braces and an offset on {name} are left unchanged', () => {
    expect(fill('{constructor} {name+1}', second)).toBe('{constructor} {name+1}');
  });
});

test('a label of a domain can have 63 characters, but not 64', () => {
  expect([63, 64].map((length) => isDomain(`${'a'.repeat(length)}.local`))).toEqual([true, false]);
});
