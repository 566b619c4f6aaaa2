// The client may come from another cdk8s-plus package, so this code must not use `instanceof`.
import type * as kplus from 'cdk8s-plus-28';
import { type Client, type ClientContainer, type ConnectProblem, placeOf } from './client';
import { CONTAINER_PROPS_SHARED } from '../../../rules/rule';
import { defaultsOf } from '../../../workload/defaults/scopes';
import { isChecked } from '../../../workload/synth/checked-construct';
import { storeOf } from '../../../workload/validation/container-stores';
import {
  type Addition,
  additionsTo,
  copiedVariableProblems,
  recordAddition,
  sharedPropProblems,
} from '../../../workload/validation/shared-props';
import type { ServerSet } from '../server-set';
import { warning } from '../validation/warning';

/** The init containers that `connect()` has added. */
const checks = new WeakSet<kplus.Container>();

/** The names of the variables that each call has added. */
const addedNames = new WeakMap<Addition, readonly string[]>();

/** The `envVariables` objects to which each call has added, by the values that only this call has made. */
const targetsByValue = new WeakMap<kplus.EnvValue, Set<object>>();

export function isPlusWorkload(client: any): client is kplus.AbstractPod {
  return typeof client?.addInitContainer === 'function';
}

/** Adapts a cdk8s-plus workload to `Client`. */
export function plusClient(set: ServerSet, pod: kplus.AbstractPod, chosen?: readonly any[]): Client | ConnectProblem {
  if (chosen?.some((container) => typeof container?.env?.addVariable !== 'function')) {
    return {
      message: 'the containers option has an entry that is not a cdk8s-plus container',
      fix: "pass the result of addContainer(), or entries from the client's containers",
    };
  }
  const all = [...pod.containers, ...pod.initContainers];
  return {
    construct: pod,
    namespace: pod.metadata.namespace,
    hasUser: Boolean(pod.securityContext.user),
    containerNames: all.map(({ name }) => name),
    containers: (chosen ?? all.filter((each) => !checks.has(each))).map((each) => containerOf(set, pod, each)),
    peer: pod,
    pullSecrets: () => pullSecretsOf(pod),
    addCheck: (check) => addCheck(pod, check),
  };
}

function pullSecretsOf(pod: kplus.AbstractPod): string[] | undefined {
  // Rendering a cdk8s-plus workload can change it, and cdk8s has no public way to read its patches.
  const { patches = [] } = (pod as unknown as { apiObject?: { patches?: unknown[] } }).apiObject ?? {};
  if (JSON.stringify(patches).includes('imagePullSecrets')) return undefined;
  // Unlike other workloads, a StatefulWorkload gets the defaults of its scope.
  const ofDefaults = isChecked(pod) ? (defaultsOf(pod).imagePullSecrets ?? []) : [];
  return [...(pod.dockerRegistryAuth ? [pod.dockerRegistryAuth.name] : []), ...ofDefaults];
}

function containerOf(set: ServerSet, pod: kplus.AbstractPod, container: kplus.Container): ClientContainer {
  const field = `connect(${pod.node.id})`;
  const warnIfShared = (addition: Addition | undefined, what: string): void => {
    if (addition === undefined) return;
    set.workload._internals.checkAtSynth((app) =>
      sharedPropProblems(addition, app.containersWith(pod, addition.store), { field, what }).map((problem) =>
        warning(CONTAINER_PROPS_SHARED, problem),
      ),
    );
  };
  const warnIfCopied = (added: Readonly<Record<string, kplus.EnvValue>>, what: string): void => {
    // The value of a Secret's key comes from the credentials, which the server and other calls use too.
    const own = Object.values(added).filter(({ valueFrom }) => valueFrom === undefined);
    if (own.length === 0) return;
    const known = targetsByValue.get(own[0]);
    const targets = (known ?? new Set<object>()).add(storeOf(container, 'envVariables'));
    if (known !== undefined) return;
    for (const value of own) targetsByValue.set(value, targets);
    set.workload._internals.checkAtSynth((app) =>
      copiedVariableProblems(targets, app.containersWith(pod, own[0]), { field, what }).map((problem) =>
        warning(CONTAINER_PROPS_SHARED, problem),
      ),
    );
  };
  return {
    name: container.name,
    variables: () => container.env.variables,
    commandLine: () => [...(container.command ?? []), ...(container.args ?? [])],
    hasFromOther: (name) =>
      isCopied(container, name) ||
      [...additionsTo(container, 'envVariables').values()].some(
        (addition) => !addition.intended.has(container) && addedNames.get(addition)?.includes(name),
      ),
    addVariables: (added) => {
      addVariables(container, added);
      const names = Object.keys(added);
      if (names.length === 0) return;
      const addition = recordAddition(container, 'envVariables', keyOfVariables(set, added));
      if (addition !== undefined) addedNames.set(addition, names);
      const what = `the ${names.length === 1 ? 'variable' : 'variables'} ${names.join(', ')}`;
      warnIfShared(addition, what);
      warnIfCopied(added, what);
    },
    mountCa: ({ name, path, secret }) => {
      const existing = pod.node.tryFindChild(`Volume-${name}`) as kplus.Volume | undefined;
      const volume = existing ?? set.caVolume(pod, name, secret);
      if (!container.mounts.some((mount) => mount.volume === volume)) container.mount(path, volume, { readOnly: true });
      warnIfShared(recordAddition(container, 'volumeMounts', volume), 'the mount of the CA certificate');
    },
  };
}

/** Whether a container has copied a variable from an object that `connect()` has added it to. */
function isCopied(container: kplus.Container, name: string): boolean {
  const targets = targetsByValue.get(container.env.variables[name]);
  return targets !== undefined && !targets.has(storeOf(container, 'envVariables'));
}

/** Is the same for two calls that give the same login. A value may be a token, which must not be resolved yet. */
function keyOfVariables({ workload }: ServerSet, added: Readonly<Record<string, kplus.EnvValue>>): string {
  const values = Object.entries(added).map(([name, { value, valueFrom }]) => [name, value, valueFrom?.secretKeyRef]);
  return JSON.stringify([workload.node.path, values]);
}

/** The user's own variables keep their order. */
function addVariables({ env }: kplus.Container, added: Readonly<Record<string, kplus.EnvValue>>): void {
  const existing = Object.entries(env.variables).filter(([name]) => !(name in added));
  const values = existing.map(([, value]) => value);
  const moved = existing.slice(placeOf(added, values));
  // No version of cdk8s-plus has a method that removes or inserts a variable.
  const { _variables: variables } = env as unknown as { _variables: Record<string, kplus.EnvValue> };
  for (const [name] of moved) delete variables[name];
  for (const [name, value] of [...Object.entries(added), ...moved]) env.addVariable(name, value);
}

function addCheck(pod: kplus.AbstractPod, check: kplus.ContainerProps): void {
  checks.add(pod.addInitContainer(check));
  // cdk8s-plus can only append a container.
  const { _initContainers: containers } = pod as unknown as { _initContainers: kplus.Container[] };
  containers.sort((a, b) => Number(checks.has(b)) - Number(checks.has(a)));
}
