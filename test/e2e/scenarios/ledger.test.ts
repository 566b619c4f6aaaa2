import { Ledger } from '../../../e2e/scenarios/ledger';

/** A ledger of two members, the second of which answers with these words. Nothing is tried twice. */
function ledgerWith(second: readonly string[]): Ledger {
  const context = { eventually: (_: string, attempt: () => Promise<unknown>) => attempt() };
  const set = { pods: async () => [{ name: 'db-0' }, { name: 'db-1' }] };
  return new Ledger(context as any, set as any, { add: async () => undefined, read: async (pod) => pod === 'db-0' ? ['one', 'two'] : second });
}

test('members that have every write pass, in whatever order they list them', async () => {
  const ledger = ledgerWith(['two', 'one']);
  await ledger.write('one');
  await expect(ledger.replicate('two')).resolves.toBeUndefined();
});

test.each([['has lost an earlier write', ['two']], ['has what nobody wrote', ['one', 'two', 'three']]])('fails if one member %s', async (_, words) => {
  const ledger = ledgerWith(words);
  await ledger.write('one');
  await expect(ledger.replicate('two')).rejects.toMatchObject({ expected: ['one', 'two'] });
});
