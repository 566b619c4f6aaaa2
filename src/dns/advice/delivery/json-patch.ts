import { ObjectPatch, Rendered } from './rendered';
import { ConfigMapEdit } from '../advice';

/** `test` makes the patch fail if the Corefile has changed since it was fetched. */
function patchText({ current, text }: ConfigMapEdit): string {
  const path = '/data/Corefile';
  const operations = [
    { op: 'test', path, value: current.corefile },
    { op: 'replace', path, value: text },
  ];
  return `${JSON.stringify(operations, undefined, 2)}\n`;
}

export function corefileInComponent(edit: ConfigMapEdit): ObjectPatch {
  return { target: { version: 'v1', kind: 'ConfigMap', name: edit.name }, patch: patchText(edit), testsCorefile: true };
}

export function jsonPatch(edit: ConfigMapEdit): Rendered {
  const fileName = `${edit.name}.patch.json`;
  return {
    fileName,
    text: patchText(edit),
    how: (path) => [
      `kubectl -n ${edit.namespace} patch configmap ${edit.name} --type json --patch-file ${path}`,
      'the patch fails without changing anything if the Corefile in the cluster has changed since you fetched it: in that case, fetch it and render again',
      'if a repository or a Helm chart holds this ConfigMap, its next deployment undoes the patch or fails with a conflict, so make the change there',
    ],
  };
}
