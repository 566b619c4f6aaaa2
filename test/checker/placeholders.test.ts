import { Check } from '../../src/checker/check';

const found = (text: string) => {
  const check = new Check();
  check.add({ file: 'db.yaml', text });
  return check.run().findings.filter(({ severity, ruleId }) => severity === 'error' || ruleId === 'input-placeholder').map(({ ruleId, line, message }) => `${line} ${ruleId}: ${message}`);
};

const set = (fields: { name?: string; replicas?: string; image?: string; size?: string; command?: string; app?: string } = {}) => `apiVersion: v1
kind: Service
metadata: { name: db }
spec: { clusterIP: None, selector: { app: "${fields.app ?? 'db'}" }, ports: [{ port: 5432 }] }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: ${fields.name ?? 'db'}
spec:
  replicas: ${fields.replicas ?? 1}
  serviceName: db
  selector: { matchLabels: { app: "${fields.app ?? 'db'}" } }
  template:
    metadata: { labels: { app: "${fields.app ?? 'db'}" } }
    spec:
      containers: [{ name: db, image: "${fields.image ?? 'postgres:17'}", command: ["${fields.command ?? 'postgres'}"], volumeMounts: [{ name: data, mountPath: /data }] }]
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: "${fields.size ?? '1Gi'}" } } }
`;

const SAID = 'the final value is not checked, and no API server accepts the placeholder';

test('a set without placeholders is sound', () => {
  expect(found(set())).toEqual([]);
});

test('values that are filled in before the file is applied are told of once, and not as an error each', () => {
  expect(found(set({ name: '${NAME}', replicas: '${REPLICAS}', size: '${SIZE:-10Gi}', app: '${NAME}' }))).toEqual([
    `4 input-placeholder: app, name, replicas, … hold placeholders: ${SAID}`,
  ]);
});

test.each(['$(REPLICAS)', '__REPLICAS__', '"@REPLICAS@"', '"%REPLICAS%"', '<number of replicas>', '$REPLICAS', '${{REPLICAS}}', 'YOUR_REPLICAS'])('%s is a placeholder', (replicas) => {
  expect(found(set({ replicas }))).toEqual([`11 input-placeholder: replicas holds a placeholder: ${SAID}`]);
});

test.each(['three', 'MY_REPLICAS', '<nil>', '"<no value>"'])('%s is a mistake', (replicas) => {
  expect(found(set({ replicas })).map((line) => line.split(':')[0])).toEqual(['11 integer-fields']);
});

test('words in the data of a Secret that can be no base 64 stand for it, and other values are a mistake', () => {
  const secret = (value: string) => found(`${set()}---\napiVersion: v1\nkind: Secret\nmetadata: { name: db }\ndata: { tls.crt: "${value}" }\n`.replace('name: db, image', 'name: db, envFrom: [{ secretRef: { name: db } }], image'));
  expect([secret('CA_BUNDLE'), secret('${CA_BUNDLE}')]).toEqual(Array(2).fill([`25 input-placeholder: tls.crt holds a placeholder: ${SAID}`]));
  expect(secret('my password!')).toEqual(['25 field-types: tls.crt has a value that is not shown here, which the API server cannot read; it refuses the Secret']);
});

test('a text whose placeholders no API server takes is an error, so that a run in which they were not filled in does not pass', () => {
  const severities = (text: string) => {
    const check = new Check();
    check.add({ file: 'db.yaml', text });
    return check.run().findings.filter(({ ruleId }) => ruleId === 'input-placeholder').map(({ severity }) => severity);
  };
  expect([severities(set({ replicas: '${REPLICAS}' })), severities(set({ image: 'postgres:${TAG}' }))]).toEqual([['error'], []]);
});
