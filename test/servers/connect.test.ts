import { ApiObject, Chart, Lazy, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { ServerName, errorsOf, renderedServer, warningsOf } from './every-class';
import { rendered, variablesOf } from './support';
import {
  ConnectOptions,
  ConnectionDetails,
  Credentials,
  IStatefulServer,
  Postgres,
  RestoreSource,
  StatefulServer,
  Tls,
} from '../../src';
import { sampledTest } from '../sample';

const HOST = 'db-primary.prod.svc.cluster.local';
const SHOP = { credentials: Credentials.fromSecretName('shop') };
const DATABASE = { database: { name: 'shop', user: 'clerk', ...SHOP } };
const TLS = { tls: Tls.fromSecretName('certificate') };
const OPEN = { credentials: Credentials.none('a test') };
const names = (items: any[] = []) => items.map(({ name }) => name);
const deployment = (chart: Chart, container: Partial<kplus.ContainerProps> = {}) =>
  new kplus.Deployment(chart, 'app', { containers: [{ image: 'app:1', ...container }] });

describe('the variables option of connect()', () => {
  const podOf = (name: ServerName, props: object, options: ConnectOptions) =>
    renderedServer(name, props, (server, chart) => server.connect(deployment(chart), options)).object('Deployment').spec
      .template.spec;
  const given = (...call: Parameters<typeof podOf>) => variablesOf(podOf(...call).containers[0]);
  const LOGIN = { host: 'H', port: 'P', user: 'U', password: 'S' };

  test('a client gets the named variables and no others', () => {
    expect(given('Postgres', DATABASE, { variables: { ...LOGIN, database: 'D', url: 'URL' } })).toEqual({
      H: 'db-primary',
      P: '5432',
      D: 'shop',
      U: 'clerk',
      S: 'shop/password',
      URL: 'postgresql://clerk:$(S)@db-primary:5432/shop?sslmode=disable',
    });
  });

  sampledTest.each<[ServerName, string, string, string]>([
    ['MySql', 'db-primary', '3306', 'root'],
    ['Redis', 'db-primary', '6379', 'default'],
    ['Etcd', 'db-client', '2379', 'root'],
    ['Kafka', 'db-client.prod.svc.cluster.local', '9092', 'admin'],
    ['Nats', 'db-client', '4222', 'app'],
    ['ZooKeeper', 'db-client', '2181', 'app'],
  ])(
    'a client of %s gets the host, the port, the user and the password under the names that it chose',
    (name, H, P, U) => {
      expect(given(name, {}, { variables: LOGIN })).toEqual({ H, P, U, S: 'password/password' });
    },
  );

  test('an empty variables object causes a warning, unless the url option is set', () => {
    const warnings = (options: ConnectOptions) =>
      warningsOf('Redis', {}, (server, chart) => server.connect(deployment(chart), options));
    expect(warnings({ variables: {} })).toEqual([
      expect.stringMatching(/^server-client-variable: .* variables is empty/),
    ]);
    expect(warnings({ variables: {}, url: 'URL' })).toEqual([]);
  });

  test("variables that would overwrite the client's own are refused in one error that names them all", () => {
    const old = kplus.EnvValue.fromValue('old');
    expect(() =>
      renderedServer('Postgres', {}, (db, chart) =>
        db.connect(deployment(chart, { envVariables: { H: old, U: old } }), { variables: LOGIN }),
      ),
    ).toThrow(
      'already has the environment variables H, U, which would be overwritten; remove those variables, or leave them out',
    );
  });

  test('a client that asks only for a URL also gets a variable with the password, and an init container that checks the password', () => {
    const { containers, initContainers } = podOf('Redis', {}, { variables: { url: 'URL' } });
    expect(Object.entries(variablesOf(containers[0]))).toEqual([
      ['URL_PASSWORD', 'password/password'],
      ['URL', 'redis://default:$(URL_PASSWORD)@db-primary:6379'],
    ]);
    expect(names(initContainers)).toEqual(['check-url']);
  });

  test('a URL uses encodedPassword, while the password variable has the plain password', () => {
    const encodedPassword = Credentials.fromSecretName('password', { key: 'encoded' });
    expect(given('Redis', {}, { variables: { password: 'S' }, url: 'URL', encodedPassword })).toEqual({
      S: 'password/password',
      URL_PASSWORD: 'password/encoded',
      URL: 'redis://default:$(URL_PASSWORD)@db-primary:6379',
    });
  });

  test('the password and the CA are left out if the server has none', () => {
    const variables = { password: 'S', caFile: 'CA', url: 'URL' };
    expect(given('Redis', OPEN, { variables })).toEqual({ URL: 'redis://db-primary:6379' });
    expect(given('Redis', TLS, { variables }).CA).toBe('/etc/db-ca/ca.crt');
  });

  sampledTest.each<[string, ServerName, object]>([
    ['jdbc:postgresql://db-primary:5432/shop', 'Postgres', {}],
    [`jdbc:postgresql://${HOST}:5432/shop?sslmode=verify-full&sslrootcert=/etc/db-ca/ca.crt`, 'Postgres', TLS],
    ['jdbc:mysql://db-primary:3306/shop', 'MySql', {}],
  ])('the JDBC URL %s is set without an init container that checks the password', (JDBC, name, props) => {
    const { containers, initContainers } = podOf(name, { ...DATABASE, ...props }, { variables: { jdbcUrl: 'JDBC' } });
    expect([variablesOf(containers[0]), initContainers]).toEqual([{ JDBC }, undefined]);
  });

  sampledTest.each<[string, ServerName, ConnectOptions]>([
    ['prefix has no effect together with variables', 'Postgres', { prefix: 'DB_', variables: {} }],
    ['the URL is named in both url and variables.url', 'Postgres', { url: 'A', variables: { url: 'B' } }],
    ['variables has no property username; choose from host,', 'Postgres', { variables: { username: 'U' } as any }],
    [
      'variables.password must be the name of an environment variable',
      'Redis',
      { variables: { password: 'hunter2!' } },
    ],
    ['the variable DB would get two values', 'Postgres', { variables: { host: 'DB', database: 'DB' } }],
    ['the variable A_PASSWORD would get two values', 'Redis', { variables: { url: 'A', host: 'A_PASSWORD' } }],
    ['this Redis server has no value for variables.database; leave it out', 'Redis', { variables: { database: 'D' } }],
    ['this Redis server has no value for variables.jdbcUrl', 'Redis', { variables: { jdbcUrl: 'J' } }],
    ['no value for variables.database; set the database prop', 'MySql', { variables: { database: 'D' } }],
    ['URL is available only for SQL servers', 'Etcd', { variables: { url: 'URL' } }],
  ])('invalid options fail the synth with a message that contains: %s', (message, name, options) => {
    expect(() => podOf(name, {}, options)).toThrow(message);
    expect(() => podOf(name, {}, options)).not.toThrow('hunter2');
  });
});

describe('connect() with a plain ApiObject as the client', () => {
  const template = (container: object = {}, spec: object = {}) => ({
    metadata: { labels: { app: 'shop', version: '1' } },
    spec: { containers: [{ name: 'web', image: 'shop:1', ...container }], ...spec },
  });
  const selector = { matchLabels: { app: 'shop' } };
  const metadata = { name: 'shop' };
  const kubeDeployment = (chart: Chart, pod = template()) =>
    new kplus.k8s.KubeDeployment(chart, 'shop', { metadata, spec: { selector, template: pod } });
  const plain = (chart: Chart, kind: string, spec: object) =>
    new ApiObject(chart, 'shop', { apiVersion: 'example.com/v1', kind, metadata, spec });

  function connected(client: (chart: Chart) => unknown, ...calls: ConnectOptions[]) {
    const { objects, object } = renderedServer('Postgres', { ...DATABASE, ...TLS }, (db, chart) => {
      const declared = client(chart);
      for (const options of calls) db.connect(declared, options);
      db.workload.addNetworkPolicy();
    });
    const { spec } = objects.find((each) => each.metadata.name === 'shop');
    const pod = (spec.jobTemplate?.spec ?? spec).template?.spec ?? spec;
    return { pod, admitted: object('NetworkPolicy').spec.ingress.at(-1) };
  }

  sampledTest.each<[string, (chart: Chart) => unknown]>([
    ['KubeDeployment', kubeDeployment],
    [
      'KubeCronJob',
      (chart) =>
        new kplus.k8s.KubeCronJob(chart, 'shop', {
          metadata,
          spec: { schedule: '0 0 * * *', jobTemplate: { spec: { template: template() } } },
        }),
    ],
    [
      'KubePod',
      (chart) =>
        new kplus.k8s.KubePod(chart, 'shop', {
          metadata: { ...metadata, labels: { app: 'shop' } },
          spec: template().spec,
        }),
    ],
    ['custom resource', (chart) => plain(chart, 'Rollout', { selector, template: template() })],
    [
      'object with a lazy spec',
      (chart) => plain(chart, 'Rollout', Lazy.any({ produce: () => ({ template: template() }) })),
    ],
  ])('gives a %s the same variables, CA volume and init container as a cdk8s-plus workload', (_, client) => {
    const ofPlus = (chart: Chart) =>
      new kplus.Deployment(chart, 'shop', { metadata, containers: [{ image: 'shop:1' }] });
    const parts = ({ pod: { containers, initContainers, volumes } }: ReturnType<typeof connected>) => ({
      env: containers[0].env,
      mounts: containers[0].volumeMounts,
      initContainers,
      volumes,
    });
    const actual = parts(connected(client, { url: 'URL' }));
    expect(actual).toEqual(parts(connected(ofPlus, { url: 'URL' })));
    expect(actual.initContainers[0].resources.limits).toEqual({ cpu: '50m', memory: '32Mi' });
  });

  test("keeps the client's variables, resources and init containers, and orders variables so that references expand", () => {
    const own = {
      env: [
        { name: 'A', value: 'a' },
        { name: 'DSN', value: '$(S)' },
        { name: 'H', value: HOST },
      ],
      resources: { limits: { cpu: kplus.k8s.Quantity.fromString('2') } },
    };
    const { pod } = connected(
      (chart) => kubeDeployment(chart, template(own, { initContainers: [{ name: 'migrate', image: 'shop:1' }] })),
      { variables: { host: 'H', password: 'S', url: 'URL' } },
      { variables: { url: 'SECOND' } },
    );
    expect(names(pod.containers[0].env)).toEqual(['A', 'H', 'S', 'URL', 'DSN', 'SECOND_PASSWORD', 'SECOND']);
    expect(pod.containers[0].resources).toEqual({ limits: { cpu: '2' } });
    expect(pod.initContainers.map(({ name, env }: any) => [name, names(env)])).toEqual([
      ['check-url', ['URL_VARIABLE', 'SOURCE', 'PASSWORD']],
      ['check-second', ['URL_VARIABLE', 'SOURCE', 'PASSWORD']],
      ['migrate', ['H', 'S', 'URL', 'SECOND_PASSWORD', 'SECOND']],
    ]);
    expect([names(pod.volumes), names(pod.containers[0].volumeMounts)]).toEqual([['db-ca'], ['db-ca']]);
  });

  test('finds the pod template anywhere in a custom resource, and fails if there are several', () => {
    const envOf = (spec: object) =>
      renderedServer('Postgres', {}, (db, chart) =>
        db.connect(plain(chart, 'ScaledJob', spec), { variables: { host: 'H' } }),
      ).object('ScaledJob').spec.jobs[0].template.spec.containers[0].env;
    const job = { template: template() };
    expect(envOf({ jobs: [job] })).toEqual([{ name: 'H', value: 'db-primary' }]);
    expect(() => envOf({ jobs: [job, job] })).toThrow('the ScaledJob has more than one pod template with containers');
  });

  test('changes only the containers that are listed by name, and fails for an unknown name', () => {
    const client = (chart: Chart) => kubeDeployment(chart, template({}, { initContainers: [{ name: 'assets' }] }));
    const { pod } = connected(client, { containers: ['web'], variables: { host: 'H' } });
    expect([names(pod.containers[0].env), pod.initContainers]).toEqual([['H'], [{ name: 'assets' }]]);
    expect(() => connected(client, { containers: ['wbe'] })).toThrow('choose from web, assets');
  });

  test('allows the client in the NetworkPolicy by its selector, not by pod labels that can change in an update', () => {
    expect(connected(kubeDeployment, {}).admitted).toEqual({
      from: [{ podSelector: selector, namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'prod' } } }],
      ports: [{ port: 5432, protocol: 'TCP' }],
    });
  });

  test('refuses client pods without labels only if the server has a NetworkPolicy', () => {
    const job = (chart: Chart) => plain(chart, 'Job', { template: { spec: template().spec } });
    expect(() => connected(job, {})).toThrow("the client's pods have no labels");
    expect(warningsOf('Redis', {}, (server, chart) => server.connect(job(chart)))).toEqual([]);
  });

  test('refuses to overwrite a variable that has another value, and refuses an object without a pod template', () => {
    const client = (chart: Chart) => kubeDeployment(chart, template({ env: [{ name: 'H', value: 'old' }] }));
    expect(() => connected(client, { variables: { host: 'H' } })).toThrow(
      'already has the environment variable H, which would be overwritten; remove that variable, or leave it out of variables',
    );
    expect(() => connected((chart) => plain(chart, 'HelmRelease', {}), {})).toThrow(
      'the HelmRelease has no pod template with containers; pass a workload; for other objects, use the values of ConnectionDetails.of()',
    );
  });
});

