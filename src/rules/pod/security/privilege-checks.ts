import {
  type Breach,
  type PodSecurityCheck,
  containerHolders,
  forbidden,
  holders,
  isWindowsPod,
  isExemptByUserNamespace,
  podHolder,
} from './check';
import { DEFAULT_CAPABILITIES } from '../../../facts/privileges';
import type { SetView } from '../../../model/objects/set-view';
import { isSet, list, map, shown } from '../../../model/values/json';

/**
 * The first minor version in which the restricted level has its own capabilities check, which requires `drop: [ALL]`.
 */
const DROP_ALL = 22;
const RESTRICTED_CAPABILITIES = ['NET_BIND_SERVICE'];

/** Pod Security checks of privileges, capabilities and the user ID. */
export const PRIVILEGE_CHECKS: readonly PodSecurityCheck[] = [
  {
    reason: 'privileged',
    breaches: (set) => forbidden(containerHolders(set), 'privileged', (value) => value === true, false),
    fix: 'remove privileged',
  },
  {
    reason: 'non-default capabilities',
    breaches: (set, { level, version }) =>
      level === 'restricted' && version >= DROP_ALL ? [] : added(set, DEFAULT_CAPABILITIES),
    fix: 'add only the default capabilities',
  },
  {
    reason: 'unrestricted capabilities',
    level: 'restricted',
    since: DROP_ALL,
    breaches: (set, policy) =>
      isWindowsPod(set, policy) ? [] : [...undroppedCapabilities(set), ...added(set, RESTRICTED_CAPABILITIES)],
    fix: 'set capabilities: { drop: [ALL] } for every container and add only NET_BIND_SERVICE',
  },
  {
    reason: 'allowPrivilegeEscalation != false',
    level: 'restricted',
    since: 8,
    breaches: (set, policy) => (isWindowsPod(set, policy) ? [] : escalating(set)),
    fix: 'set allowPrivilegeEscalation: false for every container',
  },
  {
    reason: 'runAsNonRoot != true',
    level: 'restricted',
    breaches: (set, policy) => (isExemptByUserNamespace(set, policy) ? [] : maybeRoot(set)),
    fix: 'set runAsNonRoot: true for the pod',
  },
  {
    reason: 'runAsUser=0',
    level: 'restricted',
    since: 23,
    breaches: (set, policy) =>
      isExemptByUserNamespace(set, policy) ? [] : forbidden(holders(set), 'runAsUser', (value) => value === 0, false),
    fix: 'set runAsUser to a user other than 0 that the image supports',
  },
];

function added(set: SetView, allowed: readonly string[]): Breach[] {
  return containerHolders(set).flatMap(({ who, context, path }) => {
    const wrong = list(map(context.capabilities).add).filter((name) => !allowed.includes(name));
    return wrong.length > 0
      ? [{ path: [...path, 'capabilities', 'add'], text: `${who} adds ${wrong.map(shown).join(', ')}` }]
      : [];
  });
}

function undroppedCapabilities(set: SetView): Breach[] {
  return containerHolders(set)
    .filter(({ context }) => !list(map(context.capabilities).drop).includes('ALL'))
    .map(({ who, path }) => ({ path: [...path, 'capabilities', 'drop'], text: `${who} does not drop ALL` }));
}

function escalating(set: SetView): Breach[] {
  return containerHolders(set)
    .filter(({ context }) => context.allowPrivilegeEscalation !== false)
    .map(({ who, path }) => ({ path: [...path, 'allowPrivilegeEscalation'], text: who }));
}

/** Finds every `runAsNonRoot: false`, and containers that neither set the field nor inherit `true` from the pod. */
function maybeRoot(set: SetView): Breach[] {
  const pod = podHolder(set);
  const unstated = containerHolders(set).filter(
    ({ context }) => !isSet(context.runAsNonRoot) && pod.context.runAsNonRoot !== true,
  );
  return [
    ...forbidden(holders(set), 'runAsNonRoot', (value) => value === false),
    ...unstated.map(({ who, path }) => ({ path: [...path, 'runAsNonRoot'], text: who })),
  ];
}
