import { readFileSync } from 'fs';
import { resolve } from 'path';
import { GoProgram } from './go-binary';
import { PROVED_MINORS } from '../../../src/rules/runner/target';

/** The tested CoreDNS versions: the oldest supported, those of kubeadm 1.27/1.28 and 1.29, and the current one. */
export const COREDNS_VERSIONS = ['1.8.0', '1.10.1', '1.11.1', '1.15.0'] as const;

export type CoreDnsVersion = (typeof COREDNS_VERSIONS)[number];

/** The CoreDNS versions that a run uses: the current one, or all of them with `oldVersions`. */
export function coreDnsVersions(oldVersions = false): readonly CoreDnsVersion[] {
  return oldVersions ? COREDNS_VERSIONS : COREDNS_VERSIONS.slice(-1);
}

export function coreDns(version: CoreDnsVersion): GoProgram {
  return { module: `e2e/harness/go/coredns-${version}`, package: 'github.com/coredns/coredns' };
}

export const ETCD: GoProgram = { module: 'e2e/harness/go/etcd', package: '.' };

/** The etcd patch release before that of `ETCD`. */
export const EARLIER_ETCD: GoProgram = { module: 'e2e/harness/go/etcd-earlier', package: '.', name: 'etcd' };

/** The etcd client, at the same version as `ETCD`. */
export const ETCDCTL: GoProgram = {
  module: 'e2e/harness/go/etcdctl',
  package: 'go.etcd.io/etcd/etcdctl/v3',
  name: 'etcdctl',
};

/** Restores snapshots of etcd. */
export const ETCDUTL: GoProgram = {
  module: 'e2e/harness/go/etcdutl',
  package: 'go.etcd.io/etcd/etcdutl/v3',
  name: 'etcdutl',
};

/** A program of the etcd release line after that of `ETCD`. */
export function nextEtcd(name: 'etcd' | 'etcdctl' | 'etcdutl'): GoProgram {
  const main = name === 'etcd' ? 'server' : name;
  return { module: 'e2e/harness/go/etcd-next', package: `go.etcd.io/etcd/${main}/v3`, name, optimized: false };
}

/** The MySQL metrics exporter. Version 0.18.0 stands in for 0.17.2, which the construct uses. */
export const MYSQLD_EXPORTER: GoProgram = {
  module: 'e2e/harness/go/mysqld-exporter',
  package: 'github.com/prometheus/mysqld_exporter',
};
/** The Postgres metrics exporter. Version 0.19.0 stands in for 0.20.1, which the construct uses. */
export const POSTGRES_EXPORTER: GoProgram = {
  module: 'e2e/harness/go/postgres-exporter',
  package: 'github.com/prometheus-community/postgres_exporter/cmd/postgres_exporter',
};
export const REDIS_EXPORTER: GoProgram = {
  module: 'e2e/harness/go/redis-exporter',
  package: 'github.com/oliver006/redis_exporter',
};

/** rclone in the version of the default image, with only what the scripts and the tests use. */
export const RCLONE_PROGRAM: GoProgram = { module: 'e2e/harness/go/rclone', package: '.' };

/** An emulator of Google Cloud Storage, with a service that issues tokens. */
export const FAKE_GCS_SERVER: GoProgram = {
  module: 'e2e/harness/go/fake-gcs-server',
  package: '.',
  optimized: false,
  // Leaves Envoy's API out of the client of Google Cloud Storage, which nothing here uses.
  tags: ['disable_grpc_modules'],
};

export const NATS_SERVER: GoProgram = {
  module: 'e2e/harness/go/nats-server',
  package: 'github.com/nats-io/nats-server/v2',
  name: 'nats-server',
};
/** The release line after that of `NATS_SERVER`. */
export const NEXT_NATS_SERVER: GoProgram = { ...NATS_SERVER, module: 'e2e/harness/go/nats-server-next' };
/** The NATS CLI. Its module pins the same version as `NATS_SERVER`, so the server's code is compiled only once. */
export const NATS_CLI: GoProgram = { module: 'e2e/harness/go/nats-cli', package: 'github.com/nats-io/natscli/nats' };

/** Prometheus 3.13.2 (Go module v0.313.2). The binary reports its version only if the linker sets it. */
export const PROMETHEUS: GoProgram = {
  module: 'e2e/harness/go/prometheus',
  package: 'github.com/prometheus/prometheus/cmd/prometheus',
  variables: { 'github.com/prometheus/common/version.Version': '3.13.2' },
  // The tests only use DNS discovery. The cloud providers' clients take longer to compile than all the rest.
  tags: ['remove_all_sd', 'enable_dns_sd'],
};
/** Prometheus 3.17.1, the newest release line. */
export const NEXT_PROMETHEUS: GoProgram = {
  ...PROMETHEUS,
  module: 'e2e/harness/go/prometheus-next',
  variables: { 'github.com/prometheus/common/version.Version': '3.17.1' },
};
export const CONFIG_RELOADER_VERSION = '0.93.0';

