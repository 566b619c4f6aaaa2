import { ETCD, NODE_LOCAL, REDIS } from './situations';
import { explain } from '../../src/cluster-dns/explain';
import { kubeadm } from '../corefile/corefiles';

const sentences = (corefile: string, front?: string, services = [REDIS]) => explain(corefile, front, services).sentences;

test('both sides are told with their seconds and their reason', () => {
  expect(sentences(kubeadm('cache 30'))).toEqual([
    'a peer looked up too early stays invisible for up to 30 s, because kubernetes has ttl 30; cache keeps it at least 5 and at most 30 seconds',
    'the address of a restarted member is still answered for up to 30 s, because kubernetes has ttl 30; cache keeps it at least 5 and at most 30 seconds',
  ]);
});

test('no waiting is told as none', () => {
  expect(sentences(kubeadm(''))).toEqual([
    'a peer looked up too early is found as soon as CoreDNS learns of it, because there is no cache plugin',
    'the address of a restarted member is no longer answered as soon as CoreDNS learns of the new one, because there is no cache plugin',
  ]);
});

test('a reading that is not exact says so, and none is told as none', () => {
  expect(sentences(kubeadm('cache 30').replace('in-addr.arpa ip6.arpa\n', '\n'))[0]).toContain(', as far as the Corefile tells, because kubernetes falls through');
  expect(sentences(kubeadm('cache {$TTL}'))[0]).toBe('how long a peer looked up too early stays invisible is unknown, because {$TTL} of cache depends on the environment of CoreDNS');
  expect(sentences('. {')[0]).toBe('how long a peer looked up too early stays invisible is unknown, because CoreDNS refuses the Corefile: line 1: Unexpected token \'{\', expecting \'}\'');
});

test('a cache in front is added', () => {
  expect(sentences(kubeadm('cache 30'), NODE_LOCAL)[0]).toContain('stays invisible for up to 35 s, because CoreDNS gives it for up to 30 s');
  expect(explain(kubeadm('cache 30'), NODE_LOCAL, [REDIS]).services).toMatchObject([{ service: REDIS, negative: { seconds: 35 }, positive: { seconds: 35 } }]);
});

test('Services are named only where they differ, and never more than three', () => {
  expect(sentences(kubeadm('cache 30'), undefined, [REDIS, ETCD])).toHaveLength(2);
  const text = kubeadm('cache 30 {\n disable denial etcd.prod.svc.cluster.local\n }');
  const many = ['a', 'b', 'c'].map((service) => ({ ...REDIS, service }));
  expect(sentences(text, undefined, [ETCD, REDIS, ...many]).map((sentence) => sentence.slice(0, 60))).toEqual([
    'etcd.prod: a peer looked up too early is found as soon as Co', 'etcd.prod: the address of a restarted member is still answer',
    'redis.prod, a.prod, b.prod and 1 more: a peer looked up too ', 'redis.prod, a.prod, b.prod and 1 more: the address of a rest',
  ]);
});

test('behind autopath the old address stays under the name that was searched', () => {
  const text = kubeadm('autopath @kubernetes\n    cache 30 {\n disable success redis.prod.svc.cluster.local\n disable denial redis.prod.svc.cluster.local\n }').replace('pods insecure', 'pods verified');
  const reading = (version?: [number, number, number]) => explain(text, undefined, [REDIS], { coreDns: { version }, nodeLocal: {} }).services[0];
  expect(reading([1, 11, 1])).toMatchObject({ negative: { seconds: 0 }, positive: { seconds: 30, exact: true, because: expect.stringContaining('autopath has the answer for <pod>.<service>.<namespace> kept under') } });
  expect(reading()).toMatchObject({ positive: { seconds: 30, exact: false } });
  expect(reading([1, 15, 0])).toMatchObject({ positive: { seconds: 0 } });
});

test('a separate server block leaves short names to autopath of the main one', () => {
  const main = kubeadm('autopath @kubernetes\n    cache 30').replace('pods insecure', 'pods verified');
  const own = 'redis.prod.svc.cluster.local:53 {\n kubernetes cluster.local\n}\n';
  expect(explain(main + own, undefined, [REDIS]).services).toMatchObject([{ negative: { seconds: 0 }, positive: { seconds: 30, ofShortName: true } }]);
});
