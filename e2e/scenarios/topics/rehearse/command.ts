// Tries the command `rehearse` with small BusyBox pods.
import { deepStrictEqual, doesNotMatch, match, ok, strictEqual } from 'assert';
import { readFileSync } from 'fs';
import { join } from 'path';
import { Chart, JsonPatch } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { parseAllDocuments } from 'yaml';
import { ALL_PASSED, Stage, resultsOf } from './stage';
import { Disruption } from '../../../../src';
import { BUSYBOX } from '../../../harness/images/library';
import { Scenario } from '../../runner/scenario';
import { DATA, MemberOptions, memberSet } from '../../support/member-set';

const wordsIn = (folder: string) => [`--write=echo $WORD >> ${folder}/words`, `--read=cat ${folder}/words`];
const SINGLE = { replicas: 1, disruption: Disruption.allowOutage('a test') };
/** For a step that has to reach its time limit. */
const SHORT_LIMIT = '--timeout=45';

/** Declares BusyBox pods, and replaces fields of their StatefulSet. */
function members(options: MemberOptions, fields: Record<string, unknown> = {}) {
  return (chart: Chart) => {
    const workload = memberSet(chart, options);
    for (const [path, value] of Object.entries(fields)) workload.statefulSet.addJsonPatch(JsonPatch.add(path, value));
    return workload;
  };
}

const rehearseData: Scenario = {
  name: 'rehearse-data',
  description:
    '`rehearse` passes a server that keeps its words on the PVC, and fails one that does not, one whose members do not share them, one that accepts no write, and a reading command that always succeeds',
  slow: true,
  run: async (context) => {
    const stage = await Stage.of(context);
    const single = stage.synth('single.yaml', members(SINGLE));

    const passed = await stage.report(0, [single, ...wordsIn(DATA), `--image=${BUSYBOX}`]);
    deepStrictEqual(resultsOf(passed), ALL_PASSED);
    deepStrictEqual([passed.notChecked, passed.steps.map(({ words }) => words)], [[], [1, 2, 3, 4]]);

    const { failure: lost } = await stage.report(1, [single, ...wordsIn('/tmp'), SHORT_LIMIT]);
    deepStrictEqual([lost!.step, lost!.object!.name], ['delete-first-pod', 'member-0']);
    match(lost!.message, /^does not print 1 of 2 words that the server had accepted: [a-z]{12} \(first start\)$/);

    const [write] = wordsIn(DATA);
    const { failure: echoed } = await stage.report(1, [single, write, '--read=echo $WORD; env; ps', SHORT_LIMIT]);
    deepStrictEqual([echoed!.step, echoed!.timedOut], ['start', true]);
    match(echoed!.message, /^does not print the word/);

    const pair = stage.synth('pair.yaml', members({ replicas: 2 }));
    const { failure: refused } = await stage.report(1, [pair, '--write=false $WORD', '--read=true', '--timeout=75']);
    strictEqual(
      `${refused!.step}: ${refused!.message}`,
      'start: fails the command of --write, and so does every other pod',
    );

    const { failure: unshared } = await stage.report(1, [pair, ...wordsIn(DATA), '--timeout=75']);
    deepStrictEqual([unshared!.step, unshared!.object!.name], ['start', 'member-1']);
    match(unshared!.message, /^does not print the word/);

    const { failure: noClient } = await stage.report(2, [single, '--write=redis-cli set $WORD 1', '--read=true']);
    strictEqual(noClient!.message, 'does not have a program that the command of --write calls');
  },
};

