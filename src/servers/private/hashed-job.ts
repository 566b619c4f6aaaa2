import { createHash } from 'crypto';
import { ApiObject, Lazy } from 'cdk8s';
import type { ServerSet } from './server-set';
import { withDefaultMetadata } from '../../workload/defaults/metadata';
import type * as kube from '../../workload/renderers/kubernetes';

/**
 * These annotations make Flux and Argo CD recreate the Job if an overlay or a variable changes its immutable template
 * after the synth.
 */
const REPLACED_IF_REFUSED = {
  'kustomize.toolkit.fluxcd.io/force': 'enabled',
  'argocd.argoproj.io/sync-options': 'Force=true,ServerSideApply=false',
};

/** The longest CronJob name (52 characters), `-bind-` and the hash add up to 63, the limit for a Job's name. */
const HASH_LENGTH = 5;

/**
 * A Job that can be applied again and again. The template of a Job cannot be changed, so another template gets another name.
 *
 * The Job stays after it has completed, because Flux and Argo CD would create a deleted one again.
 */
export class HashedJob extends ApiObject {
  /**
   * @param name gets the hash as a suffix
   * @param spec called at synth
   */
  public constructor(set: ServerSet, id: string, name: string, spec: () => kube.JobSpec) {
    const { namespace, labels } = set.workload.service.metadata.toJson();
    super(set.scope, id, {
      apiVersion: 'batch/v1',
      kind: 'Job',
      metadata: { name, namespace, labels, annotations: REPLACED_IF_REFUSED },
      spec: Lazy.any({ produce: spec }),
    });
    withDefaultMetadata(this, set.defaults);
  }

  public toJson(): kube.Job {
    const json: kube.Job = super.toJson();
    const hash = createHash('sha256').update(JSON.stringify(json.spec.template)).digest('hex').slice(0, HASH_LENGTH);
    return { ...json, metadata: { ...json.metadata, name: `${json.metadata.name}-${hash}` } };
  }
}
