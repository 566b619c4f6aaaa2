import { parseImage } from './image';

/** Images of proxies, exporters and log shippers, which store no data and are not part of a quorum. */
export const NO_SERVER =
  /exporter|pmm-client|haproxy|proxysql|pgbouncer|pgpool|router|mongos|fluent|filebeat|promtail|telegraf|envoy/i;
/** Commands that start a proxy, router or arbiter, which stores no data. */
export const NO_SERVER_PROGRAM =
  /^(exec\s+)?([\w./-]*\/)?(mongos|garbd|mysqlrouter|haproxy|proxysql|pgbouncer|pgpool)(\s|$)/;
/** Images of tools such as clients and backup agents, whose volumes may hold only their own working files. */
export const TOOL = /backup|client|cli\b|tool|init|sidecar|agent|operator|proxy|rest\b|connect|express|\bui\b|admin/i;
/** Commands that run a tool from a server's image instead of the server itself. */
export const TOOL_PROGRAM =
  /\b(pg_dump(all)?|pg_receivewal|pg_basebackup|psql|mysqldump|mongodump|xtrabackup|crond?|sleep infinity|tail -[fF]|grpc-proxy)\b/;
/** Words in a command or a mount path which suggest that a container copies the data of a server. */
export const BACKUP_WORD = /backup|dump|restore/i;
const usualOr = (word: string) =>
  new RegExp(`(^|[^a-z])(logs?|te?mp|cache|conf(ig)?|certs?|plugins|${word})([^a-z]|$)`, 'i');
/** Paths whose names show that software of any kind can do without their contents. */
export const DISPOSABLE_PATH = usualOr('scratch');
/** Paths and settings whose names show that a server does not look for its data there. */
export const BESIDE_DATA = usualOr('backups?');
/** Databases that are recognized by their image name only, and have no `SoftwareFacts`. */
export const OTHER_DATABASES =
  /scylla|solr|couchdb|couchbase|tikv|yugabyte|weaviate|milvus|meilisearch|typesense|questdb|mssql|redpanda|victoria-?metrics/i;
/** Words in a command line that start Redis or Valkey as Sentinel, which has no data to load. */
export const SENTINEL = /^(--|(\S*\/)?(redis|valkey)-)sentinel$/;
/** Web servers: they listen within milliseconds, or exit. */
export const WEB_SERVER = /(^|\/)(nginx|httpd|caddy|lighttpd)(-slim|-unprivileged|-\d+)?(?=[:@]|$)/i;
/**
 * Servers that normally need no per-pod DNS names: web servers, whose pods are independent and interchangeable, and
 * servers whose members find each other's addresses in a shared store.
 *
 * @see sorintlab/stolon cmd/keeper/cmd/keeper.go@011f7ef (GetPGState: ListenAddress)
 * @see patroni/patroni kubernetes/patroni_k8s.yaml (PATRONI_KUBERNETES_POD_IP)
 */
export const NAMELESS = /(^|\/)(nginx|httpd|caddy|lighttpd|stolon|patroni|spilo)(-slim|-unprivileged|-\d+)?(?=[:@]|$)/i;
/** Images with a shell or a single tool, which run scripts next to a server. */
const TOOLBOX =
  /^(busybox|alpine|debian|ubuntu|centos|fedora|ubi\d*(-\w+)?|bash|(os|bitnami)-shell|minideb|pause|kubectl|curl|git|rclone|aws-cli|mc|nats-box|netshoot)$/;
/** Sidecars that reload or fetch configuration, forward traffic or telemetry, or belong to a CSI driver. */
const SIDECAR =
  /reload|sidecar|git-sync|xtrabackup|(rbac|oauth2?|sql|auth)-proxy|^(proxyv2|(linkerd2-)?proxy|jaeger-agent|vector|alloy|livenessprobe)$|opentelemetry-collector|^csi-(attacher|provisioner|resizer|snapshotter|node-driver-registrar|external-health-monitor)/;

/** Whether an image is a common helper, which keeps no data and is not what a StatefulSet is there to run. */
export function isHelperImage(image: string): boolean {
  const name = parseImage(image).repository.split('/').at(-1)!;
  return [TOOLBOX, SIDECAR, NO_SERVER].some((pattern) => pattern.test(name));
}

/** The suggested fix for giving each member its own stable DNS name. */
export const OWN_HOST =
  'put $(POD_NAME). in front of the name of the headless Service, and set POD_NAME from the field metadata.name';

/** The names of an Elasticsearch or OpenSearch setting as a key, an `-E` option and an environment variable. */
export function dotted(...keys: string[]): { readonly keys: string[]; readonly settings: string[] } {
  const inCapitals = (key: string) => `ES_SETTING_${key.replaceAll('_', '__').replaceAll('.', '_').toUpperCase()}`;
  return { keys, settings: keys.flatMap((key) => [`-E${key}`, key, inCapitals(key)]) };
}
