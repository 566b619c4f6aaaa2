import { serverAlerts } from './alerts/server-alerts';
import { defaultDeny } from './backups/default-deny';
import { BACKUPS } from './backups/scenarios';
import { busyMariaDb } from './clients/busy';
import { certManager } from './clients/cert-manager';
import { clientsCopied } from './clients/copied';
import { clientsMySql } from './clients/mysql';
import { clientsPostgres } from './clients/postgres';
import { ROTATIONS } from './clients/rotation';
import { COPYING } from './copying';
import { DAMAGED_VOLUMES } from './damaged-volumes';
import { elasticsearchCluster } from './elasticsearch/cluster';
import { etcdDiskLost } from './etcd/disk-lost';
import { etcdDrain } from './etcd/drain';
import { etcdGrow } from './etcd/grow';
import { etcdQuorum } from './etcd/quorum';
import { etcdQuorumLost } from './etcd/quorum-lost';
import { etcdStart } from './etcd/start';
import { etcdUpdateBesideEviction } from './etcd/update-beside-eviction';
import { firstApp } from './first-app';
import { garageCluster } from './garage/cluster';
import { giteaLifeCycle } from './gitea/life-cycle';
import { giteaOnMariaDb } from './gitea/on-mariadb';
import { giteaOrdinaryYear } from './gitea/ordinary-year';
import { glusterVolume } from './glusterfs/volume';
import { IDLE_COST } from './idle/idle-cost';
import { managedApp } from './managed-app';
import { mariaDbOlderData } from './mariadb/older-data';
import { memcachedCache } from './memcached/cache';
import { mongoDbReplicaSet } from './mongodb/replica-set';
import { mariaDbReplication } from './mysql/mariadb';
import { NAMED } from './named/servers';
import { natsFullDisk } from './nats/full-disk';
import { natsNamespaceCopy } from './nats/namespace-copy';
import { podFiles } from './nats/pod-files';
import { natsStaleNames } from './nats/stale-names';
import { natsStreams } from './nats/streams';
import { OVERLAPS } from './overlap/scenarios';
import { prometheusArticle } from './prometheus/article';
import { prometheusFullDisk } from './prometheus/full-disk';
import { prometheusReplicas } from './prometheus/replicas';
import { prometheusUpkeep } from './prometheus/upkeep';
import { rabbitMqCluster } from './rabbitmq/cluster';
import { containerGuide, firstWorkloadGuide, readmeApp } from './readme-app';
import { redisCache } from './redis/cache';
import { redisCluster } from './redis/cluster';
import { redisClusterNfs } from './redis/cluster-nfs';
import { redisColdEmptyMaster, redisEmptyMaster } from './redis/empty-master';
import { misplacedPaths } from './redis/misplaced-paths';
import { redisNoCopies } from './redis/no-copies';
import { redisReconnect } from './redis/reconnect';
import { redisReplication, redisPartialCopy } from './redis/replication';
import { statedImage } from './redis/stated-image';
import { redisUpkeep } from './redis/upkeep';
import { REDIS_7 } from './redis/version-7';
import { HARD_FIELD_REHEARSALS } from './rehearse/hard-field';
import { HARD_REHEARSALS } from './rehearse/hard-servers';
import { HARD_WRITER_REHEARSALS } from './rehearse/hard-writers';
import { REHEARSED_SERVERS } from './rehearse/servers';
import { imageEntryPoint, imageNginx, rehearseRights } from './rights/servers';
import { Scenario } from './scenario';
import { slowApply } from './servers/slow-apply';
import { STORED_ADDRESSES } from './stored-addresses';
import { vaultCluster } from './vault/cluster';
import { webDeployment } from './web/deployment';
import { webOrder } from './web/order';
import { webUpdatePolicies } from './web/update-policies';

/** The scenarios that run real servers. */
export const SYSTEMS: readonly Scenario[] = [
  redisReplication,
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
  ...NAMED,
  redisCache,
  redisNoCopies,
  serverAlerts,
  ...REDIS_7,
  ...DAMAGED_VOLUMES,
  ...IDLE_COST,
  ...BACKUPS,
  slowApply,
  defaultDeny,
];
