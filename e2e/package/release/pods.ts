import { OVERDUE_ENV } from '../../../src/model/identity/backups';
import { APP_COMPONENT, BIND_BACKUP_COMPONENT, JOB_OF_LABEL } from '../../../src/model/identity/labels';

const DO_NOT_DISRUPT = 'karpenter.sh/do-not-disrupt';

/** The part of an object that decides its pods; undefined if it has none. */
function podDefinition({ kind, spec }: any, released: any): unknown {
  // Compare the whole spec, because most other fields of a StatefulSet are immutable.
  if (kind === 'StatefulSet' || kind === 'Pod') return spec;
  if (kind === 'CronJob') {
    const template = withoutLaterInputs(withoutScriptNames(spec.jobTemplate.spec.template), released);
    return withoutDoNotDisrupt(template, released);
  }
  // This Job ends at once, and a changed template gives it another name, so nothing restarts.
  if (kind === 'Job' && spec.template.metadata?.labels?.[APP_COMPONENT] === BIND_BACKUP_COMPONENT) return undefined;
  return spec?.template;
}

/** The pod of a trial restore lists the files of the scripts' ConfigMap, to which a correction of the scripts may add one. */
function withoutScriptNames(template: any): unknown {
  const volumes = template.spec.volumes?.map((volume: any) => {
    if (volume.name !== 'member-scripts') return volume;
    const renamed = volume.configMap.items.filter(({ key, path }: any) => key !== path);
    return { ...volume, configMap: { ...volume.configMap, items: renamed } };
  });
  return volumes ? { ...template, spec: { ...template.spec, volumes } } : template;
}

/**
 * The scripts of two steps have gained an input since their first release: the dump reads the pod's notes, and a trial
 * restore gets the age at which a backup is overdue. A changed CronJob restarts nothing, so each input is ignored if the
 * released template lacks it.
 */
function withoutLaterInputs(template: any, released: any): unknown {
  const isAge = ({ name }: any) => name === OVERDUE_ENV;
  const isNotes = ({ mountPath }: any) => mountPath === '/notes';
  const initContainers = template.spec.initContainers?.map((step: any) => {
    const old = released?.spec.initContainers?.find(({ name }: any) => name === step.name);
    if (old?.name === 'fetch' && !old.env?.some(isAge)) {
      return { ...step, env: step.env.filter((variable: any) => !isAge(variable)) };
    }
    if (old?.name === 'dump' && !old.volumeMounts?.some(isNotes)) {
      return { ...step, volumeMounts: step.volumeMounts.filter((mount: any) => !isNotes(mount)) };
    }
    return step;
  });
  return initContainers ? { ...template, spec: { ...template.spec, initContainers } } : template;
}

/** Since 0.14.0, backups and trial restores have this annotation. It is ignored only if the released template lacks it. */
function withoutDoNotDisrupt(template: any, released: any): unknown {
  const { annotations: { [DO_NOT_DISRUPT]: value, ...others } = {} as any, ...metadata } = template.metadata ?? {};
  const isBackupOrTrial = ['backup', 'verify'].includes(metadata.labels?.[APP_COMPONENT]);
  const old = released?.metadata?.annotations;
  if (!released || !isBackupOrTrial || value !== 'true' || old?.[DO_NOT_DISRUPT] !== undefined) return template;
  const isOnlyAnnotation = old === undefined && Object.keys(others).length === 0;
  return { ...template, metadata: isOnlyAnnotation ? metadata : { ...metadata, annotations: others } };
}

/**
 * What a later release must render unchanged, by the namespace, kind and name of each object that has pods.
 *
 * @param released the pods of the release with which the result is compared
 */
export function podsOf(objects: readonly any[], released: Record<string, unknown> = {}): Record<string, unknown> {
  const pods: Record<string, unknown> = {};
  for (const object of objects) {
    const { namespace = '', name } = object.metadata ?? {};
    const key = `${object.kind} ${namespace}/${name}`;
    const definition = podDefinition(object, released[key]);
    if (definition !== undefined) pods[key] = definition;
  }
  return pods;
}

/** The names of the Jobs of `addJob()`. Under another name, such a Job would run again. */
export function jobNamesOf(objects: readonly any[]): string[] {
  const jobs = objects.filter(({ kind, metadata }) => kind === 'Job' && metadata.labels?.[JOB_OF_LABEL]);
  return jobs.map(({ metadata }) => metadata.name).sort();
}
