// The large parts of manifests that hold no secret, and would take most of the time of a search.
import { type Json, list, map } from '../values/json';

/** Returns the rendered text of this package's scripts that have the given file name, keyed by their folder in assets/. */
export type ShippedScripts = (name: string) => ReadonlyMap<string, string>;

/** Leaves out the files of a ConfigMap that equal one of ours. A changed copy may have a password, so it stays. */
export function withoutOwnScripts(object: Json, shippedScripts?: ShippedScripts): Json {
  if (object?.kind !== 'ConfigMap' || shippedScripts === undefined) return object;
  const files = Object.entries(map(object.data));
  const others = files.filter(([name, text]) => ![...shippedScripts(name).values()].includes(text));
  return others.length === files.length ? object : { ...object, data: Object.fromEntries(others) };
}

/** Leaves out the schemas of a CustomResourceDefinition, which only describe fields. */
export function withoutSchemas(object: Json): Json {
  if (object?.kind !== 'CustomResourceDefinition') return object;
  const versions = list(map(object.spec).versions).map((version) => ({ ...map(version), schema: undefined }));
  // In apiextensions.k8s.io/v1beta1, `validation` holds the schema of all versions.
  return { ...object, spec: { ...map(object.spec), versions, validation: undefined } };
}
