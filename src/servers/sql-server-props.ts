import { BackupProps } from './backup';
import { Credentials } from './credentials';
import { DatabaseJobOptions } from './database';
import { DataServerProps } from './server-props';

/** The database of an application, and the user who may do everything in it and nothing else. */
export interface DatabaseOptions {
  /** Name of the database: lower-case letters, digits and underscores, with no digit first. */
  readonly name: string;

  /**
   * Name of the user, made of the same characters.
   *
   * @default - the name of the database
   */
  readonly user?: string;

  /** The password of the user. Keep it apart from the administrator's, since clients get it. */
  readonly credentials: Credentials;
}

/** Settings that Postgres and MySQL share. */
export interface SqlServerProps extends DataServerProps, BackupProps {
  /**
   * A database and a user for your application. `connect()` gives clients this user. Adding it to a running server restarts the
   * members, which `addDatabase()` does not.
   *
   * @default - none: `connect()` gives clients the administrator
   */
  readonly database?: DatabaseOptions;

  /**
   * Schedule, resources and annotations of the pods that create the databases and users of `addDatabase()`.
   *
   * @default - every five minutes, with small requests
   */
  readonly databaseJobs?: DatabaseJobOptions;

  /**
   * Texts of `.sql` and `.sh` files by file name, for example `{ '01-schema.sql': 'CREATE TABLE …' }`. They run in the order of their names when
   * the primary starts for the first time, and not after a restore. If one fails, the next start begins anew. They are written into the manifest,
   * so put no secret here.
   *
   * @default - none
   */
  readonly initScripts?: { [fileName: string]: string };
}
