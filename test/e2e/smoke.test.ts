import { App, Chart } from 'cdk8s';
import { acceptUntestedBackups, usualProps } from '../../e2e/scenarios/servers/faults/usual-props';
import { Writer } from '../../e2e/scenarios/servers/faults/writer';
import { parseClasses } from '../../e2e/servers/smoke/classes';
import * as drivers from '../../e2e/servers/smoke/drivers';
import { checkCluster, serverOf } from '../../e2e/servers/smoke/requirements';
import { SERVER_CLASSES } from '../../projenrc/server-classes';
import * as library from '../../src';

describe('the server classes in the smoke suite', () => {
  test('are exactly the server classes that the library exports', () => {
    const exported = Object.entries<any>(library).filter(
      ([, value]) => value.prototype instanceof library.StatefulServer,
    );
    expect([...SERVER_CLASSES].sort()).toEqual(exported.map(([name]) => name).sort());
  });

  test('can be chosen in upper or lower case', () => {
    expect(parseClasses('mysql,Redis')).toEqual(['MySql', 'Redis']);
  });

  test('are listed in the error message if the user asks for an unknown class', () => {
    expect(() => parseClasses('Redis,Mongo')).toThrow('There is no class "Mongo". Choose from Postgres, MySql,');
  });
});

describe.each(Object.entries(drivers))('the smoke test of the server %s', (_name, driver) => {
  const chart = new Chart(new App(), 'chart', { namespace: 'smoke' });
  const server = driver.declare(chart, driver.name, usualProps(driver), library);
  acceptUntestedBackups(server);
  const context: any = { atEnd: () => undefined };
  server.connect(new Writer(context, driver.clientImage, driver.writer, 'node').declare(chart));

  test('creates no cluster role, load balancer or node port', () => {
    const outside = chart
      .toJson()
      .filter(({ kind, spec }) => kind.startsWith('Cluster') || ['LoadBalancer', 'NodePort'].includes(spec?.type));
    expect(outside).toEqual([]);
  });

  test("runs its client in the server's default image or in the published nats-box", () => {
    const serverImage = server.workload.containers[0].image.replace(/^docker\.io\/(library\/)?/, '');
    expect([serverImage, 'natsio/nats-box:0.19.7']).toContain(driver.clientImage);
  });
});

describe('the smoke suite refuses', () => {
  const kubectlWithoutServer = { run: async () => '' };
  const cluster = (nodeSpec: object): any => ({
    get: async (path: string) => ({ items: path === '/api/v1/nodes' ? [{ spec: nodeSpec }] : [] }),
  });

  test.each(['', __dirname, 'missing.yaml'])(
    'a kubeconfig path that is empty, is a directory or does not exist (case %#)',
    async (path) => {
      await expect(serverOf(path, kubectlWithoutServer)).rejects.toThrow('is not a file');
    },
  );

  test('a kubeconfig without a server, for which kubectl would use a default', async () => {
    await expect(serverOf(__filename, kubectlWithoutServer)).rejects.toThrow('names no server');
  });

  test('a cluster whose only node is cordoned', async () => {
    await expect(checkCluster(cluster({ unschedulable: true }))).rejects.toThrow('needs a schedulable node');
  });

  test('a cluster without a default StorageClass', async () => {
    await expect(checkCluster(cluster({}))).rejects.toThrow('needs a default StorageClass');
  });
});
