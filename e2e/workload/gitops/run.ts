import type { TestContext } from 'node:test';
import { Command, Option } from 'commander';
import { APPS, WAITING_CLASS } from './apps';
import { ClaimCase, claimCases } from './claim-cases';
import { CLUSTER_DNS, keepsClusterDns } from './cluster-dns';
import { Example, examples, staysSynced } from './examples';
import { GROWTH_CASES, GrowthRun, growthRuns, runGrowth } from './growth';
import {
  ADDED_DATABASES,
  addsDatabases,
  becomesHealthy,
  LATER_APPLIES,
  prepareForApps,
  survivesLaterApplies,
} from './health';
import { HealthyApp } from './healthy-app';
import { assertLoopbackAlone, CUT_OFF, withLoopbackAlone } from './loopback-alone';
import { MERGE_CASES, MergeCase, mergeCases, runMergeCase } from './merges';
import { procedureNamed, runProcedure } from './procedures';
import { RECREATE_CASES, RecreateCase, recreateCases, runRecreateCase } from './recreate';
import { Named, Result } from './result';
import { runClaimCases } from './run-claim-cases';
import { runsSetupJob, SETUP_JOB } from './setup-job';
import { runWaveCase, WAVE_CASES, WaveCase } from './sync-waves';
import { Tool, TOOLS } from './tools';
import { goBinary, goSources } from '../../harness/build/go-binary';
import { kubernetesBinary } from '../../harness/build/kubernetes-binary';
import { ETCD, KUBERNETES_VERSIONS, KubernetesVersion, VERSIONS_BETWEEN } from '../../harness/build/programs';
import { installPackages } from '../../harness/cluster/debian-packages';
import { missingPackages, THIS_MACHINE } from '../../harness/cluster/requirements';
import { ControlPlane } from '../../harness/control-plane/control-plane';
import { ScriptedKubelet } from '../../harness/control-plane/scripted-kubelet';
import { RunInside, thisCommand } from '../../harness/process/inside';
import { stopOnSignals } from '../../harness/process/on-signal';
import { reportCase, slowTest } from '../../harness/slow-test';
import { Case, casesOn, CLASS } from '../../linter/procedures/cases';
import { Volumes } from '../../linter/procedures/volumes';
import { HELM_VERSIONS, helmOf } from '../adopt/helm-release';

const PACKAGES: ReadonlyMap<string, string> = new Map([
  ['redis-server', 'redis-server'],
  ['git', 'git'],
  ['unshare', 'util-linux'],
  ['ip', 'iproute2'],
]);
/** The timeout in seconds for all cases of one tool. Each wait also has its own timeout. */
const LIMIT = 1800;

interface Options {
  readonly only?: readonly string[];
  readonly tools?: readonly string[];
  readonly kubernetes: KubernetesVersion;
}

function toolsOf({ tools }: Options): Tool[] {
  return TOOLS.filter(({ id }) => tools?.includes(id) ?? true);
}

/** Downloads and builds everything that needs a network, and then runs the same command again without one. */
async function runCutOff(tools: readonly Tool[], version: KubernetesVersion): Promise<void> {
  if (THIS_MACHINE.platform !== 'linux') {
    throw new Error(
      `Linux is needed here, and this is ${THIS_MACHINE.platform}: the controllers run in a network namespace`,
    );
  }
  installPackages(missingPackages(THIS_MACHINE, PACKAGES));
  for (const { program, sources } of tools) {
    for (const each of [ETCD, program]) goBinary(each);
    for (const command of ['kube-apiserver', 'kube-controller-manager', 'kubectl'] as const) {
      kubernetesBinary(command, version);
    }
    goSources(program, sources);
  }
  HELM_VERSIONS.forEach(helmOf);
  const inside = new RunInside(withLoopbackAlone(thisCommand()), {
    env: { [CUT_OFF]: 'true' },
    what: 'the run without a network',
    limit: LIMIT * tools.length,
  });
  stopOnSignals(() => inside.stop());
  process.exitCode = await inside.ended;
}

/** The cases that `--only` selects. */
interface Chosen {
  readonly claims: readonly ClaimCase[];
  readonly manifests: readonly Example[];
  readonly clusterDns: boolean;
  readonly procedures: readonly Case[];
  readonly apps: readonly HealthyApp[];
  readonly laterApplies: boolean;
  readonly growth: readonly GrowthRun[];
  readonly addedDatabases: boolean;
  readonly setupJob: boolean;
  readonly waves: readonly WaveCase[];
  readonly strategies: readonly RecreateCase[];
  readonly merges: readonly MergeCase[];
}

