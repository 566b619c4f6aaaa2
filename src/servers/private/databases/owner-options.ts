import type { DeclarationProblem } from '../../../workload/stages/problem';
import type { PostgresOwnerOptions } from '../../database';

/** The option of postgres/rights.sh that declares a superuser. */
export const SUPERUSER = 'superuser=true';

const SWITCHES = ['superuser', 'createDb', 'takeOwnership'] as const;
const ALL_OPTIONS = [...SWITCHES, 'memberOf', 'locale'] as const;
/** A locale of the C library, such as `en_US.UTF-8`, or a language tag of ICU, such as `de-DE`. */
const LOCALE = /^[A-Za-z][\w.@-]{0,99}$/;
const ROLE = /^[A-Za-z_][\w.@-]{0,62}$/;

/** A user's server-wide rights, as options of rights.sh. Roles are sorted, so reordering `memberOf` restarts no pod. */
export function rightsWords({ superuser, createDb, memberOf = [] }: PostgresOwnerOptions): string[] {
  return [
    ...(superuser ? [SUPERUSER] : []),
    ...(createDb ? ['createdb=true'] : []),
    ...[...new Set(memberOf)].sort().map((role) => `role=${role}`),
  ];
}

/** The settings of one database, as options of rights.sh. */
export function databaseWords({ takeOwnership, locale }: PostgresOwnerOptions): string[] {
  return [...(takeOwnership ? ['handover=true'] : []), ...(locale === undefined ? [] : [`locale=${locale}`])];
}

export function declaresRights({ superuser, createDb, memberOf }: PostgresOwnerOptions): boolean {
  return [superuser, createDb, memberOf].some((option) => option !== undefined);
}

/**
 * Checks the options. The results of `rightsWords()` and `databaseWords()` are safe in a shell and in SQL only if this
 * passes.
 */
export function ownerOptionProblems(
  field: string,
  user: string,
  options: PostgresOwnerOptions,
  isPostgres: boolean,
): DeclarationProblem[] {
  if (isPostgres) return [...valueProblems(field, options), ...roleProblems(`${field}.memberOf`, user, options)];
  return ALL_OPTIONS.filter((name) => options[name] !== undefined).map((name) => ({
    field: `${field}.${name}`,
    message: `only Postgres has the option ${name}`,
    fix: 'leave it out',
  }));
}

function* valueProblems(field: string, options: PostgresOwnerOptions): Iterable<DeclarationProblem> {
  for (const name of SWITCHES) {
    if (options[name] === undefined || typeof options[name] === 'boolean') continue;
    const message = `expected a boolean, got ${JSON.stringify(options[name])}`;
    yield { field: `${field}.${name}`, message, fix: 'write true or false, without quotes' };
  }
  const { locale } = options;
  if (locale !== undefined && (typeof locale !== 'string' || !LOCALE.test(locale))) {
    yield {
      field: `${field}.locale`,
      message: `${JSON.stringify(locale)} is not the name of a locale`,
      fix: "write 'C', a language tag such as 'de-DE', or a locale of the image such as 'en_US.UTF-8'",
    };
  }
}

function* roleProblems(
  field: string,
  user: string,
  { memberOf = [] }: PostgresOwnerOptions,
): Iterable<DeclarationProblem> {
  if (!Array.isArray(memberOf)) {
    yield { field, message: 'expected a list', fix: "write ['<role>']" };
    return;
  }
  for (const role of memberOf) {
    if (typeof role !== 'string' || !ROLE.test(role)) {
      const message = `${JSON.stringify(role)} is not a role name that this class accepts`;
      yield { field, message, fix: 'write one name for each entry, without quotes or spaces' };
    } else if (role === 'postgres') {
      yield { field, message: 'a member of postgres can become a superuser', fix: 'write superuser: true instead' };
    } else if ([user, 'public', 'none', 'pg_database_owner'].includes(role)) {
      yield { field, message: `Postgres refuses to make ${user} a member of ${role}`, fix: 'leave it out' };
    }
  }
}
