import { readlinkSync } from 'fs';
import { join } from 'path';
import type { Trial } from './trial';
import { RestoreSource } from '../../../../src';

/** The PVC may also have backups of servers that earlier faults have replaced, so `fromClaim()` would wait without a name. */
export async function fromNewestBackup(trial: Trial): Promise<RestoreSource> {
  const claim = `${trial.driver.name}-backup`;
  return RestoreSource.fromClaim(claim, readlinkSync(join(await trial.folderOf(claim), 'latest')));
}
