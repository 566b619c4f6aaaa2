import type { DetailedFinding } from '../../rules/details';
import { manualPage } from '../../text/manual';
import { isTextWithToken } from '../values/tokens';

/** The kind of construct that the user declared. It determines which props a message suggests. */
export type Declarer = 'workload' | 'server class';

/** The prop or call that sets a field of the manifest. */
interface PropAdvice {
  readonly write: string;
  /** Whether a suggested value already acknowledges the finding, as `Disruption.allowOutage()` does. */
  readonly accepts?: boolean;
}

const ALLOW = "Disruption.allowOutage('<why>')";
const BLOCK = "Disruption.blockDrains('<why>')";

/** Advice by rule ID, for findings whose field path is not enough to choose a prop. */
const BY_RULE: Readonly<Record<string, PropAdvice>> = {
  'pdb-quorum': {
    write: `disruption: Disruption.oneAtATime() with three replicas or more, or ${ALLOW}`,
    accepts: true,
  },
  'pdb-copies': { write: 'disruption: Disruption.oneAtATime(), or Disruption.atMost() with fewer pods than copies' },
  'copies-fit-replicas': { write: 'replicas, or copies of members' },
  'shards-autoscaled': { write: 'replicas in place of autoscale' },
  'pdb-no-protection': { write: `disruption: Disruption.oneAtATime(), or ${ALLOW}`, accepts: true },
  'pdb-never-evictable': { write: `disruption: Disruption.oneAtATime(), or ${BLOCK}`, accepts: true },
  'ordered-ready-bootstrap-deadlock': {
    write: 'members: Members.quorum({ bootstrapTogether: true }), without podManagementPolicy',
  },
  'publish-not-ready-addresses': {
    write: 'members: Members.quorum({ bootstrapTogether: true }), without headlessService.publishNotReadyAddresses',
  },
  'parallel-update-at-once': { write: 'no minReady, or updatePolicy: UpdatePolicy.rolling({ fromOrdinal })' },
  'member-setting-shared': {
    write:
      'self() of the workload, which gives each pod its own name or ordinal; selfShell() in a script, or a placeholder in addPodFile()',
  },
  'network-policy-admits-clients': { write: 'clients of addNetworkPolicy(), which also replaces isolate' },
  'certificate-covers-services': { write: 'dnsNames: workload.certificateNames(), after adding the Services' },
  'file-mount-nested': { write: 'another path in addPodFile() or container.mount()' },
  'pod-file-exists': { write: 'addPodFile(), which writes a file for each pod' },
  'psa-restricted': { write: 'PodDefaults.recommended(), and a runAs and securityContext that keep its restrictions' },
  'readiness-probe-present': { write: 'readiness of addContainer()' },
  'vct-unmounted': { write: 'mount() on the result of claim()' },
};

/** For a server class, these entries take precedence over BY_RULE. */
const BY_RULE_OF_SERVER: Readonly<Record<string, PropAdvice>> = {
  'psa-restricted': { write: 'runAs or securityContext' },
  'network-policy-admits-clients': {
    write:
      'connect() for each client, or clients of restrictNetwork() if you call it, and otherwise of workload.addNetworkPolicy(), which also replaces isolate',
  },
};

/** Advice by the kind and field path of a finding. The first matching entry is used. */
type ByField = ReadonlyArray<readonly [kind: string, path: RegExp, write: string]>;

/** For a server class, these entries take precedence over BY_FIELD, because the class adds the containers itself. */
const BY_FIELD_OF_SERVER: ByField = [
  ['StatefulSet', /^metadata\.name$/, 'name, or the construct id'],
  ['StatefulSet', /^spec\.template\.spec\.containers\[0\]\.(?:args|command)/, 'settings'],
  ['StatefulSet', /^spec\.template\.spec\.containers\[0\]\.image/, 'version or image'],
  ['StatefulSet', /^spec\.template\.spec\.containers\[0\]\.resources/, 'resources'],
  [
    'StatefulSet',
    /^spec\.template\.spec\.(?:init)?[cC]ontainers\[\d+\]\.env\b/,
    'credentials, or an environment variable that you have added',
  ],
  ['StatefulSet', /^spec\.volumeClaimTemplates\[0\]\.spec\.resources/, 'storage'],
  ['StatefulSet', /^spec\.volumeClaimTemplates\[0\]\.spec\.storageClassName/, 'storageClassName'],
];

