import { Access, ADMIN, CONTROLLER_MANAGER, kubelet, SCHEDULER, Tokens, User } from './access';
import { ApiClient, WriteOptions } from './api-client';
import { KubernetesObject } from './resource-paths';
import { startApiServer, startControllers, StartedServer, startEtcd } from './start-programs';
import { goBinary } from '../build/go-binary';
import { kubernetesBinary } from '../build/kubernetes-binary';
import { ETCD, KubernetesVersion } from '../build/programs';
import { PrivateFolder } from '../process/private-folder';
import { Processes, RunningProcess } from '../process/processes';
import { Run } from '../process/run';

export interface ControlPlaneOptions {
  readonly version: KubernetesVersion;
  /**
   * Nodes whose kubelet gets a token.
   *
   * @default - one, `node-0`
   */
  readonly nodes?: readonly string[];
  /**
   * Additional flags for kube-apiserver.
   *
   * @default - none
   */
  readonly serverFlags?: readonly string[];
  /**
   * Additional flags for kube-controller-manager.
   *
   * @default - none
   */
  readonly managerFlags?: readonly string[];
  /**
   * Additional users that get a token.
   *
   * @default - none
   */
  readonly users?: readonly User[];
  /**
   * Whether real nodes and pods connect to the API server. If so, `API_SERVER` must be an address of this machine.
   *
   * @default false
   */
  readonly forNodes?: boolean;
}

/**
 * Runs etcd, kube-apiserver and kube-controller-manager as local processes on 127.0.0.1, with their own folder,
 * certificates and tokens. Admission, RBAC and the controllers are real, but there is no node.
 */
export class ControlPlane {
  /** Starts the components and waits until pods can be created. Stops them all on failure. */
  public static async start({
    version,
    nodes = ['node-0'],
    serverFlags = [],
    managerFlags = [],
    users = [],
    forNodes = false,
  }: ControlPlaneOptions): Promise<ControlPlane> {
    const etcdProgram = goBinary(ETCD);
    const serverProgram = kubernetesBinary('kube-apiserver', version);
    const managerProgram = kubernetesBinary('kube-controller-manager', version);
    const run = new Run();
    const { folder, processes } = run;
    try {
      const tokens = new Tokens([ADMIN, CONTROLLER_MANAGER, SCHEDULER, ...nodes.map(kubelet), ...users]);
      const etcd = await startEtcd(etcdProgram, folder, processes);
      const server = await startApiServer(serverProgram, etcd, tokens, folder, processes, forNodes, serverFlags);
      const plane = new ControlPlane(version, run, server, tokens);
      plane.manager = await startControllers(
        managerProgram,
        plane.accessOf(CONTROLLER_MANAGER),
        plane.client,
        folder,
        processes,
        managerFlags,
      );
      return plane;
    } catch (error) {
      const logs = folder.keepLogs();
      await run.stop();
      throw new Error(`${(error as Error).message}\nall logs: ${logs}`);
    }
  }

  /** The client of the administrator. */
  public readonly client: ApiClient;
  private readonly clients = new Map<string, ApiClient>();
  private manager?: RunningProcess;

  private constructor(
    public readonly version: KubernetesVersion,
    private readonly run: Run,
    private readonly server: StartedServer,
    private readonly tokens: Tokens,
  ) {
    this.client = this.clientOf(ADMIN);
  }

  /** Where this run keeps its files. */
  public get folder(): PrivateFolder {
    return this.run.folder;
  }

  /** The control plane's processes. Any process added here is stopped along with them. */
  public get processes(): Processes {
    return this.run.processes;
  }

  /** The kube-controller-manager process. */
  public get controllers(): RunningProcess {
    return this.manager!;
  }

  /** `gitVersion` of the API server. */
  public get gitVersion(): string {
    return this.server.gitVersion;
  }

  /** The API server's address and the credentials of a user. */
  public accessOf(user: User): Access {
    return this.accessWith(this.tokens.of(user));
  }

  /** The API server's address with any bearer token, such as that of a ServiceAccount. */
  public accessWith(token: string): Access {
    return { server: this.server.url, ca: this.server.ca, token };
  }

  public clientOf(user: User): ApiClient {
    const client = this.clients.get(user.name) ?? new ApiClient(this.accessOf(user));
    this.clients.set(user.name, client);
    return client;
  }

  /** Server-side apply as the administrator. */
  public apply(objects: readonly KubernetesObject[], options?: WriteOptions): Promise<KubernetesObject[]> {
    return this.client.apply(objects, options);
  }

  /** Ends every program and removes every file. */
  public async stop(): Promise<void> {
    for (const client of this.clients.values()) client.close();
    await this.run.stop();
  }
}
