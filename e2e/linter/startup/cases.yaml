# Mistakes by rule, each with the keys that its fix replaces (see cases.ts). `ALL_CASES=1 npm test` checks the findings of all of them;
# `npm run test:all -- startup` runs those that have `shows` with the real server.

env-reference-defined:
  Vault with an env value that refers to a variable defined later in the list:
    broken: { image: 'hashicorp/vault:1.18', port: 8200, env: { ADDRESS: $(POD_NAME).db, POD_NAME: { fieldRef: { fieldPath: metadata.name } } } }
    fix: { env: { POD_NAME: { fieldRef: { fieldPath: metadata.name } }, ADDRESS: $(POD_NAME).db } }
    says: 'which is defined below it'
  Vault with an env value that refers to $(HOSTNAME), which is not defined in env:
    broken: { image: 'hashicorp/vault:1.18', port: 8200, env: { ADDRESS: $(HOSTNAME).db } }
    fix: { env: { POD_NAME: { fieldRef: { fieldPath: metadata.name } }, ADDRESS: $(POD_NAME).db } }
    says: 'which is not defined in env'
  etcd with an argument that refers to $(HOSTNAME), which is not defined in env:
    broken: { image: 'quay.io/coreos/etcd:v3.6.5', port: 2379, command: [etcd, --name=$(HOSTNAME)] }
    fix: { env: { HOSTNAME: { fieldRef: { fieldPath: metadata.name } } } }
    says: 'an argument refers to $(HOSTNAME)'

memory-unit-plausible:
  Redis with a memory request of 512m (millibytes) instead of 512Mi:
    broken: { image: 'redis:7.0', port: 6379, resources: { requests: { memory: 512m } } }
    fix: { resources: { requests: { memory: 512Mi } } }
    says: 'means 0.512 bytes'
  Redis with a memory limit of 512 (bytes) instead of 512Mi:
    broken: { image: 'redis:7.0', port: 6379, limit: '512' }
    fix: { limit: 512Mi }
    says: 'means 512 bytes'

memory-fits-limit:
  a Java server whose JVM heap takes up the whole memory limit:
    broken: { image: 'eclipse-temurin:17', port: 8080, limit: 192Mi, env: { JAVA_TOOL_OPTIONS: -Xms192m -Xmx192m -XX:+AlwaysPreTouch } }
    fix: { env: { JAVA_TOOL_OPTIONS: -Xms96m -Xmx96m -XX:+AlwaysPreTouch } }
    says: '-Xmx192m takes up the memory limit 192Mi'
    shows: 'OOMKilled'
  Redis with --maxmemory above the memory limit:
    broken: { image: 'redis:7.0', port: 6379, limit: 64Mi, args: [--maxmemory, 128mb, --maxmemory-policy, allkeys-lru] }
    fix: { args: [--maxmemory, 32mb, --maxmemory-policy, allkeys-lru] }
    says: '--maxmemory 128mb is above'
    shows: 'OOMKilled'
    client: 'for i in {1..40}; do printf %4000000s x | redis-cli -e -x set k$i; done'
  Memcached with a cache size (-m) above the memory limit:
    broken: { image: 'memcached:1.6', port: 11211, limit: 64Mi, args: [-m, '128'] }
    fix: { args: [-m, '32'] }
    says: '-m 128 is above'
    shows: 'OOMKilled'
    client: 'exec 3<>/dev/tcp/127.0.0.1/11211; for i in {1..400}; do printf ''set k%s 0 0 400000\r\n%400000s\r\n'' $i x >&3; read -r <&3; done'
  Postgres with shared_buffers above the memory limit:
    broken: { image: 'postgres:15', port: 5432, limit: 128Mi, args: [-c, shared_buffers=16GB] }
    fix: { args: [-c, shared_buffers=64MB] }
    says: '--shared_buffers 16GB is above'
    shows: 'OOMKilled'
  MySQL with innodb_buffer_pool_size in my.cnf above the memory limit:
    broken: { image: 'mysql:8.4', port: 3306, limit: 640Mi, files: { /etc/my.cnf: "[mysqld]\ninnodb_buffer_pool_size = 12G" } }
    fix: { files: { /etc/my.cnf: "[mysqld]\ninnodb_buffer_pool_size = 320M" } }
    says: 'innodb_buffer_pool_size 12G'
    shows: 'OOMKilled'
  MongoDB with a WiredTiger cache size above the memory limit:
    broken: { image: 'mongo:8.0', port: 27017, limit: 1Gi, args: [--wiredTigerCacheSizeGB, '2'] }
    fix: { args: [--wiredTigerCacheSizeGB, '0.5'] }
    says: '--wiredTigerCacheSizeGB 2'
  RabbitMQ with an absolute memory high watermark above the memory limit:
    broken: { image: 'rabbitmq:3.10', port: 5672, limit: 1Gi, files: { /etc/rabbitmq/rabbitmq.conf: vm_memory_high_watermark.absolute = 2GB } }
    fix: { files: { /etc/rabbitmq/rabbitmq.conf: vm_memory_high_watermark.absolute = 512MB } }
    says: 'absolute 2GB'
  NATS with a JetStream max_mem above the memory limit:
    broken: { image: 'nats:2.9', port: 4222, limit: 1Gi, args: [-c, /conf/nats.conf], files: { /conf/nats.conf: 'jetstream { max_mem: 2G }' } }
    fix: { files: { /conf/nats.conf: 'jetstream { max_mem: 512M }' } }
    says: 'max_mem 2G'
  Cassandra with MAX_HEAP_SIZE above the memory limit:
    broken: { image: 'cassandra:4.1', port: 9042, limit: 2Gi, env: { MAX_HEAP_SIZE: 4G } }
    fix: { env: { MAX_HEAP_SIZE: 1G } }
    says: 'MAX_HEAP_SIZE 4G'
  Elasticsearch with a JVM options file that sets a heap size above the memory limit:
    broken: { image: 'elasticsearch:8.15.0', port: 9200, limit: 2Gi, files: { /usr/share/elasticsearch/config/jvm.options.d/heap.options: -Xmx4g } }
    fix: { files: { /usr/share/elasticsearch/config/jvm.options.d/heap.options: -Xmx1g } }
    says: '-Xmx4g'
  Kafka with a memory limit below its default heap size:
    broken: { image: 'apache/kafka:4.1.0', port: 9092, limit: 512Mi }
    fix: { env: { KAFKA_HEAP_OPTS: -Xmx256m } }
    says: 'the default heap of 1G'
  Neo4j whose heap and page cache together exceed the memory limit:
    broken: { image: 'neo4j:5.26', port: 7687, limit: 3Gi, env: { NEO4J_server_memory_heap_max__size: 2G, NEO4J_server_memory_pagecache_size: 2G } }
    fix: { limit: 8Gi }
    says: '2G plus NEO4J_server_memory_pagecache_size 2G'
  CockroachDB whose start script sets --cache above the memory limit:
    broken: { image: 'cockroachdb/cockroach:v24.1.0', port: 26257, limit: 2Gi, command: [bash, -ecx, exec /cockroach/cockroach start --cache 4GiB] }
    fix: { command: [bash, -ecx, exec /cockroach/cockroach start --cache 25%] }
    says: '--cache 4GiB'
  Redis with maxmemory above the memory limit in a configuration file that an init container copies:
    broken:
      image: 'redis:7.0'
      port: 6379
      limit: 64Mi
      args: [/copy/redis.conf]
      emptyDirs: [/copy]
      init: cp /conf/redis.conf /copy
      files: { /conf/redis.conf: "protected-mode no\nmaxmemory-policy allkeys-lru\nmaxmemory 128mb" }
    fix: { files: { /conf/redis.conf: "protected-mode no\nmaxmemory-policy allkeys-lru\nmaxmemory 32mb" } }
    says: 'maxmemory 128mb is above'
    shows: 'OOMKilled'
    client: 'for i in {1..40}; do printf %4000000s x | redis-cli -e -x set k$i; done'
  Valkey with --maxmemory in VALKEY_EXTRA_FLAGS above the memory limit:
    broken: { image: 'valkey/valkey:8.0', port: 6379, limit: 256Mi, env: { VALKEY_EXTRA_FLAGS: --maxmemory 1gb } }
    fix: { limit: 2Gi }
    says: '--maxmemory 1gb is above'
  Bitnami's Redis with maxmemory in a mounted redis.conf above the memory limit:
    broken: { image: 'bitnami/redis:7.2', port: 6379, limit: 256Mi, files: { /opt/bitnami/redis/mounted-etc/redis.conf: maxmemory 1gb } }
    fix: { env: { REDIS_EXTRA_FLAGS: --maxmemory 128mb } }
    says: 'maxmemory 1gb is above'
  Bitnami's MariaDB with an InnoDB buffer pool size in MARIADB_EXTRA_FLAGS above the memory limit:
    broken: { image: 'bitnami/mariadb:11.4', port: 3306, limit: 1Gi, env: { MARIADB_EXTRA_FLAGS: --innodb-buffer-pool-size=2G } }
    fix: { limit: 4Gi }
    says: '--innodb-buffer-pool-size 2G'
  Bitnami's Postgres with shared_buffers in a conf.d file above the memory limit:
    broken: { image: 'bitnami/postgresql:16', port: 5432, limit: 1Gi, files: { /bitnami/postgresql/conf/conf.d/a.conf: shared_buffers = 2GB } }
    fix: { limit: 4Gi }
    says: 'shared_buffers 2GB'
  Bitnami's Memcached with MEMCACHED_CACHE_SIZE above the memory limit:
    broken: { image: 'bitnami/memcached:1.6', port: 11211, limit: 128Mi, env: { MEMCACHED_CACHE_SIZE: '1024' } }
    fix: { limit: 2Gi }
    says: 'MEMCACHED_CACHE_SIZE 1024'
  Percona's MySQL with --innodb-buffer-pool-size above the memory limit:
    broken: { image: 'percona/percona-server:8.0', port: 3306, limit: 1Gi, args: [--innodb-buffer-pool-size=2G] }
    fix: { limit: 4Gi }
    says: '--innodb-buffer-pool-size 2G'
  CockroachDB whose cache and SQL memory are fractions that add up to more than the memory limit:
    broken: { image: 'cockroachdb/cockroach:v24.1.0', port: 26257, limit: 2Gi, args: [start, --cache=60%, --max-sql-memory=.5] }
    fix: { args: [start, --cache=25%, --max-sql-memory=.25] }
    says: '--cache 60% plus --max-sql-memory .5'
  RabbitMQ with total_memory_available_override_value far above the memory limit:
    broken: { image: 'rabbitmq:3.10', port: 5672, limit: 1Gi, files: { /etc/rabbitmq/rabbitmq.conf: total_memory_available_override_value = 4GB } }
    fix: { limit: 4Gi }
    says: '40 % of total_memory_available_override_value 4GB'

