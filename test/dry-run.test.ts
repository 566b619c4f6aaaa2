import { dryRun } from './dry-run';

test('every scenario of a plain npm run test:e2e still matches the library', () => {
  const { status, lines } = dryRun('--core');
  expect(lines.filter((line) => !line.startsWith('walked '))).toEqual([]);
  expect(lines).toContain('walked nested-mounts');
  expect(status).toBe(0);
});
