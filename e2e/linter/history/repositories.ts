/** A public repository, and which of its changes are compared. */
export interface Repository {
  /** As GitHub spells it. */
  readonly name: string;
  /** The newest commit that counts, so that every run sees the same changes. */
  readonly head: string;
}

/** The name of a repository's clone. It includes the owner, because many repositories are called `homelab`. */
export function cloneNameOf({ name }: Repository): string {
  return name.replace('/', '+');
}

/** A repository of manifests. Its latest commits that touch a StatefulSet are compared, each with its parent. */
export interface ManifestRepository extends Repository {
  /** Git pathspecs for the files that hold StatefulSets. */
  readonly files: readonly string[];
  /** Finds the folder of the application in the path of such a file. Each application of a commit is one change. */
  readonly application: RegExp;
  readonly count: number;
}

/** A repository of Helm charts. The latest releases of some charts are rendered with their default values, each compared with the one before. */
export interface ChartRepository extends Repository {
  readonly charts: readonly string[];
  readonly countPerChart: number;
}

const NAMED_AFTER_KIND = ':(icase)*statefulset*.y*ml';

export const MANIFEST_REPOSITORIES: readonly ManifestRepository[] = [
  {
    name: 'claytono/infra',
    head: '3487c899d879caae4d29ae015ea315d8789e5deb',
    files: [NAMED_AFTER_KIND],
    application: /^kubernetes\/[^/]+/,
    count: 60,
  },
  {
    name: 'thaum-xyz/ankhmorpork',
    head: '71d407fbb89730ffe9b9aef0b968c18e983351df',
    files: [NAMED_AFTER_KIND],
    application: /^(k8s\/)?(apps|base)\/[^/]+/,
    count: 60,
  },
  {
    name: 'sourcegraph/deploy-sourcegraph',
    head: '7cc55bb216f3a9b6a40eaaeb8cc6ff147c7c831a',
    files: ['base/*.StatefulSet.yaml'],
    application: /^base\/[^/]+/,
    count: 40,
  },
  {
    name: 'Yolean/kubernetes-kafka',
    head: '78dfebc9f39aec1b852b3d2463fb0de0860dadae',
    files: ['kafka/50kafka.yml', 'zookeeper/50pzoo.yml', 'zookeeper/51zoo.yml'],
    application: /^[^/]+/,
    count: 30,
  },
];

export const CHART_REPOSITORY: ChartRepository = {
  name: 'CloudPirates-io/helm-charts',
  head: '983ec96e1b6a94e22169f1757d50d0658071c5f9',
  charts: ['postgres', 'redis', 'valkey', 'mariadb', 'mongodb', 'rabbitmq'],
  countPerChart: 10,
};
