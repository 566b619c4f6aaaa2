import { cpSync, existsSync, mkdirSync, readFileSync, readdirSync, writeFileSync } from 'fs';
import { join } from 'path';
import { parse, stringify } from 'yaml';
import type { Checkout } from './checkout';
import { helmBinary } from '../../../harness/build/renderers';
import type { HelmSource } from '../repositories';

const KUBERNETES_VERSION = '1.34.0';
const LOCAL_PREFIX = 'file://';

interface Dependency {
  readonly name: string;
  readonly repository?: string;
}

export function renderChart(checkout: Checkout, app: string, source: HelmSource): string {
  const { values = [], set = {}, release = app, namespace = release } = source;
  const chart = checkout.path(source.helm);
  makeSelfContained(checkout, chart);
  return checkout.run(helmBinary(), [
    'template',
    release,
    chart,
    `--namespace=${namespace}`,
    `--kube-version=${KUBERNETES_VERSION}`,
    '--skip-tests',
    // A schema may refer to others on the network.
    '--skip-schema-validation',
    ...values.map((file) => `--values=${checkout.path(file)}`),
    ...Object.entries(set).map(([key, value]) => `--set-json=${key}=${JSON.stringify(value)}`),
  ]);
}

/** Copies the dependencies that the repository holds into the chart, and removes the others from its list. */
function makeSelfContained(checkout: Checkout, chart: string): void {
  const file = checkout.path(chart, existsSync(join(chart, 'requirements.yaml')) ? 'requirements.yaml' : 'Chart.yaml');
  const metadata = parse(readFileSync(file, 'utf8'));
  const dependencies: Dependency[] = metadata?.dependencies ?? [];
  if (dependencies.length === 0) return;

  mkdirSync(join(chart, 'charts'), { recursive: true });
  const subcharts = checkout.path(chart, 'charts');
  const isPresent = ({ name }: Dependency): boolean =>
    readdirSync(subcharts).some((entry) => entry.replace(/-v?\d+\.\d+.*\.tgz$/, '') === name);
  for (const dependency of dependencies) {
    if (isPresent(dependency) || !dependency.repository?.startsWith(LOCAL_PREFIX)) continue;
    const source = checkout.path(chart, dependency.repository.slice(LOCAL_PREFIX.length));
    makeSelfContained(checkout, source);
    cpSync(source, join(subcharts, dependency.name), { recursive: true });
  }
  writeFileSync(file, stringify({ ...metadata, dependencies: dependencies.filter(isPresent) }));
}
