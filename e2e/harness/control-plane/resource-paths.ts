import { isGone } from './api-error';

export interface KubernetesObject {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly namespace?: string; readonly [field: string]: any };
  readonly [field: string]: any;
}

interface Resource {
  readonly name: string;
  readonly kind: string;
  readonly namespaced: boolean;
}

/** Finds the URL paths of objects through API discovery, which is cached per API version. */
export class ResourcePaths {
  private readonly known = new Map<string, Promise<readonly Resource[]>>();

  public constructor(private readonly get: (path: string) => Promise<{ resources: Resource[] }>) {}

  /** The URL path of the collection that an object belongs to. */
  public async collection({ apiVersion, kind, metadata }: KubernetesObject): Promise<string> {
    const root = apiVersion.includes('/') ? `/apis/${apiVersion}` : `/api/${apiVersion}`;
    const resource = (await this.resources(root)).find((each) => each.kind === kind && !each.name.includes('/'));
    // kubectl prints the same message.
    if (!resource) throw new Error(`no matches for kind "${kind}" in version "${apiVersion}"`);
    return resource.namespaced
      ? `${root}/namespaces/${metadata.namespace ?? 'default'}/${resource.name}`
      : `${root}/${resource.name}`;
  }

  /** The URL path of a single object. */
  public async one(object: KubernetesObject): Promise<string> {
    return `${await this.collection(object)}/${encodeURIComponent(object.metadata.name)}`;
  }

  private resources(root: string): Promise<readonly Resource[]> {
    const found = this.known.get(root) ?? this.get(root).then(({ resources }) => resources, noneIfGone);
    this.known.set(root, found);
    return found;
  }
}

/** Treats an API version that is not served as having no resources, and rethrows other errors. */
function noneIfGone(error: Error): readonly Resource[] {
  if (isGone(error)) return [];
  throw error;
}
