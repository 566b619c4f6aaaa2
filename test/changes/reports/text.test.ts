import { compared } from './compared';
import { textChanges } from '../../../src/changes/reports/text';

test('totals first, then each set with its forecast, and what needs a person before what does not', () => {
  expect(textChanges(compared({ 'db:1.2.3': 'db:1.2.4', 'replicas: 3': 'replicas: 2' }, { notices: ['half of it'] }))).toBe(`0 refusals, 1 hazard, 1 rolling restart: 1 of 1 StatefulSet changes
checked for Kubernetes 1.37
note: half of it

StatefulSet prod/db, pod restarts: 1, 0
  hazard diff-replicas-down: removes db-2; no procedure was tried
    new.yaml:22:13 spec.replicas: 3 → 2
  rolling-restart diff-template: pods restart in this order: 1, 0
    new.yaml:31:18 spec.template.spec.containers[0].image: "example.org/db:1.2.3" → "example.org/db:1.2.4"
`);
});

test('without a change there are the totals, and how to name a version', () => {
  expect(textChanges(compared({}, { isChosen: false }))).toBe('0 refusals, 0 hazards, 0 rolling restarts: 0 of 1 StatefulSet change\nchecked for Kubernetes 1.37; --kubernetes-version names another\n');
});

test('a terminal gets lines that fit, colours, and a few of many names', () => {
  const names = Array.from({ length: 20 }, (_, i) => `s${i}`);
  const text = textChanges(compared({ 'serviceName: db': 'serviceName: other' }, { width: 60, colours: true }, names));
  const prose = text.split('\n').filter((line) => !/new\.yaml|^ *(kubectl|grep|\(set) /.test(line));
  expect(prose.every((line) => line.length <= 70)).toBe(true);
  expect(text).toContain('\u001b[31mrejected\u001b[0m diff-service-name');
  expect(text.replace(/\n +/g, ' ')).toContain('the same for 19 more: prod/s1, prod/s2, prod/s3, prod/s4, prod/s5, prod/s6, prod/s7, prod/s8, … and 11 more; --format json lists all of them');
});

test('nothing that was given commands a terminal or a log', () => {
  expect(textChanges(compared({ 'db:1.2.3': '"::error::\\e[31m"' }))).not.toMatch(/\u001b|^\s*::error/m);
});

test('a procedure stands once below the changes that need it, as lines for a shell', () => {
  const text = textChanges(compared({ 'replicas: 3': 'replicas: 3\n  podManagementPolicy: Parallel\n  revisionHistoryLimit: 3' }, { minor: 28 }));
  expect(text.match(/procedure, run in tests from the old state to the new one and back:\n/g)).toHaveLength(1);
  expect(text).toContain('\n    # 3. delete the set, and not its pods\n    kubectl delete statefulset db -n prod --cascade=orphan --ignore-not-found\n');
  expect(text).not.toContain('no procedure was tried');
});
