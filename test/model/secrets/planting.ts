import { parseAllDocuments, stringify } from 'yaml';
import { ManifestAssertions, ManifestChecker, ManifestDiff } from '../../../src';
import { Check, DEFAULT_SETTINGS, REPORTS } from '../../../src/check/engine';
import { CHANGE_REPORTS, Texts, compareTexts, problemsOf } from '../../../src/diff/pipeline';

/** Finds any piece of a planted value, in either case, and the planted numbers. No report has these by itself. */
export const PLANTED = /.{0,80}(?:[qxzj]{4}|73519).{0,40}/i;

/** The fields whose strings are names. The list is written independently of the one that the reports use. */
const NAME =
  /^(?:apiVersion|apiGroup|kind|name|namespace|image|key|topologyKey|matchLabelKeys|port|targetPort|serviceAccount)$|Name$/;
/** Below these fields nothing is a name, whatever its key. */
const FREE = /^(?:data|stringData|binaryData|annotations|labels|values|value|args|command|parameters)$/;

export function objectsIn(text: string): any[] {
  return parseAllDocuments(text, { uniqueKeys: false })
    .map((document) => document.toJS())
    .filter((object) => object?.kind !== undefined);
}

export function yamlOf(objects: readonly object[]): string {
  return objects.map((object) => stringify(object, { aliasDuplicateObjects: false })).join('---\n');
}

/**
 * Copies manifests with the secret in scalars that are not names.
 *
 * @param ways changes a scalar; the ways are used in turn, and one may leave a scalar as it is
 */
export function planted(objects: readonly any[], ways: ReadonlyArray<(value: string) => unknown>): any[] {
  let count = 0;
  const plant = (value: any, key: string, isFree: boolean): unknown => {
    if (Array.isArray(value)) return value.map((item) => plant(item, key, isFree));
    if (value !== null && typeof value === 'object') {
      const entries = Object.entries(value).map(([own, item]) => [own, plant(item, own, isFree || FREE.test(own))]);
      return Object.fromEntries(entries);
    }
    if (!isFree && NAME.test(key)) return value;
    const changed = ways[count++ % ways.length](String(value));
    // Numeric fields, such as replicas, are shown.
    const staysAsItIs = changed === String(value) || (typeof changed === 'number' && !isFree);
    return staysAsItIs ? value : changed;
  };
  return objects.map((object) => plant(object, '', false));
}

/** What a call returns or throws. */
function outcome(call: () => unknown): string {
  try {
    return JSON.stringify(call()) ?? '';
  } catch (error) {
    return (error as Error).message;
  }
}

export function checkReports(text: string, hideValues = true, settings = DEFAULT_SETTINGS): Record<string, string> {
  const check = new Check({ ...settings, hideValues });
  check.add({ file: 'db.yaml', text });
  const report = { ...check.run(), version: '1', colours: false };
  return Object.fromEntries(Object.entries(REPORTS).map(([format, write]) => [format, write(report)]));
}

/** The reports of `diff` in all formats, or the reasons why it cannot compare. */
export function diffReports(old: string, next: string, hideValues = true): Record<string, string> {
  const [before, after] = [old, next].map((text) => {
    const all = new Texts();
    all.add({ file: 'db.yaml', text });
    all.settle();
    return all;
  });
  const problems = [before, after].map((texts) => problemsOf('new', texts, 'diff', { hideValues }));
  if (problems.some(({ unusable }) => unusable.length > 0)) return { problems: JSON.stringify(problems) };
  const compared = compareTexts(before, after, 37, { ...DEFAULT_SETTINGS, hideValues });
  const entries = compared.entries();
  const report = { ...compared, entries: () => entries, minor: 37, isChosen: true, colours: false };
  const formats = Object.entries(CHANGE_REPORTS).flatMap(([format, write]) => [
    [format, write(report)],
    [`${format} --all`, write({ ...report, showsAll: true, showsSteps: true })],
  ]);
  return { ...Object.fromEntries(formats), problems: JSON.stringify(problems), result: JSON.stringify(compared) };
}

export function allReports(old: string, next: string, hideValues = true): string {
  return [checkReports(next, hideValues), diffReports(old, next, hideValues)].flatMap(Object.values).join('\n');
}

export function apiOutput(old: string, next: string): string {
  const props = { hideValues: true };
  return [
    outcome(() => new ManifestChecker(props).checkYaml(next)),
    outcome(() => new ManifestDiff(props).compareYaml(old, next)),
    outcome(() => ManifestAssertions.expectNoWarnings(next, props)),
    outcome(() => ManifestAssertions.expectSafeUpdate(old, next, props)),
    outcome(() => ManifestAssertions.expectNoRestarts(old, next, props)),
  ].join('\n');
}
