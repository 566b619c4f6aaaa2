# Mistakes by rule, each with the keys that its fix replaces (see cases.ts). `npm test` checks the findings of all of them;
# `npm run test:all -- startup` runs those that have `shows` with the real server.

env-reference-defined:
  a variable below:
    broken: { image: 'hashicorp/vault:1.18', port: 8200, env: { ADDRESS: $(POD_NAME).db, POD_NAME: { fieldRef: { fieldPath: metadata.name } } } }
    fix: { env: { POD_NAME: { fieldRef: { fieldPath: metadata.name } }, ADDRESS: $(POD_NAME).db } }
    says: 'which is defined below it'
  HOSTNAME, which only the runtime sets:
    broken: { image: 'hashicorp/vault:1.18', port: 8200, env: { ADDRESS: $(HOSTNAME).db } }
    fix: { env: { POD_NAME: { fieldRef: { fieldPath: metadata.name } }, ADDRESS: $(POD_NAME).db } }
    says: 'which is not defined in env'
  HOSTNAME in an argument:
    broken: { image: 'quay.io/coreos/etcd:v3.6.5', port: 2379, command: [etcd, --name=$(HOSTNAME)] }
    fix: { env: { HOSTNAME: { fieldRef: { fieldPath: metadata.name } } } }
    says: 'an argument refers to $(HOSTNAME)'

memory-unit-plausible:
  a request in thousandths:
    broken: { image: 'redis:7.0', port: 6379, resources: { requests: { memory: 512m } } }
    fix: { resources: { requests: { memory: 512Mi } } }
    says: 'means 0.512 bytes'
  a limit without a unit:
    broken: { image: 'redis:7.0', port: 6379, limit: '512' }
    fix: { limit: 512Mi }
    says: 'means 512 bytes'

memory-fits-limit:
  any JVM:
    broken: { image: 'eclipse-temurin:17', port: 8080, limit: 192Mi, env: { JAVA_TOOL_OPTIONS: -Xms192m -Xmx192m -XX:+AlwaysPreTouch } }
    fix: { env: { JAVA_TOOL_OPTIONS: -Xms96m -Xmx96m -XX:+AlwaysPreTouch } }
    says: '-Xmx192m takes up the memory limit 192Mi'
    shows: 'OOMKilled'
  Redis:
    broken: { image: 'redis:7.0', port: 6379, limit: 64Mi, args: [--maxmemory, 128mb, --maxmemory-policy, allkeys-lru] }
    fix: { args: [--maxmemory, 32mb, --maxmemory-policy, allkeys-lru] }
    says: '--maxmemory 128mb is above'
    shows: 'OOMKilled'
    client: 'for i in {1..40}; do printf %4000000s x | redis-cli -e -x set k$i; done'
  Memcached:
    broken: { image: 'memcached:1.6', port: 11211, limit: 64Mi, args: [-m, '128'] }
    fix: { args: [-m, '32'] }
    says: '-m 128 is above'
    shows: 'OOMKilled'
    client: 'exec 3<>/dev/tcp/127.0.0.1/11211; for i in {1..400}; do printf ''set k%s 0 0 400000\r\n%400000s\r\n'' $i x >&3; read -r <&3; done'
  Postgres:
    broken: { image: 'postgres:15', port: 5432, limit: 128Mi, args: [-c, shared_buffers=16GB] }
    fix: { args: [-c, shared_buffers=64MB] }
    says: '--shared_buffers 16GB is above'
    shows: 'OOMKilled'
  MySQL:
    broken: { image: 'mysql:8.4', port: 3306, limit: 640Mi, files: { /etc/my.cnf: "[mysqld]\ninnodb_buffer_pool_size = 12G" } }
    fix: { files: { /etc/my.cnf: "[mysqld]\ninnodb_buffer_pool_size = 320M" } }
    says: 'innodb_buffer_pool_size 12G'
    shows: 'OOMKilled'
  MongoDB:
    broken: { image: 'mongo:8.0', port: 27017, limit: 1Gi, args: [--wiredTigerCacheSizeGB, '2'] }
    fix: { args: [--wiredTigerCacheSizeGB, '0.5'] }
    says: '--wiredTigerCacheSizeGB 2'
  RabbitMQ:
    broken: { image: 'rabbitmq:3.10', port: 5672, limit: 1Gi, files: { /etc/rabbitmq/rabbitmq.conf: vm_memory_high_watermark.absolute = 2GB } }
    fix: { files: { /etc/rabbitmq/rabbitmq.conf: vm_memory_high_watermark.absolute = 512MB } }
    says: 'absolute 2GB'
  NATS:
    broken: { image: 'nats:2.9', port: 4222, limit: 1Gi, args: [-c, /conf/nats.conf], files: { /conf/nats.conf: 'jetstream { max_mem: 2G }' } }
    fix: { files: { /conf/nats.conf: 'jetstream { max_mem: 512M }' } }
    says: 'max_mem 2G'
  Cassandra:
    broken: { image: 'cassandra:4.1', port: 9042, limit: 2Gi, env: { MAX_HEAP_SIZE: 4G } }
    fix: { env: { MAX_HEAP_SIZE: 1G } }
    says: 'MAX_HEAP_SIZE 4G'
  Elasticsearch with a file of options:
    broken: { image: 'elasticsearch:8.15.0', port: 9200, limit: 2Gi, files: { /usr/share/elasticsearch/config/jvm.options.d/heap.options: -Xmx4g } }
    fix: { files: { /usr/share/elasticsearch/config/jvm.options.d/heap.options: -Xmx1g } }
    says: '-Xmx4g'
  Kafka with its default heap:
    broken: { image: 'apache/kafka:4.1.0', port: 9092, limit: 512Mi }
    fix: { env: { KAFKA_HEAP_OPTS: -Xmx256m } }
    says: 'the default heap of 1G'
  Neo4j with heap and cache:
    broken: { image: 'neo4j:5.26', port: 7687, limit: 3Gi, env: { NEO4J_server_memory_heap_max__size: 2G, NEO4J_server_memory_pagecache_size: 2G } }
    fix: { limit: 8Gi }
    says: '2G plus NEO4J_server_memory_pagecache_size 2G'
  CockroachDB in a script:
    broken: { image: 'cockroachdb/cockroach:v24.1.0', port: 26257, limit: 2Gi, command: [bash, -ecx, exec /cockroach/cockroach start --cache 4GiB] }
    fix: { command: [bash, -ecx, exec /cockroach/cockroach start --cache 25%] }
    says: '--cache 4GiB'
  Redis with a file that an init container copies:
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
  Valkey with its variable for options:
    broken: { image: 'valkey/valkey:8.0', port: 6379, limit: 256Mi, env: { VALKEY_EXTRA_FLAGS: --maxmemory 1gb } }
    fix: { limit: 2Gi }
    says: '--maxmemory 1gb is above'
  Bitnami's Redis:
    broken: { image: 'bitnami/redis:7.2', port: 6379, limit: 256Mi, files: { /opt/bitnami/redis/mounted-etc/redis.conf: maxmemory 1gb } }
    fix: { env: { REDIS_EXTRA_FLAGS: --maxmemory 128mb } }
    says: 'maxmemory 1gb is above'
  Bitnami's MariaDB:
    broken: { image: 'bitnami/mariadb:11.4', port: 3306, limit: 1Gi, env: { MARIADB_EXTRA_FLAGS: --innodb-buffer-pool-size=2G } }
    fix: { limit: 4Gi }
    says: '--innodb-buffer-pool-size 2G'
  Bitnami's Postgres:
    broken: { image: 'bitnami/postgresql:16', port: 5432, limit: 1Gi, files: { /bitnami/postgresql/conf/conf.d/a.conf: shared_buffers = 2GB } }
    fix: { limit: 4Gi }
    says: 'shared_buffers 2GB'
  Bitnami's Memcached:
    broken: { image: 'bitnami/memcached:1.6', port: 11211, limit: 128Mi, env: { MEMCACHED_CACHE_SIZE: '1024' } }
    fix: { limit: 2Gi }
    says: 'MEMCACHED_CACHE_SIZE 1024'
  Percona's MySQL:
    broken: { image: 'percona/percona-server:8.0', port: 3306, limit: 1Gi, args: [--innodb-buffer-pool-size=2G] }
    fix: { limit: 4Gi }
    says: '--innodb-buffer-pool-size 2G'
  CockroachDB with parts of the limit:
    broken: { image: 'cockroachdb/cockroach:v24.1.0', port: 26257, limit: 2Gi, args: [start, --cache=60%, --max-sql-memory=.5] }
    fix: { args: [start, --cache=25%, --max-sql-memory=.25] }
    says: '--cache 60% plus --max-sql-memory .5'
  RabbitMQ that is told of more memory:
    broken: { image: 'rabbitmq:3.10', port: 5672, limit: 1Gi, files: { /etc/rabbitmq/rabbitmq.conf: total_memory_available_override_value = 4GB } }
    fix: { limit: 4Gi }
    says: '40 % of total_memory_available_override_value 4GB'

