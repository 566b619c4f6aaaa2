import { Texts } from '../../../src/check/engine/input/texts';
import { readConfig } from '../../../src/check/engine/settings/config';
import { CHANGE_REPORTS } from '../../../src/diff/pipeline';
import { compareTexts } from '../../../src/diff/pipeline/compare-texts';

function read(file: string, objects: readonly object[]): Texts {
  const all = new Texts();
  all.add({ file, text: objects.map((object) => JSON.stringify(object)).join('\n---\n') });
  return all;
}

/** The report for two lists of objects, without wrapped lines. */
export function printed(
  old: readonly object[],
  next: readonly object[],
  { format = 'text', settings = '' } = {},
): string {
  const compared = compareTexts(
    read('old.yaml', old),
    read('new.yaml', next),
    37,
    readConfig('settings.yaml', settings),
  );
  return CHANGE_REPORTS[format]({ ...compared, minor: 37, isChosen: true, colours: false, width: 1000 });
}
