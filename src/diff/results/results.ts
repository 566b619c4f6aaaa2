import { asWritten } from './as-written';
import { Causes } from './causes';
import type { ChangeDetails, Comparison, Forecast, OwnPart, PlacedReviewEntry } from './comparison';
import { NewErrors } from './new-errors';
import { OldPods } from './old-pods';
import { ProcedureList } from './procedure-list';
import { errorsIn } from './serious-findings';
import { asWarningIfUnapplied } from './unapplied-changes';
import { commandToConfirm, identityOfRejected, whyNotAcceptable } from './undone-rejections';
import { namespaceOf } from '../../model/objects/object-set';
import { podSpecIn } from '../../model/objects/pod-places';
import type { SetView } from '../../model/objects/set-view';
import { append } from '../../model/values/collections';
import { type FieldPath, type Json, formatPath, isSame } from '../../model/values/json';
import { RULES } from '../../rules/engine';
import { Acceptances } from '../changes/acceptance';
import {
  type Change,
  DUPLICATE,
  type FieldChange,
  type ReportedReviewEntry,
  needsManualSteps,
} from '../changes/change';
import type { DeploymentCounts } from '../changes/deployment-counts';
import type { ChangePlace } from '../changes/edit';
import { formatField } from '../changes/field';
import { keyOf, nameOf } from '../changes/object-names';
import { NO_TESTED_STEPS, type Obstacle, isObstacle } from '../changes/obstacles';
import type { Procedure } from '../changes/procedure';
import { type ReviewEntry, listed } from '../changes/review-entry';
import { containersIn } from '../manifests/class-server';
import { titleOf } from '../manifests/pairs';
import type { Renderings } from '../manifests/renderings';

/** Collects what the steps of a comparison find. */
export class Results {
  readonly forecasts: Forecast[] = [];
  readonly newErrors: NewErrors;
  readonly oldPods: OldPods;
  /** How many pods of each restarting StatefulSet are down at the same time. */
  readonly podsDownAtOnce = new Map<SetView, number>();
  /** The first StatefulSet of each quorum that is lost because its StatefulSets restart together. */
  readonly restartsWithItsQuorum = new Set<SetView>();
  private readonly procedures = new ProcedureList();
  /** The procedures that move the volumes of renamed StatefulSets, by the old StatefulSet. */
  private readonly volumeMoves = new Map<Json, Procedure>();
  /** The procedures that keep removed PVCs, by the namespace and the name of the PVC. */
  private readonly claimKeepers = new Map<string, Procedure>();
  private readonly changes: Change[] = [];
  private readonly notJudged: ReportedReviewEntry[] = [];
  private readonly placedEntries: PlacedReviewEntry[] = [];
  private readonly ownParts: OwnPart[] = [];
  /** The field paths of `ownParts`, by object. */
  private readonly ownPaths = new Map<Json, Set<string>>();
  /** The field paths and entries to review that have been reported for each StatefulSet, to avoid reporting them twice. */
  private readonly covered = new Map<Json, Set<string>>();
  /** Objects that need no further mention, because they have a hazard or have been reviewed. */
  private readonly reported = new Set<Json>();
  /** Objects that a hazard, a warning or an entry to review is about, or that cause one. */
  private readonly mentioned = new Set<Json>();
  /** Objects with a rejection that nobody has accepted. */
  private readonly rejected = new Set<Json>();
  private readonly reviewed = new Set<Json>();
  /** Workloads whose pod spec has been reviewed, but not their other fields. */
  private readonly reviewedPods = new Set<Json>();
  private readonly details = new Map<Change, ChangeDetails>();
  private readonly places = new Map<Change, ChangePlace>();
  /** The titles of the objects that each note is about. */
  private readonly notes = new Map<string, string[]>();
  /** The fields of each object that an apply does not change as they are written. */
  private readonly failing = new Map<Json, FieldPath[]>();
  private readonly causes: Causes;
  private readonly acceptances: Acceptances;