written-path-writable:
  the socket of Postgres:
    broken: { image: 'postgres:15', port: 5432, readOnlyRoot: true, emptyDirs: [/tmp] }
    fix: { emptyDirs: [/run/postgresql] }
    says: 'its socket to /var/run/postgresql'
    shows: 'lock file.*Read-only file system'
  the socket of MySQL:
    broken: { image: 'mysql:8.4', port: 3306, readOnlyRoot: true, emptyDirs: [/tmp] }
    fix: { emptyDirs: [/tmp, /var/run/mysqld] }
    says: '/var/run/mysqld/mysqld.sock'
    shows: 'Could not create unix socket lock file'
  temporary files of MySQL:
    broken: { image: 'mysql:8.4', port: 3306, readOnlyRoot: true, emptyDirs: [/var/run/mysqld] }
    fix: { emptyDirs: [/tmp, /var/run/mysqld] }
    says: 'temporary files to /tmp'
    shows: 'Unable to create temporary file'
  the socket of MongoDB:
    broken: { image: 'mongo:8.0', port: 27017, readOnlyRoot: true }
    fix: { emptyDirs: [/tmp] }
    says: 'its socket to /tmp'
    shows: 'Read-only file system'
  the configuration of Sentinel:
    broken:
      image: 'redis:7.0'
      port: 26379
      command: [redis-server, /conf/s.conf, --sentinel]
      files: { /conf/s.conf: sentinel monitor main 127.0.0.1 6379 1 }
    fix: { command: [redis-server, /data/s.conf, --sentinel], emptyDirs: [/data], init: cp /conf/s.conf /data }
    says: 'the state of Sentinel'
    shows: 'is not writable'
  the nodes of Redis Cluster:
    broken:
      image: 'redis:7.0'
      port: 6379
      args: [--cluster-enabled, 'yes', --cluster-config-file, /conf/nodes.conf]
      files: { /conf/nodes.conf: '' }
    fix: { args: [--cluster-enabled, 'yes', --cluster-config-file, /data/nodes.conf] }
    says: 'the state of the cluster'
    shows: 'Can.t open /conf/nodes.conf'
  the socket of Redis:
    broken: { image: 'redis:7.0', port: 6379, readOnlyRoot: true, args: [--unixsocket, /tmp/redis.sock] }
    fix: { emptyDirs: [/tmp] }
    says: 'its socket'
    shows: 'Read-only file system'
  the log of Redis:
    broken: { image: 'redis:7.0', port: 6379, readOnlyRoot: true, args: [--logfile, /var/log/redis.log] }
    fix: { emptyDirs: [/var/log] }
    says: 'its log'
    shows: 'Read-only file system'
  the process id of NATS:
    broken: { image: 'nats:2.9', port: 4222, readOnlyRoot: true, args: [--pid, /var/run/nats.pid] }
    fix: { emptyDirs: [/run] }
    says: 'its process id'
    shows: 'Read-only file system'
  an init container that edits a ConfigMap:
    broken: { image: 'redis:7.0', port: 6379, files: { /conf/a.conf: '' }, emptyDirs: [/copy], init: echo port 6379 >> /conf/a.conf }
    fix: { init: cp /conf/a.conf /copy && echo port 6379 >> /copy/a.conf }
    says: 'echo changes /conf/a.conf'
    shows: 'Read-only file system'
  an init container that changes the mode of a Secret:
    broken: { image: 'redis:7.0', port: 6379, secret: { mountPath: /keys }, emptyDirs: [/copy], init: chmod 400 /keys/key }
    fix: { init: cp /keys/key /copy && chmod 400 /copy/key }
    says: 'on the Secret volume "keys"'
    shows: 'Read-only file system'
  an init container with a read-only root:
    broken: { image: 'redis:7.0', port: 6379, readOnlyRoot: true, init: mkdir -p /tmp/copy }
    fix: { emptyDirs: [/tmp] }
    says: 'mkdir changes /tmp/copy'
    shows: 'Read-only file system'
  nginx:
    broken: { image: 'nginx:1.22', port: 80, readOnlyRoot: true, emptyDirs: [/var/run] }
    fix: { emptyDirs: [/var/run, /var/cache/nginx] }
    says: '/var/cache/nginx'
  MariaDB:
    broken: { image: 'mariadb:11.4', port: 3306, readOnlyRoot: true, emptyDirs: [/tmp] }
    fix: { args: [--socket=/tmp/mysqld.sock] }
    says: 'its socket'
  Cassandra:
    broken: { image: 'cassandra:4.1', port: 9042, files: { /etc/cassandra/cassandra.yaml: 'num_tokens: 16' } }
    fix: { command: [cassandra, -f] }
    says: 'the entry point of Cassandra'
  ZooKeeper:
    broken: { image: 'zookeeper:3.9', port: 2181, readOnlyRoot: true }
    fix: { files: { /conf/zoo.cfg: dataDir=/data } }
    says: '/conf/zoo.cfg'
  Confluent's Kafka:
    broken: { image: 'confluentinc/cp-kafka:7.7.0', port: 9092, readOnlyRoot: true }
    fix: { emptyDirs: [/etc/kafka] }
    says: '/etc/kafka'
  OpenSearch:
    broken: { image: 'opensearchproject/opensearch:2.17.0', port: 9200, readOnlyRoot: true, emptyDirs: [/tmp] }
    fix: { emptyDirs: [/tmp, /usr/share/opensearch/config] }
    says: 'its keystore'
  Consul:
    broken: { image: 'hashicorp/consul:1.20', port: 8500, secret: { mountPath: /consul/config } }
    fix: { env: { CONSUL_DISABLE_PERM_MGMT: 'true' } }
    says: 'changes the owner of /consul/config'
  the log of MongoDB:
    broken: { image: 'mongo:8.0', port: 27017, readOnlyRoot: true, emptyDirs: [/tmp], args: [--logpath, /var/log/mongod.log] }
    fix: { emptyDirs: [/tmp, /var/log] }
    says: 'its log to /var/log/mongod.log'
    shows: 'Failed to open /var/log/mongod.log'
  the log of MySQL:
    broken: { image: 'mysql:8.4', port: 3306, readOnlyRoot: true, emptyDirs: [/tmp, /var/run/mysqld], args: [--log-error=/var/log/mysql/error.log] }
    fix: { args: [] }
    says: 'its log to /var/log/mysql/error.log'
    shows: 'Read-only file system'
  the process id of MySQL:
    broken: { image: 'mysql:8.4', port: 3306, readOnlyRoot: true, emptyDirs: [/tmp, /var/run/mysqld], args: [--pid-file=/var/log/mysql.pid] }
    fix: { args: [--pid-file=/tmp/mysql.pid] }
    says: 'its process id'
    shows: 'Read-only file system'
  a script of a ConfigMap that edits a path in a variable:
    broken:
      image: 'redis:7.0'
      port: 6379
      command: [sh, /scripts/start.sh]
      files: { /scripts/start.sh: "set -e\nCONF=/conf/a.conf\necho appendonly yes>>$CONF\nexec redis-server $CONF", /conf/a.conf: '' }
    fix: { files: { /scripts/start.sh: "set -e\nCONF=/data/a.conf\necho port 6379 >>$CONF\nexec redis-server $CONF" } }
    says: 'echo changes /conf/a.conf'
    shows: 'Read-only file system'
  a ConfigMap in the directory that the entry point of MongoDB takes over:
    broken: { image: 'mongo:8.0', port: 27017, files: { /data/configdb/mongod.conf: '' } }
    fix: { files: { /conf/mongod.conf: '' } }
    says: 'changes the owner of /data/configdb/mongod.conf'
  a ConfigMap in the data of Postgres:
    broken: { image: 'postgres:16', port: 5432, emptyDirs: [/var/lib/postgresql/data], files: { /var/lib/postgresql/data/pg_hba.conf: '' } }
    fix: { files: { /conf/pg_hba.conf: '' } }
    says: 'changes the owner of /var/lib/postgresql/data/pg_hba.conf'
  a ConfigMap in the data of MySQL:
    broken: { image: 'mysql:8.4', port: 3306, files: { /var/lib/mysql/my.cnf: '' } }
    fix: { files: { /etc/my.cnf: '' } }
    says: 'changes the owner of /var/lib/mysql/my.cnf'
  a ConfigMap in the data of Redis:
    broken: { image: 'redis:7.0', port: 6379, files: { /data/redis.conf: '' } }
    fix: { pod: { securityContext: { runAsUser: 999 } } }
    says: 'changes the owner of /data/redis.conf'
  the user of ClickHouse:
    broken: { image: 'clickhouse/clickhouse-server:24.8', port: 8123, env: { CLICKHOUSE_USER: shop }, secret: { mountPath: /etc/clickhouse-server/users.d } }
    fix: { secret: { mountPath: /etc/clickhouse-server/users.d/a.xml, subPath: key } }
    says: 'users.d/default-user.xml'
  the log of Elasticsearch:
    broken: { image: 'elasticsearch:8.15.0', port: 9200, readOnlyRoot: true, emptyDirs: [/tmp, /usr/share/elasticsearch/config] }
    fix: { emptyDirs: [/tmp, /usr/share/elasticsearch/config, /usr/share/elasticsearch/logs] }
    says: 'the log of its JVM'
  Bitnami's ZooKeeper:
    broken: { image: 'bitnami/zookeeper:3.9', port: 2181, readOnlyRoot: true }
    fix: { emptyDirs: [/opt/bitnami/zookeeper/conf] }
    says: 'writes to /opt/bitnami/zookeeper/conf'

