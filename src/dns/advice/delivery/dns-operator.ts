// Sets `negativeTTL`, from which OpenShift's DNS operator renders the `denial` option in every server block.
import { kept } from './gitops';
import { MERGE_OPTIONS, mergePatchText } from './merge-patch';
import { forOwnerOnly, ObjectPatch, Rendered } from './rendered';
import { yamlText } from '../yaml-text';

const GROUP = 'operator.openshift.io';
const TYPE = { apiVersion: `${GROUP}/v1`, kind: 'DNS' };
const NAME = 'default';

function specWith(seconds: number): object {
  return { cache: { negativeTTL: `${seconds}s` } };
}

export function dnsOperator(seconds: number): Rendered {
  const object = { ...TYPE, metadata: { name: NAME, annotations: kept() }, spec: specWith(seconds) };
  return {
    fileName: 'dns-operator.yaml',
    text: yamlText(object),
    object,
    how: (path) => [forOwnerOnly('object of the DNS operator', path)],
  };
}

export function dnsOperatorPatch(seconds: number): Rendered {
  return {
    fileName: 'dns-operator.patch.json',
    text: mergePatchText({ spec: specWith(seconds) }),
    how: (path) => [`kubectl patch dns.${GROUP} ${NAME} ${MERGE_OPTIONS} ${path}`, 'this sets only that field'],
  };
}

export function dnsOperatorInComponent(seconds: number): ObjectPatch {
  return {
    target: { group: GROUP, version: 'v1', kind: TYPE.kind, name: NAME },
    patch: yamlText({ ...TYPE, metadata: { name: NAME }, spec: specWith(seconds) }),
  };
}
