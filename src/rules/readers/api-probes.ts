import type { ClusterApi } from '../../facts/software';
import type { ProbeKind } from '../../model/objects/containers/probes';
import { type Json, list, map, text } from '../../model/values/json';

/** A request of a probe to the server's API. */
interface Request {
  readonly path: string;
  readonly logsIn: boolean;
}

const HTTP_CLIENT = /\b(?:curl|wget)\b/;
const LOGIN_OPTION = /\s(?:-[a-zA-Z]*u|--user|--http-user)[\s=]|\bauthorization:|:\/\/[^\s/]+@/i;
/** A command with a fallback may succeed whatever the server answers. */
const FALLBACK = /\|\|(?!\s*exit [1-9])/;
/** Without these, curl succeeds on any status. */
const NEEDS_SUCCESS = /\bwget\b|\s(?:-[a-zA-Z]*f[a-zA-Z]*|--fail[\w-]*)\s|http_code|\bgrep\b/;

/** Whether a probe sends the server a request that a member may not be able to answer without the others. */
export function mayAskCluster(container: Json, kind: ProbeKind, api: ClusterApi): boolean {
  const { httpGet, exec } = map(container[kind]);
  const requests = httpGet ? requestsOfKubelet(container, map(httpGet), api) : requestsOfCommand(map(exec), api);
  // The users that can log in are stored in the cluster too.
  return requests.some(({ path, logsIn }) => logsIn || !api.local.test(path));
}

function requestsOfKubelet(container: Json, { port, path, httpHeaders }: Json, api: ClusterApi): Request[] {
  const named = list(container.ports).find((each) => each?.name === port);
  if (Number(named?.containerPort ?? port) !== api.port) return [];
  const logsIn = list(httpHeaders).some((header) => text(header?.name)?.toLowerCase() === 'authorization');
  return [{ path: text(path) ?? '/', logsIn }];
}

function requestsOfCommand({ command }: Json, api: ClusterApi): Request[] {
  const line = list(command).join(' ');
  if (!HTTP_CLIENT.test(line) || !NEEDS_SUCCESS.test(line) || FALLBACK.test(line)) return [];
  const urls = line.matchAll(new RegExp(`:${api.port}\\b(/[^\\s"';|)]*)?`, 'g'));
  return [...urls].map(([, path = '/']) => ({ path, logsIn: LOGIN_OPTION.test(line) }));
}
