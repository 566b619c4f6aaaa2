/** The field managers of Helm and of Flux's HelmReleases. */
const IS_HELM = 'eq $m.manager "helm" "helm-controller"';

/**
 * A shell loop that ends Helm's ownership of the fields of the objects in `dist/`. It empties Helm's entries, which the API
 * server then drops, because removing one would shift the index of the next.
 */
export function commandsToEndOwnership(namespace: string): string[] {
  const kubectl = `kubectl -n ${namespace}`;
  return [
    `for object in $(${kubectl} get -f dist/ -o name); do`,
    `  ${kubectl} patch "$object" --type json -p "$(${kubectl} get "$object" -o go-template='[`,
    `    {{range $i, $m := .metadata.managedFields}}{{if ${IS_HELM}}}`,
    `      {"op": "test", "path": "/metadata/managedFields/{{$i}}/manager", "value": "{{$m.manager}}"},`,
    `      {"op": "replace", "path": "/metadata/managedFields/{{$i}}/fieldsV1", "value": {}},`,
    `    {{end}}{{end}}]')"`,
    'done',
  ];
}
