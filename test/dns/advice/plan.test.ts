import { DEFAULTS, ETCD, NODE_LOCAL, REDIS, situation, text, ZONE } from './situations';
import type { Situation } from '../../../src/dns/advice/advice';
import { advise } from '../../../src/dns/advice/advise';
import { nodeLocalPlan } from '../../../src/dns/advice/plan/node-local';
import { operatorField } from '../../../src/dns/advice/plan/operator-field';
import { ownServerBlock } from '../../../src/dns/advice/plan/own-server-block';
import { hasEffectAlready, unreadReasons } from '../../../src/dns/advice/plan/plan';
import { editText } from '../../../src/dns/advice/plan/text-edit';
import { wholeText } from '../../../src/dns/advice/plan/whole-text';
import { question } from '../../../src/dns/advice/question';
import { remedy, Remedy } from '../../../src/dns/advice/remedy';
import { corefile, kubeadm } from '../../model/corefile/corefiles';

describe('the planned DNS change for NodeLocal DNSCache', () => {
  const plan = (more: object) => nodeLocalPlan(question(situation('kubeadm', more)));

  test('has no edit if there is no NodeLocal DNSCache, or its negative cache time is already 1 second', () => {
    expect(plan({})).toEqual({ refusals: [], reasons: [], costs: [] });
    expect(plan({ nodeLocal: text(NODE_LOCAL.replace('denial 9984 5', 'denial 9984 1')) }).edit).toBeUndefined();
  });

  test('starts each of its reasons and drawbacks with "NodeLocal DNSCache"', () => {
    const { reasons, costs } = plan({ nodeLocal: text(NODE_LOCAL) });
    expect([...reasons, ...costs].filter((line) => !line.startsWith('NodeLocal DNSCache: '))).toEqual([]);
    expect(costs.at(-1)).toBe(
      'NodeLocal DNSCache: if the addon manager reconciles its ConfigMap, it reverts the change',
    );
  });

  test('warns that kubespray rewrites the ConfigMap on every run', () => {
    const kubespray = nodeLocalPlan(question(situation('kubespray', { nodeLocal: text(NODE_LOCAL) })));
    expect(kubespray.costs.at(-1)).toBe(
      "NodeLocal DNSCache: kubespray's playbook rewrites this ConfigMap on every run, which reverts the change: apply it again after each run",
    );
  });

  test('names NodeLocal DNSCache and the line when it rejects the Corefile', () => {
    expect(plan({ nodeLocal: text('. {\n cache {$X}\n forward . 1.1.1.1\n}') }).refusals).toMatchObject([
      { code: 'environment-variable', where: 'NodeLocal DNSCache, Corefile line 2' },
    ]);
  });
});

describe('the planned DNS change for the OpenShift DNS operator', () => {
  test('sets the negative TTL to 1 second, unless the Corefile already has that value', () => {
    const plan = (more: object) => operatorField(question(situation('openshift', more)));
    expect([plan({}).negativeTtl, plan({ current: undefined }).negativeTtl]).toEqual([1, 1]);
    expect(plan({ current: text(corefile('OpenShift', 'cache 900 {\n denial 9984 1\n}')) })).toMatchObject({
      kind: 'nothing',
      costs: [],
    });
  });
});

describe('the plan to give Services their own CoreDNS server block', () => {
  const plan = (more: object = {}) => ownServerBlock(question(situation('aks', more)));

  test.each([
    ['aks', 53, ''],
    [
      'k3s',
      53,
      '    hosts /etc/coredns/NodeHosts . {\n        ttl 60\n        reload 15s\n        fallthrough\n    }\n',
    ],
    ['doks', 53, ''],
    [
      'gardener',
      8053,
      '    rewrite stop name suffix .svc.cluster.local.svc.cluster.local .svc.cluster.local answer auto\n',
    ],
  ])('writes the same key on %s for any Services, with or without the Corefile', (id, port, ofPlatform) => {
    const wishes: Array<Partial<Situation>> = [
      { services: [REDIS] },
      { services: [REDIS, ETCD] },
      { services: [{ ...ETCD, namespace: 'test' }], current: undefined },
      { scope: 'cluster', scopeStated: true },
    ];
    for (const wish of wishes) {
      // This Corefile of Gardener has no rewrite to copy.
      const answering = id === 'gardener' && !('current' in wish) ? '' : ofPlatform;
      expect(advise(situation(id, wish)).serverBlock).toMatchObject({
        key: 'cdk8s-stateful.server',
        text: `svc.cluster.local:${port} {
    errors
    ready
    prometheus :9153
${answering}    kubernetes cluster.local {
        ttl 5
    }
    loadbalance
    import *.override
    forward . /etc/resolv.conf
}
`,
      });
    }
  });

  test('puts the zones of the Services into one server block under a key that is given', () => {
    expect(plan({ services: [REDIS, ETCD], key: 'team-a' }).serverBlock).toMatchObject({
      key: 'team-a.server',
      text: `etcd.prod.svc.cluster.local:53 redis.prod.svc.cluster.local:53 {
    errors
    ready
    prometheus :9153
    kubernetes cluster.local {
        ttl 5
    }
    loadbalance
}
`,
    });
  });

  test('warns of two keys for one zone only if a key is given', () => {
    const warns = (more: object) => plan(more).costs.some((cost) => cost.includes('list each Service in only one key'));
    expect([warns({}), warns({ key: 'team-a' })]).toEqual([false, true]);
  });

  test('lists the options of the kubernetes plugin that are not copied', () => {
    const costs = (option: string) =>
      plan({ current: text(DEFAULTS.aks!.replace('ttl 30', option)) }).costs.filter((cost) =>
        cost.startsWith('these options of the kubernetes plugin'),
      );
    expect([costs('noendpoints'), costs('namespaces prod')]).toEqual([
      ['these options of the kubernetes plugin in the main server block are not copied: noendpoints'],
      [],
    ]);
  });

  test('is refused if the Corefile imports no server blocks', () => {
    expect(
      plan({ current: text('. {\n kubernetes cluster.local\n cache\n}') }).refusals.map(({ code }) => code),
    ).toEqual(['no-server-import']);
  });
});

