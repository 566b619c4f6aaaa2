// Evaluates the rules of `Metrics.podMonitor({ alerts: true })` with promtool.
import '../../harness/build/own-sources';
import { mkdirSync, writeFileSync } from 'fs';
import { App, Chart } from 'cdk8s';
import { stringify } from 'yaml';
import { AlertCase, CASES, postgres } from './cases';
import { startBackupByHand } from './manual-backup';
import { MEMBER_CASES } from './member-cases';
import { runPromtool } from './promtool';
import { POSTGRES_EXPORTER, realPostgres, realRedis } from './real-lag';
import { FULL_SERVERS, realFullMemory } from './real-memory';
import { FAILING_FILES, realFailedWrites } from './real-writes';
import { runTool } from '../../harness/build/cached-folder';
import { helmBinary } from '../../harness/build/renderers';
import { installPackages } from '../../harness/cluster/debian-packages';
import { missingPackages, THIS_MACHINE } from '../../harness/cluster/requirements';
import { KubernetesObject } from '../../harness/control-plane/resource-paths';
import { selectTests, slowTest } from '../../harness/slow-test';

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

installPackages(missingPackages(THIS_MACHINE, PACKAGES));
selectTests(process.argv.slice(2));

for (const each of [...CASES, ...MEMBER_CASES]) {
  slowTest(each.description, ({ folder }) => runPromtool(folder.file('case'), ruleOf(each.declare), each));
}

for (const [replica, measure] of Object.entries({
  'standby of Postgres': realPostgres,
  'replica of Redis': realRedis,
})) {
  const name = `a real ${replica} raises an alert once it has fallen behind, and none while it is idle or follows`;
  slowTest(name, async (run) => {
    const measured = await measure(run);
    return runPromtool(run.folder.file('case'), ruleOf(measured.declare), measured);
  });
}

for (const file of Object.keys(FAILING_FILES)) {
  slowTest(
    `a real Redis that cannot write its ${file} raises an alert for as long as it refuses writes`,
    async (run) => {
      const measured = await realFailedWrites(run, file);
      return runPromtool(run.folder.file('case'), ruleOf(measured.declare), measured);
    },
  );
}

for (const [description, server] of Object.entries(FULL_SERVERS)) {
  const outcome = server.refuses ? 'an alert before it refuses writes' : 'no alert';
  slowTest(`when its memory fills up, a real ${description} raises ${outcome}`, async (run) => {
    const measured = await realFullMemory(run, server);
    return runPromtool(run.folder.file('case'), ruleOf(measured.declare), measured);
  });
}

slowTest('Helm accepts the templates in the annotations', ({ folder }) => renderWithHelm(folder.file('chart')));
slowTest('the CronJob counts a backup that the command of the guide starts', startBackupByHand);
