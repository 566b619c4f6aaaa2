import * as fc from 'fast-check';
import type { Program } from './program';
import { edgeValues, valueFor } from './values';
import type { KnownSetting } from '../../../src/facts/settings/setting';
import { versionOf } from '../../../src/facts/upgrades/version';
import { knownSettings } from '../../../src/servers/private/validation/known-settings';
import { settingMistake } from '../../../src/servers/private/validation/setting-mistakes';

/**
 * For these settings, the server rejects some values that get no warning. Any warning that they do get must still be
 * right.
 */
const CHECKED_FURTHER = new Set([
  // The sum of these settings has a limit too.
  ...['max_connections', 'autovacuum_max_workers', 'max_wal_senders', 'max_worker_processes'],
  // Some of their values exclude each other.
  ...['shutdown-on-sigint', 'shutdown-on-sigterm'],
  // They depend on the machine or the build.
  ...['huge_page_size', 'max_stack_depth', 'bonjour', 'file_copy_method', 'mptcp', 'repl-mptcp'],
  // Some numbers within their limits are refused.
  ...['vacuum_buffer_usage_limit', 'array-slice-size', 'array-sparse-kmin', 'array-sparse-kmax'],
  ...'commit_timestamp multixact_member multixact_offset notify serializable subtransaction transaction'
    .split(' ')
    .map((cache) => `${cache}_buffers`),
]);
/** Settings of the kind `text` whose values are checked. */
const LISTS = ['save', 'client-output-buffer-limit'];

/** Compares the warnings with the answers of a program, and returns the differences. */
export async function compareWithTable(program: Program, sample: { seed: number; numRuns: number }): Promise<string[]> {
  const { id, version } = program;
  const all = [...knownSettings(id, versionOf(version)!)!.settings.values()];
  // Skip `appendonly`, because every test of Redis uses it to stop the server. The class rejects that setting anyway.
  const typed = all.filter(({ kind, name }) => (kind !== 'text' && name !== 'appendonly') || LISTS.includes(name));
  const cases = [
    ...typed.flatMap((setting) => edgeValues(setting).map((value) => [setting, value] as const)),
    ...(await fc.sample(
      ofEachKind(typed).chain((setting) => fc.tuple(fc.constant(setting), valueFor(setting))),
      sample,
    )),
  ];
  const names = await fc.sample(misspelt(all), { ...sample, numRuns: Math.ceil(sample.numRuns / 20) });
  const verdicts = [
    ...cases.map(([{ name }, value]) => compareValue(program, name, value)),
    ...names.map((name) => compareName(program, name)),
  ];
  const refused = verdicts.filter(({ isRefused }) => isRefused).length;
  console.log(`${id} ${version}: ${cases.length} values and ${names.length} names, of which it refuses ${refused}`);
  return verdicts.flatMap(({ difference }) => (difference ? `${id} ${version}: ${difference}` : []));
}

interface Verdict {
  readonly isRefused: boolean;
  readonly difference?: string;
}

function compareValue(program: Program, name: string, value: string): Verdict {
  const { id, version } = program;
  const mistake = settingMistake({ id, title: id, version }, name, value);
  const complaint = program.complaint(name, value);
  const verdict = (difference?: string) => ({
    isRefused: complaint !== undefined,
    difference: difference && `${name} ${JSON.stringify(value)} ${difference}`,
  });
  if (mistake && !complaint) return verdict(`is accepted, but gets a warning: ${mistake.message}`);
  if (CHECKED_FURTHER.has(name)) return verdict();
  if (complaint && !mistake) return verdict(`gets no warning, but is refused: ${complaint}`);
  const ofAdvice = mistake?.meant === undefined ? undefined : program.complaint(name, mistake.meant);
  return verdict(ofAdvice && `gets the advice ${mistake!.meant}, which is refused too: ${ofAdvice}`);
}

function compareName(program: Program, name: string): Verdict {
  const { id, version } = program;
  // The value of a placeholder is not checked, so only the name is tested.
  const isWarned = settingMistake({ id, title: id, version }, name, '${VALUE}') !== undefined;
  const isRefused = !program.knows(name);
  return { isRefused, difference: isWarned === isRefused ? undefined : `the name ${name} is judged wrongly` };
}

/** Rare kinds and units are tried as often as common ones. */
function ofEachKind(settings: readonly KnownSetting[]): fc.Arbitrary<KnownSetting> {
  const groups = new Map<string, KnownSetting[]>();
  for (const setting of settings.filter(({ kind }) => kind !== 'read-only')) {
    const key = `${setting.kind} ${setting.unit} ${setting.min === undefined}`;
    groups.set(key, [...(groups.get(key) ?? []), setting]);
  }
  return fc.oneof(...[...groups.values()].map((group) => fc.constantFrom(...group)));
}

/** A name in capitals, or without its last letter. */
function misspelt(settings: readonly KnownSetting[]): fc.Arbitrary<string> {
  const name = fc.constantFrom(...settings.map((setting) => setting.name));
  return fc.oneof(
    name.map((each) => each.toUpperCase()),
    name.map((each) => each.slice(0, -1)),
  );
}