key-file-mode:
  Postgres with the default mode:
    broken:
      image: 'postgres:15'
      port: 5432
      args: [-c, ssl=on, -c, ssl_cert_file=/tls/tls.crt, -c, ssl_key_file=/tls/tls.key]
      secret: { mountPath: /tls }
    fix: { secret: { mountPath: /tls, defaultMode: 0o440 }, pod: { securityContext: { fsGroup: 999 } } }
    says: 'mode 0644'
    shows: 'has group or world access'
  Postgres without fsGroup:
    broken:
      image: 'postgres:15'
      port: 5432
      args: [-c, ssl=on, -c, ssl_cert_file=/tls/tls.crt, -c, ssl_key_file=/tls/tls.key]
      secret: { mountPath: /tls, defaultMode: 0o600 }
    fix: { secret: { mountPath: /tls, defaultMode: 0o440 }, pod: { securityContext: { fsGroup: 999 } } }
    says: 'cannot read it'
    shows: 'Permission denied'
  MongoDB with the default mode:
    broken: { image: 'mongo:8.0', port: 27017, args: [--replSet, db, --keyFile, /keys/key], secret: { mountPath: /keys } }
    fix: { args: [--replSet, db, --keyFile, /copy/key], emptyDirs: [/copy], init: install -o 999 -m 400 /keys/key /copy/key }
    says: 'mode 0644'
    shows: 'too open'
  MongoDB with fsGroup:
    broken:
      image: 'mongo:8.0'
      port: 27017
      args: [--replSet, db, --keyFile, /keys/key]
      secret: { mountPath: /keys, defaultMode: 0o400 }
      pod: { securityContext: { fsGroup: 999 } }
    fix: { args: [--replSet, db, --keyFile, /copy/key], emptyDirs: [/copy], init: install -o 999 -m 400 /keys/key /copy/key }
    says: 'mode 0440, since fsGroup'
    shows: 'too open'
  RabbitMQ:
    broken:
      image: 'rabbitmq:3.10'
      port: 5672
      secret: { mountPath: /var/lib/rabbitmq/.erlang.cookie, subPath: key }
      pod: { securityContext: { runAsUser: 999 } }
    fix: { secret: { mountPath: /keys }, emptyDirs: [/var/lib/rabbitmq], init: install -m 400 /keys/key /var/lib/rabbitmq/.erlang.cookie }
    says: 'mode 0644'
    shows: 'accessible by owner only'
  CockroachDB with a decimal mode:
    broken:
      image: 'cockroachdb/cockroach:v24.1.0'
      port: 26257
      args: [start, --certs-dir=/certs]
      secret: { mountPath: /certs, defaultMode: 400 }
    fix: { secret: { mountPath: /certs, defaultMode: 0o400 } }
    says: 'mode 0620'
  Redis with a key that only root reads:
    broken:
      image: 'redis:7.0'
      port: 6379
      args: [--port, '0', --tls-port, '6379', --tls-cert-file, /tls/tls.crt, --tls-key-file, /tls/tls.key, --tls-ca-cert-file, /tls/tls.crt]
      secret: { mountPath: /tls, defaultMode: 0o400 }
    fix: { pod: { securityContext: { fsGroup: 999 } } }
    says: 'cannot read it'
    shows: 'Permission denied'
  Bitnami's Postgres:
    broken:
      image: 'bitnami/postgresql:16'
      port: 5432
      env: { POSTGRESQL_ENABLE_TLS: 'yes', POSTGRESQL_TLS_KEY_FILE: /tls/tls.key }
      secret: { mountPath: /tls }
    fix: { secret: { mountPath: /tls, defaultMode: 0o440 }, pod: { securityContext: { fsGroup: 1001 } } }
    says: 'mode 0644'

