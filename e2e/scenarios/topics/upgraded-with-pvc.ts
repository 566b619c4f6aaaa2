// A new server whose backups are only on a PVC waits for a Job, and that Job waits for the server. These scenarios show
// that no tool gets stuck on the two.
import { deepStrictEqual } from 'assert';
import { Chart, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { WAITS_FOR_BACKUPS } from './backups/first-start';
import { CopyFixture, transferImage } from './copying/fixture';
import * as current from '../../../src';
import { SYNC_WAVE } from '../../../src/model/objects/ordering/sync-waves';
import { goBinary } from '../../harness/build/go-binary';
import { KUBE_ROUTER } from '../../harness/build/programs';
import { KubernetesObject } from '../../harness/control-plane/resource-paths';
import { Library, releasedLibrary } from '../../package/release/released-sources';
import { LAST_RELEASE } from '../../package/release/releases';
import { ENFORCER_PACKAGES } from '../../servers/network-policies/enforcer';
import { Context } from '../runner/context';
import { Scenario } from '../runner/scenario';
import { MAJOR_VERSIONS, POSTGRES_PACKAGES, serverImage as postgresImage } from '../servers/postgres/images';
import { VERSIONS, serverImage as redisImage } from '../servers/redis/images';
import { ARGO_CD, Deploy, Deployer, FLUX, PLAIN_APPLY, helm } from '../support/deployers';
import { enforcePolicies } from '../support/enforced-policies';
import { passCronJob } from '../support/jobs';
import { LEAP_DAY } from '../support/leap-day';

/** Stores random words, and prints each one that the server has confirmed. */
const WRITER = `while sleep 1; do
  word=$(cat /proc/sys/kernel/random/uuid)
  psql -Xq -c "INSERT INTO words VALUES ('$word')" && echo "$word"
done`;

interface Setting {
  readonly deployer: Deployer;
  /** Whether the servers are in a sync wave before the rest of the app, so that Argo CD waits for their objects. */
  readonly hasWaves?: boolean;
  /** Whether the namespace has the default-deny policy of the guide. */
  readonly deniesAll?: boolean;
}

function propsOf(library: Library) {
  const storage = Size.gibibytes(1);
  const backup = { schedule: LEAP_DAY, verify: LEAP_DAY, storage };
  return { replicas: 1, storage, credentials: library.Credentials.fromSecretName('password'), backup };
}

/**
 * `orders` and `idle` are of the given library, and only `orders` gets a backup before the upgrade. `fresh` is always
 * of this checkout, so its first start is part of the installation.
 */
function objectsOf(
  context: Context,
  { hasWaves, deniesAll }: Setting,
  library: Library,
  restoreFrom?: current.RestoreSource,
): KubernetesObject[] {
  const server = (of: Library, declare: (chart: Chart) => current.StatefulServer) =>
    context.synth((chart) => {
      if (hasWaves) of.PlatformDefaults.of(chart).add({ annotations: { [SYNC_WAVE]: '-1' } });
      const declared = declare(chart);
      if (deniesAll) declared.restrictNetwork({});
    }).objects;
  const redis = (of: Library, id: string) =>
    server(of, (chart) => new of.Redis(chart, id, { ...propsOf(of), version: VERSIONS.redis }));
  const ofOrders = { ...propsOf(library), version: MAJOR_VERSIONS[17], restoreFrom };
  const rest = context.synth((chart) => {
    new kplus.ConfigMap(chart, 'app', { metadata: { name: 'app' } });
    const { DENY } = kplus.NetworkPolicyTrafficDefault;
    if (deniesAll) new kplus.NetworkPolicy(chart, 'deny', { ingress: { default: DENY }, egress: { default: DENY } });
  });
  return [
    ...rest.objects,
    ...server(library, (chart) => new library.Postgres(chart, 'orders', ofOrders)),
    ...redis(library, 'idle'),
    ...redis(current, 'fresh'),
  ];
}

async function run(context: Context, setting: Setting): Promise<void> {
  const app = await CopyFixture.open(context);
  const enforcer = setting.deniesAll ? await enforcePolicies(context) : undefined;
  const deploy: Deploy = await setting.deployer.start(context);
  const release = async (what: string, library: Library, restoreFrom?: current.RestoreSource) => {
    context.step(`deploying ${what}`);
    await deploy(objectsOf(context, setting, library, restoreFrom));
    for (const name of ['orders', 'idle', 'fresh']) await app.whenReady(name);
    await app.whenBindJobsComplete();
  };
  const sql = (text: string) => app.shell('orders-0', 'psql -XAt -c "$1"', [text]);
  const assertHas = async (words: readonly string[]) => {
    const stored = new Set((await sql('TABLE words')).split('\n'));
    const lost = words.filter((word) => !stored.has(word));
    deepStrictEqual(lost, []);
    context.step(`the server has all ${words.length} confirmed writes`);
  };

  await release(`a new server, and two of ${LAST_RELEASE}`, releasedLibrary(LAST_RELEASE));
  await sql('CREATE TABLE words (word text)');
  const confirmed: string[] = [];
  const exec = ['exec', `--namespace=${context.namespace}`, 'orders-0', '--', 'sh', '-c', WRITER];
  const writer = context.kubectl.follow(exec, (word) => confirmed.push(word));
  context.atEnd(async () => writer.stop());
  const whenWriting = () => {
    const { length } = confirmed;
    return app.until('further writes', async () => confirmed.length >= length + 3 && [...confirmed]);
  };
  const beforeBackup = await whenWriting();
  await passCronJob(context, 'orders-backup');
  const pods = await app.runningPods();

  await release('the upgrade', current);
  await assertHas(await whenWriting());
  deepStrictEqual(await app.runningPods(), pods);

  await app.loseDisks('orders-0');
  await app.whenWaiting('orders-0', 'postgres', WAITS_FOR_BACKUPS);
  await release('restoreFrom', current, current.RestoreSource.fromClaim('orders-backup'));
  await assertHas(beforeBackup);
  await release('the removal of restoreFrom', current);
  await assertHas(beforeBackup);
  enforcer?.check();
}

function scenario(id: string, setting: Setting): Scenario {
  const { deployer, hasWaves, deniesAll } = setting;
  const how = `${deployer.title}${hasWaves ? ' and sync waves' : ''}${deniesAll ? ' and a default-deny policy' : ''}`;
  return {
    name: `pvc-upgrade-${id}`,
    description: `with ${how}, a new server with backups on a PVC starts, and single servers are upgraded from ${LAST_RELEASE} without a restart; the one that takes writes then loses its disk, waits, and restores its old backup`,
    system: 'Backups of Postgres',
    images: () => [postgresImage(MAJOR_VERSIONS[17]), redisImage('redis'), transferImage()],
    packages: new Map([...POSTGRES_PACKAGES, ...(deployer.packages ?? []), ...(deniesAll ? ENFORCER_PACKAGES : [])]),
    prepare: () => [deployer.prepare?.(), deniesAll && goBinary(KUBE_ROUTER)],
    ours: true,
    slow: true,
    run: (context) => run(context, setting),
  };
}

export const UPGRADES_WITH_PVC: readonly Scenario[] = [
  scenario('default-deny', { deployer: PLAIN_APPLY, deniesAll: true }),
  scenario('argo-cd', { deployer: ARGO_CD, hasWaves: true }),
  scenario('flux', { deployer: FLUX }),
  scenario('helm-4', { deployer: helm(4, '--wait --wait-for-jobs') }),
  scenario('helm-3', { deployer: helm(3, '--wait') }),
];
