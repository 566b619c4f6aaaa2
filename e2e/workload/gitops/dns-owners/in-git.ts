// A team's repository owns the cluster's DNS under Argo CD or Flux, and our app does not.
import { deepStrictEqual, match, ok } from 'assert';
import { readFileSync } from 'fs';
import { Chart } from 'cdk8s';
import { COREDNS, CUSTOM, DNS_OBJECTS, type DnsObject, INPUTS, OPERATOR, TEAM_NAME } from './dns-objects';
import { appWithPatch, caseName, defineDnsKinds, removeFromCluster } from './dns-objects';
import { givesUp } from './give-up';
import * as checkout from '../../../../src';
import { DEFAULT_SETTINGS } from '../../../../src/check/engine/settings/settings';
import { compare } from '../../../../src/diff/pipeline/compare';
import { DEFAULTS } from '../../../../test/dns/advice/situations';
import { startInCluster } from '../../../dns/delays/cluster-core-dns';
import { coreDnsAccess } from '../../../dns/delays/core-dns-access';
import { StubUpstream } from '../../../dns/delays/stub-upstream';
import { patchByHand } from '../../../dns/patch-by-hand';
import type { ControlPlane } from '../../../harness/control-plane/control-plane';
import type { KubernetesObject } from '../../../harness/control-plane/resource-paths';
import type { ScriptedKubelet } from '../../../harness/control-plane/scripted-kubelet';
import type { CoreDns } from '../../../harness/core-dns/core-dns';
import { waitFor } from '../../../harness/process/wait';
import { Shell } from '../../../linter/procedures/shell';
import type { App, Controller } from '../controller';
import { type Named, type Result, failed, result } from '../result';
import { GitOpsPipeline, type Program, synthesize } from '../safeguards/pipeline';
import type { Tool } from '../tools';

export const COREDNS_VERSION = '1.15.0';

export interface Cluster {
  readonly plane: ControlPlane;
  readonly kubelet: ScriptedKubelet;
  readonly tool: Tool;
  readonly controller: Controller;
}

export interface DnsOwnerCase extends Named {
  readonly object: DnsObject;
  readonly run: (cluster: Cluster, object: DnsObject, name: string) => Promise<void>;
}

function casesOf(id: string, what: string, objects: readonly DnsObject[], run: DnsOwnerCase['run']): DnsOwnerCase[] {
  return objects.map((object) => ({
    name: caseName(`dns-owner-${id}`, object),
    subject: object.name,
    what,
    object,
    run,
  }));
}

export const DNS_OWNER_CASES: readonly DnsOwnerCase[] = [
  ...casesOf('component', 'the team takes the component, and our app is removed', [COREDNS, CUSTOM], takesComponent),
  ...casesOf('field', 'the team takes the component', [OPERATOR], takesOperatorComponent),
  ...casesOf('command', 'it is patched by hand, and the team deploys again', [CUSTOM, OPERATOR], keepsPatchByHand),
  ...casesOf('key', 'diff knows whether an owner removes what kubectl has applied', [CUSTOM], predictsLoss),
  ...casesOf('given-up', 'our app gives up the ownership', DNS_OBJECTS, ({ plane, tool, controller }, object, name) =>
    givesUp(plane, object, {
      name,
      tool: tool.family,
      pipeline: new GitOpsPipeline(controller, name, plane.folder.file('dist', name)),
    }),
  ),
];

/** A cluster has each object only once, so the cases of one object take turns. */
export async function runDnsOwnerCases(cluster: Cluster, cases: readonly DnsOwnerCase[]): Promise<Result[]> {
  if (cases.length > 0) await defineDnsKinds(cluster.plane);
  const runInTurn = async (ofObject: readonly DnsOwnerCase[]): Promise<Result[]> => {
    const results: Result[] = [];
    for (const each of ofObject) {
      await removeFromCluster(cluster.plane, each.object);
      const run = each.run(cluster, each.object, each.name);
      results.push(
        await run.then(
          () => result(each, 'as the manual says', []),
          (error) => failed(each, error),
        ),
      );
    }
    return results;
  };
  return (await Promise.all([...Map.groupBy(cases, ({ object }) => object).values()].map(runInTurn))).flat();
}

async function teamApp({ controller }: Cluster, object: DnsObject, name: string): Promise<App> {
  const team = await controller.create(`${name}-team`, [object.theirs]);
  await team.whenSettled();
  return team;
}

/** Like many teams, this one states the namespace only in its kustomization. */
function commitWithComponent(team: App, { metadata, ...theirs }: KubernetesObject, folder: string): Promise<void> {
  const { namespace, name } = metadata;
  return team.commit([{ ...theirs, metadata: { name } }], {
    'kustomization.yaml': JSON.stringify({ namespace, resources: ['manifests.yaml'], components: ['dns'] }),
    'dns/kustomization.yaml': readFileSync(`${folder}/kustomization.yaml`, 'utf8'),
  });
}

