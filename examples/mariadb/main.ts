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
    const workload = this.workload = new StatefulWorkload(this, 'mariadb', {
      replicas: 3, untracked: true, members: Members.primary(), runAs: 999, terminationGracePeriod: Duration.minutes(2),
    });
    const secret = kplus.Secret.fromSecretName(this, 'Passwords', 'mariadb-passwords');
    const password = (key: string) => kplus.EnvValue.fromSecretValue({ secret, key });

    // The directory gets its name when it is complete, so an interrupted first start begins again.
    // Each member creates the accounts itself, outside the binary log: a replica has no transaction of its own.
    const script = `if [ ! -d ${DATA}/data ]; then
  rm -rf ${DATA}/new
  mariadb-install-db --datadir=${DATA}/new --skip-test-db --skip-name-resolve --auth-root-socket-user=root
  mv ${DATA}/new ${DATA}/data
fi
cat > /tmp/start.sql <<END
SET sql_log_bin = OFF;
ALTER USER root@localhost IDENTIFIED BY '$MYSQL_PWD';
CREATE USER IF NOT EXISTS replication IDENTIFIED BY '$REPLICATION_PASSWORD';
GRANT REPLICATION SLAVE ON *.* TO replication;
END
[ "$POD_ORDINAL" = 0 ] || cat >> /tmp/start.sql <<END
SET GLOBAL read_only = ON;
CHANGE MASTER TO MASTER_HOST = '${workload.fqdn(0)}', MASTER_USE_GTID = slave_pos,
  MASTER_USER = 'replication', MASTER_PASSWORD = '$REPLICATION_PASSWORD', MASTER_CONNECT_RETRY = 5;
START REPLICA;
END
exec mariadbd --server-id=${workload.selfShell('{ordinal+100}')} --init-file=/tmp/start.sql "$@"`;
    // A replica that only waits for its primary still serves reads; one that has stopped with an error does not.
    const ready = 'status=$(mariadb -uroot --vertical -e "SHOW REPLICA STATUS") && ! echo "$status" | grep -q "_Running: No"';
    workload.addContainer({
      name: 'mariadb',
      image: 'mariadb:10.11.19',
      command: ['sh', '-ec', script, 'mariadb'],
      args: [
        `--datadir=${DATA}/data`, `--report-host=${workload.self('{fqdn}')}`, '--skip-name-resolve',
        '--log-bin', '--log-basename=mariadb', '--sync-binlog=1', '--gtid-strict-mode', '--skip-slave-start', '--slave-net-timeout=10',
      ],
      envVariables: { MYSQL_PWD: password('root'), REPLICATION_PASSWORD: password('replication') },
      ports: [{ name: 'mysql', number: 3306 }],
      readiness: kplus.Probe.fromCommand(['sh', '-c', ready], { periodSeconds: Duration.seconds(5), timeoutSeconds: Duration.seconds(5) }),
      resources: { cpu: { request: kplus.Cpu.millis(500) }, memory: { request: Size.gibibytes(1) } },
    }).mount(DATA, workload.claim('data', { storage: Size.gibibytes(20) }));
    workload.addClientService({ name: 'mariadb-read' });
  }
}

if (require.main === module) {
  const app = new App();
  new MariaDbChart(app, 'mariadb');
  app.synth();
}