written-path-writable:
  Postgres with its Unix socket on a read-only root filesystem:
    broken: { image: 'postgres:15', port: 5432, readOnlyRoot: true, emptyDirs: [/tmp] }
    fix: { emptyDirs: [/run/postgresql] }
    says: 'its socket to /var/run/postgresql'
    shows: 'lock file.*Read-only file system'
  MySQL with its Unix socket on a read-only root filesystem:
    broken: { image: 'mysql:8.4', port: 3306, readOnlyRoot: true, emptyDirs: [/tmp] }
    fix: { emptyDirs: [/tmp, /var/run/mysqld] }
    says: '/var/run/mysqld/mysqld.sock'
    shows: 'Could not create unix socket lock file'
  MySQL with its temporary files on a read-only root filesystem:
    broken: { image: 'mysql:8.4', port: 3306, readOnlyRoot: true, emptyDirs: [/var/run/mysqld] }
    fix: { emptyDirs: [/tmp, /var/run/mysqld] }
    says: 'temporary files to /tmp'
    shows: 'Unable to create temporary file'
  MongoDB with its Unix socket on a read-only root filesystem:
    broken: { image: 'mongo:8.0', port: 27017, readOnlyRoot: true }
    fix: { emptyDirs: [/tmp] }
    says: 'its socket to /tmp'
    shows: 'Read-only file system'
  Redis Sentinel that has to rewrite its configuration file on a read-only ConfigMap volume:
    broken:
      image: 'redis:7.0'
      port: 26379
      command: [redis-server, /conf/s.conf, --sentinel]
      files: { /conf/s.conf: sentinel monitor main 127.0.0.1 6379 1 }
    fix: { command: [redis-server, /data/s.conf, --sentinel], emptyDirs: [/data], init: cp /conf/s.conf /data }
    says: 'the state of Sentinel'
    shows: 'is not writable'
  Redis Cluster that has to write nodes.conf on a read-only ConfigMap volume:
    broken:
      image: 'redis:7.0'
      port: 6379
      args: [--cluster-enabled, 'yes', --cluster-config-file, /conf/nodes.conf]
      files: { /conf/nodes.conf: '' }
    fix: { args: [--cluster-enabled, 'yes', --cluster-config-file, /data/nodes.conf] }
    says: 'the state of the cluster'
    shows: 'Can.t open /conf/nodes.conf'
  Redis with its Unix socket on a read-only root filesystem:
    broken: { image: 'redis:7.0', port: 6379, readOnlyRoot: true, args: [--unixsocket, /tmp/redis.sock] }
    fix: { emptyDirs: [/tmp] }
    says: 'its socket'
    shows: 'Read-only file system'
  Redis with its log file on a read-only root filesystem:
    broken: { image: 'redis:7.0', port: 6379, readOnlyRoot: true, args: [--logfile, /var/log/redis.log] }
    fix: { emptyDirs: [/var/log] }
    says: 'its log'
    shows: 'Read-only file system'
  NATS with its PID file on a read-only root filesystem:
    broken: { image: 'nats:2.9', port: 4222, readOnlyRoot: true, args: [--pid, /var/run/nats.pid] }
    fix: { emptyDirs: [/run] }
    says: 'its process id'
    shows: 'Read-only file system'
  a Redis pod whose init container appends to a file on a read-only ConfigMap volume:
    broken: { image: 'redis:7.0', port: 6379, files: { /conf/a.conf: '' }, emptyDirs: [/copy], init: echo port 6379 >> /conf/a.conf }
    fix: { init: cp /conf/a.conf /copy && echo port 6379 >> /copy/a.conf }
    says: 'echo changes /conf/a.conf'
    shows: 'Read-only file system'
  a Redis pod whose init container runs chmod on a read-only Secret volume:
    broken: { image: 'redis:7.0', port: 6379, secret: { mountPath: /keys }, emptyDirs: [/copy], init: chmod 400 /keys/key }
    fix: { init: cp /keys/key /copy && chmod 400 /copy/key }
    says: 'on the Secret volume "keys"'
    shows: 'Read-only file system'
  a Redis pod whose init container creates a directory on a read-only root filesystem:
    broken: { image: 'redis:7.0', port: 6379, readOnlyRoot: true, init: mkdir -p /tmp/copy }
    fix: { emptyDirs: [/tmp] }
    says: 'mkdir changes /tmp/copy'
    shows: 'Read-only file system'
  nginx with its cache directory on a read-only root filesystem:
    broken: { image: 'nginx:1.22', port: 80, readOnlyRoot: true, emptyDirs: [/var/run] }
    fix: { emptyDirs: [/var/run, /var/cache/nginx] }
    says: '/var/cache/nginx'
  MariaDB with its Unix socket on a read-only root filesystem:
    broken: { image: 'mariadb:11.4', port: 3306, readOnlyRoot: true, emptyDirs: [/tmp] }
    fix: { args: [--socket=/tmp/mysqld.sock] }
    says: 'its socket'
  Cassandra whose entrypoint edits cassandra.yaml on a read-only ConfigMap volume:
    broken: { image: 'cassandra:4.1', port: 9042, files: { /etc/cassandra/cassandra.yaml: 'num_tokens: 16' } }
    fix: { command: [cassandra, -f] }
    says: 'the entry point of Cassandra'
  ZooKeeper that has to generate zoo.cfg on a read-only root filesystem:
    broken: { image: 'zookeeper:3.9', port: 2181, readOnlyRoot: true }
    fix: { files: { /conf/zoo.cfg: dataDir=/data } }
    says: '/conf/zoo.cfg'
  Confluent's Kafka that has to write to /etc/kafka on a read-only root filesystem:
    broken: { image: 'confluentinc/cp-kafka:7.7.0', port: 9092, readOnlyRoot: true }
    fix: { emptyDirs: [/etc/kafka] }
    says: '/etc/kafka'
  OpenSearch that has to create its keystore on a read-only root filesystem:
    broken: { image: 'opensearchproject/opensearch:2.17.0', port: 9200, claim: /usr/share/opensearch/data, readOnlyRoot: true, emptyDirs: [/tmp] }
    fix: { emptyDirs: [/tmp, /usr/share/opensearch/config] }
    says: 'its keystore'
  Consul whose entrypoint changes the owner of /consul/config on a read-only Secret volume:
    broken: { image: 'hashicorp/consul:1.20', port: 8500, secret: { mountPath: /consul/config } }
    fix: { env: { CONSUL_DISABLE_PERM_MGMT: 'true' } }
    says: 'changes the owner of /consul/config'
  MongoDB with its log file on a read-only root filesystem:
    broken: { image: 'mongo:8.0', port: 27017, readOnlyRoot: true, emptyDirs: [/tmp], args: [--logpath, /var/log/mongod.log] }
    fix: { emptyDirs: [/tmp, /var/log] }
    says: 'its log to /var/log/mongod.log'
    shows: 'Failed to open /var/log/mongod.log'
  MySQL with its error log on a read-only root filesystem:
    broken: { image: 'mysql:8.4', port: 3306, readOnlyRoot: true, emptyDirs: [/tmp, /var/run/mysqld], args: [--log-error=/var/log/mysql/error.log] }
    fix: { args: [] }
    says: 'its log to /var/log/mysql/error.log'
    shows: 'Read-only file system'
  MySQL with its PID file on a read-only root filesystem:
    broken: { image: 'mysql:8.4', port: 3306, readOnlyRoot: true, emptyDirs: [/tmp, /var/run/mysqld], args: [--pid-file=/var/log/mysql.pid] }
    fix: { args: [--pid-file=/tmp/mysql.pid] }
    says: 'its process id'
    shows: 'Read-only file system'
  Redis whose start script appends to a read-only ConfigMap file that it names through a shell variable:
    broken:
      image: 'redis:7.0'
      port: 6379
      command: [sh, /scripts/start.sh]
      files: { /scripts/start.sh: "set -e\nCONF=/conf/a.conf\necho appendonly yes>>$CONF\nexec redis-server $CONF", /conf/a.conf: '' }
    fix: { files: { /scripts/start.sh: "set -e\nCONF=/data/a.conf\necho port 6379 >>$CONF\nexec redis-server $CONF" } }
    says: 'echo changes /conf/a.conf'
    shows: 'Read-only file system'
  MongoDB whose entrypoint changes the owner of a read-only ConfigMap file in /data/configdb:
    broken: { image: 'mongo:8.0', port: 27017, files: { /data/configdb/mongod.conf: '' } }
    fix: { files: { /conf/mongod.conf: '' } }
    says: 'changes the owner of /data/configdb/mongod.conf'
  Postgres whose entrypoint changes the owner of a read-only ConfigMap file in its data directory:
    broken: { image: 'postgres:16', port: 5432, emptyDirs: [/var/lib/postgresql/data], files: { /var/lib/postgresql/data/pg_hba.conf: '' } }
    fix: { files: { /conf/pg_hba.conf: '' } }
    says: 'changes the owner of /var/lib/postgresql/data/pg_hba.conf'
  MySQL whose entrypoint changes the owner of a read-only ConfigMap file in its data directory:
    broken: { image: 'mysql:8.4', port: 3306, files: { /var/lib/mysql/my.cnf: '' } }
    fix: { files: { /etc/my.cnf: '' } }
    says: 'changes the owner of /var/lib/mysql/my.cnf'
  Redis whose entrypoint changes the owner of a read-only ConfigMap file in its data directory:
    broken: { image: 'redis:7.0', port: 6379, files: { /data/redis.conf: '' } }
    fix: { pod: { securityContext: { runAsUser: 999 } } }
    says: 'changes the owner of /data/redis.conf'
  ClickHouse that has to write the file for CLICKHOUSE_USER on a read-only Secret volume:
    broken: { image: 'clickhouse/clickhouse-server:24.8', port: 8123, env: { CLICKHOUSE_USER: shop }, secret: { mountPath: /etc/clickhouse-server/users.d } }
    fix: { secret: { mountPath: /etc/clickhouse-server/users.d/a.xml, subPath: key } }
    says: 'users.d/default-user.xml'
  Elasticsearch with its JVM log on a read-only root filesystem:
    broken: { image: 'elasticsearch:8.15.0', port: 9200, claim: /usr/share/elasticsearch/data, readOnlyRoot: true, emptyDirs: [/tmp, /usr/share/elasticsearch/config] }
    fix: { emptyDirs: [/tmp, /usr/share/elasticsearch/config, /usr/share/elasticsearch/logs] }
    says: 'the log of its JVM'
  Bitnami's ZooKeeper that has to write its configuration on a read-only root filesystem:
    broken: { image: 'bitnami/zookeeper:3.9', port: 2181, claim: /bitnami/zookeeper, readOnlyRoot: true }
    fix: { emptyDirs: [/opt/bitnami/zookeeper/conf] }
    says: 'writes to /opt/bitnami/zookeeper/conf'

