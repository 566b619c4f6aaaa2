import { isDeepStrictEqual } from 'util';
import type * as kplus from 'cdk8s-plus-28';
import { addPasswordCheck, isPasswordCheck, urlProblem, urlVariables } from './client-url';
import { addVariables } from './client-variables';
import { environment } from './containers';
import type { Access } from './definition';
import type { ServerSet } from './server-set';
import type { Problem } from '../../private/validation/problem';
import type { ConnectOptions } from '../server-props';

type Refusal = Pick<Problem, 'message' | 'fix'>;

/**
 * Gives a client its variables and the CA, and admits it to the network policies of the set.
 *
 * @param client may be of another line of cdk8s-plus, so this code must not use `instanceof`
 */
export function connectClient(
  set: ServerSet,
  access: Access,
  client: kplus.AbstractPod,
  options: ConnectOptions,
): void {
  const refuse = (...refusals: Refusal[]) =>
    set.report(...refusals.map((refusal) => ({ field: `connect(${client?.node?.id})`, ...refusal })));
  const ofTypes = typeProblem(client, options);
  if (ofTypes) return refuse(ofTypes);

  const { prefix = access.prefix } = options;
  const password = (options.credentials ?? access.credentials ?? set.props.credentials)?.password;
  const ca = caMount(set, client, options);
  const login = { prefix, password, caFile: ca && `${ca.path}/ca.crt` };
  const parts = Object.entries(environment(access.variables(login))).map(([name, value]) => [prefix + name, value]);
  const usual: Record<string, kplus.EnvValue> = Object.fromEntries(parts);
  const ofUrl = urlProblem(access, options, login, Object.keys(usual));
  const variables = ofUrl ? usual : { ...usual, ...environment(urlVariables(access, options, login)) };
  const containers: kplus.Container[] =
    options.containers ?? [...client.containers, ...client.initContainers].filter((each) => !isPasswordCheck(each));

  refuse(...containerProblems(containers, variables, usual), ...namespaceProblems(set, client, options, password));
  for (const container of containers) {
    addVariables(container, variables);
    if (ca && !container.mounts.some(({ volume }) => volume === ca.volume)) {
      container.mount(ca.path, ca.volume, { readOnly: true });
    }
  }
  if (ofUrl) refuse(ofUrl);
  else addPasswordCheck(set, client, options, login);
  set.workload._admit(client, access.ports);
}

/** The compiler cannot check these two, since they may be of any line of cdk8s-plus. */
function typeProblem(client: kplus.AbstractPod, { containers = [] }: ConnectOptions): Refusal | undefined {
  if (typeof client?.addInitContainer !== 'function') {
    return {
      message: 'the client is not a cdk8s-plus workload',
      fix: 'pass a Deployment, Job or other workload from any version of cdk8s-plus; for other objects, use endpoint',
    };
  }
  if (containers.some((container) => typeof container?.env?.addVariable !== 'function')) {
    return {
      message: 'the containers option has an entry that is not a cdk8s-plus container',
      fix: "pass the result of addContainer(), or entries from the client's containers",
    };
  }
  return undefined;
}

function* containerProblems(
  containers: readonly kplus.Container[],
  variables: Readonly<Record<string, kplus.EnvValue>>,
  prefixed: Readonly<Record<string, kplus.EnvValue>>,
): Iterable<Refusal> {
  if (containers.length === 0) {
    yield {
      message: 'the client has no container to add the environment variables to',
      fix: 'call connect() after addContainer()',
    };
  }
  for (const container of containers) {
    const existing = container.env.variables;
    // Containers that were declared with one object as their envVariables share it, so the second already has the same values.
    const taken = Object.keys(variables).find(
      (name) => name in existing && !isDeepStrictEqual(existing[name], variables[name]),
    );
    if (taken === undefined) continue;
    yield {
      message: `container ${container.name} already has the environment variable ${taken}, which would be overwritten`,
      fix: taken in prefixed ? 'pass another prefix' : 'remove that variable, or pass another name as url',
    };
  }
}

function* namespaceProblems(
  set: ServerSet,
  { metadata: { namespace } }: kplus.AbstractPod,
  options: ConnectOptions,
  password?: kplus.EnvValue,
): Iterable<Refusal> {
  if (namespace === undefined || namespace === set.workload.identity.namespace) return;
  const where = `the client is in the namespace ${namespace}, where it cannot read the Secret`;
  if (password && !options.credentials) {
    yield {
      message: `${where} with the password`,
      fix: 'copy the password to that namespace, and pass it in the credentials option',
    };
  }
  if (set.tlsSecret && !options.caSecret) {
    yield { message: `${where} with the CA`, fix: 'copy ca.crt to that namespace, and pass it in the caSecret option' };
  }
}

function caMount(
  set: ServerSet,
  client: kplus.AbstractPod,
  { caSecret }: ConnectOptions,
): kplus.VolumeMount | undefined {
  if (!set.tlsSecret) return undefined;
  const name = `${caSecret?.name.replace(/\./g, '-') ?? set.name}-ca`;
  const existing = client.node.tryFindChild(`Volume-${name}`) as kplus.Volume | undefined;
  return { path: `/etc/${name}`, volume: existing ?? set.caVolume(client, name, caSecret ?? set.tlsSecret) };
}