listen-address-reachable:
  MongoDB without its entry point:
    broken: { image: 'mongo:8.0', port: 27017, command: [mongod] }
    fix: { command: [mongod, --bind_ip_all] }
    says: 'command skips the entry point'
    shows: 'answers on loopback only'
  MongoDB with a file:
    broken: { image: 'mongo:8.0', port: 27017, args: [--config, /conf/mongod.conf], files: { /conf/mongod.conf: "net:\n  bindIp: 127.0.0.1" } }
    fix: { files: { /conf/mongod.conf: "net:\n  bindIp: 0.0.0.0" } }
    says: 'net.bindIp is "127.0.0.1"'
    shows: 'answers on loopback only'
  Redis:
    broken: { image: 'redis:7.0', port: 6379, args: [/conf/redis.conf], files: { /conf/redis.conf: bind 127.0.0.1 -::1 } }
    fix: { files: { /conf/redis.conf: bind 0.0.0.0 -::1 } }
    says: 'bind is'
    shows: 'answers on loopback only'
  Postgres:
    broken: { image: 'postgres:15', port: 5432, args: [-c, listen_addresses=127.0.0.1] }
    fix: { args: [-c, listen_addresses=0.0.0.0] }
    says: 'listen_addresses is'
    shows: 'answers on loopback only'
  Postgres with a file that sets no address:
    broken: { image: 'postgres:15', port: 5432, args: [-c, config_file=/conf/pg.conf], files: { /conf/pg.conf: max_connections = 50 } }
    fix: { files: { /conf/pg.conf: "listen_addresses = '*'" } }
    says: 'no address is set'
    shows: 'answers on loopback only'
  MySQL:
    broken: { image: 'mysql:8.4', port: 3306, args: [--bind-address=127.0.0.1] }
    fix: { args: [--bind-address=0.0.0.0] }
    says: '--bind-address is'
    shows: 'answers on loopback only'
  etcd by default:
    broken: { image: 'quay.io/coreos/etcd:v3.6.5', port: 2379, command: [etcd] }
    fix: { args: ['--listen-client-urls=http://0.0.0.0:2379', '--advertise-client-urls=http://192.0.2.1:2379'] }
    says: 'no address is set'
    shows: 'answers on loopback only'
  NATS:
    broken: { image: 'nats:2.9', port: 4222, args: [--addr, 127.0.0.1] }
    fix: { args: [--addr, 0.0.0.0] }
    says: '--addr is'
    shows: 'answers on loopback only'
  Memcached:
    broken: { image: 'memcached:1.6', port: 11211, args: [-l, 127.0.0.1] }
    fix: { args: [-l, 0.0.0.0] }
    says: '-l is'
    shows: 'answers on loopback only'
  Prometheus:
    broken: { image: 'prom/prometheus:v2.42.0', port: 9090, args: [--config.file=/dev/null, '--web.listen-address=127.0.0.1:9090'] }
    fix: { args: [--config.file=/dev/null, '--web.listen-address=0.0.0.0:9090'] }
    says: '--web.listen-address is'
    shows: 'answers on loopback only'
  nginx:
    broken: { image: 'nginx:1.22', port: 80, files: { /etc/nginx/nginx.conf: 'events {} http { server { listen 127.0.0.1:80; } }' } }
    fix: { files: { /etc/nginx/nginx.conf: 'events {} http { server { listen 0.0.0.0:80; } }' } }
    says: 'listen is'
    shows: 'answers on loopback only'
  RabbitMQ:
    broken: { image: 'rabbitmq:3.10', port: 5672, files: { /etc/rabbitmq/rabbitmq.conf: 'listeners.tcp.default = 127.0.0.1:5672' } }
    fix: { files: { /etc/rabbitmq/rabbitmq.conf: 'listeners.tcp.default = 0.0.0.0:5672' } }
    says: 'listeners.tcp.default is'
    shows: 'answers on loopback only'
  Valkey in a script:
    broken: { image: 'valkey/valkey:8.0', port: 6379, command: [sh, -c, 'ulimit -n 4096; exec valkey-server --bind 127.0.0.1'] }
    fix: { command: [sh, -c, 'ulimit -n 4096; exec valkey-server --bind 0.0.0.0'] }
    says: '--bind is'
  Kafka:
    broken: { image: 'apache/kafka:4.1.0', port: 9092, env: { KAFKA_LISTENERS: 'PLAINTEXT://127.0.0.1:9092,CONTROLLER://:9093' } }
    fix: { env: { KAFKA_LISTENERS: 'PLAINTEXT://0.0.0.0:9092,CONTROLLER://:9093' } }
    says: 'KAFKA_LISTENERS is'
  Vault:
    broken:
      image: 'hashicorp/vault:1.18'
      port: 8200
      args: [server]
      env: { VAULT_LOCAL_CONFIG: '{"listener": [{"tcp": {"address": "127.0.0.1:8200"}}]}' }
    fix: { env: { VAULT_LOCAL_CONFIG: '{"listener": [{"tcp": {"address": "0.0.0.0:8200"}}]}' } }
    says: 'listener.tcp.address is'
  Consul:
    broken: { image: 'hashicorp/consul:1.20', port: 8500, args: [agent, -server] }
    fix: { args: [agent, -server, -client=0.0.0.0] }
    says: 'no address is set'
  Cassandra:
    broken: { image: 'cassandra:4.1', port: 9042, command: [cassandra, -f] }
    fix: { command: [docker-entrypoint.sh, cassandra, -f] }
    says: 'command skips'
  Elasticsearch:
    broken: { image: 'elasticsearch:8.15.0', port: 9200, files: { /usr/share/elasticsearch/config/elasticsearch.yml: 'cluster.name: shop' } }
    fix: { env: { network.host: 0.0.0.0 } }
    says: 'a mount hides'
  ClickHouse:
    broken:
      image: 'clickhouse/clickhouse-server:24.8'
      port: 8123
      files: { /etc/clickhouse-server/config.d/docker_related_config.xml: <clickhouse><listen_host>127.0.0.1</listen_host></clickhouse> }
    fix: { files: { /etc/clickhouse-server/config.d/docker_related_config.xml: <clickhouse><listen_host>0.0.0.0</listen_host></clickhouse> } }
    says: 'listen_host is'
  MongoDB in a script of a ConfigMap:
    broken: { image: 'mongo:8.0', port: 27017, command: [sh, /scripts/start.sh], files: { /scripts/start.sh: exec mongod } }
    fix: { files: { /scripts/start.sh: exec mongod --bind_ip_all } }
    says: 'command skips the entry point'
    shows: 'answers on loopback only'
  the monitoring port of NATS:
    broken: { image: 'nats:2.9', port: 8222, args: [-m, '8222', -a, 127.0.0.1] }
    fix: { args: [-m, '8222'] }
    says: '-a is'
    shows: 'answers on loopback only'
  Sentinel:
    broken: { image: 'redis:7.0', port: 26379, command: [sh, -c, 'touch /data/s.conf; exec redis-server /data/s.conf --sentinel --bind 127.0.0.1'] }
    fix: { command: [sh, -c, 'touch /data/s.conf; exec redis-server /data/s.conf --sentinel --bind 0.0.0.0'] }
    says: 'port 26379'
    shows: 'answers on loopback only'
  Vault for development without its entry point:
    broken: { image: 'hashicorp/vault:1.18', port: 8200, command: [vault, server, -dev] }
    fix: { args: ['-dev-listen-address=0.0.0.0:8200'] }
    says: 'command skips'
  Cassandra with a variable that only its entry point reads:
    broken: { image: 'cassandra:4.1', port: 9042, command: [cassandra, -f], env: { CASSANDRA_RPC_ADDRESS: 0.0.0.0 } }
    fix: { command: [docker-entrypoint.sh, cassandra, -f] }
    says: 'command skips'
  Kafka with an override:
    broken: { image: 'apache/kafka:4.1.0', port: 9092, command: [kafka-server-start.sh, --override, 'listeners=PLAINTEXT://localhost:9092'] }
    fix: { command: [kafka-server-start.sh, --override, 'listeners=PLAINTEXT://:9092'] }
    says: '--listeners is'
  Elasticsearch with an address for HTTP alone:
    broken: { image: 'elasticsearch:8.15.0', port: 9200, env: { http.host: 127.0.0.1 } }
    fix: { env: { network.host: 127.0.0.1, http.host: 0.0.0.0 } }
    says: 'http.host is'
  Neo4j:
    broken: { image: 'neo4j:5.26', port: 7474, env: { NEO4J_server_default__listen__address: localhost } }
    fix: { env: { NEO4J_server_default__listen__address: localhost, NEO4J_server_http_listen__address: '0.0.0.0:7474' } }
    says: 'port 7474'
  the console of MinIO:
    broken: { image: 'minio/minio', port: 9001, args: [server, /data, --console-address, '127.0.0.1:9001'] }
    fix: { args: [server, /data, --console-address, ':9001'] }
    says: '--console-address is'
  the management of RabbitMQ:
    broken: { image: 'rabbitmq:3.10', port: 15672, files: { /etc/rabbitmq/rabbitmq.conf: management.tcp.ip = 127.0.0.1 } }
    fix: { files: { /etc/rabbitmq/rabbitmq.conf: management.tcp.ip = 0.0.0.0 } }
    says: 'management.tcp.ip is'
  CockroachDB:
    broken: { image: 'cockroachdb/cockroach:v24.1.0', port: 26257, args: [start, '--listen-addr=:26357', '--sql-addr=localhost:26257'] }
    fix: { args: [start, '--listen-addr=:26357', '--sql-addr=:26257'] }
    says: '--sql-addr is'

