import { Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import type { Recipe } from './recipe';
import { Members } from '../members';

const SCRIPTS = '/docker-entrypoint-initdb.d';
const DATA = '/var/lib/postgresql/data';

/** The output of this recipe must never change, because that would restart running pods. See recipe.ts. */
export const postgres: Recipe = {
  set: { untracked: true, members: Members.primary(), runAs: 999, terminationGracePeriod: Duration.minutes(2) },
  data: { directory: DATA, storage: Size.gibibytes(20) },
  password: { variable: 'POSTGRES_PASSWORD', oneOf: ['POSTGRES_PASSWORD', 'POSTGRES_HOST_AUTH_METHOD'] },
  container: (set) => {
    const [primary] = set.identity.ordinals;
    return {
      name: 'postgres',
      image: 'postgres:17.11',
      // The image's entrypoint runs replication.sh once, when it initializes the primary. A standby starts from a copy
      // of the primary, which is renamed to $PGDATA only when it is complete.
      command: [
        '/bin/bash',
        '-c',
        [
          `if [ ${set.selfShell('{ordinal}')} = ${primary} ]; then`,
          `cat > ${SCRIPTS}/replication.sh <<'END'`,
          'echo "host replication replication all $POSTGRES_HOST_AUTH_METHOD" >> "$PGDATA/pg_hba.conf"',
          'docker_process_sql --set password="$POSTGRES_PASSWORD" <<\'SQL\'',
          "CREATE ROLE replication WITH REPLICATION LOGIN PASSWORD :'password';",
          'SQL',
          'END',
          'elif [ ! -s "$PGDATA/PG_VERSION" ]; then',
          'rm -rf "$PGDATA.new"',
          `PGPASSWORD="$POSTGRES_PASSWORD" PGAPPNAME="$POD_NAME" pg_basebackup --host=${set.fqdn(primary)} --username=replication \\`,
          '  --pgdata="$PGDATA.new" --write-recovery-conf --checkpoint=fast || exit 1',
          'mv -T "$PGDATA.new" "$PGDATA"',
          'fi',
          'exec docker-entrypoint.sh postgres -c wal_keep_size=1GB "$@"',
        ].join('\n'),
        'postgres',
      ],
      // A subdirectory, because initdb rejects a directory that contains lost+found.
      envVariables: { PGDATA: kplus.EnvValue.fromValue(`${DATA}/pgdata`) },
      ports: [{ name: 'postgres', number: 5432 }],
      volumeMounts: [{ path: SCRIPTS, volume: kplus.Volume.fromEmptyDir(set, 'Scripts', 'scripts') }],
      // Probe over TCP, because during initialization the server already answers on its Unix socket.
      readiness: kplus.Probe.fromCommand(['pg_isready', '--host=127.0.0.1'], {
        periodSeconds: Duration.seconds(5),
        timeoutSeconds: Duration.seconds(3),
      }),
      resources: { cpu: { request: kplus.Cpu.millis(500) }, memory: { request: Size.gibibytes(1) } },
    };
  },
};
