import { readFileSync } from 'fs';
import { resolve } from 'path';
import { compileFunction } from 'vm';
import { Chart, Duration, JsonPatch, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { ProjectedSource, ProjectedVolume, StatefulWorkload } from '../../../src';

/** The TypeScript blocks of a guide, in the order of the page. */
export function codeBlocksOf(guide: string): string[] {
  const page = readFileSync(resolve(__dirname, '../../../docs/guides', guide), 'utf8');
  return [...page.matchAll(/^```ts\n([^]*?)^```$/gm)].map(([, code]) => code);
}

/** Declares the Alertmanager that the guide to containers builds step by step, or that these blocks build. */
export function declareContainerGuide(chart: Chart, blocks = codeBlocksOf('containers.md')): StatefulWorkload {
  const workload = new StatefulWorkload(chart, 'alerts', { replicas: 2, runAs: 65534 });
  const scope = { chart, workload, kplus, Duration, JsonPatch, Size, ProjectedSource, ProjectedVolume };
  compileFunction(blocks.join('\n'), Object.keys(scope))(...Object.values(scope));
  return workload;
}
