/** Words in a label key, after any prefix, which suggest that the value changes with each release. */
const MOVING: ReadonlySet<string> = new Set([
  'chart',
  'version',
  'revision',
  'commit',
  'sha',
  'checksum',
  'timestamp',
  'build',
]);

/** Whether the value of a label or annotation is likely to change from release to release. */
export function isMoving(key: string): boolean {
  return (key.split('/').pop() ?? '')
    .toLowerCase()
    .split(/[-._]/)
    .some((word) => MOVING.has(word));
}

/**
 * Like `isMoving()`, but also checks the value: `version: v1` and branch names without digits usually stay the same.
 */
export function moves([key, value]: readonly [key: string, value: unknown]): boolean {
  return isMoving(key) && (key === 'version' ? /[0-9]\.[0-9]/ : /[0-9]/).test(String(value));
}
