import { Finding } from '../../../src/rules/finding';
import { withoutConsequences } from '../../../src/rules/runner/consequences';

const finding = (ruleId: string, more: Partial<Finding> = {}): Finding => ({
  ruleId, severity: 'error', message: '', fix: '', apiVersion: 'apps/v1', kind: 'StatefulSet', namespace: 'prod', name: 'db', path: 'spec.replicas', acknowledgeable: false, ...more,
});

test('a number that cannot be read is the cause of findings about the count, and not of those about another field', () => {
  const [unreadable, empty] = [finding('integer-fields'), finding('peer-list-empty', { path: 'peers' })];
  expect(withoutConsequences([unreadable, empty])).toEqual([unreadable]);
  expect(withoutConsequences([finding('ordinals-nonnegative', { path: 'spec.ordinals.start' }), unreadable])).toHaveLength(2);
});

test('a number that cannot be read is said once for the user, its group and that of the files, and each time where they differ', () => {
  const of = (field: string, value: string) => finding('integer-fields', { path: `spec.template.spec.securityContext.${field}`, message: `${field} is ${value}, which is not a whole number` });
  const [user, group, files, other] = [of('runAsUser', '"999"'), of('runAsGroup', '"999"'), of('fsGroup', '"999"'), of('fsGroup', '"x"')];
  expect(withoutConsequences([user, group, files])).toEqual([user]);
  expect(withoutConsequences([user, group, other])).toEqual([user, other]);
});

test('findings without a cause among them stay, in their order', () => {
  const list = [finding('pdb-single-replica'), finding('peer-list-ordinals'), finding('service-name-label')];
  expect(withoutConsequences(list)).toEqual(list);
});

test('copies of what is called after a set go with the copy of the set, and others stay', () => {
  const copy = (kind: string, name: string) => finding('duplicate-object', { kind, name, path: 'metadata.name' });
  const [set, service, other] = [copy('StatefulSet', 'db'), copy('Service', 'db-client'), copy('Service', 'dba')];
  expect(withoutConsequences([service, set, other])).toEqual([set, other]);
});

test('a kind that the API does not have is said once', () => {
  const [unknown, misspelt] = ['api-version-served', 'stateful-set-kind'].map((id) => finding(id, { kind: 'statefulset', path: 'kind' }));
  expect(withoutConsequences([misspelt, unknown])).toEqual([unknown]);
});

test('a sleep that a version drops is said once', () => {
  const path = 'spec.template.spec.containers[0].lifecycle.preStop';
  const [cause, dropped, other] = [finding('pre-stop-within-grace', { path }), finding('unknown-field', { path: `${path}.sleep` }), finding('unknown-field', { path: `${path}.wait` })];
  expect(withoutConsequences([cause, dropped, other])).toEqual([cause, other]);
});

test('a misspelt mount is said once, and a claim of quite another name beside it too', () => {
  const mount = finding('mount-volume-exists', { message: 'container "db" mounts "dta", which is neither a volume nor a claim template' });
  const [meant, other] = ['data', 'logs'].map((name) => finding('vct-unmounted', { severity: 'warning', message: `no container mounts claim template "${name}"; every member gets the volume` }));
  expect(withoutConsequences([mount, meant, other])).toEqual([mount, other]);
});

test('a misspelt serviceName is said once, and another headless Service beside it too', () => {
  const [meant, other] = ['db', 'db-all'].map((name) => finding('headless-service-unreferenced', { kind: 'Service', name, path: 'metadata.name' }));
  const reference = finding('governing-service-exists', {
    path: 'spec.serviceName', message: 'no Service "dbb" is rendered, and the headless Service that selects the pods is "db"; the pods run, and no per-pod DNS name resolves',
  });
  expect(withoutConsequences([meant, other, reference])).toEqual([other, reference]);
});

test('labels that two workloads share are told of once, and not again for the Service and the budget that select by them', () => {
  const overlap = finding('workload-selector-overlap', { path: 'spec.selector', message: '{"matchLabels":{"app":"db"}} also matches the pods of Deployment db, Job load; budgets count foreign pods' });
  const service = (others: string) => finding('service-selector-exact', { kind: 'Service', path: 'spec.selector', message: `the selector {"app":"db"} also matches the pods of ${others}; they appear in the record of "db"` });
  const budget = (others: string) => finding('pdb-selector-exact', {
    kind: 'PodDisruptionBudget', path: 'spec.selector', message: `the selector {"matchLabels":{"app":"db"}} matches the pods of StatefulSet "db" and of ${others}: the budget counts them together`,
  });
  expect(withoutConsequences([overlap, service('Deployment db'), budget('Deployment "db", Job "load"')])).toEqual([overlap]);
  const wider = [overlap, service('Deployment db, Deployment api'), budget('Deployment "api"')];
  expect(withoutConsequences(wider)).toEqual(wider);
});
