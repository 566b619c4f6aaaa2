import { App, Chart, ChartProps, Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Construct } from 'constructs';
import { Members, Spread, StatefulWorkload } from 'cdk8s-stateful';

/** A MongoDB replica set of three members, which initiates itself and requires a password. */
export class MongoDbChart extends Chart {
  public readonly workload: StatefulWorkload;

  public constructor(scope: Construct, id: string, props: ChartProps = {}) {
    super(scope, id, { namespace: 'mongodb', ...props });
    const workload = this.workload = new StatefulWorkload(this, 'mongo', {
      replicas: 3,
      untracked: true,
      members: Members.quorum({ bootstrapTogether: true, bootstrapSize: 3 }),
      spread: Spread.perHost(),
      runAs: 999,
      // On SIGTERM a primary steps down, and every member gives its clients 15 seconds to leave.
      terminationGracePeriod: Duration.minutes(1),
    });

    // rs.initiate() fails unless all members answer and none has a configuration, so pod 0 with an empty disk starts no second set.
    // MongoDB lets localhost create the first user, and answers Unauthorized from then on.
    const join = `const members = ${workload.identity.peersJson('{fqdn}:27017')}.map((host, _id) => ({ _id, host }));
let state = db.hello();
while (!state.isWritablePrimary && !(state.secondary && state.primary && state.primary !== state.me)) {
  if (!state.setName && process.env.POD_ORDINAL === "0") {
    try { rs.initiate({ _id: "rs0", members }); } catch (error) { print(error.message); }
  }
  sleep(2000);
  state = db.hello();
}
try {
  if (state.isWritablePrimary) db.createUser({ user: "root", pwd: process.env.ROOT_PASSWORD, roles: ["root"] });
} catch (error) {
  if (error.codeName !== "Unauthorized") throw error;
}`;
    // mongod refuses a key file that its group can read, as it can every mounted Secret of a pod with an fsGroup.
    const script = `(umask 077; echo "$MEMBER_KEY" > /tmp/key)
(until mongosh --quiet 'mongodb://127.0.0.1/admin?serverSelectionTimeoutMS=60000' --eval '${join}'; do sleep 2; done; touch /tmp/joined) &
exec mongod --keyFile=/tmp/key "$@"`;
    const secret = kplus.Secret.fromSecretName(this, 'Passwords', 'mongo-passwords');
    workload.addContainer({
      name: 'mongodb',
      image: 'mongo:8.0.23',
      command: ['sh', '-ec', script, 'mongodb'],
      args: ['--replSet=rs0', '--bind_ip_all', '--dbpath=/data/db', '--wiredTigerCacheSizeGB=0.5'],
      envVariables: {
        // mongosh writes its logs there.
        HOME: kplus.EnvValue.fromValue('/tmp'),
        MEMBER_KEY: kplus.EnvValue.fromSecretValue({ secret, key: 'key' }),
        ROOT_PASSWORD: kplus.EnvValue.fromSecretValue({ secret, key: 'root' }),
      },
      ports: [{ name: 'mongodb', number: 27017 }],
      // Drains and updates wait until the member is primary or secondary. mongosh starts too slowly to be a probe itself.
      readiness: kplus.Probe.fromCommand(['test', '-e', '/tmp/joined'], { periodSeconds: Duration.seconds(5), timeoutSeconds: Duration.seconds(5) }),
      resources: { cpu: { request: kplus.Cpu.millis(500) }, memory: { request: Size.gibibytes(2) } },
    }).mount('/data/db', workload.claim('data', { storage: Size.gibibytes(20) }));
  }
}

if (require.main === module) {
  const app = new App();
  new MongoDbChart(app, 'mongodb');
  app.synth();
}
