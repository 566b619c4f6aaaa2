import { readdirSync } from 'fs';
import { join } from 'path';
import { parse, validSet } from './harness';
import { page } from './page';
import { claimOf } from '../../e2e/dns/corefile/page-claim';
import { claimsOf } from '../../e2e/linter/oracle/manifests/server-claim';
import { pages, readPage, SECTIONS, withRule } from '../../scripts/docs/rule-page';
import { RULES } from '../../src/rules';
import { DNS_RULES } from '../../src/rules/dns';
import type { Rule } from '../../src/rules/rule';
import { judge } from '../../src/rules/runner/run';
import { largeTest, sample } from '../sample';

const target = { minor: 28, clusterDomain: 'cluster.local' };

/** Objects that use every field that a rule reads. */
const FULL = `
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: web, namespace: prod, labels: { app: web }, annotations: { a: b } }
spec:
  replicas: 3
  ordinals: { start: 1 }
  persistentVolumeClaimRetentionPolicy: { whenDeleted: Delete, whenScaled: Delete }
  template:
    metadata: { labels: { app: web }, annotations: { a: b } }
    spec:
      os: { name: linux }
      nodeSelector: { a: b }
      nodeName: n
      restartPolicy: Always
      activeDeadlineSeconds: 5
      affinity: { podAntiAffinity: { a: b } }
      topologySpreadConstraints: [{ maxSkew: 1, minDomains: 1, topologyKey: x, whenUnsatisfiable: DoNotSchedule, nodeTaintsPolicy: Honor }]
      securityContext: { runAsUser: 5, supplementalGroups: [5], fsGroupChangePolicy: Always, seccompProfile: { type: Localhost, localhostProfile: x } }
      tolerations: [{ key: a, operator: Exists, effect: NoExecute }]
      priorityClassName: high
      serviceAccountName: web
      initContainers: [{ name: i, image: i, restartPolicy: Always, volumeMounts: [{ name: data, mountPath: /i }], livenessProbe: { exec: {} } }]
      containers:
        - name: web
          image: postgres:16
          env: [{ name: PGDATA, value: web-0.web.prod.svc }, { name: K, valueFrom: { configMapKeyRef: { name: settings, key: a } } }]
          envFrom: [{ secretRef: { name: keys } }]
          ports: [{ name: http, containerPort: 80, protocol: TCP }]
          resources: { requests: { cpu: 1 }, limits: { cpu: 2 } }
          livenessProbe: { httpGet: { port: http }, successThreshold: 1 }
          readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: 1 }
          securityContext: { runAsUser: 0, capabilities: { drop: [ALL], add: [X] } }
          volumeMounts: [{ name: data, mountPath: /d, subPath: x }, { name: data, mountPath: /d/e, subPathExpr: x }]
          volumeDevices: [{ name: data, devicePath: /x }]
      volumes:
        - { name: v, persistentVolumeClaim: { claimName: c } }
        - { name: w, emptyDir: {} }
        - { name: x, configMap: { name: settings, items: [{ key: a }] } }
        - { name: y, projected: { sources: [{ secret: { name: keys, items: [{ key: a }] } }] } }
  volumeClaimTemplates:
    - metadata: { name: data, namespace: x, labels: { a: b }, annotations: { a: b }, ownerReferences: [{ kind: x }], finalizers: [x] }
      spec: { accessModes: [ReadWriteOnce], volumeMode: Block, storageClassName: fast, dataSource: { kind: X, name: x, apiGroup: x }, resources: { requests: { storage: 1Gi } } }
---
{ apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: data-web-1, namespace: prod }, spec: { accessModes: [X], resources: { requests: { storage: 2Gi } } } }
---
{ apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: c, namespace: prod }, spec: { accessModes: [ReadWriteMany] } }
---
{ apiVersion: v1, kind: PersistentVolume, metadata: { name: x }, spec: { storageClassName: x } }
---
{ apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: { name: fast }, volumeBindingMode: Immediate }
---
{ apiVersion: v1, kind: ConfigMap, metadata: { name: settings, namespace: prod }, data: { a: b } }
---
{ apiVersion: v1, kind: Secret, metadata: { name: keys, namespace: prod }, stringData: { b: c } }
---
{ apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: { name: web, namespace: prod }, spec: { podSelector: { matchLabels: { app: web } } } }
---
{ apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: { name: web, namespace: prod }, spec: { podSelector: { matchLabels: { app: web } } } }
---
{ apiVersion: apps/v1, kind: Statefulset, metadata: { name: odd, namespace: prod }, spec: { serviceName: odd } }
---
{ apiVersion: v1, kind: Pod, metadata: { name: web-1, namespace: prod, labels: { app: web } } }
---
{ apiVersion: v1, kind: Namespace, metadata: { name: prod, labels: { pod-security.kubernetes.io/enforce: restricted } } }
---
apiVersion: v1
kind: Service
metadata: { name: web, namespace: prod }
spec: { type: ClusterIP, clusterIP: None, ipFamilies: [IPv4], ipFamilyPolicy: SingleStack, sessionAffinity: None, publishNotReadyAddresses: true, selector: { app: web }, ports: [{ name: http, port: 80, targetPort: http, appProtocol: http }] }
---
apiVersion: v1
kind: Service
metadata: { name: one, namespace: prod }
spec: { selector: { statefulset.kubernetes.io/pod-name: web-1 }, ports: [{ port: 80 }] }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: web, namespace: prod }
spec: { minAvailable: 50%, unhealthyPodEvictionPolicy: AlwaysAllow, selector: { matchLabels: { app: web }, matchExpressions: [{ key: app, operator: In, values: [web] }] } }
---
{ apiVersion: apps/v1, kind: Deployment, metadata: { name: tool, namespace: prod }, spec: { selector: { matchLabels: { app: web } }, template: { metadata: { labels: { app: tool } } } } }
---
{ apiVersion: batch/v1, kind: CronJob, metadata: { name: cron, namespace: prod }, spec: { jobTemplate: { spec: { template: { metadata: { labels: { app: cron } } } } } } }
---
{ apiVersion: v1, kind: Pod, metadata: { name: bare, namespace: prod, labels: { app: web }, ownerReferences: [{ name: x }] } }
---
{ apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: { name: web, namespace: prod }, spec: { minReplicas: 1, maxReplicas: 5, scaleTargetRef: { kind: StatefulSet, name: web } } }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: coredns, namespace: kube-system }
data: { Corefile: ". {\\n kubernetes cluster.local {\\n  ttl 0\\n }\\n cache 30 {\\n  denial 0\\n }\\n}\\nimport custom/*.server\\n" }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: coredns-custom, namespace: kube-system }
data: { a.override: cache 30, b.server: ". {\\n}\\n" }
`;
const JUNK = [null, -1.5, true, '', 'x', [], [null], {}, { a: null }];

