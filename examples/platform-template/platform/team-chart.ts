import { join } from 'node:path';
import { Chart, Size, Yaml } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { ClusterContext, PlatformDefaults } from 'cdk8s-stateful';
import { Construct } from 'constructs';
import imageDigests from './digests.json';
import { Environment } from './environments';
import policy from './policy.json';

/** The synth uses the same facts about Acme's images as `check` and `diff`. */
const [{ images }] = Yaml.load(join(__dirname, '../.cdk8s-stateful.yaml'));

/** Acme requires limits on every container. A container may use four times the CPU that it requests. */
export function resources(cpuMillis: number, mebibytes: number): kplus.ContainerResources {
  const memory = Size.mebibytes(mebibytes);
  const cpu = { request: kplus.Cpu.millis(cpuMillis), limit: kplus.Cpu.millis(4 * cpuMillis) };
  return { cpu, memory: { request: memory, limit: memory } };
}

/** Everything that a team runs in one environment, with Acme's defaults. */
export class TeamChart extends Chart {
  public constructor(scope: Construct, team: string, costCenter: string, environment: Environment) {
    const labels = { 'acme.example/team': team, 'acme.example/cost-center': costCenter };
    super(scope, team, { namespace: team, labels });
    this.node.setContext(ClusterContext.KUBERNETES_VERSION, environment.kubernetesVersion);
    this.node.setContext(ClusterContext.IMAGES, images);
    PlatformDefaults.of(this).add({
      labels,
      podLabels: labels,
      registry: 'registry.acme.example/mirror',
      imageDigests,
      imagePullSecrets: ['acme-pull'],
      nodeSelector: { 'acme.example/pool': 'data' },
      priorityClassName: 'data',
      storageClassName: policy.storageClasses[0],
      helperResources: resources(250, 128),
      emptyDirSizeLimit: Size.mebibytes(256),
      readOnlyRootFilesystem: true,
    });
  }
}
