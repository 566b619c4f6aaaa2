/** One plugin of a server in the values of the CoreDNS Helm chart. */
export interface HelmPlugin {
  readonly name: string;
  readonly parameters?: string;
  readonly configBlock?: string;
}

export interface HelmServer {
  readonly zones: ReadonlyArray<{ readonly zone: string; readonly scheme?: string; readonly use_tcp?: boolean }>;
  readonly port: number;
  readonly plugins: readonly HelmPlugin[];
}

/** The values from which the CoreDNS Helm chart renders a Corefile. */
export interface HelmValues {
  readonly extraConfig?: Readonly<Record<string, { readonly parameters: string }>>;
  readonly servers: readonly HelmServer[];
  /** The further keys of the ConfigMap, which the chart mounts beside the Corefile. */
  readonly zoneFiles?: ReadonlyArray<{ readonly filename: string; readonly contents: string }>;
}

/** A variant of the CoreDNS chart. RKE2's prepends the cluster domain to the arguments of the kubernetes plugin. */
export interface HelmChart {
  readonly domain?: string;
}

/** Renders a Corefile as charts/coredns/templates/configmap.yaml does, or as RKE2's variant of that template. */
export function renderHelmServers({ extraConfig, servers }: HelmValues, chart: HelmChart): string {
  const extra = Object.entries(extraConfig ?? {}).map(([name, { parameters }]) => `${name} ${parameters}\n`);
  const blocks = servers.map(({ zones, port, plugins: own }) => {
    const keys = zones.map(({ scheme, zone }) => `${scheme ?? ''}${zone}`).join(' ');
    const lines = own.map(({ name, parameters, configBlock: inner }) => {
      const domain = parameters && name === 'kubernetes' && chart.domain ? `  ${chart.domain} ` : '';
      const args = parameters ? `${domain} ${parameters}` : '';
      return `    ${name} ${args}${inner ? ` {\n${inner.replace(/^/gm, ' '.repeat(12))}\n        }` : ''}\n`;
    });
    return `${keys}:${port} {\n${lines.join('')}}\n`;
  });
  return [...extra, ...blocks].join('');
}
