/** Whether a path is relative and has no `..`, so that it cannot leave its base directory. */
export function isBelow(path: string): boolean {
  return !path.startsWith('/') && !path.split('/').includes('..');
}
