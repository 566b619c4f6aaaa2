// A kustomization that stops building stops the GitOps tool from applying anything in it.
import { AcceptanceLog, Acceptances } from '../engine/acceptance';
import { type FieldChange, hazard, ofWholeObject } from '../engine/change';
import type { ComparedTexts, PlacedChange } from '../engine/compared-texts';
import type { ReportEntry } from '../reports/entry';

const BUILD_BROKEN = 'diff-build-broken';

/** A kustomization that the change keeps from being built. */
export interface BrokenBuild {
  readonly directory: string;
  /** The kustomization file to look at. */
  readonly file: string;
  readonly problem: string;
  readonly fix: string;
  /** What tells this failure from a later one of the same directory. Users store its hash, so it has no wording. */
  readonly identity: readonly string[];
}

/** The hazards of the broken builds. Their reasons never quote a value, so nothing needs to be hidden. */
export class BrokenBuilds {
  /** The accepted hazards that are left for the comparison, which reports those that have no effect. */
  readonly otherAcceptances: ReadonlyMap<string, string>;
  private readonly changes: readonly PlacedChange[];
  private readonly notices: readonly string[];

  /** @param keyOf spells a directory as the settings do, which does not depend on the working directory */
  constructor(
    builds: readonly BrokenBuild[],
    keyOf: (directory: string) => string,
    accepted: ReadonlyMap<string, string> = new Map(),
  ) {
    const log = new AcceptanceLog(accepted);
    const acceptances = new Acceptances([], [], accepted, log);
    this.changes = builds.map((build) => hazardOf(build, keyOf(build.directory), acceptances));
    this.notices = acceptances.notices();
    this.otherAcceptances = new Map([...accepted].filter(([id]) => !log.used.has(id)));
  }

  /** Whether the user has accepted all hazards of a directory, and it has some. */
  isAccepted(directory: string): boolean {
    const own = this.changes.filter(({ name }) => name === directory);
    return own.length > 0 && own.every(({ accepted }) => accepted !== undefined);
  }

  addedTo(compared: ComparedTexts): ComparedTexts {
    return {
      ...compared,
      changes: [...this.changes, ...compared.changes],
      notices: [...compared.notices, ...this.notices],
      entries: () => [...this.changes.map(entryOf), ...compared.entries()],
    };
  }
}

function hazardOf(
  { directory, problem, fix, file, identity }: BrokenBuild,
  key: string,
  acceptances: Acceptances,
): PlacedChange {
  const message = `${problem}; nothing in it can be applied`;
  const change: FieldChange = {
    ...ofWholeObject(hazard(BUILD_BROKEN, message)),
    identity: { what: 'build', values: [...identity] },
  };
  const { ruleId, severity, effect } = change;
  const kind = 'Kustomization';
  return {
    ...{ ruleId, severity, effect, message, fix, file },
    ...{ kind, namespace: '', name: directory, path: '', from: null, to: null, procedure: [] },
    ...acceptances.of({ kind, metadata: { name: key } }, change, false),
  };
}

function entryOf({ kind, namespace, name, ruleId, message, fix, accept, accepted }: PlacedChange): ReportEntry {
  const owner = { kind, namespace, name };
  return {
    owner,
    level: accepted === undefined ? 'hazard' : 'accepted',
    rows: [],
    message,
    ruleId,
    remarks: accepted === undefined ? [`fix: ${fix}`] : [`reason: ${accepted}`],
    accept: accept && { ...accept, object: owner },
  };
}
