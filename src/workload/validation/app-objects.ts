import { ApiObject, Chart } from 'cdk8s';
import type { IConstruct } from 'constructs';
import { SelectorIndex } from '../../model/objects/selector-index';
import type { Json } from '../../model/values/json';
import { type Labels, type Selector, selects } from '../../model/values/selector';
import { ClusterContext } from '../cluster-context';
import { isDnsPatch } from '../synth/dns-patch';
import type { JudgedObject } from '../synth/judged-object';
import { attempt } from '../synth/plain';
import { resolvedValue } from '../synth/tokens';

export interface ObjectName {
  readonly namespace?: string;
  readonly name: string;
}

export interface SecretKey extends ObjectName {
  readonly key: string;
}

/** The properties that can be read without rendering, from a workload of this library or any cdk8s-plus version. */
interface DeclaredWorkload {
  readonly containers: ReadonlyArray<{ readonly image: string }>;
  readonly podMetadata: { toJson(): any };
}

/** A Service, a PodDisruptionBudget or a NetworkPolicy. */
interface Selecting {
  readonly object: ApiObject;
  readonly selector: Selector;
}

const WITH_SERVERS = ['StatefulSet', 'Deployment'];

/**
 * Looks up objects in all charts of an app during one check. The app is searched once, at the first lookup.
 *
 * Every method takes a `reader`: a construct in the chart that refers to the object.
 */
export class AppObjects {
  private all?: ApiObject[];
  private zones?: Array<ReadonlySet<string>>;
  private selectors?: SelectorIndex<Selecting>;
  private readonly indexes = new Map<string, Map<string, ApiObject[]>>();

  /** The decoded value of a Secret's key, or undefined if the app does not declare it. */
  public secretValue(reader: IConstruct, { key, ...name }: SecretKey): string | undefined {
    const { stringData, data } = attempt(() => this.find(reader, 'Secret', name)?.toJson()) ?? {};
    if (typeof stringData?.[key] === 'string') return stringData[key];
    const isBase64 = typeof data?.[key] === 'string' && /^[A-Za-z0-9+/\n]*=*$/.test(data[key]);
    return isBase64 ? Buffer.from(data[key], 'base64').toString() : undefined;
  }

  /** The namespaces that have an object with this name; undefined stands for an object without one. */
  public namespacesOf(reader: IConstruct, kind: string, name: string): Array<string | undefined> {
    const byName = this.index(reader, `${kind} by name`, [kind], (object) => [object.name]);
    return [...new Set(byName.get(name)?.map(({ metadata }) => metadata.namespace))];
  }

  /** The Namespaces with this name in the reader's cluster. A chart that names no cluster may be applied to each. */
  public namespaceObjects(reader: IConstruct, name: string): ApiObject[] {
    const placesOf = (object: ApiObject) => (object.apiVersion === 'v1' ? [placeOf(object, object.name)] : []);
    const byPlace = this.index(reader, 'namespaces by cluster', ['Namespace'], placesOf);
    const places = new Set([placeOf(reader, name), placeOf(undefined, name)]);
    return [...places].flatMap((place) => byPlace.get(place) ?? []);
  }

  /** The zones of each `CoreDnsPatch` of the app. */
  public dnsZones(reader: IConstruct): ReadonlyArray<ReadonlySet<string>> {
    const patches = () => reader.node.root.node.findAll().filter(isDnsPatch);
    return (this.zones ??= patches().map((patch) => new Set(attempt(() => patch._coveredZones()))));
  }

  /** The images of the pods that a Service selects. */
  public imagesBehind(reader: IConstruct, name: ObjectName): string[] {
    const service = this.find(reader, 'Service', name);
    if (service === undefined) return [];
    // Rendering one of our own objects would start this check again.
    if ('_render' in service) return imagesOf(service.node.scopes.filter(isDeclaredWorkload).at(-1));

    const { namespace } = name;
    const selector = labelIds(namespace, attempt(() => service.toJson())?.spec?.selector);
    const podLabelsOf = (object: ApiObject) => labelIds(object.metadata.namespace, podsOf(object).labels);
    const byLabel = this.index(reader, 'pods by label', WITH_SERVERS, podLabelsOf);
    const [fewest = []] = selector.map((label) => byLabel.get(label) ?? []).sort((a, b) => a.length - b.length);
    const selected = fewest.filter((object) => selector.every((label) => podLabelsOf(object).includes(label)));
    return selected.flatMap((object) => podsOf(object).images);
  }

  /** The specs of the PersistentVolumes that are reserved for a PVC with this name, or for no PVC if it is empty. */
  public volumesFor(reader: IConstruct, claim: string): any[] {
    const specOf = (volume: ApiObject) => attempt(() => volume.toJson())?.spec ?? {};
    const claimOf = (volume: ApiObject) => [specOf(volume).claimRef?.name ?? ''];
    return this.index(reader, 'volumes by claim', ['PersistentVolume'], claimOf).get(claim)?.map(specOf) ?? [];
  }

