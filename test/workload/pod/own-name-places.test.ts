import * as kplus from 'cdk8s-plus-28';
import { StatefulWorkload } from '../../../src';
import { chart, db, refusal } from '../../support';

type Place = (text: string, workload: StatefulWorkload) => Partial<kplus.ContainerProps>;

const inFile =
  (key: string, script?: string): Place =>
  (text, workload) => {
    const config = new kplus.ConfigMap(workload, 'Config', { data: { [key]: `id=${text}` } });
    const volume = kplus.Volume.fromConfigMap(workload, 'Volume', config);
    return { volumeMounts: [{ path: '/config', volume }], command: script ? ['sh', '-c', script] : undefined };
  };

function severities(method: 'self' | 'selfShell', place: Place): string[] {
  const workload = new StatefulWorkload(chart(), 'db', { replicas: 3, runAs: 1000 });
  workload.addContainer({ image: 'db:1', portNumber: 80, ...place(workload[method]('{name}'), workload) });
  const rule = method === 'self' ? 'self-unexpanded' : 'self-shell-unexpanded';
  return workload.findings.filter(({ ruleId }) => ruleId === rule).map(({ severity }) => severity);
}

test.each<[string, number, number, Place]>([
  ['args', 0, 1, (text) => ({ args: [text] })],
  ['a configuration file', 1, 1, inFile('db.conf')],
  ['a mounted script', 1, 0, inFile('start.sh')],
  ['a file that a script sources', 1, 0, inFile('env', '. /config/env; exec db')],
  ['a file that envsubst reads', 1, 0, inFile('db.conf', 'envsubst < /config/db.conf > /tmp/db.conf')],
  [
    'a file in which sed replaces it',
    0,
    0,
    inFile('db.conf', 'sed "s/..POD_NAME./$HOSTNAME/" /config/db.conf > /tmp/db.conf'),
  ],
  ['a file in which sed replaces something else', 1, 1, inFile('db.conf', 'sed s/a/b/ /config/db.conf > /tmp/db.conf')],
  [
    'a template of addPodFile()',
    1,
    1,
    (text, workload) => {
      workload.addPodFile('/db.conf', text);
      return {};
    },
  ],
  [
    'a variable from a Secret',
    1,
    1,
    (ID, workload) => ({ envFrom: [kplus.Env.fromSecret(new kplus.Secret(workload, 'Ids', { stringData: { ID } }))] }),
  ],
  ['the command of a probe', 1, 1, (text) => ({ readiness: kplus.Probe.fromCommand(['check', text]) })],
  ['the script of a probe', 1, 0, (text) => ({ readiness: kplus.Probe.fromCommand(['sh', '-c', `check ${text}`]) })],
  [
    'a variable that a probe refers to',
    1,
    0,
    (text) => ({
      envVariables: { ID: kplus.EnvValue.fromValue(text) },
      readiness: kplus.Probe.fromCommand(['check', '$(ID)']),
    }),
  ],
  ['the path of a probe', 1, 1, (text) => ({ liveness: kplus.Probe.fromHttpGet(`/${text}`) })],
  ['a hook', 1, 1, (text) => ({ lifecycle: { preStop: kplus.Handler.fromCommand(['leave', text]) } })],
  ['a file beside an unrelated awk', 1, 1, inFile('db.conf', "awk '{ print; }' /proc/meminfo; exec db $POD_NAME")],
  [
    'a file in which sed replaces it second',
    0,
    0,
    inFile('db.conf', 'sed "s/a/b/; s/..POD_NAME./$HOSTNAME/" /config/db.conf'),
  ],
  ['a file that Loki expands', 1, 0, inFile('loki.yaml', 'exec loki -config.expand-env=true')],
  ['rabbitmq.conf', 0, 1, (...args) => ({ ...inFile('rabbitmq.conf')(...args), image: 'rabbitmq:4.1.0' })],
  [
    'subPathExpr',
    0,
    1,
    (subPathExpr, workload) => ({
      volumeMounts: [{ path: '/logs', subPathExpr, volume: kplus.Volume.fromEmptyDir(workload, 'Logs', 'logs') }],
    }),
  ],
  ['workingDir', 1, 1, (text) => ({ workingDir: `/${text}` })],
])('in %s, self() gets %d errors and selfShell() gets %d findings', (_, ofSelf, ofShell, place) => {
  expect(severities('self', place)).toEqual(Array(ofSelf).fill('error'));
  expect(severities('selfShell', place)).toHaveLength(ofShell);
});

test.each<[string, string, Place]>([
  ['a file, which the server may expand', 'warning', inFile('db.conf')],
  ['workingDir', 'error', (text) => ({ workingDir: `/${text}` })],
])('in %s, the name from selfShell() has the severity %s', (_, severity, place) => {
  expect(severities('selfShell', place)).toEqual([severity]);
});

test('the error for self() in the subPath of a ConfigMap names container.mount()', () => {
  const { workload, container, chart: scope } = db();
  const volume = kplus.Volume.fromConfigMap(scope, 'Volume', new kplus.ConfigMap(scope, 'Config'));
  container.mount('/etc/db.conf', volume, { subPath: workload.self('{name}.conf') });
  expect(refusal(scope)).toMatch(/no pod gets its file.*in your code: container\.mount\(\)/);
});

test('the advice for a hook and for the file of a Secret names forms that are right there', () => {
  const { workload } = db();
  const secret = new kplus.Secret(workload, 'Login', { stringData: { 'login.conf': workload.self('user={name}') } });
  const lifecycle = { preStop: kplus.Handler.fromCommand(['leave', workload.selfShell('{name}')]) };
  workload
    .addContainer({ name: 'other', image: 'other:1', lifecycle })
    .mount('/login', kplus.Volume.fromSecret(workload, 'Volume', secret));
  expect(workload.findings.filter(({ ruleId }) => ruleId.startsWith('self-')).map(({ fix }) => fix)).toEqual([
    expect.stringContaining('run a shell and use selfShell()'),
    expect.stringContaining('keep passwords in the Secret'),
  ]);
});