key-file-mode:
  Postgres with a TLS key that has the default Secret mode 0644, which is too permissive:
    broken:
      image: 'postgres:15'
      port: 5432
      args: [-c, ssl=on, -c, ssl_cert_file=/tls/tls.crt, -c, ssl_key_file=/tls/tls.key]
      secret: { mountPath: /tls }
    fix: { secret: { mountPath: /tls, defaultMode: 0o440 }, pod: { securityContext: { fsGroup: 999 } } }
    says: 'mode 0644'
    shows: 'has group or world access'
  Postgres that cannot read a TLS key with mode 0600 in a pod without fsGroup:
    broken:
      image: 'postgres:15'
      port: 5432
      args: [-c, ssl=on, -c, ssl_cert_file=/tls/tls.crt, -c, ssl_key_file=/tls/tls.key]
      secret: { mountPath: /tls, defaultMode: 0o600 }
    fix: { secret: { mountPath: /tls, defaultMode: 0o440 }, pod: { securityContext: { fsGroup: 999 } } }
    says: 'cannot read it'
    shows: 'Permission denied'
  MongoDB with a key file that has the default Secret mode 0644, which is too permissive:
    broken: { image: 'mongo:8.0', port: 27017, args: [--replSet, db, --keyFile, /keys/key], secret: { mountPath: /keys } }
    fix: { args: [--replSet, db, --keyFile, /copy/key], emptyDirs: [/copy], init: install -o 999 -m 400 /keys/key /copy/key }
    says: 'mode 0644'
    shows: 'too open'
  MongoDB with a key file that fsGroup makes readable by the group, which is too permissive:
    broken:
      image: 'mongo:8.0'
      port: 27017
      args: [--replSet, db, --keyFile, /keys/key]
      secret: { mountPath: /keys, defaultMode: 0o400 }
      pod: { securityContext: { fsGroup: 999 } }
    fix: { args: [--replSet, db, --keyFile, /copy/key], emptyDirs: [/copy], init: install -o 999 -m 400 /keys/key /copy/key }
    says: 'mode 0440, since fsGroup'
    shows: 'too open'
  RabbitMQ with an Erlang cookie that has the default Secret mode 0644, which is too permissive:
    broken:
      image: 'rabbitmq:3.10'
      port: 5672
      secret: { mountPath: /var/lib/rabbitmq/.erlang.cookie, subPath: key }
      pod: { securityContext: { runAsUser: 999 } }
    fix: { secret: { mountPath: /keys }, emptyDirs: [/var/lib/rabbitmq], init: install -m 400 /keys/key /var/lib/rabbitmq/.erlang.cookie }
    says: 'mode 0644'
    shows: 'accessible by owner only'
  CockroachDB with certificates whose defaultMode is decimal 400 instead of octal 0400:
    broken:
      image: 'cockroachdb/cockroach:v24.1.0'
      port: 26257
      args: [start, --certs-dir=/certs]
      secret: { mountPath: /certs, defaultMode: 400 }
    fix: { secret: { mountPath: /certs, defaultMode: 0o400 } }
    says: 'mode 0620'
  Redis with a TLS key that only root can read:
    broken:
      image: 'redis:7.0'
      port: 6379
      args: [--port, '0', --tls-port, '6379', --tls-cert-file, /tls/tls.crt, --tls-key-file, /tls/tls.key, --tls-ca-cert-file, /tls/tls.crt]
      secret: { mountPath: /tls, defaultMode: 0o400 }
    fix: { pod: { securityContext: { fsGroup: 999 } } }
    says: 'cannot read it'
    shows: 'Permission denied'
  Bitnami's Postgres with a TLS key that has the default Secret mode 0644, which is too permissive:
    broken:
      image: 'bitnami/postgresql:16'
      port: 5432
      env: { POSTGRESQL_ENABLE_TLS: 'yes', POSTGRESQL_TLS_KEY_FILE: /tls/tls.key }
      secret: { mountPath: /tls }
    fix: { secret: { mountPath: /tls, defaultMode: 0o440 }, pod: { securityContext: { fsGroup: 1001 } } }
    says: 'mode 0644'

