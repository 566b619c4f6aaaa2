import { Rendered } from './rendered';
import { ConfigMapEdit } from '../advice';

/** The JSON patch operations. `test` makes the patch fail if the Corefile has changed since it was fetched. */
export function operations({ current, text }: ConfigMapEdit): object[] {
  const path = '/data/Corefile';
  return [
    { op: 'test', path, value: current.corefile },
    { op: 'replace', path, value: text },
  ];
}

export function jsonPatch(edit: ConfigMapEdit): Rendered {
  const fileName = `${edit.name}.patch.json`;
  return {
    fileName,
    text: `${JSON.stringify(operations(edit), undefined, 2)}\n`,
    how: (path) => [
      `kubectl -n ${edit.namespace} patch configmap ${edit.name} --type json --patch-file ${path}`,
      'the patch fails without changing anything if the Corefile in the cluster has changed since you fetched it: in that case, fetch it and render again',
    ],
  };
}
