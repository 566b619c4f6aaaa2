// What --explain says about the ids that are no rules of check.
import { nearest } from '../../check/engine';
import { CATALOGUE, type CatalogueEntry, type DiffId } from '../../diff/changes/catalogue';
import { RETIRED_IDS } from '../../rules/retired-ids';
import { OF_DECLARATIONS } from '../../rules/rule';
import { manualPage } from '../../text/manual';

export function explanationOfDiffId(id: DiffId): string {
  const { title, sentence, page, isHazard }: CatalogueEntry = CATALOGUE[id];
  const kind = isHazard ? 'a change that diff reports, and that can be a hazard' : 'a change that diff reports';
  return `${id} (${kind})\n\n${title}: ${sentence}\n\npage:   ${manualPage(page)}\n`;
}

/** Says why an id has no explanation, and which page to read. Undefined if it may be a misspelt rule of `check`. */
export function whyNotExplained(id: string): string | undefined {
  if (id === 'declaration' || OF_DECLARATIONS.includes(id)) {
    return `${id} is not a rule of check, but a finding that a synth reports about your code; see ${manualPage('guides/findings.md')}`;
  }
  if (RETIRED_IDS.includes(id)) return `${id} is no longer reported, so you can remove it wherever you name it`;
  if (!id.startsWith('diff-')) return undefined;
  return `diff has no id ${id}; write an id that ${manualPage('diff-ids.md')} lists${nearest(id, Object.keys(CATALOGUE))}`;
}
