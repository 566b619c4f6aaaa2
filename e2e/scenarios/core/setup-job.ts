import { deepStrictEqual, match, notStrictEqual, strictEqual } from 'assert';
import { mkdirSync, writeFileSync } from 'fs';
import { join } from 'path';
import { type Chart, Duration, Yaml } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import type { StatefulWorkload } from '../../../src';
import type { KubernetesObject } from '../../harness/control-plane/resource-paths';
import { PrivateFolder } from '../../harness/process/private-folder';
import type { Context } from '../runner/context';
import type { Scenario } from '../runner/scenario';
import { filledIn, pageBlock } from '../servers/faults/page-commands';
import { DATA, PORT, SET, memberSet } from '../support/member-set';

/** Appends the query of each request for `/cgi-bin/add` to a file on the PVC, once. It refuses while `/tmp/closed` exists. */
const SERVER = `trap 'exit 0' TERM
mkdir -p /tmp/cgi-bin && cd /tmp
cat > cgi-bin/add <<'END'
#!/bin/sh
[ -e /tmp/closed ] && printf 'Status: 503 Closed\\r\\n\\r\\n' && exit
grep -qxs "$QUERY_STRING" ${DATA}/users || echo "$QUERY_STRING" >> ${DATA}/users
printf 'Content-Type: text/plain\\r\\n\\r\\nadded\\n'
END
chmod +x cgi-bin/add
httpd -p ${PORT}
while :; do sleep 1 & wait $!; done`;

const LIMIT = 420;

function declare(chart: Chart, user: string, deadline?: Duration): StatefulWorkload {
  const workload = memberSet(chart, { script: SERVER, isolate: true });
  const script = `timeout 10 wget -q -O - 'http://${workload.fqdn(0)}:${PORT}/cgi-bin/add?${user}'`;
  const config = new kplus.ConfigMap(chart, 'Script', { data: { 'setup.sh': script } });
  const volumeMounts = [{ path: '/setup', volume: kplus.Volume.fromConfigMap(chart, 'Volume', config) }];
  workload.addJob('setup', { command: ['sh', '/setup/setup.sh'], volumeMounts, deadline });
  return workload;
}

/** Applies the manifests from a folder `dist` with kubectl, as the guide does. */
class Deployer {
  private readonly folder = new PrivateFolder();

  public constructor(private readonly context: Context) {
    context.atEnd(async () => this.folder.remove());
    mkdirSync(join(this.folder.path, 'dist'));
  }

  /** @returns the name of the Job */
  public async apply(user: string, deadline?: Duration): Promise<string> {
    const { objects } = this.context.synth((chart) => declare(chart, user, deadline));
    writeFileSync(join(this.folder.path, 'dist', 'app.yaml'), Yaml.stringify(...objects));
    await this.run('kubectl apply -f dist/');
    return objects.find(({ kind }) => kind === 'Job')!.metadata.name;
  }

  public run(commands: string): Promise<string> {
    const adapted = filledIn(commands, this.context.namespace, {}).replace('=db-setup', `=${SET}-setup`);
    return this.context.kubectl.shell(adapted, this.folder.path, 120);
  }
}

/** Waits until the Job has ended, and asserts how. */
async function whenEnded(context: Context, name: string, outcome: 'Complete' | 'Failed'): Promise<KubernetesObject> {
  const { job, type } = await context.until(`the Job ${name} to end`, LIMIT, async () => {
    const found = await context.client.get(context.path(`batch/v1/jobs/${name}`));
    const end = found.status.conditions?.find((each: { type: string }) => ['Complete', 'Failed'].includes(each.type));
    return end && { job: found, type: end.type };
  });
  strictEqual(type, outcome);
  return job;
}

export const setupJob: Scenario = {
  name: 'setup-job',
  description:
    "under kubectl, the Job of addJob() runs in a restricted namespace, runs again only after a change of its ConfigMap, fails at its deadline, and is retried by the guide's commands",
  run: async (context) => {
    const deployer = new Deployer(context);
    const member = `${SET}-0`;
    const users = async () => (await context.exec(member, ['cat', `${DATA}/users`])).trim().split('\n');
    const memberUid = async () => (await context.client.get(context.path(`pods/${member}`))).metadata.uid;

    context.step('the first run');
    const first = await deployer.apply('ann');
    const completed = await whenEnded(context, first, 'Complete');
    deepStrictEqual(await users(), ['ann']);
    const uid = await memberUid();

    context.step('the same manifests again');
    strictEqual(await deployer.apply('ann'), first);
    strictEqual((await whenEnded(context, first, 'Complete')).metadata.uid, completed.metadata.uid);

    context.step('a changed ConfigMap');
    const second = await deployer.apply('bob');
    notStrictEqual(second, first);
    await whenEnded(context, second, 'Complete');
    deepStrictEqual(await users(), ['ann', 'bob']);

    context.step('a server that refuses until after the deadline');
    await context.exec(member, ['touch', '/tmp/closed']);
    const third = await deployer.apply('eve', Duration.seconds(60));
    await context.eventually('the logs to show the refusal', async () =>
      match(await deployer.run(pageBlock('../guides/jobs.md', 'logs')), /503/),
    );
    const failed = await whenEnded(context, third, 'Failed');
    strictEqual(failed.status.conditions.at(-1).reason, 'DeadlineExceeded');
    deepStrictEqual(await users(), ['ann', 'bob']);

    context.step('the retry');
    await context.exec(member, ['rm', '/tmp/closed']);
    await deployer.run(pageBlock('../guides/jobs.md', 'retry'));
    await whenEnded(context, third, 'Complete');
    deepStrictEqual(await users(), ['ann', 'bob', 'eve']);
    strictEqual(await memberUid(), uid);
  },
};
