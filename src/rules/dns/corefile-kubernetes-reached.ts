import type { Directive, ServerBlock } from '../../model/corefile/cst';
import { interceptions } from '../../model/corefile/interception';
import { blockZones, directives, sharesZones } from '../../model/corefile/server-block';
import { hasForeignPlugin } from '../../model/corefile/start-problem';
import { ROOT, covers, hasVariable, keyAddress, keyZone, zoneOf } from '../../model/corefile/zone';
import { shown } from '../../model/values/json';
import { causing } from '../../text/message';
import { type CorefileView, type ReportRemark, corefileViews, overCorefiles } from '../readers/corefiles';
import { ImportingCorefile } from '../readers/custom-imports';
import type { Rule } from '../rule';

const OUTAGE = 'the names of these Services and their pods no longer resolve';
const REVERSE = /(?:^|\.)(?:in-addr|ip6)\.arpa$|\/\d+$/;

export const corefileKubernetesReached: Rule = {
  id: 'corefile-kubernetes-reached',
  severity: 'error',
  proof: 'in-use',
  title: "no other plugin or server block takes the queries for the cluster's Services from the kubernetes plugin",
  source:
    'coredns v1.15.0 plugin.cfg (order of plugins), plugin/hosts/hosts.go, plugin/template/template.go, plugin/acl/acl.go; ' +
    'the lines of test/model/corefile/plugin-cases.ts, each queried in CoreDNS 1.15.0',
  all: (all, report, { clusterDomain }) => {
    const views = corefileViews(all);
    if (views.length === 0) return;
    const importing = new ImportingCorefile(views);
    const domain = zoneOf(clusterDomain);
    const ofImporting = servedZones(importing.blocks, domain);
    overCorefiles(all, report, (view, say) => {
      const { role, file } = view;
      // An unpaired brace, which corefile-unpaired reports, moves plugins and options into other blocks.
      if (view.unpaired.length > 0) return;
      if (role === 'override') {
        for (const block of importing.blocksReading(view)) reportPlugins(block, file.blocks[0].directives, domain, say);
        return;
      }
      if (role === 'server' && !importing.addsBlocksOf(view)) return;
      for (const block of file.blocks) reportPlugins(block, block.directives, domain, say);
      reportBlocks(view, role === 'server' ? ofImporting : servedZones(file.blocks, domain), say);
    });
  },
};

/** A zone of Services, and the key of the server block that answers for it. */
interface ServedZone {
  readonly zone: string;
  readonly key: string;
}

/** The zones of Services that these server blocks answer for: those of the whole cluster, or narrower ones. */
function servedZones(blocks: readonly ServerBlock[], clusterDomain: string): ServedZone[] {
  return blocks.flatMap((block) => {
    const domain = domainOf(block, clusterDomain);
    if (domain === undefined) return [];
    const services = `svc.${domain}`;
    return block.keys.flatMap(({ text: key }) => {
      if (covers(keyZone(key), services)) return [{ zone: services, key }];
      return covers(services, keyZone(key)) ? [{ zone: keyZone(key), key }] : [];
    });
  });
}

/** The cluster domain of a block's kubernetes plugin. NodeLocal DNSCache has none, and forwards the domain instead. */
function domainOf(block: ServerBlock, clusterDomain: string): string | undefined {
  const [kubernetes] = directives(block, 'kubernetes');
  if (kubernetes === undefined) {
    return blockZones(block).includes(clusterDomain) && directives(block, 'forward').length > 0
      ? clusterDomain
      : undefined;
  }
  const zones = kubernetes.args.length > 0 ? kubernetes.args.map(({ text }) => zoneOf(text)) : blockZones(block);
  const own = zones.find((zone) => !REVERSE.test(zone));
  return own === ROOT || (own !== undefined && hasVariable(own)) ? clusterDomain : own;
}

function reportPlugins(
  block: ServerBlock,
  written: readonly Directive[],
  clusterDomain: string,
  say: ReportRemark,
): void {
  for (const { zone } of servedZones([block], clusterDomain)) {
    for (const { directive, message, fix } of interceptions(block, zone, written)) {
      say(directive.name, { message: causing(message, OUTAGE), fix });
    }
  }
}

/** CoreDNS gives a query to the server block with the longest zone, so a stub domain such as `local` wins over `.`. */
function reportBlocks({ file }: CorefileView, served: readonly ServedZone[], say: ReportRemark): void {
  const ofWholeCluster = served.filter(({ zone, key }) => keyZone(key) !== zone);
  for (const block of file.blocks) {
    const mayAnswer = directives(block, 'kubernetes').length > 0 || block.imports.some(({ snippet }) => !snippet);
    if (mayAnswer || sharesZones(block)) continue;
    for (const { text, token } of block.keys) {
      const taken = ofWholeCluster.find((each) => takes(text, each));
      if (taken === undefined || hasForeignPlugin(file, block)) continue;
      say(token, {
        message: causing(
          `the server block ${shown(text)} gets the queries for ${taken.zone}, because its zone is longer than that of the main block, but it has no kubernetes plugin`,
          OUTAGE,
        ),
        fix: 'give the server block a zone that does not contain the cluster domain, such as corp.local in place of local',
      });
    }
  }
}

function takes(key: string, served: ServedZone): boolean {
  const isLonger = keyZone(key).length > keyZone(served.key).length;
  return isLonger && covers(keyZone(key), served.zone) && listener(key) === listener(served.key);
}

/** The transport and port of a server block's key. */
function listener(key: string): string {
  return keyAddress(key).replace(/\/\/.*:/s, '');
}
