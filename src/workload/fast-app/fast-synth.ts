import { App, Chart } from 'cdk8s';
import { viewOf } from './chart-rendering';
import { textWriter } from './chart-text';

/**
 * Lets cdk8s synthesize a view of the app, in which each chart renders only itself and each object supplies its YAML.
 * cdk8s still resolves, validates, orders, names and writes; it reads the charts after validation.
 *
 * @param app the app, which is not modified
 * @param synth calls the original `App.synth()` or `App.synthYaml()`
 */
export function fastSynth<T>(app: App, synth: (app: App) => T): T {
  let charts: Chart[] | undefined;
  const look = () => {
    const write = textWriter();
    return app.charts.map((chart) => viewOf(chart, write));
  };
  return synth(Object.create(app, { charts: { get: () => (charts ??= look()) } }));
}