listen-address-reachable:
  MongoDB that listens only on loopback because its command skips the entrypoint:
    broken: { image: 'mongo:8.0', port: 27017, command: [mongod] }
    fix: { command: [mongod, --bind_ip_all] }
    says: 'command skips the entry point'
    shows: 'answers on loopback only'
  MongoDB whose configuration file sets bindIp to 127.0.0.1:
    broken: { image: 'mongo:8.0', port: 27017, args: [--config, /conf/mongod.conf], files: { /conf/mongod.conf: "net:\n  bindIp: 127.0.0.1" } }
    fix: { files: { /conf/mongod.conf: "net:\n  bindIp: 0.0.0.0" } }
    says: 'net.bindIp is "127.0.0.1"'
    shows: 'answers on loopback only'
  Redis whose configuration file binds only to loopback addresses:
    broken: { image: 'redis:7.0', port: 6379, args: [/conf/redis.conf], files: { /conf/redis.conf: bind 127.0.0.1 -::1 } }
    fix: { files: { /conf/redis.conf: bind 0.0.0.0 -::1 } }
    says: 'bind is'
    shows: 'answers on loopback only'
  Postgres with listen_addresses set to 127.0.0.1:
    broken: { image: 'postgres:15', port: 5432, args: [-c, listen_addresses=127.0.0.1] }
    fix: { args: [-c, listen_addresses=0.0.0.0] }
    says: 'listen_addresses is'
    shows: 'answers on loopback only'
  Postgres that listens only on loopback because its configuration file does not set listen_addresses:
    broken: { image: 'postgres:15', port: 5432, args: [-c, config_file=/conf/pg.conf], files: { /conf/pg.conf: max_connections = 50 } }
    fix: { files: { /conf/pg.conf: "listen_addresses = '*'" } }
    says: 'no address is set'
    shows: 'answers on loopback only'
  MySQL with --bind-address set to 127.0.0.1:
    broken: { image: 'mysql:8.4', port: 3306, args: [--bind-address=127.0.0.1] }
    fix: { args: [--bind-address=0.0.0.0] }
    says: '--bind-address is'
    shows: 'answers on loopback only'
  etcd that listens only on loopback because --listen-client-urls is not set:
    broken: { image: 'quay.io/coreos/etcd:v3.6.5', port: 2379, command: [etcd] }
    fix: { args: ['--listen-client-urls=http://0.0.0.0:2379', '--advertise-client-urls=http://192.0.2.1:2379'] }
    says: 'no address is set'
    shows: 'answers on loopback only'
  NATS with --addr set to 127.0.0.1:
    broken: { image: 'nats:2.9', port: 4222, args: [--addr, 127.0.0.1] }
    fix: { args: [--addr, 0.0.0.0] }
    says: '--addr is'
    shows: 'answers on loopback only'
  Memcached with its listen address (-l) set to 127.0.0.1:
    broken: { image: 'memcached:1.6', port: 11211, args: [-l, 127.0.0.1] }
    fix: { args: [-l, 0.0.0.0] }
    says: '-l is'
    shows: 'answers on loopback only'
  Prometheus with --web.listen-address set to 127.0.0.1:
    broken: { image: 'prom/prometheus:v2.42.0', port: 9090, args: [--config.file=/dev/null, '--web.listen-address=127.0.0.1:9090'] }
    fix: { args: [--config.file=/dev/null, '--web.listen-address=0.0.0.0:9090'] }
    says: '--web.listen-address is'
    shows: 'answers on loopback only'
  nginx whose configuration file listens only on 127.0.0.1:
    broken: { image: 'nginx:1.22', port: 80, files: { /etc/nginx/nginx.conf: 'events {} http { server { listen 127.0.0.1:80; } }' } }
    fix: { files: { /etc/nginx/nginx.conf: 'events {} http { server { listen 0.0.0.0:80; } }' } }
    says: 'listen is'
    shows: 'answers on loopback only'
  RabbitMQ with its AMQP listener on 127.0.0.1:
    broken: { image: 'rabbitmq:3.10', port: 5672, files: { /etc/rabbitmq/rabbitmq.conf: 'listeners.tcp.default = 127.0.0.1:5672' } }
    fix: { files: { /etc/rabbitmq/rabbitmq.conf: 'listeners.tcp.default = 0.0.0.0:5672' } }
    says: 'listeners.tcp.default is'
    shows: 'answers on loopback only'
  Valkey whose start script sets --bind to 127.0.0.1:
    broken: { image: 'valkey/valkey:8.0', port: 6379, command: [sh, -c, 'ulimit -n 4096; exec valkey-server --bind 127.0.0.1'] }
    fix: { command: [sh, -c, 'ulimit -n 4096; exec valkey-server --bind 0.0.0.0'] }
    says: '--bind is'
  Kafka with its client listener on 127.0.0.1 in KAFKA_LISTENERS:
    broken: { image: 'apache/kafka:4.1.0', port: 9092, env: { KAFKA_LISTENERS: 'PLAINTEXT://127.0.0.1:9092,CONTROLLER://:9093' } }
    fix: { env: { KAFKA_LISTENERS: 'PLAINTEXT://0.0.0.0:9092,CONTROLLER://:9093' } }
    says: 'KAFKA_LISTENERS is'
  Vault with its listener on 127.0.0.1 in VAULT_LOCAL_CONFIG:
    broken:
      image: 'hashicorp/vault:1.18'
      port: 8200
      args: [server]
      env: { VAULT_LOCAL_CONFIG: '{"listener": [{"tcp": {"address": "127.0.0.1:8200"}}]}' }
    fix: { env: { VAULT_LOCAL_CONFIG: '{"listener": [{"tcp": {"address": "0.0.0.0:8200"}}]}' } }
    says: 'listener.tcp.address is'
  Consul that listens only on loopback because -client is not set:
    broken: { image: 'hashicorp/consul:1.20', port: 8500, args: [agent, -server] }
    fix: { args: [agent, -server, -client=0.0.0.0] }
    says: 'no address is set'
  Cassandra that listens only on loopback because its command skips the entrypoint:
    broken: { image: 'cassandra:4.1', port: 9042, command: [cassandra, -f] }
    fix: { command: [docker-entrypoint.sh, cassandra, -f] }
    says: 'command skips'
  Elasticsearch that listens only on loopback because a mounted elasticsearch.yml does not set network.host:
    broken: { image: 'elasticsearch:8.15.0', port: 9200, files: { /usr/share/elasticsearch/config/elasticsearch.yml: 'cluster.name: shop' } }
    fix: { env: { network.host: 0.0.0.0 } }
    says: 'a mount hides'
  ClickHouse with a mounted file that replaces the listen_host of the image with 127.0.0.1:
    broken:
      image: 'clickhouse/clickhouse-server:24.8'
      port: 8123
      files: { /etc/clickhouse-server/config.d/docker_related_config.xml: <clickhouse><listen_host>127.0.0.1</listen_host></clickhouse> }
    fix: { files: { /etc/clickhouse-server/config.d/docker_related_config.xml: <clickhouse><listen_host>0.0.0.0</listen_host></clickhouse> } }
    says: 'listen_host is'
  MongoDB that listens only on loopback because a start script from a ConfigMap skips the entrypoint:
    broken: { image: 'mongo:8.0', port: 27017, command: [sh, /scripts/start.sh], files: { /scripts/start.sh: exec mongod } }
    fix: { files: { /scripts/start.sh: exec mongod --bind_ip_all } }
    says: 'command skips the entry point'
    shows: 'answers on loopback only'
  NATS with its monitoring port on 127.0.0.1:
    broken: { image: 'nats:2.9', port: 8222, args: [-m, '8222', -a, 127.0.0.1] }
    fix: { args: [-m, '8222'] }
    says: '-a is'
    shows: 'answers on loopback only'
  Redis Sentinel whose start script sets --bind to 127.0.0.1:
    broken: { image: 'redis:7.0', port: 26379, command: [sh, -c, 'touch /data/s.conf; exec redis-server /data/s.conf --sentinel --bind 127.0.0.1'] }
    fix: { command: [sh, -c, 'touch /data/s.conf; exec redis-server /data/s.conf --sentinel --bind 0.0.0.0'] }
    says: 'port 26379'
    shows: 'answers on loopback only'
  Vault in dev mode that listens only on loopback because its command skips the entrypoint:
    broken: { image: 'hashicorp/vault:1.18', port: 8200, command: [vault, server, -dev] }
    fix: { args: ['-dev-listen-address=0.0.0.0:8200'] }
    says: 'command skips'
  Cassandra that listens only on loopback because its command skips the entrypoint that reads CASSANDRA_RPC_ADDRESS:
    broken: { image: 'cassandra:4.1', port: 9042, command: [cassandra, -f], env: { CASSANDRA_RPC_ADDRESS: 0.0.0.0 } }
    fix: { command: [docker-entrypoint.sh, cassandra, -f] }
    says: 'command skips'
  Kafka with an --override option that puts its listener on localhost:
    broken: { image: 'apache/kafka:4.1.0', port: 9092, command: [kafka-server-start.sh, --override, 'listeners=PLAINTEXT://localhost:9092'] }
    fix: { command: [kafka-server-start.sh, --override, 'listeners=PLAINTEXT://:9092'] }
    says: '--listeners is'
  Elasticsearch with its HTTP address (http.host) set to 127.0.0.1:
    broken: { image: 'elasticsearch:8.15.0', port: 9200, env: { http.host: 127.0.0.1 } }
    fix: { env: { network.host: 127.0.0.1, http.host: 0.0.0.0 } }
    says: 'http.host is'
  Neo4j with its default listen address set to localhost:
    broken: { image: 'neo4j:5.26', port: 7474, env: { NEO4J_server_default__listen__address: localhost } }
    fix: { env: { NEO4J_server_default__listen__address: localhost, NEO4J_server_http_listen__address: '0.0.0.0:7474' } }
    says: 'port 7474'
  MinIO with its console port on 127.0.0.1:
    broken: { image: 'minio/minio', port: 9001, args: [server, /data, --console-address, '127.0.0.1:9001'] }
    fix: { args: [server, /data, --console-address, ':9001'] }
    says: '--console-address is'
  RabbitMQ with its management port on 127.0.0.1:
    broken: { image: 'rabbitmq:3.10', port: 15672, files: { /etc/rabbitmq/rabbitmq.conf: management.tcp.ip = 127.0.0.1 } }
    fix: { files: { /etc/rabbitmq/rabbitmq.conf: management.tcp.ip = 0.0.0.0 } }
    says: 'management.tcp.ip is'
  CockroachDB with --sql-addr set to localhost:
    broken: { image: 'cockroachdb/cockroach:v24.1.0', port: 26257, args: [start, '--listen-addr=:26357', '--sql-addr=localhost:26257'] }
    fix: { args: [start, '--listen-addr=:26357', '--sql-addr=:26257'] }
    says: '--sql-addr is'

