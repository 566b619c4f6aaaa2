import type { Change, NotJudged } from './change';
import { compare } from './compare';
import type { Comparison, Review, ShippedScripts } from './comparison';
import { Locations } from './locations';
import type { Settings } from '../../check/engine/settings';
import type { Texts } from '../../check/engine/texts';
import { Secrets } from '../../model/secrets';
import type { Finding } from '../../rules/finding';
import type { Json } from '../../rules/rule';
import { entriesOf } from '../reports/entries';
import type { ReportEntry } from '../reports/entry';
import { Rows } from '../reports/rows';
import { changeWithoutSecrets, remarksWithoutSecrets } from '../reports/without-secrets';
import { reviewKustomizations } from '../review/kustomize';

/** The largest number of pods that a Kubernetes cluster is designed for. */
export const PODS_OF_A_CLUSTER = 150_000;

/**
 * A change with its position in the new manifests, or in the old ones for a removal. A hazard has the position of the
 * line that causes it.
 */
export interface PlacedChange extends Change, Pick<Finding, 'file' | 'line' | 'column'> {}

export interface ComparedTexts extends Pick<Comparison, 'forecasts' | 'sets' | 'notices' | 'notJudged' | 'procedures'> {
  readonly changes: readonly PlacedChange[];
  /** The changes in the form in which the text and Markdown reports show them. */
  readonly entries: () => ReportEntry[];
}

export interface Rendering extends Pick<Texts, 'loaded'>, Partial<Pick<Texts, 'sources'>> {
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
  const objects = ({ loaded, bare = [] }: Rendering) => [...loaded.map(({ object }) => object), ...bare];
  refuseHugeSets('old', objects(before));
  refuseHugeSets('new', objects(after));
  const locations = new Locations([...before.loaded, ...after.loaded]);
  // Objects from stdin or from the API have no file that `kubectl apply` could be given.
  const fileOf = (object: Json) =>
    after.bare === undefined ? locations.fileOf(object)?.replace(/^-$/, '') || undefined : undefined;
  const comparison = compare(objects(before), objects(after), { minor, fileOf, settings, shippedScripts });
  const secrets = new Secrets([...objects(before), ...objects(after)]);
  const placed = (change: Change): PlacedChange => {
    const place = comparison.placeOf(change)!;
    const ofCauses = comparison.detailsOf(change).causes.map((cause) => locations.ofChangedLine(cause));
    const location = ofCauses.find(({ file }) => file !== undefined) ?? locations.of({ place });
    return { ...changeWithoutSecrets(change, place, secrets), ...location };
  };
  const ofKustomize = reviewKustomizations(before.sources ?? [], after.sources ?? [], after.loaded);
  const { forecasts, sets, notices, notJudged, procedures } = comparison;
  return {
    forecasts,
    sets,
    notices,
    ...remarksWithoutSecrets({ procedures, notJudged: [...notJudged, ...ofKustomize] }, secrets),
    changes: comparison.changes.map(placed),
    entries: () => {
      const reviews = [...comparison.reviews, ...ofKustomize.map(asReview)];
      return entriesOf({ ...comparison, reviews }, new Rows(secrets, locations), secrets);
    },
  };
}

function asReview({ namespace, name, ...concern }: NotJudged): Review {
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
