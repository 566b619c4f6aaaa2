import { Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import type { Recipe } from './recipe';
import { Members } from '../members';

const SCRIPTS = '/docker-entrypoint-initdb.d';

/** The output of this recipe must never change, because that would restart running pods. See recipe.ts. */
export const mysql: Recipe = {
  set: { untracked: true, members: Members.primary(), runAs: 999, terminationGracePeriod: Duration.minutes(2) },
  data: { directory: '/var/lib/mysql', storage: Size.gibibytes(20) },
  password: {
    variable: 'MYSQL_ROOT_PASSWORD',
    oneOf: ['MYSQL_ROOT_PASSWORD', 'MYSQL_ROOT_PASSWORD_FILE', 'MYSQL_ALLOW_EMPTY_PASSWORD'],
  },
  container: (set) => {
    const [primary] = set.identity.ordinals;
    return {
      name: 'mysql',
      image: 'mysql:8.4.10',
      // The image's entrypoint runs replication.sh once, when it initializes the database. A replica discards its own
      // transactions and creates no user or database, because it replicates everything from the primary's first
      // transaction on.
      command: [
        '/bin/bash',
        '-c',
        [
          `if [ ${set.selfShell('{ordinal}')} = ${primary} ]; then`,
          `cat > ${SCRIPTS}/replication.sh <<'END'`,
          'docker_process_sql <<SQL',
          "CREATE USER 'replication'@'%' IDENTIFIED BY '$MYSQL_ROOT_PASSWORD';",
          "GRANT REPLICATION SLAVE ON *.* TO 'replication'@'%';",
          'SQL',
          'END',
          'else',
          'unset MYSQL_DATABASE MYSQL_USER',
          `cat > ${SCRIPTS}/replication.sh <<'END'`,
          'docker_process_sql <<SQL',
          'RESET BINARY LOGS AND GTIDS;',
          `CHANGE REPLICATION SOURCE TO SOURCE_HOST='${set.fqdn(primary)}', SOURCE_USER='replication', SOURCE_PASSWORD='$MYSQL_ROOT_PASSWORD',`,
          '  SOURCE_AUTO_POSITION=1, GET_SOURCE_PUBLIC_KEY=1, SOURCE_CONNECT_RETRY=5, SOURCE_RETRY_COUNT=86400;',
          'SET PERSIST_ONLY super_read_only=ON;',
          'SQL',
          'END',
          'fi',
          `exec docker-entrypoint.sh mysqld --server-id=${set.selfShell('{ordinal+100}')} --report-host=${set.selfShell('{fqdn}')} \\`,
          '  --gtid-mode=ON --enforce-gtid-consistency=ON --relay-log=relay-bin "$@"',
        ].join('\n'),
        'mysql',
      ],
      ports: [{ name: 'mysql', number: 3306 }],
      volumeMounts: [{ path: SCRIPTS, volume: kplus.Volume.fromEmptyDir(set, 'Scripts', 'scripts') }],
      // Probe over TCP, because during initialization the server already answers on its Unix socket.
      readiness: kplus.Probe.fromCommand(['mysqladmin', 'ping', '--host=127.0.0.1'], {
        periodSeconds: Duration.seconds(5),
        timeoutSeconds: Duration.seconds(3),
      }),
      resources: { cpu: { request: kplus.Cpu.millis(500) }, memory: { request: Size.gibibytes(1) } },
    };
  },
};