const rehearseStrategies: Scenario = {
  name: 'rehearse-strategies',
  description:
    '`rehearse` respects `OnDelete`, partitions and start ordinals, keeps PVCs that a scale-down would delete, runs Jobs, and fails an update that the API server rejects',
  slow: true,
  run: async (context) => {
    const stage = await Stage.of(context);
    const onDelete = (version: string) => (chart: Chart) =>
      members(
        { replicas: 2 },
        {
          '/spec/updateStrategy': { type: 'OnDelete' },
          '/spec/persistentVolumeClaimRetentionPolicy': { whenScaled: 'Delete' },
          '/spec/template/metadata/annotations': { version },
        },
      )(chart).addJob('setup', { command: ['echo', version] });
    const updated = await stage.report(0, [stage.synth('1.yaml', onDelete('a')), stage.synth('2.yaml', onDelete('b'))]);
    deepStrictEqual(resultsOf(updated), [...ALL_PASSED, 'update passed', 'stop-after-update passed']);
    match(updated.notChecked[0], /^No data was checked/);
    match(updated.steps[4].notes.join(), /lacks Job \S+member-setup-.*uses OnDelete/);

    const partitioned = (partition: number, fields = {}) =>
      members(
        { replicas: 2 },
        { '/spec/ordinals': { start: 5 }, '/spec/updateStrategy': { rollingUpdate: { partition } }, ...fields },
      );
    const rejected = stage.synth('rejected.yaml', partitioned(1, { '/spec/podManagementPolicy': 'Parallel' }));
    const canary = await stage.report(1, [stage.synth('canary.yaml', partitioned(1)), rejected]);
    deepStrictEqual(resultsOf(canary), [...ALL_PASSED, 'update failed', 'stop-after-update not-run']);
    match(canary.steps[2].notes[0], /keeps member-5 from being replaced/);
    match(canary.failure!.excerpts[0].lines.join(), /updates to statefulset spec for fields other than/);

    const held = await stage.report(0, [stage.synth('held.yaml', partitioned(2))]);
    strictEqual(resultsOf(held)[2], 'rolling-restart skipped');
  },
};

const rehearseConfiguration: Scenario = {
  name: 'rehearse-configuration',
  description:
    '`rehearse` applies a large ConfigMap, waits for a named Deployment, and fails an update that only breaks the ConfigMap',
  slow: true,
  run: async (context) => {
    const stage = await Stage.of(context);
    const withSetting = (verdict: string) => (chart: Chart) => {
      const settings = new kplus.ConfigMap(chart, 'settings', { data: { verdict, large: 'x'.repeat(300_000) } });
      const script =
        'trap "exit 0" TERM; grep good /settings/verdict && httpd -p 8080; while :; do sleep 1 & wait $!; done';
      const [container] = memberSet(chart, { ...SINGLE, script }).containers;
      container.mount('/settings', kplus.Volume.fromConfigMap(chart, 'volume', settings));
      const proxy = new kplus.Deployment(chart, 'proxy', { metadata: { name: 'proxy' }, replicas: 1 });
      proxy.addContainer({
        image: BUSYBOX,
        imagePullPolicy: kplus.ImagePullPolicy.NEVER,
        command: ['sleep', '3600'],
        resources: {},
        securityContext: {
          user: 1000,
          capabilities: { drop: [kplus.Capability.ALL] },
          seccompProfile: { type: kplus.SeccompProfileType.RUNTIME_DEFAULT },
        },
      });
    };
    const versions = ['good', 'bad'].map((verdict) => stage.synth(`${verdict}.yaml`, withSetting(verdict)));
    const report = await stage.report(1, [...versions, '--deployment=proxy', '--timeout=90']);
    deepStrictEqual(resultsOf(report), [...ALL_PASSED, 'update passed', 'stop-after-update failed']);
    deepStrictEqual([report.leftOut, report.failure!.message], [[], 'is running, but not ready']);
  },
};

const PASSWORD = 'tulip';
const CONTAINER = '/spec/template/spec/containers/0';

const rehearseDeadEnds: Scenario = {
  name: 'rehearse-dead-ends',
  description:
    '`rehearse` ends before its time limit if a container crashes, an image is missing, or a pod is rejected or fits on no node, and it hides a Secret that a log shows',
  absentImages: ['absent:1'],
  slow: true,
  run: async (context) => {
    const stage = await Stage.of(context);
    const failureOf = async (declare: (chart: Chart) => unknown, status = 1) => {
      const report = await stage.report(status, [stage.synth('broken.yaml', declare)]);
      deepStrictEqual([report.failure!.step, report.failure!.timedOut], ['start', false]);
      doesNotMatch(JSON.stringify(report), new RegExp(PASSWORD));
      const { message, excerpts } = report.failure!;
      return [message, ...excerpts.flatMap(({ lines }) => lines)].join('\n');
    };
    const withField = (path: string, value: unknown) => members(SINGLE, { [`/spec/template/spec/${path}`]: value });

    const crashing = await failureOf((chart) => {
      const secret = new kplus.Secret(chart, 'login', { stringData: { key: PASSWORD } });
      const [container] = memberSet(chart, {
        ...SINGLE,
        script: 'echo "cannot log in with $KEY"; exit 3',
      }).containers;
      container.env.addVariable('KEY', secret.envValue('key'));
    });
    match(crashing, /ends again and again, the last time with exit code 3[^]*cannot log in with \[hidden\]/);
    const neverPulled = { [`${CONTAINER}/image`]: 'absent:1', [`${CONTAINER}/imagePullPolicy`]: 'Never' };
    match(await failureOf(members(SINGLE, neverPulled)), /cannot pull its image/);
    match(await failureOf(withField('nodeSelector', { disk: 'none' }), 2), /fits on no node[^]*FailedScheduling/);
    match(await failureOf(withField('containers/0/securityContext', {})), /rejects it[^]*violates PodSecurity/);
  },
};

