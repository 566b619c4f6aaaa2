/** `npm run test:all -- adopt [-- corpus styles helm cost]` */
import assert from 'assert/strict';
import { adopted, objectsIn } from './adopted';
import { adoptCorpus, corpusFiles } from './corpus';
import { editAfterHelm, leaveHelm } from './helm';
import { HELM_VERSIONS } from './helm-release';
import { compilePrograms, forgetPrograms } from './programs';
import { RELEASE } from './release';
import { adoptStyles } from './styles';
import { ControlPlane } from '../../harness/control-plane/control-plane';
import { selectTests, shared, slowTest } from '../../harness/slow-test';

const PARTS = ['helm', 'styles', 'corpus', 'cost'];

function cpuSeconds(sets: number): number {
  const objects = Array.from({ length: sets }, (_, i) => objectsIn(RELEASE.replaceAll('db', `db${i}`))).flat();
  const start = process.cpuUsage();
  adopted(objects);
  return process.cpuUsage(start).user / 1e6;
}

function measureCost(): void {
  // The first run loads the formatter and warms the compiler up, which would hide a cost that grows faster.
  const [cold, few, many] = [100, 100, 1000].map(cpuSeconds);
  console.log(
    `100 sets take ${cold.toFixed(1)} s of CPU at first and ${few.toFixed(1)} s once warm; 1,000 take ${(many / few).toFixed(1)} times as much`,
  );
  assert.ok(many / few < 15, 'the cost is not linear');
}

const parts = process.argv.length > 2 ? process.argv.slice(2) : PARTS;
assert.ok(
  parts.every((part) => PARTS.includes(part)),
  `the parts are ${PARTS.join(', ')}`,
);
// Missing files are reported before anything slow starts.
const files = parts.includes('corpus') ? corpusFiles() : [];
const controlPlane = shared(
  () => {
    forgetPrograms();
    return ControlPlane.start({ version: '1.34', managerFlags: ['--kube-api-qps=200', '--kube-api-burst=400'] });
  },
  (plane) => plane.stop(),
);

selectTests(parts);
slowTest('cost: the time grows linearly with the number of StatefulSets', measureCost);
slowTest('helm: an adopted StatefulSet can leave its Helm release', async () => leaveHelm(await controlPlane()));
for (const version of HELM_VERSIONS) {
  for (const kind of ['client-side', 'server-side']) {
    slowTest(`helm: a ${kind} apply removes the fields that Helm ${version} no longer owns`, async () =>
      editAfterHelm(await controlPlane(), version, kind),
    );
  }
}
slowTest('styles: each way to write a StatefulSet keeps its revision', async () => adoptStyles(await controlPlane()));
slowTest('corpus: published StatefulSets keep their revision', async () => adoptCorpus(await controlPlane(), files));
slowTest('the programs of styles and corpus compile', compilePrograms);
