import { ACKNOWLEDGEMENT } from '../rule';

const PAGES = 'https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs';

/** @param page such as `alerts.md#servermembermissing` */
export function guideUrl(page: string): string {
  return `${PAGES}/guides/${page}`;
}

/** The URL of a rule's page. Findings without a page of their own get the URL of their section in the list of rules. */
export function docsUrl(id: string): string {
  if (id === ACKNOWLEDGEMENT) return `${PAGES}/guides/findings.md#acknowledging`;
  if (/^(yaml|input)-/.test(id)) return `${PAGES}/guides/checking.md#${id}`;
  return `${PAGES}/rules/${id}.md`;
}
