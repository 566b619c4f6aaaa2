// Starts real servers with the mistakes of cases.yaml and data-mistakes.ts, and with their fixes. Needs root. Arguments choose cases by a part of "rule: title".
import { ok } from 'assert';
import { spawnSync } from 'child_process';
import { randomBytes } from 'crypto';
import { mkdirSync, writeFileSync } from 'fs';
import { Sketch, StartupCase, manifestsOf, startupCases } from './cases';
import { dataTrials } from './data-trials';
import { imageOf } from './images';
import { Outcome, POD_IP, READY, outcomeOf } from './outcome';
import { runTool } from '../../harness/build/cached-folder';
import { goBinary } from '../../harness/build/go-binary';
import { kubernetesBinary } from '../../harness/build/kubernetes-binary';
import { ETCD } from '../../harness/build/programs';
import { ControlPlane } from '../../harness/control-plane/control-plane';
import { Run } from '../../harness/process/run';
import { isSelected, selectTests, shared, slowTest } from '../../harness/slow-test';

/** Set in the network namespace of the run. */
const INSIDE = 'CDK8S_STATEFUL_STARTUP';
/** This version is installed from a package, so it need not be built. */
const VERSION = '1.34';
const ACCOUNT = { name: 'system:serviceaccount:shop:default', groups: [] };
const TOKEN_FOLDER = '/var/run/secrets/kubernetes.io/serviceaccount';

const nameOf = ({ rule, title }: StartupCase) => `${rule}: ${title}`;
const needsApi = ({ rule }: StartupCase) => rule === 'discovery-permitted';

function main(): void {
  if (process.getuid?.() !== 0) throw new Error('mounts, users and memory limits need root');
  selectTests(process.argv.slice(2));
  const cases = startupCases().filter(({ shows }) => shows);
  if (process.env[INSIDE]) declareTests(cases);
  else process.exitCode = runWithoutNetwork(cases.filter((each) => isSelected(nameOf(each))));
}

function declareTests(cases: readonly StartupCase[]): void {
  const runWithKeys = shared((run) => {
    writeKeys(run.folder.file('keys'));
    return run;
  });
  for (const each of cases) {
    slowTest(nameOf(each), async (_run, context) => context.diagnostic(await prove(await runWithKeys(), each)));
  }
  for (const { name, run } of dataTrials()) slowTest(name, run);
}

function runWithoutNetwork(cases: readonly StartupCase[]): number {
  for (const { broken } of cases) imageOf(broken.image).install();
  for (const { name, server } of dataTrials()) if (isSelected(name)) server.image.install();
  if (cases.some(needsApi)) {
    goBinary(ETCD);
    kubernetesBinary('kube-apiserver', VERSION);
  }
  const setUp = `ip link set lo up && ip address add ${POD_IP}/32 dev lo && exec "$@"`;
  const again = [process.execPath, ...process.execArgv, ...process.argv.slice(1)];
  return (
    spawnSync('unshare', ['--net', 'sh', '-c', setUp, 'startup', ...again], {
      stdio: 'inherit',
      env: { ...process.env, [INSIDE]: '1' },
    }).status ?? 1
  );
}

function writeKeys(folder: string): void {
  mkdirSync(folder);
  runTool(
    'openssl',
    'req',
    '-x509',
    '-newkey',
    'rsa:2048',
    '-nodes',
    '-subj',
    '/CN=db',
    '-keyout',
    `${folder}/tls.key`,
    '-out',
    `${folder}/tls.crt`,
  );
  writeFileSync(`${folder}/key`, randomBytes(16).toString('hex'));
}

/** Starts the server with the mistake and with its fix, and returns how the mistake has shown itself. */
async function prove(run: Run, each: StartupCase): Promise<string> {
  const start = (sketch: Sketch) =>
    needsApi(each) ? withApiServer(run, sketch) : outcomeOf(run, sketch, { client: each.client });
  const symptomOf = ({ state, log }: Outcome) => new RegExp(each.shows!, 'i').exec(`${state}\n${log}`)?.[0];
  const broken = await start(each.broken);
  const fixed = await start(each.fixed);
  const fails = symptomOf(broken) !== undefined && broken.state !== READY;
  ok(fails, `the mistake should show ${each.shows}, but the result is: ${broken.state}\n${broken.log.slice(-1500)}`);
  ok(fixed.state === READY, `with the fix, the result is: ${fixed.state}\n${fixed.log.slice(-1500)}`);
  return [...new Set([broken.state, symptomOf(broken)])].join(', ');
}

/** Runs RabbitMQ with the identity of its ServiceAccount against an API server that has the roles of the sketch. */
async function withApiServer(run: Run, sketch: Sketch): Promise<Outcome> {
  const plane = await ControlPlane.start({ version: VERSION, users: [ACCOUNT] });
  try {
    await plane.apply([{ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop' } }]);
    // No kubelet reports the pod, so its endpoint is written here.
    const subsets = [{ addresses: [{ ip: POD_IP, hostname: 'localhost' }], ports: [{ port: sketch.port }] }];
    const endpoints = { apiVersion: 'v1', kind: 'Endpoints', metadata: { name: 'db', namespace: 'shop' }, subsets };
    await plane.apply([...manifestsOf(sketch).filter(({ kind }) => kind.startsWith('Role')), endpoints]);
    const { server, ca, token } = plane.accessOf(ACCOUNT);
    const { hostname, port } = new URL(server);
    const files = {
      ...sketch.files,
      [`${TOKEN_FOLDER}/token`]: token,
      [`${TOKEN_FOLDER}/ca.crt`]: ca,
      [`${TOKEN_FOLDER}/namespace`]: 'shop',
    };
    return await outcomeOf(run, { ...sketch, files, env: { ...sketch.env, K8S_HOST: hostname, K8S_PORT: port } });
  } finally {
    await plane.stop();
  }
}

main();
