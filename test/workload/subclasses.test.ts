// The type check of the tests proves that these subclasses compile.
import { Chart, Size, Testing } from 'cdk8s';
import { Construct } from 'constructs';
import {
  CoreDnsPatch,
  Credentials,
  DnsPlatform,
  PodDisruptionBudget,
  Postgres,
  StatefulWorkload,
  UpdatePolicy,
} from '../../src';
import { SERVER_NAMES, declaredServer } from '../servers/every-class';

/** Usual names for the fields and methods of a subclass. */
const NAMES = [
  ...['props', 'settings', 'members', 'config', 'options', 'registry', 'level', 'jobs', 'input', 'body', 'ops'],
  ...['databases', 'engine', 'scheme', 'spec', 'object', 'main', 'validate', 'render', 'add', 'addServer', 'publish'],
];
const containers = [{ image: 'example.com/db:1.0', portNumber: 5000 }];

class Cluster extends StatefulWorkload {
  private readonly settings = { verbose: true };
  private readonly members: string[] = ['a', 'b'];

  public constructor(
    scope: Construct,
    private readonly props: { readonly size: number },
  ) {
    super(scope, 'db', { replicas: props.size, runAs: 1000, ordinalsStart: 1, updatePolicy: UpdatePolicy.onDelete() });
    this.addContainer({ ...containers[0], args: [this.config()] });
  }

  private config(): string {
    return `${this.props.size} ${this.members.join()} ${this.settings.verbose}`;
  }
}

class TeamDatabase extends Postgres {
  public constructor(
    scope: Construct,
    private readonly props: { readonly team: string },
    private readonly databases = ['wiki', 'shop'],
  ) {
    const credentials = Credentials.fromSecretName('password');
    super(scope, 'db', { version: '17.10', storage: Size.gibibytes(1), credentials });
    for (const name of this.databases) this.addDatabase(`${this.props.team}_${name}`, { credentials });
  }
}

class ClusterDns extends CoreDnsPatch {
  public constructor(
    scope: Construct,
    public readonly props: { readonly key: string },
  ) {
    super(scope, 'dns', { platform: DnsPlatform.k3s(), ownsConfiguration: true });
  }
}

const newChart = () => new Chart(Testing.app(), 'chart', { namespace: 'prod' });
const ofKind = (chart: Chart, kind: string) => Testing.synth(chart).find((object) => object.kind === kind);

test('a subclass of StatefulWorkload with the fields props, settings and members keeps its update policy and ordinals', () => {
  const chart = newChart();
  new Cluster(chart, { size: 3 });
  const { updateStrategy, ordinals, template } = ofKind(chart, 'StatefulSet').spec;
  expect([updateStrategy, ordinals]).toEqual([{ type: 'OnDelete' }, { start: 1 }]);
  expect(template.spec.containers[0].args).toEqual(['3 a,b true']);
});

test('a subclass of Postgres with the fields props and databases can add databases', () => {
  const chart = newChart();
  new TeamDatabase(chart, { team: 'red' });
  expect(JSON.stringify(Testing.synth(chart))).toContain('red_wiki');
});

test('a subclass of CoreDnsPatch with the field props renders its patch', () => {
  const chart = newChart();
  new Cluster(chart, { size: 3 });
  const dns = new Chart(chart.node.root, 'dns');
  new ClusterDns(dns, { key: 'team' });
  expect(Object.keys(ofKind(dns, 'ConfigMap').data)).toEqual(['cdk8s-stateful.server']);
});

test.each<[string, (chart: Chart) => Construct]>([
  ['StatefulWorkload', (chart) => new StatefulWorkload(chart, 'db', { replicas: 3, runAs: 1000, containers })],
  ['PodDisruptionBudget', (chart) => new PodDisruptionBudget(chart, 'web', { selector: { app: 'web' }, replicas: 3 })],
  [
    'CoreDnsPatch',
    (chart) => {
      new StatefulWorkload(chart, 'db', { replicas: 3, runAs: 1000, containers });
      return new CoreDnsPatch(new Chart(chart.node.root, 'dns'), 'patch', {
        platform: DnsPlatform.k3s(),
        ownsConfiguration: true,
      });
    },
  ],
  ...SERVER_NAMES.map((name): [string, (chart: Chart) => Construct] => [
    name,
    (chart) => declaredServer(chart, name, {}),
  ]),
])('%s renders the same after JavaScript has given it fields with usual names', (_, declare) => {
  const yamlWith = (names: readonly string[]) => {
    const chart = newChart();
    const construct = declare(chart);
    for (const name of names) Reflect.set(construct, name, { of: 'the subclass' });
    return (chart.node.root as ReturnType<typeof Testing.app>).synthYaml();
  };
  expect(yamlWith(NAMES)).toBe(yamlWith([]));
});