/** Every place in a value, as keys from the top. */
function places(value: any, path: Array<string | number> = []): Array<Array<string | number>> {
  if (value === null || typeof value !== 'object') return [path];
  return [path, ...Object.keys(value).flatMap((key) => places(value[key], [...path, key]))];
}

test('no rule reports a valid StatefulSet on any of the Kubernetes versions tested', () => {
  for (const minor of [25, 28, 31, 33, 34, 35, 36, 37]) {
    expect(judge(validSet().objects, RULES, { ...target, minor })).toEqual([]);
  }
});

test('every rule has a unique id, a title, a source and exactly one kind of check', () => {
  expect(new Set(RULES.map(({ id }) => id)).size).toBe(RULES.length);
  for (const { id, title, source, set, all, constraints, mismatch } of RULES) {
    expect(id).toMatch(/^[a-z0-9]+(-[a-z0-9]+)*$/);
    expect(title.length).toBeGreaterThan(10);
    expect(source.length).toBeGreaterThan(5);
    expect([set ?? all, constraints, mismatch].filter(Boolean)).toHaveLength(1);
  }
});

test('every rule that src/rules exports is in the list of all rules', () => {
  const exported = readdirSync(join(__dirname, '../../src/rules'), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.ts'))
    .flatMap((name) => Object.values(jest.requireActual<object>(`../../src/rules/${name}`)));
  const rules = exported.filter((value: any) => typeof value?.id === 'string' && typeof value?.title === 'string');
  expect(rules.filter((rule: any) => !RULES.includes(rule)).map((rule: any) => rule.id)).toEqual([]);
});

describe('the documentation pages of the rules', () => {
  test('every rule about cluster DNS has a page, and every page belongs to an existing rule', () => {
    expect(pages()).toEqual(expect.arrayContaining(DNS_RULES.map(({ id }) => id)));
    expect(pages().filter((id) => !RULES.some((rule) => rule.id === id))).toEqual([]);
  });

  test.each(pages())(
    'the page of %s is up to date, has all sections, and states different outcomes for its correct and incorrect examples',
    (id) => {
      const { headings, incorrect, correct } = page(id);
      expect(readPage(id)).toBe(
        withRule(
          readPage(id),
          RULES.find((rule) => rule.id === id)!,
        ),
      );
      expect(headings).toEqual(SECTIONS);
      const read = DNS_RULES.some((rule) => rule.id === id) ? claimOf : claimsOf;
      expect(read(incorrect.outcomes)).not.toEqual(read(correct.outcomes));
    },
  );

  test.each(pages())('the page of %s tells the reader the messages, versions and times that are tested', (id) => {
    const { result, incorrect, correct } = page(id);
    const outcomes = [...incorrect.outcomes, ...correct.outcomes];
    const notable = outcomes.filter(({ kind, seen }) => kind !== 'runs' || seen !== undefined);
    const facts = notable.flatMap(({ text, event, version, since, seconds }) => [text, event, version, since, seconds]);
    expect(result).toMatch(/^Without the fix, .+\.$/);
    expect(facts.filter((fact) => fact && !result.includes(String(fact)))).toEqual([]);
    expect(/rejects? the manifest/.test(result)).toBe(outcomes.some(({ kind }) => kind === 'rejected'));
  });

  test('a page escapes a placeholder in text, but not in code', () => {
    const rule = { ...RULES[0], title: '`<set>-0` is a pod of <set>' };
    expect(withRule(readPage(rule.id), rule)).toContain('This rule checks that `<set>-0` is a pod of &lt;set>.');
  });

  test('reading the outcome of a CoreDNS example throws if the end-to-end tests cannot verify it', () => {
    expect(() => claimOf([{ kind: 'fine' }])).toThrow(
      'the kind "fine" is unknown: write one of refused, kept, answers, denies-return',
    );
    expect(() => claimOf([])).toThrow('a Corefile needs one outcome, but it has 0');
  });
});

/** Which rules look at each place of these objects: to the others, whatever stands there is the same. */
function readers(objects: any[]): Map<string, Rule[]> {
  const found = new Map<string, Rule[]>();
  const known = new WeakMap<object, object>();
  let reader: Rule;
  const watched = (value: any, path: string): any => {
    if (value === null || typeof value !== 'object') return value;
    if (!known.has(value)) {
      known.set(
        value,
        new Proxy(value, {
          get: (object, key) => {
            const place = `${path}.${String(key)}`;
            const rules = found.get(place) ?? [];
            if (rules.at(-1) !== reader) found.set(place, [...rules, reader]);
            return watched(object[key], place);
          },
        }),
      );
    }
    return known.get(value);
  };
  const seen = objects.map((object, i) => watched(object, `${i}`));
  for (reader of RULES) judge(seen, [reader], { ...target, minor: 27 });
  return found;
}

test('no rule throws when any field of a manifest is replaced by null or a value of the wrong type', () => {
  const failures: string[] = [];
  const base = parse(FULL);
  const rules = readers(base);
  const fields = places(base).filter((path) => path.length > 1);
  for (const place of sample(fields, 10)) {
    for (const junk of JUNK) {
      const objects = base.map((object, i) => (`${i}` === place[0] ? JSON.parse(JSON.stringify(object)) : object));
      const parent = place.slice(0, -1).reduce((value: any, key) => value[key], objects);
      parent[place[place.length - 1]] = junk;
      try {
        judge(objects, rules.get(place.join('.')) ?? [], { ...target, minor: 27 });
      } catch (error) {
        failures.push(`${place.join('.')} = ${JSON.stringify(junk)}: ${(error as Error).message}`);
      }
    }
  }
  expect(failures).toEqual([]);
});

test('no rule throws on input that is not a well-formed Kubernetes object', () => {
  expect(() =>
    judge([null, 7, 'x', [], {}, { kind: 5 }, { kind: 'StatefulSet' }, { kind: 'Service', spec: 5 }], RULES, target),
  ).not.toThrow();
});

describe('the work of the rules grows linearly with the number of StatefulSets', () => {
  /** How many fields are read to judge `count` sets. */
  function reads(count: number, labels: (i: number) => Record<string, string>): number {
    let read = 0;
    const counted = (value: any): any =>
      value === null || typeof value !== 'object'
        ? value
        : new Proxy(value, {
            get: (object, key) => {
              read++;
              return counted(object[key]);
            },
          });
    const objects = Array.from({ length: count }, (_, i) => {
      const { service, set, budget } = validSet();
      for (const object of [service, set, budget]) object.metadata.name = `web-${i}x`;
      set.spec.serviceName = `web-${i}x`;
      service.spec.selector = labels(i);
      set.spec.selector =
        budget.spec.selector =
        set.spec.template.spec.topologySpreadConstraints[0].labelSelector =
          { matchLabels: labels(i) };
      set.spec.template.metadata.labels = labels(i);
      return [service, set, budget];
    }).flat();
    judge(objects.map(counted), RULES, target);
    return read;
  }

  /** Sets that all are called alike, one a namespace, with a ConfigMap each that is called alike too. */
  function tenants(count: number): number {
    let read = 0;
    const counted = (value: any): any =>
      value === null || typeof value !== 'object'
        ? value
        : new Proxy(value, {
            get: (object, key) => {
              read++;
              return counted(object[key]);
            },
          });
    const objects = Array.from({ length: count }, (_, i) => {
      const s = validSet();
      s.container.envFrom = [{ configMapRef: { name: 'settings' } }, { secretRef: { name: 'keys' } }];
      s.objects.push(
        { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'settings' } },
        { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'keys' } },
      );
      for (const object of s.objects) {
        object.metadata.namespace = object.kind === 'Secret' && i > 0 ? `other-${i}` : `tenant-${i}`;
      }
      return s.objects;
    }).flat();
    judge(objects.map(counted), RULES, target);
    return read;
  }

  largeTest('when every namespace has a StatefulSet of the same name', () => {
    expect(tenants(200) / tenants(100)).toBeLessThan(2.2);
  });

  largeTest.each([
    ['no label in common', (i: number) => ({ app: `web${i}` })],
    ['their first label in common', (i: number) => ({ part: 'of', app: `web${i}` })],
    ['their last label in common', (i: number) => ({ app: `web${i}`, part: 'of' })],
  ])('when the StatefulSets have %s', (_, labels) => {
    expect(reads(200, labels) / reads(100, labels)).toBeLessThan(2.2);
  });
});
