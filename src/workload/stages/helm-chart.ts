import { existsSync } from 'fs';
import { basename, resolve } from 'path';
import { type ApiObject, App } from 'cdk8s';
import type { IConstruct } from 'constructs';
import { withHelmGuard } from './helm-guard';

/** Whether the app writes into a Helm chart. `cdk8s synth --format helm` creates Chart.yaml before it runs the app. */
export function writesHelmChart(scope: IConstruct): boolean {
  const { outdir = '.' } = App.of(scope);
  return basename(resolve(outdir)) === 'templates' && existsSync(resolve(outdir, '..', 'Chart.yaml'));
}

/**
 * In a Helm chart, guards an object that may exist before Helm manages it. The guard is added last, because JSON patches
 * may change the name and the namespace that it has to look up.
 */
export function guardInHelmChart(object: ApiObject): void {
  if (!writesHelmChart(object)) return;
  const unguarded = object.toJson.bind(object);
  object.toJson = () => withHelmGuard(unguarded());
}
