import type { Breach, PodSecurityCheck, Policy } from './check';
import { HOST_CHECKS } from './host-checks';
import { PRIVILEGE_CHECKS } from './privilege-checks';
import { PROFILE_CHECKS } from './profile-checks';
import type { SetView } from '../../../model/objects/set-view';

/** A Pod Security check that the pod template fails. */
export interface Violation {
  readonly check: PodSecurityCheck;
  /** The offending fields. Never empty. */
  readonly breaches: readonly Breach[];
}

const CHECKS: readonly PodSecurityCheck[] = [...HOST_CHECKS, ...PRIVILEGE_CHECKS, ...PROFILE_CHECKS];

/**
 * The Pod Security Admission checks that a StatefulSet's pods fail under a policy.
 *
 * @see kubernetes v1.28.15 and v1.36.3 staging/src/k8s.io/pod-security-admission/policy
 */
export function violations(set: SetView, policy: Policy): Violation[] {
  return CHECKS.filter(({ level, since }) => (level ?? policy.level) === policy.level && (since ?? 0) <= policy.version)
    .map((check) => ({ check, breaches: check.breaches(set, policy) }))
    .filter(({ breaches }) => breaches.length > 0);
}
