import { match, ok } from 'assert';
import { ApiObject, Chart } from 'cdk8s';
import { HelmPipeline } from './helm-pipeline';
import { Pipeline, Program, synthesize } from './pipeline';
import { Declare, Safeguard, protectedNamespace, restoredServer } from './safeguards';
import type { AppliedBy } from '../../../../src/check/engine/settings/applied-by';
import { DEFAULT_SETTINGS } from '../../../../src/check/engine/settings/settings';
import type { Change } from '../../../../src/diff/changes/change';
import { compare } from '../../../../src/diff/pipeline/compare';
import { ApiError, isGone } from '../../../harness/control-plane/api-error';
import type { ControlPlane } from '../../../harness/control-plane/control-plane';
import { Follow } from '../../../harness/control-plane/follow';
import type { KubernetesObject } from '../../../harness/control-plane/resource-paths';
import { pause, waitFor } from '../../../harness/process/wait';
import type { Library } from '../../../package/release/released-sources';
import { Fate, fate, uids } from '../fate';
import { namespace } from '../set-up';

/** The timeout in seconds for the effects of a deployment. */
const LIMIT = 120;
/** An API server reloads its admission policies every second, so a retry after this pause sees a deleted one. */
export const POLICY_DELAY_MS = 2000;
const MOST_ATTEMPTS = 10;
/** The name of an object that every version of an app has, because Argo CD does not prune an app down to nothing. */
const BYSTANDER = 'settings';

export interface Setting {
  readonly plane: ControlPlane;
  readonly library: Library;
  readonly appliedBy: AppliedBy;
  readonly pipelineOf: (name: string) => Pipeline;
}

/** One app with one safeguard, in a namespace of the same name. */
export class Trial {
  public readonly pipeline: Pipeline;
  private readonly paths: readonly string[];
  private known: string[] = [];

  public constructor(
    public readonly setting: Setting,
    public readonly safeguard: Safeguard,
    public readonly name: string,
  ) {
    this.pipeline = setting.pipelineOf(name);
    this.paths = safeguard.paths(name);
  }

  public get helm(): HelmPipeline {
    ok(this.pipeline instanceof HelmPipeline, 'this case is only for Helm');
    return this.pipeline;
  }

  public async prepare(): Promise<void> {
    const { plane } = this.setting;
    await plane.apply([namespace(this.name)]);
    if (this.safeguard.ofCluster === undefined) return;
    if (await this.find(this.paths[0])) await plane.client.delete(this.paths[0]);
    await plane.client.create(this.safeguard.ofCluster, { fieldManager: 'kubeadm' });
  }

