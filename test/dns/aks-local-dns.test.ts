import { Chart, Testing } from 'cdk8s';
import { adviceFor, DEFAULTS } from './advice/situations';
import { CoreDnsPatch, DnsPlatform, StatefulWorkload } from '../../src';
import { ran } from '../cli/terminal';

const DELAY = 'finds a new or restarted pod up to 5 s late even if CoreDNS caches nothing';
const SETTINGS = 'set cacheDurationInSeconds: 1 and serveStale: Disable for the cluster domain under kubeDNSOverrides';
const REFUSAL = 'a new AKS Automatic cluster may refuse this ConfigMap';
const PEER_SERVICES = 'give each member its own Service (addPeerServices())';

test.each([
  'corefile explain --platform aks',
  'corefile explain --platform aks Corefile',
  'corefile explain --platform aks --for redis.prod',
  'corefile explain --platform aks --for redis.prod --json Corefile',
  'corefile patch --platform aks --for redis.prod',
])('%s gives the delay of LocalDNS, its cure, and the way out on AKS Automatic, each once', async (command) => {
  const { out, err } = await ran(command, { Corefile: DEFAULTS.aks! });
  const counts = [DELAY, SETTINGS, REFUSAL, PEER_SERVICES].map((text) => `${out}${err}`.split(text).length - 1);
  expect(counts).toEqual([1, 1, 1, 1]);
});

test('CoreDnsPatch gives the delay of LocalDNS and its cure in afterwards, and the way out in costs', () => {
  const chart = new Chart(Testing.app(), 'app', { namespace: 'prod' });
  new StatefulWorkload(chart, 'db', { replicas: 3, containers: [{ image: 'example.com/db:1.0' }] });
  const patch = new CoreDnsPatch(new Chart(chart.node.root, 'dns'), 'patch', {
    platform: DnsPlatform.aks(),
    ownsConfiguration: true,
  });
  expect(patch.afterwards.slice(-2)).toEqual([expect.stringContaining(DELAY), expect.stringContaining(SETTINGS)]);
  expect(patch.costs).toContainEqual(expect.stringContaining(PEER_SERVICES));
});

test('the advice for other platforms with the same ConfigMap does not mention LocalDNS', () => {
  expect(JSON.stringify(adviceFor('k3s'))).not.toContain('LocalDNS');
});
