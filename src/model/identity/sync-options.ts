/** A list of Argo CD's options for one object, such as `Prune=false,Delete=false`. */
export const SYNC_OPTIONS = 'argocd.argoproj.io/sync-options';
/** A list in the same form, such as `IgnoreExtraneous`. */
export const COMPARE_OPTIONS = 'argocd.argoproj.io/compare-options';

export function syncOptionsIn(value: string): string[] {
  return value
    .split(',')
    .map((option) => option.trim())
    .filter((option) => option !== '');
}

/** Adds options to the value of the annotation. Each replaces an option with the same name. */
export function withSyncOptions(value: string, added: readonly string[]): string {
  const replaced = new Set(added.map(nameOf));
  const others = syncOptionsIn(value).filter((option) => !replaced.has(nameOf(option)));
  return [...others, ...added].join(',');
}

/** Adds the options whose names the value of the annotation lacks. */
export function withDefaultOptions(value: string, defaults: readonly string[]): string {
  const own = syncOptionsIn(value);
  const stated = new Set(own.map(nameOf));
  return [...own, ...defaults.filter((option) => !stated.has(nameOf(option)))].join(',');
}

function nameOf(option: string): string {
  return option.split('=')[0];
}
