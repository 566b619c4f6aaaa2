/**
 * The longest wait for a confirmed write that ended after `since`, in whole seconds. All arguments are times in milliseconds.
 *
 * @param confirmations when writes were confirmed
 * @param releases when the test ended a fault that it had kept in place; a wait counts only from such a time on
 */
export function longestPause(
  confirmations: readonly number[],
  since: number,
  releases: readonly number[],
): number | undefined {
  const times = [...confirmations].sort((first, second) => first - second);
  const pauses = times.slice(1).flatMap((end, index) => {
    const start = Math.max(times[index], since, ...releases.filter((release) => release < end));
    return end > since ? [end - start] : [];
  });
  return pauses.length === 0 ? undefined : Math.round(Math.max(...pauses) / 1000);
}