const BY_FIELD: ByField = [
  ['StatefulSet', /^metadata\.name$/, 'metadata.name, or the construct id'],
  ['StatefulSet', /^spec\.replicas$/, 'replicas'],
  ['StatefulSet', /^spec\.ordinals/, 'ordinalsStart'],
  ['StatefulSet', /^spec\.serviceName$/, 'headlessService.name'],
  ['StatefulSet', /^spec\.podManagementPolicy$/, 'podManagementPolicy, or members'],
  [
    'StatefulSet',
    /^spec\.updateStrategy\.rollingUpdate\.partition/,
    'updatePolicy: UpdatePolicy.rolling({ fromOrdinal })',
  ],
  [
    'StatefulSet',
    /^spec\.updateStrategy\.rollingUpdate\.maxUnavailable/,
    'updatePolicy: UpdatePolicy.rolling({ maxUnavailable })',
  ],
  ['StatefulSet', /^spec\.updateStrategy/, 'updatePolicy'],
  ['StatefulSet', /^spec\.minReadySeconds$/, 'minReady'],
  ['StatefulSet', /^spec\.revisionHistoryLimit$/, 'revisionHistoryLimit'],
  ['StatefulSet', /^spec\.persistentVolumeClaimRetentionPolicy/, 'claimRetention'],
  ['StatefulSet', /^spec\.selector/, 'selector, app or podMetadata.labels'],
  ['StatefulSet', /^spec\.template\.metadata/, 'podMetadata, app or selector'],
  ['StatefulSet', /^spec\.volumeClaimTemplates\[\d+\]\.metadata\.name/, 'the name in claim()'],
  ['StatefulSet', /^spec\.volumeClaimTemplates\[\d+\]\.spec\.resources/, 'storage of claim()'],
  ['StatefulSet', /^spec\.volumeClaimTemplates\[\d+\]\.(?:spec|metadata)\.([a-zA-Z]+)/, '$1 of claim()'],
  [
    'StatefulSet',
    /^spec\.template\.spec\.(?:init)?[cC]ontainers\[\d+\]\.(?:volumeMounts|volumeDevices)/,
    'mount() or attach() on the result of claim()',
  ],
  [
    'StatefulSet',
    /^spec\.template\.spec\.(?:init)?[cC]ontainers\[\d+\]\.(liveness|readiness|startup)Probe/,
    '$1 of addContainer()',
  ],
  ['StatefulSet', /^spec\.template\.spec\.(?:init)?[cC]ontainers\[\d+\]\.env\b/, 'envVariables of addContainer()'],
  [
    'StatefulSet',
    /^spec\.template\.spec\.(?:init)?[cC]ontainers\[\d+\]\.(name|image|ports|command|args|lifecycle|resources|securityContext)/,
    '$1 of addContainer()',
  ],
  ['StatefulSet', /^spec\.template\.spec\.topologySpreadConstraints/, 'spread'],
  ['StatefulSet', /^spec\.template\.spec\.securityContext/, 'runAs or securityContext'],
  ['StatefulSet', /^spec\.template\.spec\.terminationGracePeriodSeconds$/, 'terminationGracePeriod'],
  ['Service', /^spec\.loadBalancerSourceRanges/, 'sourceRanges'],
  ['PodDisruptionBudget', /^spec\.(?:min|max)/, 'disruption'],
  ['PodDisruptionBudget', /^spec\.unhealthyPodEvictionPolicy$/, 'unhealthyPodEviction'],
];

/** The option of `addJob()` that sets a field of the Job. */
const JOB_OPTIONS: ReadonlyArray<readonly [path: RegExp, option: string]> = [
  [/^spec\.ttlSecondsAfterFinished/, 'the JSON patch on the result'],
  [/^spec\.template\.metadata\.labels/, 'podLabels'],
  [/^spec\.template\.metadata\.annotations/, 'podAnnotations'],
  [/\.(?:volumes|volumeMounts)\b/, 'volumeMounts'],
  [/\.securityContext\b/, 'securityContext'],
  [/\.resources\b/, 'resources'],
  [/\.envFrom\b/, 'envFrom'],
  [/\.env\b/, 'envVariables'],
];

/** For an error that quotes a token of the AWS CDK, which the rules take for an ordinary value. */
const ABOUT_TOKENS = `not every prop can be a token, see ${manualPage('reference/synthesizing.md#where-tokens-work')}`;

/** The code that acknowledges a finding. A server class has no `acknowledge()` of its own. */
export function acknowledgementOf(ruleId: string, declarer: Declarer): string {
  return declarer === 'server class'
    ? `workload: { acknowledge: { '${ruleId}': '<why>' } }`
    : `acknowledge('${ruleId}', '<why>')`;
}

/** What follows the fix of a finding: which prop to change, and how to accept the finding. It may be empty. */
export function adviceOn(finding: DetailedFinding, declarer: Declarer): string[] {
  if (finding.subjects?.isOfUsedObject) return [];
  const fields = declarer === 'server class' ? [...BY_FIELD_OF_SERVER, ...BY_FIELD] : BY_FIELD;
  const ofServer = declarer === 'server class' ? BY_RULE_OF_SERVER[finding.ruleId] : undefined;
  // The fixes for users, for capabilities and for Kafka's controllers already name a prop.
  const namesProp = finding.subjects?.remedy || finding.path === 'controllers';
  const ofJob = finding.subjects?.isOfAddedJob ? adviceOnJob(finding) : undefined;
  const known = namesProp ? undefined : (ofJob ?? ofServer ?? BY_RULE[finding.ruleId] ?? byField(finding, fields));
  const parts = known ? [`in your code: ${known.write}`] : [];
  if (finding.severity === 'error' && isTextWithToken(finding.message)) parts.push(ABOUT_TOKENS);
  const canBeAccepted = finding.acknowledgeable && !finding.neverWorks;
  if (finding.severity === 'error' && canBeAccepted && !known?.accepts) {
    parts.push(`or accept it: ${acknowledgementOf(finding.ruleId, declarer)}`);
  }
  return parts;
}

function adviceOnJob({ path }: DetailedFinding): PropAdvice {
  const option = JOB_OPTIONS.find(([pattern]) => pattern.test(path))?.[1];
  return { write: `${option ?? 'the options'} of addJob()` };
}

function byField({ kind, path, subjects }: DetailedFinding, fields: ByField): PropAdvice | undefined {
  if (subjects?.isFileMount) return { write: 'container.mount()' };
  for (const [of, pattern, write] of fields) {
    const found = of === kind ? pattern.exec(path) : null;
    if (found) return { write: write.replace('$1', found[1] ?? '') };
  }
  return undefined;
}
