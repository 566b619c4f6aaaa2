import { deepStrictEqual, match, strictEqual } from 'assert';
import { join } from 'path';
import * as kplus from 'cdk8s-plus-28';
import type { Case } from './case';
import { addCertificate } from './certificates';
import { IMAGES, SINGLE } from './images';
import { Member } from './member';
import { sql } from './postgres-members';
import { startAll } from './redis-members';
import { ConnectionDetails, Credentials, MySql, Postgres, Tls } from '../../../src';
import { runTool } from '../../harness/build/cached-folder';
import { javaLibraries } from '../../harness/build/java-libraries';
import { PASSWORD } from '../../harness/pod/local-pod';
import { render } from '../../harness/pod/rendered';
import { execute, succeeded } from '../../harness/process/execute';
import type { Run } from '../../harness/process/run';
import { pageBlock } from '../../scenarios/servers/faults/page-commands';

const database = { name: 'shop', credentials: Credentials.fromSecretName('shop') };
const JDBC_CLIENT = join(__dirname, '../../harness/java/connector-j/Client.java');

async function closesNewDatabase(run: Run): Promise<void> {
  const objects = render((chart) => {
    const db = new Postgres(chart, 'db', { ...SINGLE, version: '17.10-trixie', database });
    const tool = new kplus.Deployment(chart, 'tool', { containers: [{ name: 'tool', image: 'example.com/tool:1' }] });
    db.connect(tool, { asAdministrator: true, shortHost: false });
  });
  const pod = new Member(run, IMAGES.postgres, objects);
  await startAll([pod]);
  const asTool = await pod.exec(['psql', '-XAtc', 'SHOW is_superuser'], { container: pod.container('tool') });
  strictEqual(succeeded(asTool), 'on');

  const logIn = (user: string) => pod.exec(['psql', '-XAt', '-U', user, '-d', 'shop', '-c', 'SELECT current_user']);
  await sql(pod, 'CREATE ROLE stranger LOGIN');
  match((await logIn('stranger')).output, /permission denied for database "shop"/);
  strictEqual(succeeded(await logIn('shop')), 'shop');

  // A database of an earlier release has the default privileges, which a start must not change.
  await sql(pod, 'GRANT CONNECT ON DATABASE shop TO PUBLIC');
  succeeded(await pod.exec(['/scripts/accounts.sh']));
  strictEqual(succeeded(await logIn('stranger')), 'stranger');
}

async function verifiesMySql(run: Run): Promise<void> {
  let [url, names] = ['', ['']];
  const objects = render((chart) => {
    const db = new MySql(chart, 'db', { ...SINGLE, version: '8.4.10', database, tls: Tls.fromSecretName('db-tls') });
    [url, names] = [ConnectionDetails.of(db, { jvmTrustsCa: true }).jdbcUrl!, db.tlsNames()];
  });
  const pod = new Member(run, IMAGES.mysql, objects);
  addCertificate(run, [pod], names);
  await startAll([pod]);

  const JAVA_HOME = /java\.home = (.*)/.exec(runTool('sh', '-c', 'java -XshowSettings:properties -version 2>&1'))![1];
  const connects = async (CA_FILE: string) => {
    const script = `${pageBlock('../reference/server-options.md', 'trust-store')}\nexec java "$@"`;
    const client = ['-cp', `${javaLibraries('connector-j')}/*`, JDBC_CLIENT, url, 'shop', PASSWORD];
    const variables = { PATH: process.env.PATH!, TMPDIR: pod.file('tmp'), JAVA_HOME, CA_FILE };
    return /^(connected|refused).*/m.exec(
      succeeded(await execute(['sh', '-ec', script, 'sh', ...client], variables)),
    )![0];
  };
  const ofServer = await connects(pod.file('etc/tls/ca.crt'));
  // This replaces the files of the authority in the folder of the run.
  addCertificate(run, [], names);
  deepStrictEqual(
    [ofServer, await connects(run.folder.file('ca.crt'))],
    ['connected', 'refused: SSLHandshakeException'],
  );
}

export const LOGIN_CASES: readonly Case[] = [
  {
    title: 'Postgres: a tool logs in as the administrator, and the new database is closed to other roles',
    image: IMAGES.postgres,
    test: closesNewDatabase,
  },
  {
    title: 'MySQL: the JDBC URL accepts only a certificate of the CA that the JVM trusts',
    image: IMAGES.mysql,
    install: () => javaLibraries('connector-j'),
    test: verifiesMySql,
  },
];
