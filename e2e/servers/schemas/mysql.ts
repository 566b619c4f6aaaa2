import { readFileSync } from 'fs';
import { Cron, Size } from 'cdk8s';
import { RoundTrip, linesMatching } from './round-trip';
import type { Run } from '../../harness/process/run';
import { readFacts } from '../databases/mysql-copies/facts';
import type { Flavor } from '../databases/mysql-copies/flavor';
import { NewServer } from '../databases/mysql-copies/servers';

const NO_ATTEMPTS = { users: [], statements: [] };

export async function roundTripOfMySql(run: Run, flavor: Flavor, file: string): Promise<RoundTrip> {
  const props = { backup: { schedule: Cron.daily(), verify: Cron.weekly(), storage: Size.gibibytes(1) } };
  const original = (await NewServer.create(run, flavor)).declare({ props });
  await original.start();
  const loadLog = await original.tryEach(`CREATE DATABASE app;\nUSE app;\n${readFileSync(file, 'utf8')}`);

  const before = await readFacts(original, NO_ATTEMPTS);
  const restored = (await NewServer.create(run, flavor)).declare({ props });
  const backupLog = await original.runContainer('backup.sh', { BACKUP_FILE: restored.restoreFile });
  await original.stop();
  await restored.start();
  return {
    before,
    after: await readFacts(restored, NO_ATTEMPTS),
    refused: linesMatching(loadLog, /^ERROR \d+/).length,
    warnings: linesMatching(`${backupLog}\n${restored.log}`, /^Warning: /),
  };
}