export const CONFIG_RELOADER: GoProgram = {
  module: 'e2e/harness/go/prometheus-config-reloader',
  package: 'github.com/prometheus-operator/prometheus-operator/cmd/prometheus-config-reloader',
  variables: { 'github.com/prometheus/common/version.Version': CONFIG_RELOADER_VERSION },
};
/** Our own stand-in for the configmap-reload sidecar. */
export const CONFIGMAP_RELOAD: GoProgram = { module: 'e2e/harness/go/configmap-reload', package: '.' };

/** The Kubernetes versions that the rules are tested against: the oldest supported one and the current one. */
export const KUBERNETES_VERSIONS = [`1.${PROVED_MINORS[0]}`, `1.${PROVED_MINORS[1]}`] as const;

/** Control planes between the two `KUBERNETES_VERSIONS`, used to find the version in which a behavior changed. */
export const VERSIONS_BETWEEN = ['1.31', '1.32', '1.34', '1.36', '1.37'] as const;

/** Kubernetes versions that run with nodes: by default the last one that accepts cgroup v1, or else the oldest supported one. */
export const CLUSTER_VERSIONS = ['1.34', '1.28'] as const;

export type ClusterVersion = (typeof CLUSTER_VERSIONS)[number];
export type KubernetesVersion =
  (typeof KUBERNETES_VERSIONS)[number] | (typeof VERSIONS_BETWEEN)[number] | ClusterVersion;

/** The patch release that go.mod pins for a minor version, such as 1.28.15 for 1.28. */
export function releaseOf(version: KubernetesVersion): string {
  const pinned = readFileSync(resolve(__dirname, '..', 'go', `kubernetes-${version}`, 'go.mod'), 'utf8');
  return /^(?:require |\t)k8s\.io\/kubernetes v(\S+)$/m.exec(pinned)![1];
}

/** The Kubernetes components. The node components are available only for `CLUSTER_VERSIONS`. */
export type KubernetesCommand =
  'kube-apiserver' | 'kube-controller-manager' | 'kube-scheduler' | 'kube-proxy' | 'kubelet';

export function kubernetes(command: KubernetesCommand, version: KubernetesVersion): GoProgram {
  return {
    module: `e2e/harness/go/kubernetes-${version}`,
    package: `k8s.io/kubernetes/cmd/${command}`,
    ...buildOf(version),
  };
}

export function kubectl(version: KubernetesVersion): GoProgram {
  return { module: `e2e/harness/go/kubectl-${version}`, package: '.', name: 'kubectl', ...buildOf(version) };
}

/** The programs of one version are built alike, so that they share compiled packages. No test measures their speed. */
function buildOf(version: KubernetesVersion): Pick<GoProgram, 'variables' | 'optimized'> {
  return { variables: variables(version), optimized: false };
}

/** Without these linker variables, the programs report v0.0.0-master and reject version-dependent settings. */
function variables(version: KubernetesVersion): Record<string, string> {
  const gitVersion = `v${releaseOf(version)}`;
  const [major, minor] = version.split('.');
  return {
    'k8s.io/component-base/version.gitVersion': gitVersion,
    'k8s.io/component-base/version.gitMajor': major,
    'k8s.io/component-base/version.gitMinor': minor,
    'k8s.io/client-go/pkg/version.gitVersion': gitVersion,
  };
}

/** kubectl's YAML parser as a standalone program. */
export const KUBECTL_YAML: GoProgram = { module: 'e2e/harness/go/kubectl-yaml', package: '.' };

/**
 * Argo CD's application-controller and repo-server in one program. 2.14 is the last release that tracks resources by
 * label by default.
 */
export function argoCd(version: '2.14' | '3.2'): GoProgram {
  return { module: `e2e/harness/go/argo-cd-${version}`, package: '.', optimized: false };
}

/** The part of Flux that applies and prunes. */
export const KUSTOMIZE_CONTROLLER: GoProgram = {
  module: 'e2e/harness/go/kustomize-controller',
  package: 'github.com/fluxcd/kustomize-controller',
  optimized: false,
  // Leaves Envoy's API out of the client of Google Cloud Storage, which nothing here uses.
  tags: ['disable_grpc_modules'],
};

export const CERT_MANAGER: GoProgram = { module: 'e2e/harness/go/cert-manager', package: '.', optimized: false };

/** Other manifest linters, which ours is compared with. */
export const KUBE_SCORE: GoProgram = {
  module: 'e2e/harness/go/kube-score',
  package: 'github.com/zegl/kube-score/cmd/kube-score',
};
export const KUBECONFORM: GoProgram = {
  module: 'e2e/harness/go/kubeconform',
  package: 'github.com/yannh/kubeconform/cmd/kubeconform',
};

/** The NetworkPolicy controller of kube-router 2.1.0. */
export const KUBE_ROUTER: GoProgram = { module: 'e2e/harness/go/kube-router', package: '.', optimized: false };
