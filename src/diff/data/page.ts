import type { ComparedContainer } from './compared-container';
import type { ManualSection } from '../../facts/upgrades/upgrades';
import { manualPage } from '../../text/manual';

/** A link to the manual's steps for a change, if both containers meet the conditions of those steps. */
export function pageFor(
  page: ManualSection | undefined,
  old: ComparedContainer,
  next: ComparedContainer | undefined,
): string | undefined {
  return page && old.meets(page) && next?.meets(page) ? manualPage(page.section) : undefined;
}
