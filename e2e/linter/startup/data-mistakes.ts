// The table of servers, users and ways to misplace the data, with the fixes that the rules offer for each row.
import { dirname } from 'path';
import { Sketch, manifestsOf } from './cases';
import { DATA_SERVERS, DataServer } from './data-servers';
import { ON_ROOT_MISMATCH, followed, withSecurity, withSetting } from './followed-fixes';
import { SERVER_USER } from './pod-script';
import type { Finding } from '../../../src';
import { RULES, judge } from '../../../src/rules/engine';
import { DEFAULT_TARGET } from '../../../src/rules/runner/target';

const DATA_RULES = [
  'data-off-claim',
  'data-path-ephemeral',
  'fs-group-set',
  'mount-root-not-empty',
  'stateful-without-storage',
  'vct-unmounted',
  'written-path-writable',
].map((id) => RULES.find((rule) => rule.id === id)!);

/** Root with the group of `PodDefaults.baseline()`. */
export const AS_ROOT = { runAsUser: 0, fsGroup: 1000, ...ON_ROOT_MISMATCH };
/** What `runAs` renders. */
export const AS_USER = { runAsUser: SERVER_USER, fsGroup: SERVER_USER, ...ON_ROOT_MISMATCH };

const OTHER_MOUNT = '/srv/disk';
const OTHER_DIRECTORY = '/srv/store';

export interface DataMistake {
  readonly title: string;
  readonly server: DataServer;
  readonly broken: Sketch;
  readonly finding: Finding;
  /** One sketch for each alternative in the fix, including those for a volume that has data. */
  readonly fixed: readonly Sketch[];
}

export function dataFindings(sketch: Sketch): Finding[] {
  const found = judge(manifestsOf(sketch), DATA_RULES, DEFAULT_TARGET).map(({ finding }) => finding);
  return found.filter(({ severity }) => severity !== 'info');
}

/** Some of these layouts are right for some servers, and then give no row. */
function layoutsOf({ usualMount, setting, parts = [] }: DataServer, sketch: Sketch): Record<string, Sketch> {
  const usual = { ...sketch, claim: usualMount };
  const moved = withSetting(sketch, setting, OTHER_DIRECTORY);
  const [finding] = dataFindings(usual);
  const [correct] = finding ? fixesOf(usual, finding.fix) : [usual];
  const parent = dirname(usualMount);
  return {
    'no PVC': sketch,
    'a template that is not mounted': { ...sketch, hasTemplate: true },
    'an emptyDir': { ...sketch, emptyDirs: [...(sketch.emptyDirs ?? []), usualMount] },
    'a read-only root': { ...moved, readOnlyRoot: true },
    'the PVC at the usual path': usual,
    'a subPath at the usual path': { ...usual, subPath: 'pgdata' },
    'no fsGroup': withSecurity(correct, { fsGroup: undefined, fsGroupChangePolicy: undefined }),
    'the PVC elsewhere': { ...sketch, claim: OTHER_MOUNT },
    'the PVC below the usual path': { ...sketch, claim: `${usualMount}/data` },
    ...(parent !== '/' && { 'the PVC above the usual path': { ...sketch, claim: parent } }),
    'the directory elsewhere': { ...moved, claim: usualMount },
    'both the directory and the PVC elsewhere': { ...moved, claim: OTHER_DIRECTORY },
    ...Object.fromEntries(parts.map((part) => [`${part} elsewhere`, withSetting(correct, part, OTHER_DIRECTORY)])),
  };
}

function fixesOf(sketch: Sketch, fix: string): Sketch[] {
  const clauses = fix.split('; ');
  const fixed = followed(sketch, clauses.find((clause) => clause.startsWith('then ')) ?? clauses[0]);
  const withData = clauses.filter((clause) => clause.startsWith('for a volume with data'));
  const onEmptyDir = fix.includes('can be an emptyDir') ? fixed.map(withEmptyDirForClaim) : [];
  return [...fixed, ...withData.flatMap((clause) => followed(sketch, clause)), ...onEmptyDir];
}

function withEmptyDirForClaim({ claim, emptyDirs = [], ...sketch }: Sketch): Sketch {
  return { ...sketch, emptyDirs: [...emptyDirs, claim!] };
}

export function dataMistakes(): DataMistake[] {
  return DATA_SERVERS.flatMap((server) => [
    ...mistakesAs(server, 'root', AS_ROOT),
    ...mistakesAs(server, 'its user', AS_USER),
  ]);
}

function mistakesAs(server: DataServer, user: string, security: object): DataMistake[] {
  const layouts = layoutsOf(server, withSecurity(server.sketch, security));
  return Object.entries(layouts).flatMap(([layout, broken]) =>
    dataFindings(broken).map((finding) => ({
      title: `${finding.ruleId}: ${server.sketch.image} as ${user} with ${layout}`,
      server,
      broken,
      finding,
      fixed: fixesOf(broken, finding.fix),
    })),
  );
}
