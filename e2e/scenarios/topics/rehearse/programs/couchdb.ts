import { Chart, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Members, StatefulWorkload } from '../../../../../src';
import type { Words } from '../hard-run';

const CURL = 'curl -s -u "$COUCHDB_USER:$COUCHDB_PASSWORD"';

export const COUCHDB_WORDS: Words = {
  write: `${CURL} -f -X PUT -d "{}" localhost:5984/words/$WORD`,
  read: `${CURL} localhost:5984/words/_all_docs`,
  secrets: {
    couchdb: { user: 'tester', password: 'only-for-tests', secret: 'only-for-tests-2', cookie: 'onlyfortests3' },
  },
};

/** Three pods of CouchDB with a mistake: `n = 1` keeps each shard on only one of them. */
export function declareCouchDbWithOneCopy(chart: Chart): void {
  const workload = new StatefulWorkload(chart, 'couchdb', {
    replicas: 3,
    runAs: 5984,
    members: Members.quorum({ bootstrapTogether: true }),
  });
  const secret = kplus.Secret.fromSecretName(chart, 'Secret', 'couchdb');
  const from = (key: string) => kplus.EnvValue.fromSecretValue({ secret, key });
  const admin = { COUCHDB_USER: from('user'), COUCHDB_PASSWORD: from('password') };
  const server = workload.addContainer({
    image: 'couchdb:3.3.1',
    envVariables: {
      ...admin,
      COUCHDB_SECRET: from('secret'),
      COOKIE: from('cookie'),
      NODENAME: kplus.EnvValue.fromValue(workload.self('{fqdn}')),
      ERL_FLAGS: kplus.EnvValue.fromValue('-setcookie $(COOKIE) +S 1:1 +sbwt none +sbwtdcpu none +sbwtdio none'),
    },
    ports: [
      { name: 'http', number: 5984 },
      { name: 'epmd', number: 4369 },
      { name: 'erlang', number: 9100 },
    ],
    resources: { memory: { request: Size.mebibytes(128) } },
    readiness: kplus.Probe.fromHttpGet('/_up', { port: 5984 }),
  });
  workload.claim('data', { storage: Size.gibibytes(1) }).mount(server, '/opt/couchdb/data');
  workload.addPodFile(
    '/opt/couchdb/etc/default.d/cluster.ini',
    `[couchdb]
uuid = 5f1c0d9a7b3e4c2d8e6f1a0b9c8d7e6f
[cluster]
n = 1
q = 2
seedlist = ${workload.peers('couchdb@{fqdn}')}
`,
  );
  workload.addClientService({ ports: ['http'] });

  const url = `http://$COUCHDB_USER:$COUCHDB_PASSWORD@${workload.fqdn(0)}:5984`;
  const setUp = [
    `curl -s -X POST -H 'Content-Type: application/json' -d '{"action":"finish_cluster"}' ${url}/_cluster_setup`,
    `curl -s -X PUT ${url}/words`,
    `curl -sf ${url}/words`,
  ];
  workload.addJob('setup', { envVariables: admin, command: ['sh', '-c', setUp.join('; ')] });
}
