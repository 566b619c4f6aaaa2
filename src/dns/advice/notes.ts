import { Situation } from './advice';
import { bundledCoreDns } from './bundled-coredns';
import { WaitExplanation } from './explain';
import { NODE_CACHE } from './input-refusals';
import { likelyDomains } from './kubernetes-domain';
import { Platform } from './platform';
import { PLATFORMS } from './platforms';
import { provenBy } from './remedy';
import { serviceText } from './service-name';
import { atLeast, DISABLE_SINCE, kubernetesMinor, versionText } from './version';
import { Corefile } from '../../model/corefile/cst';
import { directives } from '../../model/corefile/server-block';
import { foreignPlugins } from '../../model/corefile/start-problem';
import { domainWord } from '../../model/corefile/template-words';
import { hasVariable } from '../../model/corefile/zone';
import { podName } from '../../model/identity/names';

/** Warns about plugins that need a custom CoreDNS build, since the image cannot be checked here. */
export function foreignNotes(file: Corefile | undefined, nodeLocalFile: Corefile | undefined): string[] {
  return [['Corefile', file] as const, [NODE_CACHE, nodeLocalFile] as const].flatMap(([what, text]) =>
    text ? foreignPlugins(text).map(({ token, message, fix }) => `${what} line ${token.line}: ${message}; ${fix}`) : [],
  );
}

/** Warns if the provided ConfigMap is not the one that the platform normally uses. */
export function configMapNotes({ platform, current }: Situation): string[] {
  const { metadata } = current ?? {};
  if (
    !metadata ||
    platform.anyConfigMap ||
    (metadata.name === platform.configMap && metadata.namespace === platform.namespace)
  ) {
    return [];
  }
  return [
    `the ConfigMap that you provided is ${metadata.namespace}/${metadata.name}, but ${platform.title} reads ${platform.namespace}/${platform.configMap}, unless the cluster was set up differently`,
  ];
}

/** States which cluster domain was assumed, if the Corefile serves several. */
export function domainNotes(file: Corefile | undefined, domain: string | undefined): string[] {
  const domains = file ? likelyDomains(file) : [];
  if (domains.length < 2 || domain === undefined) return [];
  return [
    `the Corefile serves ${domains.join(' and ')}, and ${domain} is assumed to be the domain of the pods: check the search line in their /etc/resolv.conf; ` +
      'if it differs, specify the domain (--cluster-domain, clusterDomain)',
  ];
}

/** States which value was assumed, if the Corefile has a placeholder for the cluster domain. */
export function templateNotes(file: Corefile | undefined, domain: string | undefined): string[] {
  const word = file?.tokens
    .map(({ start, end }) => domainWord(file.source.slice(start, end)))
    .find((found) => found !== undefined);
  return word === undefined || domain === undefined
    ? []
    : [`the Corefile is a template: ${word} is read as ${domain}; fill it in with the same value`];
}

/** The ports that the known CoreDNS manifests use for their probes, and the effect of each probe failing. */
const PROBES = {
  health: { port: 8080, asks: 'alive', fate: 'the pod restarts repeatedly' },
  ready: { port: 8181, asks: 'ready', fate: 'no pod becomes ready' },
} as const;

/** Reports a missing `health` or `ready` plugin, which would make the CoreDNS pods fail their probes. */
export function probeProblems(
  { probes }: Platform,
  file: Corefile | undefined,
): { readonly message: string; readonly fix: string }[] {
  if (
    !probes ||
    !file ||
    file.errors.length > 0 ||
    file.blocks.some(({ imports }) => imports.some((line) => !line.snippet))
  ) {
    return [];
  }
  return (['health', 'ready'] as const).flatMap((plugin) => {
    const { port, asks, fate } = PROBES[plugin];
    const answers = file.blocks
      .flatMap((block) => directives(block, plugin))
      .some(
        ({ args: [address] }) =>
          address === undefined ||
          hasVariable(address.text) ||
          (address.text.endsWith(`:${port}`) && !/^(127\.|localhost:|\[::1\])/.test(address.text)),
      );
    return answers
      ? []
      : [
          {
            message: `the Corefile has no ${plugin} plugin on port ${port}, which ${probes[plugin]} uses to check whether a CoreDNS pod is ${asks}: without it, ${fate}`,
            fix: `add the ${plugin} plugin to the server block`,
          },
        ];
  });
}

export function probeNotes(platform: Platform, file: Corefile | undefined): string[] {
  return probeProblems(platform, file).map(({ message, fix }) => `${message}; ${fix}`);
}

