// AKS LocalDNS is a CoreDNS on each node. These Corefiles have the plugins that its settings stand for.

/** The settings under `kubeDNSOverrides` that decide how long an answer is cached. */
export interface LocalDnsSettings {
  readonly cacheDurationInSeconds: number;
  readonly serveStale: 'Immediate' | 'Disable';
}

/** @see https://learn.microsoft.com/azure/aks/localdns-custom */
export const LOCAL_DNS_DEFAULTS: LocalDnsSettings = { cacheDurationInSeconds: 3600, serveStale: 'Immediate' };

/** The settings that the advice for AKS names. */
export const LOCAL_DNS_ADVISED: LocalDnsSettings = { cacheDurationInSeconds: 1, serveStale: 'Disable' };

function serverBlock(zone: string, { cacheDurationInSeconds, serveStale }: LocalDnsSettings): string {
  return `${zone}:53 {
    forward . __PILLAR__CLUSTER__DNS__ {
        ${zone === '.' ? 'prefer_udp' : 'force_tcp'}
    }
    cache ${cacheDurationInSeconds} {
        ${serveStale === 'Immediate' ? 'serve_stale 3600s immediate' : ''}
        servfail 0
    }
}
`;
}

/** @param ofCluster the settings for the cluster domain; all other names keep the defaults */
export function localDnsCorefile(ofCluster: LocalDnsSettings): string {
  return serverBlock('.', LOCAL_DNS_DEFAULTS) + serverBlock('cluster.local', ofCluster);
}
