/** What `npm run corpus:fetch` can fetch. */
export const COLLECTIONS = ['manifests', 'policies', 'history', 'precision'] as const;
export type Collection = (typeof COLLECTIONS)[number];

/** What a part needs besides Linux, Node, Go, Python, Java and micromamba. */
export type Need = 'root' | 'cgroup v1' | 'unpublished files';

/** A program and its arguments. */
export type CommandLine = readonly string[];

/** Checks that `npm test` leaves out, under the name by which `npm run test:all` runs them. */
export interface Part {
  readonly name: string;
  readonly about: string;
  /** All of them run, one after the other, also after one has failed. */
  readonly commands: readonly CommandLine[];
  /** The kind of its tests, if each of them has its own entry in the ledger. The part then has none. */
  readonly consistsOf?: 'scenario' | 'fault';
  /** Whether pull requests on GitHub run it. */
  readonly forEveryChange?: boolean;
  /** Whether it uses the compiled package, which is then built if a source has changed. */
  readonly usesPackage?: boolean;
  readonly needs?: readonly Need[];
  /** The public files that it reads, which `npm run corpus:fetch` fetches. */
  readonly reads?: Collection;
}

/** The parts that test one area of the project. A part can be in several groups. */
export interface Group {
  readonly name: string;
  readonly about: string;
  readonly parts: readonly string[];
}

function script(file: string, ...args: string[]): CommandLine {
  return ['node', '--require', 'tsx/cjs', file, ...args];
}

export function scenarioRunner(...args: string[]): CommandLine {
  return script('e2e/scenarios/runner/run.ts', ...args);
}

function jestIn(folder: string): CommandLine {
  return ['jest', `--roots=${folder}`, '--testPathIgnorePatterns=/node_modules/', '--ci=true'];
}

/** The benchmarks fail if their variants write different output. A shared machine cannot judge their times. */
const SMALL_BENCHMARK = ['--n', '100', '--rounds', '1'];