probe-scheme-matches:
  etcd with a plain HTTP probe on an HTTPS client URL:
    broken:
      image: 'quay.io/coreos/etcd:v3.6.5'
      port: 2379
      command: [etcd, --cert-file=/tls/tls.crt, --key-file=/tls/tls.key]
      args: ['--listen-client-urls=https://0.0.0.0:2379', '--advertise-client-urls=https://192.0.2.1:2379']
      secret: { mountPath: /tls }
      http: { path: /readyz }
    fix: { http: { path: /readyz, scheme: HTTPS } }
    says: '--listen-client-urls'
    shows: 'answers only with TLS'
  Prometheus with a plain HTTP probe although its web configuration file enables TLS:
    broken:
      image: 'prom/prometheus:v2.42.0'
      port: 9090
      args: [--config.file=/dev/null, --web.config.file=/conf/web.yml]
      files: { /conf/web.yml: 'tls_server_config: { cert_file: /tls/tls.crt, key_file: /tls/tls.key }' }
      secret: { mountPath: /tls }
      http: { path: /-/ready }
    fix: { http: { path: /-/ready, scheme: HTTPS } }
    says: 'tls_server_config.cert_file'
    shows: 'answers only with TLS'
  NATS with a plain HTTP probe on its HTTPS monitoring port:
    broken:
      image: 'nats:2.9'
      port: 8222
      args: [--https_port, '8222', --tls, --tlscert, /tls/tls.crt, --tlskey, /tls/tls.key]
      secret: { mountPath: /tls }
      http: { path: /healthz }
    fix: { http: { path: /healthz, scheme: HTTPS } }
    says: 'its HTTPS port'
    shows: 'answers only with TLS'
  nginx with a plain HTTP probe on a port that listens with ssl:
    broken:
      image: 'nginx:1.22'
      port: 443
      files: { /etc/nginx/nginx.conf: 'events {} http { server { listen 443 ssl; ssl_certificate /tls/tls.crt; ssl_certificate_key /tls/tls.key; return 200; } }' }
      secret: { mountPath: /tls }
      http: { path: / }
    fix: { http: { path: /, scheme: HTTPS } }
    says: 'listen'
    shows: 'answers only with TLS'
  RabbitMQ with a plain HTTP probe on its HTTPS management port:
    broken:
      image: 'rabbitmq:3.10'
      port: 15671
      env: { RABBITMQ_ENABLED_PLUGINS: rabbitmq_management }
      files: { /etc/rabbitmq/rabbitmq.conf: "management.ssl.port = 15671\nmanagement.ssl.certfile = /tls/tls.crt\nmanagement.ssl.keyfile = /tls/tls.key" }
      secret: { mountPath: /tls }
      http: { path: / }
    fix: { http: { path: /, scheme: HTTPS } }
    says: 'its HTTPS port'
    shows: 'answers only with TLS'
  Vault with a plain HTTP probe on a listener that has a TLS certificate:
    broken:
      image: 'hashicorp/vault:1.18'
      port: 8200
      args: [server]
      files: { /vault/config/a.hcl: "listener \"tcp\" {\n address = \"[::]:8200\"\n tls_cert_file = \"/tls/tls.crt\"\n}" }
      http: { path: / }
    fix: { http: { path: /, scheme: HTTPS } }
    says: 'tls_cert_file'
  Elasticsearch with a plain HTTP probe although xpack.security.http.ssl.enabled is true:
    broken: { image: 'elasticsearch:8.15.0', port: 9200, env: { xpack.security.http.ssl.enabled: 'true' }, http: { path: / } }
    fix: { http: { path: /, scheme: HTTPS } }
    says: 'ssl.enabled'
  OpenSearch with a plain HTTP probe although its image enables TLS by default:
    broken: { image: 'opensearchproject/opensearch:2.17.0', port: 9200, http: { path: / } }
    fix: { env: { DISABLE_SECURITY_PLUGIN: 'true' } }
    says: 'the default of its image'
  Grafana with a plain HTTP probe although grafana.ini sets the protocol to https:
    broken: { image: 'grafana/grafana:11.2.0', port: 3000, files: { /etc/grafana/grafana.ini: "[server]\nprotocol = https" }, http: { path: / } }
    fix: { http: { path: /, scheme: HTTPS } }
    says: 'server.protocol'
  InfluxDB with a plain HTTP probe although INFLUXD_TLS_CERT enables TLS:
    broken: { image: 'influxdb:2.7', port: 8086, env: { INFLUXD_TLS_CERT: /tls/tls.crt }, http: { path: / } }
    fix: { http: { path: /, scheme: HTTPS } }
    says: 'INFLUXD_TLS_CERT'
  Qdrant with a plain HTTP probe although an environment variable enables TLS:
    broken: { image: 'qdrant/qdrant:v1.12.0', port: 6333, env: { QDRANT__SERVICE__ENABLE_TLS: 'true' }, http: { path: / } }
    fix: { http: { path: /, scheme: HTTPS } }
    says: 'ENABLE_TLS'
  MinIO with a plain HTTP probe although a certificate in --certs-dir enables TLS:
    broken: { image: 'minio/minio', port: 9000, args: [server, /data, --certs-dir, /certs], files: { /certs/public.crt: '' }, http: { path: / } }
    fix: { http: { path: /, scheme: HTTPS } }
    says: '/certs/public.crt'
  etcd with a plain HTTP probe although both branches of its start script use an HTTPS client URL:
    broken:
      image: 'quay.io/coreos/etcd:v3.6.5'
      port: 2379
      command: [sh, -c, 'URL=https://0.0.0.0:2379; if [ -d /data/member ]; then exec etcd --listen-client-urls $URL; fi; exec etcd --name a --listen-client-urls $URL']
      http: { path: /readyz }
    fix: { http: { path: /readyz, scheme: HTTPS } }
    says: '--listen-client-urls'
  Consul with a plain HTTP probe on an HTTPS port that is set with -hcl:
    broken: { image: 'hashicorp/consul:1.20', port: 8501, args: [agent, '-hcl=ports { https = 8501 }'], http: { path: / } }
    fix: { http: { path: /, scheme: HTTPS } }
    says: 'its HTTPS port'
  Bitnami's MinIO with a plain HTTP probe although MINIO_SCHEME is https:
    broken: { image: 'bitnami/minio:2024', port: 9000, env: { MINIO_SCHEME: https }, http: { path: / } }
    fix: { env: { MINIO_SCHEME: http } }
    says: 'MINIO_SCHEME'

discovery-permitted:
  RabbitMQ with Kubernetes peer discovery but no RBAC permission to get endpoints:
    broken:
      image: 'rabbitmq:3.10'
      port: 5672
      env: { RABBITMQ_ENABLED_PLUGINS: rabbitmq_peer_discovery_k8s, K8S_SERVICE_NAME: db, K8S_ADDRESS_TYPE: hostname }
      files: { /etc/rabbitmq/rabbitmq.conf: cluster_formation.peer_discovery_backend = k8s }
    fix:
      objects:
        - { apiVersion: rbac.authorization.k8s.io/v1, kind: Role, rules: [{ apiGroups: [''], resources: [endpoints], verbs: [get] }] }
        - &binding
          apiVersion: rbac.authorization.k8s.io/v1
          kind: RoleBinding
          roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: db }
          subjects: [{ kind: ServiceAccount, name: default }]
    says: 'get endpoints'
    shows: 'Failed to fetch a list of nodes from Kubernetes API: 403'
  Consul with Kubernetes auto-join but no RBAC permission to list pods:
    broken: { image: 'hashicorp/consul:1.20', port: 8500, args: [agent, -retry-join=provider=k8s label_selector=app=db] }
    fix:
      objects:
        - { apiVersion: rbac.authorization.k8s.io/v1, kind: Role, rules: [{ apiGroups: [''], resources: [pods], verbs: [list] }] }
        - *binding
    says: 'list pods'
  Neo4j with Kubernetes cluster discovery but no RBAC permission to list Services:
    broken: { image: 'neo4j:5.26', port: 7687, env: { NEO4J_dbms_cluster_discovery_resolver__type: K8S } }
    fix:
      objects:
        - { apiVersion: rbac.authorization.k8s.io/v1, kind: Role, rules: [{ apiGroups: [''], resources: [services], verbs: [list] }] }
        - *binding
    says: 'list services'
  Postgres with Patroni but no RBAC permission to list pods:
    broken: { image: 'postgres:15', port: 5432, env: { PATRONI_KUBERNETES_LABELS: '{app: db}' } }
    fix:
      objects:
        - { apiVersion: rbac.authorization.k8s.io/v1, kind: Role, rules: [{ apiGroups: [''], resources: [pods], verbs: [list, patch] }] }
        - *binding
    says: 'list pods'
  Vault with Kubernetes service registration and a Role that can get pods but not patch them:
    broken:
      image: 'hashicorp/vault:1.18'
      port: 8200
      files: { /vault/config/a.hcl: 'service_registration "kubernetes" {}' }
      objects: [{ apiVersion: rbac.authorization.k8s.io/v1, kind: Role, rules: [{ apiGroups: [''], resources: [pods], verbs: [get] }] }, *binding]
    fix:
      objects: [{ apiVersion: rbac.authorization.k8s.io/v1, kind: Role, rules: [{ apiGroups: [''], resources: [pods], verbs: [get, patch] }] }, *binding]
    says: 'has to patch pods'
  Cassandra with the Kubernetes seed provider but no RBAC permission to get endpoints:
    broken: { image: 'cassandra:4.1', port: 9042, env: { CASSANDRA_SEED_PROVIDER: io.k8s.cassandra.KubernetesSeedProvider } }
    fix: { env: { CASSANDRA_SEED_PROVIDER: io.k8s.cassandra.KubernetesSeedProvider, CASSANDRA_SEEDS: db-0.db } }
    says: 'get endpoints'
  a Redis pod whose init container runs kubectl without RBAC permission to list pods:
    broken: { image: 'redis:7.0', port: 6379, init: 'PEERS=$(kubectl get pods -l app=db -o name)' }
    fix:
      objects: [{ apiVersion: rbac.authorization.k8s.io/v1, kind: Role, rules: [{ apiGroups: [''], resources: [pods], verbs: [list] }] }, *binding]
    says: 'list pods'

