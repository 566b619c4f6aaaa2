import { SOFTWARE } from '../../facts';
import { parseImage } from '../../facts/image';
import type { ApiRequest } from '../../facts/startup';
import { containerCommands, mustSucceed } from '../../model/objects/containers/container-commands';
import { namespaceOf } from '../../model/objects/object-set';
import { accountOf, findBeside, mayAllow, roleBindingsOf } from '../../model/objects/permissions';
import { meets } from '../../model/objects/servers/server-conditions';
import type { ContainerView, SetView } from '../../model/objects/set-view';
import { mountsOf } from '../../model/objects/storage/mounts';
import { type Json, shown } from '../../model/values/json';
import { memoized } from '../../text/memoized';
import { explained } from '../../text/message';
import { POD, SETTINGS } from '../constraints/rows';
import type { Problem, Rule } from '../rule';

type Request = Omit<ApiRequest, 'source'>;

const KUBECTL_GET = /\bkubectl (?:(?:-n|--namespace)[ =]\S+ )?get (\w+)([^|)]*)/;
const RESOURCES: ReadonlyMap<string, string> = new Map(
  [
    ['pods', 'pod', 'po'],
    ['endpoints', 'ep'],
    ['services', 'service', 'svc'],
  ].flatMap((names) => names.map((name) => [name, names[0]] as const)),
);

/**
 * The Kubernetes API requests that an image may make. Images are matched loosely by words in their name, because the
 * requests often come from a sidecar or another build, and the settings that enable them are unambiguous.
 */
const requestsOf = memoized((image: string): readonly ApiRequest[] => {
  const { repository, tag } = parseImage(image);
  const name = repository.slice(repository.lastIndexOf('/') + 1);
  return SOFTWARE.filter(({ words }) => words.test(name) && !/exporter|reloader/.test(name))
    .flatMap(({ startup }) => startup?.apiRequests ?? [])
    .filter((request) => request.tag?.test(tag) ?? true);
});

export const discoveryPermitted: Rule = {
  id: 'discovery-permitted',
  severity: 'warning',
  // The cluster may have objects that the manifests do not show, and that make the warning wrong.
  stopsChange: false,
  failsStart: true,
  title: 'pods that discover others through the Kubernetes API have a token and the permission for it',
  source: 'rabbitmq/rabbitmq-peer-discovery-k8s#15; requests: src/facts, each with its source',
  dependsOn: [SETTINGS, `${POD}.{serviceAccountName,automountServiceAccountToken}`],
  set: (set, report) => {
    const ofServers = set.containers.flatMap(({ container, init }) =>
      init ? [] : requestsOf(set.all.knownImageIn(container)),
    );
    const requests = [...ofServers, ...set.containers.flatMap((holder) => kubectlRequests(set, holder))].filter(
      (each) => meets(set, each),
    );
    if (requests.length === 0) return;
    const problem = missingToken(set, requests[0]) ?? missingPermission(set, requests);
    if (problem) report(problem);
  },
};

/** The API requests that a container's command or script makes with `kubectl get`. */
function kubectlRequests(set: SetView, holder: ContainerView): Request[] {
  return containerCommands(set, holder).flatMap(({ words, inScript }) => {
    const line = words.map(({ word }) => word).join(' ');
    const [, written, rest] = KUBECTL_GET.exec(line) ?? [];
    const resource = RESOURCES.get(written);
    if (!resource || /^(echo|printf) |\|\|/.test(line) || (inScript && !mustSucceed(inScript))) return [];
    const request = { resource, unless: /kubeconfig|\.kube\b|--token/i, outcome: 'kubectl fails' };
    if (/^[ /][\w$]/.test(rest)) return [{ ...request, verb: 'get' }];
    // Assume `list` only with no arguments or with a selector, because an object name may follow other options.
    return rest.trim() === '' || / (-l|--selector)\b/.test(rest) ? [{ ...request, verb: 'list' }] : [];
  });
}

/** Whether a binding permits the request. A RoleBinding grants nothing outside its own namespace. */
function allows(set: SetView, binding: Json, { verb, resource, ownNamespace }: Request): boolean {
  const isElsewhere =
    binding.kind === 'RoleBinding' && set.namespace !== '' && ![set.namespace, ''].includes(namespaceOf(binding));
  return !(ownNamespace && isElsewhere) && mayAllow(set, binding, verb, resource);
}

function missingToken(set: SetView, { verb, resource, outcome }: Request): Problem | undefined {
  const automount =
    set.pod.automountServiceAccountToken ??
    findBeside(set, 'ServiceAccount', accountOf(set))?.automountServiceAccountToken;
  const hasOwnMount = set.containers.flatMap(mountsOf).some(({ at }) => at?.includes('/secrets/kubernetes.io'));
  if (automount !== false || hasOwnMount || meets(set, { matches: /token_path/ })) return undefined;
  return {
    object: set.object,
    path: set.podPath('automountServiceAccountToken'),
    message: explained(
      `discovery has to ${verb} ${resource} in the Kubernetes API, but the pods get no ServiceAccount token`,
      outcome,
    ),
    fix: 'write automountServiceAccountToken: true',
  };
}

function missingPermission(set: SetView, requests: readonly Request[]): Problem | undefined {
  const account = accountOf(set);
  const bindings = roleBindingsOf(set);
  // A ServiceAccount that is defined outside the manifests probably gets its permissions there too.
  if (account !== 'default' && bindings.length === 0 && !findBeside(set, 'ServiceAccount', account)) return undefined;
  const refused = requests.filter((request) => !bindings.some((binding) => allows(set, binding, request)));
  if (refused.length === 0) return undefined;
  const needed = [...new Set(refused.map(({ verb, resource }) => `${verb} ${resource}`))].join(', ');
  return {
    object: set.object,
    path: set.podPath('serviceAccountName'),
    message: explained(
      `discovery has to ${needed} in the Kubernetes API, but no role in the manifests allows ServiceAccount ${shown(account)} to do that`,
      `the API answers 403 Forbidden, so ${refused[0].outcome}`,
    ),
    fix: `bind ${account === 'default' ? 'a dedicated ServiceAccount' : shown(account)} to a Role that may ${needed}, or to a ClusterRole if it looks in all namespaces`,
  };
}
