// Tries `rehearse --hard` with Patroni and CouchDB, and with mistakes that were planted in their programs.
import { deepStrictEqual, match, ok, strictEqual } from 'assert';
import { HardRuns, wordOptions } from './hard-run';
import { couchDbImage, patroniImage } from './images';
import { COUCHDB_WORDS, declareCouchDbWithOneCopy } from './programs/couchdb';
import { PATRONI_WORDS, PatroniOptions, declarePatroni } from './programs/patroni';
import { Stage } from './stage';
import { Scenario } from '../../runner/scenario';
import { POSTGRES_PACKAGES } from '../../servers/postgres/images';
import { CURL_PACKAGES } from '../../support/curl';

/** Whether a replica wins the election is a matter of chance, so a loss need not show in every run. */
const TRIES = 3;
/** A step that has lost words waits for them until its time limit. */
const LIMIT = '--timeout=240';

const OF_PATRONI = { system: 'Patroni', images: () => [patroniImage()], packages: POSTGRES_PACKAGES, slow: true };

function patroniArguments(stage: Stage, options?: PatroniOptions): string[] {
  return [stage.synth('app.yaml', (chart) => declarePatroni(chart, options)), ...wordOptions(stage, PATRONI_WORDS)];
}

const synchronousPatroni: Scenario = {
  name: 'rehearse-hard-patroni-sync',
  description: '`rehearse --hard` passes Patroni in synchronous mode',
  ...OF_PATRONI,
  run: async (context) => {
    const stage = await Stage.of(context);
    const runs = new HardRuns(stage, 'patroni-sync', 'Patroni in synchronous mode');
    const args = patroniArguments(stage);
    for (let round = 0; round < context.rounds; round++) strictEqual((await runs.run(args)).result, 'passed');
  },
};

const asynchronousPatroni: Scenario = {
  name: 'rehearse-hard-patroni-async',
  description: '`rehearse --hard` finds lost writes of Patroni without synchronous mode in two of at most three runs',
  ...OF_PATRONI,
  run: async (context) => {
    const stage = await Stage.of(context);
    const runs = new HardRuns(stage, 'patroni-async', 'Patroni without synchronous mode');
    const args = patroniArguments(stage, { isSynchronous: false });
    // These steps can outlast the short time limit on a busy machine, which would be a failure without a loss.
    const skipped = ['--skip=delete-first-pod', '--skip=rolling-restart'];
    let losses = 0;
    for (let tries = 0; tries < TRIES && losses < 2; tries++) {
      const { result, steps } = await runs.run([...args, ...skipped, LIMIT]);
      if (result === 'failed' && steps.some(({ writes }) => writes?.lost)) losses++;
    }
    ok(losses >= 2, `only ${losses} of ${TRIES} runs have found lost writes`);
  },
};

const wrongRole: Scenario = {
  name: 'rehearse-patroni-role',
  description: '`rehearse` fails a Service that selects `role: master`, while Patroni sets `role: primary`',
  ...OF_PATRONI,
  run: async (context) => {
    const stage = await Stage.of(context);
    const args = patroniArguments(stage, { selectedRole: 'master' });
    // These steps take minutes, and show nothing more about the Service.
    const skipped = ['--skip=rolling-restart', '--skip=stop-and-start'];
    const { failure } = await stage.report(1, [...args, ...skipped]);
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
  slow: true,
  run: async (context) => {
    const stage = await Stage.of(context);
    const args = [stage.synth('app.yaml', declareCouchDbWithOneCopy), ...wordOptions(stage, COUCHDB_WORDS), LIMIT];
    const { failure } = await new HardRuns(stage, 'couchdb', 'CouchDB with `n = 1`').run(args);
    strictEqual(failure?.step, 'lost-disk');
    match(failure.message, /^does not print/);
  },
};

export const HARD_FIELD_REHEARSALS: readonly Scenario[] = [synchronousPatroni, asynchronousPatroni, wrongRole, oneCopy];
