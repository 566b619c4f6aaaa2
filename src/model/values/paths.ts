/** Whether a path leads nowhere but below the folder that it is relative to. */
export function isBelow(path: string): boolean {
  return !path.startsWith('/') && !path.split('/').includes('..');
}
