// What the printed commands, and the steps of the manual, do to an object that kubectl or Helm has written.
import { deepStrictEqual, match, notStrictEqual, ok, rejects } from 'assert';
import { mkdirSync, writeFileSync } from 'fs';
import type { TestContext } from 'node:test';
import { join } from 'path';
import { CHART_CONFIG, COREDNS, CUSTOM, DNS_OBJECTS, type DnsObject, INPUTS, OPERATOR } from './dns-objects';
import { appWithPatch, caseName, defineDnsKinds, removeFromCluster } from './dns-objects';
import { type Owner, givesUp, giveUpCommands } from './give-up';
import * as checkout from '../../../../src';
import { DEFAULT_SETTINGS } from '../../../../src/check/engine/settings/settings';
import { compare } from '../../../../src/diff/pipeline/compare';
import { SAVED_OUTPUT, patchByHand, printedCommand } from '../../../dns/patch-by-hand';
import type { KubernetesVersion } from '../../../harness/build/programs';
import { isGone } from '../../../harness/control-plane/api-error';
import { ControlPlane } from '../../../harness/control-plane/control-plane';
import { Shell } from '../../../linter/procedures/shell';
import { pageBlock } from '../../../scenarios/servers/faults/page-commands';
import { HELM_VERSIONS, helmOf } from '../../adopt/helm-release';
import { HelmPipeline } from '../safeguards/helm-pipeline';
import { synthesize } from '../safeguards/pipeline';

export const DNS_BY_HAND = 'dns-by-hand';

/** The commands with which a team applies its directory `team`. */
const APPLIES: Readonly<Record<string, string>> = {
  'client-side apply': 'kubectl apply -f team/templates',
  'server-side apply': 'kubectl apply --server-side --force-conflicts -f team/templates',
  'Helm 3': 'helm3 -n default upgrade --install $RELEASE team --take-ownership',
  'Helm 4': 'helm4 -n default upgrade --install $RELEASE team --take-ownership --force-conflicts',
};
const FORCING = / --(force-conflicts|take-ownership)/g;
const PRUNES: Readonly<Record<string, (name: string) => string>> = {
  label: (name) =>
    `kubectl apply -f dist --prune -l app=${name} --prune-allowlist=core/v1/ConfigMap --prune-allowlist=operator.openshift.io/v1/DNS --prune-allowlist=helm.cattle.io/v1/HelmChartConfig`,
  applyset: (name) => `KUBECTL_APPLYSET=true kubectl apply -f dist --prune --applyset=${name} -n kube-system`,
};

let cases = 0;

/** A shell whose directory has the team's manifest as a Helm chart, in a cluster that lacks the object. */
async function teamShell(
  plane: ControlPlane,
  object: DnsObject,
): Promise<{ shell: Shell; apply: (how: string, isForced?: boolean) => Promise<void> }> {
  await removeFromCluster(plane, object);
  const release = `team-${++cases}`;
  const shell = new Shell(plane, plane.folder.file('teams', release));
  for (const version of HELM_VERSIONS) shell.define(`helm${version}`, `'${helmOf(version)}' "$@"`);
  mkdirSync(join(shell.folder, 'team/templates'), { recursive: true });
  writeFileSync(join(shell.folder, 'team/Chart.yaml'), 'apiVersion: v2\nname: team\nversion: 1.0.0\n');
  writeFileSync(join(shell.folder, 'team/templates/dns.yaml'), JSON.stringify(object.theirs));
  const apply = (how: string, isForced = false): Promise<void> =>
    shell.succeed(`RELEASE=${release}; ${isForced ? APPLIES[how] : APPLIES[how].replace(FORCING, '')}`);
  return { shell, apply };
}

async function contentOf({ client }: ControlPlane, object: DnsObject): Promise<{ theirs: boolean; ours: boolean }> {
  const live = await client.get(object.path);
  return { theirs: object.hasTheirs(live), ours: object.hasOurs(live) };
}

