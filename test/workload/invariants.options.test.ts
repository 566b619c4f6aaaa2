import { App, Chart, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import * as fc from 'fast-check';
import { sampleSize, sampledTest, seed } from '../sample';
import { chart, db, pod } from '../support';
import {
  CHOICES,
  type Choice,
  type Declared,
  type Outcome,
  combinations,
  declare,
  nameOf,
  outcomeOf,
} from './arbitraries/combination';
import type { Arguments } from './arbitraries/options';
import {
  CoreDnsPatch,
  CurrentCorefile,
  Disruption,
  DnsPlatform,
  PlatformDefaults,
  PodDefaults,
  StatefulWorkload,
} from '../../src';

const ofKind = ({ objects }: Outcome, kind: string): any[] => objects.filter((object) => object.kind === kind);
const hasFinding = ({ findings }: Outcome, ...ids: string[]): boolean =>
  findings.some(({ ruleId }) => ids.includes(ruleId));
const volumesOf = ({ objects }: Outcome): any[] => objects.flatMap(({ spec }) => spec?.template?.spec.volumes ?? []);

type Exception = readonly [reason: string, applies: (given: Partial<Arguments>, outcome: Outcome) => unknown];

/** The options that may change nothing without a finding. */
const NEED_NO_EFFECT: Readonly<Record<string, Exception>> = {
  'props.kubernetesVersion': ['it is an input of the checks', () => true],
  'props.members': [
    'bootstrapSize alone is for PeerSelection.bootstrap()',
    ({ props }) => props!.members!.bootstrapSize && !props!.members!.bootstrapTogether,
  ],
  'props.podManagementPolicy': ['Parallel is their default', ({ props }) => props!.members?.bootstrapTogether],
  'props.untracked': ['the selector is already chosen', ({ props }) => props!.selector],
  'headlessService.publishNotReadyAddresses': [
    'it is their default',
    ({ props }) => props!.members?.bootstrapTogether || props!.members?.followPrimary,
  ],
  'addJob.automountServiceAccountToken': [
    'the Job already has a token',
    ({ props, addJob }) => props!.automountServiceAccountToken || addJob!.serviceAccount,
  ],
  'defaults.emptyDirSizeLimit': [
    'no pod has an emptyDir',
    (_, outcome) => !volumesOf(outcome).some(({ emptyDir }) => emptyDir),
  ],
  'defaults.helperPriorityClassName': ['there is no helper pod', ({ addJob }) => !addJob],
  'defaults.helperResources': ['there is no helper pod', ({ addJob }) => !addJob],
  'defaults.priorityClassName': ['a prop wins over a default', ({ props }) => props!.priorityClassName],
  'defaults.storageClassName': ['a prop wins over a default', ({ claim }) => claim!.storageClassName],
  'defaults.registry': ['it applies only to the images that the library chooses', () => true],
};

describe('each option changes the manifests, gets a finding, or is listed with the reason why it need not', () => {
  sampledTest.each(CHOICES)('for $group: $option ($value)', (choice) => {
    const hasEffect = (context: Choice[]): boolean => {
      const others = context.filter((other) => nameOf(other) !== nameOf(choice));
      const before = outcomeOf(declare([...others, { ...choice, option: undefined }]));
      fc.pre(!before.isRefused);
      const declared = declare([...others, choice]);
      const after = outcomeOf(declared);
      const known = before.findings.map(({ path, message }) => path + message);
      const [, isListed] = NEED_NO_EFFECT[nameOf(choice)] ?? [];
      return (
        JSON.stringify(after.objects) !== JSON.stringify(before.objects) ||
        after.findings.some(({ path, message }) => !known.includes(path + message)) ||
        Boolean(isListed?.(declared.given, after))
      );
    };
    // Each option is tried alone, and then in combinations of its own.
    return fc.assert(fc.property(combinations(15), hasEffect), {
      examples: [[[]]],
      numRuns: 3,
      seed: seed() * CHOICES.length + CHOICES.indexOf(choice),
    });
  });
});

describe('for any accepted combination of options', () => {
  /** `check` also gets an arbitrary number, with which it can make a choice of its own. */
  const invariant = (check: (outcome: Outcome, declared: Declared, lot: number) => void) => () =>
    fc.assert(
      fc.property(combinations(30), fc.nat(), (choices, lot) => {
        const declared = declare(choices);
        const outcome = outcomeOf(declared);
        fc.pre(!outcome.isRefused);
        check(outcome, declared, lot);
      }),
      { numRuns: sampleSize(60) },
    );

  test(
    'the synth writes each object once',
    invariant((outcome, declared) => {
      const names = Testing.synth(declared.chart).map(({ kind, metadata }) => `${kind}/${metadata.name}`);
      expect(new Set(names).size).toBe(outcome.objects.length);
    }),
  );

  test(
    'no Service or PodDisruptionBudget selects the pod of a Job, which has the user and the nodes of the members',
    invariant((outcome) => {
      const { securityContext, nodeSelector, tolerations } = ofKind(outcome, 'StatefulSet')[0].spec.template.spec;
      const selectors = [
        ...ofKind(outcome, 'Service').map(({ spec }) => spec.selector),
        ...ofKind(outcome, 'PodDisruptionBudget').map(({ spec }) => spec.selector.matchLabels),
      ];
      for (const { metadata, spec } of ofKind(outcome, 'Job').map((job) => job.spec.template)) {
        for (const selector of selectors) expect(metadata.labels).not.toMatchObject(selector);
        expect([spec.securityContext, spec.nodeSelector, spec.tolerations]).toEqual([
          securityContext,
          nodeSelector,
          tolerations,
        ]);
      }
    }),
  );

  test(
    'no removal of a child fails the synth, and that of the Service or the pod files gets a warning',
    invariant((_, declared, lot) => {
      const { node } = declared.workload;
      const ids = node.children.map((child) => child.node.id).filter((id) => id !== 'StatefulSet');
      const id = ids[lot % ids.length];
      node.tryRemoveChild(id);
      const after = outcomeOf(declared);
      expect(after.isRefused).toBe(false);
      if (id === 'Service') expect(hasFinding(after, 'governing-service-exists')).toBe(true);
      if (id === 'PodFiles') expect(hasFinding(after, 'referenced-objects-exist')).toBe(true);
    }),
  );

  test(
    'another workload that is added and removed changes nothing',
    invariant((outcome, declared) => {
      db({ isolate: true }, declared.chart, 'extra').workload.addJob('setup', { command: ['setup'] });
      declared.chart.node.tryRemoveChild('extra');
      expect(outcomeOf(declared)).toEqual(outcome);
    }),
  );

  test(
    'CoreDnsPatch covers the zone of the workload, and after a replacement only that of the new one',
    invariant((outcome, declared) => {
      const { clusterDomain = 'cluster.local' } = declared.given.props!;
      const dns = new Chart(App.of(declared.chart), 'dns');
      new CoreDnsPatch(dns, 'coredns', {
        ownsConfiguration: true,
        platform: DnsPlatform.kubeadm({ kubernetesVersion: '1.31' }),
        current: CurrentCorefile.fromText(
          `.:53 {\n  kubernetes ${clusterDomain} {\n    ttl 30\n  }\n  cache 30\n  reload\n}\n`,
        ),
      });
      const [{ metadata, spec }] = ofKind(outcome, 'StatefulSet');
      const zone = ` ${spec.serviceName}.${metadata.namespace}.svc.${clusterDomain}`;
      expect(JSON.stringify(Testing.synth(dns))).toContain(zone);

      for (const id of ['db', 'Autoscaler']) declared.chart.node.tryRemoveChild(id);
      db({ clusterDomain }, declared.chart, 'next');
      const patched = JSON.stringify(Testing.synth(dns));
      expect(patched).toContain(` next.prod.svc.${clusterDomain}`);
      expect(patched).not.toContain(zone);
    }),
  );
});

test('a quorum keeps its majority at every size, or gets a finding', async () => {
  const valuesOf = (name: string) => fc.constantFrom(...CHOICES.filter((choice) => nameOf(choice) === name));
  const sizes = fc.oneof(valuesOf('props.autoscale'), valuesOf('props.replicas'));
  await fc.assert(
    fc.property(fc.tuple(sizes, valuesOf('props.members'), valuesOf('props.disruption')), (choices) => {
      const declared = declare(choices);
      const { members, autoscale, replicas } = declared.given.props!;
      const outcome = outcomeOf(declared);
      const [budget] = ofKind(outcome, 'PodDisruptionBudget');
      fc.pre(members!.decidesByMajority && budget !== undefined);
      const keepsMajority = budget.spec.minAvailable > (autoscale?.max ?? replicas!) / 2;
      expect(hasFinding(outcome, 'pdb-quorum', 'autoscaler-budget')).toBe(!keepsMajority);
    }),
    { numRuns: sampleSize(40) },
  );
});

test.each([
  [[], undefined],
  [[true], undefined],
  [[false], 1000],
  [[true, false], 1000],
])('baseline() with existing PVCs whose readOnly is %j has the fsGroup %s', (mounts, fsGroup) => {
  const scope = chart();
  const workload = new StatefulWorkload(scope, 'db', {
    disruption: Disruption.allowOutage('a test'),
    podDefaults: PodDefaults.baseline(),
  });
  const container = workload.addContainer({ image: 'example/db:1' });
  mounts.forEach((readOnly, index) => {
    const claim = kplus.PersistentVolumeClaim.fromClaimName(scope, `Claim${index}`, `shared-${index}`);
    container.mount(`/shared/${index}`, kplus.Volume.fromPersistentVolumeClaim(scope, `Volume${index}`, claim), {
      readOnly,
    });
  });
  expect(pod(scope).securityContext.fsGroup).toBe(fsGroup);
});

test.each([
  ['data', 'NoSchedule', ['near']],
  ['data', 'NoExecute', ['near', 'wide']],
  ['other', 'NoSchedule', ['near', 'wide']],
])('a nearer toleration of %s:%s beside a wider one of data:NoSchedule leaves %j', (key, effect, values) => {
  const scope = chart();
  PlatformDefaults.of(App.of(scope)).add({ tolerations: [{ key: 'data', effect: 'NoSchedule', value: 'wide' }] });
  PlatformDefaults.of(scope).add({ tolerations: [{ key, effect, value: 'near' }] });
  expect(pod(db({}, scope).chart).tolerations.map(({ value }: any) => value)).toEqual(values);
});