function choose(tool: Tool, version: KubernetesVersion, only: readonly string[]): Chosen {
  const [claims, manifests, procedures] = [claimCases(tool.tracksByLabel), examples(), casesOn(version)];
  const names = [
    ...claims,
    CLUSTER_DNS,
    ...manifests,
    ...procedures.map(procedureNamed),
    ...APPS,
    LATER_APPLIES,
    ...GROWTH_CASES,
    ADDED_DATABASES,
    SETUP_JOB,
    ...WAVE_CASES,
    ...RECREATE_CASES,
    ...MERGE_CASES,
  ].map(({ name }) => name);
  const unknown = only.find((text) => !names.some((name) => name.includes(text)));
  if (unknown !== undefined) throw new Error(`no case holds "${unknown}" in its name: ${names.join(', ')}`);
  const wanted = ({ name }: Named) => only.some((text) => name.includes(text));
  return {
    claims: claims.filter(wanted),
    manifests: manifests.filter(wanted),
    clusterDns: wanted(CLUSTER_DNS),
    procedures: procedures.filter((each) => wanted(procedureNamed(each))),
    apps: APPS.filter(wanted),
    laterApplies: wanted(LATER_APPLIES),
    growth: growthRuns(tool).filter(wanted),
    addedDatabases: wanted(ADDED_DATABASES),
    setupJob: wanted(SETUP_JOB),
    waves: tool.family === 'Argo CD' ? WAVE_CASES.filter(wanted) : [],
    strategies: recreateCases(tool).filter(wanted),
    merges: mergeCases(tool).filter(wanted),
  };
}

/** Each tool gets its own control plane, because Argo CD looks for its labels in the whole cluster. */
async function runUnder(
  context: TestContext,
  tool: Tool,
  version: KubernetesVersion,
  {
    claims,
    manifests,
    clusterDns,
    procedures,
    apps,
    laterApplies,
    growth,
    addedDatabases,
    setupJob,
    waves,
    strategies,
    merges,
  }: Chosen,
): Promise<void> {
  const [binary, sources] = [goBinary(tool.program), goSources(tool.program, tool.sources)];
  const plane = await ControlPlane.start({ version });
  // The name of a Go module's folder ends with its version.
  context.diagnostic(`${tool.title} ${sources.split('@v').pop()} on Kubernetes ${plane.gitVersion}`);
  let hasFailure = false;
  const report = (result: Result): Promise<void> => {
    hasFailure ||= !result.passed;
    return reportCase(context, { ...result, name: `${result.name}: ${result.subject}, ${result.what}` });
  };
  const runTogether = (cases: Promise<Result>[]): Promise<unknown> =>
    Promise.all(cases.map((each) => each.then(report)));
  try {
    const kubelet = await ScriptedKubelet.start(plane);
    const volumes = await Volumes.start(plane.client, CLASS);
    await prepareForApps(plane);
    const controller = await tool.start(plane, binary, sources);
    for (const result of await runClaimCases(plane, controller, claims)) await report(result);
    await runTogether(procedures.map((each) => runProcedure(plane, tool, controller, each)));
    await runTogether([
      ...manifests.map((each) => staysSynced(controller, each)),
      ...(clusterDns ? [keepsClusterDns(plane, controller)] : []),
    ]);
    // The default StorageClass is created only now, because the PVCs of the cases above would get it too.
    const waitingVolumes = await Volumes.start(plane.client, WAITING_CLASS, true);
    await runTogether([
      ...apps.map((each) => becomesHealthy(plane, tool, controller, each)),
      ...(laterApplies ? [survivesLaterApplies(plane, controller)] : []),
      ...(addedDatabases ? [addsDatabases(plane, controller)] : []),
      ...(setupJob ? [runsSetupJob(plane, kubelet, controller)] : []),
    ]);
    await runTogether(growth.map((each) => runGrowth(plane, controller, each)));
    await runTogether(waves.map((each) => runWaveCase(plane, kubelet, controller, each)));
    await runTogether(strategies.map((each) => runRecreateCase(plane, tool, controller, each)));
    await runTogether(merges.map((each) => runMergeCase(plane, tool, controller, each)));
    waitingVolumes.stop();
    volumes.stop();
    await kubelet.stop();
    if (hasFailure) context.diagnostic(`The logs are in ${plane.folder.keepLogs()}`);
  } catch (error) {
    throw new Error(`${(error as Error).message}\nall logs: ${plane.folder.keepLogs()}`);
  } finally {
    await plane.stop();
  }
}

function declareTests(tools: readonly Tool[], { kubernetes: version, only = [''] }: Options): void {
  assertLoopbackAlone();
  for (const tool of tools) {
    slowTest(`StatefulSets and their PVCs behave as the guides say under ${tool.id}`, (_, context) =>
      runUnder(context, tool, version, choose(tool, version, only)),
    );
  }
}

const options: Options = new Command('test:all gitops')
  .description('Holds what is said of sets and their claims under GitOps against real controllers, without a network.')
  .option('--only <texts...>', 'run the cases that hold one of these texts in their names')
  .addOption(new Option('--tools <ids...>', 'run under these tools alone').choices(TOOLS.map(({ id }) => id)))
  .addOption(
    new Option('--kubernetes <version>', 'of the control plane')
      .choices([...KUBERNETES_VERSIONS, ...VERSIONS_BETWEEN])
      .default('1.34'),
  )
  .parse()
  .opts();
if (process.env[CUT_OFF]) declareTests(toolsOf(options), options);
else void runCutOff(toolsOf(options), options.kubernetes);
