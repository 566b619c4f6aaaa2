import { deepStrictEqual, match, ok, strictEqual } from 'assert';
import { existsSync, readFileSync, renameSync } from 'fs';
import { connect, createServer } from 'net';
import { dirname } from 'path';
import { Cron, Size } from 'cdk8s';
import type { Case } from './case';
import { addCertificate } from './certificates';
import { DATA_SERVERS, type DataServer, POSTGRES } from './data-servers';
import { SINGLE } from './images';
import { Member, addressOf } from './member';
import { sql } from './postgres-members';
import { startAll } from './redis-members';
import { RestorePod, installRclone } from './restore-pod';
import { type BackupOptions, RestoreSource, Tls } from '../../../src';
import { render } from '../../harness/pod/rendered';
import { succeeded } from '../../harness/process/execute';
import type { RunningProcess } from '../../harness/process/processes';
import type { Run } from '../../harness/process/run';
import { waitFor } from '../../harness/process/wait';

const BACKUP: BackupOptions = { schedule: Cron.daily(), verify: Cron.weekly(), storage: Size.gibibytes(1) };
const WORD = 'confidential';
const PORT = 8080;
/** The serving pod listens here, behind the recorder. */
const OWN_PORT = 18080;

/** A server with `tls` and `restoreFrom`, whose certificate has only the names that the manual demands. */
class Restore {
  public readonly pod: Member;
  public readonly restorePod: RestorePod;
  private readonly objects: any[];
  private names: string[] = [];

  public constructor(
    private readonly run: Run,
    server: DataServer,
    restoreFrom: RestoreSource,
  ) {
    const props = { tls: Tls.fromSecretName('db-tls'), backup: BACKUP, restoreFrom };
    this.objects = render((chart) => (this.names = server.declare(chart, props).tlsNames()));
    this.pod = new Member(run, server.image, this.objects);
    this.restorePod = new RestorePod(run, server.image);
    this.certify(this.pod, this.restorePod);
  }

  /** Gives these pods a certificate from a new authority. */
  public certify(...pods: Array<Member | RestorePod>): void {
    addCertificate(this.run, pods, this.names);
  }

  public serve(port = PORT): Promise<void> {
    return this.restorePod.replace(JSON.parse(JSON.stringify(this.objects).replace(`"${PORT}"`, `"${port}"`)));
  }

  /** Starts the init container, which alone has rclone. */
  public fetch(): RunningProcess {
    const PATH = `${dirname(installRclone())}:${this.pod.variables.PATH}`;
    return this.pod.startContainer(this.pod.container('fetch-backup'), { PATH });
  }

  public async download(): Promise<void> {
    const fetch = this.fetch();
    await waitFor('the download', 180, () => fetch.log.includes('The data is on the disk'));
    await fetch.ended;
  }
}

/** Makes a backup with WORD, leaves it on the PVC of the serving pod, and empties the server's volume. */
async function restoreOfBackup(run: Run, server: DataServer): Promise<Restore> {
  const restore = new Restore(run, server, RestoreSource.fromClaim('db-backup', 'chosen'));
  const { pod, restorePod } = restore;
  await startAll([pod]);
  await server.store(pod, WORD);
  succeeded(await pod.runBackup());
  renameSync(pod.file('notes/backup'), restorePod.file('backup/chosen'));
  await server.stop(pod);
  pod.loseDisk(server.volume);
  return restore;
}

/** Returns all that the serving pod sends to the member while the steps run. */
async function recorded(steps: () => Promise<void>): Promise<Buffer> {
  const chunks: Buffer[] = [];
  const recorder = createServer((member) => {
    const serving = connect(OWN_PORT, '127.0.0.1').on('data', (chunk: Buffer) => chunks.push(chunk));
    member.pipe(serving).pipe(member);
    for (const socket of [member, serving]) socket.on('error', () => [member, serving].map((each) => each.destroy()));
  });
  recorder.listen(PORT, addressOf(0));
  await steps().finally(() => recorder.close());
  return Buffer.concat(chunks);
}