probe-scheme-matches:
  etcd:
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
  Prometheus:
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
  NATS:
    broken:
      image: 'nats:2.9'
      port: 8222
      args: [--https_port, '8222', --tls, --tlscert, /tls/tls.crt, --tlskey, /tls/tls.key]
      secret: { mountPath: /tls }
      http: { path: /healthz }
    fix: { http: { path: /healthz, scheme: HTTPS } }
    says: 'its HTTPS port'
    shows: 'answers only with TLS'
  nginx:
    broken:
      image: 'nginx:1.22'
      port: 443
      files: { /etc/nginx/nginx.conf: 'events {} http { server { listen 443 ssl; ssl_certificate /tls/tls.crt; ssl_certificate_key /tls/tls.key; return 200; } }' }
      secret: { mountPath: /tls }
      http: { path: / }
    fix: { http: { path: /, scheme: HTTPS } }
    says: 'listen'
    shows: 'answers only with TLS'
  RabbitMQ:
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
  Vault:
    broken:
      image: 'hashicorp/vault:1.18'
      port: 8200
      args: [server]
      files: { /vault/config/a.hcl: "listener \"tcp\" {\n address = \"[::]:8200\"\n tls_cert_file = \"/tls/tls.crt\"\n}" }
      http: { path: / }
    fix: { http: { path: /, scheme: HTTPS } }
    says: 'tls_cert_file'
  Elasticsearch:
    broken: { image: 'elasticsearch:8.15.0', port: 9200, env: { xpack.security.http.ssl.enabled: 'true' }, http: { path: / } }
    fix: { http: { path: /, scheme: HTTPS } }
    says: 'ssl.enabled'
  OpenSearch by default:
    broken: { image: 'opensearchproject/opensearch:2.17.0', port: 9200, http: { path: / } }
    fix: { env: { DISABLE_SECURITY_PLUGIN: 'true' } }
    says: 'the default of its image'
  Grafana:
    broken: { image: 'grafana/grafana:11.2.0', port: 3000, files: { /etc/grafana/grafana.ini: "[server]\nprotocol = https" }, http: { path: / } }
    fix: { http: { path: /, scheme: HTTPS } }
    says: 'server.protocol'
  InfluxDB:
    broken: { image: 'influxdb:2.7', port: 8086, env: { INFLUXD_TLS_CERT: /tls/tls.crt }, http: { path: / } }
    fix: { http: { path: /, scheme: HTTPS } }
    says: 'INFLUXD_TLS_CERT'
  Qdrant:
    broken: { image: 'qdrant/qdrant:v1.12.0', port: 6333, env: { QDRANT__SERVICE__ENABLE_TLS: 'true' }, http: { path: / } }
    fix: { http: { path: /, scheme: HTTPS } }
    says: 'ENABLE_TLS'
  MinIO:
    broken: { image: 'minio/minio', port: 9000, args: [server, /data, --certs-dir, /certs], files: { /certs/public.crt: '' }, http: { path: / } }
    fix: { http: { path: /, scheme: HTTPS } }
    says: '/certs/public.crt'
  etcd in both branches of a script:
    broken:
      image: 'quay.io/coreos/etcd:v3.6.5'
      port: 2379
      command: [sh, -c, 'URL=https://0.0.0.0:2379; if [ -d /data/member ]; then exec etcd --listen-client-urls $URL; fi; exec etcd --name a --listen-client-urls $URL']
      http: { path: /readyz }
    fix: { http: { path: /readyz, scheme: HTTPS } }
    says: '--listen-client-urls'
  Consul with settings in an option:
    broken: { image: 'hashicorp/consul:1.20', port: 8501, args: [agent, '-hcl=ports { https = 8501 }'], http: { path: / } }
    fix: { http: { path: /, scheme: HTTPS } }
    says: 'its HTTPS port'
  Bitnami's MinIO:
    broken: { image: 'bitnami/minio:2024', port: 9000, env: { MINIO_SCHEME: https }, http: { path: / } }
    fix: { env: { MINIO_SCHEME: http } }
    says: 'MINIO_SCHEME'

discovery-permitted:
  RabbitMQ:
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
  Consul:
    broken: { image: 'hashicorp/consul:1.20', port: 8500, args: [agent, -retry-join=provider=k8s label_selector=app=db] }
    fix:
      objects:
        - { apiVersion: rbac.authorization.k8s.io/v1, kind: Role, rules: [{ apiGroups: [''], resources: [pods], verbs: [list] }] }
        - *binding
    says: 'list pods'
  Neo4j:
    broken: { image: 'neo4j:5.26', port: 7687, env: { NEO4J_dbms_cluster_discovery_resolver__type: K8S } }
    fix:
      objects:
        - { apiVersion: rbac.authorization.k8s.io/v1, kind: Role, rules: [{ apiGroups: [''], resources: [services], verbs: [list] }] }
        - *binding
    says: 'list services'
  Patroni:
    broken: { image: 'postgres:15', port: 5432, env: { PATRONI_KUBERNETES_LABELS: '{app: db}' } }
    fix:
      objects:
        - { apiVersion: rbac.authorization.k8s.io/v1, kind: Role, rules: [{ apiGroups: [''], resources: [pods], verbs: [list, patch] }] }
        - *binding
    says: 'list pods'
  Vault with a role that only reads:
    broken:
      image: 'hashicorp/vault:1.18'
      port: 8200
      files: { /vault/config/a.hcl: 'service_registration "kubernetes" {}' }
      objects: [{ apiVersion: rbac.authorization.k8s.io/v1, kind: Role, rules: [{ apiGroups: [''], resources: [pods], verbs: [get] }] }, *binding]
    fix:
      objects: [{ apiVersion: rbac.authorization.k8s.io/v1, kind: Role, rules: [{ apiGroups: [''], resources: [pods], verbs: [get, patch] }] }, *binding]
    says: 'has to patch pods'
  Cassandra:
    broken: { image: 'cassandra:4.1', port: 9042, env: { CASSANDRA_SEED_PROVIDER: io.k8s.cassandra.KubernetesSeedProvider } }
    fix: { env: { CASSANDRA_SEED_PROVIDER: io.k8s.cassandra.KubernetesSeedProvider, CASSANDRA_SEEDS: db-0.db } }
    says: 'get endpoints'
  kubectl in an init container:
    broken: { image: 'redis:7.0', port: 6379, init: 'PEERS=$(kubectl get pods -l app=db -o name)' }
    fix:
      objects: [{ apiVersion: rbac.authorization.k8s.io/v1, kind: Role, rules: [{ apiGroups: [''], resources: [pods], verbs: [list] }] }, *binding]
    says: 'list pods'

