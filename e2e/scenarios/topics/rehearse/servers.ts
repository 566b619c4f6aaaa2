// Tries the command `rehearse` with real servers.
import { deepStrictEqual, strictEqual } from 'assert';
import { readFileSync } from 'fs';
import { resolve } from 'path';
import { Chart, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { consulImage, nomadImage } from './images';
import { ALL_PASSED, Stage, resultsOf } from './stage';
import { Credentials, Postgres, RestoreSource } from '../../../../src';
import { REHEARSE_SCRIPT } from '../../../../src/cli/templates/workload';
import { BUSYBOX } from '../../../../src/servers/private/definition/containers';
import { goBinary } from '../../../harness/build/go-binary';
import { declarePeerExample, peerExample, withPodAddresses } from '../../../harness/build/peer-guide';
import { KUBE_ROUTER } from '../../../harness/build/programs';
import { readmeProgram } from '../../../harness/build/readme-program';
import { busybox } from '../../../harness/images/library';
import { ENFORCER_PACKAGES } from '../../../servers/network-policies/enforcer';
import { PACKAGES as ALERTMANAGER_PACKAGES, alertmanagerImage } from '../../core/readme-app';
import { Context } from '../../runner/context';
import { Scenario } from '../../runner/scenario';
import { MAJOR_VERSIONS, POSTGRES_PACKAGES, serverImage as postgresImage } from '../../servers/postgres/images';
import { enforcePolicies } from '../../support/enforced-policies';
import { LEAP_DAY } from '../../support/leap-day';

const GUIDE = resolve(__dirname, '../../../../docs/guides/rehearsing.md');

const rehearseReadme: Scenario = {
  name: 'rehearse-readme',
  description: 'The script `rehearse` of the app of `init workload` passes in less than three minutes',
  system: 'Alertmanager',
  images: () => [alertmanagerImage()],
  packages: ALERTMANAGER_PACKAGES,
  slow: true,
  run: async (context) => {
    const stage = await Stage.of(context);
    stage.synthProgram('dist/my-app.k8s.yaml', readmeProgram());
    const start = performance.now();
    const report = await stage.report(0, [], REHEARSE_SCRIPT);
    deepStrictEqual(resultsOf(report), ALL_PASSED);
    deepStrictEqual([report.notChecked, report.steps.at(-1)!.words], [[], 4]);
    context.measure('the rehearsal with its clean-up', (performance.now() - start) / 1000, 180);
  },
};

/** The shell block that follows `<!-- run: name -->` in the guide. */
function guideBlock(name: string): string {
  return new RegExp(`<!-- run: ${name} -->\\s*\`{3}sh\\n([^]*?)\\n\`{3}`).exec(readFileSync(GUIDE, 'utf8'))![1];
}

/** Debian's newer 17 gives columns an option that Postgres 18.6 does not know, so its data cannot be copied there. */
const OLD_POSTGRES = '17.9';
const NEW_POSTGRES = MAJOR_VERSIONS[18];

const rehearsePostgres: Scenario = {
  name: 'rehearse-postgres',
  description:
    "With the guide's commands, `rehearse` fails a new major version on the old volume, and passes an upgrade that copies the data",
  system: 'Postgres',
  images: () => [postgresImage(OLD_POSTGRES), postgresImage(NEW_POSTGRES), { ...busybox(), name: BUSYBOX }],
  packages: POSTGRES_PACKAGES,
  slow: true,
  run: async (context) => {
    const stage = await Stage.of(context);
    const credentials = Credentials.fromSecretName('postgres-password');
    const common = { replicas: 1, storage: Size.gibibytes(1), credentials };
    const postgres = (chart: Chart, version: string) =>
      new Postgres(chart, 'postgres', { ...common, version }).addDatabase('shop', {
        credentials,
      });
    await context.kubectl.shell(guideBlock('secret'), stage.path, 60);
    stage.synth('old/app.yaml', (chart) => postgres(chart, OLD_POSTGRES));
    // The scenario's own --context comes later on the line, and replaces that of the guide.
    const upgrade = guideBlock('postgres').replace('rehearse dist/', 'rehearse old/ dist/');

    stage.synth('dist/app.yaml', (chart) => postgres(chart, NEW_POSTGRES));
    const inPlace = await stage.report(1, [], upgrade);
    deepStrictEqual(resultsOf(inPlace), [...ALL_PASSED, 'update failed', 'stop-after-update not-run']);

    stage.synth('dist/app.yaml', (chart) => {
      const restoreFrom = RestoreSource.fromServer({
        host: postgres(chart, OLD_POSTGRES).endpoint.hostname,
        credentials,
      });
      new Postgres(chart, 'postgres-18', { ...common, version: NEW_POSTGRES, restoreFrom });
    });
    const copied = await stage.report(0, [], upgrade);
    deepStrictEqual(resultsOf(copied), [...ALL_PASSED, 'update passed', 'stop-after-update passed']);
    deepStrictEqual([copied.notChecked, copied.steps.at(-1)!.words], [[], 6]);
  },
};

const rehearseBackupClaim: Scenario = {
  name: 'rehearse-backup-pvc',
  description: '`rehearse` passes a server that waits for the Job of its backup PVC before its first start',
  system: 'Postgres',
  images: () => [postgresImage(MAJOR_VERSIONS[17])],
  packages: POSTGRES_PACKAGES,
  slow: true,
  run: async (context) => {
    const stage = await Stage.of(context);
    const storage = Size.gibibytes(1);
    const credentials = Credentials.fromSecretName('postgres-password');
    const backup = { schedule: LEAP_DAY, verify: LEAP_DAY, storage };
    await context.kubectl.shell(guideBlock('secret'), stage.path, 60);
    stage.synth('dist/app.yaml', (chart) => {
      const props = { version: MAJOR_VERSIONS[17], replicas: 1, storage, credentials, backup };
      new Postgres(chart, 'postgres', props).addDatabase('shop', { credentials });
    });
    deepStrictEqual(resultsOf(await stage.report(0, [], guideBlock('postgres'))), ALL_PASSED);
  },
};

async function passesEveryRound(context: Context, stage: Stage, args: readonly string[]): Promise<void> {
  for (let round = 0; round < context.rounds; round++) {
    deepStrictEqual(resultsOf(await stage.report(0, args)), ALL_PASSED);
  }
}

const rehearseNomad: Scenario = {
  name: 'rehearse-nomad',
  description:
    "`rehearse` fails a Nomad that stores the IP addresses of its pods once all of them have stopped, and passes the guide's Nomad with peer Services",
  system: 'Nomad',
  images: () => [nomadImage()],
  slow: true,
  run: async (context) => {
    const stage = await Stage.of(context);
    const synth = (code: string) => stage.synth('app.yaml', (chart) => declarePeerExample(chart, 'nomad', code));
    const args = [
      `--write=wget -qO- --post-data '{"Items":{"v":"1"}}' http://127.0.0.1:4646/v1/var/$WORD`,
      '--read=wget -qO- http://127.0.0.1:4646/v1/vars',
    ];
    // While a majority keeps its addresses, Nomad replaces a member that has moved, which takes minutes for each pod.
    const onlyStop = ['--skip=delete-first-pod', '--skip=rolling-restart', '--timeout=150'];
    const { failure } = await stage.report(1, [synth(withPodAddresses(peerExample('nomad'))), ...args, ...onlyStop]);
    strictEqual(failure!.step, 'stop-and-start');
    await passesEveryRound(context, stage, [synth(peerExample('nomad')), ...args]);
  },
};

const rehearseConsul: Scenario = {
  name: 'rehearse-consul',
  description: "`rehearse` passes the guide's Consul behind an enforced NetworkPolicy",
  system: 'Consul',
  images: () => [consulImage()],
  packages: ENFORCER_PACKAGES,
  prepare: () => goBinary(KUBE_ROUTER),
  ours: true,
  slow: true,
  run: async (context) => {
    const stage = await Stage.of(context);
    const enforcer = await enforcePolicies(context, stage.namespace);
    const app = stage.synth('app.yaml', (chart) => {
      const clients = [kplus.Pods.select(chart, 'Clients', { labels: { app: 'client' } })];
      declarePeerExample(chart, 'consul').addNetworkPolicy({ clients, clientPorts: ['http'] });
    });
    const args = ['--write=consul kv put $WORD 1', "--read=wget -qO- 'http://127.0.0.1:8500/v1/kv/?keys&consistent'"];
    await passesEveryRound(context, stage, [app, ...args]);
    enforcer.check();
  },
};

export const REHEARSED_SERVERS: readonly Scenario[] = [
  rehearseReadme,
  rehearsePostgres,
  rehearseBackupClaim,
  rehearseNomad,
  rehearseConsul,
];
