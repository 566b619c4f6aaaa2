/** Properties of cdk8s-plus that are spelt differently in the manifest. */
export const RENAMED: Readonly<Record<string, string>> = {
  datasetUuid: 'datasetUUID',
  diskUri: 'diskURI',
  downwardApi: 'downwardAPI',
  hostIp: 'hostIP',
  hostIpc: 'hostIPC',
  hostPid: 'hostPID',
  pdId: 'pdID',
  scaleIo: 'scaleIO',
  setHostnameAsFqdn: 'setHostnameAsFQDN',
  storagePolicyId: 'storagePolicyID',
  targetWwNs: 'targetWWNs',
  volumeId: 'volumeID',
};

/** Fields whose keys the user chooses. */
export const FREE: readonly string[] = [
  'annotations',
  'labels',
  'limits',
  'matchLabels',
  'nodeSelector',
  'options',
  'overhead',
  'requests',
  'volumeAttributes',
];

/**
 * A pod spec of cdk8s-plus as it is in the manifest: names in the API's spelling, quantities and
 * integers-or-strings as their value. cdk8s-plus has functions for it that copy every object once for each field.
 */
export function inApiSpelling(value: any, free = false): any {
  if (value === null || typeof value !== 'object') return value;
  if (Array.isArray(value)) return value.map((item) => inApiSpelling(item));
  // Quantity and IntOrString hold one value; tokens of cdk8s are resolved later.
  if (value.constructor !== Object) {
    return typeof value.value === 'string' || typeof value.value === 'number' ? value.value : value;
  }
  const result: Record<string, any> = {};
  for (const key of Object.keys(value)) {
    const item = value[key];
    if (item === undefined) continue;
    const apiKey = (!free && RENAMED[key]) || key;
    result[apiKey] = inApiSpelling(item, !free && FREE.includes(key));
  }
  return result;
}
