import { once } from 'events';
import { mkdtempSync, writeFileSync } from 'fs';
import { connect } from 'net';
import { join } from 'path';
import { Container, Mount, rootOf } from './container';
import { GATEWAY, Host, NAMESPACE, Network } from './network';
import { PodFields, Surroundings, expanded, prepareVolume, variablesOf } from './volumes';
import type { Image } from '../../harness/images/image';
import type { Variables } from '../../harness/pod/rendered';
import type { Outcome } from '../../harness/process/execute';
import type { Run } from '../../harness/process/run';
import { pause } from '../../harness/process/wait';

const RESTART_MILLISECONDS = 1000;
const DOMAIN = `${NAMESPACE}.svc.cluster.local`;

export interface Machine {
  readonly run: Run;
  readonly network: Network;
  readonly imageNamed: (name: string) => Image;
}

/** Runs the containers of a pod template in their order, with their own image, user, mounts and address. */
export class Pod implements Host {
  public readonly labels: Variables;
  public isReady = false;
  private readonly spec: any;
  private readonly fields: PodFields;
  private readonly folder: string;
  private readonly volumes: ReadonlyMap<string, string>;
  private readonly running = new Map<string, Container>();
  private readonly started: Container[] = [];
  private isStopped = false;

  public constructor(
    private readonly machine: Machine,
    public readonly name: string,
    { metadata, spec }: any,
    surroundings: Surroundings,
  ) {
    this.labels = metadata?.labels ?? {};
    this.spec = spec;
    this.fields = { name, address: machine.network.addressOf(name), labels: this.labels };
    this.folder = mkdtempSync(machine.run.folder.file(`${name}-`));
    const prepare = (volume: any) =>
      prepareVolume(
        volume,
        join(this.folder, 'volumes', volume.name),
        this.fields,
        surroundings,
        spec.securityContext?.fsGroup,
      );
    this.volumes = new Map((spec.volumes ?? []).map((volume: any) => [volume.name, prepare(volume)]));
    const fqdn = spec.subdomain === undefined ? '' : `${name}.${spec.subdomain}.${DOMAIN} `;
    writeFileSync(join(this.folder, 'hosts'), `127.0.0.1 localhost\n${this.fields.address} ${fqdn}${name}\n`);
    writeFileSync(join(this.folder, 'resolv.conf'), `search ${DOMAIN} svc.cluster.local\nnameserver ${GATEWAY}\n`);
  }

  /** What all of its containers have printed. */
  public get log(): string {
    return this.started.map((container) => container.log).join('');
  }

  /** Runs the pod until `stop()`, and restarts each container that ends. */
  public async keepRunning(): Promise<void> {
    const sidecars: Promise<void>[] = [];
    for (const container of this.spec.initContainers ?? []) {
      if (container.restartPolicy === 'Always') {
        sidecars.push(this.repeat(container));
        while (!this.isStopped && !(await this.passes(container, container.startupProbe))) await pause(200);
      } else {
        while (!this.isStopped && !(await this.start(container).succeeds())) await pause(RESTART_MILLISECONDS);
      }
    }
    await Promise.all([...sidecars, ...this.spec.containers.map((container: any) => this.repeat(container))]);
  }

  /** Runs the pod of a Job once. */
  public async complete(): Promise<Outcome> {
    for (const container of [...(this.spec.initContainers ?? []), ...this.spec.containers]) {
      if (!(await this.start(container).succeeds())) return { ok: false, output: this.log };
    }
    return { ok: true, output: this.log };
  }

  /** Runs the readiness probes. */
  public async probe(): Promise<boolean> {
    const results = this.spec.containers.map((container: any) => this.passes(container, container.readinessProbe));
    return (this.isReady = !(await Promise.all(results)).includes(false));
  }

  /** Runs a line of shell in the first container. */
  public async shell(line: string): Promise<Outcome> {
    const container = this.running.get(this.spec.containers[0].name);
    return container?.exec(['sh', '-ec', line]) ?? { ok: false, output: `${this.name} has not started` };
  }

  public async stop(graceSeconds: number): Promise<void> {
    this.isStopped = true;
    await Promise.all([...this.running.values()].map((container) => container.stop(graceSeconds)));
  }

  private async repeat(container: any): Promise<void> {
    while (!this.isStopped) {
      await this.start(container).succeeds();
      await pause(RESTART_MILLISECONDS);
    }
  }

  private async passes({ name, ports = [] }: any, probe: any): Promise<boolean> {
    const container = this.running.get(name);
    if (container === undefined || probe === undefined) return container !== undefined;
    if (probe.exec) return (await container.exec(probe.exec.command)).ok;
    const { port, path } = probe.httpGet ?? probe.tcpSocket;
    const number = ports.find((each: any) => each.name === port)?.containerPort ?? port;
    if (probe.httpGet) {
      return fetch(`http://${this.fields.address}:${number}${path}`).then(
        ({ ok }) => ok,
        () => false,
      );
    }
    const socket = connect(number, this.fields.address);
    return once(socket, 'connect')
      .then(
        () => true,
        () => false,
      )
      .finally(() => socket.destroy());
  }

  private start(container: any): Container {
    const { run, network, imageNamed } = this.machine;
    const image = imageNamed(container.image);
    const variables = variablesOf(container, this.fields);
    const words: string[] = [...(container.command ?? image.entrypoint), ...(container.args ?? [])];
    const { runAsUser, runAsGroup = 0, fsGroup } = { ...this.spec.securityContext, ...container.securityContext };
    const started = new Container(run, rootOf(image), {
      name: `${this.name}-${container.name}`,
      hostname: this.name,
      image,
      command: words.map((word) => expanded(word, variables)),
      variables,
      user: { uid: runAsUser, gid: runAsGroup, additionalGids: fsGroup === undefined ? [] : [fsGroup] },
      mounts: this.mountsOf(container, variables),
      networkNamespace: network.namespaceOf(this.name),
    });
    this.running.set(container.name, started);
    this.started.push(started);
    return started;
  }

  private mountsOf({ volumeMounts = [] }: any, variables: Variables): Mount[] {
    const ofNetwork = ['hosts', 'resolv.conf'].map((file) => ({
      source: join(this.folder, file),
      destination: `/etc/${file}`,
    }));
    const ofVolumes = volumeMounts.map(({ name, mountPath, readOnly, subPath, subPathExpr = '' }: any) => ({
      source: join(this.volumes.get(name)!, subPath ?? expanded(subPathExpr, variables)),
      destination: mountPath,
      readOnly,
    }));
    return [...ofNetwork, ...ofVolumes];
  }
}