describe('deciding whether a Corefile already needs no change', () => {
  const cured = (cache: string, coreDnsVersion: string, denialOnly = false) => {
    const asked = question(situation('kubeadm', { coreDnsVersion, denialOnly, current: text(kubeadm(cache)) }));
    return hasEffectAlready(asked.file, asked, remedy(asked.situation, asked.zones, undefined));
  };
  const block = (...options: string[]) => `cache 30 {\n${options.join('\n')}\n}`;

  test('says yes only if it caches no answers for the Service, on a CoreDNS that has the disable option', () => {
    expect([
      cured('cache 30', '1.11.1'),
      cured(block('disable denial'), '1.11.1'),
      cured(block('disable denial', 'disable success'), '1.11.1'),
    ]).toEqual([false, false, true]);
    expect([cured(block(`disable denial ${ZONE}`, `disable success ${ZONE}`), '1.11.1'), cured('', '1.11.1')]).toEqual([
      true,
      true,
    ]);
    expect([
      cured(block('disable denial'), '1.11.1', true),
      cured(block('disable denial', 'serve_stale'), '1.11.1', true),
    ]).toEqual([true, false]);
  });

  test('says yes only if it caches negative answers for at most 1 second, on a CoreDNS without the disable option', () => {
    expect([
      cured(block('denial 9984 1'), '1.8.0'),
      cured(block('denial 9984 2'), '1.8.0'),
      cured('cache {$TTL}', '1.8.0'),
    ]).toEqual([true, false, false]);
  });

  test('says no for a Corefile that is invalid or missing', () => {
    const asked = question(situation('kubeadm', { coreDnsVersion: '1.11.1', current: text('. {') }));
    const cure = remedy(asked.situation, asked.zones, undefined);
    expect([hasEffectAlready(asked.file, asked, cure), hasEffectAlready(undefined, asked, cure)]).toEqual([
      false,
      false,
    ]);
  });

  test('names the imported files that were not read, if there are any', () => {
    expect(unreadReasons({ between: [], inside: [] })).toEqual([]);
    expect(unreadReasons({ between: ['a/*.server', 'b'], inside: ['a/*.override'] })).toEqual([
      'not read: a/*.server, b; a server block in one of them may answer instead',
      'not read: a/*.override; plugins in one of them may answer first',
    ]);
  });
});

