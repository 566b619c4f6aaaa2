// Custom resources whose operator or controller stores data, and deletes that data along with the resource.
import type { Sourced } from '../fact';

export interface Operator extends Sourced {
  /** The operator's name in messages. */
  readonly title: string;
  /** The operator's current and former API groups. */
  readonly groups: readonly string[];
  /** The kinds that stand for a server, a database or a topic. */
  readonly kinds: readonly string[];
}

const CATALOG = 'datreeio/CRDs-catalog@7b1e26e';
const OPERATOR_HUB = 'operator-framework/community-operators';
const EXAMPLES = 'published manifests of its users';

function operator(title: string, groups: string, kinds: string, source = CATALOG): Operator {
  return { title, groups: groups.split(' '), kinds: kinds.split(' '), source };
}

export const OPERATORS: readonly Operator[] = [
  operator('CloudNativePG', 'postgresql.cnpg.io', 'Cluster'),
  operator("EDB's Postgres operator", 'postgresql.k8s.enterprisedb.io', 'Cluster', OPERATOR_HUB),
  operator("Zalando's Postgres operator", 'acid.zalan.do', 'postgresql'),
  operator("Crunchy's Postgres operator", 'postgres-operator.crunchydata.com', 'PostgresCluster CrunchyBridgeCluster'),
  operator('StackGres', 'stackgres.io', 'SGCluster SGShardedCluster', EXAMPLES),
  operator('Kubegres', 'kubegres.reactive-tech.io', 'Kubegres', EXAMPLES),
  operator(
    "Percona's Postgres operator",
    'pg.percona.com pgv2.percona.com',
    'PerconaPGCluster PostgresCluster',
    `${CATALOG}; ${EXAMPLES}`,
  ),
  operator("Percona's MySQL operator", 'pxc.percona.com ps.percona.com', 'PerconaXtraDBCluster PerconaServerMySQL'),
  operator("Percona's MongoDB operator", 'psmdb.percona.com', 'PerconaServerMongoDB'),
  operator('Percona Everest', 'dbaas.percona.com', 'DatabaseCluster'),
  operator('the MariaDB operator', 'k8s.mariadb.com mariadb.mmontes.io', 'MariaDB Database', `${CATALOG}; ${EXAMPLES}`),
  operator("Oracle's MySQL operator", 'mysql.oracle.com', 'InnoDBCluster'),
  operator("Bitpoke's MySQL operator", 'mysql.presslabs.org', 'MysqlCluster MysqlDatabase'),
  operator('MOCO', 'moco.cybozu.com', 'MySQLCluster', EXAMPLES),
  operator('the Vitess operator', 'planetscale.com', 'VitessCluster', EXAMPLES),
  operator('the Couchbase operator', 'couchbase.com', 'CouchbaseCluster', EXAMPLES),
  operator('the ArangoDB operator', 'database.arangodb.com', 'ArangoDeployment', EXAMPLES),
  operator('the Solr operator', 'solr.apache.org', 'SolrCloud', EXAMPLES),
  operator("Pravega's ZooKeeper operator", 'zookeeper.pravega.io', 'ZookeeperCluster', EXAMPLES),
  operator("Stackable's ZooKeeper operator", 'zookeeper.stackable.tech', 'ZookeeperCluster', EXAMPLES),
  operator('the etcd operator', 'etcd.database.coreos.com', 'EtcdCluster', OPERATOR_HUB),
  operator("Cozystack's etcd operator", 'etcd-operator.cozystack.io', 'EtcdCluster', EXAMPLES),
  operator('the YugabyteDB operator', 'yugabyte.com', 'YBCluster', OPERATOR_HUB),
  operator('the Infinispan operator', 'infinispan.org', 'Infinispan', OPERATOR_HUB),
  operator('the Druid operator', 'druid.apache.org', 'Druid'),
  operator('the DB Operator', 'kinda.rocks', 'Database'),
  operator('the TiDB operator', 'pingcap.com', 'TidbCluster'),
  operator('the CockroachDB operator', 'crdb.cockroachlabs.com', 'CrdbCluster', EXAMPLES),
  operator('the MongoDB operator', 'mongodbcommunity.mongodb.com', 'MongoDBCommunity'),
  operator(
    "MongoDB's enterprise operator",
    'mongodb.com',
    'MongoDB MongoDBOpsManager MongoDbReplicaSet MongoDbShardedCluster MongoDbStandalone',
    OPERATOR_HUB,
  ),
  operator(
    'the Atlas operator',
    'atlas.mongodb.com atlas.generated.mongodb.com',
    'AtlasDeployment Cluster FlexCluster',
  ),
  operator("Opstree's Redis operator", 'redis.redis.opstreelabs.in', 'Redis RedisCluster RedisReplication'),
  operator("Spotahome's Redis operator", 'databases.spotahome.com', 'RedisFailover'),
  operator(
    'the Redis Enterprise operator',
    'app.redislabs.com',
    'RedisEnterpriseCluster RedisEnterpriseDatabase RedisEnterpriseActiveActiveDatabase',
  ),
  operator('the Valkey operator', 'valkey.io', 'ValkeyCluster'),
  operator('the Dragonfly operator', 'dragonflydb.io', 'Dragonfly'),
  operator('K8ssandra', 'k8ssandra.io cassandra.datastax.com', 'K8ssandraCluster CassandraDatacenter', EXAMPLES),
  operator('the Scylla operator', 'scylla.scylladb.com', 'ScyllaCluster'),
  operator("Altinity's ClickHouse operator", 'clickhouse.altinity.com', 'ClickHouseInstallation'),
  operator("Altinity's ClickHouse operator", 'clickhouse-keeper.altinity.com', 'ClickHouseKeeperInstallation'),
  operator('the ClickHouse operator', 'clickhouse.com', 'ClickHouseCluster KeeperCluster'),
  operator('Elastic Cloud on Kubernetes', 'elasticsearch.k8s.elastic.co', 'Elasticsearch'),
  operator('the OpenSearch operator', 'opensearch.opster.io opensearch.org', 'OpenSearchCluster', EXAMPLES),
  operator('Strimzi', 'kafka.strimzi.io', 'Kafka KafkaNodePool KafkaTopic'),
  operator('Confluent for Kubernetes', 'platform.confluent.io', 'Kafka KRaftController Zookeeper KafkaTopic'),
  operator('the Redpanda operator', 'cluster.redpanda.com', 'Redpanda Topic'),
  operator('the RabbitMQ operator', 'rabbitmq.com', 'RabbitmqCluster Queue Vhost'),
  operator('the EMQX operator', 'apps.emqx.io', 'EMQX EmqxBroker EmqxEnterprise'),
  operator('the Pulsar resources operator', 'resource.streamnative.io', 'PulsarTopic'),
  operator('the Restate operator', 'restate.dev', 'RestateCluster'),
  operator('the NATS controller', 'jetstream.nats.io', 'Stream KeyValue ObjectStore'),
  operator('the MinIO operator', 'minio.min.io', 'Tenant'),
  operator('the SeaweedFS operator', 'seaweed.seaweedfs.com', 'Seaweed'),
  operator('Rook', 'ceph.rook.io', 'CephCluster CephBlockPool CephFilesystem CephObjectStore'),
  operator('AIStore', 'ais.nvidia.com', 'AIStore'),
  operator('Longhorn', 'longhorn.io', 'Volume'),
  operator('the provisioner of the bucket', 'objectbucket.io', 'ObjectBucketClaim'),
  operator('Bank-Vaults', 'vault.banzaicloud.com', 'Vault'),
  operator(
    'the VictoriaMetrics operator',
    'operator.victoriametrics.com',
    'VMSingle VMCluster VLogs VLSingle VLCluster VTSingle VTCluster',
  ),
  operator(
    'KubeDB',
    'kubedb.com',
    'Postgres MySQL MariaDB MongoDB MSSQLServer Kafka Cassandra Neo4j ZooKeeper Redis Elasticsearch PerconaXtraDB',
    `kubedb/apimachinery apis/kubedb/v1; ${EXAMPLES}`,
  ),
  operator('KubeBlocks', 'apps.kubeblocks.io', 'Cluster', EXAMPLES),
  operator(
    "Aiven's operator",
    'aiven.io',
    'PostgreSQL MySQL Redis Kafka KafkaTopic Cassandra Clickhouse ClickhouseDatabase OpenSearch Database',
  ),
  operator(
    'AppCat',
    'vshn.appcat.vshn.io',
    'VSHNPostgreSQL VSHNMariaDB VSHNRedis VSHNMinio VSHNKeycloak VSHNNextcloud',
  ),
  operator(
    'AppCat',
    'exoscale.appcat.vshn.io',
    'ExoscalePostgreSQL ExoscaleMySQL ExoscaleRedis ExoscaleKafka ExoscaleOpenSearch',
  ),
  operator("AWS's controller", 'rds.services.k8s.aws', 'DBInstance DBCluster'),
  operator("AWS's controller", 'elasticache.services.k8s.aws', 'CacheCluster ReplicationGroup'),
  operator("AWS's controller", 'memorydb.services.k8s.aws kafka.services.k8s.aws dsql.services.k8s.aws', 'Cluster'),
  operator("AWS's controller", 'dynamodb.services.k8s.aws', 'Table GlobalTable'),
  operator("AWS's controller", 'mq.services.k8s.aws kinesis.services.k8s.aws', 'Broker Stream'),
  operator("AWS's controller", 'opensearchservice.services.k8s.aws', 'Domain'),
  operator(
    'Crossplane',
    'rds.aws.upbound.io rds.aws.m.upbound.io elasticache.aws.upbound.io elasticache.aws.m.upbound.io',
    'Instance Cluster ReplicationGroup ServerlessCache',
  ),
  operator('Crossplane', 'sql.gcp.upbound.io', 'DatabaseInstance Database', EXAMPLES),
  operator('Config Connector', 'bigtable.cnrm.cloud.google.com', 'BigtableInstance BigtableTable'),
  operator('Config Connector', 'bigquery.cnrm.cloud.google.com', 'BigQueryDataset BigQueryTable'),
  operator('Config Connector', 'firestore.cnrm.cloud.google.com', 'FirestoreDatabase'),
  operator('Config Connector', 'filestore.cnrm.cloud.google.com', 'FilestoreInstance'),
  operator('Config Connector', 'managedkafka.cnrm.cloud.google.com', 'ManagedKafkaCluster ManagedKafkaTopic'),
  operator('Config Connector', 'sql.cnrm.cloud.google.com', 'SQLInstance SQLDatabase'),
  operator('Config Connector', 'alloydb.cnrm.cloud.google.com', 'AlloyDBCluster'),
  operator('Config Connector', 'spanner.cnrm.cloud.google.com', 'SpannerInstance SpannerDatabase'),
  operator('Config Connector', 'redis.cnrm.cloud.google.com', 'RedisInstance RedisCluster'),
  operator(
    "Azure's operator",
    'dbforpostgresql.azure.com dbformysql.azure.com',
    'FlexibleServer FlexibleServersDatabase',
  ),
  operator("Azure's operator", 'dbformariadb.azure.com sql.azure.com', 'Server Database ServersDatabase'),
  operator(
    "Azure's operator",
    'documentdb.azure.com',
    'DatabaseAccount SqlDatabase SqlDatabaseContainer MongodbDatabase MongodbDatabaseCollection',
  ),
  operator("Azure's operator", 'cache.azure.com', 'Redis RedisEnterprise RedisEnterpriseDatabase'),
  operator("Azure's operator", 'kusto.azure.com', 'Cluster Database'),
];

const BY_GROUP = new Map(OPERATORS.flatMap((each) => each.groups.map((group) => [group, each] as const)));

/** The operator that keeps data for a custom resource; undefined if none is known to. */
export function operatorOf(group: string, kind: string): Operator | undefined {
  const found = BY_GROUP.get(group);
  return found?.kinds.some((each) => each.toLowerCase() === kind.toLowerCase()) ? found : undefined;
}
