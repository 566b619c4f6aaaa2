import { Lexed } from './lexer';

/**
 * Placeholders for the cluster domain in published templates: cluster/addons/dns of Kubernetes (nodelocaldns.yaml,
 * coredns.yaml.base and .sed), and kubernetes/coredns.yaml.sed of coredns/deployment.
 */
const DOMAIN = /__(?:PILLAR__)?DNS__DOMAIN__|(?<!\{)\$DNS_DOMAIN\b|^CLUSTER_DOMAIN$/;

/** The first placeholder for the cluster domain in a string, such as `$DNS_DOMAIN`. */
export function domainWord(text: string): string | undefined {
  return DOMAIN.exec(text)?.[0];
}

/** Substitutes the cluster domain for its placeholders in all tokens. Token positions do not change. */
export function withDomain(lexed: Lexed, domain: string | undefined): Lexed {
  if (domain === undefined || !lexed.tokens.some(({ text }) => DOMAIN.test(text))) return lexed;
  return { ...lexed, tokens: lexed.tokens.map((token) => ({ ...token, text: token.text.replace(DOMAIN, domain) })) };
}
