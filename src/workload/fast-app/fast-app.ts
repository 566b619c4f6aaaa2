import { App } from 'cdk8s';
import { fastSynth } from './fast-synth';

/**
 * An `App` that synthesizes many workloads faster, and writes exactly the same files.
 *
 * `App` processes the whole app again for every chart, whereas `FastApp` processes it once. It works with any
 * constructs, including apps that use no other part of this library.
 *
 * Rendering a single chart (`chart.toJson()`, `Testing.synth()`) is not faster.
 *
 * @example
 *
 * const app = new FastApp();
 * for (const region of ['eu', 'us']) {
 *   const chart = new Chart(app, region, { namespace: 'prod' });
 *   new StatefulWorkload(chart, 'redis', { replicas: 3 });
 * }
 * app.synth();
 */
export class FastApp extends App {
  /** Writes all manifests to the output directory. */
  public synth(): void {
    fastSynth(this, (app) => super.synth.call(app));
  }

  /** Returns all manifests as a YAML string. */
  public synthYaml(): string {
    return fastSynth(this, (app) => super.synthYaml.call(app));
  }
}
