// Tries `rehearse --hard` with programs that were written from the manual, and with mistakes that were planted in them.
import { deepStrictEqual, match, ok, strictEqual } from 'assert';
import { readFileSync } from 'fs';
import { HardRuns, Words, wordOptions } from './hard-run';
import { couchDbImage, patroniImage } from './images';
import { Stage } from './stage';
import { PLACES } from '../../../harness/corpus/places';
import { Scenario } from '../../runner/scenario';
import { POSTGRES_PACKAGES } from '../../servers/postgres/images';
import { CURL_PACKAGES } from '../../support/curl';

const CORPUS = 'core-6';
const ROUNDS = 3;
/** A step that has lost words waits for them until its time limit. */
const LIMIT = '--timeout=240';

const PATRONI: Words = {
  write: 'psql -c "CREATE TABLE $WORD AS SELECT 1 AS n"',
  read: 'psql -c "\\dt"',
  secrets: { patroni: { superuser: 'only-for-tests', replication: 'only-for-tests-2' } },
};
const OF_PATRONI = {
  system: 'Patroni',
  images: () => [patroniImage()],
  packages: POSTGRES_PACKAGES,
  corpus: CORPUS,
  slow: true,
};

const CURL = 'curl -s -u "$COUCHDB_USER:$COUCHDB_PASSWORD"';
const COUCHDB: Words = {
  write: `${CURL} -f -X PUT -d "{}" localhost:5984/words/$WORD`,
  read: `${CURL} localhost:5984/words/_all_docs`,
  secrets: {
    couchdb: { user: 'tester', password: 'only-for-tests', secret: 'only-for-tests-2', cookie: 'onlyfortests3' },
  },
};

function synthField(stage: Stage, file: string, change = (program: string) => program): string {
  return stage.synthApp(change(readFileSync(PLACES.corpusPath(CORPUS, file), 'utf8')));
}

const synchronousPatroni: Scenario = {
  name: 'rehearse-hard-patroni-sync',
  description: '`rehearse --hard` passes Patroni in synchronous mode three times in a row',
  ...OF_PATRONI,
  run: async (context) => {
    const stage = await Stage.of(context);
    const runs = new HardRuns(stage, 'patroni-sync', 'Patroni in synchronous mode');
    const args = [synthField(stage, 'final/patroni.ts'), ...wordOptions(stage, PATRONI)];
    for (let round = 0; round < ROUNDS; round++) strictEqual((await runs.run(args)).result, 'passed');
  },
};

const asynchronousPatroni: Scenario = {
  name: 'rehearse-hard-patroni-async',
  description: '`rehearse --hard` finds lost writes of Patroni without synchronous mode in at least two of three runs',
  ...OF_PATRONI,
  run: async (context) => {
    const stage = await Stage.of(context);
    const runs = new HardRuns(stage, 'patroni-async', 'Patroni without synchronous mode');
    const app = synthField(stage, 'final/patroni.ts', (program) => program.replace(/^ *synchronous_mode.*\n/gm, ''));
    // These steps can outlast the short time limit on a busy machine, which would be a failure without a loss.
    const skipped = ['--skip=delete-first-pod', '--skip=rolling-restart'];
    let losses = 0;
    for (let round = 0; round < ROUNDS; round++) {
      const { result, steps } = await runs.run([app, ...wordOptions(stage, PATRONI), ...skipped, LIMIT]);
      if (result === 'failed' && steps.some(({ writes }) => writes?.lost)) losses++;
    }
    ok(losses >= 2, `only ${losses} of ${ROUNDS} runs have found lost writes`);
  },
};

const wrongRole: Scenario = {
  name: 'rehearse-patroni-role',
  description: '`rehearse` fails a Service that selects `role: master`, while Patroni sets `role: primary`',
  ...OF_PATRONI,
  run: async (context) => {
    const stage = await Stage.of(context);
    const app = synthField(stage, 'planted/patroni-master-label-and-async.ts');
    // This program also lacks synchronous mode, so these steps could fail for another reason.
    const skipped = ['--skip=rolling-restart', '--skip=stop-and-start'];
    const { failure } = await stage.report(1, [app, ...wordOptions(stage, PATRONI), ...skipped]);
    deepStrictEqual([failure!.object!.kind, failure!.object!.name], ['Service', 'pg-primary']);
    match(failure!.excerpts[0].lines.join(), /has role=primary.*the selector has role=master/);
  },
};

const oneCopy: Scenario = {
  name: 'rehearse-hard-couchdb',
  description: '`rehearse --hard` fails a CouchDB that keeps one copy of its data when a pod loses its disk',
  system: 'CouchDB',
  images: () => [couchDbImage()],
  packages: CURL_PACKAGES,
  corpus: CORPUS,
  slow: true,
  run: async (context) => {
    const stage = await Stage.of(context);
    const args = [synthField(stage, 'planted/couchdb-one-copy.ts'), ...wordOptions(stage, COUCHDB), LIMIT];
    const { failure } = await new HardRuns(stage, 'couchdb', 'CouchDB with `n = 1`').run(args);
    strictEqual(failure?.step, 'lost-disk');
    match(failure.message, /^does not print/);
  },
};

export const HARD_FIELD_REHEARSALS: readonly Scenario[] = [synchronousPatroni, asynchronousPatroni, wrongRole, oneCopy];
