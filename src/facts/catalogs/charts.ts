// Helm charts that hold data. Many publishers use the same chart names, so charts are recognized by name alone.

/**
 * For each server, the words that identify it in a chart name such as `postgresql-ha` or `redis-cluster`.
 *
 * @see bitnami/charts@5165628 and CloudPirates-io/helm-charts@983ec96: the charts with a PVC or a claim template
 * @see operators.ts, whose servers have charts that render these resources
 */
const SERVERS: Readonly<Record<string, RegExp>> = {
  Postgres: /postgres(ql)?|timescaledb|cnpg|pg-db/,
  MySQL: /mysql|pxc-db/,
  MariaDB: /mariadb/,
  MongoDB: /mongo(db)?|psmdb-db/,
  Redis: /redis|keydb|dragonfly/,
  Valkey: /valkey/,
  Cassandra: /cassandra|k8ssandra|scylla(db)?/,
  ClickHouse: /clickhouse/,
  CockroachDB: /cockroachdb/,
  YugabyteDB: /yugabyte/,
  Elasticsearch: /elasticsearch/,
  OpenSearch: /opensearch/,
  Solr: /solr/,
  Neo4j: /neo4j|janusgraph/,
  InfluxDB: /influxdb\d?/,
  Qdrant: /qdrant/,
  Kafka: /kafka|redpanda/,
  RabbitMQ: /rabbitmq/,
  NATS: /nats/,
  ZooKeeper: /zookeeper/,
  etcd: /etcd/,
  Consul: /consul/,
  Vault: /vault|openbao/,
  MinIO: /minio|rustfs|seaweedfs/,
  Loki: /loki/,
  VictoriaMetrics: /victoria-?metrics/,
};

/** Applications whose Bitnami or CloudPirates charts have a PVC or bundle a database. */
const APPLICATIONS = new Set(
  (
    'airflow appsmith concourse discourse dremio drupal ejbca ghost gitea grafana-mimir grafana-tempo harbor jenkins keycloak ' +
    'mastodon matomo mlflow moodle nessie odoo parse prometheus redmine sonarqube wordpress'
  ).split(' '),
);

/** Charts for a server's companion tools, such as `prometheus-redis-exporter` and `kafka-ui`. */
const BESIDE_A_SERVER =
  /(^|-)(operator|crds?|exporter|ui|dashboards?|console|admin|express|commander|insight|proxy|router|backups?|connect|connector|agent|alert|auth|secrets?|webhook|injector|csi|provider|plugin|client|curator|rest|registry|manager|controller|canary|config|sync|lag|gateway|adapter|init|unseal|autounseal)(-|$)/;

const BY_WORD = Object.entries(SERVERS).map(
  ([title, { source }]) => [title, new RegExp(`(^|-)(${source})(-|$)`)] as const,
);

/**
 * The software that stores data in a chart, such as `Postgres`; undefined if the chart is not known to store any.
 *
 * @param repository the URL or name of the chart's repository, which identifies generic names such as `cluster`
 */
export function dataOfChart(chart: string, repository = ''): string | undefined {
  if (chart === 'cluster' && /cloudnative-pg|cnpg/.test(repository)) return 'Postgres';
  if (chart === 'tenant' && /min\.?io/.test(repository)) return 'MinIO';
  if (APPLICATIONS.has(chart)) return chart;
  return serverOfChart(chart);
}

/** The server that a chart or a subchart is named after. */
export function serverOfChart(chart: string): string | undefined {
  return BESIDE_A_SERVER.test(chart) ? undefined : BY_WORD.find(([, word]) => word.test(chart))?.[0];
}

/**
 * Whether a value such as `postgresql.enabled` installs this server, whatever the chart is.
 *
 * @see bitnami/charts@5165628: the conditions of the dependencies in each Chart.yaml
 */
export function isBundledByAnyChart(server: string): boolean {
  return ['Postgres', 'MySQL', 'MariaDB', 'MongoDB'].includes(server);
}
