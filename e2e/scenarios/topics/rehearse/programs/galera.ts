import { Chart, Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Members, StatefulWorkload } from '../../../../../src';
import type { Words } from '../hard-run';
import { GALERA_IMAGE } from '../images';

const CREATE_TABLE = 'CREATE DATABASE IF NOT EXISTS t; CREATE TABLE IF NOT EXISTS t.words (w VARCHAR(40) PRIMARY KEY)';

export const GALERA_WORDS: Words = {
  write: `mariadb -e "INSERT INTO t.words VALUES ('$WORD')" || mariadb -e "${CREATE_TABLE}; REPLACE INTO t.words VALUES ('$WORD')"`,
  read: "mariadb -Ne 'SELECT w FROM t.words'",
};

/** The line of the start script that decides which pod founds the cluster again after all have stopped. */
const FOUNDERS = {
  'last to stop': "elif grep -q 'safe_to_bootstrap: 1' $data/grastate.dat; then found=--wsrep-new-cluster",
  'pod 0':
    "elif [ $POD_ORDINAL = 0 ]; then sed -i 's/bootstrap: 0/bootstrap: 1/' $data/grastate.dat; found=--wsrep-new-cluster",
};
type Founder = keyof typeof FOUNDERS;

/** Three pods of MariaDB with Galera. Choosing pod 0 as the founder is a mistake, because it may lack the last writes. */
export function declareGalera(chart: Chart, founder: Founder): void {
  const workload = new StatefulWorkload(chart, 'db', {
    replicas: 3,
    runAs: 999,
    members: Members.quorum({ bootstrapTogether: true, bootstrapSize: 3 }),
  });
  const isSynced = `mariadb -Ne "SHOW STATUS LIKE 'wsrep_local_state_comment'" | grep -q Synced`;
  const server = workload.addContainer({
    image: GALERA_IMAGE,
    command: ['bash', '-c', startScript(workload, founder)],
    envVariables: { POD_IP: kplus.EnvValue.fromFieldRef(kplus.EnvFieldPaths.POD_IP) },
    ports: [
      { name: 'mysql', number: 3306 },
      { name: 'galera', number: 4567 },
      { name: 'ist', number: 4568 },
      { name: 'sst', number: 4444 },
    ],
    resources: { memory: { request: Size.mebibytes(256) } },
    readiness: kplus.Probe.fromCommand(['sh', '-c', isSynced], {
      periodSeconds: Duration.seconds(3),
      timeoutSeconds: Duration.seconds(3),
    }),
  });
  workload.claim('data', { storage: Size.gibibytes(1) }).mount(server, '/var/lib/mysql');
  workload.addClientService();
}

function startScript(workload: StatefulWorkload, founder: Founder): string {
  return `set -e
data=/var/lib/mysql/data
[ -d $data/mysql ] || mariadb-install-db --datadir=$data --skip-test-db --auth-root-socket-user=mysql --innodb-log-file-size=8M >/dev/null
alone=yes
for host in ${workload.otherPeers('{fqdn}', { separator: ' ' })}; do if timeout 3 bash -c "</dev/tcp/$host/3306" 2>/dev/null; then alone=no; fi; done
found=
if [ $alone = no ]; then echo joining
elif [ ! -f $data/grastate.dat ]; then
  if [ $POD_ORDINAL = 0 ]; then found=--wsrep-new-cluster; fi
${FOUNDERS[founder]}
fi
exec mariadbd --datadir=$data --innodb-log-file-size=8M --binlog-format=ROW --innodb-autoinc-lock-mode=2 \\
  --wsrep-on=ON --wsrep-provider=/usr/lib/galera/libgalera_smm.so --wsrep-provider-options=gcache.size=16M \\
  --wsrep-node-address=$POD_IP --wsrep-cluster-address=gcomm://${workload.peers('{fqdn}')} $found`;
}
