import { match, ok } from 'assert';
import { writeFileSync } from 'fs';
import { App, Chart, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { ensureNamespace } from './ensure';
import { StatefulWorkload, StatefulWorkloadProps } from '../../../../src';
import type { ControlPlane } from '../../../harness/control-plane/control-plane';
import type { KubernetesObject } from '../../../harness/control-plane/resource-paths';
import { waitFor } from '../../../harness/process/wait';
import { withoutWarnings } from '../../../package/release/released-renderings';
import { filledIn } from '../../../scenarios/servers/faults/page-commands';
import { REFUSAL, whenProtected } from '../../procedures/protection';
import { Shell } from '../../procedures/shell';

/** The timeout in seconds. */
const LIMIT = 120;

/** A protected StatefulSet in its own namespace, which is applied and deleted with kubectl as a user would. */
export class ProtectedApp {
  public readonly shell: Shell;

  public constructor(
    public readonly plane: ControlPlane,
    public readonly namespace: string,
  ) {
    this.shell = new Shell(plane, plane.folder.file(namespace));
  }

  /** Applies the workload, and waits until it is protected. */
  public async start(props: StatefulWorkloadProps = {}, name = 'db'): Promise<void> {
    await this.apply((chart) => addWorkload(chart, { preventDeletion: true, ...props }, name));
    await this.whenProtected(`statefulset/${name}`);
  }

  /** Applies a chart, and waits until all pods are ready. */
  public async apply(declare: (chart: Chart) => unknown, options = ''): Promise<void> {
    const app = new App();
    declare(new Chart(app, 'chart', { namespace: this.namespace }));
    writeFileSync(
      `${this.shell.folder}/app.yaml`,
      withoutWarnings(() => app.synthYaml()),
    );
    await ensureNamespace(this.plane.client, this.namespace);
    await this.kubectl(`apply -f app.yaml ${options}`);
    await this.kubectl(`rollout status statefulset --timeout=${LIMIT}s`);
  }

  public kubectl(args: string): Promise<void> {
    return this.shell.succeed(`kubectl -n ${this.namespace} ${args}`);
  }

  /** Runs commands of the manual in this namespace. Each of them must succeed. */
  public runManual(commands: string): Promise<void> {
    const inNamespace = filledIn(commands, this.namespace, {})
      .replace(/^NAMESPACE=.*/m, `NAMESPACE=${this.namespace}`)
      .replace('.prod.', `.${this.namespace}.`);
    return this.shell.succeed(`set -e\n${inNamespace}`);
  }

  public whenProtected(...objects: string[]): Promise<void> {
    return whenProtected(this.shell, this.namespace, objects);
  }

  /** Expects `kubectl delete` to be refused, and returns the command that the refusal prints. */
  public async refused(args: string): Promise<string> {
    const { stdout, stderr } = await this.shell.run(`kubectl -n ${this.namespace} delete ${args}`);
    ok(stdout === '' && stderr.includes(REFUSAL), `kubectl delete ${args} prints: ${stdout} ${stderr}`);
    match(stderr, /--field-manager=flux-client-side-apply/);
    return /Run: (.*)/.exec(stderr)![1];
  }

  public async deleteAsAdvised(object: string): Promise<void> {
    await this.shell.succeed(await this.refused(object));
    await this.kubectl(`delete ${object} --timeout=${LIMIT}s`);
  }

  /** The objects of these kinds, such as `statefulset,pvc`. */
  public async list(kinds: string): Promise<KubernetesObject[]> {
    return JSON.parse((await this.shell.run(`kubectl -n ${this.namespace} get ${kinds} -o json`)).stdout).items;
  }

  public async until(what: string, probe: () => Promise<boolean>): Promise<void> {
    await waitFor(what, LIMIT, probe, 500);
  }
}

/** Adds a StatefulSet whose pods have one PVC each. */
export function addWorkload(
  chart: Chart,
  props: StatefulWorkloadProps,
  name = 'db',
  Workload = StatefulWorkload,
): StatefulWorkload {
  const workload = new Workload(chart, name, { replicas: 2, runAs: 1000, untracked: false, ...props });
  const container = workload.addContainer({
    image: 'example.com/db:1.0',
    ports: [{ name: 'sql', number: 5432 }],
    readiness: kplus.Probe.fromTcpSocket({ port: 5432 }),
  });
  workload.claim('data', { storage: Size.gibibytes(1) }).mount(container, '/data');
  return workload;
}
