import { compare } from './compare';
import { BlankCopies } from '../../check/engine/hiding/blank-copies';
import { attemptSecondRun, withoutQuotingErrors } from '../../check/engine/hiding/safe-texts';
import type { Settings } from '../../check/engine/settings';
import type { Texts } from '../../check/engine/texts';
import { Secrets } from '../../model/secrets';
import type { Json } from '../../model/values/json';
import type { Change, NotJudged } from '../engine/change';
import type { ComparedTexts, PlacedChange } from '../engine/compared-texts';
import type { Review, ShippedScripts } from '../engine/comparison';
import { describedField } from '../engine/field';
import { Locations } from '../engine/locations';
import { entriesOf } from '../reports/entries';
import { Rows } from '../reports/rows';
import { withScriptFields } from '../reports/script-fields';
import { changeWithoutSecrets, remarksWithoutSecrets } from '../reports/without-secrets';
import { withoutValues } from '../reports/without-values';
import { reviewKustomizations } from '../review/kustomize';

/** The largest number of pods that a Kubernetes cluster is designed for. */
export const PODS_OF_A_CLUSTER = 150_000;

export type { ComparedTexts, PlacedChange };

export interface Rendering extends Pick<Texts, 'loaded'>, Partial<Pick<Texts, 'sources' | 'built'>> {
  /** Objects without a source text; undefined if all were read from files. */
  readonly bare?: readonly Json[];
}

/** Compares the old and the new manifests. Each change gets its effect and position, and secrets are redacted. */
export function compareTexts(
  before: Rendering,
  after: Rendering,
  minor: number,
  settings?: Settings,
  shippedScripts?: ShippedScripts,
): ComparedTexts {
  refuseHugeSets('old', objectsOf(before));
  refuseHugeSets('new', objectsOf(after));
  const run = (old: Rendering, next: Rendering) => compareRenderings(old, next, minor, settings, shippedScripts);
  if (!settings?.hideValues) return run(before, after);

  return withoutQuotingErrors(() => {
    const copies = new BlankCopies([...objectsOf(before), ...objectsOf(after)]);
    const [old, next] = [before, after].map((rendering) => blankCopyOf(rendering, copies));
    const blank = attemptSecondRun(() => run(old, next));
    return withoutValues(run(before, after), blank, copies.kept);
  });
}

function objectsOf({ loaded, bare = [] }: Rendering): Json[] {
  return [...loaded.map(({ object }) => object), ...bare];
}

/** The copy has the names of the files, which manual steps need, but none of their text. */
function blankCopyOf({ loaded, bare }: Rendering, copies: BlankCopies): Rendering {
  const chunk = { start: 0, text: '' };
  return {
    loaded: loaded.map(({ object, source: { file } }) => ({
      object: copies.of(object),
      source: { file, text: '' },
      chunk,
      path: [],
    })),
    bare: bare?.map((object) => copies.of(object)),
  };
}

function compareRenderings(
  before: Rendering,
  after: Rendering,
  minor: number,
  settings?: Settings,
  shippedScripts?: ShippedScripts,
): ComparedTexts {
  const locations = new Locations([...before.loaded, ...after.loaded]);
  // Objects from stdin or from the API have no file that `kubectl apply` could be given.
  const fileOf = (object: Json) =>
    after.bare === undefined ? locations.fileOf(object)?.replace(/^-$/, '') || undefined : undefined;
  const comparison = compare(objectsOf(before), objectsOf(after), {
    minor,
    fileOf,
    settings,
    shippedScripts,
    builtAfter: () => after.built?.(),
  });
  const secrets = new Secrets([...objectsOf(before), ...objectsOf(after)]);
  const placed = (change: Change): PlacedChange => {
    const place = comparison.placeOf(change)!;
    const ofCauses = comparison.detailsOf(change).causes.map((cause) => locations.ofChangedLine(cause));
    const location = ofCauses.find(({ file }) => file !== undefined) ?? locations.of({ place });
    return { ...changeWithoutSecrets(change, place, secrets), ...location };
  };
  const originals = new Map(comparison.changes.map((change) => [placed(change), change]));
  const ofKustomize = reviewKustomizations(before.sources ?? [], after.sources ?? [], after.loaded);
  const { forecasts, sets, notices, procedures } = comparison;
  const rows = new Rows(secrets, locations);
  const notJudged = withScriptFields(comparison, rows);
  return {
    forecasts,
    sets,
    notices,
    ...remarksWithoutSecrets({ procedures, notJudged: [...notJudged, ...ofKustomize] }, secrets),
    changes: [...originals.keys()],
    findingRuleOf: (change) => comparison.detailsOf(originals.get(change)!).finding?.ruleId,
    entries: () => {
      const reviews = [...comparison.reviews, ...ofKustomize.map(asReview)];
      return entriesOf({ ...comparison, reviews }, rows, secrets);
    },
  };
}

function asReview({ namespace, name, topic, field, message }: NotJudged): Review {
  const concern = { topic, field: describedField(field), message };
  return { kind: 'StatefulSet', namespace, name, concern, places: [], isListed: true };
}

/** A comparison lists every pod, and the API server allows more replicas than would fit into memory. */
function refuseHugeSets(which: string, objects: readonly Json[]): void {
  const huge = objects.find(
    ({ kind, spec }) =>
      kind === 'StatefulSet' && typeof spec?.replicas !== 'object' && spec?.replicas > PODS_OF_A_CLUSTER,
  );
  if (huge === undefined) return;
  throw new Error(
    `StatefulSet ${JSON.stringify(huge.metadata?.name ?? '')} has ${Number(huge.spec.replicas)} replicas in the ` +
      `${which} manifests, but a cluster runs at most ${PODS_OF_A_CLUSTER} pods; write a smaller number`,
  );
}
