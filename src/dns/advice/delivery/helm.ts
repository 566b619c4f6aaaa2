import { Rendered } from './rendered';
import { ConfigMapEdit } from '../advice';
import { helmValues } from '../helm-servers';
import { HelmChart, HelmValues } from '../helm-template';
import { yamlText } from '../yaml-text';

/** Converts an edit to Helm values. `advise` has already rejected any Corefile that the chart cannot express. */
function values({ text, current }: ConfigMapEdit, chart: HelmChart): HelmValues {
  const found = helmValues(text, chart);
  if ('code' in found) throw new Error(found.message);
  const zoneFiles = Object.entries(current.otherData).map(([filename, contents]) => ({ filename, contents }));
  return { ...found, ...(zoneFiles.length > 0 && { zoneFiles }) };
}

/** Values of the CoreDNS Helm chart, with the servers list in full. */
export function helmValuesFile(edit: ConfigMapEdit, chart: HelmChart): Rendered {
  const fileName = 'coredns.values.yaml';
  const found = values(edit, chart);
  return {
    fileName,
    text: yamlText(found),
    how: (path) => [
      `helm upgrade --reuse-values -f ${path} …: Helm replaces lists, so this servers list is complete${found.zoneFiles ? ', and so is zoneFiles' : ''}`,
    ],
  };
}

/** Renders a HelmChartConfig, which passes values to the CoreDNS chart that RKE2 installs. */
export function helmChartConfig(edit: ConfigMapEdit, chart: HelmChart): Rendered {
  const fileName = 'rke2-coredns.yaml';
  const object = {
    apiVersion: 'helm.cattle.io/v1',
    kind: 'HelmChartConfig',
    metadata: { name: 'rke2-coredns', namespace: 'kube-system' },
    spec: { valuesContent: yamlText(values(edit, chart)) },
  };
  return {
    fileName,
    text: yamlText(object),
    object,
    how: (path) => [
      `kubectl apply -f ${path}, or put it in the manifests directory of a server node; if that HelmChartConfig already exists, merge the two valuesContent fields`,
    ],
  };
}
