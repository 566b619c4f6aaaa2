import type { Container } from './container';
import type { Page } from '../../software/upgrades/upgrades';

/** Where the steps for a change are, if both containers are of the server class that they were written for. */
export function pageFor(page: Page | undefined, old: Container, now: Container | undefined): string | undefined {
  return page && old.meets(page) && now?.meets(page) ? `docs/software/${page.section}` : undefined;
}
