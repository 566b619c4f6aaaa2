import * as fc from 'fast-check';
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

describe('labels', () => {
  test('a set selects by name and instance, never by something that moves with a release', () => {
    expect(selectorLabels('postgres', 'orders')).toEqual({
      'app.kubernetes.io/name': 'postgres',
      'app.kubernetes.io/instance': 'orders',
    });
  });

  test('the controller owns three labels', () => {
    expect(CONTROLLER_LABELS).toEqual([
      'controller-revision-hash',
      'statefulset.kubernetes.io/pod-name',
      'apps.kubernetes.io/pod-index',
    ]);
  });

  test('an acknowledgement is a line of id and reason, whatever white space the reason has', () => {
    expect(
      ignoreLines([
        ['a-rule', ' one\n two '],
        ['b-rule', 'three'],
      ]),
    ).toBe('a-rule: one two\nb-rule: three');
  });
});

describe('names', () => {
  const names = { set: 'zk', service: 'zk-hs', namespace: 'prod', domain: 'k8s.example.org' };

  test('a pod is called <set>-<ordinal>', () => expect(podName('zk', 12)).toBe('zk-12'));
  test('a claim is called <claim>-<set>-<ordinal>', () => expect(claimName('data', 'zk', 0)).toBe('data-zk-0'));
  test('the claims of one template begin with <claim>-<set>', () => expect(claimPrefix('data', 'zk')).toBe('data-zk'));
  test('the Service for clients is called <set>-client', () => expect(clientServiceName('zk')).toBe('zk-client'));
  test('the governing name is <service>.<namespace>.svc.<domain>', () =>
    expect(serviceFqdn(names)).toBe('zk-hs.prod.svc.k8s.example.org'));
  test('the names of a namespace end in <namespace>.svc.<domain>', () =>
    expect(namespaceFqdn(names)).toBe('prod.svc.k8s.example.org'));
  test('a pod answers to <pod>.<governing name>', () =>
    expect(hostFqdn(names, 'zk-0')).toBe('zk-0.zk-hs.prod.svc.k8s.example.org'));
  test('short names lengthen label by label', () =>
    expect(shortNames(names, 'zk-0')).toEqual(['zk-0.zk-hs', 'zk-0.zk-hs.prod', 'zk-0.zk-hs.prod.svc']));
  test('an SRV name has the port and the protocol in lower case', () =>
    expect(srvName(names, 'client', 'TCP')).toBe('_client._tcp.zk-hs.prod.svc.k8s.example.org'));
  test('a peer Service is called <pod>-peer and answers below the namespace, not below the governing name', () => {
    expect(peerServiceName(podName('zk', 2))).toBe('zk-2-peer');
    expect(peerFqdn(names, 'zk-2')).toBe('zk-2-peer.prod.svc.k8s.example.org');
  });
  test('short names of a peer Service lengthen label by label', () =>
    expect(peerShortNames(names, 'zk-0')).toEqual(['zk-0-peer', 'zk-0-peer.prod', 'zk-0-peer.prod.svc']));
  test('the name of a peer Service tells whose it is, any other name nothing', () => {
    expect(peerServiceOf('zk-2-peer')).toEqual({ set: 'zk', ordinal: 2 });
    expect(peerServiceOf('zk-0-peer-10-peer')).toEqual({ set: 'zk-0-peer', ordinal: 10 });
    expect(
      ['zk-2', 'zk-peer', 'zk-02-peer', 'zk-2-peers', '2-peer', '-2-peer', '-peer', ''].map(peerServiceOf),
    ).toEqual(Array(8).fill(undefined));
  });

  test('the claim of an ephemeral volume is called by its pod, and then by the volume', () => {
    expect(ephemeralClaimName('scratch', 'web', 2)).toBe('web-2-scratch');
  });
});

describe('ordinals', () => {
  test('ordinals ascend from the start', () => expect(ordinals(5, 3)).toEqual([5, 6, 7]));
  test('no pods, no ordinals, whatever the number', () =>
    expect([ordinals(0, 0), ordinals(0, -2), ordinals(0, NaN), ordinals(0, Infinity)]).toEqual([[], [], [], []]));
  test('more pods than a cluster runs are refused before their names fill the memory', () =>
    expect(() => ordinals(0, 1e9)).toThrow(
      'the names of 1000000000 pods were requested, but a cluster runs at most 150000 pods; write a smaller number of replicas',
    ));
  test('a partition counts from the start, not from zero', () =>
    expect([partitionOffset(6, 5), partitionOffset(2, 0)]).toEqual([1, 2]));

  test('a single pod has the start as its ordinal', () => expect(ordinals(5, 1)).toEqual([5]));
});