describe('ConnectionDetails.of()', () => {
  test('returns the address, the login, the URLs and the CA for the database prop of a server', () => {
    expect({ ...ConnectionDetails.of(renderedServer('Postgres', { ...DATABASE, ...TLS }).server) }).toEqual({
      host: HOST,
      port: 5432,
      database: 'shop',
      user: 'clerk',
      passwordSecretName: 'shop',
      passwordSecretKey: 'password',
      url: `postgresql://clerk@${HOST}:5432/shop?sslmode=verify-full&sslrootcert=/etc/db-ca/ca.crt`,
      jdbcUrl: `jdbc:postgresql://${HOST}:5432/shop?sslmode=verify-full&sslrootcert=/etc/db-ca/ca.crt`,
      caSecretName: 'certificate',
      caFile: '/etc/db-ca/ca.crt',
    });
  });

  test('returns the database, the name and the Secret of a read-only user that was added', () => {
    const db = renderedServer('MySql', {}).server as Postgres;
    const credentials = Credentials.fromSecretName('users', { key: 'reports' });
    expect(ConnectionDetails.of(db.addDatabase('crm', SHOP).addReadOnlyUser('reports', { credentials }))).toMatchObject(
      {
        database: 'crm',
        user: 'reports',
        passwordSecretName: 'users',
        passwordSecretKey: 'reports',
      },
    );
  });

  test('returns only the host, the port and the URL for a Redis without a password', () => {
    const details = ConnectionDetails.of(renderedServer('Redis', OPEN).server);
    expect({ ...details }).toEqual({ host: HOST, port: 6379, url: `redis://${HOST}:6379` });
  });

  test('throws for a custom implementation of IStatefulServer', () => {
    expect(() => ConnectionDetails.of({} as IStatefulServer)).toThrow('for another server, use its endpoint');
  });
});

