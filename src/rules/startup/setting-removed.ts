import { parseImage } from '../../facts/image';
import { upgradesOf } from '../../facts/upgrades/built';
import type { RemovedSettings, SettingPatterns } from '../../facts/upgrades/upgrades';
import { isAtLeast, versionOf } from '../../facts/upgrades/version';
import { isOption } from '../../model/objects/containers/command-options';
import type { Value } from '../../model/objects/containers/container-inputs';
import { type ServerConfig, serverConfigs } from '../../model/objects/servers/server-config';
import { runsServer } from '../../model/paths/server-role';
import { shown } from '../../model/values/json';
import { explained } from '../../text/message';
import { SETTINGS } from '../constraints/rows';
import { fileEntries, startOptions } from '../readers/start-settings';
import type { Rule } from '../rule';

/** The sections of an option file that every version of a server reads. Others are for clients or for one version. */
const SERVER_SECTION = /^(mysqld|server)\./;

export const settingRemoved: Rule = {
  id: 'setting-removed',
  severity: 'warning',
  stopsChange: 'no-start',
  title: 'a server gets no setting that its version has removed',
  source: 'settings: src/facts, each with its source',
  dependsOn: [SETTINGS],
  changesSettings: true,
  set: (set, report) => {
    for (const config of serverConfigs(set)) {
      const { holder, software } = config;
      const facts = removedIn(config);
      if (facts.length === 0) continue;
      for (const setting of settingsOf(config)) {
        const fact = facts.find(({ names }) => names.some((each) => isNamed(setting, each)));
        if (fact === undefined || !runsServer(set, holder, software) || mayBeRemoved(config, setting)) continue;
        report({
          object: setting.object,
          path: setting.path,
          message: explained(
            `container ${shown(holder.container.name)} sets ${setting.name}, which ${software.title} ${fact.since} has removed`,
            'the server does not start with it',
          ),
          fix: `remove the setting, or replace it as the release notes of ${software.title} ${fact.since} describe`,
        });
      }
    }
  },
};

/** What the container's version no longer has. The tag of someone else's build need not be the server's version. */
function removedIn({ set, holder, software, build, official, startedBy }: ServerConfig): RemovedSettings[] {
  if (build === 'other' || startedBy === 'unknown') return [];
  const { removed, tag: pattern } = upgradesOf(software);
  if (removed === undefined) return [];
  const { tag } = parseImage(set.all.knownImageIn(holder.container));
  const version = versionOf(tag, pattern) ?? versionOf(tag) ?? [];
  const usesEntryPoint = official && startedBy === 'entry point';
  return removed.filter(({ since, officialOnly }) => isAtLeast(version, since) && (usesEntryPoint || !officialOnly));
}

function settingsOf(config: ServerConfig): Value[] {
  const variables = config.official ? [...config.variables.values()].filter(({ value }) => value !== '') : [];
  return [...startOptions(config).flat(), ...variables, ...fileEntries(config)];
}

function isNamed(setting: Value, { settings = [], keys = [], pattern }: SettingPatterns): boolean {
  const { name } = setting;
  return (
    settings.some((each) => isOption(setting, each)) ||
    keys.some((key) => name === key || name.endsWith(`.${key}`)) ||
    pattern?.test(`${name.replace(SERVER_SECTION, '')}=value`) === true
  );
}

/** Whether a script may unset the variable or edit the key, or the entry point that reads the variable is skipped. */
function mayBeRemoved(config: ServerConfig, { name }: Value): boolean {
  if (name.startsWith('-')) return false;
  const names = config.variables.has(name) ? { settings: [name] } : { keys: [name] };
  return !config.valuesOf(names)?.length;
}
