import { parseImage } from '../../facts/image';
import type { Present, Requirement } from '../../facts/requirements';
import type { Value } from '../../model/objects/containers/container-inputs';
import { isWholeCluster } from '../../model/objects/purpose/cluster-members';
import { most } from '../../model/objects/scale';
import { bindingsOf } from '../../model/objects/servers/listeners';
import { meets } from '../../model/objects/servers/server-conditions';
import { type ServerConfig, serverConfigs } from '../../model/objects/servers/server-config';
import { uniqueBy } from '../../model/values/collections';
import { shown } from '../../model/values/json';
import { explained } from '../../text/message';
import { SETTINGS } from '../constraints/rows';
import { startsEmpty } from '../readers/starts-empty';
import type { Rule } from '../rule';

export const requiredSettingPresent: Rule = {
  id: 'required-setting-present',
  severity: 'warning',
  // The cluster may have objects that the manifests do not show, and that make the warning wrong.
  stopsChange: false,
  failsStart: true,
  title: 'a server has the settings that it needs to start and to form a cluster',
  source: 'elastic/helm-charts#341; settings: src/facts, each with its source',
  dependsOn: [SETTINGS],
  all: (all, report) => {
    for (const config of all.sets.flatMap(serverConfigs)) {
      const { set, holder, software, startup } = config;
      const missing = (startup.requires ?? []).filter((requirement) => isMissing(config, requirement));
      for (const { what, outcome, fix } of uniqueBy(missing, (requirement) => requirement.what)) {
        report({
          object: set.object,
          path: [...holder.path, 'env'],
          set,
          message: explained(`${software.title} in container ${shown(holder.container.name)} has no ${what}`, outcome),
          fix,
        });
      }
    }
  },
};

/** Whether a required setting is missing. The cheap checks come first, because most servers have their settings. */
function isMissing(config: ServerConfig, requirement: Requirement): boolean {
  return (
    isDemandedByImage(config, requirement) &&
    (requirement.given ?? []).every((setting) => isPresent(config, setting)) &&
    requirement.anyOf.every((setting) => isAbsent(config, setting)) &&
    appliesToSet(config, requirement)
  );
}

/** Whether the requirement applies to this image. A third-party image may have any setting built in. */
function isDemandedByImage(config: ServerConfig, { by, tag }: Requirement): boolean {
  const { startedBy, build, set, holder } = config;
  if (set.all.statedFor(holder.container)?.builtFrom !== undefined) return false;
  if (startedBy === 'unknown' || (by !== undefined && startedBy !== 'entry point') || !config.hasTag(tag)) return false;
  return by === 'bitnami' ? build === 'bitnami' : isImageOfProject(config);
}

function isImageOfProject({ holder, official, software, startup }: ServerConfig): boolean {
  const path = parseImage(holder.container.image).repository.split('/');
  if (startup.sameEntryPoint?.includes(path.slice(-2).join('/'))) return true;
  return official && !software.builtOn?.includes(path.at(-1)!);
}

function isPresent(config: ServerConfig, setting: Present): boolean {
  const values = config.valuesOf(setting);
  if (values) return values.some((value) => counts(value, setting));
  return setting.value === undefined && config.takesFromSecret(setting);
}

function isAbsent(config: ServerConfig, setting: Present): boolean {
  const mayCount = (value: Value) => counts(value, setting) || value.value.includes('$');
  // Check each way to set the value separately, so that an empty variable does not hide the others.
  const ways = [{ keys: setting.keys }, ...(setting.settings ?? []).map((name) => ({ settings: [name] }))];
  return ways.every((way) => config.valuesOf(way)?.some(mayCount) === false);
}

function counts({ name, value }: Value, setting: Present): boolean {
  return setting.value?.test(value) ?? (value !== '' || name.startsWith('-'));
}

function appliesToSet(config: ServerConfig, requirement: Requirement): boolean {
  const { set, holder, words } = config;
  const { commandLine, mentioned, several, exposed, atFirstStart, alone } = requirement;
  if (!meets(set, requirement)) return false;
  if (commandLine && !commandLine.test(words.map(({ word }) => word).join(' '))) return false;
  if (mentioned && (mentioned.test(JSON.stringify(set.pod)) || meets(set, { matches: mentioned }))) return false;
  // Cluster settings apply only to the first container, because a server in a sidecar often serves only its own pod.
  if (several && (most(set) < 2 || holder !== set.containers[0])) return false;
  if (exposed && bindingsOf(config).some(({ port, loopback }) => port === exposed && loopback)) return false;
  return (!atFirstStart || startsEmpty(config)) && (!alone || isWholeCluster(config));
}