describe('a client of a server with added databases', () => {
  const withCrm = (props: object, use: (db: Postgres, chart: Chart) => unknown) =>
    errorsOf('Postgres', props, (db, chart) => {
      use(db as Postgres, chart);
      (db as Postgres).addDatabase('crm', SHOP);
    });
  const connect = (db: IStatefulServer, chart: Chart) => db.connect(deployment(chart));

  test('gets an error if it connects as the administrator, even if the database is added after connect()', () => {
    expect(withCrm({}, connect)).toEqual([
      'server-client-administrator: connect(app): the client logs in as the administrator and not to an added database (crm), ' +
        'so the application does not find its data; use the result of addDatabase() instead of the server; for a tool such as pgAdmin, pass { asAdministrator: true }',
    ]);
    expect(withCrm({}, (db) => ConnectionDetails.of(db))).toEqual([
      expect.stringMatching(/^server-client-administrator: ConnectionDetails.of\(\): /),
    ]);
  });

  test('gets an error if it connects as the administrator instead of to a database that restoreFrom copies from an old server', () => {
    const copying = (name: ServerName, databases?: string[], props = {}) =>
      errorsOf(name, { ...props, restoreFrom: RestoreSource.fromServer({ host: 'old', ...SHOP, databases }) }, connect);
    expect(copying('Postgres', ['shop'])).toEqual([
      'server-client-administrator: connect(app): the client logs in as the administrator and not to a copied database (shop), ' +
        'so the application does not find its data; set the database prop, with the name that the database has on the old server; for a tool such as pgAdmin, pass { asAdministrator: true }',
    ]);
    expect(copying('MariaDb')).toEqual([expect.stringContaining('not to a copied database, so')]);
    expect(
      [
        copying('Postgres'),
        copying('Postgres', ['postgres']),
        copying('MariaDb', ['shop'], DATABASE),
        copying('Redis'),
      ].flat(),
    ).toEqual([]);
  });

  test('gets no error if it connects as the user of a database, or if the error is acknowledged', () => {
    expect(withCrm(DATABASE, connect)).toEqual([]);
    expect(withCrm({}, (db, chart) => connect(db.addDatabase('wiki', SHOP), chart))).toEqual([]);
    expect(withCrm({ workload: { acknowledge: { 'server-client-administrator': 'pgAdmin' } } }, connect)).toEqual([]);
    expect(warningsOf('Postgres', {}, connect)).toEqual([]);
  });
});