async function takesComponent(cluster: Cluster, object: DnsObject, name: string): Promise<void> {
  const { plane, kubelet, controller } = cluster;
  const team = await teamApp(cluster, object, name);
  const unpatched = await plane.client.get(object.path);
  const folder = plane.folder.file('components', name);
  const program: Program = (app) => {
    const workload = new checkout.StatefulWorkload(new Chart(app, 'shop', { namespace: name }), 'db', {
      replicas: 1,
      runAs: 1000,
    });
    workload.addContainer({ image: 'example.com/db:1.0', ports: [{ name: 'sql', number: 5432 }] });
    const props = { ...object.props(checkout), ownsConfiguration: false };
    new checkout.CoreDnsPatch(new Chart(app, 'cluster-dns'), 'coredns', props).writeFiles(folder);
  };
  kubelet.hold(name, 'db-0');
  const ours = new GitOpsPipeline(controller, name, plane.folder.file('dist', name));
  await ours.deploy(program);
  await commitWithComponent(team, object.theirs, folder);
  await team.whenSettled();
  const patched = await plane.client.get(object.path);
  await requireNewPodAtOnce(cluster, name, unpatched, patched);

  await ours.deleteApp();
  await team.refresh();
  const left = await plane.client.get(object.path);
  deepStrictEqual([left.metadata.uid, left.data], [unpatched.metadata.uid, patched.data]);
  if (object === COREDNS) await requireFailedBuild(team, folder);
  await team.delete();
}

/** Both servers are asked before the pod exists. When the patched one finds it, the other must still deny it. */
async function requireNewPodAtOnce(
  { plane, kubelet }: Cluster,
  namespace: string,
  ...configMaps: KubernetesObject[]
): Promise<void> {
  const [access, upstream] = [await coreDnsAccess(plane), await StubUpstream.start()];
  const servers: CoreDns[] = [];
  try {
    for (const { data } of configMaps) {
      const texts = data.Corefile ? { corefile: data.Corefile } : { corefile: DEFAULTS.aks!, custom: data };
      servers.push(
        await startInCluster(access, plane, { version: COREDNS_VERSION, upstream: upstream.address, ...texts }),
      );
    }
    const [unpatched, patched] = servers.map(({ resolver }) => resolver);
    const pod = `db-0.db.${namespace}.svc.cluster.local`;
    await waitFor(`the pod of ${namespace}`, 60, async () => kubelet.waits(namespace, 'db-0'));
    deepStrictEqual([(await unpatched.ask(pod)).rcode, (await patched.ask(pod)).rcode], ['NXDOMAIN', 'NXDOMAIN']);
    await kubelet.release(namespace, 'db-0');
    await waitFor(`the name ${pod}`, 20, async () => (await patched.ask(pod)).addresses.length > 0, 100);
    deepStrictEqual((await unpatched.ask(pod)).rcode, 'NXDOMAIN');
    deepStrictEqual((await patched.ask(TEAM_NAME)).addresses, ['192.0.2.7']);
  } finally {
    upstream.stop();
    await Promise.all(servers.map((server) => server.stop()));
  }
}

async function requireFailedBuild(team: App, folder: string): Promise<void> {
  const edited = { ...COREDNS.theirs, data: { Corefile: `# edited\n${INPUTS.Corefile}` } };
  await commitWithComponent(team, edited, folder);
  match((await team.sync()) ?? 'it is applied', /testing value \/data\/Corefile failed/);
  await commitWithComponent(team, COREDNS.theirs, folder);
  await team.refresh();
}

async function takesOperatorComponent(cluster: Cluster, object: DnsObject, name: string): Promise<void> {
  const { plane } = cluster;
  const team = await teamApp(cluster, object, name);
  const folder = plane.folder.file('components', name);
  synthesize(appWithPatch(checkout, name, object, folder), plane.folder.file('dist', name));
  await commitWithComponent(team, object.theirs, folder);
  await team.whenSettled();
  await requireBoth(plane, object);
  await team.delete();
}

async function keepsPatchByHand(cluster: Cluster, object: DnsObject, name: string): Promise<void> {
  const { plane } = cluster;
  const team = await teamApp(cluster, object, name);
  await patchByHand(new Shell(plane, plane.folder.file('shells', name)), object.options);
  await team.commit([{ ...object.theirs, metadata: { ...object.theirs.metadata, labels: { edited: 'yes' } } }]);
  await team.whenSettled();
  await requireBoth(plane, object);
  await team.delete();
}

async function requireBoth({ client }: ControlPlane, object: DnsObject): Promise<void> {
  const live = await client.get(object.path);
  ok(object.hasTheirs(live) && object.hasOurs(live), JSON.stringify(live));
}

async function predictsLoss(cluster: Cluster, object: DnsObject, name: string): Promise<void> {
  const { plane, controller, tool } = cluster;
  const shell = new Shell(plane, plane.folder.file('shells', name));
  await shell.succeed(`kubectl apply -f - <<'END'\n${JSON.stringify(object.theirs)}\nEND`);
  const program = appWithPatch(checkout, name, object);
  const outdir = plane.folder.file('dist', name);
  const settings = { ...DEFAULT_SETTINGS, appliedBy: tool.family === 'Flux' ? 'flux' : 'argo-cd' } as const;
  const { changes } = compare([await plane.client.get(object.path)], synthesize(program, outdir), {
    minor: 34,
    settings,
  });
  const ours = new GitOpsPipeline(controller, name, outdir);
  await ours.deploy(program);
  const isLost = !object.hasTheirs(await plane.client.get(object.path));
  await ours.deleteApp();
  const isStopped = changes.some(({ ruleId }) => ruleId === 'diff-dns-key-removed');
  deepStrictEqual({ isStopped }, { isStopped: isLost });
}