/** The quick parts come first. */
export const PARTS: readonly Part[] = [
  {
    name: 'linux',
    about: 'process groups, /proc and /dev/full',
    forEveryChange: true,
    commands: [jestIn('test/linux')],
  },
  {
    name: 'cgroups',
    about: 'a killed run leaves no cgroup behind',
    forEveryChange: true,
    commands: [jestIn('test/cgroups')],
    needs: ['root', 'cgroup v1'],
  },
  {
    name: 'published',
    about: 'check on 98 published manifests',
    forEveryChange: true,
    commands: [jestIn('test/corpus/published')],
    reads: 'manifests',
  },
  {
    name: 'corpus',
    about: 'the same, and check and diff on charts and reported cases, in ../shared/corpus or CDK8S_STATEFUL_CORPUS',
    forEveryChange: true,
    commands: [jestIn('test/corpus')],
    needs: ['unpublished files'],
  },
  {
    name: 'policies',
    about: 'Kyverno with common admission policies on every server class, with PlatformDefaults',
    forEveryChange: true,
    commands: [script('e2e/servers/policies/run.ts')],
    reads: 'policies',
  },
  {
    name: 'workflows',
    about: 'actionlint on the GitHub workflows',
    forEveryChange: true,
    commands: [script('e2e/package/release/workflows.ts')],
  },
  {
    name: 'compat',
    about: 'the API and the manifests against the last release',
    forEveryChange: true,
    commands: [script('e2e/package/release/compat.ts')],
    usesPackage: true,
  },
  {
    name: 'server-scripts',
    about: 'shellcheck and shfmt on the scripts in the package, and each class finds its own',
    forEveryChange: true,
    commands: [script('e2e/package/server-scripts.ts')],
  },
  {
    name: 'user-start',
    about: 'the package in new apps: from a tarball, from git, and with old peers',
    commands: [script('e2e/package/user-start/run.ts')],
  },
  {
    name: 'templates',
    about: 'the apps that init writes are installed, tested and synthesized',
    forEveryChange: true,
    commands: [script('e2e/package/templates.ts')],
  },
  {
    name: 'windows',
    about: "the commands, new apps and the platform template with Windows' Node under Wine",
    commands: [script('e2e/package/windows/run.ts')],
    needs: ['root'],
  },
  {
    name: 'macos',
    about: 'npm test without the programs and options that macOS lacks',
    commands: [script('e2e/package/macos.ts')],
  },
  {
    name: 'validation',
    about: 'the validation plugin and the Helm format in the real cdk8s-cli',
    commands: [script('e2e/package/validation.ts')],
  },
  {
    name: 'pipes',
    about: "the guides' commands with real Helm and Kustomize",
    forEveryChange: true,
    commands: [script('e2e/package/pipes.ts')],
    usesPackage: true,
  },
  {
    name: 'kustomize',
    about: 'check and diff with the real Kustomize, also on the files of a stranger',
    forEveryChange: true,
    commands: [script('e2e/linter/kustomize/run.ts')],
  },
  {
    name: 'tools',
    about: "tokens of the real AWS CDK, and init's configuration in the real Renovate",
    commands: [script('e2e/package/tools/aws-cdk.ts'), script('e2e/package/tools/renovate.ts')],
  },
  {
    name: 'projen-library',
    about: "a library around StatefulWorkload builds with projen and the guide's options",
    commands: [script('e2e/package/tools/projen-library.ts')],
  },
  {
    name: 'plus-next',
    about: 'the same sources and snapshots with the cdk8s-plus of cdk8s init',
    forEveryChange: true,
    commands: [script('e2e/package/plus-next.ts')],
  },
  {
    name: 'plus-next-rest',
    about: 'the other unit tests with that cdk8s-plus',
    commands: [script('e2e/package/plus-next.ts', '--rest')],
  },
  {
    name: 'plus-lines',
    about: 'apps on other lines of cdk8s-plus compile and render the same, also with the alias',
    forEveryChange: true,
    commands: [script('e2e/package/plus-lines/run.ts')],
  },
  {
    name: 'databases',
    about: 'the Jobs of addDatabase() and of backups against real servers',
    commands: [script('e2e/servers/databases/run.ts')],
  },
  {
    name: 'operation',
    about: 'the scripts of members with real servers: exhausted connections, query limits, a new image, an idle Redis',
    commands: [script('e2e/servers/operation/run.ts')],
  },
  {
    name: 'buckets',
    about: 'the scripts of buckets with rclone, against SeaweedFS, Azurite, fake-gcs-server and a mock of S3',
    commands: [script('e2e/servers/buckets/run.ts')],
  },
  {
    name: 'python',
    about: 'the Python package renders what TypeScript renders',
    forEveryChange: true,
    commands: [script('e2e/package/python.ts')],
    usesPackage: true,
  },
  {
    name: 'benchmarks',
    about: 'one small round of each benchmark',
    commands: [
      script('bench/run.ts', ...SMALL_BENCHMARK),
      script('bench/apps/run.ts', '--rounds', '1'),
      script('bench/checker/run.ts', ...SMALL_BENCHMARK),
      script('bench/checker/kustomize-cost.ts', '--n', '10', '--rounds', '1'),
    ],
    usesPackage: true,
  },
  {
    name: 'yaml',
    about: "our YAML reader against kubectl's",
    commands: [script('e2e/linter/oracle/yaml/run.ts')],
  },
  {
    name: 'corefile',
    about: 'our Corefile reader and advice against the current CoreDNS',
    commands: [script('e2e/dns/corefile/run.ts')],
  },
  {
    name: 'dns',
    about: 'seconds until a name resolves, and keys of coredns-custom, with a real control plane and CoreDNS',
    commands: [script('e2e/dns/delays/run.ts'), script('e2e/dns/keys/run.ts')],
  },
  {
    name: 'cert-manager',
    about: 'our Certificates, PodMonitors and PrometheusRules against their CRDs, and renewals by cert-manager',
    commands: [script('e2e/servers/cert-manager/run.ts'), script('e2e/servers/cert-manager/renewals.ts')],
  },
  {
    name: 'alerts',
    about: 'the alerts with promtool, also on the metrics of real replicas that fall behind',
    commands: [script('e2e/servers/alerts/run.ts')],
    needs: ['root'],
  },
  {
    name: 'oracle',
    about: 'rules, their pages and diff against the control plane of the newest Kubernetes',
    commands: [script('e2e/linter/oracle/manifests/run.ts')],
  },
  {
    name: 'adopt',
    about: 'adopted StatefulSets keep their revision on a real control plane',
    commands: [script('e2e/workload/adopt/run.ts')],
    usesPackage: true,
    reads: 'manifests',
  },
  {
    name: 'history',
    about: 'diff on about 400 real changes in public repositories',
    commands: [script('e2e/linter/history/run.ts'), script('e2e/linter/history/run-gate.ts')],
    reads: 'history',
  },
  {
    name: 'precision',
    about: 'how many errors and warnings of check are useful, on the apps of public repositories',
    commands: [script('e2e/linter/precision/run.ts', '--samples', 'all')],
    reads: 'precision',
  },
  {
    name: 'kustomize-apps',
    about: 'check and diff say the same about the Kustomize apps of public repositories as about their builds',
    commands: [script('e2e/linter/kustomize/public-apps.ts')],
    reads: 'precision',
  },
  {
    name: 'upgrades',
    about: 'the hazards of diff against real Postgres, Redis, MySQL and etcd',
    commands: [script('e2e/linter/upgrades/run.ts')],
    needs: ['root'],
  },
  {
    name: 'startup',
    about: 'real servers with the mistakes that the startup rules report, and with their fixes',
    commands: [script('e2e/linter/startup/run.ts')],
    needs: ['root'],
  },
  {
    name: 'settings',
    about: "the warnings about a server's settings against the real programs",
    commands: [script('e2e/linter/settings/known-settings.ts', '--check'), script('e2e/linter/settings/run.ts')],
    needs: ['root'],
  },
  {
    name: 'network-policies',
    about: 'kube-router enforces the NetworkPolicies of every server class, with and without default deny',
    commands: [script('e2e/servers/network-policies/run.ts')],
    needs: ['root'],
  },
  {
    name: 'appendfsync',
    about: 'what appendfsync always costs against everysec, by redis-benchmark',
    commands: [script('e2e/servers/appendfsync/run.ts')],
  },
  {
    name: 'recovery',
    about: 'a Postgres with a bucket keeps its data through ordinary mistakes in restores and rollbacks',
    commands: [script('e2e/servers/recovery/run.ts')],
    needs: ['root'],
  },
  {
    name: 'stored-data',
    about: 'the volumes, backups, receipts and markers that earlier releases have written still open',
    commands: [script('e2e/servers/stored-data/run.ts')],
    needs: ['root'],
  },
  {
    name: 'backup-choice',
    about: 'in 500 generated sequences of backups, losses and merges, a server restores what a model expects',
    commands: [script('e2e/servers/backup-choice/run.ts')],
  },
  {
    name: 'postgres-copies',
    about: 'a copy, addDatabase(), a backup and a restore of Postgres keep the data, the settings and the rights',
    commands: [script('e2e/servers/postgres-copies/run.ts')],
    needs: ['root'],
  },
  {
    name: 'round-trips',
    about: 'a backup or a copy has every row and object, also beside a migration, or its log says what it lacks',
    commands: [script('e2e/servers/round-trips/run.ts')],
    needs: ['root'],
  },
  {
    name: 'restore-speed',
    about: 'the settings with which Postgres loads a backup, and its time for 1 GB against pg_restore -j2',
    commands: [script('e2e/servers/restore-speed/cases.ts'), script('e2e/servers/restore-speed/run.ts')],
  },
  {
    name: 'gitops',
    about: 'StatefulSets and their PVCs under real Argo CD, Flux and Helm',
    commands: [script('e2e/workload/gitops/run.ts')],
    needs: ['root'],
  },
  {
    name: 'scenarios',
    about: 'every scenario with real pods',
    consistsOf: 'scenario',
    commands: [scenarioRunner('--all')],
    needs: ['root', 'cgroup v1'],
  },
  {
    name: 'images',
    about: 'the command images with real crane and a real registry, and a pod that runs with the printed facts',
    commands: [script('e2e/linter/registry/run.ts'), scenarioRunner('--only', 'stated-image')],
    needs: ['root', 'cgroup v1'],
  },
  {
    name: 'smoke',
    about: 'the smoke suite on one node of our own cluster, as an unprivileged user',
    commands: [script('e2e/servers/smoke/on-our-cluster.ts')],
    needs: ['root', 'cgroup v1'],
  },
  {
    name: 'faults',
    about: 'every fault for every server class, with real pods',
    consistsOf: 'fault',
    commands: [scenarioRunner('--servers', 'all', '--at-once', '3')],
    needs: ['root', 'cgroup v1'],
  },
  {
    name: 'old-versions',
    about: 'oracle on Kubernetes 1.28; corefile and dns with CoreDNS 1.8.0, 1.10.1 and 1.11.1',
    commands: [
      script('e2e/linter/oracle/manifests/run.ts', '--kubernetes', '1.28'),
      script('e2e/dns/corefile/run.ts', '--old-versions'),
      script('e2e/dns/delays/run.ts', '--old-versions'),
    ],
  },
  {
    name: 'old-cluster',
    about: 'the scenarios that are not slow, on Kubernetes 1.28',
    commands: [scenarioRunner('--kubernetes', '1.28')],
    needs: ['root', 'cgroup v1'],
  },
];

