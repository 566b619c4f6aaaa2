import { type ApiObject, Chart } from 'cdk8s';
import type { IConstruct } from 'constructs';
import type { StatedImages } from '../../facts/stated/stated-images';
import { POD_NAME_LABEL } from '../../model/identity/labels';
import { ObjectSet } from '../../model/objects/object-set';
import { allReferencesOf } from '../../model/objects/references';
import { SelectorIndex } from '../../model/objects/selector-index';
import { SetView } from '../../model/objects/set-view';
import { append } from '../../model/values/collections';
import { type Json, list, map, text } from '../../model/values/json';
import { type Labels, type Selector, selects } from '../../model/values/selector';
import { ClusterContext } from '../cluster-context';
import { nearest } from './declared-objects';
import type { Rendered, RenderedApp } from './rendered-app';
import { resolvedValue } from '../values/tokens';

export interface ObjectName {
  readonly namespace?: string;
  readonly name: string;
}

export interface SecretKey extends ObjectName {
  readonly key: string;
}

/**
 * What every check sees of an app: its rendered manifests, with their JSON patches and the items of their lists.
 *
 * A `reader` is a construct in the chart that refers to the object.
 */
export class AppView {
  private readonly computed = new Map<unknown, unknown>();

  /** @param imagesOf the facts about images that are stated for a chart */
  public constructor(
    public readonly rendered: RenderedApp,
    private readonly imagesOf: (chart: Chart) => StatedImages | undefined,
  ) {}

  /** Calls a function only once for this view, so that an index of the whole app is shared by all workloads. */
  public once<T>(compute: (view: AppView) => T): T {
    return this.cached(compute, () => compute(this));
  }

  /** The pods of a StatefulSet or a Job, among the other objects of its chart. Undefined if it cannot be rendered. */
  public podsOf(object: ApiObject): SetView | undefined {
    const manifest = this.rendered.manifestOf(object);
    const { chart } = object;
    const objects = (): Json[] => this.rendered.inChart(chart).map(({ json }) => json);
    const all = this.cached(chart, () => new ObjectSet(objects(), this.imagesOf(chart)));
    return manifest && new SetView(manifest, all);
  }

  /** All text that pods get: their template, and the data of the app's ConfigMaps and Secrets that they refer to. */
  public inputsOf(reader: IConstruct, pods: SetView): string {
    const { namespace } = pods.object.metadata;
    const data = allReferencesOf(pods).flatMap(({ kind, name }) => {
      const source = this.find(reader, kind, { namespace, name });
      const entries = Object.entries(map({ ...source?.data, ...source?.stringData }));
      return entries.map(([key, value]) =>
        kind === 'Secret' ? this.secretValue(reader, { namespace, name, key }) : value,
      );
    });
    return [JSON.stringify(pods.spec.template), ...data].join('\n');
  }

  /** The manifest of the core API with this kind and name, or undefined if the app does not declare it. */
  public find(reader: IConstruct, kind: string, { namespace, name }: ObjectName): Json {
    const wanted = resolvedValue(namespace);
    const found = this.named(kind, name).filter(({ json }) => json.metadata.namespace === wanted);
    return nearest(found, reader, ({ origin }) => origin.chart)?.json;
  }

  /** The namespaces that have an object with this name; undefined stands for an object without one. */
  public namespacesOf(kind: string, name: string): Array<string | undefined> {
    return [...new Set(this.named(kind, name).map(({ json }) => json.metadata.namespace))];
  }

  /** The decoded value of a Secret's key, or undefined if the app does not declare it. */
  public secretValue(reader: IConstruct, { key, ...name }: SecretKey): string | undefined {
    const { stringData, data } = this.find(reader, 'Secret', name) ?? {};
    if (typeof stringData?.[key] === 'string') return stringData[key];
    const isBase64 = typeof data?.[key] === 'string' && /^[A-Za-z0-9+/\n]*=*$/.test(data[key]);
    return isBase64 ? Buffer.from(data[key], 'base64').toString() : undefined;
  }

  /** The images of the pods that a Service selects. */
  public imagesBehind(reader: IConstruct, name: ObjectName): string[] {
    const service = this.find(reader, 'Service', name);
    return (this.once(podsByService).get(service) ?? [])
      .flatMap((template) => list(template.spec?.containers))
      .flatMap((container) => text(container?.image) ?? []);
  }

