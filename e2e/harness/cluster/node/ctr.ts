import { execFile } from 'child_process';
import { promisify } from 'util';
import { allPids, fileOfProcess, sendSignal } from './pids';
import { until } from '../../control-plane/start-programs';
import { RunningProcess } from '../../process/processes';

const run = promisify(execFile);
/** The namespace of containerd in which a kubelet looks for images. */
const NAMESPACE = 'k8s.io';
const MILLISECONDS = 300_000;

function ctr(socket: string, ...args: readonly string[]): Promise<{ readonly stdout: string }> {
  return run('ctr', ['--address', socket, '--namespace', NAMESPACE, ...args], { timeout: MILLISECONDS });
}

export async function whenContainerdAnswers(containerd: RunningProcess, socket: string): Promise<void> {
  await until(containerd, `${containerd.name} to answer`, () => ctr(socket, 'version'));
}

/** Imports the images of an archive into a node. Importing an image again is harmless. */
export async function importImage(socket: string, archive: string): Promise<void> {
  await ctr(socket, 'images', 'import', archive);
}

/** Gives an image on a node a further name. */
export async function tagImage(socket: string, image: string, name: string): Promise<void> {
  await ctr(socket, 'images', 'tag', '--force', image, name);
}

/** Removes these names of images from a node, and waits until the files of images without another name are deleted. */
export async function removeImages(socket: string, names: readonly string[]): Promise<void> {
  if (names.length > 0) await ctr(socket, 'images', 'remove', '--sync', ...names);
}

/** Lists the images on a node, each as `<name> <digest>`. */
export async function imagesOf(socket: string): Promise<string[]> {
  const { stdout } = await ctr(socket, 'images', 'list');
  return [...stdout.matchAll(/^(\S+) +\S+ +(sha256:\w+)/gm)].map(([, name, digest]) => `${name} ${digest}`);
}

async function containersOf(socket: string, podUid: string): Promise<readonly string[]> {
  const { stdout } = await ctr(socket, 'containers', 'list', '--quiet', `labels."io.kubernetes.pod.uid"==${podUid}`);
  return stdout.split('\n').filter((id) => id !== '');
}

/** The IDs of a pod's running containers according to containerd, regardless of the pod's status in the API. */
export async function runningContainersOf(socket: string, podUid: string): Promise<readonly string[]> {
  const ofPod = await containersOf(socket, podUid);
  const { stdout: tasks } = await ctr(socket, 'tasks', 'list');
  // The kubelet keeps exited containers for a minute, so check that the task is running.
  return ofPod.filter((id) => new RegExp(`^${id}\\s+\\d+\\s+RUNNING`, 'm').test(tasks));
}

/** Sends a signal to all processes in a pod's containers. The kubelet restarts containers that exit. */
export async function signalContainersOf(socket: string, podUid: string, signal: NodeJS.Signals): Promise<void> {
  if (signal === 'SIGCONT') return resume(await containersOf(socket, podUid));
  const { stdout } = await ctr(socket, 'containers', 'list', '--quiet', 'labels."io.cri-containerd.kind"==sandbox');
  const running = (await runningContainersOf(socket, podUid)).filter((id) => !stdout.includes(id));
  await Promise.all(running.map((id) => ctr(socket, 'tasks', 'kill', '--all', '--signal', signal, id)));
}

/**
 * Resumes the processes of these containers without the help of containerd. If SIGSTOP has hit an exec probe while it
 * was starting, the pod's shim waits for that probe and answers no request.
 */
function resume(containers: readonly string[]): void {
  for (const pid of allPids()) {
    const cgroups = fileOfProcess(pid, 'cgroup');
    if (containers.some((id) => cgroups.includes(id))) sendSignal(Number(pid), 'SIGCONT');
  }
}