/** The parts that have an entry in the ledger. */
export const RECORDED_PARTS: readonly Part[] = PARTS.filter(({ consistsOf }) => consistsOf === undefined);

export const GROUPS: readonly Group[] = [
  {
    name: 'workload',
    about: 'StatefulWorkload, its names and adopt',
    parts: [
      'compat',
      'plus-next',
      'plus-next-rest',
      'plus-lines',
      'benchmarks',
      'adopt',
      'network-policies',
      'gitops',
      'scenarios',
      'old-cluster',
    ],
  },
  {
    name: 'servers',
    about: 'the server classes and their scripts',
    parts: [
      'policies',
      'compat',
      'server-scripts',
      'tools',
      'plus-lines',
      'databases',
      'operation',
      'buckets',
      'cert-manager',
      'alerts',
      'network-policies',
      'appendfsync',
      'recovery',
      'stored-data',
      'backup-choice',
      'postgres-copies',
      'round-trips',
      'restore-speed',
      'smoke',
      'faults',
    ],
  },
  { name: 'cluster-dns', about: 'Corefiles and the advice for CoreDNS', parts: ['corefile', 'dns', 'old-versions'] },
  {
    name: 'linter',
    about: 'the rules, check and diff',
    parts: [
      'linux',
      'published',
      'corpus',
      'validation',
      'pipes',
      'kustomize',
      'kustomize-apps',
      'yaml',
      'oracle',
      'history',
      'precision',
      'upgrades',
      'startup',
      'settings',
      'gitops',
      'images',
      'old-versions',
    ],
  },
  {
    name: 'package',
    about: 'the package as users install it',
    parts: [
      'workflows',
      'compat',
      'server-scripts',
      'user-start',
      'templates',
      'windows',
      'macos',
      'validation',
      'pipes',
      'tools',
      'projen-library',
      'plus-next',
      'plus-next-rest',
      'plus-lines',
      'python',
    ],
  },
  { name: 'harness', about: 'the processes and cgroups of the slow tests', parts: ['linux', 'cgroups'] },
];