describe('a client that refers to a variable of connect() by its default name, such as $(REDIS_PASSWORD)', () => {
  const referring = (value: string, ...calls: ConnectOptions[]) =>
    errorsOf('Postgres', {}, (db, chart) => {
      const client = deployment(chart);
      for (const options of calls) db.connect(client, options);
      client.containers[0].env.addVariable('DSN', kplus.EnvValue.fromValue(value));
    });

  test('gets an error if a prefix has renamed the variable', () => {
    expect(referring('a:$(PGPASSWORD)', { prefix: 'DB_' })).toEqual([
      'server-client-variable: connect(app): container main refers to $(PGPASSWORD), which connect() does not set because of prefix, ' +
        'so the reference is not expanded; write $(DB_PASSWORD)',
    ]);
  });

  test('gets an error if the variables option has renamed or omitted the variable, even if the client is a plain ApiObject', () => {
    const spec = { containers: [{ name: 'web', args: ['$(REDIS_PASSWORD)@$(REDIS_HOST)'] }] };
    const errors = errorsOf('Redis', {}, (server, chart) =>
      server.connect(new kplus.k8s.KubePod(chart, 'app', { spec }), { variables: { password: 'PASS' } }),
    );
    expect(errors.map((line) => line.split('; ')[1])).toEqual([
      'refer to a name that you have listed in variables',
      'write $(PASS)',
    ]);
  });

  test('gets no error if the reference is escaped, or if another call of connect() sets the variable', () => {
    expect(referring('$$(PGPASSWORD) $PGPASSWORD $(DB_PASSWORD) $(OTHER)', { prefix: 'DB_' })).toEqual([]);
    expect(referring('$(PGPASSWORD)', { prefix: 'DB_' }, {})).toEqual([]);
  });
});

