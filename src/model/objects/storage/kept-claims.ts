import { KEPT_BY_ARGO_CD } from '../../identity/labels';
import { SYNC_OPTIONS, syncOptionsIn, withSyncOptions } from '../../identity/sync-options';
import { type Json, map, text } from '../../values/json';

const KEEPING_OPTIONS = syncOptionsIn(KEPT_BY_ARGO_CD[SYNC_OPTIONS]);

/** The annotations of a volume claim template whose PVCs Argo CD must keep. Its own sync options stay. */
export function annotationsOfKeptClaim(own: Readonly<Record<string, string>> = {}): Record<string, string> {
  return {
    ...KEPT_BY_ARGO_CD,
    ...own,
    [SYNC_OPTIONS]: withSyncOptions(text(own[SYNC_OPTIONS]) ?? '', KEEPING_OPTIONS),
  };
}

/** Whether Argo CD neither prunes the PVCs of a volume claim template nor deletes them with their Application. */
export function isKeptByArgoCd(template: Json): boolean {
  const options = syncOptionsIn(text(map(template?.metadata?.annotations)[SYNC_OPTIONS]) ?? '');
  return KEEPING_OPTIONS.every((option) => options.includes(option));
}
