import { mkdirSync, writeFileSync } from 'fs';
import { join } from 'path';
import { runTool } from '../../harness/build/cached-folder';
import { KubernetesObject } from '../../harness/control-plane/resource-paths';

/** The values of each series, in the notation of promtool: `1x3 _ 5+1x2`. The first is at time 0. */
export type Series = Readonly<Record<string, string>>;

/** An alert that fires, with its labels besides `namespace="prod"` and `server="db"`. */
export interface Firing {
  readonly alertname: string;
  readonly severity: string;
  readonly [label: string]: string;
}

export interface AlertTest {
  readonly series: Series;
  /** The time between two values and between two evaluations; a minute by default. */
  readonly step?: string;
  /** All alerts that must be firing at each of these times. */
  readonly firing: Readonly<Record<string, readonly Firing[]>>;
  /** The annotations of the first alert at the last of these times. */
  readonly annotations?: Readonly<Record<string, string>>;
}

/**
 * Runs promtool to check the rules of a PrometheusRule and to evaluate them.
 *
 * @throws with the output of promtool
 */
export function runPromtool(folder: string, rule: KubernetesObject, test: AlertTest): void {
  const [rules, tests] = [join(folder, 'rules.json'), join(folder, 'tests.json')];
  mkdirSync(folder, { recursive: true });
  writeFileSync(rules, JSON.stringify(rule.spec));
  writeFileSync(tests, JSON.stringify(testFile(rules, test)));
  runTool('promtool', 'check', 'rules', rules);
  runTool('promtool', 'test', 'rules', tests);
}

function testFile(rules: string, { series, step = '1m', firing, annotations }: AlertTest): object {
  const times = Object.entries(firing);
  const [lastTime, [first]] = times[times.length - 1];
  const test = {
    interval: step,
    input_series: Object.entries(series).map(([name, values]) => ({ series: name, values })),
    // Unlike a test of one alert, this also fails if another one fires.
    promql_expr_test: times.map(([time, alerts]) => ({
      expr: 'sum without (alertstate) (ALERTS{alertstate="firing"})',
      eval_time: time,
      exp_samples: alerts.map((alert) => ({ labels: selector(allLabels(alert)), value: 1 })),
    })),
    alert_rule_test: annotations && [
      {
        alertname: first.alertname,
        eval_time: lastTime,
        exp_alerts: [{ exp_labels: allLabels(first), exp_annotations: annotations }],
      },
    ],
  };
  return { rule_files: [rules], evaluation_interval: step, tests: [test] };
}

function allLabels(alert: Firing): Record<string, string> {
  return { namespace: 'prod', server: 'db', ...alert };
}

function selector(labels: Record<string, string>): string {
  return `{${Object.entries(labels).map(([name, value]) => `${name}="${value}"`)}}`;
}
