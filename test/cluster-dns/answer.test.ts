import { adviceFor, ETCD, FIXED_CACHE, REDIS, text } from './situations';
import { answer } from '../../src/cluster-dns/answer';
import { kubeadm } from '../corefile/corefiles';

const BOTH = 'a peer that was looked up too early and one that restarted are both found';

test('the answer is how late members are found, today and after the change', () => {
  expect(answer(adviceFor('kubeadm', { kubernetesVersion: '1.29' }))).toEqual({ today: `${BOTH} up to 30 s late`, afterwards: `${BOTH} at once` });
  expect(answer(adviceFor('kubeadm', { kubernetesVersion: '1.26' })).afterwards).toBe('a peer that was looked up too early is found up to 1 s late, one that restarted up to 30 s late');
});

test('nothing to do, and nothing that can be done, are told', () => {
  expect(answer(adviceFor('kubeadm', { current: text(kubeadm(FIXED_CACHE)) }))).toEqual({ today: `${BOTH} at once`, afterwards: 'the same: there is nothing to change' });
  expect(answer(adviceFor('gke-cloud-dns')).afterwards).toMatch(/^no change is written: Cloud DNS has no Corefile/);
});

test('a node cache that a platform runs by default is counted, and one whose times are not known is named', () => {
  const told = { coreDnsVersion: '1.11.3' };
  expect(answer(adviceFor('kubespray', told))).toEqual({ today: `${BOTH} up to 10 s late`, afterwards: `${BOTH} up to 5 s late` });
  expect(answer(adviceFor('kubespray', { ...told, withoutNodeLocal: true }))).toEqual({ today: `${BOTH} up to 5 s late`, afterwards: `${BOTH} at once` });
  expect(answer(adviceFor('gke-kube-dns')).today).toContain('up to 5 s late where NodeLocal DNSCache is on, as it is by default');
  expect(answer(adviceFor('aks')).afterwards).toBe(`${BOTH} at once; AKS LocalDNS, where it is on, adds a time that is not known`);
  expect(answer(adviceFor('gardener')).afterwards).toBe(`${BOTH} at once; but it may stop DNS: see below`);
});

test('of several Services the worst is told, and said to be', () => {
  const current = text(kubeadm('cache 30 {\n disable denial etcd.prod.svc.cluster.local\n }'));
  expect(answer(adviceFor('kubeadm', { current, services: [ETCD, REDIS] })).today).toBe(`${BOTH} up to 30 s late (the worst of the Services; each is explained below)`);
});

test('what the texts do not tell is no number', () => {
  expect(answer(adviceFor('openshift', { current: undefined }))).toEqual({
    today: 'not known without the present Corefile', afterwards: 'a peer that was looked up too early is found sooner; the present Corefile would tell how much',
  });
});
