import { App, Chart, ChartProps, Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Construct } from 'constructs';
import { Members, StatefulWorkload } from 'cdk8s-stateful';

const [DATA, RUN, TLS] = ['/var/lib/mysql', '/var/run/mysqld', '/etc/tls'];
/** Counts replication that has stopped with an error. A replica that only waits for its primary still serves reads. */
const STOPPED = `SELECT COUNT(*) FROM replication_connection_status c JOIN replication_applier_status a USING (channel_name)
WHERE 'OFF' IN (c.service_state, a.service_state)`;

/** A MySQL primary, pod 0, with read-only replicas that follow it by GTID over TLS. */
export class MySqlChart extends Chart {
  public readonly workload: StatefulWorkload;

  public constructor(scope: Construct, id: string, props: ChartProps = {}) {
    super(scope, id, { namespace: 'mysql', ...props });
    const workload = this.workload = new StatefulWorkload(this, 'mysql', {
      replicas: 3, untracked: true, members: Members.primary(), runAs: 999, terminationGracePeriod: Duration.minutes(2),
    });
    const secret = kplus.Secret.fromSecretName(this, 'Passwords', 'mysql-passwords');
    const password = (key: string) => kplus.EnvValue.fromSecretValue({ secret, key });
    const socket = { path: RUN, volume: kplus.Volume.fromEmptyDir(this, 'Socket', 'socket') };
    const tls = kplus.Volume.fromSecret(this, 'TlsFiles', kplus.Secret.fromSecretName(this, 'Tls', 'mysql-tls'), { name: 'tls' });

    // The directory gets its name when it is complete, so an interrupted first start begins again.
    // Each member creates the accounts itself, outside the binary log: a replica has no transaction of its own.
    const script = `if [ ! -d ${DATA}/data ]; then
  rm -rf ${DATA}/new
  mysqld --initialize-insecure --datadir=${DATA}/new
  mv ${DATA}/new ${DATA}/data
fi
cat > /tmp/start.sql <<END
SET sql_log_bin = OFF;
ALTER USER root@localhost IDENTIFIED BY '$MYSQL_PWD';
CREATE USER IF NOT EXISTS replication IDENTIFIED BY '$REPLICATION_PASSWORD', metrics@localhost IDENTIFIED BY '$METRICS_PASSWORD';
GRANT REPLICATION SLAVE ON *.* TO replication;
GRANT PROCESS, REPLICATION CLIENT ON *.* TO metrics@localhost;
END
[ "$POD_ORDINAL" = 0 ] || cat >> /tmp/start.sql <<END
SET GLOBAL super_read_only = ON;
CHANGE REPLICATION SOURCE TO SOURCE_HOST = '${workload.fqdn(0)}', SOURCE_AUTO_POSITION = 1,
  SOURCE_USER = 'replication', SOURCE_PASSWORD = '$REPLICATION_PASSWORD', SOURCE_CONNECT_RETRY = 5, SOURCE_RETRY_COUNT = 1000000,
  SOURCE_SSL = 1, SOURCE_SSL_CA = '${TLS}/ca.crt', SOURCE_SSL_VERIFY_SERVER_CERT = 1;
START REPLICA;
END
exec mysqld --server-id=${workload.selfShell('{ordinal+100}')} --init-file=/tmp/start.sql "$@"`;
    workload.addContainer({
      name: 'mysql',
      image: 'mysql:8.4.10',
      command: ['sh', '-ec', script, 'mysql'],
      args: [
        `--datadir=${DATA}/data`, `--report-host=${workload.self('{fqdn}')}`, '--skip-name-resolve', '--mysqlx=OFF',
        '--gtid-mode=ON', '--enforce-gtid-consistency=ON', '--relay-log=relay-bin', '--skip-replica-start',
        // A connection to the old address of the primary is given up after this time; the default is a minute.
        '--replica-net-timeout=10',
        '--require-secure-transport=ON', `--ssl-ca=${TLS}/ca.crt`, `--ssl-cert=${TLS}/tls.crt`, `--ssl-key=${TLS}/tls.key`,
      ],
      envVariables: { MYSQL_PWD: password('root'), REPLICATION_PASSWORD: password('replication'), METRICS_PASSWORD: password('metrics') },
      ports: [{ name: 'mysql', number: 3306 }],
      volumeMounts: [socket, { path: TLS, volume: tls, readOnly: true }],
      readiness: kplus.Probe.fromCommand(['sh', '-c', `mysql -uroot -Ne "${STOPPED}" performance_schema | grep -qx 0`], {
        periodSeconds: Duration.seconds(5), timeoutSeconds: Duration.seconds(5),
      }),
      resources: { cpu: { request: kplus.Cpu.millis(500) }, memory: { request: Size.gibibytes(1) } },
    }).mount(DATA, workload.claim('data', { storage: Size.gibibytes(20) }));
    const config = new kplus.ConfigMap(this, 'Exporter', { metadata: { name: 'mysql-exporter' }, data: { 'my.cnf': `[client]\nsocket=${RUN}/mysqld.sock\n` } });
    workload.addContainer({
      name: 'metrics',
      image: 'prom/mysqld-exporter:v0.17.2',
      args: ['--config.my-cnf=/etc/exporter/my.cnf', '--mysqld.username=metrics'],
      envVariables: { MYSQLD_EXPORTER_PASSWORD: password('metrics') },
      ports: [{ name: 'metrics', number: 9104 }],
      volumeMounts: [socket, { path: '/etc/exporter', volume: kplus.Volume.fromConfigMap(this, 'ExporterFiles', config, { name: 'exporter' }) }],
      resources: { cpu: { request: kplus.Cpu.millis(10) }, memory: { request: Size.mebibytes(32) } },
    });
    workload.addClientService({ name: 'mysql-read', ports: ['mysql'] });
  }
}

if (require.main === module) {
  const app = new App();
  new MySqlChart(app, 'mysql');
  app.synth();
}
