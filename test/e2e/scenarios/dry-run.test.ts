import { dryRun } from '../../dry-run';

test('every slow scenario still matches the library, or says why the dry run cannot walk it', () => {
  const { status, lines } = dryRun('--others');
  expect(lines.filter((line) => !/^(walked|skipped) /.test(line))).toEqual([]);
  expect(lines).toContain('walked leave-deployment-postgres');
  expect(status).toBe(0);
});

test('the dry run fails a refused program, a wrong expectation, an image that is not built, and a step on this machine', () => {
  const { status, lines } = dryRun('--file', 'test/e2e/scenarios/broken-scenarios.ts');
  expect(lines).toEqual([
    'walked sound',
    expect.stringMatching(/^FAILED refused-later: .*replicas.*-1/s),
    expect.stringMatching(/^FAILED wrong-expectation: Expected values to be strictly deep-equal/),
    'FAILED unbuilt-image: it applies redis:1, which its images() does not build',
    expect.stringMatching(
      /^FAILED own-program: the scenario starts true by itself; wrap that step in context.onHost\(\)\n {2}at test.*broken-scenarios.ts:\d+/,
    ),
    'skipped excused: it needs a registry',
  ]);
  expect(status).toBe(1);
});
