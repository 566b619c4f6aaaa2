import type { SoftwareFacts } from '../../facts/software';
import { type Literal, namedTexts } from '../../model/objects/hosts/peer-names';
import { type OrdinalRange, ordinalRange } from '../../model/objects/ordinal-range';
import { meets, serversOf, valuesOf } from '../../model/objects/servers/server-conditions';
import { serverConfigs } from '../../model/objects/servers/server-config';
import type { SetView } from '../../model/objects/set-view';
import { map, text } from '../../model/values/json';
import { abridged } from '../../model/values/up-to-three';
import { explained } from '../../text/message';
import { SPEC } from '../constraints/rows';
import type { Problem, Rule } from '../rule';

export const foundersAreMembers: Rule = {
  id: 'founders-are-members',
  severity: 'warning',
  title: 'the list that bootstraps a cluster names more than one pod of the StatefulSet, and a majority of them exist',
  source:
    'elastic/elasticsearch server/src/main/java/org/elasticsearch/cluster/coordination/ClusterBootstrapService.java; ' +
    'elastic.co/docs/deploy-manage/distributed-architecture/discovery-cluster-formation/modules-discovery-bootstrap-cluster',
  dependsOn: [`${SPEC}.replicas`],
  set: (set, report) => {
    const founders = foundedServer(set)?.founders;
    const range = founders && ordinalRange(set);
    if (!range) return;
    const texts = namedTexts(set);
    // This rule assumes that members are named after their pods, so skip it if a setting names them differently.
    if (texts.some((one) => isOtherName(one, founders.memberName))) return;
    for (const one of texts) {
      const names = listIn(one, founders.called);
      if (names.length === 0) continue;
      const fault = names.some((name) => name.includes('.')) ? hostFault(set, names) : faultOf(set, range, names);
      if (!fault) continue;
      report({ object: one.object, path: one.path, word: names[0], set, ...fault });
      return;
    }
  },
};

/** The server that the StatefulSet runs, if it bootstraps its cluster from a list of initial members. */
function foundedServer(set: SetView): SoftwareFacts | undefined {
  return serversOf(set).find(({ founders }) => founders);
}

/** Whether a string sets the member name (`setting`) to something other than the pod name. */
function isOtherName({ called, literal }: Literal, setting: string): boolean {
  const name =
    called === setting ? literal : new RegExp(`(?:^|[\\s-]E?)${setting}\\s*[:=]\\s*(.+)`, 'm').exec(literal)?.[1];
  return (
    name !== undefined &&
    name !== '' &&
    !/^["']?\$[({]?(HOSTNAME|\w*POD_NAME|NODE_NAME)[)}]?["']?\s*$/.test(name.replace(setting, 'POD_NAME'))
  );
}

/** The pod names that a setting lists, inline or as a YAML list. Empty if any item is not a pod name. */
function listIn({ called: name = '', literal }: Literal, called: RegExp): readonly string[] {
  const inText = new RegExp(`^(?!\\s*#).*${called.source}["']?\\s*[:=]([^\\n]*(?:\\n\\s*-[^\\n]*)*)`, 'm').exec(
    literal,
  )?.[1];
  const value = called.test(name) && !literal.includes('\n') ? literal : inText;
  const words = listItems((value ?? '').replace(/#.*/g, ''));
  return words.every((word) => /^[a-z0-9-]*[a-z0-9]-\d+(\.[a-z0-9.-]+)?$/.test(word)) ? [...new Set(words)] : [];
}

/**
 * Reports DNS names in the bootstrap list. The server compares the entries with member names and never resolves them.
 */
function hostFault(set: SetView, names: readonly string[]): Pick<Problem, 'message' | 'fix'> | undefined {
  const isOwnHost = (name: string) => name.includes('.') && name.startsWith(`${set.name}-`);
  const mayHaveFullNames =
    set.pod.setHostnameAsFQDN === true ||
    serverConfigs(set).some(
      (config) => !config.official || config.startedBy === 'unknown' || meets(set, { matches: /NODE_NAME=./ }),
    );
  if (!names.every(isOwnHost) || mayHaveFullNames) return undefined;
  const pods = names.map((name) => name.split('.')[0]);
  return {
    message: explained(
      `the list has the host name ${names[0]}, but the member is named ${pods[0]}`,
      'the names must be equal, so no cluster forms',
    ),
    fix: `list only the pod names: ${pods.join(',')}`,
  };
}

function faultOf(
  set: SetView,
  range: OrdinalRange,
  names: readonly string[],
): Pick<Problem, 'message' | 'fix'> | undefined {
  const members = range.last - range.first + 1;
  const all = Array.from({ length: Math.min(members, 3) }, (_, i) => set.podName(range.first + i));
  const fix = `list the initial members: ${all.join(',')}`;
  const own = names.filter((name) => name.startsWith(`${set.name}-`) && /^\d+$/.test(name.slice(set.name.length + 1)));
  if (own.length === 0) {
    if (!seedsAreOwnServices(set)) return undefined;
    return {
      message: explained(
        `the cluster is bootstrapped by ${abridged(names)}, but the pods of the StatefulSet are ${abridged(all)}`,
        'each pod waits for members that never exist, so no cluster forms',
      ),
      fix,
    };
  }
  // The other names may be pods of another StatefulSet in the same cluster.
  if (own.length < names.length) return undefined;
  const existing = own.filter((name) => {
    const ordinal = Number(name.slice(set.name.length + 1));
    return ordinal >= range.first && ordinal <= range.last;
  });
  if (existing.length * 2 <= names.length) {
    return {
      message: explained(
        `the cluster is bootstrapped by a majority of ${abridged(names)}, but the StatefulSet has only ${members} of them`,
        'on the first start, the pods wait forever for the missing members',
      ),
      fix,
    };
  }
  if (names.length > 1 || members < 2) return undefined;
  return {
    message: explained(
      `${names[0]} bootstraps the cluster alone`,
      'if it ever starts with an empty disk, it forms a second cluster instead of joining the one that has the data',
    ),
    fix: `${fix}; remove the list once the cluster has formed`,
  };
}

/** Whether all seed addresses point to the StatefulSet's own Services. */
function seedsAreOwnServices(set: SetView): boolean {
  const setting = foundedServer(set)?.seeds;
  if (!setting) return false;
  const ownServices = new Set([set.serviceName, ...set.services.map((service) => text(map(service.metadata).name))]);
  const isOwn = (address: string) => {
    const host = address.replace(/:\d+$/, '');
    const [first, second] = host.split('.');
    // A pod's name comes before that of its Service: es-0.es
    const isPod = first.startsWith(`${set.name}-`);
    return ownServices.has(first) || (isPod && ownServices.has(second));
  };
  const addresses = valuesOf(set, setting).flatMap(listItems);
  return addresses.length > 0 && addresses.every(isOwn);
}

/** The items of a list that is separated by commas or written in YAML. */
function listItems(list: string): string[] {
  return list.split(/[\s,[\]"']+/).filter((item) => item !== '' && item !== '-');
}
