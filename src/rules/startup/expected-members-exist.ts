import type { MemberCount } from '../../facts/startup';
import type { Value } from '../../model/objects/containers/container-inputs';
import { type ObjectSet, namespaceOf } from '../../model/objects/object-set';
import { joinsOthers, serversIn } from '../../model/objects/purpose/cluster-members';
import { most } from '../../model/objects/scale';
import { meets } from '../../model/objects/servers/server-conditions';
import { type ServerConfig, serverConfigs } from '../../model/objects/servers/server-config';
import { type Json, integer, map } from '../../model/values/json';
import { explained } from '../../text/message';
import { SETTINGS, SPEC } from '../constraints/rows';
import type { Report, Rule } from '../rule';

export const expectedMembersExist: Rule = {
  id: 'expected-members-exist',
  severity: 'warning',
  // The cluster may have objects that the manifests do not show, and that make the warning wrong.
  stopsChange: false,
  failsStart: true,
  title: 'a server does not expect more members than there are replicas',
  source: 'confluentinc/cp-helm-charts#236; settings: src/facts, each with its source',
  dependsOn: [SETTINGS, `${SPEC}.replicas`],
  changesSettings: true,
  all: (all, report) => {
    const sets = all.sets.filter((set) => countingServers(all, set.pod).length > 0 && most(set) > 0);
    if (sets.length === 0) return;
    const pods = podsByServer(all);
    for (const config of sets.flatMap(serverConfigs)) {
      checkCounts(config, pods.get(`${config.set.namespace}/${config.software.title}`) ?? Infinity, report);
    }
  },
};

function checkCounts(config: ServerConfig, pods: number, report: Report): void {
  const { set, startup } = config;
  for (const count of startup.memberCounts ?? []) {
    const setting = numberOf(config, count);
    if (!setting) continue;
    const needed = count.needs?.(setting.number) ?? setting.number;
    if (needed <= pods || !meets(set, count) || joinsOthers(config)) continue;
    report({
      object: setting.object,
      path: setting.path,
      set,
      message: explained(
        `${setting.name} is ${setting.value}, which needs ${needed} members, but replicas provides only ${pods}`,
        count.outcome,
      ),
      fix: `raise replicas to ${needed - pods + most(set)}, or lower ${setting.name}`,
    });
  }
}

function numberOf(config: ServerConfig, count: MemberCount): (Omit<Value, 'origin'> & { number: number }) | undefined {
  const { within, imageDefault, settings = [] } = count;
  const values = config.valuesOf(count);
  if (values?.length === 0 && imageDefault && config.official && config.startedBy === 'entry point') {
    return {
      name: settings[0],
      value: `${imageDefault} by default`,
      number: imageDefault,
      object: config.set.object,
      path: ['spec', 'replicas'],
    };
  }
  const numbers = !within
    ? values
    : values?.flatMap((each) => {
        const value = within.pattern.exec(each.value)?.[1];
        return value ? [{ ...each, name: within.called, value }] : [];
      });
  const setting = numbers?.at(-1);
  return setting && /^\d+$/.test(setting.value) ? { ...setting, number: Number(setting.value) } : undefined;
}

/** The titles of the servers in a pod that have a setting for the expected number of members. */
function countingServers(all: ObjectSet, pod: Json): string[] {
  return serversIn(all, pod)
    .filter(({ startup }) => startup?.memberCounts)
    .map(({ title }) => title);
}

/** Counts the pods by namespace and server, because several workloads in a namespace may form one cluster. */
function podsByServer(all: ObjectSet): Map<string, number> {
  const pods = new Map<string, number>();
  const add = (object: Json, replicas: number) => {
    for (const title of new Set(countingServers(all, map(map(object.spec).template).spec))) {
      const key = `${namespaceOf(object)}/${title}`;
      pods.set(key, (pods.get(key) ?? 0) + replicas);
    }
  };
  for (const set of all.sets) add(set.object, most(set));
  for (const deployment of all.ofKind('Deployment')) add(deployment, integer(map(deployment.spec).replicas) ?? 1);
  return pods;
}