const rehearseQuietFaults: Scenario = {
  name: 'rehearse-quiet-faults',
  description:
    '`rehearse` fails a liveness probe that kills a ready server later, and a Service whose `targetPort` no container has, and it recognizes a reading command that prints only one page',
  slow: true,
  run: async (context) => {
    const stage = await Stage.of(context);
    const single = stage.synth('single.yaml', members(SINGLE));
    const objects = parseAllDocuments(readFileSync(join(stage.path, single), 'utf8')).map((each) => each.toJS());
    const set = objects.find(({ kind }) => kind === 'StatefulSet');
    // The synth would report some of these mistakes, so they are added afterwards.
    const failureWith = async (object: object) =>
      (await stage.report(1, [single, `--with=${stage.write('mistake.json', JSON.stringify(object))}`])).failure!;

    const spec = { selector: set.spec.selector.matchLabels, ports: [{ port: 80, targetPort: 'absent' }] };
    const portless = await failureWith({ apiVersion: 'v1', kind: 'Service', metadata: { name: 'client' }, spec });
    strictEqual(portless.message, 'has no ready endpoint for its port 80');

    set.spec.template.spec.containers[0].livenessProbe = { tcpSocket: { port: 9 }, initialDelaySeconds: 30 };
    match((await failureWith(set)).message, /that its liveness probe has killed$/);

    const onePage = [wordsIn(DATA)[0], `--read=head -n 5 ${DATA}/words`, '--hard', '--allow-lost-writes'];
    const { failure } = await stage.report(1, [single, ...onePage, '--timeout=60']);
    match(failure!.fix!, /prints exactly 5 words/);
  },
};

const rehearseCleanUp: Scenario = {
  name: 'rehearse-clean-up',
  description:
    '`rehearse` deletes its namespace after Ctrl-C, keeps it with `--keep`, and changes nothing if the namespace exists or an object is missing',
  slow: true,
  run: async (context) => {
    const stage = await Stage.of(context);
    const single = stage.synth('single.yaml', members(SINGLE));

    const running = stage.start('cdk8s-stateful rehearse', [single]);
    await context.until('the second step', 600, () => running.progress().includes('Step 2 of 4'));
    running.process.kill('SIGINT');
    const interrupted = await running.ended;
    deepStrictEqual([interrupted.status, await stage.hasNamespace()], [130, false]);
    match(interrupted.out, /the rehearsal was interrupted/);

    const needy = stage.synth('needy.yaml', members(SINGLE, { '/spec/template/spec/serviceAccountName': 'db' }));
    const refused = await stage.run(needy, '--storage-class=absent');
    deepStrictEqual([refused.status, refused.out, await stage.hasNamespace()], [2, '', false]);
    match(refused.err, /ServiceAccount \S+db: .* needs it[^]*needs the StorageClass absent/);

    const kept = await stage.run(single, '--keep');
    strictEqual(kept.status, 0);
    ok(kept.out.includes(`delete namespace ${stage.namespace}`));
    const podOfStage = () =>
      context.kubectl.run(['get', 'pod/member-0', `--namespace=${stage.namespace}`, '--output=json']);
    const { uid } = JSON.parse(await podOfStage()).metadata;
    const again = await stage.run(single);
    strictEqual(again.status, 2);
    match(again.err, /another rehearsal has created it/);
    const { metadata } = JSON.parse(await podOfStage());
    deepStrictEqual([metadata.uid, metadata.deletionTimestamp], [uid, undefined]);
  },
};

export const REHEARSALS: readonly Scenario[] = [
  rehearseData,
  rehearseStrategies,
  rehearseConfiguration,
  rehearseDeadEnds,
  rehearseQuietFaults,
  rehearseCleanUp,
];
