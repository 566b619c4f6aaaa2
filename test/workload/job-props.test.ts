import { readFileSync } from 'fs';
import { join } from 'path';
import { type Chart, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import type { StatefulWorkloadProps } from '../../src';
import { chart, db } from '../support';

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
  'a Job has its own': ['containers', 'initContainers', 'volumes', 'restartPolicy', 'server', 'software'],
  'only the server needs it': ['hostNetwork', 'shareProcessNamespace', 'terminationGracePeriod'],
  'it could leave no node for the Job': ['spread'],
  'it is metadata': ['app', 'commonLabels', 'podMetadata', 'podTemplateName', 'selector', 'untracked'],
  'it is about the members as a group': ['replicas', 'autoscale', 'ordinalsStart', 'members', 'podManagementPolicy'],
  'it is about updates': ['updatePolicy', 'minReady', 'revisionHistoryLimit', 'corrections'],
  'it is about deletions': ['claimRetention', 'preventDeletion', 'deletionProtection'],
  'it is about another object': ['headlessService', 'isolate', 'disruption', 'budget', 'unhealthyPodEviction'],
  'it is an input of the checks': ['acknowledge', 'kubernetesVersion', 'clusterDomain'],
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
  expect(decided.sort()).toEqual([...declared].sort());
});

test('the pod of a Job gets every prop that is listed as shared', () => {
  const scope = chart();
  const shared = Object.entries(sharedProps(scope));
  const props = Object.fromEntries(shared.map(([prop, [value]]) => [prop, value]));
  db(props, scope).workload.addJob('setup', { command: ['setup'] });
  const job = Testing.synth(scope).find(({ kind }) => kind === 'Job');
  for (const [, [, fields]] of shared) expect(job.spec.template.spec).toMatchObject(fields);
});
