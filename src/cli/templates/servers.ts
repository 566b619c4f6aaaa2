// Written from what the example of each server renders. Do not edit: run ts-node -P scripts/tsconfig.json scripts/build/app-templates.ts
import type { TemplateServer } from './server';

/** Every name of `Software` in its order, and then the other servers that have a class. */
export const SERVERS: readonly TemplateServer[] = [
  {
    id: 'zookeeper',
    title: 'ZooKeeper',
    about: 'ZooKeeper 3.9, as a cluster of three pods',
    className: 'ZooKeeper',
    version: '3.9.5',
    claims: '[{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"10Gi"}},"volumeMode":"Filesystem"}]',
    gibibytes: 10,
    needsPassword: true,
    identities: `StatefulSet prod/zookeeper
  headless Service  zookeeper.prod.svc.cluster.local (not-ready addresses published)
  selector          app.kubernetes.io/name=zookeeper, cdk8s-stateful.dev/set=zookeeper
  policy            Parallel, RollingUpdate
  budget            maxUnavailable 1 of 3: a drain may take 1, a majority is 2 (IfHealthyBudget)
  start             0 1 2, all at once
  update            2, then 1, then 0, each when the one before is ready
  scale down        2 1 0, all surplus ones at once
  #  pod          fqdn                                          claims
  0  zookeeper-0  zookeeper-0.zookeeper.prod.svc.cluster.local  data-zookeeper-0
  1  zookeeper-1  zookeeper-1.zookeeper.prod.svc.cluster.local  data-zookeeper-1
  2  zookeeper-2  zookeeper-2.zookeeper.prod.svc.cluster.local  data-zookeeper-2
`,
  },
  {
    id: 'kafka',
    title: 'Kafka',
    about: 'Kafka 4.3 without ZooKeeper (KRaft)',
    className: 'Kafka',
    version: '4.3.1',
    claims: '[{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"20Gi"}},"volumeMode":"Filesystem"}]',
    gibibytes: 20,
    needsPassword: true,
    identities: `StatefulSet prod/kafka
  headless Service  kafka.prod.svc.cluster.local (not-ready addresses published)
  selector          app.kubernetes.io/name=kafka, cdk8s-stateful.dev/set=kafka
  policy            Parallel, RollingUpdate
  budget            maxUnavailable 1 of 3: a drain may take 1, a majority is 2 (IfHealthyBudget)
  start             0 1 2, all at once
  update            2, then 1, then 0, each when the one before is ready
  scale down        2 1 0, all surplus ones at once
  #  pod      fqdn                                  claims
  0  kafka-0  kafka-0.kafka.prod.svc.cluster.local  data-kafka-0
  1  kafka-1  kafka-1.kafka.prod.svc.cluster.local  data-kafka-1
  2  kafka-2  kafka-2.kafka.prod.svc.cluster.local  data-kafka-2
`,
  },
  {
    id: 'mysql',
    title: 'MySQL',
    about: 'MySQL 8.4, as one pod with a database for your application',
    className: 'MySql',
    version: '8.4.11',
    claims: '[{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"20Gi"}},"volumeMode":"Filesystem"}]',
    replicas: 1,
    hasDatabase: true,
    gibibytes: 20,
    needsPassword: true,
    identities: `StatefulSet prod/mysql
  headless Service  mysql.prod.svc.cluster.local (not-ready addresses published)
  selector          app.kubernetes.io/name=mysql, cdk8s-stateful.dev/set=mysql
  policy            Parallel, RollingUpdate
  budget            maxUnavailable 1 of 1: a drain may take 1 (IfHealthyBudget)
  start             0
  update            0
  scale down        0
  #  pod      fqdn                                  claims
  0  mysql-0  mysql-0.mysql.prod.svc.cluster.local  data-mysql-0
`,
  },
  {
    id: 'redis',
    title: 'Redis',
    about: 'Redis 8, as one pod that keeps its data on a volume',
    className: 'Redis',
    version: '8.8.2',
    claims: '[{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"10Gi"}},"volumeMode":"Filesystem"}]',
    replicas: 1,
    gibibytes: 10,
    needsPassword: true,
    identities: `StatefulSet prod/redis
  headless Service  redis.prod.svc.cluster.local (not-ready addresses published)
  selector          app.kubernetes.io/name=redis, cdk8s-stateful.dev/set=redis
  policy            Parallel, RollingUpdate
  budget            maxUnavailable 1 of 1: a drain may take 1 (IfHealthyBudget)
  start             0
  update            0
  scale down        0
  #  pod      fqdn                                  claims
  0  redis-0  redis-0.redis.prod.svc.cluster.local  data-redis-0
`,
  },
  {
    id: 'etcd',
    title: 'etcd',
    about: 'etcd 3.6, as a cluster of three pods',
    className: 'Etcd',
    version: '3.6.16',
    claims: '[{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"20Gi"}},"volumeMode":"Filesystem"}]',
    gibibytes: 20,
    needsPassword: true,
    identities: `StatefulSet prod/etcd
  headless Service  etcd.prod.svc.cluster.local (not-ready addresses published)
  selector          app.kubernetes.io/name=etcd, cdk8s-stateful.dev/set=etcd
  policy            Parallel, RollingUpdate
  budget            maxUnavailable 1 of 3: a drain may take 1, a majority is 2 (IfHealthyBudget)
  start             0 1 2, all at once
  update            2, then 1, then 0, each when the one before is ready
  scale down        2 1 0, all surplus ones at once
  #  pod     fqdn                                claims
  0  etcd-0  etcd-0.etcd.prod.svc.cluster.local  data-etcd-0
  1  etcd-1  etcd-1.etcd.prod.svc.cluster.local  data-etcd-1
  2  etcd-2  etcd-2.etcd.prod.svc.cluster.local  data-etcd-2
`,
  },
  {
    id: 'postgres',
    title: 'Postgres',
    about: 'Postgres 17, as one pod with a database for your application',
    className: 'Postgres',
    version: '17.11-trixie',
    claims: '[{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"20Gi"}},"volumeMode":"Filesystem"}]',
    replicas: 1,
    hasDatabase: true,
    gibibytes: 20,
    needsPassword: true,
    identities: `StatefulSet prod/postgres
  headless Service  postgres.prod.svc.cluster.local (not-ready addresses published)
  selector          app.kubernetes.io/name=postgres, cdk8s-stateful.dev/set=postgres
  policy            Parallel, RollingUpdate
  budget            maxUnavailable 1 of 1: a drain may take 1 (IfHealthyBudget)
  start             0
  update            0
  scale down        0
  #  pod         fqdn                                        claims
  0  postgres-0  postgres-0.postgres.prod.svc.cluster.local  data-postgres-0
`,
  },
  {
    id: 'nats',
    title: 'NATS',
    about: 'NATS 2.14 with JetStream, as a cluster of three pods',
    className: 'Nats',
    version: '2.14.5',
    claims: '[{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"10Gi"}},"volumeMode":"Filesystem"}]',
    gibibytes: 10,
    needsPassword: true,
    identities: `StatefulSet prod/nats
  headless Service  nats.prod.svc.cluster.local (not-ready addresses published)
  selector          app.kubernetes.io/name=nats, cdk8s-stateful.dev/set=nats
  policy            Parallel, RollingUpdate
  budget            maxUnavailable 1 of 3: a drain may take 1, a majority is 2 (IfHealthyBudget)
  start             0 1 2, all at once
  update            2, then 1, then 0, each when the one before is ready
  scale down        2 1 0, all surplus ones at once
  #  pod     fqdn                                claims
  0  nats-0  nats-0.nats.prod.svc.cluster.local  data-nats-0
  1  nats-1  nats-1.nats.prod.svc.cluster.local  data-nats-1
  2  nats-2  nats-2.nats.prod.svc.cluster.local  data-nats-2
`,
  },
  {
    id: 'prometheus',
    title: 'Prometheus',
    about: 'Prometheus 3, whose replicas each scrape all targets',
    className: 'Prometheus',
    version: '3.13.2',
    claims: '[{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"20Gi"}},"volumeMode":"Filesystem"}]',
    gibibytes: 20,
    needsPassword: false,
    identities: `StatefulSet prod/prometheus
  headless Service  prometheus.prod.svc.cluster.local
  selector          app.kubernetes.io/name=prometheus, cdk8s-stateful.dev/set=prometheus
  policy            Parallel, RollingUpdate
  budget            maxUnavailable 1 of 3: a drain may take 1 (AlwaysAllow)
  start             0 1 2, all at once
  update            2, then 1, then 0, each when the one before is ready
  scale down        2 1 0, all surplus ones at once
  #  pod           fqdn                                            claims
  0  prometheus-0  prometheus-0.prometheus.prod.svc.cluster.local  data-prometheus-0
  1  prometheus-1  prometheus-1.prometheus.prod.svc.cluster.local  data-prometheus-1
  2  prometheus-2  prometheus-2.prometheus.prod.svc.cluster.local  data-prometheus-2
`,
  },
  {
    id: 'memcached',
    title: 'Memcached',
    about: 'Memcached 1.6, as independent pods that store nothing on disk',
    className: 'Memcached',
    version: '1.6.45',
    claims: '[]',
    needsPassword: false,
    identities: `StatefulSet prod/memcached
  headless Service  memcached.prod.svc.cluster.local
  selector          app.kubernetes.io/name=memcached, cdk8s-stateful.dev/set=memcached
  policy            Parallel, RollingUpdate
  budget            maxUnavailable 1 of 3: a drain may take 1 (AlwaysAllow)
  start             0 1 2, all at once
  update            2, then 1, then 0, each when the one before is ready
  scale down        2 1 0, all surplus ones at once
  #  pod          fqdn                                          claims
  0  memcached-0  memcached-0.memcached.prod.svc.cluster.local  -
  1  memcached-1  memcached-1.memcached.prod.svc.cluster.local  -
  2  memcached-2  memcached-2.memcached.prod.svc.cluster.local  -
`,
  },
  {
    id: 'mariadb',
    title: 'MariaDB',
    about: 'MariaDB 11.8, as one pod with a database for your application',
    className: 'MariaDb',
    version: '11.8.8',
    claims: '[{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"20Gi"}},"volumeMode":"Filesystem"}]',
    hasDatabase: true,
    gibibytes: 20,
    needsPassword: true,
    identities: `StatefulSet prod/mariadb
  headless Service  mariadb.prod.svc.cluster.local (not-ready addresses published)
  selector          app.kubernetes.io/name=mariadb, cdk8s-stateful.dev/set=mariadb
  policy            Parallel, RollingUpdate
  budget            maxUnavailable 1 of 1: a drain may take 1 (IfHealthyBudget)
  start             0
  update            0
  scale down        0
  #  pod        fqdn                                      claims
  0  mariadb-0  mariadb-0.mariadb.prod.svc.cluster.local  data-mariadb-0
`,
  },
];
