import { ApiObject } from 'cdk8s';
import type { IConstruct } from 'constructs';
import { currentManifest } from './current-manifest';
import { attempt } from './plain';
import type { Json } from '../../model/values/json';

const WITH_PODS = ['StatefulSet', 'Deployment', 'Job', 'CronJob'];

/** The pod templates of a workload or server, with their patches. This renders them, so call it only to confirm a problem. */
export function podTemplatesBelow(scope: IConstruct): Json[] {
  const objects = scope.node.findAll().filter((each) => ApiObject.isApiObject(each));
  return objects
    .filter(({ kind }) => WITH_PODS.includes(kind))
    .map((object) => attempt(() => currentManifest(object))?.spec)
    .flatMap((spec) => (spec?.jobTemplate?.spec ?? spec)?.template ?? []);
}