  constructor(private readonly renderings: Renderings) {
    const { before, after, settings } = renderings;
    this.acceptances = new Acceptances(
      before.all.objects,
      after.all.objects,
      settings.acceptedHazards,
      renderings.acceptances,
      (object) => renderings.copyFactsOf(object)?.idSuffix,
    );
    const errors = errorsIn(after, RULES, renderings);
    this.newErrors = new NewErrors(errors, renderings);
    this.oldPods = new OldPods(renderings);
    this.causes = new Causes(renderings);
  }

  /** @param steps the object's manual steps, or why it has none; they are attached only to a change that needs them */
  add(object: Json, reported: FieldChange, steps: Procedure | Obstacle = NO_TESTED_STEPS): void {
    const procedure = isObstacle(steps) ? undefined : steps;
    const warning = asWarningIfUnapplied(object, reported, this.renderings);
    if (warning !== undefined && procedure !== undefined) this.procedures.makeOptional(procedure);
    const fieldChange = this.renderings.variables.asWritten(object, warning ?? reported);
    const { ruleId, severity, effect, page, fix, path, from = null, to = null } = fieldChange;
    const acceptance = this.acceptanceOf(object, fieldChange);
    // An accepted hazard may still be carried out with the steps, but an accepted rejection changes nothing.
    const isManual = effect === 'hazard' || needsManualSteps({ effect, ...acceptance });
    const needsSteps = procedure !== undefined && isManual && procedure.ruleIds.includes(ruleId);
    const commands = needsSteps ? procedure.steps.map(({ command }) => command) : [];
    const move = ruleId === 'diff-claim-removed' && this.procedureForClaim(object);
    const lacksSteps = isManual && !needsSteps && !move;
    const obstacle = isObstacle(steps) ? steps : NO_TESTED_STEPS;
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
      ...(fix && { fix }),
      procedure: commands,
      ...(lacksSteps && { noProcedure: page === undefined ? obstacle.because : `they are in ${page}` }),
      ...(page && { page }),
      ...acceptance,
    };
    this.changes.push(change);
    if (needsSteps) this.procedures.handles(procedure, change, commands);
    if (move) this.procedures.handles(move, change);
    this.places.set(change, { object, path });
    const details = this.detailsOf({ object, path }, fieldChange);
    this.details.set(change, details);
    if (severity !== 'info' && ruleId !== DUPLICATE) {
      this.mention([{ object, path }, ...details.causes.map(({ place }) => place)]);
    }
    if (fieldChange.dependsOnApply) append(this.failing, object, to === null ? fieldChange.before : path);
    if (effect === 'rejected' && isManual) this.rejected.add(object);
    if (ruleId === 'diff-kind-changed' || warning !== undefined) this.reported.add(object);
    if (effect === 'hazard' || effect === 'rejected') {
      this.reported.add(object);
      // A diff-template hazard is only about the restart, so the changed field still needs its review.
      if (ruleId !== 'diff-template') this.coveredIn(object).add(change.path);
    }
  }

  /** @param renamedSet the old StatefulSet, if the procedure moves the volumes of its PVCs to a new one */
  addProcedure(procedure: Procedure | Obstacle | undefined, renamedSet?: Json): void {
    if (procedure === undefined || isObstacle(procedure)) return;
    this.procedures.add(procedure);
    if (renamedSet !== undefined) this.volumeMoves.set(renamedSet, procedure);
    for (const claim of procedure.keptClaims ?? []) this.claimKeepers.set(`${procedure.namespace}/${claim}`, procedure);
  }

  addAll(object: Json, fieldChanges: readonly FieldChange[]): void {
    for (const fieldChange of fieldChanges) this.add(object, fieldChange);
  }

  /** Lists changes of a StatefulSet for review, unless their fields already have a more specific report. */
  addReviewEntries(set: Json, reviewEntries: readonly ReviewEntry[]): void {
    for (const entry of reviewEntries) {
      const { topic, message, path, variable } = entry;
      const field = formatField(entry.field);
      const covered = this.coveredIn(set);
      const isAboutData = topic === 'data';
      const review = this.placed(set, entry);
      if (this.isOwn(review.places[0])) continue;
      const keys = [path && formatPath(path), variable].filter((key) => key !== undefined);
      const isAlreadyCovered =
        covered.has(`${field}: ${message}`) || (!isAboutData && keys.some((key) => covered.has(key)));
      this.mention([{ object: set, path: [] }, ...review.places]);
      this.placedEntries.push({ ...review, isListed: !isAlreadyCovered });
      if (isAlreadyCovered) continue;
      covered.add(`${field}: ${message}`);
      if (isAboutData) for (const key of keys) covered.add(key);
      this.notJudged.push({ namespace: namespaceOf(set), name: nameOf(set), topic, field, message });
    }
  }

  /** Records a change to a built-in part of a server class. Later entries to review about that part are ignored. */
  addOwnPart(part: OwnPart): void {
    this.ownParts.push(part);
    for (const { object, path } of part.places) {
      this.ownPaths.getOrInsert(object, new Set()).add(formatPath(path));
      if (path.length === 0 && part.change === 'removed') this.reported.add(object);
    }
  }

  /** Adds a note, which appears once for all the objects that get it. */
  addNote(object: Json, note: string): void {
    append(this.notes, note, titleOf(object));
  }

  /** Whether a hazard or a rejection already says that an apply does not carry out this change. */
  failsInApply(object: Json, change: FieldChange): boolean {
    const path = change.to === undefined ? change.before : change.path;
    return this.failing.get(object)?.some((failing) => isSame(failing, path.slice(0, failing.length))) === true;
  }

  markReported(object: Json): void {
    this.reported.add(object);
  }

  markReviewed(object: Json): void {
    this.reviewed.add(object);
  }

  markPodReviewed(workload: Json): void {
    this.reviewedPods.add(workload);
  }

  isPodReviewed(workload: Json): boolean {
    return this.reviewedPods.has(workload);
  }

  isReported(object: Json): boolean {
    return this.reported.has(object);
  }

  isMentioned(object: Json): boolean {
    return this.mentioned.has(object);
  }

  isRejected(object: Json): boolean {
    return this.rejected.has(object);
  }

  /** Whether the user has accepted a hazard or a rejection. It need not have been added yet. */
  isAccepted(object: Json, fieldChange: FieldChange): boolean {
    return this.acceptanceOf(object, fieldChange).accepted !== undefined;
  }

  toComparison(notices: readonly string[], deployments: DeploymentCounts): Comparison {
    const notes = [...this.notes].map(([note, titles]) => `for ${listed(titles)}, ${note}`);
    return {
      changes: this.changes,
      forecasts: this.forecasts,
      placeOf: (change) => this.places.get(change),
      detailsOf: (change) => this.details.get(change)!,
      isReviewed: (change) => this.reviewed.has(this.places.get(change)?.object),
      successorOf: (old) => this.renderings.successorOf(old),
      setOf: (change) => this.setOf(this.places.get(change)?.object),
      sets: this.countSets(),
      deployments,
      notices: [...notes, ...notices, ...this.acceptances.notices()],
      notJudged: this.notJudged,
      placedEntries: this.placedEntries,
      ownParts: this.ownParts,
      procedures: this.procedures.complete(this.changes),
    };
  }

  /** A StatefulSet with another API group than `apps` is not compared, so it counts only if the report names it. */
  private countSets(): number {
    const { pairs, others } = this.renderings.paired;
    const [compared, uncompared] = [pairs, others].map((all) =>
      all.map(({ old, next }) => next ?? old).filter(({ kind }) => kind === 'StatefulSet'),
    );
    return new Set([...compared, ...uncompared.filter((set) => this.isMentioned(set))].map(keyOf)).size;
  }

  /** The procedure of a StatefulSet that makes the removal of its PVC safe. */
  private procedureForClaim(claim: Json): Procedure | undefined {
    const keeper = this.claimKeepers.get(`${namespaceOf(claim)}/${nameOf(claim)}`);
    return keeper ?? this.volumeMoves.get(this.renderings.before.of(claim));
  }

  private acceptanceOf(object: Json, fieldChange: FieldChange): Pick<Change, 'accept' | 'accepted'> {
    const { renderings, acceptances } = this;
    if (!needsManualSteps(fieldChange)) return {};
    const source = asWritten(object, renderings);
    if (fieldChange.effect === 'hazard') {
      return acceptances.of(object, fieldChange, renderings.after.has(object), source);
    }

    const pair = { old: renderings.predecessorOf(object), next: object };
    const written = { old: renderings.variables.written(pair.old), next: renderings.variables.written(object) };
    const rejection = { ...fieldChange, identity: identityOfRejected(written, fieldChange) };
    const refusal = whyNotAcceptable(pair, fieldChange, renderings, this.newErrors);
    if (refusal !== undefined) {
      acceptances.refuse(object, rejection, refusal);
      return {};
    }
    const { accept, accepted } = acceptances.of(object, rejection, true, source);
    return accept ? { accept: { ...accept, confirm: commandToConfirm(pair, fieldChange) } } : { accepted };
  }

  private mention(places: readonly ChangePlace[]): void {
    for (const { object } of places) this.mentioned.add(object);
  }

  private placed(set: Json, entry: ReviewEntry): Omit<PlacedReviewEntry, 'isListed'> {
    const { path, values, covers = [] } = entry;
    const inSet = path === undefined ? [] : [{ object: set, path }];
    const places = [...(values?.place ? [values.place] : []), ...inSet, ...covers].map((place) =>
      this.inOriginal(place),
    );
    const edit = values && places.length > 0 ? { ...values, place: places[0] } : undefined;
    const containers = containersIn(podSpecIn(set));
    const onlyContainer = containers.length === 1 ? containers[0].name : undefined;
    return { kind: set.kind, namespace: namespaceOf(set), name: nameOf(set), entry, edit, places, onlyContainer };
  }

  /** Maps a place in a SetView's copy of an object back to the original. */
  private inOriginal({ object, path }: ChangePlace): ChangePlace {
    const { before, after } = this.renderings;
    return { object: after.original(object) ?? before.original(object) ?? object, path };
  }

  private detailsOf(place: ChangePlace, fieldChange: FieldChange): ChangeDetails {
    const { from, to, before, finding, effect } = fieldChange;
    const old = this.renderings.predecessorOf(place.object);
    const isRemoved = from !== undefined && to === undefined && old !== undefined;
    const lacksValues = (effect === 'hazard' || effect === 'rejected') && from === undefined && to === undefined;
    const knownCauses = fieldChange.causes?.map((cause) => ({ ...cause, place: this.inOriginal(cause.place) }));
    return {
      edit: { from, to, place: isRemoved ? { object: old, path: before } : place },
      isRemoval:
        place.path.length === 0 && this.renderings.before.has(place.object) && !this.renderings.after.has(place.object),
      causes: knownCauses ?? (lacksValues ? this.causes.of(place.object, fieldChange) : []),
      finding,
    };
  }

  private isOwn(place: ChangePlace | undefined): boolean {
    return place !== undefined && this.ownPaths.get(place.object)?.has(formatPath(place.path)) === true;
  }

  private coveredIn(object: Json): Set<string> {
    return this.covered.getOrInsertComputed(object, () => new Set());
  }

  private setOf(object: Json): Pick<Forecast, 'namespace' | 'name'> | undefined {
    const { before, after } = this.renderings;
    const old = before.of(object);
    // An object that is left behind by a renamed StatefulSet is listed under the new name, so that it counts once.
    const set = after.of(object) ?? (old && (this.renderings.successorOf(old) ?? old));
    return set && { namespace: namespaceOf(set), name: nameOf(set) };
  }
}