async function sendsNothingInClear(run: Run, server: DataServer): Promise<void> {
  const restore = await restoreOfBackup(run, server);
  await restore.serve(OWN_PORT);
  const sent = await recorded(() => restore.download());
  const backup = readFileSync(restore.restorePod.file('backup/chosen'));
  ok(sent.length > backup.length, 'the backup has not passed the recorder');
  ok(!sent.includes(backup.subarray(0, 64)), 'the backup was sent in the clear');
  await startAll([restore.pod]);
  strictEqual(await server.words(restore.pod), WORD);
}

async function refusesOtherAuthority(run: Run): Promise<void> {
  const restore = await restoreOfBackup(run, POSTGRES);
  restore.certify(restore.restorePod);
  await restore.serve();
  const fetch = restore.fetch();
  await waitFor('the download to end', 120, () => /unknown authority|The data is on the disk/.test(fetch.log));
  match(fetch.log, /certificate signed by unknown authority/);
  strictEqual(existsSync(restore.pod.file(`${POSTGRES.volume}/restore.sql.gz`)), false);
}

async function servesOnlyWithPassword(run: Run): Promise<void> {
  const restore = await restoreOfBackup(run, POSTGRES);
  await restore.serve();
  const download = ['/scripts/transfer-tls.sh', 'download', `${addressOf(0)}:${PORT}`, '/notes/file'];
  const variables = { PATH: restore.restorePod.variables.PATH, FILE_TOKEN: 'wrong' };
  const container = restore.pod.container('fetch-backup');
  const isRefused = async () =>
    /401 Unauthorized/.test((await restore.pod.exec(download, { container, variables })).output);
  await waitFor('the refusal', 60, isRefused, 500);
}

async function copiesAgainAfterFailedLoad(run: Run): Promise<void> {
  const old = new Member(
    run,
    POSTGRES.image,
    render((chart) => POSTGRES.declare(chart, {})),
    1,
  );
  old.variables.POD_NAME = 'db-0';
  await startAll([old]);
  await POSTGRES.store(old, WORD);
  await sql(
    old,
    `CREATE FUNCTION is_allowed() RETURNS boolean LANGUAGE sql AS 'SELECT true';
    ALTER TABLE words ADD CONSTRAINT allowed CHECK (public.is_allowed());
    CREATE OR REPLACE FUNCTION is_allowed() RETURNS boolean LANGUAGE sql AS 'SELECT false'`,
  );
  const source = { host: addressOf(1), credentials: SINGLE.credentials, allowWriters: true };
  const restore = new Restore(run, POSTGRES, RestoreSource.fromServer(source));
  const { pod } = restore;
  await restore.serve(OWN_PORT);
  const sent = await recorded(async () => {
    await restore.download();
    pod.start();
    await waitFor('the load to fail', 120, () => pod.log.includes('The backup cannot be restored'));
    // The temporary server has left the process group of its container.
    await pod.exec([
      'sh',
      '-c',
      `for file in ${POSTGRES.volume}/*/postmaster.pid; do pg_ctl stop -D "\${file%/*}"; done`,
    ]);
    await pod.kill();

    await sql(old, 'ALTER TABLE words DROP CONSTRAINT allowed');
    await POSTGRES.store(old, 'later');
    await startAll([pod]);
  });
  deepStrictEqual((await POSTGRES.words(pod)).split('\n'), [WORD, 'later']);
  const gzipHeader = Buffer.from([0x1f, 0x8b, 8, 0]);
  ok(!sent.includes(gzipHeader), 'a copy was sent in the clear');
  strictEqual(existsSync(pod.file(`${POSTGRES.volume}/restore.rclone`)), false);
}

function caseOf(server: DataServer, behaviour: string, test: Case['test']): Case {
  return {
    title: `${server.name}: with tls, restoreFrom ${behaviour}`,
    image: server.image,
    install: installRclone,
    test,
  };
}

export const ENCRYPTED_RESTORE_CASES: readonly Case[] = [
  ...DATA_SERVERS.map((server) =>
    caseOf(server, 'sends nothing in the clear', (run) => sendsNothingInClear(run, server)),
  ),
  caseOf(POSTGRES, 'loads nothing from a pod with a certificate of another authority', refusesOtherAuthority),
  caseOf(POSTGRES, 'serves the backup only to those who know the password', servesOnlyWithPassword),
  caseOf(
    POSTGRES,
    "is fetched again by the server's container after a copy has not loaded",
    copiesAgainAfterFailedLoad,
  ),
];
