import { IConstruct } from 'constructs';
import { readText } from '../../io/files';
import { ClusterContext } from '../../workload/cluster-context';
import { isWorkload, CheckedWorkload } from '../../workload/identity/checked-workload';
import type { StatefulIdentity } from '../../workload/identity/stateful-identity';
import { settings, versionOfApp } from '../../workload/stages/cluster-settings';
import { Registry } from '../../workload/stages/registry';
import type { AdviceRefusal, Situation } from '../advice/advice';
import type { Current } from '../advice/current';
import { type ServiceName, readService, serviceLines } from '../advice/service-name';
import type { CoreDnsPatchProps } from '../core-dns-patch-props';
import type { CurrentCorefile } from '../current-corefile';

/** Either the input for `advise`, or the problems found while reading the props. */
export interface DnsQuestion {
  readonly situation?: Situation;
  readonly refusals: readonly AdviceRefusal[];
}

/** Every StatefulWorkload below a scope, in construction order. */
export function workloadsBelow(scope: IConstruct): CheckedWorkload[] {
  return Registry.of(scope).below(scope).filter(isWorkload);
}

/** The name that `ClusterContext.CLUSTER` gives to the cluster of a construct. */
export function clusterOf({ node }: IConstruct): string | undefined {
  return node.tryGetContext(ClusterContext.CLUSTER);
}

/** The workloads in the cluster of a patch. A chart that names no cluster may be applied to each. */
export function workloadsInClusterOf(patch: IConstruct): CheckedWorkload[] {
  const all = workloadsBelow(patch.node.root);
  const cluster = clusterOf(patch);
  return cluster === undefined ? all : all.filter((workload) => (clusterOf(workload) ?? cluster) === cluster);
}

/** A line of a file in `servicesFiles`, or the reason why that file cannot be read. */
export type ListedService = { readonly text: string; readonly where: string } | AdviceRefusal;

export function readServicesFile(path: string): ListedService[] {
  try {
    return serviceLines(readText(path)).map(({ text, line }) => ({ text, where: `${path} line ${line}` }));
  } catch (e) {
    const message = `it cannot be read: ${(e as Error).message.split(',')[0]}`;
    const fix = 'give the path of a file with one <service>.<namespace> per line';
    return [{ code: 'services-file', where: path, message, fix }];
  }
}

export function serviceOf({ identity }: { readonly identity: StatefulIdentity }): ServiceName {
  return { service: identity.serviceName, namespace: identity.namespace, domain: identity.clusterDomain };
}

class PatchPropsReader {
  public readonly refusals: AdviceRefusal[] = [];

  public constructor(
    private readonly scope: IConstruct,
    private readonly props: CoreDnsPatchProps,
  ) {}

  public current(corefile: CurrentCorefile | undefined, what: string): Current | undefined {
    const read = corefile?._read;
    if (corefile === undefined || read === undefined) return undefined;
    if (!('unusable' in read)) return read;
    this.refusals.push({
      code: 'unusable',
      where: `${what}: ${corefile._name}`,
      message: read.unusable,
      fix: read.fix,
    });
    return undefined;
  }

  public services(workloads: readonly CheckedWorkload[], listed: readonly ListedService[]): ServiceName[] {
    const { services = [], clusterDomain } = this.props;
    const own = workloads.map(serviceOf);
    const { target, problems } = settings(this.scope, undefined, clusterDomain);
    const problem = problems.find(({ field }) => field === 'clusterDomain');
    if (problem) {
      this.refusals.push({
        code: 'cluster-domain',
        where: 'clusterDomain',
        message: problem.message,
        fix: problem.fix,
      });
    }
    this.refusals.push(...listed.filter((each) => 'code' in each));
    const lines = listed.filter((each) => 'text' in each);
    const named = [...services.map((text) => ({ text, where: 'services' })), ...lines].map(({ text, where }) =>
      this.service(text, where, target.clusterDomain),
    );
    return [...own, ...named.filter((name) => name !== undefined)];
  }

  private service(text: string, where: string, domain: string): ServiceName | undefined {
    const name = readService(text, domain);
    if (!name) {
      this.refusals.push({
        code: 'service-name',
        where,
        message: `"${text}" is not a valid Service name`,
        fix: 'write <service>.<namespace>',
      });
    }
    return name;
  }
}

/** Converts the props of a `CoreDnsPatch` into the input for `advise`. */
export function dnsQuestion(
  scope: IConstruct,
  props: CoreDnsPatchProps,
  workloads: readonly CheckedWorkload[],
  listed: readonly ListedService[],
): DnsQuestion {
  const { platform, scope: width, denialOnly, key } = props;
  const { kubernetesVersion, coreDnsVersion, nodeLocalDns, nodeLocalCoreDnsVersion, withoutNodeLocalDns } =
    platform._options;
  const reader = new PatchPropsReader(scope, props);
  const current = reader.current(props.current, 'current');
  const nodeLocal = reader.current(nodeLocalDns, 'nodeLocalDns');
  const services = reader.services(workloads, listed);
  if (key !== undefined && !/^[-._a-zA-Z0-9]{1,240}$/.test(key)) {
    reader.refusals.push({
      code: 'key',
      where: 'key',
      message: `"${key}" is not a valid ConfigMap key`,
      fix: 'use letters, digits, "-", "_" and "."',
    });
  }
  const version = kubernetesVersion ?? versionOfApp(scope);
  const domain = props.clusterDomain ?? scope.node.tryGetContext(ClusterContext.CLUSTER_DOMAIN);
  if (reader.refusals.length > 0) return { refusals: reader.refusals };
  return {
    refusals: [],
    situation: {
      platform: platform._platform,
      ...(version !== undefined && { kubernetesVersion: String(version) }),
      coreDnsVersion,
      aboutToUpgrade: platform._aboutToUpgrade,
      current,
      nodeLocal,
      nodeLocalCoreDnsVersion,
      withoutNodeLocal: withoutNodeLocalDns,
      gardenerVersion: platform._gardenerVersion,
      services,
      domainStated: domain !== undefined,
      scope: width ?? 'service',
      scopeStated: width !== undefined,
      denialOnly,
      key,
    },
  };
}
