import { spawnSync } from 'child_process';
import { Chart, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { rendered, variablesOf, withOpenPeerPort } from './support';
import {
  ConnectOptions,
  Credentials,
  Etcd,
  IStatefulServer,
  MySql,
  Postgres,
  Redis,
  StatefulWorkload,
  Tls,
} from '../../src';
import { describeOnLinux } from '../on-linux';
import { sampledTest } from '../sample';

const BASE = {
  storage: Size.gibibytes(5),
  credentials: Credentials.fromSecretName('admin'),
};
const DATABASE = { database: { name: 'shop', credentials: Credentials.fromSecretName('shop') } };
const TLS = { tls: Tls.fromSecretName('certificate') };
const OPEN = { credentials: Credentials.none('a test') };
const ENCODED = Credentials.fromSecretName('shop', { key: 'encoded' });

type Declare = (chart: Chart) => IStatefulServer;
const postgres =
  (props: object = DATABASE): Declare =>
  (chart) =>
    new Postgres(chart, 'db', { version: '17.10', ...BASE, ...props });
const mySql =
  (props: object = {}): Declare =>
  (chart) =>
    new MySql(chart, 'db', { version: '8.4.10', ...BASE, ...props });
const redis =
  (props: object = {}): Declare =>
  (chart) =>
    new Redis(chart, 'cache', { version: '8.8.0', ...BASE, ...props });
const cache: Declare = (chart) =>
  Redis.cache(chart, 'cache', {
    version: '8.8.0',
    memory: Size.mebibytes(256),
    credentials: BASE.credentials,
  });
const etcd: Declare = (chart) => withOpenPeerPort(new Etcd(chart, 'etcd', { version: '3.6.5', ...BASE }));
const names = (items: any[]) => items.map(({ name }) => name);
const values = (variables: Record<string, string>) =>
  Object.fromEntries(Object.entries(variables).map(([name, value]) => [name, kplus.EnvValue.fromValue(value)]));

/** The pod spec of a Deployment that is connected to each server. */
function clientOf(props: kplus.DeploymentProps, ...calls: Array<[Declare, ConnectOptions?]>): any {
  const { object } = rendered((chart) => {
    const client = new kplus.Deployment(chart, 'shop', { containers: [{ image: 'shop:1' }], ...props });
    for (const [declare, options] of calls) declare(chart).connect(client, options);
  });
  return object('Deployment').spec.template.spec;
}

describe('the url option of connect()', () => {
  const DB = 'db-primary';
  const CACHE = 'cache-primary:6379';

  sampledTest.each<[string, Declare]>([
    [`postgresql://shop:$(PGPASSWORD)@${DB}:5432/shop?sslmode=disable`, postgres()],
    [
      `postgresql://postgres:$(PGPASSWORD)@${DB}.prod.svc.cluster.local:5432/postgres?sslmode=verify-full&sslrootcert=/etc/db-ca/ca.crt`,
      postgres(TLS),
    ],
    [`postgresql://postgres@${DB}:5432/postgres?sslmode=disable`, postgres(OPEN)],
    [`mysql://shop:$(MYSQL_PASSWORD)@${DB}:3306/shop`, mySql(DATABASE)],
    [`mysql://root:$(MYSQL_PASSWORD)@${DB}:3306/`, mySql()],
    [`redis://default:$(REDIS_PASSWORD)@${CACHE}`, redis()],
    ['rediss://default:$(REDIS_PASSWORD)@cache-primary.prod.svc.cluster.local:6379', redis(TLS)],
    [`redis://${CACHE}`, redis(OPEN)],
    [`redis://default:$(REDIS_PASSWORD)@${CACHE}`, cache],
  ])('adds the URL %s as the last environment variable', (value, declare) => {
    const { containers, initContainers = [] } = clientOf({}, [declare, { url: 'URL' }]);
    expect(containers[0].env.at(-1)).toEqual({ name: 'URL', value });
    expect(names(initContainers)).toEqual(value.includes('PASSWORD') ? ['check-url'] : []);
  });

  test('builds the URL from $(CACHE_PASSWORD) if the prefix is CACHE_, and from encodedPassword if that is given', () => {
    const urlOf = (options: ConnectOptions) =>
      variablesOf(clientOf({}, [redis(), { url: 'URL', ...options }]).containers[0]);
    expect(urlOf({ prefix: 'CACHE_' }).URL).toBe(`redis://default:$(CACHE_PASSWORD)@${CACHE}`);
    expect(urlOf({ encodedPassword: ENCODED })).toMatchObject({
      REDIS_PASSWORD: 'admin/password',
      URL_PASSWORD: 'shop/encoded',
      URL: `redis://default:$(URL_PASSWORD)@${CACHE}`,
    });
  });

  test("adds one password-checking init container per URL, which runs before the user's init containers and gets only the variables that it needs", () => {
    const { initContainers } = clientOf(
      { initContainers: [{ name: 'migrate', image: 'shop:1' }] },
      [postgres(), { url: 'DATABASE_URL' }],
      [redis(), { url: 'REDIS_URL' }],
    );
    expect(names(initContainers)).toEqual(['check-database-url', 'check-redis-url', 'migrate']);
    expect(variablesOf(initContainers[0])).toEqual({
      URL_VARIABLE: 'DATABASE_URL',
      SOURCE: 'the key password of the Secret shop',
      PASSWORD: 'shop/password',
    });
    expect(names(initContainers[2].env)).toEqual(expect.arrayContaining(['DATABASE_URL', 'REDIS_URL']));
  });

  test('adds an init container that is small, meets the restricted Pod Security level, and has no text that Flux would substitute', () => {
    const [check] = clientOf({}, [postgres(), { url: 'URL', encodedPassword: ENCODED }]).initContainers;
    expect(check).toMatchObject({
      image: 'docker.io/library/busybox:1.37.0',
      resources: { requests: { cpu: '50m', memory: '32Mi' }, limits: { cpu: '50m', memory: '32Mi' } },
      securityContext: {
        runAsUser: 65534,
        runAsNonRoot: true,
        allowPrivilegeEscalation: false,
        capabilities: { drop: ['ALL'] },
        seccompProfile: { type: 'RuntimeDefault' },
      },
    });
    expect(JSON.stringify([check, clientOf({}, [postgres(), { url: 'URL' }])])).not.toMatch(/\$[${]/);
  });

  test('sets no runAsUser on the init container that checks the password if the pod sets one, or if arbitraryUser is set', () => {
    const userOf = (props: kplus.DeploymentProps, declare: Declare) =>
      clientOf(props, [declare, { url: 'URL' }]).initContainers[0].securityContext.runAsUser;
    expect(userOf({ securityContext: { user: 1000 } }, postgres())).toBeUndefined();
    expect(userOf({}, postgres({ arbitraryUser: true }))).toBeUndefined();
  });

  test('works with a StatefulWorkload as the client, and its init container causes no finding', () => {
    const { server: client, object } = rendered((chart) => {
      const workload = new StatefulWorkload(chart, 'shop', { replicas: 2, containers: [{ image: 'shop:1' }] });
      postgres()(chart).connect(workload, { url: 'URL' });
      return workload;
    });
    expect(names(object('StatefulSet', 'shop').spec.template.spec.initContainers)).toEqual(['check-url']);
    expect(client.findings.filter(({ path }) => path.includes('initContainers'))).toEqual([]);
  });

  sampledTest.each<[string, Declare, ConnectOptions]>([
    ['URL is available only for SQL servers and for Redis without Sentinel', redis({ sentinel: {} }), { url: 'URL' }],
    ['URL is available only for SQL servers and for Redis without Sentinel', etcd, { url: 'URL' }],
    ['the url option must be the name of an environment variable', postgres(), { url: 'postgres://shop:hunter2@db' }],
    ['connect() already sets PGHOST', postgres(), { url: 'PGHOST' }],
    ['encodedPassword has no effect', postgres(), { encodedPassword: ENCODED }],
    ['not a cdk8s-plus container', postgres(), { containers: ['main'] }],
  ])('fails the synth when it is misused, with a message that contains: %s', (message, declare, options) => {
    expect(() => clientOf({}, [declare, options])).toThrow(message);
    expect(() => clientOf({}, [declare, options])).not.toThrow('hunter2');
  });

  test('is refused for a client that is not a workload', () => {
    expect(() => rendered((chart) => postgres()(chart).connect(new kplus.ConfigMap(chart, 'shop')))).toThrow(
      'the client is not a cdk8s-plus workload or an ApiObject',
    );
  });

  test('fails the synth instead of overwriting an existing variable of the same name', () => {
    const containers = [{ image: 'shop:1', envVariables: values({ URL: 'sqlite://' }) }];
    expect(() => clientOf({ containers }, [postgres(), { url: 'URL' }])).toThrow('pass another name as url');
  });
});

describeOnLinux('the init container that checks whether a password fits into a URL', () => {
  function check(
    options: ConnectOptions,
    variables: Record<string, string>,
  ): { status: number | null; stderr: string } {
    const [{ command }] = clientOf({}, [postgres(), { url: 'URL', ...options }]).initContainers;
    // The printf of bash decodes \x as that of busybox does. The scenario "clients" runs the check in busybox.
    return spawnSync('bash', ['--norc', '-c', command[2].replace('/dev/termination-log', '/dev/null')], {
      env: { PATH: process.env.PATH, LC_ALL: 'C', URL_VARIABLE: 'URL', SOURCE: 'the Secret', ...variables },
      encoding: 'utf8',
    });
  }

  test('accepts a password that has every kind of permitted character', () => {
    expect(check({}, { PASSWORD: "azAZ09-._~=!*'()" })).toMatchObject({ status: 0, stderr: '' });
  });

  sampledTest.each([...'@/%# +?:&$\\"[é\n'])(
    'fails for a password that contains %j, without printing the password',
    (character) => {
      const { status, stderr } = check({}, { PASSWORD: `hunter2${character}` });
      expect(status).toBe(1);
      expect(stderr).toContain('The password in the Secret cannot be put into URL.');
      expect(stderr).not.toContain('hunter2');
    },
  );

  sampledTest.each<[string, string, number]>([
    ['@/%# é\\n\n', '%40%2f%25%23%20%C3%A9%5Cn%0A', 0],
    ['%41a', '%2541a', 0],
    ['plain', 'plain', 0],
    ['a b', 'a+b', 1],
    ['a/b', 'a/b', 1],
    ['new', 'old', 1],
    ['a\n', 'a', 1],
    ['\x04', '%4', 1],
  ])(
    'succeeds only if encodedPassword is the percent-encoded password (password: %j, encoded: %j, exit code: %i)',
    (PASSWORD, copy, status) => {
      expect(check({ encodedPassword: ENCODED }, { PASSWORD, ENCODED: copy }).status).toBe(status);
    },
  );
});

describe("the order of a client's environment variables", () => {
  const OF_POSTGRES = ['PGHOST', 'PGREADHOST', 'PGPORT', 'PGDATABASE', 'PGUSER', 'PGPASSWORD'];
  const OF_REDIS = ['REDIS_HOST', 'REDIS_READ_HOST', 'REDIS_PORT', 'REDIS_PASSWORD'];
  const orderOf = (own: Array<Record<string, string>>, ...calls: Array<[Declare, ConnectOptions?]>) => {
    const containers = own.map((each, i) => ({ name: `c${i}`, image: 'shop:1', envVariables: values(each) }));
    return clientOf({ containers }, ...calls).containers.map(({ env }: any) => names(env));
  };

  test('the variables of connect() are inserted before the first variable of each container that refers to one of them', () => {
    const referring = { A: 'a', DSN: 'postgres://$(PGUSER)@$(PGHOST)/$(A)', COPY: '$(DSN)' };
    expect(orderOf([referring, { A: '$$(PGUSER)', B: '$(A) $(PGUSERS) $PGUSER' }], [postgres()])).toEqual([
      ['A', ...OF_POSTGRES, 'DSN', 'COPY'],
      ['A', 'B', ...OF_POSTGRES],
    ]);
  });

  test('a variable that refers to two servers and a URL comes after the variables of both', () => {
    expect(orderOf([{ BOTH: '$(PGHOST) $(REDIS_URL)/1' }], [postgres()], [redis(), { url: 'REDIS_URL' }])).toEqual([
      [...OF_POSTGRES, ...OF_REDIS, 'REDIS_URL', 'BOTH'],
    ]);
  });

  test('a variable comes after those that it refers to, even if two containers share one envVariables object', () => {
    const envVariables = values({ DSN: '$(PGHOST)' });
    const containers = ['web', 'worker'].map((name) => ({ name, image: 'shop:1', envVariables }));
    expect(clientOf({ containers }, [postgres()]).containers.map(({ env }: any) => names(env))).toEqual([
      [...OF_POSTGRES, 'DSN'],
      [...OF_POSTGRES, 'DSN'],
    ]);
  });
});
