import { ok } from 'assert';
import { BackupFixture } from './fixture';
import { NAME, PSQL } from './subjects';
import { BUSYBOX } from '../../../harness/images/library';
import { runCronJob } from '../../support/jobs';
import { S3Server } from '../../support/s3';

/**
 * The number of incompressible rows of 64 KiB in the small backup. The large one has ten times as many, which is enough
 * for rclone to copy in several streams.
 */
const ROWS = 400;
/** How many MiB more a step may need for the large backup, which has about 250 MiB more. */
const SLACK = 48;
/** BusyBox 1.35 mistakes the kernel's KiB for pages of 4 KiB, so its figure is four times that of GNU time. */
const PER_MEBIBYTE = 4 * 1024;

/** Compares the peak memory of each step for two backups, of which one is ten times as large. */
export async function flatMemory(fixture: BackupFixture, s3: S3Server): Promise<void> {
  // Keep the shared buffers small, because their pages count towards the memory of each process that has touched them.
  await fixture.start({ settings: { shared_buffers: '16MB' } });
  await fixture.shell(
    `head -c 65536 /dev/urandom > /tmp/noise; ${PSQL} -c 'CREATE UNLOGGED TABLE noise (bytes bytea STORAGE EXTERNAL)'`,
  );
  const small = await peaksAfterAdding(fixture, s3, ROWS);
  const large = await peaksAfterAdding(fixture, s3, 9 * ROWS);
  ok(large.bytes > 9.5 * small.bytes, `the backups have ${small.bytes} and ${large.bytes} bytes`);
  const rows = [...small.peaks].map(([step, peak]) => ({ step, peak, later: large.peaks.get(step)! }));
  for (const { step, peak, later } of rows) fixture.context.step(`${step}: ${peak} MiB, then ${later} MiB`);
  for (const { step, peak, later } of rows) ok(later <= peak + SLACK, `${step} grows from ${peak} to ${later} MiB`);
}

async function peaksAfterAdding(fixture: BackupFixture, s3: S3Server, rows: number) {
  const { context } = fixture;
  await fixture.shell(
    `${PSQL} -c "INSERT INTO noise SELECT pg_read_binary_file('/tmp/noise') FROM generate_series(1, ${rows})"`,
  );
  const peaks = new Map<string, number>();
  for (const cronJob of ['backup', 'verify']) {
    const { succeeded, log } = await runCronJob(context, `${NAME}-${cronJob}`, timed);
    ok(succeeded, log.slice(-3000));
    for (const [, step, reported] of log.matchAll(/peak of (\S+): (\d+)/g)) {
      peaks.set(`${cronJob}/${step}`, Math.round(Number(reported) / PER_MEBIBYTE));
    }
  }
  // The step `restore` does not wait for its temporary server, so `time` would report only the memory of a shell.
  peaks.delete('verify/restore');
  ok(peaks.size === 7, `only these steps were measured: ${[...peaks.keys()]}`);
  const sizes = await s3.shell(`rclone lsf --format=s :s3:backups/${fixture.folder}/`);
  const bytes = Math.max(...sizes.trim().split('\n').map(Number));
  context.step(`the backup has ${Math.round(bytes / 2 ** 20)} MiB`);
  return { bytes, peaks };
}

/**
 * BusyBox's `time` reports the largest resident set of any process that the step has waited for. The image of Postgres
 * has no such program, so an init container copies it into a volume.
 */
function timed(pod: any): object {
  const mount = { name: 'timing', mountPath: '/timing' };
  const program = `${mount.mountPath}/time`;
  const bringProgram = {
    name: 'bring-time',
    image: BUSYBOX,
    command: ['cp', '/bin/busybox', program],
    securityContext: pod.containers[0].securityContext,
    volumeMounts: [mount],
  };
  const wrap = (step: any) => ({
    ...step,
    command: [program, '-f', `peak of ${step.name}: %M`, ...step.command],
    volumeMounts: [...step.volumeMounts, mount],
  });
  return {
    ...pod,
    initContainers: [bringProgram, ...pod.initContainers.map(wrap)],
    containers: pod.containers.map(wrap),
    volumes: [...pod.volumes, { name: mount.name, emptyDir: {} }],
  };
}
