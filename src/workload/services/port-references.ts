import * as kplus from 'cdk8s-plus-28';
import type { ClientGroup, ClientServiceOptions } from './service-options';
import { CLIENT_GROUP_PORTS } from '../../rules/rule';
import { ServicePort } from '../pod/ports';
import { DeclarationProblem } from '../stages/problem';

/** The container ports that a Service or NetworkPolicy refers to. They are checked once all containers are known. */
export interface Exposure {
  /** The prop or method call to name in messages. */
  readonly field: string;
  readonly ports?: readonly string[];
  readonly numbers?: readonly number[];
  /** The name of the option that lists the ports. Defaults to `ports`. */
  readonly list?: string;
  /** The consequence of naming a port that no container has, as a clause for the message. */
  readonly missing?: string;
  readonly appProtocols?: { readonly [portName: string]: string };
  /** The type of the Service. */
  readonly type?: kplus.ServiceType;
  /** The problem to report if no container has a port. Absent if that is harmless. */
  readonly portless?: Pick<DeclarationProblem, 'ruleId' | 'message' | 'fix'>;
}

/** The ID of the rule that checks which fields each type of Service requires or forbids. */
const SERVICE_FIELDS = 'service-type-fields';

export const CLIENTS_WITHOUT_PORT = {
  ruleId: SERVICE_FIELDS,
  message: 'no container declares a port, and the API server rejects a client Service without one',
  fix: 'declare the port that clients use on a container',
};

export const PEERS_WITHOUT_PORT = {
  ruleId: SERVICE_FIELDS,
  message: 'no container declares a port, and the API server rejects a Service that has a cluster IP and no port',
  fix: 'declare the ports that the members use on the containers',
};

/** Reports options of a client Service that its type does not support. */
export function clientServiceProblems(
  { type, externalTrafficPolicy, loadBalancerClass }: ClientServiceOptions,
  call = 'addClientService',
): DeclarationProblem[] {
  if (type === kplus.ServiceType.EXTERNAL_NAME) {
    return [
      {
        ruleId: SERVICE_FIELDS,
        field: `${call}.type`,
        message:
          'a Service of type ExternalName points to an external host instead of pods, and the API server rejects it without a host name',
        fix: 'choose CLUSTER_IP, NODE_PORT or LOAD_BALANCER',
      },
    ];
  }
  const balanced = type === kplus.ServiceType.LOAD_BALANCER;
  return (isExternal(type) || externalTrafficPolicy === undefined) && (balanced || loadBalancerClass === undefined)
    ? []
    : [
        {
          ruleId: SERVICE_FIELDS,
          field: call,
          message:
            'the type of this Service does not support externalTrafficPolicy or loadBalancerClass: the API server rejects the Service',
          fix: 'choose type LOAD_BALANCER, or NODE_PORT if you set only externalTrafficPolicy',
        },
      ];
}

/** Reports a group without `ports`. The types require them, but JavaScript does not check that. */
export function clientGroupProblems(call: string, groups: readonly ClientGroup[]): DeclarationProblem[] {
  return [...groups.entries()]
    .filter(([, { ports }]) => ports === undefined)
    .map(([index]) => ({
      ruleId: CLIENT_GROUP_PORTS,
      acknowledgeable: true,
      field: `${call}.clientGroups[${index}]`,
      message:
        'the group has no ports, so its clients may use every port of the containers, including those that are meant for the members',
      fix: 'list the names of the ports that these clients need in ports',
    }));
}

/** The problem of a client Service that has the same name as the headless Service. */
export function governingName(field: string, name: string): DeclarationProblem {
  return {
    ruleId: 'duplicate-object',
    field,
    message: `${JSON.stringify(name)} is the name of the headless Service: one Service would overwrite the other, so either the pods lose their DNS names or the clients lose their address`,
    fix: 'leave the name out, or choose another one',
  };
}

/** Reports references to ports that no container declares. */
export function exposureProblems(exposure: Exposure, published: readonly ServicePort[]): DeclarationProblem[] {
  const { field, ports, numbers = [], list = 'ports', missing, appProtocols = {}, portless } = exposure;
  if (portless && published.length === 0) return [{ field, ...portless }];
  if (isExternal(exposure.type) && published.length > 1 && (ports ?? exposure.numbers) === undefined) {
    return [everyPortExternal(exposure, published)];
  }
  // Most Services publish every port, and name none.
  if (ports === undefined && exposure.numbers === undefined && exposure.appProtocols === undefined) return [];
  const names = published.map(({ name }) => name);
  const portNames = names.join(', ') || 'none';
  const unknownNames = Object.keys(appProtocols).filter((name) => !names.includes(name));
  return [
    ...(ports ?? [])
      .filter((name) => !names.includes(name))
      .map((name) => ({
        field: `${field}.${list}`,
        message: `${missing}: no container has a port named ${JSON.stringify(name)}`,
        fix: `use one of the container ports (${portNames}), or add the port to a container`,
      })),
    ...numbers
      .filter((number) => !published.some((port) => port.number === number))
      .map((number) => ({
        field: `${field}.${list}`,
        message: `${missing}: no container has the port ${number}`,
        fix: `set targetPort to one of the container ports, which are ${published.map((port) => `${port.number} (${port.name})`).join(', ')}; or add the port to a container`,
      })),
    ...(ports?.length === 0 && portless
      ? [
          {
            ruleId: SERVICE_FIELDS,
            field: `${field}.${list}`,
            message: 'the list is empty: the API server rejects a Service without a port',
            fix: `list some of the container ports (${portNames})${isExternal(exposure.type) ? '' : ', or leave the list out to expose all of them'}`,
          },
        ]
      : []),
    ...(unknownNames.length === 0
      ? []
      : [
          {
            field,
            message: `appProtocols has an entry for ${unknownNames.join(', ')}, but no container port has that name, so the entry has no effect`,
            fix: `use the names of the container ports: ${portNames}`,
          },
        ]),
  ];
}

function isExternal(type: kplus.ServiceType | undefined): boolean {
  return type === kplus.ServiceType.LOAD_BALANCER || type === kplus.ServiceType.NODE_PORT;
}

function everyPortExternal({ field, type }: Exposure, published: readonly ServicePort[]): DeclarationProblem {
  const ports = published.map(({ name, number }) => `${name} (${number})`).join(', ');
  return {
    field: `${field}.ports`,
    message: `a Service of type ${type} would open all ports of the pods outside the cluster, including any for peers or metrics: ${ports}`,
    fix: 'list in ports those that clients outside the cluster need',
  };
}

/** Selects ports by name, or all ports if `names` is undefined. `exposureProblems()` reports unknown names. */
export function pick(published: readonly ServicePort[], names: readonly string[] | undefined): ServicePort[] {
  return names === undefined
    ? [...published]
    : names.flatMap((name) => published.find((port) => port.name === name) ?? []);
}
