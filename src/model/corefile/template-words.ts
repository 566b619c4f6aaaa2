import { Lexed } from './lexer';

/**
 * Words for the cluster domain in published templates: cluster/addons/dns of Kubernetes (nodelocaldns.yaml, coredns.yaml.base and .sed), and
 * kubernetes/coredns.yaml.sed of coredns/deployment.
 */
const DOMAIN = /__(?:PILLAR__)?DNS__DOMAIN__|(?<!\{)\$DNS_DOMAIN\b|^CLUSTER_DOMAIN$/;

/** The word in a text that stands for the cluster domain of whoever fills the template in. */
export function domainWord(text: string): string | undefined {
  return DOMAIN.exec(text)?.[0];
}

/** The words of a text with the cluster domain in the place of a template's word for it; their places stay. */
export function withDomain(lexed: Lexed, domain: string | undefined): Lexed {
  if (domain === undefined || !lexed.tokens.some(({ text }) => DOMAIN.test(text))) return lexed;
  return { ...lexed, tokens: lexed.tokens.map((token) => ({ ...token, text: token.text.replace(DOMAIN, domain) })) };
}
