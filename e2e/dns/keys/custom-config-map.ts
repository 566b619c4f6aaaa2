import { writeFileSync } from 'fs';
import { stringify } from 'yaml';
import { platformOf } from '../../../src/dns/advice/platforms';
import { kubernetesBinary } from '../../harness/build/kubernetes-binary';
import { ADMIN, kubeconfig } from '../../harness/control-plane/access';
import { ControlPlane } from '../../harness/control-plane/control-plane';
import { execute, succeeded } from '../../harness/process/execute';
import { Shell } from '../../linter/procedures/shell';
import { patchByHand } from '../patch-by-hand';

const PATH = '/api/v1/namespaces/kube-system/configmaps/coredns-custom';

/** The ConfigMap coredns-custom of a platform, which is changed with kubectl as users change it. */
export class CustomConfigMap {
  private readonly kubeconfig: string;

  public constructor(
    private readonly plane: ControlPlane,
    private readonly platform: string,
  ) {
    this.kubeconfig = plane.folder.file('admin.kubeconfig');
    writeFileSync(this.kubeconfig, kubeconfig(plane.accessOf(ADMIN)), { mode: 0o600 });
  }

  public async keys(): Promise<Record<string, string>> {
    return (await this.plane.client.get(PATH)).data ?? {};
  }

  public async delete(): Promise<void> {
    await this.kubectl('-n kube-system delete configmap coredns-custom --ignore-not-found');
  }

  /** Runs `corefile patch`, and then the command that it prints. */
  public async patch(services: readonly string[]): Promise<void> {
    const version = this.platform === 'gardener' ? ['--gardener-version 1.145'] : [];
    const options = [`--platform ${this.platform}`, ...version, ...services.map((name) => `--for ${name}`)];
    await patchByHand(new Shell(this.plane, this.plane.folder.file('shell')), options.join(' '));
  }

  /** Applies the key that version 0.14.0 wrote for these Services, with the command that it printed. */
  public async patchAsReleased(services: readonly string[]): Promise<void> {
    const sorted = [...services].sort();
    const { port } = platformOf(this.platform)!;
    const block = `${sorted.map((name) => `${name}.svc.cluster.local:${port}`).join(' ')} {
    errors
    ready
    prometheus :9153
    kubernetes cluster.local {
        ttl 5
    }
    loadbalance
}
`;
    await this.apply(sorted[0], `${sorted[0]}.server`, block, {
      'argocd.argoproj.io/sync-options': 'ServerSideApply=true,Prune=false,Delete=false',
      'kustomize.toolkit.fluxcd.io/prune': 'disabled',
      'kustomize.toolkit.fluxcd.io/ssa': 'merge',
      'helm.sh/resource-policy': 'keep',
    });
  }

  public async apply(manager: string, key: string, text: string, annotations?: object): Promise<void> {
    const metadata = { name: 'coredns-custom', namespace: 'kube-system', annotations };
    const manifest = stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { [key]: text } });
    await this.kubectl(`apply --server-side --field-manager ${manager} -f -`, manifest);
  }

  /** The rollback of the guide. */
  public async remove(key: string): Promise<void> {
    await this.kubectl(
      `-n kube-system patch configmap coredns-custom --type json -p [{"op":"remove","path":"/data/${key}"}]`,
    );
  }

  private async kubectl(words: string, input?: string): Promise<void> {
    const program = kubernetesBinary('kubectl', this.plane.version);
    const own = [`--kubeconfig=${this.kubeconfig}`, `--cache-dir=${this.plane.folder.file('kubectl-cache')}`];
    succeeded(await execute([program, ...own, ...words.split(' ')], {}, input));
  }
}
