import { Bench } from './bench';
import { Cluster } from './cluster';
import { isolated } from './isolated';
import { objectsOf, PageBlock } from './page-blocks';
import { claimsOf, ServerClaim } from './server-claim';
import { isLonely, proveClaim } from './verdicts';
import { Version, VERSIONS } from './versions';
import { PROTECTION_MINOR } from '../../../../src/workload/stateful-set/protection-spec';
import { VERSIONS_BETWEEN } from '../../../harness/build/programs';
import { define, schemaless } from '../../../workload/gitops/set-up';
import { atATime } from '../at-a-time';
import { Progress } from '../progress';
import { Part } from '../tally';

/** How many examples run at once on one API server. They mostly wait for controllers. */
const AT_A_TIME = 24;

const POLICY_KINDS: readonly unknown[] = ['ValidatingAdmissionPolicy', 'ValidatingAdmissionPolicyBinding'];

const MONITORING = 'monitoring.coreos.com';
/** The custom resources that the pages use. Their fields are not validated. */
const MONITORS = [
  schemaless(MONITORING, 'ServiceMonitor', 'servicemonitors'),
  schemaless(MONITORING, 'PodMonitor', 'podmonitors'),
];

interface Trial {
  readonly block: PageBlock;
  readonly claim: ServerClaim;
  readonly name: string;
}

/** The examples that can be tested, and the reasons why the others cannot. */
function trialsOf(blocks: readonly PageBlock[], version: Version): { trials: Trial[]; unread: string[] } {
  const trials: Trial[] = [];
  const unread: string[] = [];
  for (const block of blocks) {
    const name = `${block.file}:${block.line} (${block.heading}, Kubernetes ${version})`;
    try {
      const claim = claimsOf(block.outcomes, VERSIONS, VERSIONS_BETWEEN).get(version);
      if (claim !== undefined) trials.push({ block, name, claim });
    } catch (error) {
      unread.push(`${name}: ${(error as Error).message}`);
    }
  }
  return { trials, unread };
}

/** Applies the examples to an API server of this version, and compares what happens with what the pages say. */
export async function provePages(blocks: readonly PageBlock[], version: Version): Promise<Part> {
  const { trials, unread } = trialsOf(blocks, version);
  const failures = [...unread];
  const progress = new Progress(`pages on Kubernetes ${version}`, trials.length);
  const together = trials.filter(({ claim }) => !isLonely(claim));
  const attempt = async (cluster: Cluster, trial: Trial, index: number) => {
    const difference = await proveTrial(cluster, trial, index).catch((error: Error) => error.message);
    if (difference !== undefined) failures.push(`${trial.name}: ${difference}`);
    progress.step();
  };
  const lonely = async () => {
    for (const trial of trials.filter(({ claim }) => isLonely(claim))) {
      await onCluster(version, (cluster) => attempt(cluster, trial, 0));
    }
  };
  await Promise.all([
    onCluster(version, (cluster) =>
      atATime([...together.entries()], ([index, trial]) => attempt(cluster, trial, index), AT_A_TIME),
    ),
    lonely(),
  ]);
  const beyond = trials.filter(({ claim }) => claim.needs !== undefined).length;
  const pages = new Set(trials.map(({ block }) => block.id)).size;
  return {
    name: `pages, Kubernetes ${version}`,
    passed: trials.length - failures.length + unread.length,
    failed: failures.length,
    detail: `${pages} pages; ${beyond} blocks need more than an API server to fail`,
    failures,
  };
}

async function onCluster(version: Version, work: (cluster: Cluster) => Promise<void>): Promise<void> {
  const cluster = await Cluster.start(version);
  try {
    await define(cluster.plane, `${MONITORING}/v1`, MONITORS);
    await define(cluster.plane, 'cert-manager.io/v1', [schemaless('cert-manager.io', 'Certificate', 'certificates')]);
    await work(cluster);
  } finally {
    await cluster.stop();
  }
}

async function proveTrial(cluster: Cluster, { block, claim }: Trial, index: number): Promise<string | undefined> {
  const hasPolicies = Number(cluster.plane.version.split('.')[1]) >= PROTECTION_MINOR;
  const objects = objectsOf(block).filter((object) => hasPolicies || !POLICY_KINDS.includes(object?.kind));
  return proveClaim(new Bench(cluster, isolated(objects, `p${index}`)), claim);
}
