import { readFileSync, readdirSync } from 'fs';
import { corpusPath } from './corpus';
import { Check } from '../../src/check/engine/check';
import { STARTUP_RULES } from '../../src/rules/startup';

const STARTUP_IDS = new Set(STARTUP_RULES.map(({ id }) => id));

export function manifestsIn(folder: string): string[] {
  return readdirSync(corpusPath(folder)).filter((name) => name.endsWith('.yaml'));
}

/** Checks one file of the corpus by itself. */
export function checkFile(folder: string, file: string, edit = (text: string) => text) {
  const check = new Check();
  check.add({ file, text: edit(readFileSync(corpusPath(folder, file), 'utf8')) });
  return check.run();
}

/** The file and the rule of each finding of the startup rules in a folder of the corpus. */
export function startupFindingsIn(folder: string): string[] {
  return manifestsIn(folder).flatMap((file) =>
    checkFile(folder, file)
      .findings.filter(({ ruleId }) => STARTUP_IDS.has(ruleId))
      .map(({ ruleId }) => `${file} ${ruleId}`),
  );
}
