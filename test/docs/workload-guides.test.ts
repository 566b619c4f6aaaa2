import { readFileSync } from 'fs';
import { join } from 'path';
import { App, Chart, Testing } from 'cdk8s';
import { codeBlocksOf, declareContainerGuide } from '../../e2e/harness/build/container-guide';
import { declarePeerExample, peerExample, withPodAddresses } from '../../e2e/harness/build/peer-guide';
import { readmeProgramWithOwnAddress } from '../../e2e/harness/build/readme-program';
import { declareProgram } from '../../scripts/declare-program';
import { IdentitySnapshot, StatefulWorkload } from '../../src';

const warningsOf = ({ findings }: StatefulWorkload) => findings.filter(({ severity }) => severity !== 'info');
const newChart = () => new Chart(new App(), 'chart', { namespace: 'prod' });

describe('the first example of a StatefulWorkload', () => {
  const program = readmeProgramWithOwnAddress();

  test('synthesizes without a warning', () => {
    const chart = declareProgram(new App(), program, 'prod');
    expect(warningsOf(chart.node.findChild('alerts') as StatefulWorkload)).toEqual([]);
  });

  test('tells each pod its own address', () => {
    const objects = Testing.synth(declareProgram(new App(), program, 'prod'));
    const [{ args }] = objects.find(({ kind }) => kind === 'StatefulSet').spec.template.spec.containers;
    expect(args).toContain('--web.external-url=http://$(POD_NAME).alerts.prod.svc.cluster.local:9093');
  });

  test('has the snapshot that the guide to snapshot tests shows', () => {
    const guide = readFileSync(join(__dirname, '../../docs/guides/snapshot-tests.md'), 'utf8');
    const [, shown] = /^```text\n([^]*?)^```$/m.exec(guide)!;
    expect(IdentitySnapshot.complete(declareProgram(new App(), program, 'prod')).text.trimEnd()).toBe(shown.trimEnd());
  });
});

describe('the steps of the guide to containers', () => {
  test('synthesize without a warning', () => {
    expect(warningsOf(declareContainerGuide(newChart()))).toEqual([]);
  });

  test('render the probes, the variables, the init container, the sidecar and the patch', () => {
    const chart = newChart();
    declareContainerGuide(chart);
    const { containers, initContainers } = Testing.synth(chart).find(({ kind }) => kind === 'StatefulSet').spec.template
      .spec;
    expect(containers[0]).toMatchObject({
      startupProbe: { periodSeconds: 5, failureThreshold: 120 },
      livenessProbe: { httpGet: { path: '/-/healthy' } },
      readinessProbe: { httpGet: { httpHeaders: [{ name: 'Accept', value: 'text/plain' }] } },
      env: expect.arrayContaining([
        { name: 'TZ', value: 'UTC' },
        { name: 'HTTPS_PROXY', valueFrom: { secretKeyRef: { name: 'proxy', key: 'url' } } },
      ]),
    });
    expect(initContainers.map(({ name, restartPolicy }: any) => [name, restartPolicy])).toEqual([
      ['check-config', undefined],
      ['disk-usage', 'Always'],
    ]);
  });
});

describe.each(['consul', 'nomad'] as const)('the example of %s in the guide to stable addresses', (server) => {
  test('synthesizes without a warning', () => {
    expect(warningsOf(declarePeerExample(newChart(), server))).toEqual([]);
  });

  test('gets a warning without its peer Services', () => {
    const workload = declarePeerExample(newChart(), server, withPodAddresses(peerExample(server)));
    expect(warningsOf(workload).map(({ ruleId }) => ruleId)).toEqual(['member-address-stable']);
  });
});

test('the load balancer in the guide to clients exposes only the port that it names', () => {
  const chart = newChart();
  const [loadBalancer] = codeBlocksOf('clients-and-configuration.md');
  const workload = declareContainerGuide(chart, [...codeBlocksOf('containers.md'), loadBalancer]);
  const { spec } = Testing.synth(chart).find(({ metadata }) => metadata.name === 'alerts-public');
  expect(spec).toMatchObject({ type: 'LoadBalancer', ports: [{ name: 'web', port: 9093 }] });
  expect(warningsOf(workload)).toEqual([]);
});
