import { createHash, scryptSync } from 'crypto';
import { ApiObject } from 'cdk8s';
import type { IConstruct } from 'constructs';
import { describeArgument } from '../../io/describe-argument';
import { currentManifest } from '../stages/current-manifest';
import type { DeclarationProblem } from '../stages/problem';
import { withoutTokenNumbers } from '../values/tokens';

const CALL = 'restartOnChange';
/** Changing these numbers restarts every pod whose hash covers a Secret. */
const SCRYPT_COST = { N: 2 ** 14, r: 8, p: 1 };

/** The ConfigMaps and Secrets of `restartOnChange()`. A change of their data restarts the pods. */
export class Configuration {
  private readonly objects = new Set<ApiObject>();

  /** Reports and skips sources that cannot be tracked. */
  public add(sources: readonly IConstruct[]): DeclarationProblem[] {
    if (sources.length === 0) {
      return [
        {
          field: CALL,
          message: 'no ConfigMap or Secret is passed, so no change would restart the pods',
          fix: `pass them as arguments: ${CALL}(config, secret)`,
        },
      ];
    }
    return sources.flatMap((source) => {
      const object = objectOf(source);
      if (object === undefined || !(object.kind in DATA)) return [refused(source, object)];
      this.objects.add(object);
      return [];
    });
  }

  /** @param podFiles the templates of `addPodFile()` */
  public hash(podFiles?: string): string | undefined {
    return configurationHash([...this.objects], podFiles);
  }
}

/**
 * A hash of the current data of ConfigMaps and Secrets, or undefined if there is nothing to hash. The objects are sorted
 * by name, so the order of the calls does not matter, but swapping the data of two objects does. Metadata is not hashed.
 */
export function configurationHash(objects: readonly ApiObject[], podFiles: string = ''): string | undefined {
  if (objects.length === 0 && podFiles === '') return undefined;
  const place = ({ kind, metadata: { namespace = '' }, name }: ApiObject) => JSON.stringify([kind, namespace, name]);
  const ordered = objects
    .map((object) => ({ object, place: place(object) }))
    .sort((a, b) => (a.place < b.place ? -1 : 1));
  const digest = createHash('sha256')
    .update(JSON.stringify(ordered.map(({ object }) => DATA[object.kind](currentManifest(object)))))
    .update(podFiles)
    .digest('hex')
    .slice(0, 32);
  const secret = ordered.find(({ object }) => object.kind === 'Secret');
  return secret ? stretched(digest, secret.object, withoutTokenNumbers(secret.place)) : digest;
}

/** A synth renders each workload several times, and workloads may share a Secret. */
const stretchedBySecret = new WeakMap<ApiObject, Map<string, string>>();

/**
 * Makes each guess of a Secret expensive, because everyone who can read the pods sees the hash. The salt cannot be random,
 * or every synth would restart the pods.
 */
function stretched(digest: string, secret: ApiObject, salt: string): string {
  const known = stretchedBySecret.getOrInsertComputed(secret, () => new Map());
  return known.getOrInsertComputed(digest, () => scryptSync(digest, salt, 16, SCRYPT_COST).toString('hex'));
}

/** Extracts the data that pods can read, by the kind of the object. */
const DATA: Readonly<Record<string, (json: any) => unknown>> = {
  ConfigMap: ({ data, binaryData }) => [entries(data), entries(binaryData)],
  // The API server merges stringData into data, overwriting equal keys.
  Secret: ({ data, stringData }) =>
    entries({
      ...data,
      ...Object.fromEntries(
        entries(stringData).map(([key, value]) => [key, Buffer.from(String(value)).toString('base64')]),
      ),
    }),
};

function entries(data: Record<string, unknown> | undefined): Array<[string, unknown]> {
  return Object.entries(data ?? {}).sort(([a], [b]) => (a < b ? -1 : 1));
}

/** The ApiObject itself, or the one that a construct wraps. */
function objectOf(source: IConstruct): ApiObject | undefined {
  const object = ApiObject.isApiObject(source) ? source : source?.node?.defaultChild;
  return object !== undefined && ApiObject.isApiObject(object) ? object : undefined;
}

function refused(source: IConstruct, object: ApiObject | undefined): DeclarationProblem {
  const imported = object === undefined && source?.node !== undefined && 'resourceName' in source;
  return {
    field: CALL,
    message: imported
      ? `${JSON.stringify(source.resourceName)} is imported from the cluster, so its data is unknown during the synth and a change would not be detected`
      : `expected a ConfigMap or a Secret, got ${object ? `the ${object.kind} ${JSON.stringify(object.name)}` : describeArgument(source)}`,
    fix: imported
      ? 'pass the construct that creates it; or, if it is created elsewhere, run kubectl rollout restart after each change'
      : 'pass a cdk8s-plus ConfigMap or Secret, or an ApiObject of one of these kinds',
  };
}
