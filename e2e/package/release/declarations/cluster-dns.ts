// Declarations with a `CoreDnsPatch` in the chart that is compared.
import { type Declaration, declaration } from './servers';
import type { CoreDnsPatchProps } from '../../../../src';
import type { Library } from '../released-sources';

const COREFILE = `.:53 {
    health
    ready
    kubernetes cluster.local in-addr.arpa ip6.arpa
    forward . /etc/resolv.conf
    cache 30
}
`;
const PATCHED = COREFILE.replace(
  'cache 30',
  `cache 30 {
        disable success db.prod.svc.cluster.local
        disable denial db.prod.svc.cluster.local
    }`,
);

export function dnsDeclarations({ CoreDnsPatch, CurrentCorefile, DnsPlatform }: Library): Declaration[] {
  const version = { coreDnsVersion: '1.11.3' };
  const patches: Record<string, CoreDnsPatchProps> = {
    'kubeadm': { platform: DnsPlatform.kubeadm(version), current: CurrentCorefile.fromText(COREFILE) },
    'k3s with the default key': { platform: DnsPlatform.k3s() },
    'AKS with a key of its own': { platform: DnsPlatform.aks(), key: 'shop' },
    'Gardener with a key of its own': { platform: DnsPlatform.gardener({ gardenerVersion: '1.145' }), key: 'shop' },
    'OpenShift': { platform: DnsPlatform.openShift() },
    'RKE2': { platform: DnsPlatform.rke2(version), current: CurrentCorefile.fromText(COREFILE) },
    'RKE2 that is already patched': { platform: DnsPlatform.rke2(version), current: CurrentCorefile.fromText(PATCHED) },
  };
  return Object.entries(patches).map(([name, props]) =>
    declaration(`a patch of CoreDNS for ${name}`, (chart) => {
      new CoreDnsPatch(chart, 'coredns', { ...props, services: ['db.prod'], ownsConfiguration: true });
    }),
  );
}
