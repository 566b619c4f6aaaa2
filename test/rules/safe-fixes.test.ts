import {
  type Change,
  clientOf,
  findingsAfter,
  inBudget,
  inService,
  inSpec,
  policyFor,
  remapped,
  route,
  withObject,
  withWorkload,
} from './situations';

const fixAfter = (id: string, changes: readonly Change[]): string => findingsAfter(id, changes)[0].fix;

test.each<[string, Change]>([
  ['HTTPRoute "site"', route],
  [
    'Ingress "site"',
    withObject('networking.k8s.io/v1', 'Ingress', 'site', {
      spec: { defaultBackend: { service: { name: 'web', port: { number: 80 } } } },
    }),
  ],
  [
    'IngressRoute "site"',
    withObject('traefik.io/v1alpha1', 'IngressRoute', 'site', {
      spec: { routes: [{ services: [{ name: 'web', port: 80 }] }] },
    }),
  ],
  ['Deployment "other"', clientOf('web:80')],
])('the fix for a port names the %s that uses it, and suggests no single line', (user, change) => {
  expect(findingsAfter('headless-port-remap', [remapped, change])).toEqual([
    expect.objectContaining({
      fix: `set port: 8080, and in the same change replace port 80 with 8080 in ${user}`,
      correction: undefined,
    }),
  ]);
});

const sibling = withWorkload('Deployment', { app: 'web', role: 'api' });
const serviceIn = (namespace: string): Change =>
  withObject('v1', 'Service', 'db', { metadata: { name: 'db', namespace } });

test.each<[string, string, Change[], string]>([
  [
    'headless-port-remap',
    'list a port twice',
    [({ service }) => service.spec.ports.push({ name: 'alias', port: 81, targetPort: 80 })],
    'remove this port, because another port of the Service also leads to 80',
  ],
  [
    'network-policy-selects-pods',
    'choose between two workloads',
    [sibling, policyFor({ app: 'web', role: 'cache' })],
    'select the labels of the pods that this NetworkPolicy is meant for, or remove it if they no longer exist',
  ],
  [
    'network-policy-selects-pods',
    'take a policy off the pods of an operator',
    [policyFor({ 'cnpg.io/cluster': 'web' })],
    'select the labels of the pods that this NetworkPolicy is meant for, or remove it if they no longer exist',
  ],
  [
    'service-selector-matches-template',
    'redirect a working Service',
    [sibling, inService({ selector: { role: 'api' } })],
    'the Service leads to Deployment other, so change its selector only if that is a mistake',
  ],
  [
    'service-host-namespace',
    'choose between two namespaces',
    [serviceIn('a'), serviceIn('b'), clientOf('db.c.svc')],
    'write the namespace of the Service that you mean; several namespaces have one of this name',
  ],
  [
    'pdb-selector-matches',
    'block node drains',
    [inBudget({ maxUnavailable: 0, selector: { matchLabels: { app: 'wbe' } } })],
    'also write maxUnavailable: 1 in place of its limit, which would block every node drain',
  ],
  [
    'pdb-selector-matches',
    'take over the budget of another app',
    [inBudget({ selector: { matchLabels: { app: 'frontend' } } }), ({ budget }) => (budget.metadata.name = 'frontend')],
    'select the labels of the pods that this PodDisruptionBudget is meant for',
  ],
  [
    'headless-port-remap',
    'remove a port that an Ingress uses by name',
    [
      ({ service }) => service.spec.ports.push({ name: 'alias', port: 81, targetPort: 80 }),
      withObject('networking.k8s.io/v1', 'Ingress', 'site', {
        spec: { defaultBackend: { service: { name: 'web', port: { name: 'alias' } } } },
      }),
    ],
    'replace port alias with 80 in Ingress "site"',
  ],
  [
    'field-values',
    'change a range of addresses',
    [
      withObject('networking.k8s.io/v1', 'NetworkPolicy', 'out', {
        spec: { podSelector: {}, egress: [{ to: [{ ipBlock: { cidr: '10.10.0.0/0' } }] }] },
      }),
    ],
    '0.0.0.0/0 is the same range',
  ],
])('the fix of %s does not %s', (id, _, changes, expected) => {
  expect(fixAfter(id, changes)).toContain(expected);
});

const LABELS = {
  'app.kubernetes.io/name': 'web',
  'app.kubernetes.io/instance': 'production',
  'app.kubernetes.io/component': 'server',
};

test.each<[string, Change[]]>([
  ['spread-selector-self', []],
  ['service-selector-matches-template', []],
  ['service-selector-present', [inService({ selector: undefined })]],
  ['network-policy-selects-pods', [policyFor({ app: 'web' })]],
  ['pdb-selector-matches', []],
  ['pdb-selector-null', [inBudget({ selector: undefined })]],
  ['pdb-selector-empty', [inBudget({ selector: {} })]],
  ['selector-not-empty', [inSpec({ selector: {} })]],
  ['selector-matches-template', [({ set }) => (set.spec.template.metadata.labels = { a: 'b' })]],
])('the fix of %s has a long selector in full', (id, changes) => {
  const relabel: Change = ({ set }) => {
    set.spec.selector.matchLabels = LABELS;
    set.spec.template.metadata.labels = LABELS;
  };
  expect(fixAfter(id, [relabel, ...changes])).toContain(JSON.stringify(LABELS));
});
