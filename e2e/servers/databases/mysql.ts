import { doesNotMatch, match, strictEqual } from 'assert';
import { writeFileSync } from 'fs';
import { join } from 'path';
import { Chart } from 'cdk8s';
import { ADMIN_PASSWORD, LocalServer, secret } from './local-server';
import { MySql, SqlServerProps } from '../../../src';
import { runTool } from '../../harness/build/cached-folder';
import { condaPackages } from '../../harness/build/conda-packages';
import { Outcome, execute, succeeded } from '../../harness/process/execute';
import { freePort } from '../../harness/process/ports';
import type { Run } from '../../harness/process/run';
import { waitFor } from '../../harness/process/wait';
import { AWKWARD_PASSWORD } from '../../scenarios/support/secrets';

const BUILD = '8.4.2';
const SECRETS = { shop: AWKWARD_PASSWORD, crm: 'crm', bi: 'bi', old: 'new' };

export class LocalMySql extends LocalServer<MySql> {
  public static async start(run: Run): Promise<LocalMySql> {
    const bin = join(condaPackages(`mysql-server=${BUILD}`, `mysql-client=${BUILD}`), 'bin');
    const variables = { PATH: `${bin}:${process.env.PATH}`, MYSQL_TCP_PORT: `${await freePort()}` };
    const server = new LocalMySql(run, 'mysql', variables);
    await server.create(join(bin, 'mysqld'));
    return server;
  }

  public get port(): string {
    return this.variables.MYSQL_TCP_PORT!;
  }

  public as(user: string, password: string, statements: string): Promise<Outcome> {
    const client = ['mysql', '--no-defaults', '-N', '--default-character-set=utf8mb4', '-h', '127.0.0.1', '-u', user];
    return execute(client, { ...this.variables, MYSQL_PWD: password }, statements);
  }

  public async asAdministrator(statements: string): Promise<string> {
    return succeeded(await this.as('root', ADMIN_PASSWORD, statements));
  }

  protected declare(chart: Chart, props: Omit<SqlServerProps, 'version'>): MySql {
    return new MySql(chart, 'db', { version: '8.4.10', ...props });
  }

  private async create(mysqld: string): Promise<void> {
    const [data, accounts] = [join(this.folder, 'data'), join(this.folder, 'accounts.sql')];
    const password = JSON.stringify(ADMIN_PASSWORD);
    writeFileSync(
      accounts,
      `CREATE USER root IDENTIFIED BY ${password};\nGRANT ALL ON *.* TO root WITH GRANT OPTION;\n`,
    );
    const options = ['--no-defaults', `--user=${process.getuid!()}`, `--datadir=${data}`, '--performance-schema=OFF'];
    runTool(mysqld, ...options, '--initialize-insecure');
    const network = [
      `--port=${this.port}`,
      '--bind-address=127.0.0.1',
      `--socket=${this.folder}/socket`,
      '--mysqlx=OFF',
      '--skip-name-resolve',
    ];
    const log = ['--gtid-mode=ON', '--enforce-gtid-consistency=ON'];
    this.run.processes.start('mysqld', mysqld, [...options, ...network, ...log, `--init-file=${accounts}`], {
      graceSeconds: 0,
    });
    await waitFor('MySQL to start', 180, () => this.asAdministrator('SELECT 1'), 1000);
  }
}

function usual(db: MySql): void {
  db.addDatabase('my_shop', { ...secret('shop'), user: 'shop' }).addReadOnlyUser('bi', secret('bi'));
  db.addDatabase('myxshop', { ...secret('crm'), user: 'crm' });
}

/** The cases run in this order on one server. */
export const MYSQL_CASES: Readonly<Record<string, (server: LocalMySql) => Promise<void>>> = {
  'an owner can create tables, which a reader sees and cannot change': async (server) => {
    doesNotMatch(succeeded(await server.runJob(usual, SECRETS)), /POD_NAME/);
    succeeded(await server.as('shop', SECRETS.shop, 'CREATE TABLE my_shop.orders AS SELECT 7 AS n'));
    strictEqual(succeeded(await server.as('bi', 'bi', 'TABLE my_shop.orders')), '7');
    match((await server.as('bi', 'bi', 'DELETE FROM my_shop.orders')).output, /DELETE command denied/);
  },

  'users cannot enter other databases, even if an underscore is the only difference': async (server) => {
    match((await server.as('shop', SECRETS.shop, 'USE myxshop')).output, /Access denied/);
    match((await server.as('bi', 'bi', 'USE myxshop')).output, /Access denied/);
    match((await server.as('crm', 'crm', 'USE my_shop')).output, /Access denied/);
  },

  'another run adds nothing to the binary log': async (server) => {
    const before = await server.asAdministrator('SELECT @@gtid_executed');
    succeeded(await server.runJob(usual, SECRETS));
    strictEqual(await server.asAdministrator('SELECT @@gtid_executed'), before);
  },

  'a changed password replaces the old one': async (server) => {
    succeeded(await server.runJob(usual, { ...SECRETS, crm: 'changed' }));
    succeeded(await server.as('crm', 'changed', 'USE myxshop'));
    match((await server.as('crm', 'crm', 'DO 0')).output, /Access denied/);
  },

  'restored accounts lose their rights on the whole server, and a reader its right to write': async (server) => {
    await server.asAdministrator(`
      CREATE DATABASE old; CREATE TABLE old.t AS SELECT 1 AS n; CREATE ROLE admins; GRANT ALL ON *.* TO admins;
      CREATE USER old IDENTIFIED BY 'old' DEFAULT ROLE admins PASSWORD EXPIRE; GRANT ALL ON *.* TO old WITH GRANT OPTION;
      CREATE USER writer IDENTIFIED BY 'bi'; GRANT ALL ON old.* TO writer`);
    const add = (db: MySql) => db.addDatabase('old', secret('old')).addReadOnlyUser('writer', secret('bi'));
    succeeded(await server.runJob(add, SECRETS));
    strictEqual(succeeded(await server.as('old', 'new', 'ALTER TABLE old.t ADD m INT; SELECT n FROM old.t')), '1');
    match((await server.as('old', 'new', 'SET ROLE ALL; TABLE my_shop.orders')).output, /SELECT command denied/);
    match((await server.as('old', 'new', 'CREATE USER another')).output, /Access denied/);
    match((await server.as('writer', 'bi', 'DELETE FROM old.t')).output, /DELETE command denied/);
  },
};
