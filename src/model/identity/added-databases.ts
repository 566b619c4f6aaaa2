/** `app.kubernetes.io/component` of the pods that create the databases and users of `addDatabase()`. */
export const DATABASES_COMPONENT = 'databases';

/** The name of the CronJob and the ConfigMap that implement `addDatabase()`. */
export function databasesName(set: string): string {
  return `${set}-${DATABASES_COMPONENT}`;
}

/** Replaces a dash, which is not allowed in the name of a shell variable. See grants.sh. */
export const DASH_IN_VARIABLE = '_DASH_';

/** The variable from which `databases.sh` reads the password of a user. */
export function passwordVariable(user: string): string {
  return `PASSWORD_OF_${user.replace(/-/g, DASH_IN_VARIABLE)}`;
}

/** What one user may do in one database. */
export interface Grant {
  readonly access: 'owner' | 'reader';
  readonly database: string;
  readonly user: string;
  readonly extensions: readonly string[];
  /** Words of the form `name=value`, such as `createdb=true`. See Postgres' rights.sh. */
  readonly options: readonly string[];
}

/** A grant as one argument of `databases.sh`, for example `owner shop shop pg_trgm createdb=true`. */
export function grantArgument({ access, database, user, extensions, options }: Grant): string {
  return [access, database, user, ...extensions, ...options].join(' ');
}

/** The reverse of `grantArgument()`; undefined for any other text. */
export function parseGrant(argument: string): Grant | undefined {
  const [access, database, user, ...words] = argument.split(' ');
  if ((access !== 'owner' && access !== 'reader') || !user) return undefined;
  const options = words.filter((word) => word.includes('='));
  return { access, database, user, extensions: words.filter((word) => !options.includes(word)), options };
}
