import { App, Chart, Testing } from 'cdk8s';
import { DEFAULTS, NODE_LOCAL } from './advice/situations';
import { CoreDnsPatch, CoreDnsPatchProps, CurrentCorefile, DnsPlatform, DnsScope } from '../../src';
import { kept } from '../../src/dns/advice/delivery/gitops';
import { guardOf, helmApps } from '../helm-chart';
import { kubeadm } from '../model/corefile/corefiles';

type Props = Partial<CoreDnsPatchProps>;

const helmApp = helmApps();
const disabled = (zone: string) => kubeadm(`cache 30 {\n disable success ${zone}\n disable denial ${zone}\n }`);
const PATCHED = disabled('db.prod.svc.cluster.local');
const WHOLE_CLUSTER = disabled('cluster.local');
const IN_RELEASE = kept({ 'meta.helm.sh/release-name': 'shop' });
const on = (kubernetesVersion: string, options = {}) => ({
  platform: DnsPlatform.kubeadm({ kubernetesVersion, ...options }),
});

function fetched(Corefile: string, annotations?: object): Props {
  const metadata = { name: 'coredns', namespace: 'kube-system', uid: '1', annotations };
  return {
    current: CurrentCorefile.fromConfigMap(JSON.stringify({ kind: 'ConfigMap', metadata, data: { Corefile } })),
  };
}

function objects(app: App, ...patches: Props[]): any[] {
  const chart = new Chart(app, 'dns');
  patches.forEach(
    (props, i) =>
      new CoreDnsPatch(chart, `patch-${i}`, {
        ...on('1.31'),
        services: ['db.prod'],
        ownsConfiguration: true,
        ...props,
      }),
  );
  return Testing.synth(chart);
}

describe('CoreDnsPatch in a Helm chart', () => {
  test.each<[string, Props]>([
    ['coredns', fetched(kubeadm('cache 30'))],
    ['coredns-custom', { platform: DnsPlatform.k3s(), ...fetched(DEFAULTS.k3s!) }],
  ])('guards the ConfigMap %s', (name, props) => {
    expect(guardOf(objects(helmApp(), props)[0])).toContain(`lookup \`v1\` \`ConfigMap\` \`kube-system\` \`${name}\``);
    expect(guardOf(objects(new App(), props)[0])).toBeUndefined();
  });

  test.each<[string, string, object | undefined, Props]>([
    ['belongs to a release', PATCHED, IN_RELEASE, {}],
    ['has lost its annotations', PATCHED, undefined, {}],
    [
      'has the shortest TTL',
      kubeadm('cache 30 {\n denial 9984 1\n }'),
      undefined,
      on('1.31', { aboutToUpgrade: true }),
    ],
    ['covers the whole cluster', WHOLE_CLUSTER, undefined, { scope: DnsScope.CLUSTER }],
    ['differs from the default only in its annotations', WHOLE_CLUSTER, IN_RELEASE, on('1.32')],
  ])('keeps rendering a patched Corefile that %s', (_, Corefile, annotations, others) => {
    const props = { ...fetched(Corefile, annotations), ...others };
    const found = objects(helmApp(), props);
    expect(found).toMatchObject([{ metadata: { name: 'coredns' }, data: { Corefile } }]);
    expect(guardOf(found[0])).toContain('lookup');
    const unstated = { ...props, ownsConfiguration: undefined };
    expect(() => objects(helmApp(), unstated)).toThrow('owner-unknown');
    expect(objects(new App(), unstated)).toEqual([]);
  });

  test.each<[string, Props]>([
    ['the default of kubeadm 1.32', { ...fetched(WHOLE_CLUSTER), ...on('1.32') }],
    ['that default with the widest scope', { ...fetched(WHOLE_CLUSTER), ...on('1.32'), scope: DnsScope.CLUSTER }],
    ['a ConfigMap that kubectl has applied with our annotations', fetched(PATCHED, kept())],
  ])('does not bring %s into the release', (_, props) => {
    expect(objects(helmApp(), { ...props, ownsConfiguration: undefined })).toEqual([]);
  });

  test('keeps rendering the patched Corefile of NodeLocal DNSCache', () => {
    const behind = (text: string): Props => ({
      ...fetched(PATCHED),
      ...on('1.31', { nodeLocalDns: CurrentCorefile.fromText(text) }),
    });
    const first = objects(helmApp(), behind(NODE_LOCAL));
    expect(first.filter(guardOf).map(({ metadata }) => metadata.name)).toEqual(['coredns', 'node-local-dns']);
    expect(objects(helmApp(), behind(first[1].data.Corefile))).toEqual(first);
  });

  test.each([[['db.prod']], [['mq.prod']]])('refuses a second owner of the patched ConfigMap, for %j', (services) => {
    expect(() => objects(helmApp(), fetched(PATCHED), { ...fetched(PATCHED), services })).toThrow('second-patch');
  });
});