describe("a connection URL's password that is in a Secret of the same cdk8s app", () => {
  const withSecret = (body: object, options: ConnectOptions = { url: 'URL' }, namespace = 'prod') =>
    errorsOf('Redis', {}, (server: StatefulServer, chart) => {
      server.connect(deployment(chart), options);
      const secrets = new Chart(chart.node.root, 'secrets', { namespace });
      new kplus.k8s.KubeSecret(secrets, 'secret', { metadata: { name: 'password' }, ...body });
    });

  test.each([{ stringData: { password: 'hunter2/+' } }, { data: { password: btoa('hunter2\n') } }])(
    'gets an error that does not reveal it if it has characters that a URL cannot contain (case %#)',
    (body) => {
      expect(withSecret(body)).toEqual([
        'server-client-password: connect(app): the value in the key password of the Secret password cannot be put into URL as it is, ' +
          "so an init container will stop the client from starting; use only letters, digits and -._~=!*'() in the password, " +
          'or pass a percent-encoded copy as encodedPassword',
      ]);
    },
  );

  sampledTest.each([
    "azAZ09-._~=!*'()",
    '${PASSWORD}',
    '$DB_PASSWORD',
    '<path:shop#password>',
    'ENC[AES256_GCM,data:a/b]',
  ])('gets no error if it is URL-safe or a placeholder, such as %s', (password) =>
    expect(withSecret({ stringData: { password } })).toEqual([]),
  );

  test('gets no error if the client uses no URL, or if the Secret is in another namespace', () => {
    const body = { stringData: { password: 'a/b' } };
    expect([...withSecret(body, {}), ...withSecret(body, { url: 'URL' }, 'staging')]).toEqual([]);
  });

  test.each([
    ['%C3%A9%2fb', 0],
    ['é/b', 1],
    ['old', 1],
  ])(
    'gets an error unless encodedPassword is its percent-encoded form (encodedPassword: %s, errors: %i)',
    (encoded, count) => {
      const encodedPassword = Credentials.fromSecretName('password', { key: 'encoded' });
      expect(withSecret({ stringData: { password: 'é/b', encoded } }, { url: 'URL', encodedPassword })).toHaveLength(
        count,
      );
    },
  );
});

