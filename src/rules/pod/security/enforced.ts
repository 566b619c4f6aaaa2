import type { SecurityLevel, Policy } from './check';
import { violations } from './violations';
import type { SetView } from '../../../model/objects/set-view';
import { map, shown, text } from '../../../model/values/json';
import { explained } from '../../../text/message';
import type { Rule } from '../../rule';

const ENFORCE = 'pod-security.kubernetes.io/enforce';
const VERSION = `${ENFORCE}-version`;

/** The policy that the StatefulSet's Namespace enforces; undefined if it has none or is not in the manifests. */
export function policyOf(set: SetView, server: number): Policy | undefined {
  const labels = map(set.namespace === '' ? undefined : set.all.find('Namespace', '', set.namespace)?.metadata?.labels);
  const level = labels[ENFORCE];
  if (level !== 'baseline' && level !== 'restricted') return undefined;
  const pinned = /^v1\.([0-9]{1,3})$/.exec(text(labels[VERSION]) ?? '');
  return { level, server, version: Math.min(server, pinned ? Number(pinned[1]) : server) };
}

/** Builds the check that reports violations of `level` for StatefulSets whose Namespace enforces that level. */
export const enforced =
  (level: SecurityLevel): NonNullable<Rule['set']> =>
  (set, report, { minor }) => {
    const policy = policyOf(set, minor);
    if (policy?.level !== level) return;
    const found = violations(set, policy);
    if (found.length === 0) return;
    const version = policy.version === minor ? '' : ` of Kubernetes 1.${policy.version}`;
    const breaches = found.map(
      (each) => `${each.check.reason} (${each.breaches.map((breach) => breach.text).join(', ')})`,
    );
    report({
      object: set.object,
      path: found[0].breaches[0].path,
      message: explained(
        `namespace ${shown(set.namespace)} enforces the ${level} Pod Security Standard${version}, which the pod template violates: ${breaches.join('; ')}`,
        'the StatefulSet is accepted, but its pods cannot be created',
      ),
      fix: [...new Set(found.map(({ check }) => check.fix))].join('; '),
    });
  };
