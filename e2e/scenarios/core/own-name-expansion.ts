import { deepStrictEqual } from 'assert';
import { Chart, Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { StatefulWorkload } from '../../../src';
import { BUSYBOX } from '../../harness/images/library';
import { Scenario } from '../runner/scenario';
import { LiveSet } from '../support/live-set';

/** Each place writes what it has received to a file of its own in /data. */
const SCRIPT = `trap 'exit 0' TERM
echo "$1" > /data/args
echo "$DIRECT" > /data/env
echo "$IMPORTED" > /data/envFrom
pwd > /data/workingDir
cp /config/IMPORTED /data/file
stat -c %F /missing.conf > /data/missingKey
httpd -f -vv -p 8080 2> /data/httpGet &
while :; do sleep 1 & wait $!; done`;

function declare(chart: Chart): StatefulWorkload {
  const acknowledge = { 'self-unexpanded': 'the scenario shows what the pod gets' };
  const workload = new StatefulWorkload(chart, 'member', { runAs: 1000, acknowledge });
  const name = workload.self('{name}');
  const record = (place: string): string[] => [
    ...['sh', '-c', `echo "self=$1 variable=$2 selfShell=${workload.selfShell('{name}')}" >> /data/${place}`],
    ...['sh', name, '$(DIRECT)'],
  ];
  const config = new kplus.ConfigMap(chart, 'Config', { data: { IMPORTED: name } });
  const periodSeconds = Duration.seconds(2);
  const container = workload.addContainer({
    image: BUSYBOX,
    command: ['sh', '-c', SCRIPT, 'sh', name],
    workingDir: `/tmp/${name}`,
    portNumber: 8080,
    envVariables: { DIRECT: kplus.EnvValue.fromValue(name) },
    envFrom: [kplus.Env.fromConfigMap(config)],
    readiness: kplus.Probe.fromCommand(record('probe'), { periodSeconds, timeoutSeconds: Duration.seconds(10) }),
    liveness: kplus.Probe.fromHttpGet(`/${name}`, { port: 8080, periodSeconds, failureThreshold: 1000 }),
    lifecycle: {
      postStart: kplus.Handler.fromCommand(record('postStart')),
      preStop: kplus.Handler.fromCommand(record('preStop')),
    },
  });
  workload.claim('data', { storage: Size.gibibytes(1) }).mount(container, '/data');
  const volume = kplus.Volume.fromConfigMap(chart, 'Volume', config);
  container.mount('/config', volume);
  container.mount('/missing.conf', volume, { subPathExpr: `${name}.conf` });
  return workload;
}

const EXPECTED: Readonly<Record<string, string>> = {
  args: 'member-0',
  env: 'member-0',
  envFrom: '$(POD_NAME)',
  file: '$(POD_NAME)',
  workingDir: '/tmp/$(POD_NAME)',
  httpGet: '/$(POD_NAME)',
  probe: 'self= variable=$(POD_NAME) selfShell=member-0',
  postStart: 'self=$(POD_NAME) variable=$(DIRECT) selfShell=member-0',
  preStop: 'self=$(POD_NAME) variable=$(DIRECT) selfShell=member-0',
  missingKey: 'directory',
};

export const ownNameExpansion: Scenario = {
  name: 'own-name-expansion',
  description:
    'the kubelet expands self() in args and env, but not in files, probes or hooks, and it mounts a directory for a key that subPathExpr does not find',
  run: async (context) => {
    const set = await LiveSet.start(context, context.synth(declare));
    const first = await set.pod(0);
    await set.remove(first);
    const { name } = await set.whenReplaced(first);
    const received: Record<string, string> = {};
    for (const place of Object.keys(EXPECTED)) {
      const line = await context.until(`${place} to be recorded`, 30, () =>
        context.exec(name, ['head', '-n', '1', `/data/${place}`]),
      );
      received[place] = line.trim().replace(/^.* url:/, '');
    }
    deepStrictEqual(received, EXPECTED);
  },
};
