import { createHash } from 'crypto';
import { ApiObject, type ApiObjectMetadata, Lazy } from 'cdk8s';
import type { Construct } from 'constructs';
import { JOB_HASH_LENGTH } from '../../model/identity/names';
import { withDefaultMetadata } from '../defaults/metadata';
import type { Defaults } from '../defaults/scopes';
import type * as kube from '../values/kubernetes';

/**
 * These annotations make Flux and Argo CD recreate the Job if an overlay or a variable changes its immutable template
 * after the synth.
 */
const REPLACED_IF_REFUSED = {
  'kustomize.toolkit.fluxcd.io/force': 'enabled',
  'argocd.argoproj.io/sync-options': 'Force=true,ServerSideApply=false',
};

/** A `backoffLimit` that is never reached. */
export const ENDLESS_RETRIES = 2 ** 31 - 1;

export interface HashedJobProps extends Pick<ApiObjectMetadata, 'namespace' | 'labels' | 'annotations'> {
  /** Gets the hash as a suffix. */
  readonly name: string;
  readonly defaults: Defaults;
  /** Called at synth. */
  readonly spec: () => kube.JobSpec;
}

/**
 * A Job that can be applied again and again. The template of a Job cannot be changed, so another template gets another name.
 *
 * The Job stays after it has completed, because Flux and Argo CD would create a deleted one again.
 */
export class HashedJob extends ApiObject {
  /** @internal */
  public readonly _hasHashedName = true;

  public constructor(scope: Construct, id: string, props: HashedJobProps) {
    const { name, namespace, labels, annotations, defaults, spec } = props;
    super(scope, id, {
      apiVersion: 'batch/v1',
      kind: 'Job',
      metadata: { name, namespace, labels, annotations: { ...REPLACED_IF_REFUSED, ...annotations } },
      spec: Lazy.any({ produce: spec }),
    });
    withDefaultMetadata(this, defaults);
  }

  public toJson(): kube.Job {
    const json: kube.Job = super.toJson();
    const digest = createHash('sha256').update(JSON.stringify(json.spec.template)).digest('hex');
    const name = `${json.metadata.name}-${digest.slice(0, JOB_HASH_LENGTH)}`;
    return { ...json, metadata: { ...json.metadata, name } };
  }
}

/** `instanceof` cannot tell, because cdk8s makes every API object an instance of all subclasses of `ApiObject`. */
export function isHashedJob(object: ApiObject): boolean {
  return '_hasHashedName' in object;
}
