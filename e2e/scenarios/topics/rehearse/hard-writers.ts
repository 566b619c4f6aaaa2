// Tries `rehearse --hard` with servers whose pods all accept writes, and with mistakes that were planted in them.
import { doesNotMatch, match, strictEqual } from 'assert';
import { readFileSync } from 'fs';
import { HardRuns, Words, wordOptions } from './hard-run';
import { GALERA_IMAGE, galeraImage, openLdapImage } from './images';
import { Stage } from './stage';
import { PLACES } from '../../../harness/corpus/places';
import { Scenario } from '../../runner/scenario';

const CORPUS = 'core-7';
const OF_GALERA = { system: 'Galera', images: () => [galeraImage()], corpus: CORPUS, slow: true };

function corpusText(file: string): string {
  return readFileSync(PLACES.corpusPath(CORPUS, file), 'utf8');
}

function wordsOf(server: string): Words {
  return { write: corpusText(`${server}.write.sh`), read: corpusText(`${server}.read.sh`) };
}

function galeraArguments(stage: Stage, file: string): string[] {
  const program = corpusText(file).replace(/mariadb:[\d.]+/, GALERA_IMAGE);
  return [stage.synthApp(program), ...wordOptions(stage, wordsOf('galera'))];
}

const newestFounds: Scenario = {
  name: 'rehearse-hard-galera-newest',
  description: '`rehearse --hard` twice passes a Galera in which the pod that has stopped last founds the cluster',
  ...OF_GALERA,
  run: async (context) => {
    const stage = await Stage.of(context);
    const runs = new HardRuns(stage, 'galera-newest', 'Galera whose last pod to stop founds the cluster');
    const args = galeraArguments(stage, 'galera-3.ts');
    for (let round = 0; round < 2; round++) strictEqual((await runs.run(args)).result, 'passed');
  },
};

const firstFounds: Scenario = {
  name: 'rehearse-hard-galera-first',
  description: '`rehearse --hard` finds the stale first pod of a Galera in three of three runs',
  ...OF_GALERA,
  run: async (context) => {
    const stage = await Stage.of(context);
    const runs = new HardRuns(stage, 'galera-first', 'Galera whose pod 0 always founds the cluster');
    // The step waits for the lost words until its time limit, which the other steps could outlast on a busy machine.
    const options = ['--timeout=180', '--skip=delete-first-pod', '--skip=rolling-restart'];
    const args = [...galeraArguments(stage, 'galera-planted-force-first.ts'), ...options];
    for (let round = 0; round < 3; round++) {
      const { failure } = await runs.run(args);
      strictEqual(failure?.step, 'stop-and-start');
      match(failure.fix ?? '', /a stale first pod is the likely cause/);
      doesNotMatch(failure.fix ?? '', /--allow-lost-writes/);
    }
  },
};

const oneServerId: Scenario = {
  name: 'rehearse-hard-openldap',
  description: '`rehearse --hard --allow-lost-writes` fails an OpenLDAP whose pods have the same server ID',
  system: 'OpenLDAP',
  images: () => [openLdapImage()],
  corpus: CORPUS,
  slow: true,
  run: async (context) => {
    const stage = await Stage.of(context);
    const words = { ...wordsOf('ldap'), secrets: { ldap: { password: 'only-for-tests' } } };
    const args = [stage.synthApp(corpusText('ldap-planted-same-id.ts')), ...wordOptions(stage, words)];
    const runs = new HardRuns(stage, 'openldap', 'OpenLDAP with one server ID');
    const { failure } = await runs.run([...args, '--allow-lost-writes', '--timeout=150']);
    match(failure?.message ?? '', /^does not print .*; ldap-0 lacks \w+, ldap-1 lacks \w+ and ldap-2 lacks \w+;/);
  },
};

export const HARD_WRITER_REHEARSALS: readonly Scenario[] = [newestFounds, firstFounds, oneServerId];