peer-name-levels:
  Cassandra with a seed DNS name that lacks the namespace:
    broken: { image: 'cassandra:4.1', port: 9042, env: { SEED: db-0.db.svc.cluster.local } }
    fix: { env: { SEED: db-0.db.shop.svc } }
    says: 'lacks the namespace'
  Cassandra with a seed DNS name that lacks the governing Service:
    broken: { image: 'cassandra:4.1', port: 9042, env: { POD_NAME: { fieldRef: { fieldPath: metadata.name } }, SEED: $(POD_NAME).shop.svc } }
    fix: { env: { POD_NAME: { fieldRef: { fieldPath: metadata.name } }, SEED: $(POD_NAME).db.shop.svc } }
    says: 'lacks the governing Service'
  Cassandra with a seed DNS name that has the Service name twice:
    broken: { image: 'cassandra:4.1', port: 9042, env: { SEED: db-0.db.db.shop.svc } }
    fix: { env: { SEED: db-0.db.shop.svc } }
    says: 'has an extra part'
  Cassandra with a seed DNS name that lacks svc before cluster.local:
    broken:
      image: 'cassandra:4.1'
      port: 9042
      env: { POD_NAME: { fieldRef: { fieldPath: metadata.name } }, SEED: $(POD_NAME).db.shop.cluster.local }
    fix: { env: { POD_NAME: { fieldRef: { fieldPath: metadata.name } }, SEED: $(POD_NAME).db.shop.svc } }
    says: 'lacks svc'
  ZooKeeper with a server list of pod names that lack the governing Service:
    broken: { image: 'zookeeper:3.9', port: 2181, replicas: 2, env: { ZOO_SERVERS: 'server.1=db-0:2888 server.2=db-1:2888' } }
    fix: { env: { ZOO_SERVERS: 'server.1=db-0.db:2888 server.2=db-1.db:2888' } }
    says: '"db-0" lacks the governing Service'
  Cassandra with a seed DNS name in which a variable repeats the namespace:
    broken: { image: 'cassandra:4.1', port: 9042, env: { SERVICE: db.shop, SEED: db-0.$(SERVICE).shop.svc } }
    fix: { env: { SERVICE: db, SEED: db-0.$(SERVICE).shop.svc } }
    says: 'an extra part'
  RabbitMQ with a hostname_suffix that lacks the governing Service:
    broken:
      image: 'rabbitmq:3.10'
      port: 5672
      files: { /etc/rabbitmq/rabbitmq.conf: cluster_formation.k8s.hostname_suffix = .shop.svc.cluster.local }
    fix: { files: { /etc/rabbitmq/rabbitmq.conf: cluster_formation.k8s.hostname_suffix = .db.shop.svc.cluster.local } }
    says: 'lacks the governing Service'
  Elasticsearch with seed hosts that are pod names without the governing Service:
    broken: { image: 'elasticsearch:8.15.0', port: 9200, replicas: 2, env: { discovery.seed_hosts: 'db-0,db-1' } }
    fix: { env: { discovery.seed_hosts: db, cluster.initial_master_nodes: 'db-0,db-1' } }
    says: '"db-0" lacks the governing Service'
  a Redis pod whose init container loops over pod DNS names that lack the governing Service:
    broken: { image: 'redis:7.0', port: 6379, init: 'for i in 0 1; do nslookup db-$i.shop.svc; done' }
    fix: { init: 'for i in 0 1; do nslookup db-$i.db.shop.svc; done' }
    says: 'lacks the governing Service'
  Cassandra with a seed DNS name that has the namespace before the Service:
    broken: { image: 'cassandra:4.1', port: 9042, env: { SEED: db-0.shop.db.svc } }
    fix: { env: { SEED: db-0.db.shop.svc } }
    says: 'has the namespace before the Service'

expected-members-exist:
  Redis with a single pod although --min-replicas-to-write requires a second one:
    broken: { image: 'redis:7.0', port: 6379, args: [--min-replicas-to-write, '1'] }
    fix: { args: [--min-replicas-to-write, '0'] }
    says: 'needs 2 members, but replicas provides only 1'
    shows: 'NOREPLICAS'
    client: 'redis-cli -e set a b'
  Consul with a single pod although -bootstrap-expect is 3:
    broken: { image: 'hashicorp/consul:1.20', port: 8500, args: [agent, -server, -bootstrap-expect=3, -retry-join=db-0.db] }
    fix: { replicas: 3 }
    says: 'no leader'
  Kafka with a single broker although the replication factor of the offsets topic is 3:
    broken: { image: 'apache/kafka:4.1.0', port: 9092, env: { KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: '3' } }
    fix: { replicas: 3 }
    says: 'no consumer group'
  Loki with a single pod although replication_factor is 3:
    broken:
      image: 'grafana/loki:3.2.0'
      port: 3100
      args: [-config.file=/conf/loki.yaml]
      files: { /conf/loki.yaml: "common:\n  replication_factor: 3" }
    fix: { replicas: 2 }
    says: 'needs 2 members'
  Neo4j with a single pod although its cluster needs three initial primaries:
    broken: { image: 'neo4j:5.26', port: 7687, env: { NEO4J_dbms_cluster_minimum__initial__system__primaries__count: '3' } }
    fix: { replicas: 3 }
    says: 'no cluster forms'
  Kafka with a single broker although the replication factor of the transaction log is 3:
    broken: { image: 'apache/kafka:4.1.0', port: 9092, env: { KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: '3' } }
    fix: { replicas: 3 }
    says: 'no transactional producer'
  Confluent's Kafka with a single broker although the replication factor of the offsets topic is 3 by default:
    broken: { image: 'confluentinc/cp-kafka:7.7.0', port: 9092 }
    fix: { env: { KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: '1' } }
    says: 'is 3 by default'
  Redis Sentinel with a single pod although its quorum is 2:
    broken:
      image: 'redis:7.0'
      port: 26379
      command: [sh, -c, 'cp /conf/sentinel.conf /data/sentinel.conf; exec redis-sentinel /data/sentinel.conf']
      files: { /conf/sentinel.conf: "sentinel monitor main 192.0.2.2 6379 2\nsentinel parallel-syncs main 1" }
    fix: { replicas: 3 }
    says: 'the quorum of sentinel monitor is 2'
  Bitnami's Postgres with a single pod although it requires a synchronous replica:
    broken: { image: 'bitnami/postgresql:16', port: 5432, env: { POSTGRESQL_NUM_SYNCHRONOUS_REPLICAS: '1' } }
    fix: { replicas: 2 }
    says: 'needs 2 members'

