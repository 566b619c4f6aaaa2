import { SetCommands, type Transition } from './transition';
import { claimName } from '../../../model/identity/names';
import { LAST_APPLIED } from '../../../model/values/applied-size';
import { type Json, list } from '../../../model/values/json';
import type { ManualSteps } from '../../changes/procedure';

const KEPT_BY_HELM = 'helm.sh/resource-policy';
const APPLY_SET = 'applyset.kubernetes.io/part-of';

const annotationColumn = (key: string): string => `:.metadata.annotations.${key.replaceAll('.', '\\.')}`;

/**
 * With `growTo`, the PVCs of removed pods leave the manifests in the scale-down itself, so its steps begin by keeping
 * them. Argo CD and Flux keep them anyway, because of their annotations.
 */
export function keepingLeavingClaims(transition: Transition, manualSteps: ManualSteps): ManualSteps {
  if (!manualSteps.ruleIds.includes('diff-replicas-down')) return manualSteps;
  const { name, old, next, losesGrownClaim } = transition;
  const commands = new SetCommands(transition);
  const removed = commands.ordinals.slice(next.spec.replicas);
  const templates = list(old.spec.volumeClaimTemplates).map(({ metadata }: Json): string => metadata.name);
  const keptClaims = templates
    .flatMap((template) => removed.map((ordinal) => claimName(template, name, ordinal)))
    .filter(losesGrownClaim);
  if (keptClaims.length === 0) return manualSteps;

  const claims = `pvc ${keptClaims.join(' ')}${commands.at}`;
  const columns = [KEPT_BY_HELM, LAST_APPLIED].map(annotationColumn).join(',');
  const keep = {
    what: 'keep Helm and kubectl apply --prune from deleting the PVCs of the pods to remove, which leave the manifests',
    command: `kubectl annotate ${claims} --overwrite ${KEPT_BY_HELM}=keep ${LAST_APPLIED}- && kubectl label ${claims} ${APPLY_SET}-`,
    check: `kubectl get ${claims} --no-headers -o 'custom-columns=${columns}' | sort -u | xargs`,
    prints: 'keep <none>',
  };
  return { ...manualSteps, steps: [keep, ...manualSteps.steps], keptClaims };
}