async function patchesBeside(plane: ControlPlane, object: DnsObject, how: string, exists: boolean): Promise<void> {
  const { shell, apply } = await teamShell(plane, object);
  if (exists) await apply(how);
  const { code } = await shell.run(await printedCommand(shell, object.options, INPUTS));
  // Only coredns-custom and the HelmChartConfig may be missing in a cluster, and the latter is never patched.
  const works = exists ? object !== CHART_CONFIG : object === CUSTOM || object === CHART_CONFIG;
  deepStrictEqual(code === 0, works);
  if (exists || works) deepStrictEqual(await contentOf(plane, object), { theirs: exists, ours: works });
  // The printed steps warn of both failures.
  const conflicts = exists && object === COREDNS && (how === 'server-side apply' || how === 'Helm 4');
  const isOfOthers = !exists && works && how.startsWith('Helm');
  const needsForce = conflicts || isOfOthers || (!exists && object === CHART_CONFIG && how === 'server-side apply');
  if (needsForce) await rejects(apply(how, false), /conflict|invalid ownership metadata/);
  await apply(how, needsForce);
  // The Corefile and the values are single fields, which the team's apply sets again.
  const staysPatched = works && (object === CUSTOM || object === OPERATOR);
  deepStrictEqual(await contentOf(plane, object), { theirs: true, ours: staysPatched });
}

async function rejectsApply(plane: ControlPlane, object: DnsObject): Promise<void> {
  const { shell, apply } = await teamShell(plane, object);
  await apply('client-side apply');
  const options = object.options.replace(' --format helm-chart-config', '');
  await printedCommand(shell, options, INPUTS).catch((error) => match(error.message, /^no command is printed/));
  for (const flags of ['', '--server-side', '--validate=false']) {
    notStrictEqual((await shell.run(`kubectl apply ${flags} -f ${SAVED_OUTPUT}`)).code, 0);
  }
  deepStrictEqual(await contentOf(plane, object), { theirs: true, ours: false });
}

async function refusesChangedCorefile(plane: ControlPlane): Promise<void> {
  const { shell, apply } = await teamShell(plane, COREDNS);
  await apply('server-side apply');
  await plane.client.patch(COREDNS.path, { data: { Corefile: `# edited\n${INPUTS.Corefile}` } });
  await rejects(patchByHand(shell, COREDNS.options, INPUTS));
  deepStrictEqual(await contentOf(plane, COREDNS), { theirs: true, ours: false });
}

