import { Acceptances } from './acceptance';
import { type Change, type FieldChange, type NotJudged, needsManualSteps } from './change';
import type { ChangePlace, Comparison, Forecast } from './comparison';
import { NewErrors } from './new-errors';
import { nameOf } from './object-names';
import type { Procedure } from './procedures';
import type { Renderings } from './renderings';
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
  }

  addAll(object: Json, fieldChanges: readonly FieldChange[]): void {
    for (const fieldChange of fieldChanges) this.add(object, fieldChange);
  }

  addNotJudged(set: Json, message: string): void {
    this.notJudged.push({ namespace: namespaceOf(set), name: nameOf(set), message });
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

  private setOf(object: Json): Pick<Forecast, 'namespace' | 'name'> | undefined {
    const set = this.renderings.after.of(object) ?? this.renderings.before.of(object);
    return set && { namespace: namespaceOf(set), name: nameOf(set) };
  }
}
