import { Scenario } from './scenario';
import { containerGuide, firstWorkloadGuide, readmeApp } from '../core/readme-app';
import { STORED_ADDRESSES } from '../core/stored-addresses';
import { webDeployment } from '../core/web/deployment';
import { webOrder } from '../core/web/order';
import { webUpdatePolicies } from '../core/web/update-policies';
import { elasticsearchCluster } from '../servers/elasticsearch/cluster';
import { etcdDiskLost } from '../servers/etcd/disk-lost';
import { etcdDrain } from '../servers/etcd/drain';
import { etcdGrow } from '../servers/etcd/grow';
import { etcdNextLine } from '../servers/etcd/next-line';
import { etcdProcedures } from '../servers/etcd/procedures';
import { etcdQuorum } from '../servers/etcd/quorum';
import { etcdQuorumLost } from '../servers/etcd/quorum-lost';
import { etcdStart } from '../servers/etcd/start';
import { etcdUpdateBesideEviction } from '../servers/etcd/update-beside-eviction';
import { slowApply } from '../servers/faults/slow-apply';
import { garageCluster } from '../servers/garage/cluster';
import { glusterVolume } from '../servers/glusterfs/volume';
import { kafkaNextLine } from '../servers/kafka/next-line';
import { mariaDbOlderData } from '../servers/mariadb/older-data';
import { memcachedCache } from '../servers/memcached/cache';
import { mongoDbReplicaSet } from '../servers/mongodb/replica-set';
import { mariaDbReplication } from '../servers/mysql/mariadb';
import { natsFullDisk } from '../servers/nats/full-disk';
import { natsNamespaceCopy } from '../servers/nats/namespace-copy';
import { natsNextLine } from '../servers/nats/next-line';
import { podFiles } from '../servers/nats/pod-files';
import { natsStaleNames } from '../servers/nats/stale-names';
import { natsStreams } from '../servers/nats/streams';
import { prometheusArticle } from '../servers/prometheus/article';
import { prometheusFullDisk } from '../servers/prometheus/full-disk';
import { prometheusNextLine } from '../servers/prometheus/next-line';
import { prometheusReplicas } from '../servers/prometheus/replicas';
import { prometheusUpkeep } from '../servers/prometheus/upkeep';
import { rabbitMqCluster } from '../servers/rabbitmq/cluster';
import { redisCache } from '../servers/redis/cache';
import { redisCatchingUp } from '../servers/redis/catching-up';
import { redisCluster } from '../servers/redis/cluster';
import { redisClusterNfs } from '../servers/redis/cluster-nfs';
import { redisColdEmptyMaster, redisEmptyMaster } from '../servers/redis/empty-master';
import { misplacedPaths } from '../servers/redis/misplaced-paths';
import { redisNoCopies } from '../servers/redis/no-copies';
import { redisReconnect } from '../servers/redis/reconnect';
import { redisReplication, redisPartialCopy } from '../servers/redis/replication';
import { statedImage } from '../servers/redis/stated-image';
import { redisUpkeep } from '../servers/redis/upkeep';
import { REDIS_7 } from '../servers/redis/version-7';
import { seaweedByMerges } from '../servers/seaweedfs/by-merges';
import { seaweedMoreMasters } from '../servers/seaweedfs/more-masters';
import { seaweedShards } from '../servers/seaweedfs/shards';
import { vaultCluster } from '../servers/vault/cluster';
import { zooKeeperNextLine } from '../servers/zookeeper/next-line';
import { serverAlerts } from '../topics/alerts/server-alerts';
import { defaultDeny } from '../topics/backups/default-deny';
import { FIRST_STARTS } from '../topics/backups/first-start';
import { BACKUPS } from '../topics/backups/scenarios';
import { busyMariaDb } from '../topics/clients/busy';
import { certManager } from '../topics/clients/cert-manager';
import { clientsCopied } from '../topics/clients/copied';
import { clientsMySql } from '../topics/clients/mysql';
import { clientsPostgres } from '../topics/clients/postgres';
import { ROTATIONS } from '../topics/clients/rotation';
import { azureBackups, googleBackups } from '../topics/cloud-backups';
import { COPYING } from '../topics/copying';
import { DAMAGED_VOLUMES } from '../topics/damaged-volumes';
import { firstApp } from '../topics/first-app';
import { giteaLifeCycle } from '../topics/gitea/life-cycle';
import { giteaOnMariaDb } from '../topics/gitea/on-mariadb';
import { giteaOrdinaryYear } from '../topics/gitea/ordinary-year';
import { IDLE_COST } from '../topics/idle/idle-cost';
import { managedApp } from '../topics/managed-app';
import { OVERLAPS } from '../topics/overlap/scenarios';
import { HARD_FIELD_REHEARSALS } from '../topics/rehearse/hard-field';
import { HARD_REHEARSALS } from '../topics/rehearse/hard-servers';
import { HARD_WRITER_REHEARSALS } from '../topics/rehearse/hard-writers';
import { REHEARSED_SERVERS } from '../topics/rehearse/servers';
import { imageEntryPoint, imageNginx, rehearseRights } from '../topics/rights/servers';
import { upgradedApp } from '../topics/upgraded-app';
import { UPGRADES_WITH_PVC } from '../topics/upgraded-with-pvc';

/** The scenarios that run real servers. */
export const SYSTEMS: readonly Scenario[] = [
  redisReplication,
  redisCatchingUp,
  redisPartialCopy,
  redisColdEmptyMaster,
  redisEmptyMaster,
  misplacedPaths,
  statedImage,
  redisUpkeep,
  redisReconnect,
  redisCluster,
  redisClusterNfs,
  etcdQuorum,
  etcdQuorumLost,
  etcdDiskLost,
  etcdDrain,
  etcdUpdateBesideEviction,
  etcdStart,
  etcdGrow,
  elasticsearchCluster,
  mariaDbReplication,
  mariaDbOlderData,
  mongoDbReplicaSet,
  glusterVolume,
  garageCluster,
  seaweedShards,
  seaweedByMerges,
  seaweedMoreMasters,
  vaultCluster,
  ...STORED_ADDRESSES,
  rabbitMqCluster,
  prometheusArticle,
  prometheusReplicas,
  natsStreams,
  natsStaleNames,
  natsNamespaceCopy,
  natsFullDisk,
  podFiles,
  prometheusUpkeep,
  prometheusFullDisk,
  memcachedCache,
  clientsPostgres,
  certManager,
  clientsCopied,
  clientsMySql,
  ...ROTATIONS,
  busyMariaDb,
  webOrder,
  webUpdatePolicies,
  webDeployment,
  imageNginx,
  rehearseRights,
  imageEntryPoint,
  ...OVERLAPS,
  ...COPYING,
  firstApp,
  managedApp,
  azureBackups,
  googleBackups,
  upgradedApp,
  ...UPGRADES_WITH_PVC,
  readmeApp,
  firstWorkloadGuide,
  containerGuide,
  ...REHEARSED_SERVERS,
  ...HARD_REHEARSALS,
  ...HARD_FIELD_REHEARSALS,
  ...HARD_WRITER_REHEARSALS,
  giteaLifeCycle,
  giteaOnMariaDb,
  giteaOrdinaryYear,
  etcdProcedures,
  redisCache,
  redisNoCopies,
  serverAlerts,
  ...REDIS_7,
  etcdNextLine,
  kafkaNextLine,
  natsNextLine,
  prometheusNextLine,
  zooKeeperNextLine,
  ...DAMAGED_VOLUMES,
  ...IDLE_COST,
  ...BACKUPS,
  ...FIRST_STARTS,
  slowApply,
  defaultDeny,
];
