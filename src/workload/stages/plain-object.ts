import { ApiObject, ApiObjectMetadata, JsonPatch, Lazy } from 'cdk8s';
import { Construct } from 'constructs';
import { Registry } from './registry';
import { withServerSideApplyIfNeeded } from './server-side-apply';
import { hasCustomResolvers } from './spared-resolvers';
import { maskedPatch } from '../../model/secrets';
import { plain } from '../values/plain';

/** Creates an API object that belongs to the workload. `body` returns its `spec`, or the `data` of a ConfigMap. */
export type ObjectFactory = (
  id: string,
  apiVersion: string,
  kind: string,
  metadata: ApiObjectMetadata,
  body: () => object,
  scope?: Construct,
) => ApiObject;

/**
 * An API object whose spec is plain JSON. No schema converts it after JSON patches, so a patch can add quantities,
 * IntOrString values and fields that are newer than cdk8s-plus.
 *
 * @internal
 */
export class PlainObject extends ApiObject {
  readonly #ops: JsonPatch[] = [];
  #finish?: (manifest: any) => any;
  readonly #registry: Registry;
  readonly #body: () => object;

  constructor(
    scope: Construct,
    id: string,
    apiVersion: string,
    kind: string,
    metadata: ApiObjectMetadata,
    body: () => object,
  ) {
    super(scope, id, { apiVersion, kind, metadata, [bodyField(kind)]: Lazy.any({ produce: body }) });
    this.#body = body;
    this.#registry = Registry.of(this);
    if (kind === 'Service') Object.defineProperty(this, 'ports', PORTS);
  }

  public addJsonPatch(...ops: JsonPatch[]): void {
    this.#ops.push(...ops);
  }

  /**
   * Sets the step that comes after the user's JSON patches, and before the rules.
   *
   * @internal
   */
  public _afterPatches(finish: (manifest: any) => any): void {
    this.#finish = finish;
  }

  public toJson(): any {
    return this.#registry.written(this);
  }

  /**
   * Renders the current manifest without running the rules.
   *
   * @internal
   */
  public _render(): any {
    const sorted = !process.env.CDK8S_DISABLE_SORT;
    const manifest = this.#ops.reduce(patched, withServerSideApplyIfNeeded(this.#unpatched(sorted), sorted));
    return this.#finish?.(manifest) ?? manifest;
  }

  #unpatched(sorted: boolean): any {
    // Custom resolvers must see every value, so cdk8s has to render. Without them, the faster plain() gives the same
    // result.
    if (hasCustomResolvers(this)) return super.toJson();
    return {
      apiVersion: this.apiVersion,
      kind: this.kind,
      metadata: this.metadata.toJson(),
      [bodyField(this.kind)]: plain(this.#body(), sorted),
    };
  }
}

/** Applies one patch. The error names the patch, but no secret in it. */
export function patched(json: any, op: JsonPatch): any {
  try {
    return JsonPatch.apply(json, op);
  } catch (e) {
    throw new Error(
      `the JSON patch ${JSON.stringify(maskedPatch(op._toJson()))} cannot be applied: ${(e as Error).message.split('\n')[0]}`,
    );
  }
}

function bodyField(kind: string): string {
  return kind === 'ConfigMap' ? 'data' : 'spec';
}

/**
 * A `ports` getter that throws a helpful error if untyped code passes one of our Services to cdk8s-plus. All Services
 * share it.
 */
const PORTS: PropertyDescriptor = {
  get(this: PlainObject) {
    throw new Error(
      `Service ${JSON.stringify(this.name)} is a plain API object, but cdk8s-plus needs one of its own Service constructs here; ` +
        'call exposeViaService() on the workload, which returns one, or exposeViaIngress(path), which also creates the Ingress',
    );
  },
};