  /** The specs of the PersistentVolumes that are reserved for a PVC with this name, or for no PVC if it is empty. */
  public volumesFor(claim: string): Json[] {
    return this.once(volumesByClaim).get(claim) ?? [];
  }

  /** The manifests of the Services, PodDisruptionBudgets and NetworkPolicies that select a pod with these labels. */
  public selectorsOf(reader: IConstruct, namespace: string | undefined, labels: Labels): Json[] {
    const candidates = this.once(selectorIndex).candidates(placeOf(reader, namespace), labels);
    return candidates.filter(({ selector }) => selects(selector, labels)).map(({ json }) => json);
  }

  /** The manifests of the NetworkPolicies that select a pod with these labels. */
  public policiesOf(reader: IConstruct, namespace: string | undefined, labels: Labels): Json[] {
    return this.selectorsOf(reader, namespace, labels).filter(isNetworkPolicy);
  }

  /** The manifests of the core API with this kind and name, in all charts and namespaces. */
  public named(kind: string, name: string): readonly Rendered[] {
    const ofCore = (): Rendered[] => this.rendered.inAllCharts(kind).filter(({ json }) => json.apiVersion === 'v1');
    return this.cached(kind, () => Map.groupBy(ofCore(), ({ json }) => json.metadata?.name)).get(name) ?? [];
  }

  private cached<T>(key: unknown, compute: () => T): T {
    return this.computed.getOrInsertComputed(key, compute) as T;
  }
}

export function isNetworkPolicy({ apiVersion, kind }: Json): boolean {
  return kind === 'NetworkPolicy' && apiVersion === 'networking.k8s.io/v1';
}

/** Identifies a namespace of a cluster. */
export function placeOf(construct: IConstruct, namespace: string | undefined): string {
  return `${construct.node.tryGetContext(ClusterContext.CLUSTER) ?? ''} ${resolvedValue(namespace) ?? ''}`;
}

function placeOfManifest({ origin, json }: Rendered): string {
  return placeOf(origin, json.metadata?.namespace);
}

function selectorIndex({ rendered }: AppView): SelectorIndex<Rendered & { readonly selector: Selector }> {
  const selecting = rendered.inAllCharts('Service', 'PodDisruptionBudget', 'NetworkPolicy').flatMap((each) => {
    const selector = selectorOf(each.json);
    return selector ? { ...each, selector } : [];
  });
  return new SelectorIndex(selecting, ({ selector }) => selector, placeOfManifest);
}

function selectorOf(manifest: Json): Selector | undefined {
  const { selector, podSelector } = map(manifest.spec);
  if (manifest.kind === 'NetworkPolicy') return isNetworkPolicy(manifest) ? podSelector : undefined;
  if (manifest.kind !== 'Service') return selector;
  return manifest.apiVersion === 'v1' && selector ? { matchLabels: selector } : undefined;
}

/** The pod templates that each Service selects. A Service for one pod counts for the whole template. */
function podsByService({ rendered }: AppView): Map<Json, Json[]> {
  const services = rendered.inAllCharts('Service').filter(({ json }) => json.spec?.selector);
  const selectorOfTemplate = ({ json }: Rendered): Selector => {
    const { [POD_NAME_LABEL]: _, ...matchLabels } = json.spec.selector;
    return { matchLabels };
  };
  const index = new SelectorIndex(services, selectorOfTemplate, placeOfManifest);
  const templates = new Map<Json, Json[]>();
  for (const workload of rendered.inAllCharts('StatefulSet', 'Deployment')) {
    const template = map(workload.json.spec?.template);
    const labels = map(template.metadata?.labels);
    for (const service of index.candidates(placeOfManifest(workload), labels)) {
      if (selects(selectorOfTemplate(service), labels)) append(templates, service.json, template);
    }
  }
  return templates;
}

function volumesByClaim({ rendered }: AppView): Map<string, Json[]> {
  const specs = rendered.inAllCharts('PersistentVolume').map(({ json }) => map(json.spec));
  return Map.groupBy(specs, ({ claimRef }) => claimRef?.name ?? '');
}
