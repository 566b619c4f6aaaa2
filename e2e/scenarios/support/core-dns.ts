import { stringify } from 'yaml';
import { CoreDnsPatch, CoreDnsPatchProps, CurrentCorefile, DnsPlatform } from '../../../src';
import { ApiClient } from '../../harness/control-plane/api-client';
import { isGone } from '../../harness/control-plane/api-error';
import { KubernetesObject } from '../../harness/control-plane/resource-paths';
import { Context, Rendered } from '../runner/context';

const CONFIG_MAP = '/api/v1/namespaces/kube-system/configmaps/coredns';
const DEPLOYMENT = '/apis/apps/v1/namespaces/kube-system/deployments/coredns';
const PODS = '/api/v1/namespaces/kube-system/pods?labelSelector=k8s-app%3Dkube-dns';
/**
 * Seconds until CoreDNS has a new Corefile. By default, the kubelet takes over a minute to refresh the volume, and the
 * plugin `reload` takes up to 45 s more.
 */
const RELOAD = 200;
const EXAMPLE_DNS = {
  image: 'coredns:v1.15.0',
  data: { Corefile: '.:53 {\n    kubernetes cluster.local {\n       ttl 30\n    }\n    cache 30\n    reload\n}\n' },
};

/** The version in the tag of a CoreDNS image, or undefined if the tag is not in kubeadm's format. */
export function coreDnsVersionIn(image: string): string | undefined {
  return /:v(\d+\.\d+\.\d+)(@\S+)?$/.exec(image)?.[1];
}

/** Reads the cluster's Corefile and its version of CoreDNS, which decides what the patch may contain. */
export async function dnsOf(context: Context): Promise<Pick<CoreDnsPatchProps, 'platform' | 'current'>> {
  const { image, data } = await context.forManifests(EXAMPLE_DNS, async () => ({
    image: (await context.client.get(DEPLOYMENT)).spec.template.spec.containers[0].image,
    data: (await context.client.get(CONFIG_MAP)).data,
  }));
  const metadata = { name: 'coredns', namespace: 'kube-system' };
  const coreDnsVersion = coreDnsVersionIn(image);
  if (coreDnsVersion === undefined) throw new Error(`the image ${image} does not say which CoreDNS it is`);
  return {
    platform: DnsPlatform.kubeadm({ coreDnsVersion }),
    current: CurrentCorefile.fromConfigMap(stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata, data })),
  };
}

/** Renders the CoreDNS patch for one headless Service of the scenario. */
export async function dnsPatchFor(context: Context, service: string): Promise<Rendered<CoreDnsPatch>> {
  const dns = await dnsOf(context);
  return context.synth(
    (chart) =>
      new CoreDnsPatch(chart, 'coredns', {
        ...dns,
        ownsConfiguration: true,
        services: [`${service}.${context.namespace}`],
      }),
  );
}

/** Applies a patched ConfigMap until the scenario ends, and waits until every CoreDNS pod has loaded it. */
export async function patchCoreDns(context: Context, { objects }: Pick<Rendered<unknown>, 'objects'>): Promise<void> {
  await change(context, 'the patch', () => context.apply({ objects }));
}

/** Converts a Corefile to the form that kubeadm wrote up to 1.31, which caches the cluster's names. */
export function olderCorefile(corefile: string): string {
  return corefile.replace(/^(\s*cache 30) \{(\s*disable (success|denial) cluster\.local)+\s*\}$/m, '$1');
}

/**
 * Whether the Corefile disables the cache for the cluster's names. If so, a scenario that installs the older Corefile
 * changes the answers for all pods, and not only for its own Service.
 */
export async function keepsNothing(client: ApiClient): Promise<boolean> {
  const {
    data: { Corefile },
  } = await client.get(CONFIG_MAP);
  return olderCorefile(Corefile) !== Corefile;
}

/** The reason why scenarios cannot patch this cluster's DNS, or undefined if they can. */
export async function whyNoDnsChange(client: ApiClient): Promise<string | undefined> {
  const [map, deployment] = await Promise.all(
    [CONFIG_MAP, DEPLOYMENT].map((path) =>
      client.get(path).catch((error) => {
        if (isGone(error)) return undefined;
        throw error;
      }),
    ),
  );
  if (map?.data?.Corefile === undefined) {
    return "the cluster's DNS is not kubeadm's: there is no ConfigMap coredns with a Corefile in kube-system";
  }
  if (!deployment) return "the cluster's DNS is not kubeadm's: there is no Deployment coredns in kube-system";
  const { image } = deployment.spec.template.spec.containers[0];
  return coreDnsVersionIn(image) === undefined
    ? `the cluster's DNS is not kubeadm's: the image ${image} does not say which CoreDNS it is`
    : undefined;
}

/**
 * Makes CoreDNS cache the cluster's names until the scenario ends, as kubeadm configured it up to 1.31.
 * From 1.32 on, kubeadm disables that cache.
 */
export async function keepAnswers(context: Context): Promise<void> {
  const {
    data: { Corefile },
  } = await context.client.get(CONFIG_MAP);
  const older = olderCorefile(Corefile);
  if (older === Corefile) return;
  await change(context, 'the Corefile of kubeadm up to 1.31', () =>
    context.client.patch(CONFIG_MAP, { data: { Corefile: older } }),
  );
}

/** The scenarios that have already registered a step to restore the original Corefile. */
const changed = new WeakSet<Context>();

async function change(context: Context, what: string, step: () => Promise<unknown>): Promise<void> {
  const { data } = await context.client.get(CONFIG_MAP);
  const before = await reloads(context);
  if (!changed.has(context)) context.atEnd(() => takeBack(context, data));
  changed.add(context);
  await step();
  await context.until(`every CoreDNS to read ${what}`, RELOAD, () => allReloaded(context, before));
  context.step(`every CoreDNS has read ${what}`);
}

async function takeBack(context: Context, data: object): Promise<void> {
  const before = await reloads(context);
  await context.client.patch(CONFIG_MAP, { data });
  // The next scenario may measure the original Corefile, so CoreDNS must have loaded it again.
  await context.until('every CoreDNS to read its own text again', RELOAD, () => allReloaded(context, before));
}

async function allReloaded(context: Context, before: readonly number[]): Promise<boolean> {
  const now = await reloads(context);
  return now.length > 0 && now.every((count, at) => count > (before[at] ?? 0));
}

/** How often each CoreDNS has read a changed Corefile. */
async function reloads({ client }: Context): Promise<number[]> {
  const { items } = await client.get(PODS);
  return Promise.all(
    items.map(
      async ({ metadata: { name } }: KubernetesObject) =>
        (await client.get<string>(`/api/v1/namespaces/kube-system/pods/${name}/log`)).match(/Reloading complete/g)
          ?.length ?? 0,
    ),
  );
}
