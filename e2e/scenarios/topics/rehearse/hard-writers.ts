// Tries `rehearse --hard` with servers whose pods all accept writes, and with mistakes that were planted in them.
import { doesNotMatch, match, strictEqual } from 'assert';
import { HardRuns, wordOptions } from './hard-run';
import { galeraImage, openLdapImage } from './images';
import { GALERA_WORDS, declareGalera } from './programs/galera';
import { OPENLDAP_WORDS, declareOpenLdapWithOneId } from './programs/openldap';
import { Stage } from './stage';
import { Scenario } from '../../runner/scenario';

const OF_GALERA = { system: 'Galera', images: () => [galeraImage()], slow: true };

const newestFounds: Scenario = {
  name: 'rehearse-hard-galera-newest',
  description: '`rehearse --hard` twice passes a Galera in which the pod that has stopped last founds the cluster',
  ...OF_GALERA,
  run: async (context) => {
    const stage = await Stage.of(context);
    const runs = new HardRuns(stage, 'galera-newest', 'Galera whose last pod to stop founds the cluster');
    const args = [
      stage.synth('app.yaml', (chart) => declareGalera(chart, 'last to stop')),
      ...wordOptions(stage, GALERA_WORDS),
    ];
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
    const app = stage.synth('app.yaml', (chart) => declareGalera(chart, 'pod 0'));
    const args = [app, ...wordOptions(stage, GALERA_WORDS), ...options];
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
  slow: true,
  run: async (context) => {
    const stage = await Stage.of(context);
    const args = [stage.synth('app.yaml', declareOpenLdapWithOneId), ...wordOptions(stage, OPENLDAP_WORDS)];
    const runs = new HardRuns(stage, 'openldap', 'OpenLDAP with one server ID');
    const { failure } = await runs.run([...args, '--allow-lost-writes', '--timeout=150']);
    match(failure?.message ?? '', /^does not print .*; ldap-0 lacks \w+, ldap-1 lacks \w+ and ldap-2 lacks \w+;/);
  },
};

export const HARD_WRITER_REHEARSALS: readonly Scenario[] = [newestFounds, firstFounds, oneServerId];
