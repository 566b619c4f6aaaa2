// A server block for all Services takes their names away from the main block, so it needs the plugins of that block that
// change the answers for them.
import { directiveLines } from './directive-lines';
import type { Platform } from './platform';
import type { Corefile, Directive, ServerBlock } from '../../model/corefile/cst';

export const ANSWERING_PLUGINS: ReadonlySet<string> = new Set(['rewrite', 'hosts']);

/** Copies these plugins from the main block. */
export function answeringLines(file: Corefile, main: ServerBlock | undefined): string[] {
  const copied = main?.directives.filter(({ name }) => ANSWERING_PLUGINS.has(name.text)) ?? [];
  return copied.flatMap((directive) => directiveLines(directive, file, missingArguments(directive)));
}

/** The same for a platform whose Corefile was not provided. */
export function usualAnsweringLines({ id }: Platform, domains: readonly string[]): string[] {
  // k3s-io/k3s manifests/coredns.yaml
  if (id === 'k3s') return ['hosts /etc/coredns/NodeHosts . {', '    ttl 60', '    reload 15s', '    fallthrough', '}'];
  if (id !== 'gardener') return [];
  // Gardener answers a full name to which a client has added this search domain, which saves three further queries. See
  // getSearchPathRewrites in gardener/gardener pkg/component/networking/coredns/coredns.go.
  return domains.map((domain) => `rewrite stop name suffix .svc.${domain}.svc.${domain} .svc.${domain} answer auto`);
}

/** Without zones, `hosts` takes those of its server block, and would miss a name that was rewritten to a node's. */
function missingArguments({ name, args }: Directive): string[] {
  return name.text === 'hosts' ? ['/etc/hosts', '.'].slice(args.length) : [];
}
