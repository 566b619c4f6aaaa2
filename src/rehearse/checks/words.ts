// How the user's commands run in a pod, and what their output proves.
import type { Problem } from './live';
import { type Json, list, map } from '../../model/values/json';

export const WORD_VARIABLE = 'WORD';
export const WORD_LENGTH = 12;
export const WORD_EXPLANATION =
  'A word is a random text of twelve letters, which --write stores and --read must print on every pod.';
export const EPHEMERAL_CONTAINER = 'rehearse';

/** The shell prints this first. kubectl's exit code cannot tell a failed command from one that never began. */
export const SHELL_HAS_STARTED = 'rehearse: the shell has started';
/** The exit codes of a shell for a program that it cannot run, and for one that it cannot find. */
const NO_SUCH_PROGRAM = [126, 127];
/** How BusyBox, dash and bash say the same inside a pipeline, which has the exit code of its last program. */
const NOT_FOUND = /^sh: .*: (command )?not found$/m;
const SYNTAX_ERROR = 2;
/** kubectl prints this if the exit code is that of the command in the pod. */
export const KUBECTL_NOTICE = /^command terminated with exit code \d+$/m;
const NOBODY = 65534;

/** How a program has ended. */
export interface Ended {
  /** Undefined if the program was stopped, for example at its time limit. */
  readonly exitCode?: number;
  readonly stdout: string;
  readonly stderr: string;
}

export interface Answer extends Ended {
  readonly hasStarted: boolean;
}

/** A word that a server has accepted. */
export interface StoredWord {
  readonly word: string;
  /** The step during or after which it was written. */
  readonly step: string;
  /** The pod that has accepted it, if that was during the step. */
  readonly acceptedBy?: string;
  /** Whether the step had stopped the first pod before the word was acknowledged. */
  readonly hadFirstPodStopped?: boolean;
}

/** The words that every pod must print after a step. */
export interface ExpectedWords {
  readonly older: readonly StoredWord[];
  /** Only `--hard` writes during a step. */
  readonly during: readonly StoredWord[];
  readonly after: readonly StoredWord[];
}

/** Lower-case letters need no quoting in a shell, in SQL, in a URL or in a name. */
export function wordOf(randomBytes: Uint8Array): string {
  return [...randomBytes].map((byte) => String.fromCharCode('a'.charCodeAt(0) + (byte % 26))).join('');
}

/** @param word left out for the reading command, which could otherwise pass by printing it */
export function shellCommand(command: string, word?: string): string[] {
  const setWord = word === undefined ? '' : `export ${WORD_VARIABLE}=${word}; `;
  // The braces make the shell parse the whole command before it prints anything.
  return ['sh', '-c', `{ echo '${SHELL_HAS_STARTED}'; ${setWord}${command}\n}`];
}

/** A shell that runs the command for each word on its standard input, and answers with the word and the exit code. */
export function writeLoop(command: string): string[] {
  const write = `${WORD_VARIABLE}=$next sh -c "$1" </dev/null >/dev/null 2>&1`;
  return [
    'sh',
    '-c',
    `echo '${SHELL_HAS_STARTED}'; while read -r next; do ${write}; echo "$next $?"; done`,
    'sh',
    command,
  ];
}

export function acknowledgementOf(word: string): string {
  return `${word} 0`;
}

export function answerOf(ended: Ended): Answer {
  const firstLine = `${SHELL_HAS_STARTED}\n`;
  const hasStarted = ended.stdout.startsWith(firstLine);
  return { ...ended, hasStarted, stdout: hasStarted ? ended.stdout.slice(firstLine.length) : ended.stdout };
}

/** Says why a command that has failed can never succeed, if that is so. The container is known to have a shell. */
export function faultOfCommand(option: string, answer: Answer): Pick<Problem, 'message' | 'fix'> | undefined {
  const { hasStarted, exitCode = 0, stderr } = answer;
  if (!hasStarted && exitCode === SYNTAX_ERROR) {
    return {
      message: `has a shell that cannot parse the command of ${option}`,
      fix: 'correct its quotes and brackets',
    };
  }
  if (!hasStarted || !(NO_SUCH_PROGRAM.includes(exitCode) || NOT_FOUND.test(stderr))) return undefined;
  return {
    message: `does not have a program that the command of ${option} calls`,
    fix: 'correct the command, choose another container with --container, or pass --image with an image that has the program',
  };
}

export function outputOf(option: string, { exitCode, stdout, stderr }: Answer): Problem['output'] {
  const how = exitCode === undefined ? 'did not end in time' : `ended with exit code ${exitCode}`;
  const text = [stdout.trim(), stderr.replace(KUBECTL_NOTICE, '').trim()].filter(Boolean).join('\n');
  return { title: `The command of ${option} ${how}, and printed${text === '' ? ' nothing' : ''}`, text };
}

/**
 * A container for the commands, with the variables, the files and the security context of the server's container.
 * It is in the server's pod, so neither a NetworkPolicy nor the Pod Security level has to allow anything more.
 *
 * @param linger for how many seconds it goes on after the signal to stop
 */
export function ephemeralContainer(pod: Json, serverName: string, image: string, linger = 0): Json {
  const server = [...list(pod.spec.containers), ...list(pod.spec.initContainers)].find(
    ({ name }) => name === serverName,
  );
  const { runAsNonRoot, runAsUser } = { ...map(pod.spec.securityContext), ...map(server.securityContext) };
  // The server's image may name a user, while the other image would run as root.
  const needsUser = runAsNonRoot === true && runAsUser === undefined;
  return {
    name: EPHEMERAL_CONTAINER,
    image,
    // Without the trap, the pod would take its whole grace period to stop.
    command: ['sh', '-c', `trap 'sleep ${linger}; exit' TERM INT QUIT; while :; do sleep 3600 & wait; done`],
    // An ephemeral container has no resources, and Kubernetes does not allow it a subPath.
    env: list(server.env).filter(({ valueFrom }) => !valueFrom?.resourceFieldRef),
    envFrom: server.envFrom,
    volumeMounts: list(server.volumeMounts).filter(({ subPath, subPathExpr }) => !subPath && !subPathExpr),
    securityContext: { ...server.securityContext, ...(needsUser && { runAsUser: NOBODY }) },
  };
}

/** Says why the ephemeral container of a pod cannot run a command. Undefined if it can. */
export function ephemeralState(pod: Json): 'absent' | 'starting' | 'unusable' | undefined {
  const isOurs = ({ name }: Json) => name === EPHEMERAL_CONTAINER;
  if (!list(pod.spec.ephemeralContainers).some(isOurs)) return 'absent';
  const { running, terminated, waiting } = map(list(pod.status?.ephemeralContainerStatuses).find(isOurs)?.state);
  if (running) return undefined;
  const cannotStart = ['InvalidImageName', 'ImagePullBackOff', 'CreateContainerConfigError'].includes(waiting?.reason);
  return terminated || cannotStart ? 'unusable' : 'starting';
}