  /** The Services, PodDisruptionBudgets and NetworkPolicies that select a pod with these labels. */
  public selectorsOf(reader: IConstruct, namespace: string | undefined, labels: Labels): ApiObject[] {
    this.selectors ??= new SelectorIndex(
      this.objects(reader).flatMap(selectingOf),
      ({ selector }) => selector,
      ({ object }) => placeOf(object, object.metadata.namespace),
    );
    const candidates = this.selectors.candidates(placeOf(reader, namespace), labels);
    return candidates.filter(({ selector }) => selects(selector, labels)).map(({ object }) => object);
  }

  /** The manifests of the NetworkPolicies that select a pod with these labels. */
  public policiesOf(reader: IConstruct, namespace: string | undefined, labels: Labels): Json[] {
    return this.selectorsOf(reader, namespace, labels).filter(isNetworkPolicy).map(manifestOf);
  }

  /** Whether an autoscaler of cdk8s-plus in any chart has this workload as its target. */
  public hasAutoscalerOf(workload: IConstruct): boolean {
    const targetOf = ({ node }: ApiObject) => [
      (node.scope as { target?: Partial<IConstruct> }).target?.node?.path ?? '',
    ];
    return this.index(workload, 'autoscalers by target', ['HorizontalPodAutoscaler'], targetOf).has(workload.node.path);
  }

  /** The object of the core API with this kind and name, or undefined if the app does not declare it. */
  public find(reader: IConstruct, kind: string, { namespace, name }: ObjectName): ApiObject | undefined {
    const idsOf = (object: ApiObject) =>
      object.apiVersion === 'v1' ? [idOf(object.metadata.namespace, object.name)] : [];
    const found = this.index(reader, kind, [kind], idsOf).get(idOf(namespace, name)) ?? [];
    // If several charts declare the object, they are for different clusters, so use the one in the reader's chart.
    const isInOneChart = found.every(({ chart }) => chart === found[0].chart);
    return (isInOneChart ? found : found.filter(({ chart }) => chart === Chart.of(reader))).at(-1);
  }

  private objects(reader: IConstruct): ApiObject[] {
    return (this.all ??= reader.node.root.node.findAll().filter((each) => ApiObject.isApiObject(each)));
  }

  private index(
    reader: IConstruct,
    title: string,
    kinds: readonly string[],
    keysOf: (object: ApiObject) => string[],
  ): Map<string, ApiObject[]> {
    const known = this.indexes.get(title);
    if (known) return known;
    const index = new Map<string, ApiObject[]>();
    for (const object of this.objects(reader).filter(({ kind }) => kinds.includes(kind))) {
      for (const key of keysOf(object)) {
        if (!index.has(key)) index.set(key, []);
        index.get(key)!.push(object);
      }
    }
    this.indexes.set(title, index);
    return index;
  }
}

export function isNetworkPolicy({ apiVersion, kind }: ApiObject): boolean {
  return kind === 'NetworkPolicy' && apiVersion === 'networking.k8s.io/v1';
}

function manifestOf(object: ApiObject): Json {
  // For our own objects, toJson() would start this check again.
  return attempt(() => ('_render' in object ? (object as JudgedObject)._render() : object.toJson()));
}

function selectingOf(object: ApiObject): Selecting[] {
  const isService = object.kind === 'Service' && object.apiVersion === 'v1';
  if (!isService && !isNetworkPolicy(object) && object.kind !== 'PodDisruptionBudget') return [];
  const json = manifestOf(object);
  const selector = isNetworkPolicy(object) ? json?.spec?.podSelector : json?.spec?.selector;
  return selector ? [{ object, selector: isService ? { matchLabels: selector } : selector }] : [];
}

/** Identifies a namespace of a cluster. */
function placeOf(construct: IConstruct | undefined, namespace: string | undefined): string {
  return `${construct?.node.tryGetContext(ClusterContext.CLUSTER) ?? ''} ${resolvedValue(namespace) ?? ''}`;
}

function isDeclaredWorkload(construct: IConstruct | undefined): construct is IConstruct & DeclaredWorkload {
  return construct !== undefined && 'podMetadata' in construct && 'containers' in construct;
}

function imagesOf(workload: Pick<DeclaredWorkload, 'containers'> | undefined): string[] {
  const containers = Array.isArray(workload?.containers) ? workload.containers : [];
  return containers.map((container) => container?.image).filter((image) => typeof image === 'string');
}

/**
 * The labels and images of a workload's pods. Rendering a cdk8s-plus workload can change it, so its construct is read
 * instead. Our own workloads are skipped, because `imagesBehind()` finds them through their Services.
 */
function podsOf(object: ApiObject): { labels?: object; images: string[] } {
  if ('_render' in object) return { images: [] };
  const { scope } = object.node;
  if (isDeclaredWorkload(scope)) return { labels: scope.podMetadata.toJson()?.labels, images: imagesOf(scope) };
  const template = attempt(() => object.toJson())?.spec?.template;
  return { labels: template?.metadata?.labels, images: imagesOf(template?.spec) };
}

function labelIds(namespace: string | undefined, labels: object | undefined): string[] {
  return Object.entries(labels ?? {}).map(([key, value]) => idOf(namespace, `${key}=${value}`));
}

function idOf(namespace: string | undefined, name: string): string {
  return `${namespace ?? ''}/${name}`;
}