describe('editing the text of a Corefile', () => {
  const CURE: Remedy = { disables: true, request: { zones: [ZONE], disable: ['denial'] }, reason: '', costs: [] };
  const PLACE = { what: 'Corefile', configMap: 'coredns', namespace: 'kube-system' };
  const edited = (given: Parameters<typeof editText>[0]) => editText(given, CURE, PLACE);

  test('targets the ConfigMap that the Corefile came from, or else the default ConfigMap of the platform', () => {
    const current = text(kubeadm('cache 30'));
    expect(edited(current).edit).toMatchObject({
      current,
      name: 'coredns',
      namespace: 'kube-system',
      text: kubeadm(`cache 30 {\n       disable denial ${ZONE}\n    }`),
    });
    expect(edited({ ...current, metadata: { name: 'dns', namespace: 'infra' } }).edit).toMatchObject({
      name: 'dns',
      namespace: 'infra',
    });
  });

  test('changes nothing if there is no cache plugin or it is already configured as requested', () => {
    expect(edited(text(kubeadm('')))).toEqual({ refusals: [], unread: { between: [], inside: [] }, blocks: [] });
    expect(edited(text(kubeadm('cache {\n disable denial\n}'))).edit).toBeUndefined();
  });

  test('fails for an immutable ConfigMap, but only if it would change', () => {
    expect(edited({ ...text(kubeadm('cache 30')), immutable: true }).refusals).toMatchObject([
      { code: 'immutable', where: 'ConfigMap kube-system/coredns' },
    ]);
    expect(edited({ ...text(kubeadm('')), immutable: true }).refusals).toEqual([]);
  });

  test('fails with the line number when the cache TTL comes from an environment variable', () => {
    expect(edited(text(kubeadm('cache {$TTL}'))).refusals).toEqual([
      {
        code: 'environment-variable',
        where: 'Corefile line 16',
        message: '{$TTL} depends on the environment of CoreDNS',
        fix: 'replace the variable with its value',
      },
    ]);
  });
});

describe('the planned DNS change for a platform whose Corefile can be edited', () => {
  const plan = (id: string, more: object) => wholeText(question(situation(id, { coreDnsVersion: '1.11.1', ...more })));

  test('gives one reason for the cache setting and one for how the platform stores the Corefile', () => {
    const { kind, reasons } = plan('kubeadm', {});
    expect([kind, reasons[0].slice(0, 27), reasons[1]]).toEqual([
      'edit',
      'CoreDNS 1.11.1 supports dis',
      'kubeadm keeps a changed Corefile in its ConfigMap',
    ]);
  });

  test('has no edit if the cache plugin covers only other zones', () => {
    expect(plan('kubeadm', { current: text(kubeadm('cache 30 example.org')) })).toMatchObject({
      kind: 'nothing',
      refusals: [],
    });
  });

  test("removes the cache's disable options for all zones before a kubeadm upgrade, because any of them stops the upgrade", () => {
    const before = { aboutToUpgrade: true, kubernetesVersion: '1.30' };
    const edited = plan('kubeadm', {
      ...before,
      current: text(kubeadm('cache 30 {\n      disable denial a.test\n    }')),
    });
    expect(edited.edit?.text).toBe(kubeadm('cache 30 {\n      denial 9984 1\n    }'));
    expect(plan('kubeadm', { ...before, current: text(kubeadm('whoami')) }).kind).toBe('nothing');
  });

  test('is refused before a kubeadm upgrade of an unknown version if the Corefile already has the disable option', () => {
    expect(
      plan('kubeadm', { aboutToUpgrade: true, current: text(kubeadm('cache {\n disable denial\n}')) }).refusals,
    ).toMatchObject([{ code: 'upgrade-refuses-disable', where: 'Corefile line 17' }]);
  });

  test('is refused for the EKS add-on if the Corefile lacks the health or ready plugin that its probes need', () => {
    const current = text(DEFAULTS.eks!.replace(/ +ready\n/, ''));
    expect(plan('eks', { current })).toMatchObject({
      kind: 'refused',
      refusals: [{ code: 'no-probe', fix: 'add the ready plugin to the server block' }],
    });
    expect(plan('eks', { current: text('.:53 {\n kubernetes cluster.local\n cache 30\n}\n') }).refusals).toHaveLength(
      2,
    );
    expect(plan('eks', {}).kind).toBe('edit');
  });

  test('warns that the EKS add-on does not mount an extra file that the Corefile reads', () => {
    const current = text(DEFAULTS.eks!.replace('cache 30', 'hosts /etc/coredns/own.db\n    cache 30'));
    expect(plan('eks', { current }).costs).toContainEqual(
      expect.stringMatching(/^the add-on mounts only the Corefile key, but the Corefile also reads own\.db/),
    );
  });

  test('warns of extra files and binary keys that the Helm values would not include', () => {
    const current = text(kubeadm('hosts /etc/coredns/own.db\n    cache 30'));
    const costs = (more: object) =>
      plan('helm', { current: { ...current, ...more } }).costs.filter((cost) => /own\.db|binary/.test(cost));
    const metadata = { name: 'coredns', namespace: 'kube-system' };
    expect(costs({})).toEqual([
      'the Corefile reads own.db from its own directory, where the chart mounts only zoneFiles: provide the whole ConfigMap, so that the values include these files',
    ]);
    expect(costs({ metadata, otherData: { 'own.db': 'x' } })).toEqual([]);
    expect(costs({ metadata, binaryData: { 'x.bin': 'AA==' } })).toEqual([
      'the Helm values cannot hold the binary keys of the ConfigMap: x.bin',
    ]);
  });
});
