// The objects that configure a cluster's DNS, each as a platform team has written it.
import { readFileSync } from 'fs';
import { resolve } from 'path';
import { ApiObject, Chart } from 'cdk8s';
import type { CoreDnsPatchProps } from '../../../../src';
import { DEFAULTS } from '../../../../test/dns/advice/situations';
import { isGone } from '../../../harness/control-plane/api-error';
import type { ControlPlane } from '../../../harness/control-plane/control-plane';
import type { KubernetesObject } from '../../../harness/control-plane/resource-paths';
import type { Library } from '../../../package/release/released-sources';
import type { Program } from '../safeguards/pipeline';
import { define, schemaless } from '../set-up';

export interface DnsObject {
  /** As kubectl and the manual write it. */
  readonly name: string;
  readonly path: string;
  readonly theirs: KubernetesObject;
  /** The options of `corefile patch`. */
  readonly options: string;
  readonly props: (library: Library) => CoreDnsPatchProps;
  readonly hasTheirs: (live: KubernetesObject) => boolean;
  readonly hasOurs: (live: KubernetesObject) => boolean;
}

export const TEAM_NAME = 'db.corp.example';
const TEAM_ZONE = `corp.example:53 {\n    hosts {\n        192.0.2.7 ${TEAM_NAME}\n    }\n}\n`;
const KUBEADM = readFileSync(resolve(__dirname, '../../../../examples/coredns-negative-cache/corefile.before'), 'utf8');
/** The input files of `options`. */
export const INPUTS = { Corefile: KUBEADM + TEAM_ZONE, rke2: DEFAULTS.rke2! };

function configMap(name: string, data: object): KubernetesObject {
  return { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, namespace: 'kube-system' }, data };
}

export const COREDNS: DnsObject = {
  name: 'configmap/coredns',
  path: '/api/v1/namespaces/kube-system/configmaps/coredns',
  theirs: configMap('coredns', { 'Corefile': INPUTS.Corefile, 'corp.db': 'of the team' }),
  options: '--platform kubeadm --kubernetes-version 1.31 --for db.prod Corefile',
  props: ({ CurrentCorefile, DnsPlatform }) => ({
    platform: DnsPlatform.kubeadm({ kubernetesVersion: '1.31' }),
    current: CurrentCorefile.fromText(INPUTS.Corefile),
  }),
  hasTheirs: ({ data }) => data.Corefile.includes(TEAM_NAME) && data['corp.db'] === 'of the team',
  hasOurs: ({ data }) => data.Corefile.includes('disable denial'),
};

export const CUSTOM: DnsObject = {
  name: 'configmap/coredns-custom',
  path: '/api/v1/namespaces/kube-system/configmaps/coredns-custom',
  theirs: configMap('coredns-custom', { 'corp.server': TEAM_ZONE }),
  options: '--platform aks --for db.prod',
  props: ({ DnsPlatform }) => ({ platform: DnsPlatform.aks() }),
  hasTheirs: ({ data }) => data['corp.server'] === TEAM_ZONE,
  hasOurs: ({ data }) => 'cdk8s-stateful.server' in data,
};

export const OPERATOR: DnsObject = {
  name: 'dns.operator.openshift.io/default',
  path: '/apis/operator.openshift.io/v1/dnses/default',
  theirs: {
    apiVersion: 'operator.openshift.io/v1',
    kind: 'DNS',
    metadata: { name: 'default' },
    spec: { servers: [{ name: 'corp', zones: ['corp.example'] }], cache: { positiveTTL: '10s' } },
  },
  options: '--platform openshift --for db.prod',
  props: ({ DnsPlatform }) => ({ platform: DnsPlatform.openShift() }),
  hasTheirs: ({ spec }) => spec.servers?.[0].name === 'corp' && spec.cache?.positiveTTL === '10s',
  hasOurs: ({ spec }) => spec.cache?.negativeTTL === '1s',
};

export const CHART_CONFIG: DnsObject = {
  name: 'helmchartconfig/rke2-coredns',
  path: '/apis/helm.cattle.io/v1/namespaces/kube-system/helmchartconfigs/rke2-coredns',
  theirs: {
    apiVersion: 'helm.cattle.io/v1',
    kind: 'HelmChartConfig',
    metadata: { name: 'rke2-coredns', namespace: 'kube-system' },
    spec: { valuesContent: 'replicaCount: 3\n' },
  },
  options: '--platform rke2 --coredns-version 1.11.3 --for db.prod --format helm-chart-config rke2',
  props: ({ CurrentCorefile, DnsPlatform }) => ({
    platform: DnsPlatform.rke2({ coreDnsVersion: '1.11.3' }),
    current: CurrentCorefile.fromText(INPUTS.rke2),
  }),
  hasTheirs: ({ spec }) => spec.valuesContent.includes('replicaCount: 3'),
  hasOurs: ({ spec }) => spec.valuesContent.includes('disable denial'),
};

export const DNS_OBJECTS: readonly DnsObject[] = [COREDNS, CUSTOM, OPERATOR, CHART_CONFIG];

/** Defines the kinds of OpenShift and RKE2. Their controllers do not run. */
export async function defineDnsKinds(plane: ControlPlane): Promise<void> {
  const operator = schemaless('operator.openshift.io', 'DNS', 'dnses');
  await define(plane, 'operator.openshift.io/v1', [{ ...operator, spec: { ...operator.spec, scope: 'Cluster' } }]);
  await define(plane, 'helm.cattle.io/v1', [schemaless('helm.cattle.io', 'HelmChartConfig', 'helmchartconfigs')]);
}

export async function removeFromCluster({ client }: ControlPlane, { path }: DnsObject): Promise<void> {
  await client.delete(path).catch((error) => {
    if (!isGone(error)) throw error;
  });
}

/**
 * An app with a patch, and with a ConfigMap of this name that stays. Argo CD does not prune an app down to nothing, and
 * kubectl prunes only in the namespaces of its manifests.
 *
 * @param files the directory for the patch, if the app does not own the object
 */
export function appWithPatch(library: Library, name: string, { props }: DnsObject, files?: string): Program {
  return (app) => {
    const chart = new Chart(app, 'shop', { namespace: 'kube-system', labels: { app: name } });
    new ApiObject(chart, 'settings', { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } });
    const stated = { ...props(library), services: ['db.prod'], ownsConfiguration: files === undefined };
    const patch = new library.CoreDnsPatch(chart, 'coredns', stated);
    if (files !== undefined) patch.writeFiles(files);
  };
}

/** A name for a namespace or an app. */
export function caseName(prefix: string, { theirs }: DnsObject): string {
  return `${prefix}-${theirs.metadata.name}`;
}
