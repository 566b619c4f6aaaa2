import { Chart, Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { StatefulWorkload } from '../../../../../src';
import type { Words } from '../hard-run';

const LOGIN = '-D cn=admin,o=shop -w "$PASSWORD"';

export const OPENLDAP_WORDS: Words = {
  write: `printf 'dn: cn=%s,o=shop\\nobjectClass: device\\n' $WORD | ldapadd -x -H ldap://localhost:1389 ${LOGIN}`,
  read: `ldapsearch -x -LLL -H ldap://localhost:1389 ${LOGIN} -b o=shop dn`,
  secrets: { ldap: { password: 'only-for-tests' } },
};

const START = `ulimit -n 1024; sed "s/@PASSWORD@/$PASSWORD/" /etc/slapd.template > /tmp/slapd.conf
exec slapd -f /tmp/slapd.conf -h ldap://:1389 -d none`;

/** Three pods of OpenLDAP that all accept writes, with a mistake: they have the same `serverID`. */
export function declareOpenLdapWithOneId(chart: Chart): void {
  const workload = new StatefulWorkload(chart, 'ldap', { replicas: 3, runAs: 999 });
  const secret = kplus.Secret.fromSecretName(chart, 'Secret', 'ldap');
  const envVariables = { PASSWORD: kplus.EnvValue.fromSecretValue({ secret, key: 'password' }) };
  workload.addPodFile('/etc/slapd.template', configuration(workload));
  const server = workload.addContainer({
    image: 'example.com/openldap:2.5.13',
    command: ['sh', '-c', START],
    envVariables,
    ports: [{ name: 'ldap', number: 1389 }],
    resources: { memory: { request: Size.mebibytes(64) } },
    readiness: kplus.Probe.fromTcpSocket({ port: 1389, periodSeconds: Duration.seconds(3) }),
  });
  workload.claim('data', { storage: Size.gibibytes(1) }).mount(server, '/var/lib/ldap');
  workload.addClientService();

  const firstPod = `-x -H ldap://${workload.fqdn(0)}:1389 ${LOGIN}`;
  const addRoot = `printf 'dn: o=shop\\nobjectClass: organization\\n' | ldapadd ${firstPod}; ldapsearch ${firstPod} -b o=shop -s base`;
  workload.addJob('root', { envVariables, command: ['sh', '-c', addRoot] });
}

function configuration(workload: StatefulWorkload): string {
  const follow = [
    'syncrepl rid={ordinal+1} provider=ldap://{fqdn}:1389 searchbase=o=shop type=refreshAndPersist retry="2 +"',
    'network-timeout=3 bindmethod=simple binddn=cn=admin,o=shop credentials=@PASSWORD@',
  ].join(' ');
  return `include /etc/ldap/schema/core.schema
modulepath /usr/lib/ldap
moduleload back_mdb
moduleload syncprov
serverID 1
database mdb
maxsize 500000000
directory /var/lib/ldap
suffix o=shop
rootdn cn=admin,o=shop
rootpw @PASSWORD@
index objectClass,entryCSN,entryUUID eq
${workload.otherPeers(follow, { separator: '\n' })}
multiprovider on
overlay syncprov
syncprov-checkpoint 100 10
`;
}
