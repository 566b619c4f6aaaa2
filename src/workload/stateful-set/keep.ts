import type { ApiObject } from 'cdk8s';
import type { IConstruct } from 'constructs';
import { OUTLIVES_APP } from '../../model/identity/labels';
import { keptByDefault, keptByDefaultValue } from '../../model/objects/storage/keep-annotations';
import type { Json } from '../../model/values/json';
import { isListKind, objectsIn } from '../stages/current-manifest';
import { apiObjectsBelow } from '../stages/declared-objects';
import { plain } from '../values/plain';
import { resolvedValue } from '../values/tokens';

/**
 * Makes Argo CD, Flux and Helm keep an object when it leaves the manifests, or when its app is deleted.
 *
 * The synth demands this for the Namespace of a workload with PVCs, and for a PVC that its pods mount, if your app
 * declares them. The annotations belong to the object, so they stay when the workload moves to another app.
 *
 * @example
 *
 * new kplus.Namespace(chart, 'Namespace', {
 *   metadata: { name: 'prod', annotations: Keep.annotations() },
 * });
 */
export class Keep {
  /**
   * Returns the annotations that keep an object, for its `metadata`.
   *
   * @param own the other annotations of the object. Its own values win, such as `Prune=confirm`, and its sync options
   * for Argo CD are merged with ours
   */
  public static annotations(own: { [key: string]: string } = {}): { [key: string]: string } {
    const keeping = Object.keys(OUTLIVES_APP).map((key) => [key, keptByDefaultValue(key, resolvedValue(own?.[key]))]);
    return { ...own, ...Object.fromEntries(keeping) };
  }

  /**
   * Adds the annotations to an object whose `metadata` you do not write, such as one from `Include` or `Helm`, or an
   * item of a `List`. They are added after its JSON patches, and its own values win.
   *
   * @param scope a construct that contains the object, such as the `Include` or its chart
   * @param kind for example `Namespace` or `PersistentVolumeClaim`
   * @param name the name of the object
   * @throws if the scope has no such object
   */
  public static annotate(scope: IConstruct, kind: string, name: string): void {
    const isMeant = (manifest: Json): boolean => manifest.kind === kind && manifest.metadata?.name === name;
    const holders = apiObjectsBelow(scope)
      .filter((object) => object.kind === kind || isListKind(object.kind))
      .filter((object) => objectsIn(object.toJson()).some(isMeant));
    if (holders.length === 0) {
      throw new Error(
        `Keep.annotate(): ${scope.node.path || 'the app'} has no ${kind} named ${JSON.stringify(name)}, so nothing would be kept; ` +
          'correct the kind or the name, and call it after you have declared the object',
      );
    }
    for (const holder of holders) keepIn(holder, isMeant);
  }

  private constructor() {}
}

type Choice = (manifest: Json) => boolean;

/** The annotations are added last, because a JSON patch that adds the user's own replaces all that are there. */
function keepIn(holder: ApiObject, isMeant: Choice): void {
  const declared = holder.toJson.bind(holder);
  holder.toJson = () => withKeptObjects(declared(), isMeant);
}

/** @param inherited the kind that the items of a typed list may leave out */
function withKeptObjects(manifest: Json, isMeant: Choice, inherited?: string): Json {
  const { kind = inherited, items } = manifest ?? {};
  if (isListKind(kind) && Array.isArray(items)) {
    const ofItems = kind.slice(0, -'List'.length);
    return { ...manifest, items: items.map((item) => withKeptObjects(item, isMeant, ofItems)) };
  }
  if (!isMeant({ ...manifest, kind })) return manifest;
  return { ...manifest, metadata: plain(keptByDefault(manifest).metadata, !process.env.CDK8S_DISABLE_SORT) };
}
