import { outcome, policy, service, withPort } from './other-objects';

describe('old pods under the new objects', () => {
  const closed = policy('closed', { podSelector: {} });
  const ofVersion = (version: string, replicas = 3) => {
    const objects = withPort('sql', { replicas });
    objects[0].spec.template.metadata.labels.version = version;
    return objects;
  };
  const selecting = (version: string) => [
    closed,
    policy('db', { podSelector: { matchLabels: { version } }, ingress: [{}] }),
  ];
  const admitting = (version: string) => [
    policy('db', { podSelector: {}, ingress: [{ from: [{ podSelector: { matchLabels: { version } } }] }] }),
  ];
  const hazardsOf = (policies: (version: string) => object[], replicas?: number) =>
    outcome([...ofVersion('1', replicas), ...policies('1')], [...ofVersion('2', replicas), ...policies('2')])
      .changes.filter(({ effect }) => effect === 'hazard')
      .map(({ ruleId, kind, path }) => `${ruleId} ${kind} ${path}`);

  test('a policy that selects the new version is a hazard at its selector', () => {
    expect(hazardsOf(selecting)).toEqual(['diff-old-pods-cut-off NetworkPolicy spec.podSelector.matchLabels.version']);
  });

  test('a policy that only admits the new version is a hazard', () => {
    expect(hazardsOf(admitting)).toEqual(['diff-old-pods-cut-off NetworkPolicy spec.ingress']);
  });

  test('old pods that no policy selects any more are not cut off', () => {
    expect(hazardsOf((version) => selecting(version).slice(1))).toEqual([]);
  });

  test('a single pod is down during its restart in any case', () => {
    expect(hazardsOf(selecting, 1)).toEqual([]);
  });

  test.each([
    ['name', 'postgres', ['diff-old-pods-cut-off']],
    ['number', 5432, []],
  ])('a renamed port that a Service targets by its %s has the hazards %j', (_, target, hazards) => {
    expect(outcome([...withPort('sql'), service('sql')], [...withPort('postgres'), service(target)]).hazards).toEqual(
      hazards,
    );
  });
});