/** Runs the command of the guide that follows this comment. */
function rollBack(shell: Shell, comment: string): Promise<void> {
  const lines = pageBlock('../guides/cluster-dns.md', 'roll-back').split('\n');
  const editor = `export KUBE_EDITOR="sed -i -E '/^ *disable (success|denial) /d'"`;
  return shell.succeed(`set -o pipefail; ${editor}; ${lines[lines.indexOf(`# ${comment}`) + 1]}`);
}

async function rollsBack(plane: ControlPlane, object: DnsObject, comment: string): Promise<void> {
  const { shell, apply } = await teamShell(plane, object);
  await apply('client-side apply');
  await shell.succeed(`kubectl -n kube-system get ${object.name} -o yaml > coredns.yaml`);
  await patchByHand(shell, object.options, INPUTS);
  if (comment === 'A deleted ConfigMap') await removeFromCluster(plane, object);
  const isEdited = object === COREDNS && comment !== 'A deleted ConfigMap';
  const corefile = async (): Promise<string> => (await plane.client.get(object.path)).data.Corefile;
  if (isEdited) await plane.client.patch(object.path, { data: { Corefile: `# of a colleague\n${await corefile()}` } });
  await rollBack(shell, comment);
  if (isEdited) match(await corefile(), /^# of a colleague\n/);
  deepStrictEqual(await contentOf(plane, object), { theirs: true, ours: false });
}

/** `diff` must report a hazard exactly if applying the chart of an owner removes what the team has written. */
async function predictsLoss(plane: ControlPlane, object: DnsObject, ofTeam: string, ofApp: string): Promise<void> {
  const { shell, apply } = await teamShell(plane, object);
  await apply(ofTeam);
  const manifests = synthesize(appWithPatch(checkout, `shop-${cases}`, object), join(shell.folder, 'team/templates'));
  const settings = { ...DEFAULT_SETTINGS, appliedBy: ofApp.startsWith('Helm') ? 'helm' : 'kubectl' } as const;
  const { changes } = compare([await plane.client.get(object.path)], manifests, { minor: 34, settings });
  // The guard in the chart asks for this.
  await shell.succeed(giveUpCommands('Helm', object.name));
  await shell.succeed(`RELEASE=shop-${cases}; ${APPLIES[ofApp]}`);
  const isStopped = changes.some(({ ruleId }) => ruleId === 'diff-dns-key-removed');
  const isLost = !(await contentOf(plane, object)).theirs;
  // The setting appliedBy does not say which kind of apply kubectl makes, or which version Helm has.
  const isPossible = ofTeam.startsWith('Helm')
    ? ofApp === 'Helm 3'
    : ofTeam === 'server-side apply' && ofApp === 'client-side apply';
  ok(isStopped === isLost || (isStopped && isPossible), `diff stops it: ${isStopped}, it is lost: ${isLost}`);
}

function kubectlOwner(plane: ControlPlane, name: string, prune: string): Owner {
  const shell = new Shell(plane, plane.folder.file('pipelines', name));
  const deploy: Owner['pipeline']['deploy'] = async (program) => {
    synthesize(program, join(shell.folder, 'dist'));
    await shell.succeed(PRUNES[prune](name));
  };
  return { name, tool: 'kubectl', pipeline: { deploy, deleteApp: () => shell.succeed('kubectl delete -f dist') } };
}

export async function runByHand(context: TestContext, version: KubernetesVersion): Promise<void> {
  const plane = await ControlPlane.start({ version });
  // A cluster has each object only once, so its cases take turns.
  const runInTurn = async (object: DnsObject): Promise<void> => {
    const test = (name: string, body: () => Promise<unknown>) =>
      context.test(`${object.name}: ${name}`, async () => void (await body()));
    await test('kubectl apply rejects the default output', () => rejectsApply(plane, object));
    for (const how of Object.keys(APPLIES)) {
      await test(`the printed command keeps what ${how} has written`, () => patchesBeside(plane, object, how, true));
      await test(`${how} works after the printed command`, () => patchesBeside(plane, object, how, false));
      for (const ofApp of object === CUSTOM || object === OPERATOR ? Object.keys(APPLIES) : []) {
        await test(`diff knows what ${ofApp} leaves of ${how}`, () => predictsLoss(plane, object, how, ofApp));
      }
    }
    for (const prune of Object.keys(PRUNES)) {
      const owner = (prefix: string) => kubectlOwner(plane, caseName(`${prefix}-${prune}`, object), prune);
      await test(`it is given up under a prune by ${prune}`, () => givesUp(plane, object, owner('steps')));
      await test(`without the steps, a prune by ${prune} deletes it`, () =>
        rejects(givesUp(plane, object, owner('skipped'), false), isGone));
    }
    for (const helm of HELM_VERSIONS) {
      const name = caseName(`helm-${helm}`, object);
      await test(`it is given up under Helm ${helm}`, () =>
        givesUp(plane, object, { name, tool: 'Helm', pipeline: new HelmPipeline(plane, name, helm) }));
    }
  };
  try {
    await defineDnsKinds(plane);
    for (const object of DNS_OBJECTS) await runInTurn(object);
    await context.test('the printed command refuses a Corefile that has changed', () => refusesChangedCorefile(plane));
    for (const [object, comment] of [
      [COREDNS, 'The Corefile: delete the lines that the patch has added'],
      [COREDNS, 'A deleted ConfigMap'],
      [CUSTOM, 'The default key of coredns-custom'],
      [OPERATOR, 'OpenShift'],
    ] as const) {
      await context.test(`the rollback of the guide works: ${comment}`, () => rollsBack(plane, object, comment));
    }
  } finally {
    await plane.stop();
  }
}
