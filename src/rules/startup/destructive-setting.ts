import { upgradesOf } from '../../facts/upgrades/built';
import type { DestructiveSetting } from '../../facts/upgrades/upgrades';
import type { Value } from '../../model/objects/containers/container-inputs';
import { isWholeCluster } from '../../model/objects/purpose/cluster-members';
import { most } from '../../model/objects/scale';
import { type ServerConfig, serverConfigs } from '../../model/objects/servers/server-config';
import { mountsOf } from '../../model/objects/storage/mounts';
import { volumesOf } from '../../model/objects/storage/volumes';
import { shown } from '../../model/values/json';
import { explained } from '../../text/message';
import { SETTINGS } from '../constraints/rows';
import { startValues } from '../readers/start-settings';
import type { Rule } from '../rule';

export const destructiveSetting: Rule = {
  id: 'destructive-setting',
  severity: 'warning',
  stopsChange: 'data-loss',
  title: 'a server does not always start with a setting that endangers its data',
  source: 'ClickHouse/ClickHouse#53749; settings: src/facts, each with its source',
  dependsOn: [SETTINGS],
  changesSettings: true,
  set: (set, report) => {
    for (const config of serverConfigs(set)) {
      for (const fact of upgradesOf(config.software).destructive ?? []) {
        const { atEveryStart } = fact;
        const setting = atEveryStart && enablingValue(config, fact);
        if (!setting || !(fact.withoutVolume || hasLastingVolume(config))) continue;
        const isHarmlessYet = atEveryStart.needsMembers && most(set) < 2 && isWholeCluster(config);
        report({
          object: setting.object,
          path: setting.path,
          severity: isHarmlessYet ? 'info' : 'warning',
          message: explained(
            `${fact.what} at every start of ${config.software.title} in container ${shown(config.holder.container.name)}`,
            `${isHarmlessYet ? 'once there are several members, ' : ''}${atEveryStart.harm}`,
          ),
          fix: atEveryStart.fix,
        });
      }
    }
  },
};

function enablingValue(
  config: ServerConfig,
  { names = {}, value, atEveryStart }: DestructiveSetting,
): Value | undefined {
  const { program, onlyFileWith = {} } = atEveryStart ?? {};
  const isOn = (each: Value): boolean => {
    // An option without a value is on, but an empty variable or key is not.
    const isSet = each.value !== '' || each.name.startsWith('-');
    return isSet && value?.test(each.value) !== false;
  };
  const found = startValues(config, names, program).find(isOn);
  const readsOnlyFile = found && config.writtenValuesOf(onlyFileWith).length > 0;
  return readsOnlyFile ? startValues(config, { keys: names.keys }).find(isOn) : found;
}

function hasLastingVolume({ set, holder }: ServerConfig): boolean {
  return mountsOf(holder).some(({ name }) => volumesOf(set).get(name)?.outlivesPod);
}
