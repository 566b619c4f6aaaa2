/** `npm run test:all -- adopt [-- corpus styles helm cost]` */
import assert from 'assert/strict';
import { adopted, objectsIn } from './adopted';
import { adoptCorpus, corpusFiles } from './corpus';
import { leaveHelm } from './helm';
import { compilePrograms, forgetPrograms } from './programs';
import { RELEASE } from './release';
import { adoptStyles } from './styles';
import { ControlPlane } from '../../harness/control-plane/control-plane';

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

async function main(parts: readonly string[]): Promise<void> {
  assert.ok(
    parts.every((part) => PARTS.includes(part)),
    `the parts are ${PARTS.join(', ')}`,
  );
  // Missing files are reported before anything slow starts.
  const files = parts.includes('corpus') ? corpusFiles() : [];
  if (parts.includes('cost')) measureCost();
  if (parts.every((part) => part === 'cost')) return;
  const plane = await ControlPlane.start({
    version: '1.34',
    managerFlags: ['--kube-api-qps=200', '--kube-api-burst=400'],
  });
  forgetPrograms();
  try {
    if (parts.includes('helm')) await leaveHelm(plane);
    if (parts.includes('styles')) await adoptStyles(plane);
    if (parts.includes('corpus')) await adoptCorpus(plane, files);
  } finally {
    await plane.stop();
  }
  if (parts.includes('styles') || parts.includes('corpus')) compilePrograms();
}

main(process.argv.length > 2 ? process.argv.slice(2) : PARTS).catch((error) => {
  console.error(error);
  process.exitCode = 1;
});
