import { Rendered } from './rendered';
import { ConfigMapEdit } from '../advice';
import { helmValues } from '../helm-servers';
import { HelmChart, HelmValues } from '../helm-template';
import { yamlText } from '../yaml-text';

const RKE2_CONFIG = 'rke2-coredns';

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

/** The same values for RKE2. Its HelmChartConfig holds all values in one string, so no patch can add to them. */
export function rke2ValuesFile(edit: ConfigMapEdit, chart: HelmChart): Rendered {
  return {
    ...helmValuesFile(edit, chart),
    how: (path) => [
      `merge ${path} into spec.valuesContent of the HelmChartConfig kube-system/${RKE2_CONFIG}, wherever that is maintained, and keep its other values`,
      'if the cluster has no such HelmChartConfig, create it from the format helm-chart-config',
    ],
  };
}

/** Renders a HelmChartConfig, which passes values to the CoreDNS chart that RKE2 installs. */
export function helmChartConfig(edit: ConfigMapEdit, chart: HelmChart): Rendered {
  const object = {
    apiVersion: 'helm.cattle.io/v1',
    kind: 'HelmChartConfig',
    metadata: { name: RKE2_CONFIG, namespace: 'kube-system' },
    spec: { valuesContent: yamlText(values(edit, chart)) },
  };
  return {
    fileName: `${RKE2_CONFIG}.yaml`,
    text: yamlText(object),
    object,
    how: (path) => [
      `kubectl create -f ${path}`,
      'this fails if the HelmChartConfig exists; merge the two valuesContent fields then, because an apply would replace all its values',
    ],
  };
}
