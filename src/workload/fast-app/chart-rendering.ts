import { ApiObject, Chart, DependencyGraph } from 'cdk8s';
import type { Json } from '../../model/values/json';
import { isJudged } from '../stages/current-manifest';
import { Registry } from '../stages/registry';

/**
 * A view of a chart that only renders its own objects, for an app that is already resolved and validated. The real
 * chart would resolve and validate the whole app again, at a cost of charts × constructs. The chart is not changed, and
 * a custom `toJson()` is still called.
 *
 * @param write transforms the JSON of each object
 * @see cdk8s v2.70.106 src/app.ts, App.synth and App._synthChart
 */
export function viewOf(chart: Chart, write: (json: any) => any): Chart {
  let objects: ApiObject[] | undefined;
  const view: Chart = Object.create(chart, {
    // With a folder per chart and a file per resource, cdk8s finds the objects through `node.findAll()`.
    node: {
      value: Object.create(chart.node, { findAll: { value: () => (objects ??= objectsOf(chart).map(within)) } }),
    },
    toJson: {
      value: () => (chart.toJson === Chart.prototype.toJson ? manifestsOf(chart) : chart.toJson()).map(write),
    },
  });
  const within = (object: ApiObject): ApiObject =>
    Object.create(object, {
      node: { value: Object.create(object.node, { scope: { value: view }, dependencies: { value: [] } }) },
      toJson: { value: () => write(object.toJson()) },
    });
  return view;
}

/** Renders each object of others once, both for the output and for the comparison with what the rules have judged. */
function manifestsOf(chart: Chart): Json[] {
  const objects = objectsOf(chart);
  const ofOthers = new Map(objects.filter((object) => !isJudged(object)).map((object) => [object, object.toJson()]));
  if (objects.some(isJudged)) Registry.of(chart).compareNeighbours(chart, ofOthers);
  return objects.map((object) => (isJudged(object) ? object.toJson() : ofOthers.get(object)));
}

/** The objects of a chart, without those of charts inside it, each after those that it depends on. */
function objectsOf(chart: Chart): ApiObject[] {
  return new DependencyGraph(chart.node)
    .topology()
    .filter((construct): construct is ApiObject => ApiObject.isApiObject(construct) && Chart.of(construct) === chart);
}
