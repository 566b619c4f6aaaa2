/**
 * Returns the path under which a user finds a page of the manual. The package contains the manual, so the page describes
 * the installed version.
 *
 * @param page a path below docs, such as `guides/recovery.md#roll-back`
 */
export function manualPage(page: string): string {
  return `node_modules/cdk8s-stateful/docs/${page}`;
}