describe('copying only some databases from another server', () => {
  const copying = (databases: string[] | undefined, props: object, ...added: string[]) =>
    errorsOf('MySql', { ...props, restoreFrom: RestoreSource.fromServer({ host: 'old', ...SHOP, databases }) }, (db) =>
      added.forEach((name) => (db as Postgres).addDatabase(name, SHOP)),
    );

  test('gets an error if the database that the new server declares is not among them', () => {
    expect(copying(['store'], DATABASE)).toEqual([
      'server-copy-database: restoreFrom.databases: only store would be copied, so the clients of shop would get an empty database; ' +
        'declare the database under the name that it has on the old server, and list that name in databases',
    ]);
    expect(copying(['store'], {}, 'crm')).toHaveLength(1);
  });

  test('gets no error if a declared database is among them, if none is declared, or if all are copied', () => {
    expect([
      ...copying(['store', 'shop'], DATABASE, 'crm'),
      ...copying(undefined, DATABASE),
      ...copying(['store'], {}),
      ...copying(['store'], {}, 'store', 'crm'),
    ]).toEqual([]);
  });
});

test("connect() fails if the client has a namespace and the server has none, and advises giving the server the client's namespace", () => {
  expect(() =>
    rendered((chart) => {
      const props = { version: '17-trixie', storage: Size.gibibytes(1), ...SHOP };
      new Postgres(new Chart(chart.node.root, 'data'), 'db', props).connect(deployment(chart));
    }),
  ).toThrow("give the server's chart the namespace prod; or copy the password");
});
