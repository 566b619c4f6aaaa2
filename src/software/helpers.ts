/** Proxies, monitors and log shippers of servers: they keep no data and do not vote. */
export const NO_SERVER =
  /exporter|pmm-client|haproxy|proxysql|pgbouncer|pgpool|router|mongos|fluent|filebeat|promtail|telegraf|envoy/i;
/** The same as the programs that a container starts. */
export const NO_SERVER_PROGRAM =
  /^(exec\s+)?([\w./-]*\/)?(mongos|garbd|mysqlrouter|haproxy|proxysql|pgbouncer|pgpool)(\s|$)/;
/** Images that may hold what they need for themselves only. */
export const TOOL = /backup|client|cli\b|tool|init|sidecar|agent|operator|proxy|rest\b|connect|express|\bui\b|admin/i;
/** Programs that the image of a server has beside it. */
export const TOOL_PROGRAM =
  /\b(pg_dump(all)?|pg_receivewal|pg_basebackup|psql|mysqldump|mongodump|xtrabackup|crond?|sleep infinity|tail -[fF]|grpc-proxy)\b/;
/** Databases of which no more is known than what their images are called. */
export const OTHER_DATABASES = /scylla|solr|couchdb|couchbase|tikv|yugabyte|weaviate|milvus|victoria-?metrics/i;
/** Web servers: they listen within milliseconds, or exit. */
export const WEB_SERVER = /(^|\/)(nginx|httpd|caddy|lighttpd)(-slim|-unprivileged|-\d+)?(?=[:@]|$)/i;
/**
 * Servers whose pods nobody calls by their names, unless something shows it: web servers, each of which answers alike and knows no other,
 * and those that write their own addresses into a store, where the others look them up.
 *
 * @see sorintlab/stolon cmd/keeper/cmd/keeper.go@011f7ef (GetPGState: ListenAddress)
 * @see patroni/patroni kubernetes/patroni_k8s.yaml (PATRONI_KUBERNETES_POD_IP)
 */
export const NAMELESS = /(^|\/)(nginx|httpd|caddy|lighttpd|stolon|patroni|spilo)(-slim|-unprivileged|-\d+)?(?=[:@]|$)/i;
/** How a member gets an address of its own that outlives its pod. */
export const OWN_HOST =
  'put $(POD_NAME). in front of the name of the headless Service, and set POD_NAME from the field metadata.name';

/** Settings of Elasticsearch and OpenSearch, which their images also read from variables. */
export function dotted(...keys: string[]): { readonly keys: string[]; readonly settings: string[] } {
  const inCapitals = (key: string) => `ES_SETTING_${key.replaceAll('_', '__').replaceAll('.', '_').toUpperCase()}`;
  return { keys, settings: keys.flatMap((key) => [`-E${key}`, key, inCapitals(key)]) };
}
