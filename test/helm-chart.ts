import { mkdtempSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { App } from 'cdk8s';

/** Returns a function that creates apps which write into a Helm chart, as under `cdk8s synth --format helm`. */
export function helmApps(): (outdir?: string) => App {
  const chart = mkdtempSync(join(tmpdir(), 'helm-chart-'));
  writeFileSync(join(chart, 'Chart.yaml'), 'apiVersion: v2\nname: app\nversion: 1.0.0\n');
  afterAll(() => rmSync(chart, { recursive: true }));
  return (outdir = 'templates') => new App({ outdir: join(chart, outdir) });
}

export function guardOf(manifest: any): string | undefined {
  return manifest.metadata.annotations?.['cdk8s-stateful.dev/helm-guard'];
}
