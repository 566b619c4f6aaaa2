import { Acceptances } from './acceptance';
import { type Change, type FieldChange, type NotJudged, needsManualSteps } from './change';
import type { ChangePlace, Comparison, Forecast } from './comparison';
import { NewErrors } from './new-errors';
import { nameOf } from './object-names';
import type { Procedure } from './procedures';
import type { Renderings } from './renderings';
import type { Concern } from './review/concern';
import { namespaceOf } from '../rules/objects/object-set';
import type { SetView } from '../rules/objects/set-view';
import type { Json } from '../rules/rule';
import { formatPath } from '../rules/values/json';

/** Collects what the steps of a comparison find. */
export class Results {
  readonly forecasts: Forecast[] = [];
  readonly procedures: Procedure[] = [];
  readonly newErrors: NewErrors;
  /** How many pods of each restarting StatefulSet are down at the same time. */
  readonly podsDownAtOnce = new Map<SetView, number>();
  private readonly changes: Change[] = [];
  private readonly notJudged: NotJudged[] = [];
  /** What has been said about each StatefulSet: the paths of its hazards and of the concerns about its data, and its concerns as texts. */
  private readonly covered = new Map<Json, Set<string>>();
  /** Objects that need no further mention, because they have a hazard or have been reviewed. */
  private readonly reported = new Set<Json>();
  private readonly places = new Map<Change, ChangePlace>();
  private readonly acceptances: Acceptances;

  constructor(private readonly renderings: Renderings) {
    const { before, after, settings } = renderings;
    this.acceptances = new Acceptances(before.all.objects, after.all.objects, settings.acceptedHazards);
    this.newErrors = new NewErrors(renderings);
  }

  /** @param procedure the manual steps for the object, which only the changes that need them get */
  add(object: Json, fieldChange: FieldChange, procedure?: Procedure): void {
    const { ruleId, severity, effect, page, path, from = null, to = null } = fieldChange;
    const needsSteps = procedure !== undefined && needsManualSteps(fieldChange) && procedure.ruleIds.includes(ruleId);
    const change: Change = {
      ruleId,
      severity,
      effect,
      kind: object.kind,
      namespace: namespaceOf(object),
      name: nameOf(object),
      path: formatPath(path),
      from,
      to,
      message: page === undefined ? fieldChange.message : `${fieldChange.message}; the steps are in ${page}`,
      procedure: needsSteps ? procedure.steps.map(({ command }) => command) : [],
      ...(page && { page }),
      ...(effect === 'hazard' && this.acceptances.of(object, fieldChange, this.renderings.after.has(object))),
    };
    this.changes.push(change);
    this.places.set(change, { object, path });
    if (effect === 'hazard' || effect === 'rejected') {
      this.reported.add(object);
      this.coveredIn(object).add(change.path);
    }
  }

  addAll(object: Json, fieldChanges: readonly FieldChange[]): void {
    for (const fieldChange of fieldChanges) this.add(object, fieldChange);
  }

  /** Lists changes of a StatefulSet for review, unless something more exact has been said about their fields. */
  addConcerns(set: Json, concerns: readonly Concern[]): void {
    for (const { topic, field, message, path } of concerns) {
      const covered = this.coveredIn(set);
      const isAboutData = topic === 'data';
      if (covered.has(`${field}: ${message}`) || (path && !isAboutData && covered.has(formatPath(path)))) continue;
      covered.add(`${field}: ${message}`);
      if (path && isAboutData) covered.add(formatPath(path));
      this.notJudged.push({ namespace: namespaceOf(set), name: nameOf(set), topic, field, message });
    }
  }

  markReported(object: Json): void {
    this.reported.add(object);
  }

  isReported(object: Json): boolean {
    return this.reported.has(object);
  }

  toComparison(notices: readonly string[]): Comparison {
    const { pairs } = this.renderings.paired;
    return {
      changes: this.changes,
      forecasts: this.forecasts,
      placeOf: (change) => this.places.get(change),
      setOf: (change) => this.setOf(this.places.get(change)?.object),
      sets: pairs.filter(({ old, next }) => (next ?? old).kind === 'StatefulSet').length,
      notices: [...notices, ...this.acceptances.notices()],
      notJudged: this.notJudged,
      procedures: this.procedures,
    };
  }

  private coveredIn(object: Json): Set<string> {
    if (!this.covered.has(object)) this.covered.set(object, new Set());
    return this.covered.get(object)!;
  }

  private setOf(object: Json): Pick<Forecast, 'namespace' | 'name'> | undefined {
    const set = this.renderings.after.of(object) ?? this.renderings.before.of(object);
    return set && { namespace: namespaceOf(set), name: nameOf(set) };
  }
}
