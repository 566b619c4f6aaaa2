import { Context } from './context';
import { Image } from '../../harness/images/image';

/** A test with real pods, which runs in its own namespace. */
export interface Scenario {
  /** A short name of lowercase letters and dashes, which is also the name of the namespace. */
  readonly name: string;
  /** One sentence that says what the scenario asserts. */
  readonly description: string;
  /**
   * The server under which docs/measured/scenarios.md lists the scenario.
   *
   * @default - none, for a scenario with small BusyBox pods
   */
  readonly system?: string;
  /**
   * A fixed name for the namespace, for manifests that contain the name. The runner still creates and deletes it.
   *
   * @default - the name of the scenario
   */
  readonly namespace?: string;
  /**
   * Whether the namespace gets the Pod Security level `privileged`, which pods that run as root need.
   *
   * @default false - `restricted`
   */
  readonly privileged?: boolean;
  /**
   * The images to build for our own cluster, besides its base images.
   * List the Debian packages that the images need in `packages`, so that those are installed first.
   *
   * @default - none
   */
  readonly images?: () => readonly Image[];
  /**
   * The images that the scenario applies on purpose although no node has them.
   *
   * @default - none
   */
  readonly absentImages?: readonly string[];
  /**
   * Maps each image whose published version does not work for the scenario to what that version lacks.
   * A user's cluster runs the scenario only after our builds of these images have been imported.
   *
   * @default - the published images work
   */
  readonly ownImages?: ReadonlyMap<string, string>;
  /**
   * Maps each program that the images need to its Debian package.
   *
   * @default - none
   */
  readonly packages?: ReadonlyMap<string, string>;
  /**
   * Downloads other files that the scenario needs. This runs outside the cluster's network, which reaches no registry.
   *
   * @default - nothing is fetched
   */
  readonly prepare?: () => void;
  /**
   * Whether the scenario takes minutes. A slow scenario runs only with `--all`, or when it is named.
   *
   * @default false
   */
  readonly slow?: boolean;
  /**
   * Whether the scenario drains nodes or changes objects that the whole cluster shares.
   * On a user's cluster, such a scenario runs only with `--all`.
   *
   * @default false
   */
  readonly disturbs?: boolean;
  /**
   * With `core-dns`, no other scenario that changes or measures the cluster's DNS runs at the same time.
   * With `cluster`, no other scenario runs at all, because a busy machine would break this scenario's time limits.
   *
   * @default - other scenarios may run at the same time, on other nodes
   */
  readonly alone?: 'core-dns' | 'cluster';
  /**
   * Whether the scenario needs the processes or files of the nodes, and therefore runs only on our own cluster.
   *
   * @default false
   */
  readonly ours?: boolean;
  /**
   * Whether the scenario changes the Corefile. It is then skipped on clusters whose DNS kubeadm did not install.
   *
   * @default false
   */
  readonly changesDns?: boolean;
  /**
   * Whether CoreDNS caches the cluster's names for 30 seconds during the scenario. Such scenarios run after the others.
   *
   * @default false
   */
  readonly needsDnsCache?: boolean;
  /**
   * Why the dry run cannot walk the scenario. Only a run on a cluster then shows whether it still matches the library.
   *
   * @default - the dry run walks it
   */
  readonly whyNoDryRun?: string;
  /** Throws if an assertion fails. */
  run(context: Context): Promise<void>;
}
