import { parse } from 'yaml';
import { declaredPostgres } from './every-class';
import { VARIANTS, withOwnImage } from './own-image';
import { rendered } from './support';
import { PostgresProps } from '../../src';
import { sampledTest } from '../sample';

const SUBSTITUTE = 'kustomize.toolkit.fluxcd.io/substitute';
const postgres = (props: Partial<PostgresProps>) =>
  rendered((chart) => declaredPostgres(chart, { version: '17.10', ...props }, 'orders'));

sampledTest.each(VARIANTS)(
  'the objects of %s either turn Flux substitution off or have no text that Flux would substitute',
  (name) => {
    const open = withOwnImage(name).objects.filter(({ metadata }) => metadata.annotations?.[SUBSTITUTE] !== 'disabled');
    expect(open.map(({ kind }) => kind)).toContain('StatefulSet');
    expect(JSON.stringify(open)).not.toMatch(/\$[${]/);
  },
);

test("the user's Flux variables in the Prometheus configuration can still be substituted", () => {
  const config = { global: { external_labels: { cluster: '${CLUSTER}' } } };
  const { metadata, data } = withOwnImage('prometheus', { config }).object('ConfigMap', 'db-config');
  expect(metadata.annotations).toBeUndefined();
  expect(parse(data['prometheus.yml']).global.external_labels).toEqual({
    cluster: '${CLUSTER}',
    prometheus_replica: '$POD_NAME',
  });
});

test('a Redis setting with a Flux variable becomes the single argument "--maxclients ${COUNT}", which stays a string after substitution', () => {
  const { args } = withOwnImage('redis', { settings: { maxclients: '${COUNT}' } }).pod.containers[0];
  expect(args.at(-1)).toBe('--maxclients ${COUNT}');
});

describe('a dollar sign in a setting', () => {
  const argumentFor = (value: string) =>
    postgres({ settings: { cluster_name: value } })
      .pod.containers[0].args.find((each: string) => each.startsWith('--cluster_name='))
      .slice('--cluster_name='.length);

  sampledTest.each([
    ['db.${DOMAIN}', 'db.${DOMAIN}'],
    ['"$user", a$', '"$user", a$'],
    ['$(POD_NAME)', '$$(POD_NAME)'],
    ['$${ESCAPED}', '$$$${ESCAPED}'],
    ['$$$a', '$$$$$a'],
    ['$é', '$$é'],
  ])('%s is rendered as %s', (value, expected) => {
    expect(argumentFor(value)).toBe(expected);
  });
});

describe('the ConfigMap of init scripts', () => {
  const annotationFor = (text: string) =>
    postgres({ initScripts: { 'a.sql': text } }).object('ConfigMap', 'orders-init').metadata.annotations?.[SUBSTITUTE];

  test.each(["CREATE ROLE app PASSWORD '${PASSWORD}';", 'DO $$ BEGIN END $$;'])(
    'turns Flux substitution off for the script %s',
    (text) => {
      expect(annotationFor(text)).toBe('disabled');
    },
  );
});
