// The tools with which users deploy, for scenarios that need to know what a tool waits for.
import { mkdirSync, readFileSync, writeFileSync } from 'fs';
import { Merges } from './merges';
import { goBinary, goSources } from '../../harness/build/go-binary';
import { kustomizeBinary } from '../../harness/build/renderers';
import { Access } from '../../harness/control-plane/access';
import { KubernetesObject } from '../../harness/control-plane/resource-paths';
import { Run } from '../../harness/process/run';
import { HelmVersion, helmOf } from '../../workload/adopt/helm-release';
import { App, Host, LIMIT } from '../../workload/gitops/controller';
import { TOOLS } from '../../workload/gitops/tools';
import { Context } from '../runner/context';
import { ourCluster } from '../runner/our-cluster';

/** Replaces the objects of the last call, and waits for as long as the tool does. */
export type Deploy = (objects: readonly KubernetesObject[]) => Promise<void>;

export interface Deployer {
  readonly title: string;
  readonly packages?: ReadonlyMap<string, string>;
  /** Builds or downloads the tool. */
  readonly prepare?: () => void;
  start(context: Context): Promise<Deploy>;
}

/** Applies and prunes, and waits for nothing. */
export const PLAIN_APPLY: Deployer = {
  title: 'a plain apply',
  start: async (context) => {
    const merges = new Merges(context);
    return (objects) => merges.replaceWith(objects);
  },
};

export function helm(version: HelmVersion, flags: string): Deployer {
  return {
    title: `Helm ${version} with \`${flags}\``,
    prepare: () => helmOf(version),
    start: async (context) => {
      const { folder } = runUntilEnd(context);
      mkdirSync(folder.file('chart', 'templates'), { recursive: true });
      writeFileSync(folder.file('chart', 'Chart.yaml'), 'apiVersion: v2\nname: app\nversion: 1.0.0\n');
      // Helm would take the braces in a script for a template.
      writeFileSync(folder.file('chart', 'templates', 'all.yaml'), '{{ .Files.Get "manifests.yaml" }}\n');
      const install = `upgrade --install app ./chart --namespace ${context.namespace} --timeout ${LIMIT}s ${flags}`;
      return async (objects) => {
        const documents = objects.map((object) => `---\n${JSON.stringify(object)}\n`);
        writeFileSync(folder.file('chart', 'manifests.yaml'), documents.join(''));
        await context.kubectl.shell(`HOME=$PWD ${helmOf(version)} ${install}`, folder.path, 2 * LIMIT);
      };
    },
  };
}

/**
 * Argo CD or Flux. Only one scenario at a time can use each.
 *
 * @param apps the API path of the tool's Applications or Kustomizations
 * @param waits whether to wait until the app is healthy, or only until the tool has tried to apply it
 */
function controllerOf(id: string, apps: string, waits = true): Deployer {
  const tool = TOOLS.find((each) => each.id === id)!;
  const sources = () => goSources(tool.program, tool.sources);
  return {
    title: tool.column,
    packages: new Map([
      ['redis-server', 'redis-server'],
      ['git', 'git'],
    ]),
    prepare: () => [goBinary(tool.program), sources(), kustomizeBinary()],
    start: async (context) => {
      const { client, namespace } = context;
      let app: App | undefined;
      // This runs once the controller has stopped. The objects of the app go with the namespace.
      context.atEnd(async () => {
        if (app === undefined) return;
        await client.patch(`${apps}/${namespace}`, { metadata: { finalizers: null } });
        await client.delete(`${apps}/${namespace}`);
      });
      const controller = await context.onHost(() => tool.start(hostOf(context), goBinary(tool.program), sources()));
      return async (objects) => {
        if (app) await app.commit(objects);
        else app = await controller.create(namespace, objects, waits ? { variables: {} } : undefined);
        await (waits ? app.whenHealthy() : app.sync());
      };
    },
  };
}

export const ARGO_CD = controllerOf('argo-cd-3', '/apis/argoproj.io/v1alpha1/namespaces/argocd/applications');
const KUSTOMIZATIONS = '/apis/kustomize.toolkit.fluxcd.io/v1/namespaces/flux-system/kustomizations';
export const FLUX = controllerOf('flux', KUSTOMIZATIONS);
export const FLUX_WITHOUT_WAITING = controllerOf('flux', KUSTOMIZATIONS, false);

function runUntilEnd(context: Context): Run {
  const run = new Run();
  context.atEnd(() => run.stop());
  return run;
}

function hostOf(context: Context): Host {
  const { client } = context;
  const { folder, processes } = runUntilEnd(context);
  return { client, folder, processes, apply: (...args) => client.apply(...args), accessOf: accessOfAdministrator };
}

function accessOfAdministrator(): Access {
  const { clusters, users } = JSON.parse(readFileSync(ourCluster()!.kubeconfig, 'utf8'));
  const [{ cluster }] = clusters;
  const ca = Buffer.from(cluster['certificate-authority-data'], 'base64').toString();
  return { server: cluster.server, ca, token: users[0].user.token };
}