describe('quorum', () => {
  test.each([
    [1, 1, 0],
    [2, 2, 0],
    [3, 2, 1],
    [4, 3, 1],
    [5, 3, 2],
    [7, 4, 3],
  ])('of %i members %i are a majority and %i may be away', (n, q, f) => {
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

  test('integers stay, other text is neither', () => {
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

describe('stable id', () => {
  test('the same name has the same id for ever', () => {
    expect(stableId('kafka-0.kafka.prod.svc.cluster.local')).toBe('4qvK-N49TSaZ20IOAJvJew');
    expect(stableUuid('kafka-0.kafka.prod.svc.cluster.local')).toBe('e2abcaf8-de3d-4d26-99db-420e009bc97b');
  });

  test('an id is a version 4 UUID in base64url, 22 characters, and never begins like an option', () => {
    fc.assert(
      fc.property(fc.string(), (name) => {
        const id = stableId(name);
        const bytes = Buffer.from(id, 'base64url');
        expect(id).toMatch(/^[A-Za-z0-9_][A-Za-z0-9_-]{21}$/);
        expect([bytes.length, bytes[6] >> 4, bytes[8] >> 6]).toEqual([16, 4, 2]);
        expect(stableUuid(name).replace(/-/g, '')).toBe(bytes.toString('hex'));
      }),
    );
  });

  test('a name whose first hash begins with a dash has the id of its second hash', () => {
    expect(stableId('kafka-6')).toBe('CQBkrsGqQsu-_SW7qtPDuQ');
  });
});

describe('template', () => {
  const names = { set: 'zk', service: 'zk-hs', namespace: 'prod', domain: 'cluster.local' };
  const second = knownMember(names, 1);
  const env = ownByEnv(names, 'POD_NAME', 'POD_ORDINAL');
  const shell = ownByShell(names, 'POD_NAME');

  test('a known member fills every placeholder', () => {
    expect(
      fill('{name} {host} {fqdn} {ordinal} {ordinal+1} {ordinal-1} {service} {serviceFqdn} {namespace}', second),
    ).toBe('zk-1 zk-1.zk-hs zk-1.zk-hs.prod.svc.cluster.local 1 2 0 zk-hs zk-hs.prod.svc.cluster.local prod');
    expect(fill('{id}/{uuid}', second)).toMatch(/^[\w-]{22}\/[0-9a-f-]{36}$/);
    expect(templateProblems('{name}{id}', second)).toEqual([]);
  });

  test('a peer Service is named after the pod, at synth, by the kubelet and by a shell', () => {
    expect(fill('{peer} {peerFqdn}', second)).toBe('zk-1-peer zk-1-peer.prod.svc.cluster.local');
    expect(fill('{peer} {peerFqdn}', env)).toBe('$(POD_NAME)-peer $(POD_NAME)-peer.prod.svc.cluster.local');
    expect(fill('{peer} {peerFqdn}', shell)).toBe('${POD_NAME}-peer ${POD_NAME}-peer.prod.svc.cluster.local');
  });

  test('a template says whether it needs peer Services', () => {
    expect(['{name}={peerFqdn}', '{peer+1}', '{fqdn}', '{peers}', 'peer'].map(peerPlaceholder)).toEqual([
      '{peerFqdn}',
      '{peer+1}',
      undefined,
      undefined,
      undefined,
    ]);
  });

  test('other braces stay, so JSON and shell templates work', () => {
    expect(fill('{"_id":{ordinal},"host":"{fqdn}:27017"} ${X} {1}', second)).toBe(
      '{"_id":1,"host":"zk-1.zk-hs.prod.svc.cluster.local:27017"} ${X} {1}',
    );
    expect(templateProblems('{"_id":{ordinal}}', second)).toEqual([]);
  });

  test('a pod names itself through a variable that the kubelet expands', () => {
    expect(fill('https://{fqdn}:2380 {name} {ordinal}', env)).toBe(
      'https://$(POD_NAME).zk-hs.prod.svc.cluster.local:2380 $(POD_NAME) $(POD_ORDINAL)',
    );
  });

  test('a shell can calculate with its ordinal', () => {
    expect(fill('{name} {ordinal} {ordinal+100} {ordinal-1}', shell)).toBe(
      '${POD_NAME} ${POD_NAME##*-} $((${POD_NAME##*-}+100)) $((${POD_NAME##*-}-1))',
    );
  });

  test('fails an unknown placeholder by name', () => {
    expect(templateProblems('{nmae}', second)).toEqual([
      '{nmae} is not a placeholder (known: {name}, {fqdn}, {host}, {ordinal}, {service}, {serviceFqdn}, {namespace}, {id}, {uuid}, {peer}, {peerFqdn})',
    ]);
  });

  test('fails an offset on anything but the ordinal', () => {
    expect(templateProblems('{name+1}', second)).toEqual(['{name+1}: only {ordinal} takes an offset']);
  });

  test('fails what the kubelet cannot calculate, and what an old cluster cannot know', () => {
    expect(templateProblems('{ordinal+1}', env)).toEqual([
      '{ordinal+1}: the kubelet cannot do arithmetic: use selfShell(), byOrdinal(), or ordinalsStart',
    ]);
    expect(templateProblems('{ordinal}', ownByEnv(names, 'POD_NAME', undefined))).toEqual([
      '{ordinal}: this Kubernetes version has no pod-index label, and the kubelet cannot extract the ordinal from $(POD_NAME): ' +
        "start a shell and write selfShell('{ordinal}') in its script (sh -c), or set the commands with byOrdinal()",
    ]);
    expect(templateProblems('{ordinal+1}', ownByEnv(names, 'POD_NAME', undefined))[0]).toContain(
      "write selfShell('{ordinal+1}')",
    );
    expect(templateProblems('{ordinal-1}', ownByEnv(names, 'POD_NAME', undefined))[0]).toContain(
      "write selfShell('{ordinal-1}')",
    );
    expect(templateProblems('{uuid}', env)).toEqual([
      '{uuid}: it can be computed only during the synth, not inside the pod: use peers() or byOrdinal()',
    ]);
    expect(templateProblems('{id}', shell)).toEqual([
      '{id}: it can be computed only during the synth, not inside the pod: use peers() or byOrdinal()',
    ]);
  });

  test('a word that is no placeholder stays, and so does an offset on a name', () => {
    expect(fill('{constructor} {name+1}', second)).toBe('{constructor} {name+1}');
  });
});