peer-name-levels:
  a name that lacks the namespace:
    broken: { image: 'cassandra:4.1', port: 9042, env: { SEED: db-0.db.svc.cluster.local } }
    fix: { env: { SEED: db-0.db.shop.svc } }
    says: 'lacks the namespace'
  a name that lacks the governing Service:
    broken: { image: 'cassandra:4.1', port: 9042, env: { POD_NAME: { fieldRef: { fieldPath: metadata.name } }, SEED: $(POD_NAME).shop.svc } }
    fix: { env: { POD_NAME: { fieldRef: { fieldPath: metadata.name } }, SEED: $(POD_NAME).db.shop.svc } }
    says: 'lacks the governing Service'
  a name that has a level too many:
    broken: { image: 'cassandra:4.1', port: 9042, env: { SEED: db-0.db.db.shop.svc } }
    fix: { env: { SEED: db-0.db.shop.svc } }
    says: 'has an extra part'
  a name that lacks svc:
    broken:
      image: 'cassandra:4.1'
      port: 9042
      env: { POD_NAME: { fieldRef: { fieldPath: metadata.name } }, SEED: $(POD_NAME).db.shop.cluster.local }
    fix: { env: { POD_NAME: { fieldRef: { fieldPath: metadata.name } }, SEED: $(POD_NAME).db.shop.svc } }
    says: 'lacks svc'
  bare names of pods:
    broken: { image: 'zookeeper:3.9', port: 2181, replicas: 2, env: { ZOO_SERVERS: 'server.1=db-0:2888 server.2=db-1:2888' } }
    fix: { env: { ZOO_SERVERS: 'server.1=db-0.db:2888 server.2=db-1.db:2888' } }
    says: '"db-0" lacks the governing Service'
  a level that comes from a variable:
    broken: { image: 'cassandra:4.1', port: 9042, env: { SERVICE: db.shop, SEED: db-0.$(SERVICE).shop.svc } }
    fix: { env: { SERVICE: db, SEED: db-0.$(SERVICE).shop.svc } }
    says: 'an extra part'
  the suffix of RabbitMQ:
    broken:
      image: 'rabbitmq:3.10'
      port: 5672
      files: { /etc/rabbitmq/rabbitmq.conf: cluster_formation.k8s.hostname_suffix = .shop.svc.cluster.local }
    fix: { files: { /etc/rabbitmq/rabbitmq.conf: cluster_formation.k8s.hostname_suffix = .db.shop.svc.cluster.local } }
    says: 'lacks the governing Service'
  a bare name among the seeds:
    broken: { image: 'elasticsearch:8.15.0', port: 9200, replicas: 2, env: { discovery.seed_hosts: 'db-0,db-1' } }
    fix: { env: { discovery.seed_hosts: db, cluster.initial_master_nodes: 'db-0,db-1' } }
    says: '"db-0" lacks the governing Service'
  names that a loop makes:
    broken: { image: 'redis:7.0', port: 6379, init: 'for i in 0 1; do nslookup db-$i.shop.svc; done' }
    fix: { init: 'for i in 0 1; do nslookup db-$i.db.shop.svc; done' }
    says: 'lacks the governing Service'
  levels in the wrong order:
    broken: { image: 'cassandra:4.1', port: 9042, env: { SEED: db-0.shop.db.svc } }
    fix: { env: { SEED: db-0.db.shop.svc } }
    says: 'has the namespace before the Service'

expected-members-exist:
  Redis:
    broken: { image: 'redis:7.0', port: 6379, args: [--min-replicas-to-write, '1'] }
    fix: { args: [--min-replicas-to-write, '0'] }
    says: 'needs 2 members, but replicas provides only 1'
    shows: 'NOREPLICAS'
    client: 'redis-cli -e set a b'
  Consul:
    broken: { image: 'hashicorp/consul:1.20', port: 8500, args: [agent, -server, -bootstrap-expect=3, -retry-join=db-0.db] }
    fix: { replicas: 3 }
    says: 'no leader'
  Kafka:
    broken: { image: 'apache/kafka:4.1.0', port: 9092, env: { KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: '3' } }
    fix: { replicas: 3 }
    says: 'no consumer group'
  Loki:
    broken:
      image: 'grafana/loki:3.2.0'
      port: 3100
      args: [-config.file=/conf/loki.yaml]
      files: { /conf/loki.yaml: "common:\n  replication_factor: 3" }
    fix: { replicas: 2 }
    says: 'needs 2 members'
  Neo4j:
    broken: { image: 'neo4j:5.26', port: 7687, env: { NEO4J_dbms_cluster_minimum__initial__system__primaries__count: '3' } }
    fix: { replicas: 3 }
    says: 'no cluster forms'
  Kafka's transactions:
    broken: { image: 'apache/kafka:4.1.0', port: 9092, env: { KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: '3' } }
    fix: { replicas: 3 }
    says: 'no transactional producer'
  Confluent's Kafka by default:
    broken: { image: 'confluentinc/cp-kafka:7.7.0', port: 9092 }
    fix: { env: { KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: '1' } }
    says: 'is 3 by default'
  Sentinel:
    broken:
      image: 'redis:7.0'
      port: 26379
      command: [sh, -c, 'cp /conf/sentinel.conf /data/sentinel.conf; exec redis-sentinel /data/sentinel.conf']
      files: { /conf/sentinel.conf: "sentinel monitor main 192.0.2.2 6379 2\nsentinel parallel-syncs main 1" }
    fix: { replicas: 3 }
    says: 'the quorum of sentinel monitor is 2'
  Bitnami's Postgres:
    broken: { image: 'bitnami/postgresql:16', port: 5432, env: { POSTGRESQL_NUM_SYNCHRONOUS_REPLICAS: '1' } }
    fix: { replicas: 2 }
    says: 'needs 2 members'

