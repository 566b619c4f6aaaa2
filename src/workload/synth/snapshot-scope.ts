import { ApiObject, Chart } from 'cdk8s';
import type { IConstruct } from 'constructs';
import { type CheckedConstruct, isDnsPatch } from './checked-construct';
import { currentManifest } from './current-manifest';
import { groupBy } from '../../model/values/collections';
import { DESCRIBED_KINDS, RELATED_KINDS, completeBlocks, dnsPatchBlock } from '../output/complete-snapshot';
import type { SnapshotBlock } from '../output/snapshot-block';
import { settings } from '../validation/settings';

/** The blocks of a complete snapshot. Charts are described one by one, because they may be for different clusters. */
export function blocksBelow(scope: IConstruct): SnapshotBlock[] {
  const constructs = scope.node.findAll();
  const described = objectsAmong(constructs, DESCRIBED_KINDS);
  const blocks = [...groupBy(described, ({ chart }) => chart)].flatMap(([chart, objects]) => blocksOf(chart, objects));
  return [...blocks, ...constructs.filter(isDnsPatch).map((patch) => dnsPatchBlock(patch._coveredZones()))];
}

/** The Services and PodDisruptionBudgets of a StatefulSet count wherever in its chart they are declared. */
function blocksOf(chart: Chart, described: readonly ApiObject[]): SnapshotBlock[] {
  const related = objectsAmong(chart.node.findAll(), RELATED_KINDS).filter((object) => object.chart === chart);
  const origins = new Map([...described, ...related].map((object) => [currentManifest(object), object]));
  return completeBlocks([...origins.keys()], (manifest) => clusterDomainOf(origins.get(manifest)!));
}

function objectsAmong(constructs: readonly IConstruct[], kinds: readonly string[]): ApiObject[] {
  return constructs.filter((each): each is ApiObject => ApiObject.isApiObject(each) && kinds.includes(each.kind));
}

/** A `StatefulWorkload` may have a cluster domain of its own. */
function clusterDomainOf(statefulSet: ApiObject): string {
  const owner = statefulSet.node.scope as Partial<CheckedConstruct>;
  return (owner._target ?? settings(statefulSet, undefined, undefined).target).clusterDomain;
}
