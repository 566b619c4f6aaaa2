import type { ComparedContainer } from './compared-container';
import type { ManualSection } from '../../software/upgrades/upgrades';
import { manualPage } from '../../text/manual';

/** Where the steps for a change are, if both containers are of the server class that they were written for. */
export function pageFor(
  page: ManualSection | undefined,
  old: ComparedContainer,
  next: ComparedContainer | undefined,
): string | undefined {
  return page && old.meets(page) && next?.meets(page) ? manualPage(page.section) : undefined;
}
