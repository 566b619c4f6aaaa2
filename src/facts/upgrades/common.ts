import type { SettingPatterns, ManualSection, Sign, StoredSetting, VersionLimit } from './upgrades';
import { type VersionTest, olderMinor } from './version';

/** The `source` of facts that the tests in e2e/linter/upgrades verify with the real server. */
export const UPGRADE_TEST = 'npm run test:all -- upgrades';

/** Use as `matches` to limit a fact to the server classes, or as `unless` to exclude them. */
export const OUR_CLASS: Sign = 'server class';

export const SPLIT =
  'restarted members cannot communicate with the others, so a rolling update splits the cluster or gets stuck';

/** A password that the image reads only when it finds no data. */
export function firstPassword(what: string, settings: readonly string[], source: string): StoredSetting {
  const outcome =
    'it is only read at the first start, so the server keeps the old value and rejects clients that use the new ' +
    'one; keep the old value, or change it in the server first';
  return { what, settings, secret: true, outcome, source };
}

/** A user or database that the image creates only when it finds no data. */
export function firstName(what: string, settings: readonly string[], source: string): StoredSetting {
  return {
    what,
    settings,
    outcome: 'it is only created at the first start, so the new one does not exist; create it in the server first',
    source,
  };
}

export function noDowngrade(source: string, step: VersionTest = olderMinor): VersionLimit {
  return {
    step,
    outcome:
      'a downgrade on the same data is not supported; keep the version, or restore a backup made with the older version',
    source,
  };
}

export function peerTls(names: Partial<StoredSetting>, source: string): StoredSetting {
  return { what: 'TLS between members', otherwise: 'off', betweenMembers: true, outcome: SPLIT, ...names, source };
}

/** The setting of a server class that makes its members authenticate to each other. */
export function peerLogin(names: Partial<StoredSetting>, page: ManualSection, source: string): StoredSetting {
  const outcome = 'restarted members and the others reject each other; restart all members at once';
  return {
    what: 'the login between members',
    otherwise: 'off',
    betweenMembers: true,
    outcome,
    ...names,
    matches: OUR_CLASS,
    page,
    source,
  };
}

/** Matches any of these options, with dashes or underscores, on the command line or in a file. Captures the name. */
export function anyOption(names: string): SettingPatterns {
  const alternatives = names.trim().split(/\s+/).join('|').replace(/[-_]/g, '[-_]');
  return { pattern: new RegExp(`(?:^[ \\t]*|--|-c )(${alternatives})(?![\\w.-])`, 'm') };
}

/** The values of an option that is switched on. A flag without a value is on. */
export const SWITCHED_ON = /^(|true|yes|on|1)$/i;

export function bitnamiReadme(chart: string): string {
  return `bitnami/charts bitnami/${chart}/README.md@5165628`;
}

export function imageDocs(image: string): string {
  return `docker-library/docs ${image}/content.md`;
}

/** For a list with commas or spaces: whether an entry is gone or has changed. */
export function losesEntry(from: string, to: string): boolean {
  const kept = new Set(to.split(/[\s,]+/));
  return from.split(/[\s,]+/).some((entry) => !kept.has(entry));
}

export function sharesEntry(one: readonly string[], other: readonly string[]): boolean {
  return one.some((entry) => other.includes(entry));
}
