/** How many tasks run at once. More would only compete for the CPUs. */
const AT_A_TIME = 2;

/**
 * Processes the items in order, a few at a time.
 *
 * @param many how many at once; it can exceed the number of CPUs if the work mostly waits
 */
export async function atATime<Item>(
  items: readonly Item[],
  work: (item: Item) => Promise<void>,
  many: number = AT_A_TIME,
): Promise<void> {
  const queue = [...items];
  await Promise.all(
    Array.from({ length: many }, async () => {
      for (let item = queue.shift(); item !== undefined; item = queue.shift()) await work(item);
    }),
  );
}
