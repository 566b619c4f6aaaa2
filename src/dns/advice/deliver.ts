import { Advice, ConfigMapEdit } from './advice';
import { configMap } from './delivery/config-map';
import {
  corednsCustom,
  corednsCustomInComponent,
  corednsCustomPatch,
  serverBlockText,
} from './delivery/coredns-custom';
import { corefile, corefileToLookAt } from './delivery/corefile';
import { dnsOperator, dnsOperatorInComponent, dnsOperatorPatch } from './delivery/dns-operator';
import { eksConfigurationValues } from './delivery/eks';
import { helmChartConfig, helmValuesFile, rke2ValuesFile } from './delivery/helm';
import { corefileInComponent, jsonPatch } from './delivery/json-patch';
import { k0s } from './delivery/k0s';
import { kops } from './delivery/kops';
import { kubespray } from './delivery/kubespray';
import { kustomize } from './delivery/kustomize';
import { KubernetesObject, Rendered } from './delivery/rendered';
import { strategicMerge } from './delivery/strategic-merge';
import { chartOf } from './helm-servers';
import { kubernetesDomains } from './kubernetes-domain';
import { Delivery } from './platform';
import { parse } from '../../model/corefile/parse';
import { OUTLIVES_APP } from '../../model/identity/labels';

/** An output format for the DNS change. */
export type Format =
  | 'configmap'
  | 'json-patch'
  | 'merge-patch'
  | 'kustomize'
  | 'strategic-merge'
  | 'corefile'
  | 'coredns-custom'
  | 'server-block'
  | 'eks-configuration-values'
  | 'helm-chart-config'
  | 'helm-values'
  | 'kops'
  | 'k0s'
  | 'kubespray'
  | 'dns-operator';

/** The output formats of each delivery method, with the default first. No default is a whole object. */
const FORMATS: Readonly<Record<Delivery, readonly Format[]>> = {
  'config-map': ['json-patch', 'kustomize', 'configmap', 'strategic-merge', 'corefile'],
  'own-server-block': ['merge-patch', 'kustomize', 'coredns-custom', 'server-block'],
  'eks-add-on': ['eks-configuration-values', 'corefile'],
  'helm-chart-config': ['helm-values', 'helm-chart-config', 'corefile'],
  'helm-values': ['helm-values', 'corefile'],
  'kops-cluster': ['kops', 'corefile'],
  'k0s-config': ['k0s', 'corefile'],
  'kubespray-variable': ['kubespray', 'corefile'],
  'dns-operator': ['merge-patch', 'kustomize', 'dns-operator'],
  'no-corefile': ['configmap'],
  'no-setting': [],
};

/** Every format, in display order. */
export const ALL_FORMATS: readonly Format[] = [...new Set(Object.values(FORMATS).flat())];

export function formatsOf(delivery: Delivery): readonly Format[] {
  return FORMATS[delivery];
}

/** The formats that are a whole Kubernetes object. */
const WHOLE_OBJECTS: ReadonlySet<Format> = new Set([
  'configmap',
  'coredns-custom',
  'helm-chart-config',
  'dns-operator',
]);

/** The formats that render each changed ConfigMap as one file. */
const EDITS: Readonly<Partial<Record<Format, (edit: ConfigMapEdit) => Rendered>>> = {
  'configmap': configMap,
  'json-patch': jsonPatch,
  'strategic-merge': strategicMerge,
  'corefile': corefile,
};

/** The file for CoreDNS itself. */
function main(advice: Advice, format: Format): Rendered | undefined {
  const { edit, serverBlock, negativeTtl, platform } = advice;
  if (serverBlock) {
    if (format === 'server-block') return serverBlockText(serverBlock);
    return (format === 'merge-patch' ? corednsCustomPatch : corednsCustom)(serverBlock, platform.namespace);
  }
  if (negativeTtl !== undefined) return (format === 'merge-patch' ? dnsOperatorPatch : dnsOperator)(negativeTtl);
  return edit && ofCorefile(advice, edit, format);
}