/** The caveats of a platform. What they say about its node cache depends on what the user has said about that. */
export function platformNotes({
  platform: { notes, ownNodeCache },
  nodeLocal,
  withoutNodeLocal,
}: Pick<Situation, 'platform' | 'nodeLocal' | 'withoutNodeLocal'>): readonly string[] {
  if (ownNodeCache === undefined || withoutNodeLocal) return notes;
  return [...notes, nodeLocal ? ownNodeCache.given : ownNodeCache.unknown];
}

/** States that the platform's default NodeLocal DNSCache was assumed, if the user did not specify it. */
export function nodeCacheNotes({
  platform: { nodeCache, title },
  nodeLocal,
  withoutNodeLocal,
}: Pick<Situation, 'platform' | 'nodeLocal' | 'withoutNodeLocal'>): string[] {
  if (nodeCache === undefined || nodeLocal || withoutNodeLocal) return [];
  return [
    `${title} runs NodeLocal DNSCache on each node by default, so its default cache times are included: provide its Corefile to change it too (--node-local-dns, nodeLocalDns), ` +
      'or specify that there is none (--no-node-local-dns, withoutNodeLocalDns)',
  ];
}

/** Warns that the autopath plugin caches short names under a zone that the change does not cover. */
export function autopathNotes(after: WaitExplanation | undefined): string[] {
  const found = after?.services.find(({ positive }) => positive.ofShortName);
  if (!found) return [];
  return [
    "in CoreDNS 1.14.6 and earlier, autopath causes an answer to be cached under the first name in the client's search list: " +
      `a lookup of a member as ${podName(found.service.service, 0)}.${serviceText(found.service)} returns its old address for as long as before; ` +
      "let the members use each other's full names, or exclude their whole namespace from the caches (--scope namespace, scope)",
  ];
}

const CUSTOM = /(^|\/)custom\/\*\.(override|server)$/;

/** Warns if the Corefile seems to come from a platform that reverts edits, such as AKS, but another was selected. */
export function restoredNotes({ platform, current }: Situation, file: Corefile | undefined): string[] {
  if (!current || !file || platform.delivery === 'own-server-block') return [];
  const line = [...file.imports, ...file.blocks.flatMap(({ imports }) => imports)].find(({ pattern }) =>
    CUSTOM.test(pattern.text),
  );
  if (!line) return [];
  const restoring = PLATFORMS.filter(({ delivery }) => delivery === 'own-server-block');
  return [
    `Corefile line ${line.token.line} imports ${line.pattern.text}, as on ${restoring.map(({ title }) => title).join(', ')}, which revert changes to this ConfigMap: ` +
      `if your cluster is one of them, choose that platform (${restoring.map(({ id }) => id).join(', ')})`,
  ];
}

/** Warns if the ConfigMap has the label of a platform that reverts edits, but another was selected. */
export function ownerNotes({ platform, current }: Situation): string[] {
  const labels = current?.metadata?.labels ?? {};
  return PLATFORMS.filter(({ id, label }) => id !== platform.id && label !== undefined && label in labels).map(
    ({ id, title, label }) =>
      `the ConfigMap has the label ${label}, so ${title} manages it and can undo a direct change: choose the platform ${id}`,
  );
}

/**
 * Warns if the Corefile has an option that is too new for the CoreDNS bundled with this Kubernetes version. This is not
 * an error, because the cluster may run a newer CoreDNS.
 */
export function bundleNotes(
  {
    platform: { bundle },
    kubernetesVersion,
    coreDnsVersion,
  }: Pick<Situation, 'platform' | 'kubernetesVersion' | 'coreDnsVersion'>,
  file: Corefile | undefined,
): string[] {
  const minor = kubernetesVersion === undefined ? undefined : kubernetesMinor(kubernetesVersion);
  const bundled = bundle && minor !== undefined ? bundledCoreDns(bundle, minor) : undefined;
  const option = provenBy(file);
  if (!option || !bundled || atLeast(bundled, DISABLE_SINCE) || coreDnsVersion !== undefined) return [];
  return [
    `on this platform, Kubernetes 1.${minor} comes with CoreDNS ${versionText(bundled)}, which does not start with ${option.text} on line ${option.line} (added in ${versionText(DISABLE_SINCE)}): ` +
      'a later version is assumed; check the tag of the CoreDNS image, and specify it (--coredns-version, coreDnsVersion)',
  ];
}
