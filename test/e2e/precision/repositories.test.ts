import { SAMPLES, SEVERITIES, VERDICTS, repositoriesOf } from '../../../e2e/linter/precision/repositories';

describe('the labelled repositories', () => {
  const repositories = repositoriesOf(SAMPLES);

  test('are pinned to full commit hashes, and give each of their apps another name', () => {
    const invalid = repositories.filter(
      ({ commit, apps }) => !/^[0-9a-f]{40}$/.test(commit) || new Set(apps.map(({ name }) => name)).size < apps.length,
    );
    expect(invalid.map(({ name }) => name)).toEqual([]);
  });

  test('give every label a known app, verdict and severity, a cause and a reason', () => {
    const invalid = repositories.flatMap(({ apps, labels }) =>
      labels.filter(({ app, label, was = 'warning', cause, why }) => {
        const isKnown = apps.some(({ name }) => name === app) && VERDICTS.includes(label) && SEVERITIES.includes(was);
        return !isKnown || !cause || !why;
      }),
    );
    expect(invalid).toEqual([]);
  });
});
