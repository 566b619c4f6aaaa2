import { PatchedText } from './patched-texts';
import verdicts from './verdicts.json';
import cases from '../../../test/model/corefile/cases.json';
import { CoreDnsVersion } from '../../harness/build/programs';

/** One start of one CoreDNS version, and its expected outcome. */
export interface Trial {
  readonly name: string;
  readonly version: CoreDnsVersion;
  readonly text: string;
  readonly files: Readonly<Record<string, string>>;
  readonly env: Readonly<Record<string, string>>;
  /** Whether the Corefile is meant for a cluster, so that its addresses and paths must be adapted to this machine. */
  readonly ofCluster: boolean;
  readonly expected: Expected;
}

/** Either a refusal with all or part of its message, or a successful start, optionally with the served zones. */
export type Expected =
  | { readonly refusal: string; readonly part?: boolean }
  | { readonly refusal?: undefined; readonly served?: readonly string[] };

type Verdict = string | readonly string[] | null;

interface Stated {
  readonly name: string;
  readonly files?: Readonly<Record<string, string>>;
  /** The served zones, if they are not just `.:5301`. */
  readonly served?: readonly string[];
  /** The outcomes of versions that differ from 1.15.0. A null means that no outcome is specified. */
  readonly others?: Readonly<Partial<Record<CoreDnsVersion, Verdict>>>;
}

interface Case {
  readonly name: string;
  readonly text: string;
  readonly env?: Readonly<Record<string, string>>;
  readonly rejected?: string;
}

const STATED_FOR: readonly CoreDnsVersion[] = ['1.15.0', '1.11.1', '1.8.0'];
const SERVED = ['.:5301'];

/** One trial for each case in the table and each version for which it specifies an outcome. */
export function caseTrials(): Trial[] {
  const stated = new Map((verdicts as unknown as Stated[]).map((each) => [each.name, each]));
  return (cases as unknown as Case[]).flatMap(({ name, text, env = {}, rejected }) =>
    STATED_FOR.flatMap((version) => {
      const { files = {}, served = SERVED, others } = stated.get(name) ?? { name };
      const other = others?.[version];
      const verdict = other === undefined ? (rejected ?? served) : other;
      if (verdict === null) return [];
      const expected = typeof verdict === 'string' ? { refusal: verdict } : { served: verdict };
      return [{ name: `case ${name}`, version, text, files, env, ofCluster: false, expected }];
    }),
  );
}

/** One trial for each patched Corefile and each version that must accept or refuse it. */
export function patchTrials(texts: readonly PatchedText[]): Trial[] {
  return texts.flatMap(({ name, text, versions, refusedBy }) => {
    const trial = { name, text, files: {}, env: {}, ofCluster: true };
    return [
      ...versions.map((version) => ({ ...trial, version, expected: {} })),
      ...refusedBy.map((version) => ({
        ...trial,
        version,
        expected: { refusal: "unexpected line ending after 'disable'", part: true },
      })),
    ];
  });
}

/** Removes the trials that repeat the files and the version of another trial or of one in `before`. */
export function onlyNew(trials: readonly Trial[], before: readonly Trial[] = []): Trial[] {
  const key = ({ version, text, files, env }: Trial) => JSON.stringify([version, text, files, env]);
  const seen = new Set(before.map(key));
  return trials.filter((trial) => !seen.has(key(trial)) && seen.add(key(trial)));
}
