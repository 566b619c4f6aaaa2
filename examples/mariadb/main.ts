import { App, Chart, ChartProps, Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Construct } from 'constructs';
import { Members, StatefulWorkload } from 'cdk8s-stateful';

const DATA = '/var/lib/mysql';

/** A MariaDB primary, pod 0, with read-only replicas that follow it by GTID. */
export class MariaDbChart extends Chart {
  public readonly workload: StatefulWorkload;

  public constructor(scope: Construct, id: string, props: ChartProps = {}) {
    super(scope, id, { namespace: 'mariadb', ...props });
    const workload = (this.workload = new StatefulWorkload(this, 'mariadb', {
      replicas: 3,
      members: Members.primary(),
      // An empty pod 0 must find the replicas that hold data, ready or not.
      headlessService: { publishNotReadyAddresses: true },
      runAs: 999,
      terminationGracePeriod: Duration.minutes(2),
    }));
    const secret = kplus.Secret.fromSecretName(this, 'Passwords', 'mariadb-passwords');
    const password = (key: string) => kplus.EnvValue.fromSecretValue({ secret, key });

    // Each member sets the accounts at every start, outside the binary log. Passwords go into SQL as hex digits, so they can hold any character.
    // Replicas log in as `follower`. That password is drawn with a new database and travels only with its dumps, so they follow no other.
    const accounts = `hex() { printf %s "$1" | od -An -v -tx1 | tr -d ' \\n'; }
cat > /tmp/start.sql <<END
SET sql_log_bin = OFF;
CREATE TABLE IF NOT EXISTS mysql.origin ENGINE = InnoDB SELECT HEX(RANDOM_BYTES(16)) AS password;
SELECT password INTO @origin FROM mysql.origin;
EXECUTE IMMEDIATE CONCAT('ALTER USER root@localhost IDENTIFIED BY PASSWORD ', QUOTE(PASSWORD(X'$(hex "$MYSQL_PWD")')));
EXECUTE IMMEDIATE CONCAT('GRANT SELECT, SHOW VIEW, TRIGGER, EVENT, RELOAD, BINLOG MONITOR ON *.* TO replication IDENTIFIED BY PASSWORD ',
  QUOTE(PASSWORD(X'$(hex "$REPLICATION_PASSWORD")')));
EXECUTE IMMEDIATE CONCAT('GRANT REPLICATION SLAVE ON *.* TO follower IDENTIFIED BY ', QUOTE(@origin));
END`;
    // A replica copies pod 0. Pod 0 copies the replica that is furthest ahead, and begins a new database only if it is the only pod.
    const findDonor = `remote() { MYSQL_PWD=$REPLICATION_PASSWORD "$@" --user=replication; }
find_donor() {
  donor=${workload.fqdn(0)}
  [ "$POD_ORDINAL" = 0 ] || { remote mariadb --host=$donor --connect-timeout=5 -e 'DO 1'; return; }
  others=$(getent hosts ${workload.identity.serviceFqdn} | awk -v own="$POD_IP" '$1 != own { print $1 }') || return
  donor=$(for host in $others; do
    remote mariadb --host=$host --connect-timeout=5 -Ne "SELECT SUBSTRING_INDEX(@@gtid_current_pos, '-', -1), '$host'"
  done | sort -n | tail -1 | cut -f2)
  [ -z "$others" ] || [ -n "$donor" ]
}`;
    // The directory gets its name when it is complete, so an interrupted first start begins again.
    // The binary log goes on at the position of the dump. Without @position between the two variables, the server deadlocks.
    const setUp = `until find_donor; do echo 'This disk is empty. Waiting for a member that has the data.'; sleep 3; done
  rm -rf ${DATA}/new
  mariadb-install-db --datadir=${DATA}/new --skip-test-db --skip-name-resolve --auth-root-socket-user=root
  if [ -n "$donor" ]; then
    mariadbd "$@" --datadir=${DATA}/new --skip-networking --socket=/tmp/new.sock --max-allowed-packet=1G --init-file=/tmp/start.sql &
    until mariadb -uroot --socket=/tmp/new.sock -e 'DO 1' 2> /dev/null; do kill -0 $!; sleep 1; done
    { remote mariadb-dump --host=$donor --all-databases --routines --events --single-transaction --master-data --gtid --max-allowed-packet=1G
      echo 'RESET REPLICA ALL; SET @position = @@gtid_slave_pos; SET GLOBAL gtid_binlog_state = @position;'
    } | mariadb -uroot --socket=/tmp/new.sock --max-allowed-packet=1G --init-command='SET sql_log_bin = OFF'
    kill $!
    wait $!
  fi
  mv ${DATA}/new ${DATA}/data`;
    const script = `[ -n "$MYSQL_PWD" ] && [ -n "$REPLICATION_PASSWORD" ] || { echo 'A password is empty.'; exit 1; }
trap 'exit 1' TERM
${accounts}
${findDonor}
if [ ! -d ${DATA}/data ]; then
  ${setUp}
fi
[ "$POD_ORDINAL" = 0 ] || cat >> /tmp/start.sql <<END
SET GLOBAL read_only = ON;
EXECUTE IMMEDIATE CONCAT("CHANGE MASTER TO MASTER_HOST = '${workload.fqdn(0)}', MASTER_USE_GTID = slave_pos,",
  " MASTER_CONNECT_RETRY = 5, MASTER_USER = 'follower', MASTER_PASSWORD = ", QUOTE(@origin));
START REPLICA;
END
exec mariadbd --server-id=${workload.selfShell('{ordinal+100}')} --init-file=/tmp/start.sql "$@"`;
    // A replica that only waits for its primary still serves reads; one that has stopped with an error, or is refused (1045), does not.
    const ready =
      'status=$(mariadb -uroot --vertical -e "SHOW REPLICA STATUS") && ! echo "$status" | grep -Eq "_Running: No|Last_IO_Errno: 1045"';
    workload
      .addContainer({
        name: 'mariadb',
        image: 'mariadb:10.11.19',
        command: ['bash', '-o', 'pipefail', '-ec', script, 'mariadb'],
        args: [
          `--datadir=${DATA}/data`,
          `--report-host=${workload.self('{fqdn}')}`,
          '--skip-name-resolve',
          '--log-bin',
          '--log-slave-updates',
          '--log-basename=mariadb',
          '--sync-binlog=1',
          '--gtid-strict-mode',
          '--skip-slave-start',
          '--slave-net-timeout=10',
        ],
        envVariables: {
          MYSQL_PWD: password('root'),
          REPLICATION_PASSWORD: password('replication'),
          POD_IP: kplus.EnvValue.fromFieldRef(kplus.EnvFieldPaths.POD_IP),
        },
        ports: [{ name: 'mysql', number: 3306 }],
        readiness: kplus.Probe.fromCommand(['sh', '-c', ready], {
          periodSeconds: Duration.seconds(5),
          timeoutSeconds: Duration.seconds(5),
        }),
        resources: { cpu: { request: kplus.Cpu.millis(500) }, memory: { request: Size.gibibytes(1) } },
      })
      .mount(DATA, workload.claim('data', { storage: Size.gibibytes(20) }));
    workload.addClientService({ name: 'mariadb-read' });
  }
}

if (require.main === module) {
  const app = new App();
  new MariaDbChart(app, 'mariadb');
  app.synth();
}
