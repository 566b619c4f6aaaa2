import { parse } from 'yaml';
import { declaredPostgres } from './every-class';
import { RELEASED, renderedToday } from './released';
import { rendered } from './support';
import { Corrections, ManifestDiff, PostgresProps } from '../../src';
import { sampledTest } from '../sample';

const SUBSTITUTE = 'kustomize.toolkit.fluxcd.io/substitute';
const V1 = { corrections: Corrections.V1 };

const postgres = (props: Partial<PostgresProps>) =>
  rendered((chart) => declaredPostgres(chart, { version: '17.10', corrections: undefined, ...props }, 'orders'));
const faultsOf = (props: Partial<PostgresProps>) =>
  postgres(props)
    .server.workload.findings.map(({ message }) => message)
    .join();

sampledTest.each(RELEASED)(
  'the objects of %s either turn Flux substitution off or have no text that Flux would substitute',
  (name) => {
    const open = renderedToday(name).objects.filter(
      ({ metadata }) => metadata.annotations?.[SUBSTITUTE] !== 'disabled',
    );
    expect(open.map(({ kind }) => kind)).toContain('StatefulSet');
    expect(JSON.stringify(open)).not.toMatch(/\$[${]/);
  },
);

test("the user's Flux variables in the Prometheus configuration can still be substituted", () => {
  const config = { global: { external_labels: { cluster: '${CLUSTER}' } } };
  const { metadata, data } = renderedToday('prometheus', { config }).object('ConfigMap', 'db-config');
  expect(metadata.annotations).toBeUndefined();
  expect(parse(data['prometheus.yml']).global.external_labels).toEqual({
    cluster: '${CLUSTER}',
    prometheus_replica: '$POD_NAME',
  });
});

test('with Corrections.V1, a Redis setting with a Flux variable becomes the single argument "--maxclients ${COUNT}", which stays a string after substitution', () => {
  const lastArguments = (props: object) =>
    renderedToday('redis', { settings: { maxclients: '${COUNT}' }, ...props }).pod.containers[0].args.slice(-2);
  expect(lastArguments(V1)[1]).toBe('--maxclients ${COUNT}');
  expect(lastArguments({})).toEqual(['--maxclients', '$${COUNT}']);
});

describe('a dollar sign in a setting', () => {
  const argumentFor = (value: string, props = {}) =>
    postgres({ settings: { cluster_name: value }, ...props })
      .pod.containers[0].args.find((each: string) => each.startsWith('--cluster_name='))
      .slice('--cluster_name='.length);

  sampledTest.each([
    ['db.${DOMAIN}', 'db.${DOMAIN}', 'db.$${DOMAIN}'],
    ['"$user", a$', '"$user", a$', '"$$user", a$$'],
    ['$(POD_NAME)', '$$(POD_NAME)', '$$(POD_NAME)'],
    ['$${ESCAPED}', '$$$${ESCAPED}', '$$$${ESCAPED}'],
    ['$$$a', '$$$$$a', '$$$$$$a'],
    ['$é', '$$é', '$$é'],
  ])('%s is rendered as %s with Corrections.V1, and as %s without corrections', (value, corrected, released) => {
    expect([argumentFor(value, V1), argumentFor(value)]).toEqual([corrected, released]);
  });

  test('diff reports only a rolling restart when turning on Corrections.V1 changes how the sign is escaped', () => {
    const props = { registry: 'hub.example.com', settings: { search_path: '"$user", public' } };
    const { changes } = new ManifestDiff().compareYaml(postgres(props).yaml, postgres({ ...props, ...V1 }).yaml);
    expect([...new Set(changes.map(({ effect }) => effect))]).toEqual(['rolling-restart']);
  });

  test('the warning about the missing corrections prop mentions Flux substitution for ${NAME}, but not for $(POD_NAME)', () => {
    expect(faultsOf({ settings: { cluster_name: '${NAME}' } })).toContain('does not substitute ${VARIABLE}');
    expect(faultsOf({ settings: { cluster_name: '$(POD_NAME)' } })).not.toContain('does not substitute ${VARIABLE}');
  });
});

describe('the ConfigMap of init scripts', () => {
  const annotationFor = (text: string, props = {}) =>
    postgres({ initScripts: { 'a.sql': text }, ...props }).object('ConfigMap', 'orders-init').metadata.annotations?.[
      SUBSTITUTE
    ];

  test('turns Flux substitution off if a script has SQL dollar quotes, even without corrections', () => {
    expect(annotationFor('DO $$ BEGIN END $$;')).toBe('disabled');
  });

  test.each(["CREATE ROLE app PASSWORD '${PASSWORD}';", 'DO $$$$ BEGIN END $$$$;'])(
    'turns Flux substitution off for the script %s only with Corrections.V1, because the script may rely on substitution',
    (text) => {
      expect([annotationFor(text), annotationFor(text, V1)]).toEqual([undefined, 'disabled']);
      expect(faultsOf({ initScripts: { 'a.sql': text } })).toContain('in initScripts');
    },
  );
});