required-setting-present:
  Postgres with an empty superuser password:
    broken: { image: 'postgres:17', env: { POSTGRES_USER: app, POSTGRES_PASSWORD: '' }, claim: /var/lib/postgresql/data, init: chown -R 999 /var/lib/postgresql/data }
    fix: { env: { POSTGRES_PASSWORD: &secret { secretKeyRef: { name: login, key: password } } } }
    says: 'has no superuser password; the image exits instead of creating the database'
  PostGIS with md5 authentication but no superuser password:
    broken: { image: 'postgis/postgis:17-3.5', env: { POSTGRES_HOST_AUTH_METHOD: md5 } }
    fix: { env: { POSTGRES_HOST_AUTH_METHOD: trust } }
    says: 'has no superuser password'
  Bitnami's Postgres without a password:
    broken: { image: 'bitnamilegacy/postgresql:16', env: { ALLOW_EMPTY_PASSWORD: 'no' } }
    fix: { env: { POSTGRES_PASSWORD_FILE: /run/secrets/password } }
    says: 'has no password'
  MySQL with a user password but no root password:
    broken: { image: 'mysql:8.4', emptyDirs: [/certs], init: cp /a /certs, env: { MYSQL_USER: app, MYSQL_PASSWORD: *secret } }
    fix: { env: { MYSQL_RANDOM_ROOT_PASSWORD: '1' } }
    says: 'has no root password'
  Bitnami's MySQL without a password:
    broken: { image: 'bitnamilegacy/mysql:8.4' }
    fix: { env: { MYSQL_REPLICATION_MODE: slave } }
    says: 'has no password'
  MariaDB whose envFrom Secret has the root password under the wrong key:
    broken: { image: 'mariadb:11', envFrom: [{ secretRef: { name: db } }], objects: [{ apiVersion: v1, kind: Secret, stringData: { ROOT_PASSWORD: a } }] }
    fix: { objects: [{ apiVersion: v1, kind: Secret, stringData: { MYSQL_ROOT_PASSWORD: a } }] }
    says: 'has no root password'
  MariaDB with a replication user but no replication password:
    broken: { image: 'mariadb:11', env: { MARIADB_ROOT_PASSWORD: *secret, MARIADB_REPLICATION_USER: copy } }
    fix: { env: { MARIADB_ROOT_PASSWORD: *secret, MARIADB_REPLICATION_USER: copy, MARIADB_REPLICATION_PASSWORD: *secret } }
    says: 'has no replication password'
  Bitnami's Redis without a password:
    broken: { image: 'bitnamilegacy/redis:7.4' }
    fix: { env: { ALLOW_EMPTY_PASSWORD: 'yes' } }
    says: 'has no password'
  Bitnami's Valkey with REDIS_PASSWORD instead of VALKEY_PASSWORD:
    broken: { image: 'bitnamilegacy/valkey:8.1', env: { REDIS_PASSWORD: *secret } }
    fix: { env: { VALKEY_PASSWORD: *secret } }
    says: 'has no password'
  a Redis replica with --requirepass but no password for its primary:
    broken: { image: 'redis:8', args: [--replicaof, main, '6379', --requirepass, $(WORD)] }
    fix: { args: [--replicaof, main, '6379', --requirepass, $(WORD), --masterauth, $(WORD)] }
    says: 'has no password for its primary'
  Valkey with a TLS port but no certificate:
    broken: { image: 'valkey/valkey:9', args: [/c/v.conf], files: { /c/v.conf: tls-port 6379 } }
    fix: { files: { /c/v.conf: "tls-port 6379\ntls-cert-file /k/tls.crt" } }
    says: 'has no certificate for its TLS port'
  a Redis replica that accepts only TLS but does not enable tls-replication:
    broken: { image: 'redis:8', args: [/c/r.conf], files: { /c/r.conf: "port 0\ntls-port 6379\ntls-cert-file /k/c\nreplicaof main 6379" } }
    fix: { args: [/c/r.conf, --tls-replication, 'yes'] }
    says: 'has no TLS for replication'
  MongoDB with a root user name but no root password:
    broken: { image: 'mongo:8', env: { MONGO_INITDB_ROOT_USERNAME: root } }
    fix: { env: { MONGO_INITDB_ROOT_USERNAME: root, MONGO_INITDB_ROOT_PASSWORD: *secret } }
    says: 'has no MONGO_INITDB_ROOT_PASSWORD'
  a MongoDB replica set with a root user but no key file:
    broken: { image: 'mongo:8', args: [--replSet, rs0], env: { MONGO_INITDB_ROOT_USERNAME: *secret, MONGO_INITDB_ROOT_PASSWORD: *secret } }
    fix: { args: [--replSet, rs0, --keyFile, /k/key] }
    says: 'has no key file'
  a MongoDB replica set with authorization enabled in its configuration file but no key file:
    broken: { image: 'mongo:8', command: [mongod, -f, /c/m.conf], files: { /c/m.conf: "replication:\n  replSetName: rs0\nsecurity:\n  authorization: enabled" } }
    fix: { command: [mongod, -f, /c/m.conf, --clusterAuthMode, x509] }
    says: 'has no key file'
  Bitnami's MongoDB replica set with a root password but no replica set key:
    broken: { image: 'bitnamilegacy/mongodb:8.0', env: { MONGODB_REPLICA_SET_MODE: primary, MONGODB_ROOT_PASSWORD: *secret } }
    fix: { env: { MONGODB_REPLICA_SET_MODE: primary, MONGODB_ROOT_PASSWORD: *secret, MONGODB_REPLICA_SET_KEY: *secret } }
    says: 'has no replica set key'
  Cassandra with three pods but no seeds:
    broken: { image: 'cassandra:5', replicas: 3 }
    fix: { replicas: 1 }
    says: 'has no seeds'
  a RabbitMQ cluster without a shared Erlang cookie:
    broken: { image: 'rabbitmq:4.1', replicas: 3, claim: /var/lib/rabbitmq, files: { /etc/rabbitmq/rabbitmq.conf: cluster_formation.peer_discovery_backend = k8s } }
    fix: { secret: { mountPath: /var/lib/rabbitmq/.erlang.cookie, subPath: key } }
    says: 'has no shared Erlang cookie'
  ZooKeeper with three pods but no server list:
    broken: { image: 'zookeeper:3.9', replicas: 3 }
    fix: { files: { /conf/zoo.cfg: 'server.1=db-0.db:2888:3888' } }
    says: 'each pod runs a separate server'
  Bitnami's ZooKeeper that neither enables authentication nor allows anonymous login:
    broken: { image: 'bitnamilegacy/zookeeper:3.9' }
    fix: { env: { ALLOW_ANONYMOUS_LOGIN: 'yes' } }
    says: 'requires or waives authentication'
  Confluent's ZooKeeper with a server list but no server ID:
    broken: { image: 'confluentinc/cp-zookeeper:7.9.0', env: { ZOOKEEPER_CLIENT_PORT: '2181', ZOOKEEPER_SERVERS: 'db-0.db:2888:3888' } }
    fix: { command: [sh, -c, 'export ZOOKEEPER_SERVER_ID=$((${HOSTNAME##*-} + 1)); exec /etc/confluent/docker/run'] }
    says: 'has no server ID'
  a Kafka controller without a list of quorum voters:
    broken: { image: 'apache/kafka:4.1.0', env: { KAFKA_PROCESS_ROLES: controller, KAFKA_NODE_ID: '0', KAFKA_CONTROLLER_LISTENER_NAMES: C } }
    fix: { files: { /mnt/shared/config/server.properties: 'controller.quorum.bootstrap.servers=db-0.db:9093' } }
    says: 'has no list of controllers'
  Kafka that is configured through environment variables but has no process.roles:
    broken: { image: 'apache/kafka:4.1.0', env: { KAFKA_ADVERTISED_LISTENERS: 'PLAINTEXT://db:9092' } }
    fix: { env: {} }
    says: 'has no process.roles'
  Confluent's Kafka without a cluster ID:
    broken:
      image: 'confluentinc/cp-kafka:8.0.0'
      env: { KAFKA_PROCESS_ROLES: controller, KAFKA_NODE_ID: '0', KAFKA_CONTROLLER_LISTENER_NAMES: C, KAFKA_CONTROLLER_QUORUM_VOTERS: '0@db-0.db:9093' }
    fix: { envFrom: [{ configMapRef: { name: elsewhere } }] }
    says: 'has no cluster ID'
  etcd with --listen-client-urls but no client URLs to advertise:
    broken: { image: 'quay.io/coreos/etcd:v3.6.5', command: [etcd, '--listen-client-urls=http://0.0.0.0:2379'] }
    fix: { env: { ETCD_ADVERTISE_CLIENT_URLS: 'http://db-0.db:2379' } }
    says: 'has no client URLs to advertise'
  etcd with three pods but no list of members:
    broken: { image: 'quay.io/coreos/etcd:v3.6.5', replicas: 3, command: [etcd] }
    fix: { command: [etcd, --discovery-srv=db.shop.svc.cluster.local] }
    says: 'has no list of members'
  Bitnami's etcd without a password:
    broken: { image: 'bitnamilegacy/etcd:3.5' }
    fix: { env: { ALLOW_NONE_AUTHENTICATION: 'yes' } }
    says: 'has no password'
  three Consul servers without -bootstrap-expect:
    broken: { image: 'hashicorp/consul:1.20', replicas: 3, args: [agent, -server, -retry-join=db] }
    fix: { args: [agent, -server, -retry-join=db, -bootstrap-expect=3] }
    says: 'has no number of servers to expect'
  three Consul servers without an address to join:
    broken: { image: 'hashicorp/consul:1.20', replicas: 3, args: [agent, -server, -bootstrap-expect=3] }
    fix: { objects: [{ apiVersion: batch/v1, kind: Job, spec: { template: { spec: { containers: [{ image: 'hashicorp/consul:1.20' }] } } } }] }
    says: 'has no address to join'
  Vault with Raft storage but no cluster address:
    broken: { image: 'hashicorp/vault:1.18', args: [server], files: { /vault/config/v.hcl: 'storage "raft" { path = "/vault/file" }' } }
    fix: { env: { VAULT_CLUSTER_ADDR: 'https://db-0.db:8201' } }
    says: 'has no cluster address'
  a NATS JetStream cluster without a server name:
    broken: { image: 'nats:2.11', args: [-c, /c/n.conf], files: { /c/n.conf: "jetstream { store_dir: /data }\ncluster { name: a, port: 6222, routes: [nats://db:6222] }" } }
    fix: { args: [-c, /c/n.conf, --name, $(POD_NAME)] }
    says: 'has no server name'
  MinIO with a root user but no root password:
    broken: { image: 'minio/minio', args: [server, /data], env: { MINIO_ROOT_USER: admin } }
    fix: { env: { MINIO_ROOT_USER: admin, MINIO_ROOT_PASSWORD: *secret } }
    says: 'has no MINIO_ROOT_PASSWORD'
  CockroachDB in cluster mode without an address to join:
    broken: { image: 'cockroachdb/cockroach:v25.2.0', args: [start, --insecure] }
    fix: { args: [start-single-node, --insecure] }
    says: 'has no address to join'
  Neo4j Enterprise without an accepted license agreement:
    broken: { image: 'neo4j:5.26-enterprise' }
    fix: { image: 'neo4j:5.26' }
    says: 'has no accepted license agreement'
  InfluxDB in setup mode without an initial password:
    broken: { image: 'influxdb:2.7', env: { DOCKER_INFLUXDB_INIT_MODE: setup, DOCKER_INFLUXDB_INIT_USERNAME: a, DOCKER_INFLUXDB_INIT_ORG: a, DOCKER_INFLUXDB_INIT_BUCKET: a } }
    fix: { env: {} }
    says: 'has no DOCKER_INFLUXDB_INIT_PASSWORD'
  Qdrant in cluster mode without its own peer address (--uri):
    broken: { image: 'qdrant/qdrant:v1.15.0', env: { QDRANT__CLUSTER__ENABLED: 'true' } }
    fix: { command: [./qdrant, --uri, 'http://db-0.db:6335'] }
    says: 'has no address of its own'
  Elasticsearch without any discovery setting:
    broken: { image: 'elasticsearch:7.17.28' }
    fix: { env: { transport.host: 127.0.0.1 } }
    says: 'has no discovery setting'
  an Elasticsearch cluster without cluster.initial_master_nodes:
    broken: { image: 'elasticsearch:7.17.28', replicas: 3, env: { discovery.seed_hosts: db } }
    fix: { env: { discovery.seed_hosts: masters } }
    says: 'has no cluster.initial_master_nodes'
  an Elasticsearch 8 cluster without TLS between its nodes:
    broken: { image: 'elasticsearch:8.19.0', replicas: 3, env: { discovery.seed_hosts: db, cluster.initial_master_nodes: 'db-0,db-1,db-2' } }
    fix: { files: { /usr/share/elasticsearch/config/elasticsearch.yml: "network.host: 0.0.0.0\nxpack.security:\n  transport.ssl.enabled: true" } }
    says: 'has no TLS between its members'
  Elasticsearch 7 with security enabled but no TLS between its nodes:
    broken: { image: 'elasticsearch:7.17.28', env: { discovery.seed_hosts: masters, xpack.security.enabled: 'true' } }
    fix: { env: { discovery.type: single-node, xpack.security.enabled: 'true' } }
    says: 'once it has stored its license'
  OpenSearch 2.12 without an initial admin password:
    broken: { image: 'opensearchproject/opensearch:2.12.0', env: { discovery.type: single-node, plugins.security.disabled: 'true' } }
    fix: { image: 'opensearchproject/opensearch:2.11.1' }
    says: 'has no admin password'
  OpenSearch with its demo configuration disabled and no certificate for TLS between its nodes:
    broken: { image: 'opensearchproject/opensearch:3.6.0', env: { discovery.type: single-node, DISABLE_INSTALL_DEMO_CONFIG: 'true' } }
    fix: { env: { discovery.type: single-node, DISABLE_INSTALL_DEMO_CONFIG: 'true', DISABLE_SECURITY_PLUGIN: 'true' } }
    says: 'has no certificate for TLS between its members'
  an OpenSearch cluster without cluster.initial_cluster_manager_nodes:
    broken: { image: 'opensearchproject/opensearch:3.6.0', env: { discovery.seed_hosts: db, DISABLE_SECURITY_PLUGIN: 'true' } }
    fix: { env: { discovery.seed_hosts: db, DISABLE_SECURITY_PLUGIN: 'true', cluster.initial_master_nodes: db-0 } }
    says: 'has no cluster.initial_cluster_manager_nodes'

