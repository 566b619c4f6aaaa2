// Evaluates the rules of `Metrics.podMonitor({ alerts: true })` with promtool.
import '../../harness/build/own-sources';
import { mkdirSync, writeFileSync } from 'fs';
import { App, Chart } from 'cdk8s';
import { stringify } from 'yaml';
import { AlertCase, CASES, postgres } from './cases';
import { startBackupByHand } from './manual-backup';
import { runPromtool } from './promtool';
import { POSTGRES_EXPORTER, realPostgres, realRedis } from './real-lag';
import { runTool } from '../../harness/build/cached-folder';
import { helmBinary } from '../../harness/build/renderers';
import { installPackages } from '../../harness/cluster/debian-packages';
import { missingPackages, THIS_MACHINE } from '../../harness/cluster/requirements';
import { KubernetesObject } from '../../harness/control-plane/resource-paths';
import { exitOnSignals } from '../../harness/process/on-signal';
import { Run } from '../../harness/process/run';

/** Programs with their Debian packages. conda-forge's Prometheus has no promtool. */
const PACKAGES = new Map([
  ['promtool', 'prometheus'],
  [POSTGRES_EXPORTER, POSTGRES_EXPORTER],
]);

function ruleOf(declare: AlertCase['declare']): KubernetesObject {
  const chart = new Chart(new App(), 'chart', { namespace: 'prod' });
  declare(chart);
  return chart.toJson().find(({ kind }) => kind === 'PrometheusRule');
}

/** `cdk8s synth --format helm` puts the manifests among the templates of a chart. */
function renderWithHelm(folder: string): void {
  mkdirSync(`${folder}/templates`, { recursive: true });
  writeFileSync(`${folder}/Chart.yaml`, stringify({ apiVersion: 'v2', name: 'db', version: '1.0.0' }));
  writeFileSync(`${folder}/templates/rule.yaml`, stringify(ruleOf(postgres)));
  runTool(helmBinary(), 'template', folder);
}

async function passes(description: string, check: () => unknown): Promise<boolean> {
  try {
    await check();
    console.log(`passed: ${description}`);
    return true;
  } catch (error) {
    console.log(`FAILED: ${description}\n${(error as Error).message}`);
    return false;
  }
}

async function main(): Promise<number> {
  installPackages(missingPackages(THIS_MACHINE, PACKAGES));
  const run = new Run();
  try {
    const cases = [...CASES, await realPostgres(run), await realRedis(run)];
    const results = await Promise.all([
      ...cases.map((each, index) =>
        passes(each.description, () => runPromtool(run.folder.file(`case-${index}`), ruleOf(each.declare), each)),
      ),
      passes('Helm accepts the templates in the annotations', () => renderWithHelm(run.folder.file('chart'))),
      passes('the CronJob counts a backup that the command of the guide starts', startBackupByHand),
    ]);
    const passed = results.filter(Boolean).length;
    console.log(`${passed} passed, ${results.length - passed} failed`);
    return passed === results.length ? 0 : 1;
  } finally {
    await run.stop();
  }
}

exitOnSignals();
main().then(
  (status) => process.exit(status),
  (error: Error) => {
    console.error(`error: ${error.message}`);
    process.exit(1);
  },
);