required-setting-present:
  Postgres without a password:
    broken: { image: 'postgres:17', env: { POSTGRES_USER: app, POSTGRES_PASSWORD: '' }, claim: /var/lib/postgresql/data, init: chown -R 999 /var/lib/postgresql/data }
    fix: { env: { POSTGRES_PASSWORD: &secret { secretKeyRef: { name: login, key: password } } } }
    says: 'has no superuser password; the image exits instead of creating the database'
  PostGIS with another method than trust:
    broken: { image: 'postgis/postgis:17-3.5', env: { POSTGRES_HOST_AUTH_METHOD: md5 } }
    fix: { env: { POSTGRES_HOST_AUTH_METHOD: trust } }
    says: 'has no superuser password'
  Bitnami's Postgres:
    broken: { image: 'bitnamilegacy/postgresql:16', env: { ALLOW_EMPTY_PASSWORD: 'no' } }
    fix: { env: { POSTGRES_PASSWORD_FILE: /run/secrets/password } }
    says: 'has no password'
  MySQL with only the password of a user:
    broken: { image: 'mysql:8.4', emptyDirs: [/certs], init: cp /a /certs, env: { MYSQL_USER: app, MYSQL_PASSWORD: *secret } }
    fix: { env: { MYSQL_RANDOM_ROOT_PASSWORD: '1' } }
    says: 'has no root password'
  Bitnami's MySQL:
    broken: { image: 'bitnamilegacy/mysql:8.4' }
    fix: { env: { MYSQL_REPLICATION_MODE: slave } }
    says: 'has no password'
  MariaDB with a Secret that has other keys:
    broken: { image: 'mariadb:11', envFrom: [{ secretRef: { name: db } }], objects: [{ apiVersion: v1, kind: Secret, stringData: { ROOT_PASSWORD: a } }] }
    fix: { objects: [{ apiVersion: v1, kind: Secret, stringData: { MYSQL_ROOT_PASSWORD: a } }] }
    says: 'has no root password'
  MariaDB with a replication user:
    broken: { image: 'mariadb:11', env: { MARIADB_ROOT_PASSWORD: *secret, MARIADB_REPLICATION_USER: copy } }
    fix: { env: { MARIADB_ROOT_PASSWORD: *secret, MARIADB_REPLICATION_USER: copy, MARIADB_REPLICATION_PASSWORD: *secret } }
    says: 'has no replication password'
  Bitnami's Redis:
    broken: { image: 'bitnamilegacy/redis:7.4' }
    fix: { env: { ALLOW_EMPTY_PASSWORD: 'yes' } }
    says: 'has no password'
  Bitnami's Valkey:
    broken: { image: 'bitnamilegacy/valkey:8.1', env: { REDIS_PASSWORD: *secret } }
    fix: { env: { VALKEY_PASSWORD: *secret } }
    says: 'has no password'
  a replica of Redis with a password:
    broken: { image: 'redis:8', args: [--replicaof, main, '6379', --requirepass, $(WORD)] }
    fix: { args: [--replicaof, main, '6379', --requirepass, $(WORD), --masterauth, $(WORD)] }
    says: 'has no password for its primary'
  a TLS port of Valkey:
    broken: { image: 'valkey/valkey:9', args: [/c/v.conf], files: { /c/v.conf: tls-port 6379 } }
    fix: { files: { /c/v.conf: "tls-port 6379\ntls-cert-file /k/tls.crt" } }
    says: 'has no certificate for its TLS port'
  a replica of Redis with TLS:
    broken: { image: 'redis:8', args: [/c/r.conf], files: { /c/r.conf: "port 0\ntls-port 6379\ntls-cert-file /k/c\nreplicaof main 6379" } }
    fix: { args: [/c/r.conf, --tls-replication, 'yes'] }
    says: 'has no TLS for replication'
  MongoDB with a user:
    broken: { image: 'mongo:8', env: { MONGO_INITDB_ROOT_USERNAME: root } }
    fix: { env: { MONGO_INITDB_ROOT_USERNAME: root, MONGO_INITDB_ROOT_PASSWORD: *secret } }
    says: 'has no MONGO_INITDB_ROOT_PASSWORD'
  a replica set with a root user:
    broken: { image: 'mongo:8', args: [--replSet, rs0], env: { MONGO_INITDB_ROOT_USERNAME: *secret, MONGO_INITDB_ROOT_PASSWORD: *secret } }
    fix: { args: [--replSet, rs0, --keyFile, /k/key] }
    says: 'has no key file'
  a replica set with authorization in its file:
    broken: { image: 'mongo:8', command: [mongod, -f, /c/m.conf], files: { /c/m.conf: "replication:\n  replSetName: rs0\nsecurity:\n  authorization: enabled" } }
    fix: { command: [mongod, -f, /c/m.conf, --clusterAuthMode, x509] }
    says: 'has no key file'
  Bitnami's replica set:
    broken: { image: 'bitnamilegacy/mongodb:8.0', env: { MONGODB_REPLICA_SET_MODE: primary, MONGODB_ROOT_PASSWORD: *secret } }
    fix: { env: { MONGODB_REPLICA_SET_MODE: primary, MONGODB_ROOT_PASSWORD: *secret, MONGODB_REPLICA_SET_KEY: *secret } }
    says: 'has no replica set key'
  Cassandra without seeds:
    broken: { image: 'cassandra:5', replicas: 3 }
    fix: { replicas: 1 }
    says: 'has no seeds'
  RabbitMQ without a cookie:
    broken: { image: 'rabbitmq:4.1', replicas: 3, claim: /var/lib/rabbitmq, files: { /etc/rabbitmq/rabbitmq.conf: cluster_formation.peer_discovery_backend = k8s } }
    fix: { secret: { mountPath: /var/lib/rabbitmq/.erlang.cookie, subPath: key } }
    says: 'has no shared Erlang cookie'
  ZooKeeper without its members:
    broken: { image: 'zookeeper:3.9', replicas: 3 }
    fix: { files: { /conf/zoo.cfg: 'server.1=db-0.db:2888:3888' } }
    says: 'each pod runs a separate server'
  Bitnami's ZooKeeper:
    broken: { image: 'bitnamilegacy/zookeeper:3.9' }
    fix: { env: { ALLOW_ANONYMOUS_LOGIN: 'yes' } }
    says: 'requires or waives authentication'
  Confluent's ZooKeeper:
    broken: { image: 'confluentinc/cp-zookeeper:7.9.0', env: { ZOOKEEPER_CLIENT_PORT: '2181', ZOOKEEPER_SERVERS: 'db-0.db:2888:3888' } }
    fix: { command: [sh, -c, 'export ZOOKEEPER_SERVER_ID=$((${HOSTNAME##*-} + 1)); exec /etc/confluent/docker/run'] }
    says: 'has no server ID'
  Kafka without voters:
    broken: { image: 'apache/kafka:4.1.0', env: { KAFKA_PROCESS_ROLES: controller, KAFKA_NODE_ID: '0', KAFKA_CONTROLLER_LISTENER_NAMES: C } }
    fix: { files: { /mnt/shared/config/server.properties: 'controller.quorum.bootstrap.servers=db-0.db:9093' } }
    says: 'has no list of controllers'
  Kafka with one variable:
    broken: { image: 'apache/kafka:4.1.0', env: { KAFKA_ADVERTISED_LISTENERS: 'PLAINTEXT://db:9092' } }
    fix: { env: {} }
    says: 'has no process.roles'
  Confluent's Kafka without a cluster id:
    broken:
      image: 'confluentinc/cp-kafka:8.0.0'
      env: { KAFKA_PROCESS_ROLES: controller, KAFKA_NODE_ID: '0', KAFKA_CONTROLLER_LISTENER_NAMES: C, KAFKA_CONTROLLER_QUORUM_VOTERS: '0@db-0.db:9093' }
    fix: { envFrom: [{ configMapRef: { name: elsewhere } }] }
    says: 'has no cluster ID'
  etcd that advertises nothing:
    broken: { image: 'quay.io/coreos/etcd:v3.6.5', command: [etcd, '--listen-client-urls=http://0.0.0.0:2379'] }
    fix: { env: { ETCD_ADVERTISE_CLIENT_URLS: 'http://db-0.db:2379' } }
    says: 'has no client URLs to advertise'
  etcd without its members:
    broken: { image: 'quay.io/coreos/etcd:v3.6.5', replicas: 3, command: [etcd] }
    fix: { command: [etcd, --discovery-srv=db.shop.svc.cluster.local] }
    says: 'has no list of members'
  Bitnami's etcd:
    broken: { image: 'bitnamilegacy/etcd:3.5' }
    fix: { env: { ALLOW_NONE_AUTHENTICATION: 'yes' } }
    says: 'has no password'
  Consul that expects no servers:
    broken: { image: 'hashicorp/consul:1.20', replicas: 3, args: [agent, -server, -retry-join=db] }
    fix: { args: [agent, -server, -retry-join=db, -bootstrap-expect=3] }
    says: 'has no number of servers to expect'
  Consul that joins nobody:
    broken: { image: 'hashicorp/consul:1.20', replicas: 3, args: [agent, -server, -bootstrap-expect=3] }
    fix: { objects: [{ apiVersion: batch/v1, kind: Job, spec: { template: { spec: { containers: [{ image: 'hashicorp/consul:1.20' }] } } } }] }
    says: 'has no address to join'
  Vault with Raft:
    broken: { image: 'hashicorp/vault:1.18', args: [server], files: { /vault/config/v.hcl: 'storage "raft" { path = "/vault/file" }' } }
    fix: { env: { VAULT_CLUSTER_ADDR: 'https://db-0.db:8201' } }
    says: 'has no cluster address'
  a cluster of JetStream:
    broken: { image: 'nats:2.11', args: [-c, /c/n.conf], files: { /c/n.conf: "jetstream { store_dir: /data }\ncluster { name: a, port: 6222, routes: [nats://db:6222] }" } }
    fix: { args: [-c, /c/n.conf, --name, $(POD_NAME)] }
    says: 'has no server name'
  MinIO with a user:
    broken: { image: 'minio/minio', args: [server, /data], env: { MINIO_ROOT_USER: admin } }
    fix: { env: { MINIO_ROOT_USER: admin, MINIO_ROOT_PASSWORD: *secret } }
    says: 'has no MINIO_ROOT_PASSWORD'
  CockroachDB that joins nobody:
    broken: { image: 'cockroachdb/cockroach:v25.2.0', args: [start, --insecure] }
    fix: { args: [start-single-node, --insecure] }
    says: 'has no address to join'
  the enterprise edition of Neo4j:
    broken: { image: 'neo4j:5.26-enterprise' }
    fix: { image: 'neo4j:5.26' }
    says: 'has no accepted license agreement'
  the setup of InfluxDB:
    broken: { image: 'influxdb:2.7', env: { DOCKER_INFLUXDB_INIT_MODE: setup, DOCKER_INFLUXDB_INIT_USERNAME: a, DOCKER_INFLUXDB_INIT_ORG: a, DOCKER_INFLUXDB_INIT_BUCKET: a } }
    fix: { env: {} }
    says: 'has no DOCKER_INFLUXDB_INIT_PASSWORD'
  a cluster of Qdrant:
    broken: { image: 'qdrant/qdrant:v1.15.0', env: { QDRANT__CLUSTER__ENABLED: 'true' } }
    fix: { command: [./qdrant, --uri, 'http://db-0.db:6335'] }
    says: 'has no address of its own'
  Elasticsearch without discovery:
    broken: { image: 'elasticsearch:7.17.28' }
    fix: { env: { transport.host: 127.0.0.1 } }
    says: 'has no discovery setting'
  Elasticsearch without its first voters:
    broken: { image: 'elasticsearch:7.17.28', replicas: 3, env: { discovery.seed_hosts: db } }
    fix: { env: { discovery.seed_hosts: masters } }
    says: 'has no cluster.initial_master_nodes'
  Elasticsearch 8 without TLS:
    broken: { image: 'elasticsearch:8.19.0', replicas: 3, env: { discovery.seed_hosts: db, cluster.initial_master_nodes: 'db-0,db-1,db-2' } }
    fix: { files: { /usr/share/elasticsearch/config/elasticsearch.yml: "network.host: 0.0.0.0\nxpack.security:\n  transport.ssl.enabled: true" } }
    says: 'has no TLS between its members'
  Elasticsearch 7 with security:
    broken: { image: 'elasticsearch:7.17.28', env: { discovery.seed_hosts: masters, xpack.security.enabled: 'true' } }
    fix: { env: { discovery.type: single-node, xpack.security.enabled: 'true' } }
    says: 'once it has stored its license'
  OpenSearch without a password:
    broken: { image: 'opensearchproject/opensearch:2.12.0', env: { discovery.type: single-node, plugins.security.disabled: 'true' } }
    fix: { image: 'opensearchproject/opensearch:2.11.1' }
    says: 'has no admin password'
  OpenSearch without certificates:
    broken: { image: 'opensearchproject/opensearch:3.6.0', env: { discovery.type: single-node, DISABLE_INSTALL_DEMO_CONFIG: 'true' } }
    fix: { env: { discovery.type: single-node, DISABLE_INSTALL_DEMO_CONFIG: 'true', DISABLE_SECURITY_PLUGIN: 'true' } }
    says: 'has no certificate for TLS between its members'
  OpenSearch without its first voters:
    broken: { image: 'opensearchproject/opensearch:3.6.0', env: { discovery.seed_hosts: db, DISABLE_SECURITY_PLUGIN: 'true' } }
    fix: { env: { discovery.seed_hosts: db, DISABLE_SECURITY_PLUGIN: 'true', cluster.initial_master_nodes: db-0 } }
    says: 'has no cluster.initial_cluster_manager_nodes'

