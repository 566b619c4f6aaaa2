// Declarations with every server class with `restrictNetwork()`, and images with stated facts.
import { Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { allClasses } from './recoveries';
import { Declaration, Options, ServerClass, declaration, declarationsOf } from './servers';
import type { ImageFacts } from '../../../../src';
import type { Library } from '../released-sources';

const IMAGES: Readonly<Record<string, ImageFacts>> = {
  'example.com/ledger': { user: 'ledger', runAs: 1000, dataDirectories: ['/data'], volumes: ['/data'] },
  'example.com/orders-db': { builtFrom: 'postgres:17' },
};

/** The class with its NetworkPolicies. Its options become a single one, which keeps the number of declarations small. */
function restricted({ create, required, options, alternatives }: ServerClass): ServerClass {
  const everyOption: Options[string] = (chart) =>
    Object.assign({}, ...Object.values(options).map((option) => option(chart)));
  return {
    create: (chart, id, props) => {
      const range = (name: string, cidr: string) => [kplus.NetworkPolicyIpBlock.ipv4(chart, `${name}-range`, cidr)];
      const server = create(chart, id, props);
      server.restrictNetwork({
        bucket: range('bucket', '192.0.2.0/25'),
        bucketPorts: [443, 9000],
        restoreSource: range('source', '192.0.2.128/25'),
        upload: range('upload', '198.51.100.0/24'),
        clients: range('clients', '203.0.113.0/25'),
        upstreams: range('upstreams', '203.0.113.128/25'),
      });
      return server;
    },
    required,
    options: { 'its options': everyOption },
    alternatives,
  };
}

function withStatedFacts(lib: Library, image: string, mountPath: string): Declaration {
  return declaration(`${image} with stated facts and a PVC at ${mountPath}`, (chart) => {
    chart.node.setContext(lib.ClusterContext.IMAGES, IMAGES);
    const workload = new lib.StatefulWorkload(chart, 'own', { replicas: 3, runAs: 1000 });
    const container = workload.addContainer({ image, ports: [{ name: 'api', number: 5432 }] });
    workload.claim('data', { storage: Size.gibibytes(5) }).mount(container, mountPath);
  });
}

export function networkDeclarations(lib: Library): Declaration[] {
  const classes = Object.entries(allClasses(lib)).map(([name, earlier]) => [
    `${name} and restrictNetwork()`,
    restricted(earlier),
  ]);
  return [
    ...declarationsOf(Object.fromEntries(classes)),
    declaration("Redis in Istio's ambient mode", (chart) => {
      const { create, required } = allClasses(lib).Redis;
      create(chart, 'server', required).restrictNetwork({ mesh: lib.ServiceMesh.ISTIO_AMBIENT });
    }),
    withStatedFacts(lib, 'example.com/ledger:4.2', '/data'),
    // These PVCs miss the data. Stated facts give at most a warning, so the synth must still pass.
    withStatedFacts(lib, 'example.com/ledger:4.2', '/srv'),
    withStatedFacts(lib, 'example.com/orders-db:3.1', '/var/lib/postgresql'),
  ];
}
