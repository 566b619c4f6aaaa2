import { spawnSync } from 'child_process';
import { mkdtempSync, rmSync } from 'fs';
import { get as httpGet } from 'http';
import { get as httpsGet } from 'https';
import { connect } from 'net';
import { basename } from 'path';
import { Sketch } from './cases';
import { Image, imageOf } from './images';
import { MemoryLimit } from './memory-limit';
import { POD_PATH, podScript } from './pod-script';
import { parseQuantity } from '../../../src/model/values/quantity';
import { Run } from '../../harness/process/run';
import { waitFor } from '../../harness/process/wait';

/** An address of the run's own network namespace. */
export const POD_IP = '192.0.2.1';
export const READY = 'ready';

export interface Outcome {
  readonly state: string;
  readonly log: string;
}

export interface Start {
  /** The default is the image of that name in `IMAGES`. */
  readonly image?: Image;
  /** The folder of the PVC. */
  readonly disk?: string;
  /** A shell command that must succeed once the server is ready. */
  readonly client?: string;
  /** Whether the client runs as root in the container, as with `kubectl exec`, and not outside it. */
  readonly isInPod?: boolean;
}

/** Starts the pod of a sketch, and waits until it is ready or it is clear why it will not be. */
export async function outcomeOf(run: Run, sketch: Sketch, start: Start = {}): Promise<Outcome> {
  const { image = imageOf(sketch.image), disk, client, isInPod } = start;
  const folder = mkdtempSync(run.folder.file('pod-'));
  const limit = sketch.limit === undefined ? undefined : new MemoryLimit(parseQuantity(sketch.limit)!);
  const script = podScript(sketch, { image, disk, folder, keys: run.folder.file('keys'), cgroup: limit?.members });
  const pod = run.processes.start(
    basename(folder),
    'unshare',
    ['--mount', '--pid', '--ipc', '--kill-child', 'sh', '-ec', script],
    { graceSeconds: 0 },
  );
  const { started, stuck } = image;
  const look = () => {
    if (pod.hasEnded) return 'exits';
    if (stuck?.test(pod.log)) return 'waits';
    return (started?.test(pod.log) ?? true) && probe(sketch);
  };
  try {
    let state = await waitFor('the server to answer or exit', 180, look, 200);
    if (state === READY && client) {
      const [program, ...args] = [...(isInPod ? entering(pod.pid, folder) : []), 'bash', '--norc', '-ec', client];
      const { status, stdout, stderr } = spawnSync(program, args, { encoding: 'utf8', timeout: 120_000 });
      if (status !== 0) state = `fails its client: ${stdout}${stderr}`.trim();
    }
    return { state: limit?.hasKilled ? 'OOMKilled' : state, log: pod.log };
  } finally {
    await pod.stop();
    await waitFor('the port to close', 30, async () => !(await isOpen('127.0.0.1', sketch.port!)));
    await limit?.remove();
    rmSync(folder, { recursive: true, maxRetries: 5 });
  }
}

function entering(pid: number, folder: string): string[] {
  const namespaces = [`--mount=/proc/${pid}/ns/mnt`, `--pid=/proc/${pid}/ns/pid_for_children`];
  return ['nsenter', ...namespaces, 'chroot', `${folder}/root`, 'env', '-i', 'LANG=C.UTF-8', POD_PATH];
}

/**
 * The connection that must work is tried first, so that a server that is still starting is not taken for a faulty one.
 */
async function probe({ port = 80, http }: Sketch): Promise<string | undefined> {
  if (!(await isOpen('127.0.0.1', port))) return undefined;
  if (!(await isOpen(POD_IP, port))) return 'answers on loopback only';
  if (!http) return READY;
  if (!(await succeeds(httpsGet, port, http.path))) return undefined;
  return http.scheme === 'HTTPS' || (await succeeds(httpGet, port, http.path)) ? READY : 'answers only with TLS';
}

function isOpen(host: string, port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(port, host, () => {
      socket.destroy();
      resolve(true);
    }).on('error', () => resolve(false));
  });
}

/** Like the kubelet, it verifies no certificate. */
function succeeds(get: typeof httpsGet, port: number, path?: string): Promise<boolean> {
  return new Promise((resolve) => {
    const options = {
      host: POD_IP,
      port,
      path,
      agent: false,
      rejectUnauthorized: false,
      signal: AbortSignal.timeout(10_000),
    };
    get(options, (response) => resolve(response.resume().statusCode! < 400)).on('error', () => resolve(false));
  });
}
