import * as kplus from 'cdk8s-plus-28';
import {
  ExternalServicesOptions,
  ExternalTrafficPolicy,
  ManifestChecker,
  StatefulWorkload,
  StatefulWorkloadProps,
} from '../../src';
import { rendered } from '../servers/support';

const HOST = 'queue-{ordinal}.example.com';

function queue(
  options: Partial<ExternalServicesOptions> = {},
  props: StatefulWorkloadProps = {},
  before?: (workload: StatefulWorkload) => unknown,
) {
  return rendered((chart) => {
    const workload = new StatefulWorkload(chart, 'queue', { replicas: 2, runAs: 1000, ...props });
    before?.(workload);
    const sourceRanges = options.nodePortBase === undefined ? ['0.0.0.0/0'] : undefined;
    workload.addExternalServices({ host: HOST, port: 'outside', sourceRanges, ...options });
    workload.addContainer({
      image: 'queue:1',
      args: [workload.self(HOST)],
      ports: [
        { name: 'peer', number: 6000 },
        { name: 'outside', number: 7000 },
      ],
      readiness: kplus.Probe.fromTcpSocket({ port: 7000 }),
    });
    return workload;
  });
}

test('addExternalServices() gives each pod a LoadBalancer Service for one port, with an external-dns host name', () => {
  const { object, yaml } = queue({
    sourceRanges: ['203.0.113.0/24', '2001:db8::/32'],
    externalTrafficPolicy: ExternalTrafficPolicy.LOCAL,
    loadBalancerClass: 'example.com/lb',
    annotations: { name: 'lb-{ordinal+1}' },
  });
  const { metadata, spec } = object('Service', 'queue-1-external');
  expect(metadata.annotations).toEqual({
    'external-dns.alpha.kubernetes.io/hostname': 'queue-1.example.com',
    'name': 'lb-2',
  });
  expect(spec).toEqual({
    type: 'LoadBalancer',
    selector: { ...object('StatefulSet').spec.selector.matchLabels, 'statefulset.kubernetes.io/pod-name': 'queue-1' },
    ports: [{ name: 'outside', port: 7000, targetPort: 7000, protocol: 'TCP' }],
    publishNotReadyAddresses: true,
    loadBalancerSourceRanges: ['203.0.113.0/24', '2001:db8::/32'],
    loadBalancerClass: 'example.com/lb',
    externalTrafficPolicy: 'Local',
  });
  expect(new ManifestChecker().checkYaml(yaml).filter(({ kind }) => kind === 'Service')).toEqual([]);
});

test("with nodePortBase, each pod's node port is the base plus its ordinal, and tlsNames() lists a host that all pods share only once", () => {
  const { objects, server } = queue({ host: 'nodes.example.com', nodePortBase: 30100 }, { ordinalsStart: 5 });
  expect(objects.filter(({ spec }) => spec.type === 'NodePort').map(({ spec }) => spec.ports[0].nodePort)).toEqual([
    30105, 30106,
  ]);
  expect(server.identity.tlsNames().filter((name) => name.endsWith('.com'))).toEqual(['nodes.example.com']);
});

test('scaling up a workload with addExternalServices() adds a Service and a certificate name, and restarts no pod', () => {
  const three = queue({}, { replicas: 3 });
  expect(three.object('Service', 'queue-2-external')).toBeDefined();
  expect(three.server.identity.tlsNames().slice(-3)).toEqual([
    'queue-0.example.com',
    'queue-1.example.com',
    'queue-2.example.com',
  ]);
  expect(three.pod).toEqual(queue().pod);
});

test('with addExternalServices(), the NetworkPolicy opens the external port, and no other, to all sources', () => {
  const { ingress } = queue({}, {}, (workload) => workload.addNetworkPolicy()).object('NetworkPolicy').spec;
  expect(ingress.slice(1)).toEqual([{ ports: [{ port: 7000, protocol: 'TCP' }] }]);
});

test.each<[Partial<ExternalServicesOptions>, string]>([
  [{ host: 'queue.example.com' }, 'all pods would have the host name queue.example.com'],
  [{ host: 'queue-{ordinal}.example.com:7000' }, 'is not a valid DNS name'],
  [{ host: 'queue-{number}.example.com' }, 'is not a valid DNS name'],
  [{ host: '203.0.113.{ordinal}' }, 'is not a valid DNS name'],
  [{ host: undefined }, 'is not a valid DNS name'],
  [{ port: 'other' }, 'no container has a port named "other"'],
  [{ nodePortBase: 65535 }, 'is not a valid port number'],
  [{ nodePortBase: 30100, sourceRanges: ['203.0.113.0/24'] }, 'do not apply to node ports'],
  [{ sourceRanges: [] }, 'allows all addresses'],
  [{ sourceRanges: ['203.0.113.1'] }, 'is not a valid CIDR range'],
  [{ sourceRanges: ['203.0.113.0/33'] }, 'is not a valid CIDR range'],
  [{ annotations: { name: '{number}' } }, '{number} is not a placeholder'],
])('addExternalServices() rejects the options %j', (options, message) => {
  expect(() => queue(options)).toThrow(message);
});

test('addExternalServices() is rejected if it is called twice, or after tlsNames()', () => {
  expect(() => queue({}, {}, (workload) => workload.addExternalServices({ host: HOST, port: 'peer' }))).toThrow(
    'call it once',
  );
  expect(() => queue({}, {}, (workload) => workload.identity.tlsNames())).toThrow(
    'call addExternalServices() before tlsNames()',
  );
});
