/** A list of Argo CD's options for one object, such as `Prune=false,Delete=false`. */
export const SYNC_OPTIONS = 'argocd.argoproj.io/sync-options';

export function syncOptionsIn(value: string): string[] {
  return value
    .split(',')
    .map((option) => option.trim())
    .filter((option) => option !== '');
}

/** Adds options to the value of the annotation. Each replaces an option with the same name. */
export function withSyncOptions(value: string, added: readonly string[]): string {
  const nameOf = (option: string): string => option.split('=')[0];
  const replaced = new Set(added.map(nameOf));
  const others = syncOptionsIn(value).filter((option) => !replaced.has(nameOf(option)));
  return [...others, ...added].join(',');
}
