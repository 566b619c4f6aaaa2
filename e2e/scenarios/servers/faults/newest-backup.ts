import { readlinkSync } from 'fs';
import { join } from 'path';
import type { TestBed } from './test-bed';
import { RestoreSource } from '../../../../src';
import { EXAMPLE_BACKUP } from '../../support/jobs';

/** The PVC may also have backups of servers that earlier faults have replaced, so `fromClaim()` would wait without a name. */
export async function fromNewestBackup(testBed: TestBed): Promise<RestoreSource> {
  const claim = `${testBed.driver.name}-backup`;
  const newest = async () => readlinkSync(join(await testBed.folderOf(claim), 'latest'));
  return RestoreSource.fromClaim(claim, await testBed.context.forManifests(EXAMPLE_BACKUP, newest));
}
