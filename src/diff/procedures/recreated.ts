import { grownClaims } from './grown-claims';
import type { Precondition, Step, ManualSteps } from './procedure';
import { notTrackedByLabel, PAUSED, Transition, SetCommands } from './transition';
import { COPYING_PAGE } from '../../software/copying';
import type { FieldChange } from '../engine/change';
import { isSame } from '../engine/differences';
import { filledIn } from '../engine/filled-in';
import { changesOfSet } from '../set-changes';

/** The rejected changes that can be made by deleting and recreating the StatefulSet. */
const REFUSED = new Set([
  'diff-pod-management-policy',
  'diff-revision-history-limit',
  'diff-service-name',
  'diff-vct-size',
  'diff-vct-metadata',
  'diff-vct-class-or-mode',
]);

/** The rule ids of other changes that may be applied in the same procedure. */
const MAY_ACCOMPANY = new Set([
  'diff-metadata',
  'diff-template',
  'diff-update-strategy',
  'diff-min-ready-seconds',
  'diff-revision-history-limit',
]);

const MOVES_NO_DATA: Precondition = {
  what:
    'you want the new StorageClass only for PVCs that are created later: these steps move no data, ' +
    `and the existing PVCs keep their class. To move the data of Postgres, MySQL or Redis, see ${COPYING_PAGE}`,
};

/**
 * Steps that change immutable fields by deleting the StatefulSet without its pods and creating it again.
 *
 * @returns undefined if something else changes with which these steps were not tested
 */
export function recreated(transition: Transition): ManualSteps | undefined {
  const { name, old, minor, declared, images } = transition;
  // Recreating drops the fields that others set on the live object, such as an autoscaler or `rollout restart`.
  const next = filledIn(declared, minor);
  const fieldChanges = changesOfSet({ name, old, next, minor, images, dropsReplicas: false });
  const isTested = fieldChanges.every(({ ruleId, effect }) =>
    effect === 'rejected' ? REFUSED.has(ruleId) : effect !== 'hazard' && MAY_ACCOMPANY.has(ruleId),
  );
  const restarts = !isSame(old.spec.template, next.spec.template);
  const isMoved = old.spec.serviceName !== next.spec.serviceName;
  // If serviceName changes and the pods restart, a restarted member cannot find its peers until they restart too.
  if (!isTested || declared.spec.replicas === undefined || (isMoved && restarts)) return undefined;
  if (
    next.spec.updateStrategy.type !== 'RollingUpdate' ||
    old.spec.persistentVolumeClaimRetentionPolicy.whenDeleted !== 'Retain'
  ) {
    return undefined;
  }
  const target = new SetCommands(transition);
  const growth = grownClaims(transition, target);
  const members = target.members(restarts ? { pods: [] } : {});
  const settled = target.settled(members);
  const effects = [
    'create the new StatefulSet; this applies everything in the file',
    ...(restarts ? ['the new template restarts the pods'] : []),
    ...(growth.steps.length === 0 && fieldChanges.some(({ ruleId }) => ruleId.startsWith('diff-vct-'))
      ? ['existing PVCs stay as they are']
      : []),
    ...(isMoved
      ? [
          `each pod keeps its DNS name in Service ${old.spec.serviceName} until it is replaced, so keep both Services until then`,
        ]
      : []),
  ];
  return {
    ruleIds: [...new Set(fieldChanges.flatMap(({ ruleId, effect }) => (effect === 'rejected' ? ruleId : [])))],
    before: [
      ...(fieldChanges.some(isOfStorageClass) ? [MOVES_NO_DATA] : []),
      ...growth.alternative,
      ...before(transition, target),
      ...growth.before,
    ],
    steps: [
      target.kept,
      target.noted(members),
      ...growth.steps,
      remove(target),
      { what: effects.join('; '), command: target.apply, ...settled },
    ],
    back: [
      remove(target),
      { what: 'recreate the old StatefulSet', command: `kubectl create -f ${target.manifest}`, ...settled },
    ],
  };
}

function isOfStorageClass({ path }: FieldChange): boolean {
  return path.includes('storageClassName');
}

function before({ old }: Transition, target: SetCommands): Precondition[] {
  return [
    PAUSED,
    ...notTrackedByLabel(old),
    target.retains('whenDeleted'),
    target.ready,
    {
      what: 'no ReplicaSet or DaemonSet would adopt the pods: none of the selectors that this command prints may match their labels',
      command: `kubectl get replicasets,daemonsets${target.at} -o jsonpath='{range .items[*]}{.metadata.name} {.spec.selector}{"\\n"}{end}' | sed /pod-template-hash/d`,
    },
  ];
}

function remove(target: SetCommands): Step {
  return {
    what: 'delete the StatefulSet but keep its pods running',
    command: `kubectl delete statefulset ${target.set} --cascade=orphan --ignore-not-found`,
    check: `kubectl wait pod ${target.pods.join(' ')}${target.at} --for=condition=Ready`,
    prints: `pod/${target.pods[target.pods.length - 1]} condition met`,
  };
}
