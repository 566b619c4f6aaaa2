// A kustomization that stops building stops the GitOps tool from applying anything in it.
import type { NotBuilt } from '../../check/engine/kustomize/not-built';
import { AcceptanceLog, Acceptances } from '../engine/acceptance';
import { type FieldChange, hazard, ofWholeObject } from '../engine/change';
import type { ComparedTexts, PlacedChange } from '../engine/compared-texts';
import type { ReportEntry } from '../reports/entry';

const BUILD_BROKEN = 'diff-build-broken';

/** A kustomization that built before the change, and for which Kustomize now reports an error. */
export interface BrokenBuild extends NotBuilt {
  /** Its kustomization file. */
  readonly file: string;
  /** Its directory as the settings spell it, which does not depend on the working directory. */
  readonly key: string;
}

/** The hazards of the broken builds. Their reasons never quote a value, so nothing needs to be hidden. */
export class BrokenBuilds {
  /** The accepted hazards that are left for the comparison, which reports those that have no effect. */
  readonly otherAcceptances: ReadonlyMap<string, string>;
  private readonly changes: readonly PlacedChange[];
  private readonly notices: readonly string[];

  constructor(builds: readonly BrokenBuild[], accepted: ReadonlyMap<string, string> = new Map()) {
    const log = new AcceptanceLog(accepted);
    const acceptances = new Acceptances([], [], accepted, log);
    this.changes = builds.map((build) => hazardOf(build, acceptances));
    this.notices = acceptances.notices();
    this.otherAcceptances = new Map([...accepted].filter(([id]) => !log.used.has(id)));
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

function hazardOf({ directory, reason, fix, file, key }: BrokenBuild, acceptances: Acceptances): PlacedChange {
  const message = `the kustomization built before this change, but now ${reason}; nothing in it can be applied`;
  // The wording of the reason may change, so it is no part of the id that users store.
  const change: FieldChange = {
    ...ofWholeObject(hazard(BUILD_BROKEN, message)),
    identity: { what: 'build', values: [] },
  };
  const { ruleId, severity, effect } = change;
  const kind = 'Kustomization';
  return {
    ...{ ruleId, severity, effect, message, fix, file },
    ...{ kind, namespace: '', name: directory, path: '', from: null, to: null, procedure: [] },
    ...acceptances.of({ kind, metadata: { name: key } }, change, false),
  };
}

function entryOf({ kind, namespace, name, ruleId, message, accept, accepted }: PlacedChange): ReportEntry {
  const owner = { kind, namespace, name };
  return {
    owner,
    level: accepted === undefined ? 'hazard' : 'accepted',
    rows: [],
    message,
    ruleId,
    remarks: accepted === undefined ? [] : [`reason: ${accepted}`],
    accept: accept && { ...accept, object: owner },
  };
}
