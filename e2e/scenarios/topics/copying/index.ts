import { restoreAnotherFile } from './another-file';
import { lostDiskBesideBucket } from './bucket';
import { FROM_DEPLOYMENTS } from './deployment';
import { copyAfterFailure } from './failed-load';
import { copyMySql } from './mysql';
import { copyPostgres, postgresDumps } from './postgres';
import { POSTGRES_MAJORS } from './postgres-majors';
import { copyRedis } from './redis';
import { Scenario } from '../../runner/scenario';

/** Scenarios that copy running servers, restore dumps made with other tools, and run each major version of Postgres. */
export const COPYING: readonly Scenario[] = [
  copyPostgres,
  copyAfterFailure,
  restoreAnotherFile,
  postgresDumps,
  ...POSTGRES_MAJORS,
  copyRedis,
  copyMySql,
  ...FROM_DEPLOYMENTS,
  lostDiskBesideBucket,
];
