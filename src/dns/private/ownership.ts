// No default is safe: rendering the object can remove what others have written, and dropping it lets a prune delete it.
import type { IConstruct } from 'constructs';
import { fieldOf, foreignKeys, replacedValues } from '../../model/dns-keys/foreign-keys';
import { hasKeepPolicy } from '../../model/objects/helm-policy';
import { HAND_OVER_STEPS, isDnsChartConfig } from '../../model/objects/hosts/cluster-dns-config';
import type { Json } from '../../model/values/json';
import { writesHelmChart } from '../../workload/stages/helm-chart';
import type { Advice, AdviceRefusal, ConfigMapEdit, Situation } from '../advice/advice';
import { isPatchedInValues, withEarlierPatches } from '../advice/complete';
import { wholeObjects } from '../advice/deliver';
import type { KubernetesObject } from '../advice/delivery/rendered';

/**
 * Asks for `ownsConfiguration` if there is an object to own. An app with nothing to change need not state it.
 *
 * @param folder the directory to suggest for `writeFiles()`
 */
export function unknownOwnerRefusals(
  patch: IConstruct,
  situation: Situation,
  advice: Advice,
  folder: string,
): AdviceRefusal[] {
  const patched = withEarlierPatches(situation, advice);
  if (objectsOf(atStake(patch, situation, advice, patched)).length === 0) return [];
  // With true, the chart would also get an object that has left it since it was patched.
  const objects = objectsOf(patched);
  const [them, it] = objects.length === 1 ? ['this object', 'it'] : ['both objects', 'them'];
  const writeFiles = `writeFiles('${folder}')`;
  return [
    {
      code: 'owner-unknown',
      where: 'ownsConfiguration',
      message:
        `the cluster's DNS is configured by ${objects.map(titleOf).join(' and ')}, which others may write to, and you have not stated whether this app owns ${it}. ` +
        `With false, the chart stays empty, and ${writeFiles} writes a patch for the owner. ` +
        'With true, the chart holds the whole object, so applying it can remove what others have written, and kubectl delete deletes it',
      fix:
        `write true only if your manifests hold ${them} today and nobody else writes to ${it}; ` +
        `otherwise write false and call ${writeFiles}, but if your manifests hold such an object today, first keep it from being pruned as described in ${HAND_OVER_STEPS}`,
    },
  ];
}

/**
 * Refuses the object of an app that calls itself the only owner, if the saved one has keys of others that an apply deletes.
 *
 * @param saved the objects that were saved with the Corefile
 */
export function foreignKeyRefusals(saved: readonly Json[], rendered: Json): AdviceRefusal[] {
  const old = saved.find(({ kind, metadata }) => kind === rendered.kind && metadata?.name === rendered.metadata.name);
  if (old === undefined) return [];
  const { removed, unknown } = keysAtStake(old, rendered);
  if (removed.length + unknown.length === 0) return [];
  const keys = [...removed, ...unknown].map((key) => JSON.stringify(key)).join(', ');
  const outcome = removed.length > 0 ? 'deletes' : 'may delete';
  const toFindOut = removed.length > 0 ? '' : '; to learn whether it stays, save the object with --show-managed-fields';
  return [
    {
      code: 'foreign-key',
      where: 'ownsConfiguration',
      message: `in the saved file, ${titleOf(rendered)} also has ${keys}, and applying the chart ${outcome} that`,
      fix:
        `write false and call writeFiles(), but if your manifests hold the object today, first keep it from being pruned as described in ${HAND_OVER_STEPS}; ` +
        `if it is meant to go, delete it from the saved file${toFindOut}`,
    },
  ];
}

function keysAtStake(old: Json, next: Json): Record<'removed' | 'unknown', string[]> {
  if (isDnsChartConfig(next)) return { removed: replacedValues(old, next), unknown: [] };
  const keys = foreignKeys({ old, next }, undefined);
  const withFate = (wanted: string): string[] => keys.filter(({ fate }) => fate === wanted).map(({ key }) => key);
  // The API server fills in many fields of the DNS operator's object, and none of them is a key of others.
  return { removed: withFate('removed'), unknown: fieldOf(next) === 'data' ? withFate('unknown') : [] };
}

/** The change, and the earlier patches that are lost if their objects silently leave the manifests. */
function atStake(patch: IConstruct, situation: Situation, advice: Advice, patched: Advice): Advice {
  // Helm deletes an object that leaves its release if the annotation is missing in the cluster.
  const isInRelease = (edit?: ConfigMapEdit): boolean => writesHelmChart(patch) && !isKeptOutsideHelm(edit);
  const mainIsAtStake =
    situation.platform.delivery === 'config-map' ? isInRelease(patched.edit) : isPatchedInValues(situation);
  return {
    ...advice,
    edit: mainIsAtStake ? patched.edit : advice.edit,
    nodeLocalEdit: isInRelease(patched.nodeLocalEdit) ? patched.nodeLocalEdit : advice.nodeLocalEdit,
  };
}

function objectsOf(advice: Advice): KubernetesObject[] {
  return Object.values(wholeObjects(advice)).filter(Boolean);
}

function isKeptOutsideHelm(edit: ConfigMapEdit | undefined): boolean {
  if (!edit?.current.isFetched) return false;
  return hasKeepPolicy(edit.current) && !edit.current.metadata?.annotations?.['meta.helm.sh/release-name'];
}

function titleOf({ kind, metadata: { namespace, name } }: KubernetesObject): string {
  return `the ${kind} ${namespace === undefined ? name : `${namespace}/${name}`}`;
}
