import type { Corefile, Directive, ServerBlock } from '../../model/corefile/cst';
import { blocksServing, blockZones, directives } from '../../model/corefile/server-block';
import { covers, hasVariable, zoneOf } from '../../model/corefile/zone';
import { causing } from '../../text/message';
import { type CorefileView, corefileViews, problemAt } from '../readers/corefiles';
import type { Rule } from '../rule';

/** ConfigMaps of node-local DNS caches. They forward to the cluster DNS, and so need no kubernetes plugin. */
const FRONTS = new Set(['node-local-dns', 'nodelocaldns']);
const START = { line: 1, column: 1 };

export const corefileClusterZone: Rule = {
  id: 'corefile-cluster-zone',
  severity: 'error',
  proof: 'in-use',
  title: 'the Corefile of the cluster serves the cluster domain with the kubernetes plugin',
  source:
    'coredns v1.15.0 plugin/kubernetes/setup.go (zones of the directive, else of its server block), core/dnsserver/server.go (no block: REFUSED); run of CoreDNS 1.15.0',
  all: (all, report, { clusterDomain }) => {
    for (const view of corefileViews(all)) {
      const { file, role, object } = view;
      if (
        role !== 'main' ||
        FRONTS.has(object.metadata.name) ||
        file.errors.length > 0 ||
        file.blocks.length === 0 ||
        imports(file)
      ) {
        continue;
      }
      const domain = zoneOf(clusterDomain);
      if (blocksServing(file, domain).some((block) => serves(block, domain))) continue;
      const written = served(view);
      // A kubernetes plugin covers the cluster domain, so the domain is right even if its server block's zones are not.
      if (written.some(({ zones }) => zones.some((zone) => covers(zone, domain)))) continue;
      const [first] = written;
      report(
        problemAt(
          view,
          first?.directive.name ?? START,
          first === undefined
            ? {
                message: causing(
                  'no server block has the kubernetes plugin',
                  'no pod or Service name resolves anywhere in the cluster',
                ),
                fix: `write a server block ".:53" with kubernetes ${clusterDomain} in-addr.arpa ip6.arpa as in the original Corefile, and keep your own server blocks next to it`,
              }
            : {
                // Only a warning: the real cluster domain is a kubelet setting, which the manifests do not show.
                severity: 'warning',
                message: causing(
                  `kubernetes serves ${written
                    .flatMap(({ zones }) => zones)
                    .map((zone) => zone || '.')
                    .join(' ')}, but the manifests are checked for a cluster with the domain ${clusterDomain}`,
                  'this Corefile does not answer for names in that domain',
                ),
                fix: `write kubernetes ${clusterDomain}, or set clusterDomain to the domain that the kubelets use`,
              },
        ),
      );
    }
  },
};

/** Whether the Corefile imports other files, whose content may be unknown. */
function imports({ imports: lines, blocks }: Corefile): boolean {
  return [...lines, ...blocks.flatMap((block) => block.imports)].some((line) => !line.snippet);
}

function zonesOf(block: ServerBlock, { args }: Directive): string[] {
  return args.length === 0 ? [...blockZones(block)] : args.map(({ text }) => zoneOf(text));
}

function serves(block: ServerBlock, domain: string): boolean {
  return (
    directives(block, 'kubernetes').some((directive) =>
      zonesOf(block, directive).some((zone) => hasVariable(zone) || covers(zone, domain)),
    ) ||
    // A server block that names the cluster domain and forwards it is intentional.
    (blockZones(block).includes(domain) && directives(block, 'forward').length > 0)
  );
}

function served({ file }: CorefileView): Array<{ directive: Directive; zones: string[] }> {
  return file.blocks.flatMap((block) =>
    directives(block, 'kubernetes').map((directive) => ({ directive, zones: zonesOf(block, directive) })),
  );
}
