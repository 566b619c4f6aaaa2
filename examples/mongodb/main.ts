import { App, Chart, ChartProps, Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Construct } from 'constructs';
import { Members, Spread, StatefulWorkload } from 'cdk8s-stateful';

/** A MongoDB replica set of three members, which initiates itself and requires a password. */
export class MongoDbChart extends Chart {
  public readonly workload: StatefulWorkload;

  public constructor(scope: Construct, id: string, props: ChartProps = {}) {
    super(scope, id, { namespace: 'mongodb', ...props });
    const workload = (this.workload = new StatefulWorkload(this, 'mongo', {
      replicas: 3,
      members: Members.quorum({ bootstrapTogether: true, bootstrapSize: 3 }),
      spread: Spread.perHost(),
      runAs: 999,
      // On SIGTERM a primary steps down, and every member gives its clients 15 seconds to leave.
      terminationGracePeriod: Duration.minutes(1),
    }));

    // rs.initiate() fails unless all members answer and none has a configuration, so pod 0 with an empty disk starts no second set.
    // Every start sets the password, as the user that the key file stands for. Then the loop leaves a mark as long as the member keeps up.
    const watch = `const members = ${workload.identity.peersJson('{fqdn}:27017')}.map((host, _id) => ({ _id, host }));
config.set("disableLogging", true);
let state = db.hello();
while (!state.primary) {
  if (!state.setName && process.env.POD_ORDINAL === "0") {
    try { rs.initiate({ _id: "rs0", members }); } catch (error) { print(error.message); }
  }
  sleep(2000);
  state = db.hello();
}
const admin = connect(state.primary + "/admin");
for (const each of [db, admin]) each.getSiblingDB("local").auth("__system", process.env.MEMBER_KEY.replace(/\\s/g, ""));
const pwd = process.env.ROOT_PASSWORD;
if (admin.getUser("root")) admin.changeUserPassword("root", pwd); else admin.createUser({ user: "root", pwd, roles: ["root"] });
admin.getMongo().close();
while (true) {
  const all = db.adminCommand("replSetGetStatus").members;
  const own = all.find((member) => member.self);
  const primary = all.find((member) => member.stateStr === "PRIMARY") ?? own;
  if (["PRIMARY", "SECONDARY"].includes(own.stateStr) && primary.optimeDate - own.optimeDate < 30000) fs.writeFileSync("/tmp/ready", "");
  sleep(2000);
}`;
    // mongod refuses a key file that its group can read, as it can every mounted Secret of a pod with an fsGroup.
    const script = `case $ROOT_PASSWORD in '' | *[[:cntrl:]]*) echo 'The password is empty, or has a newline or another control character.'; exit 1; esac
(umask 077; printf %s "$MEMBER_KEY" > /tmp/key)
until mongosh --quiet 'mongodb://127.0.0.1/admin?serverSelectionTimeoutMS=60000' --eval '${watch}'; do sleep 2; done &
exec mongod --keyFile=/tmp/key "$@"`;
    const secret = kplus.Secret.fromSecretName(this, 'Passwords', 'mongo-passwords');
    workload
      .addContainer({
        name: 'mongodb',
        image: 'mongo:8.0.23',
        command: ['sh', '-ec', script, 'mongodb'],
        args: ['--replSet=rs0', '--bind_ip_all', '--dbpath=/data/db', '--wiredTigerCacheSizeGB=0.5'],
        envVariables: {
          // With the value of the image, mongod refuses to start on Linux 6.19 and later.
          GLIBC_TUNABLES: kplus.EnvValue.fromValue('glibc.pthread.rseq=1'),
          // mongosh writes its logs there.
          HOME: kplus.EnvValue.fromValue('/tmp'),
          MEMBER_KEY: kplus.EnvValue.fromSecretValue({ secret, key: 'key' }),
          ROOT_PASSWORD: kplus.EnvValue.fromSecretValue({ secret, key: 'root' }),
        },
        ports: [{ name: 'mongodb', number: 27017 }],
        // mongosh starts too slowly to be a probe itself. Each probe takes the mark away, so an old one does not count.
        readiness: kplus.Probe.fromCommand(['rm', '/tmp/ready'], {
          periodSeconds: Duration.seconds(5),
          timeoutSeconds: Duration.seconds(5),
        }),
        resources: { cpu: { request: kplus.Cpu.millis(500) }, memory: { request: Size.gibibytes(2) } },
      })
      .mount('/data/db', workload.claim('data', { storage: Size.gibibytes(20) }));
  }
}

if (require.main === module) {
  const app = new App();
  new MongoDbChart(app, 'mongodb');
  app.synth();
}
