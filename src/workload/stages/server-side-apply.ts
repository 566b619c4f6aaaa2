import { SYNC_OPTIONS, syncOptionsIn, withSyncOptions } from '../../model/identity/sync-options';
import { hasTwinPorts } from '../../model/objects/network/twin-ports';
import type { Json } from '../../model/values/json';
import { plain } from '../values/plain';

/** The options by which the user has chosen how Argo CD applies an object. `Force` does not work server-side. */
const CHOSEN = /^(ServerSideApply=|(Replace|Force)=true$)/;

/** Makes Argo CD apply an object server-side if its default, client-side apply, would lose one of the object's ports. */
export function withServerSideApplyIfNeeded(manifest: Json, isSorted: boolean): Json {
  if (!hasTwinPorts(manifest)) return manifest;
  const { metadata } = manifest;
  const own = String(metadata.annotations?.[SYNC_OPTIONS] ?? '');
  if (syncOptionsIn(own).some((option) => CHOSEN.test(option))) return manifest;
  const annotations = { ...metadata.annotations, [SYNC_OPTIONS]: withSyncOptions(own, ['ServerSideApply=true']) };
  return { ...manifest, metadata: plain({ ...metadata, annotations }, isSorted) };
}
