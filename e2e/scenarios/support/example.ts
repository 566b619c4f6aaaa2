import { App, Chart, ChartProps } from 'cdk8s';
import { Construct } from 'constructs';
import { parseAllDocuments } from 'yaml';
import { LiveSet } from './live-set';
import { StatefulWorkload } from '../../../src';
import { Context, Rendered } from '../runner/context';

export type ExampleChart<P extends ChartProps> = new (
  scope: Construct,
  id: string,
  props?: P,
) => Chart & { readonly workload: StatefulWorkload };

/**
 * Renders an example unchanged, in the namespace of the scenario.
 *
 * @param props the props of the example's chart, if it has any
 */
export function example<P extends ChartProps>(
  { namespace }: Context,
  chart: ExampleChart<P>,
  props?: P,
): Rendered<StatefulWorkload> {
  const app = new App();
  const { workload } = new chart(app, 'example', { ...props, namespace } as P);
  return { declared: workload, objects: parseAllDocuments(app.synthYaml()).map((document) => document.toJS()) };
}

/** The same objects with another `spec.replicas`, to start some pods before the others. */
export function withReplicas(rendered: Rendered<StatefulWorkload>, replicas: number): Rendered<StatefulWorkload> {
  return {
    ...rendered,
    objects: rendered.objects.map((object) =>
      object.kind === 'StatefulSet' ? { ...object, spec: { ...object.spec, replicas } } : object,
    ),
  };
}

/** Applies an example, and waits until every pod is ready. */
export async function startExample<P extends ChartProps>(
  context: Context,
  chart: ExampleChart<P>,
  props?: P,
): Promise<LiveSet> {
  return startRendered(context, example(context, chart, props));
}

/** Applies rendered objects, which the scenario may have changed, and waits until every pod is ready. */
export async function startRendered(context: Context, rendered: Rendered<StatefulWorkload>): Promise<LiveSet> {
  const set = await LiveSet.apply(context, rendered);
  await set.whenStarted();
  return set;
}
