// Renders the security contexts of a pod and its containers from the props and the `PodDefaults`.
import * as kplus from 'cdk8s-plus-28';
import { compact } from '../values/compact';
import type { DefaultsLevel } from '../values/defaults-level';
import type * as kube from '../values/kubernetes';

/**
 * The `fsGroup` if no user is declared. Kubernetes adds the first process of a container to it. An entry point that
 * switches users leaves the group, and the rule `fs-group-set` warns if a known server then cannot write.
 */
const DEFAULT_FS_GROUP = 1000;

interface SecurityProps {
  readonly securityContext?: kplus.PodSecurityContextProps;
  readonly runAs?: number;
  readonly supplementalGroups?: readonly number[];
  readonly seccompProfile?: kplus.SeccompProfile;
}

export function podSecurity(
  props: SecurityProps,
  level: DefaultsLevel,
  hasClaim: boolean,
): kube.PodSecurityContext | undefined {
  const { securityContext: said, runAs, supplementalGroups, seccompProfile } = props;
  const hasDefaults = level !== 'none';
  const user = said?.user ?? runAs;
  const fsGroup = said?.fsGroup ?? runAs ?? (hasDefaults && hasClaim ? DEFAULT_FS_GROUP : undefined);
  const defaultProfile = hasDefaults ? { type: 'RuntimeDefault' } : undefined;
  return compact<kube.PodSecurityContext>({
    runAsNonRoot: said?.ensureNonRoot ?? (level === 'restricted' ? user !== 0 : undefined),
    runAsUser: user,
    runAsGroup: said?.group ?? runAs,
    fsGroup,
    // Otherwise the kubelet would open a server's private files to the group at each start.
    fsGroupChangePolicy:
      said?.fsGroupChangePolicy ?? (hasDefaults && fsGroup !== undefined ? 'OnRootMismatch' : undefined),
    supplementalGroups,
    seccompProfile: seccompProfile ? { ...seccompProfile } : defaultProfile,
    sysctls: said?.sysctls?.length ? said.sysctls.map((sysctl) => ({ ...sysctl })) : undefined,
  });
}

/** A rendered security context as the object of cdk8s-plus. */
export function asPlusContext(rendered: kube.PodSecurityContext = {}): kplus.PodSecurityContext {
  return new kplus.PodSecurityContext({
    ensureNonRoot: rendered.runAsNonRoot ?? false,
    user: rendered.runAsUser,
    group: rendered.runAsGroup,
    fsGroup: rendered.fsGroup,
    fsGroupChangePolicy: rendered.fsGroupChangePolicy as kplus.FsGroupChangePolicy | undefined,
    sysctls: rendered.sysctls?.map(({ name, value }) => ({ name, value })),
  });
}

export function statesCapabilities({ securityContext }: kplus.ContainerProps): boolean {
  const { add, drop } = securityContext?.capabilities ?? {};
  return add !== undefined || drop !== undefined;
}

/** Maps each prop of `ContainerSecurityContextProps` to its field in the manifest. */
const SECURITY_FIELDS: ReadonlyArray<
  readonly [prop: keyof kplus.ContainerSecurityContextProps, field: keyof kube.SecurityContext]
> = [
  ['user', 'runAsUser'],
  ['group', 'runAsGroup'],
  ['ensureNonRoot', 'runAsNonRoot'],
  ['privileged', 'privileged'],
  ['readOnlyRootFilesystem', 'readOnlyRootFilesystem'],
  ['allowPrivilegeEscalation', 'allowPrivilegeEscalation'],
  ['capabilities', 'capabilities'],
  ['seccompProfile', 'seccompProfile'],
];

export function containerSecurity(
  json: kube.SecurityContext,
  said: kplus.ContainerSecurityContextProps | undefined,
  level: DefaultsLevel,
): kube.SecurityContext | undefined {
  // The API server rejects a privileged container with `allowPrivilegeEscalation: false`.
  const isRestricted = level === 'restricted' && !said?.privileged;
  const result: kube.SecurityContext = isRestricted
    ? { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } }
    : {};
  for (const [prop, field] of SECURITY_FIELDS) {
    if (said?.[prop] !== undefined) Object.assign(result, { [field]: json[field] });
  }
  // Adding a capability still drops all others.
  if (isRestricted && said?.capabilities && !said.capabilities.drop) {
    result.capabilities = { ...json.capabilities, drop: ['ALL'] };
  }
  return compact(result);
}