function ofCorefile({ platform, zones }: Advice, edit: ConfigMapEdit, format: Format): Rendered {
  const { delivery, apply } = platform;
  if (format === 'k0s') return k0s(edit);
  if (format === 'kubespray') return kubespray(edit, zones[0]);
  if (format === 'eks-configuration-values') return eksConfigurationValues(edit);
  const chart = chartOf(delivery, kubernetesDomains(parse(edit.text)));
  if (format === 'helm-chart-config') return helmChartConfig(edit, chart);
  if (format === 'helm-values') return (delivery === 'helm-values' ? helmValuesFile : rke2ValuesFile)(edit, chart);
  if (format === 'corefile' && delivery !== 'config-map') return corefileToLookAt(edit, formatsOf(delivery)[0]);
  const rendered = EDITS[format]!(edit);
  return apply === undefined ? rendered : { ...rendered, how: (path) => [...rendered.how(path), apply] };
}

/** The file for NodeLocal DNSCache, which is a whole ConfigMap only if a whole object was asked for. */
function front({ nodeLocalEdit }: Advice, format: Format): Rendered | undefined {
  const render = WHOLE_OBJECTS.has(format) ? configMap : (EDITS[format] ?? jsonPatch);
  return nodeLocalEdit && render(nodeLocalEdit);
}

/** A component for the objects that can be in a kustomization. */
function component({ edit, nodeLocalEdit, serverBlock, negativeTtl, platform }: Advice): Rendered | undefined {
  const patches = [
    ...(edit && platform.delivery === 'config-map' ? [corefileInComponent(edit)] : []),
    ...(serverBlock ? [corednsCustomInComponent(serverBlock)] : []),
    ...(negativeTtl === undefined ? [] : [dnsOperatorInComponent(negativeTtl)]),
    ...(nodeLocalEdit && platform.delivery !== 'kops-cluster' ? [corefileInComponent(nodeLocalEdit)] : []),
  ];
  return patches.length > 0 ? kustomize(patches) : undefined;
}

/** Renders the change in one of its platform's formats. Returns no files if nothing changes. */
export function deliver(advice: Advice, format: Format): readonly Rendered[] {
  const { edit, nodeLocalEdit, platform } = advice;
  if (!formatsOf(platform.delivery).includes(format)) {
    throw new RangeError(
      `${platform.title} does not support the format ${format}: it supports ${formatsOf(platform.delivery).join(', ') || 'nothing'}`,
    );
  }
  if (format === 'kustomize') return present([component(advice)]);
  if (format === 'kops') return edit || nodeLocalEdit ? [kops(edit, nodeLocalEdit)] : [];
  return present([main(advice, format), front(advice, format)]);
}

/** Renders the change in all of its platform's formats, without duplicate file names. */
export function deliverAll(advice: Advice): readonly Rendered[] {
  const files = formatsOf(advice.platform.delivery).flatMap((format) => deliver(advice, format));
  const all = [...files, ...present([wholeNodeCache(advice)])];
  return [...new Map(all.map((file) => [file.fileName, file])).values()];
}

/** Renders only the change, for someone else who owns the configuration: the default format, and a component. */
export function deliverToOwner(advice: Advice): readonly Rendered[] {
  const { delivery } = advice.platform;
  // RKE2 has no HelmChartConfig until someone creates it.
  const firstConfig = delivery === 'helm-chart-config' ? main(advice, delivery) : undefined;
  return [...deliver(advice, formatsOf(delivery)[0]), ...present([firstConfig, component(advice)])];
}

/** The Kubernetes objects of a change, for CoreDNS and for NodeLocal DNSCache. */
export interface WholeObjects {
  readonly main?: KubernetesObject;
  readonly front?: KubernetesObject;
}

/** Renders the objects for the manifests of an app that owns them. */
export function wholeObjects(advice: Advice): WholeObjects {
  const format = formatsOf(advice.platform.delivery).find((each) => WHOLE_OBJECTS.has(each));
  const object = format && main(advice, format)?.object;
  return {
    main: object && format === 'helm-chart-config' ? outlivingApp(object) : object,
    front: wholeNodeCache(advice)?.object,
  };
}

/** If the HelmChartConfig were pruned, RKE2 would return to its default Corefile. */
function outlivingApp(object: KubernetesObject): KubernetesObject {
  return { ...object, metadata: { ...object.metadata, annotations: OUTLIVES_APP } };
}

/** kOps takes the Corefile of the node cache in its cluster spec. */
function wholeNodeCache(advice: Advice): Rendered | undefined {
  return advice.platform.delivery === 'kops-cluster' ? undefined : front(advice, 'configmap');
}

function present(files: ReadonlyArray<Rendered | undefined>): Rendered[] {
  return files.filter((each) => each !== undefined);
}
