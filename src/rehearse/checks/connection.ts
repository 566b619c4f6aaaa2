import { type Answer, type Ended, KUBECTL_NOTICE } from './words';

/** kubectl has one exit code for all failures, so only its text tells these from a rejection. */
const NO_ANSWER = [
  /Unable to connect to the server|The connection to the server .* was refused/,
  /dial tcp|connection reset by peer|broken pipe|i\/o timeout|TLS handshake timeout|context deadline exceeded/,
  /http2: |stream error|: (unexpected )?EOF$|error dialing backend/m,
  /Error from server \((InternalError|ServiceUnavailable|Timeout|ServerTimeout|TooManyRequests)\)/,
  /etcdserver: (request timed out|leader changed|no leader)|the server is currently unable to handle the request/,
];

/** Whether kubectl has failed because the cluster did not answer, which says nothing about the manifests. */
export function isConnectionLost({ exitCode, stderr }: Ended): boolean {
  return exitCode === undefined || (exitCode !== 0 && NO_ANSWER.some((pattern) => pattern.test(stderr)));
}

/** The same for a command in a pod, which may also hang by itself, or complain about its own connection. */
export function isCutOff(answer: Answer): boolean {
  if (answer.exitCode === undefined) return !answer.hasStarted;
  return !KUBECTL_NOTICE.test(answer.stderr) && isConnectionLost(answer);
}
