import { isIP } from 'net';
import type { ExternalAddressOptions } from './service-options';
import { clientServiceSpec } from './service-spec';
import { isDomain } from '../../model/identity/dns-names';
import { EXTERNAL_HOST_ANNOTATION, POD_NAME_LABEL } from '../../model/identity/labels';
import { fill, knownMember } from '../../model/identity/template';
import type { PodIdentity, StatefulIdentity } from '../identity/stateful-identity';
import { ServicePort } from '../pod/ports';
import type { DeclarationProblem } from '../stages/problem';
import type * as kube from '../values/kubernetes';

const CALL = 'addExternalServices';
const LAST_PORT = 65535;

/** @param earlier the host of an earlier call of `addExternalServices()` */
export function externalProblems(
  options: ExternalAddressOptions,
  identity: StatefulIdentity,
  earlier?: string,
): DeclarationProblem[] {
  if (earlier !== undefined) {
    return [
      {
        field: CALL,
        message: `the pods already have external Services with the hosts ${earlier}, and each pod can have only one`,
        fix: 'call it once',
      },
    ];
  }
  return [...hostProblems(options, identity), ...nodePortProblems(options, identity), ...rangeProblems(options)];
}

function* hostProblems(
  { host, nodePortBase }: ExternalAddressOptions,
  identity: StatefulIdentity,
): Iterable<DeclarationProblem> {
  const field = `${CALL}.host`;
  const hosts = identity.pods.map(({ ordinal }) =>
    typeof host === 'string' ? fill(host, knownMember(identity._names, ordinal)) : '',
  );
  const invalid = hosts.find((name) => isIP(name) || !isDomain(name));
  if (invalid !== undefined) {
    const fix = "write a lowercase name without a scheme or port, such as 'db-{ordinal}.example.com'";
    yield { field, message: `${JSON.stringify(invalid)} is not a valid DNS name for a certificate`, fix };
  } else if (nodePortBase === undefined && new Set(hosts).size < hosts.length) {
    yield {
      field,
      message: `all pods would have the host name ${hosts[0]}, so a client could not reach a specific pod`,
      fix: 'include {ordinal} or {name} in the host',
    };
  }
}

function* nodePortProblems(
  { nodePortBase, sourceRanges, loadBalancerClass }: ExternalAddressOptions,
  identity: StatefulIdentity,
): Iterable<DeclarationProblem> {
  if (nodePortBase === undefined) return;
  const field = `${CALL}.nodePortBase`;
  if (
    !Number.isInteger(nodePortBase) ||
    nodePortBase < 1 ||
    identity.pods.some(({ ordinal }) => nodePortBase + ordinal > LAST_PORT)
  ) {
    yield {
      field,
      message: `${nodePortBase} plus the pod's ordinal is not a valid port number`,
      fix: "write a number in the cluster's range of node ports, such as 30090",
    };
  }
  if (sourceRanges !== undefined || loadBalancerClass !== undefined) {
    const message =
      'sourceRanges and loadBalancerClass do not apply to node ports: the API server rejects the Services';
    yield { field, message, fix: 'leave them out and use a firewall, or leave nodePortBase out' };
  }
}

function* rangeProblems({ sourceRanges }: ExternalAddressOptions): Iterable<DeclarationProblem> {
  const field = `${CALL}.sourceRanges`;
  if (sourceRanges?.length === 0) {
    yield {
      field,
      message: 'an empty list allows all addresses',
      fix: "list the addresses of the clients, or write ['0.0.0.0/0'] if everyone may connect",
    };
  }
  for (const range of sourceRanges ?? []) {
    const [, address = '', bits] = /^(.+)\/(\d{1,3})$/.exec(range) ?? [];
    if (isIP(address) && Number(bits) <= (isIP(address) === 4 ? 32 : 128)) continue;
    yield {
      field,
      message: `${JSON.stringify(range)} is not a valid CIDR range: the API server rejects the Services`,
      fix: "write for example '203.0.113.0/24'",
    };
  }
}

export function externalAnnotations(
  { host, annotations }: ExternalAddressOptions,
  pod: PodIdentity,
): Record<string, string> {
  const templates = Object.entries({ [EXTERNAL_HOST_ANNOTATION]: host, ...annotations });
  return Object.fromEntries(templates.map(([key, template]) => [key, pod._format(template, `${CALL}.annotations`)]));
}

/**
 * The external Service of one pod. It forwards even while the pod is not ready, since no other pod can serve its
 * clients.
 */
export function externalSpec(
  options: ExternalAddressOptions,
  pod: PodIdentity,
  selector: Record<string, string>,
  ports: ServicePort[],
): kube.ServiceSpec {
  const { nodePortBase, sourceRanges, loadBalancerClass, externalTrafficPolicy } = options;
  const nodePort = nodePortBase === undefined ? undefined : nodePortBase + pod.ordinal;
  return clientServiceSpec({
    type: nodePort === undefined ? 'LoadBalancer' : 'NodePort',
    selector: { ...selector, [POD_NAME_LABEL]: pod.name },
    ports,
    explicitPorts: ports.map(({ name, number, protocol }) => ({ name, port: number, protocol, nodePort })),
    publishNotReadyAddresses: true,
    loadBalancerClass,
    loadBalancerSourceRanges: sourceRanges,
    externalTrafficPolicy,
  });
}
