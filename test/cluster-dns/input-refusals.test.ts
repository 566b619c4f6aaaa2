import { NODE_LOCAL, REDIS, situation, text } from './situations';
import { inputRefusals } from '../../src/cluster-dns/input-refusals';
import { question } from '../../src/cluster-dns/question';
import { kubeadm } from '../corefile/corefiles';

const codes = (...args: Parameters<typeof situation>) => inputRefusals(question(situation(...args))).map(({ code }) => code);

test('a sound question is refused nothing', () => expect(codes('kubeadm', { kubernetesVersion: '1.29', coreDnsVersion: '1.11.1' })).toEqual([]));

test('fails for everything that is wrong, at once', () => {
  expect(codes('aks', { services: [{ ...REDIS, namespace: 'a b' }], kubernetesVersion: 'x', coreDnsVersion: 'y', scope: 'cluster' }))
    .toEqual(['service-name', 'kubernetes-version', 'coredns-version', 'scope']);
});

test('fails for another domain only once the rest is sound', () => {
  const current = text(kubeadm('cache').replaceAll('cluster.local', 'a.test'));
  expect(codes('kubeadm', { current })).toEqual(['cluster-domain']);
  expect(codes('kubeadm', { current, kubernetesVersion: 'x' })).toEqual(['kubernetes-version']);
});

test('fails for a node cache in front of the node cache', () => {
  expect(codes('node-local-dns', { nodeLocal: text(NODE_LOCAL) })).toEqual(['node-local-twice']);
  expect(codes('kubeadm', { nodeLocal: text(NODE_LOCAL) })).toEqual([]);
});

test('fails for the tag of a node cache in the place of the version of CoreDNS, and for one that the text contradicts', () => {
  expect(codes('kubeadm', { coreDnsVersion: '1.22.13' })).toEqual(['coredns-version']);
  const current = text(NODE_LOCAL.replace('denial 9984 5', 'disable denial'));
  expect(codes('node-local-dns', { current, nodeLocalCoreDnsVersion: '1.22.13' })).toEqual(['coredns-version']);
  expect(codes('node-local-dns', { current, nodeLocalCoreDnsVersion: '1.22.14' })).toEqual([]);
});

test('a text of an old CoreDNS is refused nothing once its version is told', () => {
  const current = text('.:53 {\n kubernetes cluster.local {\n  upstream\n }\n proxy . /etc/resolv.conf\n cache 30\n}\n');
  expect([codes('self-managed', { current, coreDnsVersion: '1.4.0' }), codes('kubeadm', { current, kubernetesVersion: '1.13' })]).toEqual([[], []]);
  expect(inputRefusals(question(situation('self-managed', { current }))).map(({ code, fix }) => [code, fix.includes('if an older CoreDNS runs with it, state its version')]))
    .toEqual([['plugin-arguments', true], ['unknown-plugin', true]]);
});

test('fails for a template whose zones were not filled in', () => {
  const node = NODE_LOCAL.replace('cluster.local:53', '{{ KubeDNS.Domain }}:53');
  expect(codes('node-local-dns', { current: text(node) })).toEqual(['template']);
  expect(codes('kubeadm', { current: text(kubeadm('cache 30').replace('cluster.local', '{{ dns_domain }}')) })).toEqual(['template']);
});

test('a version that was told is not asked for again', () => {
  const current = text('.:53 {\n kubernetes cluster.local\n proxy . /etc/resolv.conf\n cache 30\n}\n');
  expect(inputRefusals(question(situation('self-managed', { current, coreDnsVersion: '1.6.7' }))).map(({ fix }) => fix)).toEqual(['write forward, with the same zone and addresses']);
});
