import type { SetContext } from './context';
import { duration, each, fileMode } from './values';
import { type Json, list } from '../../model/values/json';
import { compact } from '../../workload/values/compact';
import { type Code, call, code } from '../code/code';

/** Generates a projected volume; undefined if `ProjectedSource` cannot express one of its sources. */
export function projectedVolume(
  name: string,
  { sources, defaultMode }: Json,
  id: string,
  context: SetContext,
): Code | undefined {
  if (!list(sources).every(isExpressible)) return undefined;
  return call(code`ProjectedVolume.fromSources`, context.workload, id, name, {
    defaultMode: fileMode(defaultMode),
    sources: list(sources).map((source) => sourceOf(source, context)),
  });
}

function isExpressible({ secret, configMap, serviceAccountToken, downwardAPI }: Json): boolean {
  return downwardAPI
    ? list(downwardAPI.items).every(({ fieldRef }) => fieldRef)
    : Boolean(secret ?? configMap ?? serviceAccountToken);
}

function sourceOf({ secret, configMap, serviceAccountToken, downwardAPI }: Json, context: SetContext): Code {
  if (secret) {
    return call(code`ProjectedSource.fromSecret`, context.reference('Secret', secret.name), keyOptions(secret));
  }
  if (configMap) {
    return call(
      code`ProjectedSource.fromConfigMap`,
      context.reference('ConfigMap', configMap.name),
      keyOptions(configMap),
    );
  }
  if (serviceAccountToken) {
    const { path, audience, expirationSeconds } = serviceAccountToken;
    return call(code`ProjectedSource.fromServiceAccountToken`, {
      path,
      audience,
      expiration: duration(expirationSeconds),
    });
  }
  const fields = list(downwardAPI.items).map(({ fieldRef, path, mode }) => ({
    fieldPath: fieldRef.fieldPath,
    path,
    mode: fileMode(mode),
  }));
  return call(code`ProjectedSource.fromPodFields`, fields);
}

function keyOptions({ items, optional }: Json): object | undefined {
  return compact({ items: each(items, ({ key, path, mode }) => ({ key, path, mode: fileMode(mode) })), optional });
}
