import { readFileSync } from 'fs';
import { join } from 'path';
import { ApiObject, Chart, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { loadAll } from 'js-yaml';
import { storedWorkload } from './software-0.14.0';
import { rendered } from './support';
import { Credentials, Kafka, ManifestDiff, Nats, Postgres, Redis, Tls, ZooKeeper } from '../../src';
import { Texts } from '../../src/check/engine/input/texts';
import { compareTexts } from '../../src/diff/pipeline/compare-texts';
import { jsonChanges } from '../../src/diff/reports/json';
import { sampledTest } from '../sample';

type Declare = (chart: Chart) => unknown;

const OPEN = { credentials: Credentials.none('a test') };
const TLS = { tls: Tls.fromSecretName('tls') };

const server =
  (Server: new (chart: Chart, id: string, props: any) => unknown, version: string) =>
  (props = {}, password = 'first-password'): Declare =>
  (chart) => {
    const credentials = Credentials.fromSecret(
      new kplus.Secret(chart, 'login', { metadata: { name: 'login' }, stringData: { password } }),
    );
    return new Server(chart, 'db', { version, storage: Size.gibibytes(20), credentials, ...props });
  };
const kafka = server(Kafka, '4.3.1');
const nats = server(Nats, '2.14.5');
const postgres = server(Postgres, '17.10');
const redis = server(Redis, '8.8.0');
const zooKeeper = server(ZooKeeper, '3.9.5');
const stored =
  (name: string, replicas = 3): Declare =>
  (chart) => {
    const { yaml } = storedWorkload(name);
    const objects: any[] = loadAll(yaml.replace('replicas: 3', `replicas: ${replicas}`));
    objects.forEach((object, index) => new ApiObject(chart, `${index}`, object));
  };

function report(...declarations: [Declare, Declare]) {
  const [old, now] = declarations.map((declare) => {
    const texts = new Texts();
    texts.add({ file: 'db.yaml', text: rendered(declare).yaml });
    return texts;
  });
  return { ...compareTexts(old, now, 37), minor: 37, isChosen: true, colours: false };
}

const hazardLines = (old: Declare, now: Declare) =>
  report(old, now)
    .entries()
    .filter(({ level }) => level === 'hazard')
    .map(({ message }) => message);

sampledTest.each<[string, string, string, Declare, Declare]>([
  ['enabling TLS for Kafka', 'software/kafka.md', 'switch-credentials-or-tls', kafka(), kafka(TLS)],
  ['adding a password to Kafka', 'software/kafka.md', 'switch-credentials-or-tls', kafka(OPEN), kafka()],
  ['changing the password of Kafka', 'software/kafka.md', 'change-the-password', kafka(), kafka({}, 'second-password')],
  ['a major upgrade of Postgres', 'guides/major-version.md', 'postgres', postgres(), postgres({ version: '18.6' })],
  [
    'changing the password of Postgres',
    'software/postgres.md',
    'change-a-password',
    postgres(),
    postgres({}, 'second-password'),
  ],
  ['adding a password to Redis', 'software/redis.md', 'change-the-password', redis(OPEN), redis()],
  ['changing the password of Redis', 'software/redis.md', 'change-the-password', redis(), redis({}, 'second-password')],
  ['enabling TLS for ZooKeeper', 'software/zookeeper.md', 'switch-credentials-or-tls', zooKeeper(), zooKeeper(TLS)],
  [
    'adding a password to ZooKeeper',
    'software/zookeeper.md',
    'switch-credentials-or-tls',
    zooKeeper(OPEN),
    zooKeeper(),
  ],
  ['adding a password to NATS', 'software/nats.md', 'change-the-password', nats(OPEN), nats()],
  ['scaling NATS down', 'software/nats.md', 'scale-and-update', nats({ replicas: 5 }), nats()],
])('the hazard that diff reports for %s links to an existing section of %s', (_, page, section, old, now) => {
  expect(hazardLines(old, now).map((line) => line.split('; ').at(-1))).toEqual([
    `the steps are in node_modules/cdk8s-stateful/docs/${page}#${section}`,
  ]);
  const headings = readFileSync(join(__dirname, '../../docs', page), 'utf8').match(/(?<=^#+ ).*/gm)!;
  expect(headings.map((heading) => heading.toLowerCase().replaceAll(' ', '-'))).toContain(section);
});

test.each<[string, Declare, Declare]>([
  ['a downgrade of the class Postgres', postgres({ version: '18.6' }), postgres()],
  ['enabling TLS for the class Redis', redis(), redis(TLS)],
  ['scaling a NATS without the class down', stored('nats', 5), stored('nats')],
  ['a move to the class Kafka that also adds a password', stored('kafka'), kafka({ name: 'kafka' })],
])(
  'the hazard that diff reports for %s does not link to the manual, which has no tested steps for that change',
  (_, old, now) => {
    const lines = hazardLines(old, now);
    expect(lines).not.toEqual([]);
    expect(lines.filter((line) => line.includes('the steps are in'))).toEqual([]);
  },
);

test("a hazard's link to the manual adds no field to the JSON report of diff or to the result of ManifestDiff", () => {
  const fields = (changes: any[]) =>
    Object.keys(changes.find(({ effect }) => effect === 'hazard'))
      .sort()
      .join(' ');
  expect(fields(JSON.parse(jsonChanges(report(kafka(), kafka(TLS)))).changes)).toBe(
    'accept column effect file from kind line message name namespace noProcedure path procedure ruleId severity to',
  );
  expect(fields(new ManifestDiff().compareYaml(rendered(kafka()).yaml, rendered(kafka(TLS)).yaml).changes)).toBe(
    'acceptAnnotation column effect kind line message name namespace path procedure ruleId severity',
  );
});

test('diff notes that NATS may have stored the old password when its credentials move to another Secret', () => {
  const { notJudged } = report(nats(), nats({ credentials: Credentials.fromSecretName('other') }));
  expect(JSON.stringify(notJudged)).toContain('may have stored the old value of PASSWORD');
});