  public program(declare: Declare, library = this.setting.library): Program {
    return (app) => {
      const chart = new Chart(app, 'shop', { namespace: this.name });
      new ApiObject(chart, BYSTANDER, { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: BYSTANDER } });
      declare(chart, library);
    };
  }

  public deploy(declare: Declare, library?: Library): Promise<void> {
    return this.pipeline.deploy(this.program(declare, library));
  }

  /** Brings the safeguard into the app in the order of its guide, and remembers the objects. */
  public async install(library?: Library): Promise<void> {
    const { id, declared, removed } = this.safeguard;
    if (id === 'grown') {
      await this.deploy(removed, library);
      await this.remember();
    }
    if (id === 'restored' && this.setting.appliedBy === 'flux') await this.deploy(restoredServer(false), library);
    await this.deploy(declared, library);
    await this.remember();
    await this.whenProtected();
  }

  /** Waits until the objects exist and the PVCs are bound, and records their UIDs. */
  public async remember(): Promise<void> {
    const isUsable = ({ kind, status }: KubernetesObject) =>
      kind !== 'PersistentVolumeClaim' || status.phase === 'Bound';
    await waitFor(
      `the objects of ${this.name}`,
      LIMIT,
      async () => {
        this.known = uids((await this.live()).filter(isUsable));
        return this.known.length === this.paths.length;
      },
      500,
    );
  }

  /** Records the UIDs of the PVCs that a step creates, even if it deletes them at once. */
  public async rememberCreatedBy(step: () => Promise<void>): Promise<void> {
    const list = `/api/v1/namespaces/${this.name}/persistentvolumeclaims`;
    const follow = await Follow.start(this.setting.plane.client, list, ({ metadata }, change) => {
      if (change === 'ADDED' && this.paths.includes(`${list}/${metadata.name}`)) this.known.push(metadata.uid);
    });
    try {
      await step();
      await waitFor(`the PVCs of ${this.name}`, LIMIT, async () => this.known.length >= this.paths.length);
    } finally {
      follow.stop();
    }
  }

  public async whenReady(inNamespace: string): Promise<void> {
    const set = `/apis/apps/v1/namespaces/${inNamespace}/statefulsets/db`;
    await waitFor(`the pods of ${set}`, LIMIT, async () => (await this.find(set))?.status?.readyReplicas === 2, 500);
  }

  /** The UIDs of the server's pods, without those that are being deleted. */
  public async runningPods(inNamespace: string): Promise<string[]> {
    const found = await Promise.all(
      [0, 1].map((ordinal) => this.find(`/api/v1/namespaces/${inNamespace}/pods/db-${ordinal}`)),
    );
    return uids(found.flatMap((pod) => pod ?? []));
  }

  public async whenExpanded(): Promise<void> {
    const isExpanded = ({ spec, status }: KubernetesObject) =>
      status.capacity.storage === spec.resources.requests.storage;
    await waitFor(`larger volumes in ${this.name}`, LIMIT, async () => (await this.live()).every(isExpanded), 500);
  }

  public async fate(): Promise<Fate> {
    ok(this.known.length > 0, 'the case has remembered no object');
    return fate(this.known, uids(await this.live()));
  }

  public async live(): Promise<KubernetesObject[]> {
    const found = await Promise.all(this.paths.map((path) => this.find(path)));
    return found.flatMap((object) => object ?? []);
  }

  public async whenProtected(): Promise<void> {
    if (this.safeguard.id === 'protected') await whenDeletionIsRefused(this.setting.plane, this.paths);
  }

  /** Repeats a step until two repetitions in a row have neither created nor deleted an object. */
  public async untilUnchanged(step: () => Promise<unknown>): Promise<void> {
    const states: string[] = [];
    while (states.length < 3 || new Set(states.slice(-3)).size > 1) {
      ok(states.length < MOST_ATTEMPTS, `the objects still change after ${MOST_ATTEMPTS} attempts`);
      await step();
      await pause(POLICY_DELAY_MS);
      if ((await this.fate()) !== 'kept') return;
      states.push(await this.state());
    }
  }

  /** Deploys a declaration together with a Secret that the API server rejects, and asserts that this fails. */
  public async fail(declare: Declare, when: 'at the start' | 'at the end'): Promise<void> {
    // Helm applies Secrets before ConfigMaps and PVCs. Argo CD also runs Helm's hooks, but Flux applies nothing.
    const hook: Record<string, string> = when === 'at the end' ? { 'helm.sh/hook': 'post-install,post-upgrade' } : {};
    const metadata = { name: 'broken', annotations: hook };
    const program = this.program((chart, library) => {
      new ApiObject(chart, 'broken', { apiVersion: 'v1', kind: 'Secret', type: 'kubernetes.io/tls', metadata });
      declare(chart, library);
    });
    match((await this.pipeline.attempt(program)) ?? 'the deployment has succeeded', /is invalid/);
  }

  public async expectAppDeleted(): Promise<void> {
    const bystander = await this.find(`/api/v1/namespaces/${this.name}/configmaps/${BYSTANDER}`);
    ok(bystander === undefined, 'the tool has not deleted the objects of the app');
  }

  /** Replaces the first disk, or rewrites the ConfigMap as kubeadm does. Either way, the annotations are gone. */
  public async replaceObject(): Promise<void> {
    const { client } = this.setting.plane;
    const { ofCluster } = this.safeguard;
    if (ofCluster) {
      const [{ data }] = await this.live();
      await client.replace({ ...ofCluster, data }, { fieldManager: 'kubeadm' });
    } else {
      const pod = `/api/v1/namespaces/${this.name}/pods/db-0`;
      await waitFor(pod, LIMIT, () => this.find(pod), 500);
      await client.delete(this.paths[0]);
      await client.delete(pod);
    }
    await this.remember();
  }

  /** What `diff` reports for a change of the declaration. */
  public diff(from: Declare, to: Declare): readonly Change[] {
    const settings = { ...DEFAULT_SETTINGS, appliedBy: this.setting.appliedBy };
    return compare(this.objectsOf(from), this.objectsOf(to), { minor: 34, settings }).changes;
  }

  public objectsOf(declare: Declare): KubernetesObject[] {
    return synthesize(this.program(declare), this.setting.plane.folder.file('plain', this.name));
  }

  /** The names of the app's objects, including its admission policy and binding. */
  private async state(): Promise<string> {
    const inNamespace = ['protected', 'namespace'].includes(this.safeguard.id)
      ? protectedNamespace(this.name)
      : this.name;
    const ownPolicy = `fieldSelector=metadata.name%3Ddb.${inNamespace}.deletion-protection`;
    const lists = [
      ...['services', 'configmaps', 'persistentvolumeclaims'].map(
        (each) => `/api/v1/namespaces/${inNamespace}/${each}`,
      ),
      `/apis/apps/v1/namespaces/${inNamespace}/statefulsets`,
      `/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies?${ownPolicy}`,
      `/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicybindings?${ownPolicy}`,
    ];
    const found = await Promise.all(lists.map((path) => this.setting.plane.client.get(path)));
    return JSON.stringify(found.map(({ items }) => items.map(({ metadata }: KubernetesObject) => metadata.name)));
  }

  private async find(path: string): Promise<KubernetesObject | undefined> {
    try {
      return await this.setting.plane.client.get(path);
    } catch (error) {
      if (isGone(error)) return undefined;
      throw error;
    }
  }
}

/** Waits until the API server refuses a dry run of deleting each object. */
export async function whenDeletionIsRefused({ client }: ControlPlane, paths: readonly string[]): Promise<void> {
  const isForbidden = (error: unknown) => error instanceof ApiError && error.reason === 'Forbidden';
  for (const path of paths) {
    const isRefused = () => client.delete(path, { dryRun: ['All'] }).then(() => false, isForbidden);
    await waitFor(`a refusal to delete ${path}`, 60, isRefused, 500);
  }
}