member-list-usable:
  a Kafka cluster that lists its quorum voters at localhost:
    broken: { image: 'apache/kafka:4.1.0', replicas: 3, env: { KAFKA_CONTROLLER_QUORUM_VOTERS: '1@localhost:9093' } }
    fix: { env: { KAFKA_CONTROLLER_QUORUM_VOTERS: '0@db-0.db:9093' } }
    says: 'at localhost, which in a pod is the pod itself'
  a ZooKeeper ensemble that lists its servers at 127.0.0.1:
    broken: { image: 'zookeeper:3.9', replicas: 2, env: { ZOO_SERVERS: 'server.1=127.0.0.1:2888:3888;2181 server.2=127.0.0.1:2889:3889;2182' } }
    fix: { env: { ZOO_SERVERS: 'server.1=0.0.0.0:2888:3888;2181 server.2=db-1.db:2888:3888;2181' } }
    says: 'at 127.0.0.1,'
  an etcd cluster that lists its members at the IPv6 loopback address:
    broken: { image: 'quay.io/coreos/etcd:v3.6.5', replicas: 3, command: [etcd, '--initial-cluster=a=http://[::1]:2380'] }
    fix: { replicas: 1 }
    says: 'at localhost,'
  a NATS cluster whose routes point to 127.0.0.1:
    broken: { image: 'nats:2.11', replicas: 3, args: [--routes, 'nats://route:word@127.0.0.1:6222'] }
    fix: { args: [--routes, 'nats://route:word@db:6222'] }
    says: '--routes lists the members of NATS at 127.0.0.1,'
  a RabbitMQ cluster that lists its nodes at localhost:
    broken: { image: 'rabbitmq:4.1', replicas: 3, files: { /etc/rabbitmq/rabbitmq.conf: cluster_formation.classic_config.nodes.1 = rabbit@localhost } }
    fix: { files: { /etc/rabbitmq/rabbitmq.conf: cluster_formation.classic_config.nodes.1 = rabbit@db-0.db } }
    says: 'at localhost,'
  a MariaDB Galera cluster whose cluster address is 127.0.0.1:
    broken: { image: 'mariadb:11', replicas: 3, args: ['--wsrep-cluster-address=gcomm://127.0.0.1'] }
    fix: { args: ['--wsrep-cluster-address=gcomm://'] }
    says: 'at 127.0.0.1,'
  a Consul cluster whose only join address is its first pod:
    broken: { image: 'hashicorp/consul:1.20', replicas: 3, args: [agent, -retry-join=db-0.db] }
    fix: { args: [agent, -retry-join=db-0.db, -retry-join=db-1.db] }
    says: 'names only "db-0.db" of the 3 pods; when that pod restarts'
  an Elasticsearch cluster whose only seed host is its first pod:
    broken: { image: 'elasticsearch:8.19.0', replicas: 3, files: { /usr/share/elasticsearch/config/elasticsearch.yml: "discovery.seed_hosts:\n  - db-0.db:9300" } }
    fix: { env: { discovery.seed_hosts: db } }
    says: 'names only "db-0.db"'

member-address-stable:
  a Redis Cluster that stores pod IPs, which change, in nodes.conf on a PVC:
    broken: { image: 'redis:8', replicas: 3, claim: /data, args: [--cluster-enabled, 'yes'] }
    fix: { lifecycle: { postStart: { exec: { command: [sh, -c, 'redis-cli cluster meet $(getent hosts db | cut -d" " -f1 | head -1) 6379'] } } } }
    says: 'stores the IP addresses of the pods in nodes.conf, on the volume "data"'
  a Valkey cluster that announces pod IPs, which change, and stores them on a PVC:
    broken: { image: 'valkey/valkey:9', replicas: 3, claim: /data, args: [--cluster-enabled, 'yes', --cluster-announce-ip, $(IP)], env: { IP: { fieldRef: { fieldPath: status.podIP } } } }
    fix: { env: { IP: *secret } }
    says: 'nodes.conf'
  an etcd cluster that advertises pod IPs, which change, and stores them on a PVC:
    broken:
      image: 'quay.io/coreos/etcd:v3.6.5'
      replicas: 3
      claim: /var/lib/etcd
      command: [etcd, '--initial-advertise-peer-urls=http://$(ADDRESS):2380']
      env: { ADDRESS: { fieldRef: { fieldPath: status.podIP } } }
    fix: { env: { ADDRESS: { fieldRef: { fieldPath: metadata.name } } } }
    says: 'in its list of members'
