import { ApiObject, Chart, DependencyGraph } from 'cdk8s';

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
      value: () =>
        (chart.toJson === Chart.prototype.toJson
          ? objectsOf(chart).map((object) => object.toJson())
          : chart.toJson()
        ).map(write),
    },
  });
  const within = (object: ApiObject): ApiObject =>
    Object.create(object, {
      node: { value: Object.create(object.node, { scope: { value: view }, dependencies: { value: [] } }) },
      toJson: { value: () => write(object.toJson()) },
    });
  return view;
}

/** The objects of a chart, without those of charts inside it, each after those that it depends on. */
function objectsOf(chart: Chart): ApiObject[] {
  return new DependencyGraph(chart.node)
    .topology()
    .filter((construct): construct is ApiObject => ApiObject.isApiObject(construct) && Chart.of(construct) === chart);
}