member-list-usable:
  the voters of Kafka:
    broken: { image: 'apache/kafka:4.1.0', replicas: 3, env: { KAFKA_CONTROLLER_QUORUM_VOTERS: '1@localhost:9093' } }
    fix: { env: { KAFKA_CONTROLLER_QUORUM_VOTERS: '0@db-0.db:9093' } }
    says: 'at localhost, which in a pod is the pod itself'
  the members of ZooKeeper:
    broken: { image: 'zookeeper:3.9', replicas: 2, env: { ZOO_SERVERS: 'server.1=127.0.0.1:2888:3888;2181 server.2=127.0.0.1:2889:3889;2182' } }
    fix: { env: { ZOO_SERVERS: 'server.1=0.0.0.0:2888:3888;2181 server.2=db-1.db:2888:3888;2181' } }
    says: 'at 127.0.0.1,'
  the members of etcd:
    broken: { image: 'quay.io/coreos/etcd:v3.6.5', replicas: 3, command: [etcd, '--initial-cluster=a=http://[::1]:2380'] }
    fix: { replicas: 1 }
    says: 'at localhost,'
  the routes of NATS:
    broken: { image: 'nats:2.11', replicas: 3, args: [--routes, 'nats://route:word@127.0.0.1:6222'] }
    fix: { args: [--routes, 'nats://route:word@db:6222'] }
    says: '--routes lists the members of NATS at 127.0.0.1,'
  the nodes of RabbitMQ:
    broken: { image: 'rabbitmq:4.1', replicas: 3, files: { /etc/rabbitmq/rabbitmq.conf: cluster_formation.classic_config.nodes.1 = rabbit@localhost } }
    fix: { files: { /etc/rabbitmq/rabbitmq.conf: cluster_formation.classic_config.nodes.1 = rabbit@db-0.db } }
    says: 'at localhost,'
  a cluster of Galera:
    broken: { image: 'mariadb:11', replicas: 3, args: ['--wsrep-cluster-address=gcomm://127.0.0.1'] }
    fix: { args: ['--wsrep-cluster-address=gcomm://'] }
    says: 'at 127.0.0.1,'
  Consul that joins its first pod:
    broken: { image: 'hashicorp/consul:1.20', replicas: 3, args: [agent, -retry-join=db-0.db] }
    fix: { args: [agent, -retry-join=db-0.db, -retry-join=db-1.db] }
    says: 'names only "db-0.db" of the 3 pods; when that pod restarts'
  Elasticsearch with one seed:
    broken: { image: 'elasticsearch:8.19.0', replicas: 3, files: { /usr/share/elasticsearch/config/elasticsearch.yml: "discovery.seed_hosts:\n  - db-0.db:9300" } }
    fix: { env: { discovery.seed_hosts: db } }
    says: 'names only "db-0.db"'

member-address-stable:
  a cluster of Redis:
    broken: { image: 'redis:8', replicas: 3, claim: /data, args: [--cluster-enabled, 'yes'] }
    fix: { lifecycle: { postStart: { exec: { command: [sh, -c, 'redis-cli cluster meet $(getent hosts db | cut -d" " -f1 | head -1) 6379'] } } } }
    says: 'stores the IP addresses of the pods in nodes.conf, on the volume "data"'
  a cluster of Valkey that announces the address of its pod:
    broken: { image: 'valkey/valkey:9', replicas: 3, claim: /data, args: [--cluster-enabled, 'yes', --cluster-announce-ip, $(IP)], env: { IP: { fieldRef: { fieldPath: status.podIP } } } }
    fix: { env: { IP: *secret } }
    says: 'nodes.conf'
  etcd that advertises the address of its pod:
    broken:
      image: 'quay.io/coreos/etcd:v3.6.5'
      replicas: 3
      claim: /var/lib/etcd
      command: [etcd, '--initial-advertise-peer-urls=http://$(ADDRESS):2380']
      env: { ADDRESS: { fieldRef: { fieldPath: status.podIP } } }
    fix: { env: { ADDRESS: { fieldRef: { fieldPath: metadata.name } } } }
    says: 'in its list of members'
