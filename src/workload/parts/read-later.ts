// Lists the options that are read after the call that received them.
import type * as kplus from 'cdk8s-plus-28';
import type { ClaimOptions } from '../claim-template';
import type { StatefulWorkloadProps } from '../stateful-workload-props';
import { type ChangeCheck, watch, watchPresence } from '../validation/changed-props';

const OF_WORKLOAD = [
  'claimRetention',
  'enableServiceLinks',
  'minReady',
  'nodeSelector',
  'ordinalsStart',
  'podManagementPolicy',
  'podTemplateName',
  'priorityClassName',
  'replicas',
  'revisionHistoryLimit',
  'runAs',
  'runtimeClassName',
  'schedulerName',
  'seccompProfile',
  'securityContext',
  'shareProcessNamespace',
  'spread',
  'supplementalGroups',
  'updatePolicy',
] as const;

const OF_HEADLESS_SERVICE = [
  'appProtocols',
  'ipFamilies',
  'ipFamilyPolicy',
  'publishNotReadyAddresses',
  'selector',
  'servicePorts',
] as const;

const OF_CLAIM = [
  'accessModes',
  'annotations',
  'dataSource',
  'dataSourceRef',
  'labels',
  'shadowedVolume',
  'storage',
  'storageClassName',
  'templateNamespace',
  'volumeAttributesClassName',
  'volumeLabelExpressions',
  'volumeLabels',
  'volumeMode',
] as const;

export function watchWorkload(props: StatefulWorkloadProps): ChangeCheck[] {
  const { headlessService, budget, hostAliases } = props;
  const checks = [watch('', props, OF_WORKLOAD)];
  if (headlessService) checks.push(watch('headlessService.', headlessService, OF_HEADLESS_SERVICE));
  if (budget) checks.push(watch('budget.', budget, ['selector']));
  // cdk8s-plus copies this list, but keeps its entries.
  if (hostAliases) checks.push(watch('', { hostAliases: [...hostAliases] }));
  return checks;
}

export function watchClaim(name: string, options: ClaimOptions): ChangeCheck {
  return watch(`claim(${JSON.stringify(name)}).`, options, OF_CLAIM);
}

/** Variables and mounts are left out, because the methods of a cdk8s-plus container add to the objects that it was given. */
export function watchContainer(
  call: string,
  { name, resources }: kplus.Container,
  props: kplus.ContainerProps,
): ChangeCheck[] {
  const prefix = `${call}(${JSON.stringify(name)}).`;
  const isSet = (): Record<string, boolean> => {
    const set: Record<string, boolean> = {
      imagePullPolicy: Boolean(props.imagePullPolicy),
      startup: Boolean(props.startup),
    };
    for (const [key, value] of Object.entries(props.securityContext ?? {})) {
      if (value !== undefined) set[`securityContext.${key}`] = true;
    }
    return set;
  };
  return [watch(prefix, { command: props.command, args: props.args, resources }), watchPresence(prefix, isSet)];
}
