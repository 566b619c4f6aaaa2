import { Size, Testing } from 'cdk8s';
import { Credentials, ManifestAssertions, ManifestChecker, Redis, StatefulWorkload } from 'cdk8s-stateful';
import { deploy } from './main';
import { ENVIRONMENTS } from './platform/environments';
import { TeamChart } from './platform/team-chart';

const rules = [require.resolve('./platform/rules.js')];

test.each(Object.entries(ENVIRONMENTS))('%s passes our rules and those of Acme', (_, environment) => {
  const app = Testing.app();
  deploy(app, environment);
  ManifestAssertions.expectNoErrors(app, { rules });
});

test('fails a set that goes its own way', () => {
  const chart = new TeamChart(Testing.app(), 'payments', '4100', ENVIRONMENTS.production);
  new Redis(chart, 'scratch', {
    version: '8.8.0',
    storage: Size.tebibytes(1),
    storageClassName: 'local',
    credentials: Credentials.fromSecretName('scratch-password'),
  });
  const found = new ManifestChecker({ rules }).checkObjects(Testing.synth(chart)).map(({ ruleId }) => ruleId);
  expect(found.filter((id) => id.startsWith('acme/'))).toEqual(['acme/storage-class', 'acme/storage-budget']);
});

test('warns if the PVC misses the data directory of one of our images', () => {
  const chart = new TeamChart(Testing.app(), 'search', '4200', ENVIRONMENTS.staging);
  const index = new StatefulWorkload(chart, 'index', { runAs: 1000 });
  const server = index.addContainer({ image: 'registry.acme.example/search/index:4.2.0' });
  index.claim('index', { storage: Size.gibibytes(1) }).mount(server, '/var/lib');
  expect(index.findings.map(({ ruleId }) => ruleId)).toContain('data-off-claim');
});
