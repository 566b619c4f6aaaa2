// Declarations with every server class and a workload of their own, with `PlatformDefaults`.
import { Chart, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Construct } from 'constructs';
import { allClasses } from './recoveries';
import { Declaration, Options, ServerClass, declaration, declarationsOf } from './servers';
import type { PlatformDefaultsOptions } from '../../../../src';
import type { Library } from '../released-sources';

const TEAM = { 'example.com/team': 'shop' };
const DIGEST = `sha256:${'0123456789abcdef'.repeat(4)}`;

const EVERY_DEFAULT: PlatformDefaultsOptions = {
  labels: TEAM,
  annotations: { 'argocd.argoproj.io/sync-wave': '-1' },
  podLabels: TEAM,
  podAnnotations: TEAM,
  claimLabels: TEAM,
  storageClassName: 'replicated',
  registry: 'registry.example.com/mirror',
  imageDigests: { 'postgres:17.10': DIGEST, 'redis:8.8.0': DIGEST, 'example.com/ledger:4.2': DIGEST },
  imagePullSecrets: ['pull-secret'],
  nodeSelector: { 'example.com/pool': 'data' },
  tolerations: [{ key: 'dedicated', value: 'data', effect: 'NoSchedule' }],
  priorityClassName: 'data',
  helperPriorityClassName: 'batch',
  helperResources: {
    cpu: { request: kplus.Cpu.millis(100), limit: kplus.Cpu.units(1) },
    memory: { request: Size.mebibytes(32), limit: Size.mebibytes(32) },
    ephemeralStorage: { limit: Size.gibibytes(1) },
  },
  emptyDirSizeLimit: Size.mebibytes(16),
  readOnlyRootFilesystem: true,
};

/** The class with every default. All of its options become alternatives to a single one, which keeps the number of declarations small. */
function withDefaults(lib: Library, { create, required, options, alternatives }: ServerClass): ServerClass {
  const everyOption: Options[string] = (chart) =>
    Object.assign({}, ...Object.values(options).map((option) => option(chart)));
  return {
    create: (chart, id, props) => {
      lib.PlatformDefaults.of(chart).add(EVERY_DEFAULT);
      return create(chart, id, props);
    },
    required,
    options: { 'its options': everyOption },
    alternatives,
  };
}

function ownWorkload({ StatefulWorkload }: Library, scope: Construct): void {
  const ledger = new StatefulWorkload(scope, 'ledger', { untracked: false, replicas: 3, runAs: 1000 });
  const container = ledger.addContainer({ image: 'example.com/ledger:4.2', ports: [{ name: 'api', number: 8080 }] });
  ledger.claim('data', { storage: Size.gibibytes(5) }).mount(container, '/data');
}

function workloadDeclarations(lib: Library): Declaration[] {
  const { CoreDnsPatch, CurrentCorefile, DnsPlatform, PlatformDefaults } = lib;
  return [
    declaration('a workload with defaults', (chart) => {
      PlatformDefaults.of(chart).add(EVERY_DEFAULT);
      ownWorkload(lib, chart);
    }),
    declaration('a workload in a scope that changes the defaults', (chart) => {
      PlatformDefaults.of(chart).add(EVERY_DEFAULT);
      const scope = new Construct(chart, 'Existing');
      PlatformDefaults.of(scope).remove('storageClassName', 'claimLabels', 'nodeSelector');
      PlatformDefaults.of(scope).add({ nodeSelector: { 'example.com/disk': 'nvme' }, imagePullSecrets: ['other'] });
      ownWorkload(lib, scope);
    }),
    declaration('a StatefulSet of cdk8s-plus, a workload and a patch of CoreDNS', (chart) => {
      ownWorkload(lib, chart);
      new kplus.StatefulSet(chart, 'queue', { containers: [{ image: 'example.com/queue:1.0', portNumber: 5672 }] });
      new CoreDnsPatch(new Chart(chart.node.root, 'cluster-dns'), 'coredns', {
        platform: DnsPlatform.kubeadm({ kubernetesVersion: '1.31' }),
        current: CurrentCorefile.fromText('.:53 {\n    kubernetes cluster.local\n    cache 30\n}\n'),
        ownsConfiguration: true,
      });
    }),
  ];
}

export function platformDeclarations(lib: Library): Declaration[] {
  const classes = Object.entries(allClasses(lib)).map(([name, earlier]) => [
    `${name} and defaults`,
    withDefaults(lib, earlier),
  ]);
  return [...declarationsOf(Object.fromEntries(classes)), ...workloadDeclarations(lib)];
}
