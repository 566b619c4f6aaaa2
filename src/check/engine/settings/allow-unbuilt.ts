// The setting `allowUnbuilt`, which names the kustomizations that do not fail `--require-build`.
import picomatch from 'picomatch';
import { type FieldPath, type Json, isMap } from '../../../model/values/json';
import type { Cause } from '../kustomize/not-built';

/** The causes that the setting can allow, by the names that users write. */
const CAUSES = { helm: 'helm', remote: 'address', plugin: 'plugin' } as const satisfies Record<string, Cause>;
export type UnbuiltReason = keyof typeof CAUSES;
const REASONS = Object.keys(CAUSES) as UnbuiltReason[];
const FIELDS = ['reasons', 'paths'];

export interface AllowUnbuilt {
  readonly reasons: readonly UnbuiltReason[];
  /** Globs for the directories of kustomizations, relative to the settings file. */
  readonly paths: readonly string[];
}

export const NONE_ALLOWED: AllowUnbuilt = { reasons: [], paths: [] };

/** A kustomization that was not built, as the setting sees it. */
export interface Unbuilt {
  /** The ways to spell its directory, starting with the one to suggest. */
  readonly paths: readonly string[];
  /** All that keeps it from being built, and not only the first obstacle. */
  readonly causes: readonly string[];
}

type Complain = (path: FieldPath, message: string, fix: string) => void;

export function readAllowUnbuilt(setting: Json, complain: Complain): AllowUnbuilt | undefined {
  if (setting === undefined || setting === null) return undefined;
  if (!isMap(setting)) {
    complain(
      [],
      'expected a mapping with reasons or paths',
      'write for example { reasons: [helm], paths: [apps/old] }',
    );
    return undefined;
  }
  for (const key of Object.keys(setting).filter((each) => !FIELDS.includes(each))) {
    complain([key], `there is no field ${JSON.stringify(key)}`, 'write reasons or paths');
  }
  const [reasons, paths] = FIELDS.map((field) => {
    const items = setting[field] ?? [];
    if (Array.isArray(items) && items.every((item) => typeof item === 'string' && item !== '')) return items;
    complain([field], 'expected a list of strings', 'write one per line, each after a dash');
    return [];
  });
  reasons.forEach((reason, i) => {
    if (REASONS.includes(reason)) return;
    const fix = `write one of ${REASONS.join(', ')}, or list the directory under paths`;
    complain(['reasons', i], `${JSON.stringify(reason)} is not a reason that can be allowed`, fix);
  });
  return { reasons, paths };
}

/** Returns a test of whether the setting allows a kustomization. */
export function allowedBy({ reasons, paths }: AllowUnbuilt): (unbuilt: Unbuilt) => boolean {
  const globs = paths.map((path) => path.replace(/^\.\/(?=.)/, '').replace(/(?<=.)\/$/, ''));
  const matches = picomatch(globs, { dot: true });
  return (unbuilt) =>
    unbuilt.paths.some((path) => globs.includes(path) || matches(path)) ||
    reasonsOf(unbuilt)?.every((reason) => reasons.includes(reason)) === true;
}

/** The setting as one line of YAML, extended so that it allows these kustomizations too. */
export function lineThatAllows(all: readonly Unbuilt[], current: AllowUnbuilt): string {
  const wanted = new Set([...current.reasons, ...all.flatMap((each) => reasonsOf(each) ?? [])]);
  const onlyByPath = all.filter((each) => reasonsOf(each) === undefined);
  const lists = {
    reasons: REASONS.filter((reason) => wanted.has(reason)),
    paths: [...new Set([...current.paths, ...onlyByPath.map(({ paths }) => asGlob(paths[0]))])].map((path) =>
      JSON.stringify(path),
    ),
  };
  const fields = Object.entries(lists).filter(([, items]) => items.length > 0);
  return `allowUnbuilt: { ${fields.map(([name, items]) => `${name}: [${items.join(', ')}]`).join(', ')} }`;
}

/** Undefined if one of the causes cannot be allowed by reason. */
function reasonsOf({ causes }: Unbuilt): UnbuiltReason[] | undefined {
  const reasons = causes.flatMap((cause) => REASONS.filter((reason) => CAUSES[reason] === cause));
  return reasons.length === causes.length ? reasons : undefined;
}

function asGlob(path: string): string {
  return path.replace(/[\\*?[\]{}()!+@|]/g, '\\$&');
}
