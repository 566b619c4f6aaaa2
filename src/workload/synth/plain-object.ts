import { ApiObject, ApiObjectMetadata, App, JsonPatch, Lazy } from 'cdk8s';
import { Construct } from 'constructs';
import { plain } from './plain';
import { equalsAsJson, same } from './plain-equality';
import { Registry } from './registry';
import { maskedPatch } from '../../model/secrets';

/** Makes an object of the set. */
export type Make = (
  id: string,
  apiVersion: string,
  kind: string,
  metadata: ApiObjectMetadata,
  body: () => object,
  scope?: Construct,
) => ApiObject;

/**
 * An API object whose body is plain JSON: no schema stands between a JSON patch and the manifest, so quantities,
 * integers-or-strings and fields newer than the schema reach the YAML.
 *
 * @internal
 */
export class PlainObject extends ApiObject {
  private readonly ops: JsonPatch[] = [];
  private readonly registry: Registry;

  constructor(
    scope: Construct,
    id: string,
    apiVersion: string,
    kind: string,
    metadata: ApiObjectMetadata,
    private readonly body: () => object,
  ) {
    super(scope, id, { apiVersion, kind, metadata, spec: Lazy.any({ produce: body }) });
    this.registry = Registry.of(this);
    if (kind === 'Service') Object.defineProperty(this, 'ports', PORTS);
  }

  public addJsonPatch(...ops: JsonPatch[]): void {
    super.addJsonPatch(...ops);
    this.ops.push(...ops);
    this.registry.changed();
  }

  public toJson(): any {
    return this.registry.emitted(this);
  }

  /**
   * The manifest as it is now, outside any synth.
   *
   * @internal
   */
  public _render(): any {
    // A user's own resolvers see every value, as in any ApiObject; without them one plain walk does the same.
    if (App.of(this).resolvers.length > BUILT_IN_RESOLVERS) return super.toJson();
    const sorted = !process.env.CDK8S_DISABLE_SORT;
    const json = {
      apiVersion: this.apiVersion,
      kind: this.kind,
      metadata: this.metadata.toJson(),
      spec: plain(this.body(), sorted),
    };
    return this.ops.reduce((patched, op) => this.patched(patched, op), json);
  }

  /**
   * Whether the manifest still equals this one; cheaper than rendering it.
   *
   * @internal
   */
  public _isUnchanged(known: any): boolean {
    if (this.ops.length > 0 || App.of(this).resolvers.length > BUILT_IN_RESOLVERS) return same(known, this._render());
    return equalsAsJson(known.spec, this.body()) && same(known.metadata, this.metadata.toJson());
  }

  private patched(json: any, op: JsonPatch): any {
    try {
      return JsonPatch.apply(json, op);
    } catch (e) {
      throw new Error(
        `the JSON patch ${JSON.stringify(maskedPatch(op._toJson()))} cannot be applied: ${(e as Error).message.split('\n')[0]}`,
      );
    }
  }
}

const BUILT_IN_RESOLVERS = 3;

/** What cdk8s-plus reads from its own Services; untyped code may pass it one of ours. Shared, since every workload has a Service. */
const PORTS: PropertyDescriptor = {
  get(this: PlainObject) {
    throw new Error(
      `Service ${JSON.stringify(this.name)} is a plain API object, but cdk8s-plus needs one of its own Service constructs here; ` +
        'call exposeViaService() on the workload, which returns one, or exposeViaIngress(path), which also creates the Ingress',
    );
  },
};
