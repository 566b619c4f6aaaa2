import { readFileSync } from 'fs';
import { join } from 'path';
import { type Chart, Cron, Size, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Credentials, Postgres, RestoreSource, type StatefulWorkloadProps } from '../../src';
import { chart, db, set } from '../support';

type Prop = keyof StatefulWorkloadProps;

/** The props that the pod of a Job shares with the members, each with a value and with the fields that it must set. */
function sharedProps(scope: Chart): { [P in Prop]?: [value: StatefulWorkloadProps[P], fields: object] } {
  const hostAliases = [{ ip: '192.0.2.1', hostnames: ['old'] }];
  return {
    automountServiceAccountToken: [true, { automountServiceAccountToken: true }],
    dns: [{ searches: ['example.com'] }, { dnsConfig: { searches: ['example.com'] } }],
    dockerRegistryAuth: [kplus.Secret.fromSecretName(scope, 'Pull', 'pull'), { imagePullSecrets: [{ name: 'pull' }] }],
    enableServiceLinks: [true, { enableServiceLinks: true }],
    hostAliases: [hostAliases, { hostAliases }],
    nodeSelector: [{ disk: 'ssd' }, { nodeSelector: { disk: 'ssd' } }],
    podDefaults: [undefined, { securityContext: { runAsNonRoot: true } }],
    priorityClassName: ['high', { priorityClassName: 'high' }],
    runAs: [7, { securityContext: { runAsUser: 7 } }],
    runtimeClassName: ['gvisor', { runtimeClassName: 'gvisor' }],
    schedulerName: ['other', { schedulerName: 'other' }],
    seccompProfile: [
      { type: kplus.SeccompProfileType.UNCONFINED },
      { securityContext: { seccompProfile: { type: 'Unconfined' } } },
    ],
    securityContext: [{ fsGroup: 8 }, { securityContext: { fsGroup: 8 } }],
    serviceAccount: [kplus.ServiceAccount.fromServiceAccountName(scope, 'Account', 'db'), { serviceAccountName: 'db' }],
    supplementalGroups: [[9], { securityContext: { supplementalGroups: [9] } }],
  };
}

/** The other props, by the reason why they are not copied into the pod spec of a Job. */
const NOT_SHARED: Readonly<Record<string, readonly Prop[]>> = {
  'a Job has its own': ['containers', 'initContainers', 'volumes', 'restartPolicy'],
  'only the server needs it': ['hostNetwork', 'shareProcessNamespace', 'terminationGracePeriod'],
  'it could leave no node for the Job': ['spread'],
  'it is metadata': ['app', 'commonLabels', 'podMetadata', 'podTemplateName', 'selector', 'untracked'],
  'it is about the members as a group': ['replicas', 'autoscale', 'ordinalsStart', 'members', 'podManagementPolicy'],
  'it is about updates': ['updatePolicy', 'minReady', 'revisionHistoryLimit'],
  'it is about deletions': ['claimRetention', 'preventDeletion'],
  'it is about another object': ['headlessService', 'isolate', 'disruption', 'budget', 'unhealthyPodEviction'],
  'it is an input of the checks': ['acknowledge', 'imageFacts', 'kubernetesVersion', 'clusterDomain'],
};

function propsOf(name: string, file: string): string[] {
  const [body] = new RegExp(`^export interface ${name} [^]*?^}`, 'm').exec(readFileSync(file, 'utf8'))!;
  return body.match(/(?<=^ +readonly )\w+/gm)!;
}

test('each prop of a workload is listed in this file as shared with its Jobs (in renderers/job-pod.ts) or as not shared', () => {
  const declared = new Set([
    ...propsOf('StatefulWorkloadProps', join(__dirname, '../../src/workload/stateful-workload-props.ts')),
    ...propsOf('AbstractPodProps', join(__dirname, '../../node_modules/cdk8s-plus-28/lib/pod.d.ts')),
  ]);
  const decided = [...Object.keys(sharedProps(chart())), ...Object.values(NOT_SHARED).flat()];
  expect(decided.sort()).toEqual([...declared].filter((prop) => !prop.startsWith('_')).sort());
});

test('the pod of a Job gets every prop that is listed as shared', () => {
  const scope = chart();
  const shared = Object.entries(sharedProps(scope));
  const props = Object.fromEntries(shared.map(([prop, [value]]) => [prop, value]));
  db(props, scope).workload.addJob('setup', { command: ['setup'] });
  const job = Testing.synth(scope).find(({ kind }) => kind === 'Job');
  for (const [, [, fields]] of shared) expect(job.spec.template.spec).toMatchObject(fields);
});

describe('the helper pods of a server', () => {
  /** The props that a Job shares and a helper pod does not, each with the reason. */
  const LEFT_OUT: { [P in Prop]?: string } = {
    automountServiceAccountToken: 'our scripts do not use the API',
    enableServiceLinks: 'our scripts do not read those variables',
    priorityClassName: 'it has an option of its own, so that a backup need not preempt other pods',
  };

  function declare(inheritPodSettings?: boolean) {
    const scope = chart();
    const shared = Object.entries(sharedProps(scope));
    const storage = Size.gibibytes(20);
    const server = new Postgres(scope, 'db', {
      version: '17.11-trixie',
      storage,
      credentials: Credentials.fromSecretName('db'),
      backup: { schedule: Cron.daily(), verify: Cron.weekly(), storage, inheritPodSettings },
      restoreFrom: RestoreSource.fromClaim('old-backup'),
      restorePod: { inheritPodSettings },
      databaseJobs: { inheritPodSettings },
      workload: Object.fromEntries(shared.map(([prop, [value]]) => [prop, value])),
    });
    server.addDatabase('shop', { credentials: Credentials.fromSecretName('shop') });
    const helpers = Testing.synth(scope).filter(({ kind }) => ['Job', 'CronJob', 'Deployment'].includes(kind));
    return { scope, shared, pods: helpers.map(({ spec }) => (spec.jobTemplate?.spec ?? spec).template.spec) };
  }

  test('get every prop that a Job shares, unless it is listed as left out', () => {
    const { shared, pods } = declare();
    expect(pods).toHaveLength(6);
    for (const pod of pods) {
      for (const [prop, [, fields]] of shared) {
        if (prop in LEFT_OUT) expect(pod).not.toMatchObject(fields);
        else expect(pod).toMatchObject(fields);
      }
    }
  });

  test('get no runtime class, scheduler or DNS settings with inheritPodSettings: false, which changes no member', () => {
    const { scope, pods } = declare(false);
    const inherited = pods.flatMap((pod) => [pod.runtimeClassName, pod.schedulerName, pod.hostAliases, pod.dnsConfig]);
    expect(inherited).toEqual(Array(24).fill(undefined));
    expect(set(scope)).toEqual(set(declare().scope));
  });
});
