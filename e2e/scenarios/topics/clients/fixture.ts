import { Chart, Cron, Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Credentials, StatefulServer, Tls } from '../../../../src';
import { KubernetesObject } from '../../../harness/control-plane/resource-paths';
import { PrivateFolder } from '../../../harness/process/private-folder';
import { Context } from '../../runner/context';
import { Authority } from '../../servers/faults/authority';
import { filledIn, pageBlock } from '../../servers/faults/page-commands';
import { PATIENCE } from '../../servers/faults/test-bed';
import { RESTRICTED } from '../../support/client-pod';
import { Pod, podOf } from '../../support/pod';
import { createSecret } from '../../support/secrets';

/** Contains every special character that needs no escaping in a URL. */
export const URL_PASSWORD = "aZ9-._~=!*'()";
export const secret = (name: string) => ({ credentials: Credentials.fromSecretName(`${name}-password`) });

/** One member with TLS, whose CronJob runs each minute. */
export const SERVER_PROPS = {
  replicas: 1,
  storage: Size.gibibytes(1),
  tls: Tls.fromSecretName('db-tls'),
  databaseJobs: { schedule: Cron.everyMinute() },
  ...secret('db'),
};

/** A Deployment whose pod waits for commands. */
export function client(chart: Chart, name: string, image: string, own: Record<string, string> = {}): kplus.Deployment {
  const variables = Object.entries(own).map(([key, value]) => [key, kplus.EnvValue.fromValue(value)]);
  const container: kplus.ContainerProps = {
    image,
    imagePullPolicy: kplus.ImagePullPolicy.IF_NOT_PRESENT,
    command: ['sleep', '86400'],
    envVariables: Object.fromEntries(variables),
    resources: {},
    securityContext: {
      user: 1000,
      capabilities: { drop: [kplus.Capability.ALL] },
      seccompProfile: { type: kplus.SeccompProfileType.RUNTIME_DEFAULT },
    },
  };
  return new kplus.Deployment(chart, name, {
    metadata: { name },
    podMetadata: { labels: { app: name } },
    replicas: 1,
    terminationGracePeriod: Duration.seconds(1),
    containers: [container],
  });
}

/** The same client as a `KubeDeployment`, which converts its JSON after the patches, like every class from `cdk8s import`. */
export function kubeClient(chart: Chart, name: string, image: string): kplus.k8s.KubeDeployment {
  const labels = { app: name };
  const container = { name, image, command: ['sleep', '86400'], securityContext: RESTRICTED.container };
  const pod = { containers: [container], securityContext: RESTRICTED.pod, terminationGracePeriodSeconds: 1 };
  return new kplus.k8s.KubeDeployment(chart, name, {
    metadata: { name },
    spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: pod } },
  });
}

/** A server called `db` with its clients. Nothing is pruned, as with a plain `kubectl apply`. */
export class ClientFixture {
  public readonly folder = new PrivateFolder();
  private job?: string;
  private hasCertificate = false;

  public constructor(private readonly context: Context) {
    context.atEnd(async () => this.folder.remove());
  }

  public async apply(declare: (chart: Chart) => StatefulServer): Promise<void> {
    const rendered = this.context.synth(declare);
    if (!this.hasCertificate) {
      await createSecret(
        this.context,
        'db-tls',
        this.context.onHost(() => new Authority(this.folder)).issue(rendered.declared.tlsNames()),
      );
      this.hasCertificate = true;
    }
    await this.context.apply(rendered);
    this.job = rendered.objects.find(({ kind }) => kind === 'Job')?.metadata.name;
  }

  public async whenJobComplete(): Promise<void> {
    const path = this.context.path(`batch/v1/jobs/${this.job}`);
    await this.until(`${this.job} to complete`, async () => (await this.context.client.get(path)).status.succeeded);
  }

  public jobLog(): Promise<string> {
    return this.kubectl('logs', `job/${this.job}`);
  }

  public async podOfClient(name: string): Promise<KubernetesObject | undefined> {
    const { items } = await this.context.client.get(`${this.context.path('pods')}?labelSelector=app%3D${name}`);
    return items.find((pod: KubernetesObject) => !podOf(pod).ending);
  }

  /** Runs a shell command in a client pod, and returns its standard output and error, even if the command fails. */
  public async inClient(name: string, line: string): Promise<string> {
    const { metadata } = await this.until(`the client ${name} to run`, async () => {
      const pod = await this.podOfClient(name);
      return pod && podOf(pod).ready && pod;
    });
    return (await this.context.exec(metadata.name, ['sh', '-c', `{ ${line}; } 2>&1 || true`], 60)).trim();
  }

  /** Repeats a shell command in a client pod until the command prints `expected`. */
  public async whenPrints(name: string, line: string, expected: string): Promise<void> {
    await this.until(`${name} to print ${expected}`, async () => {
      const output = await this.inClient(name, line);
      if (output !== expected) throw new Error(output);
      return true;
    });
  }

  public async member(ordinal = 0): Promise<Pick<Pod, 'uid' | 'restarts'>> {
    const { uid, restarts } = podOf(await this.context.client.get(this.context.path(`pods/db-${ordinal}`)));
    return { uid, restarts };
  }

  public async loseDisk(): Promise<void> {
    await this.kubectl('delete', 'pvc', 'data-db-0', '--wait=false');
    await this.kubectl('delete', 'pod', 'db-0');
  }

  /** @param page a path from docs/guides */
  public runPage(page: string, block: string, values: Record<string, string> = {}): Promise<string> {
    const commands = filledIn(pageBlock(`../guides/${page}`, block), this.context.namespace, values);
    return this.context.kubectl.shell(commands, this.folder.path, PATIENCE);
  }

  public kubectl(...args: string[]): Promise<string> {
    return this.context.kubectl.run([`--namespace=${this.context.namespace}`, ...args], PATIENCE);
  }

  public until<T>(what: string, probe: () => Promise<T | undefined | false>): Promise<T> {
    return this.context.until(what, 2 * PATIENCE, probe, 3000);
  }
}
