/** `app.kubernetes.io/component` of the pods that create the databases and users of `addDatabase()`. */
export const DATABASES_COMPONENT = 'databases';

/** The name of their CronJob and of their ConfigMap. */
export function databasesName(set: string): string {
  return `${set}-${DATABASES_COMPONENT}`;
}

/** What one user may do in one database. */
export interface Grant {
  readonly access: 'owner' | 'reader';
  readonly database: string;
  readonly user: string;
  readonly extensions: readonly string[];
}

/** A grant as one argument of `databases.sh`, for example `owner shop shop pg_trgm citext`. */
export function grantArgument({ access, database, user, extensions }: Grant): string {
  return [access, database, user, ...extensions].join(' ');
}

/** The reverse of `grantArgument()`; undefined for any other text. */
export function parseGrant(argument: string): Grant | undefined {
  const [access, database, user, ...extensions] = argument.split(' ');
  return (access === 'owner' || access === 'reader') && user ? { access, database, user, extensions } : undefined;
}
