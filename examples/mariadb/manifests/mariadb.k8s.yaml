apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: mariadb
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: mariadb
  name: mariadb
  namespace: mariadb
spec:
  clusterIP: None
  ports:
    - name: mysql
      port: 3306
      protocol: TCP
      targetPort: 3306
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/instance: mariadb
    app.kubernetes.io/name: mariadb
  type: ClusterIP
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    app.kubernetes.io/instance: mariadb
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: mariadb
  name: mariadb
  namespace: mariadb
spec:
  podManagementPolicy: OrderedReady
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: mariadb
      app.kubernetes.io/name: mariadb
  serviceName: mariadb
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: mariadb
        app.kubernetes.io/name: mariadb
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - podAffinityTerm:
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/instance: mariadb
                    app.kubernetes.io/name: mariadb
                topologyKey: kubernetes.io/hostname
              weight: 100
      automountServiceAccountToken: false
      containers:
        - args:
            - --datadir=/var/lib/mysql/data
            - --report-host=$(POD_NAME).mariadb.mariadb.svc.cluster.local
            - --skip-name-resolve
            - --log-bin
            - --log-slave-updates
            - --log-basename=mariadb
            - --sync-binlog=1
            - --gtid-strict-mode
            - --skip-slave-start
            - --slave-net-timeout=10
          command:
            - bash
            - -o
            - pipefail
            - -ec
            - |-
              [ -n "$MYSQL_PWD" ] && [ -n "$REPLICATION_PASSWORD" ] || { echo 'A password is empty.'; exit 1; }
              trap 'exit 1' TERM
              hex() { printf %s "$1" | od -An -v -tx1 | tr -d ' \n'; }
              cat > /tmp/start.sql <<END
              SET sql_log_bin = OFF;
              CREATE TABLE IF NOT EXISTS mysql.origin ENGINE = InnoDB SELECT HEX(RANDOM_BYTES(16)) AS password;
              SELECT password INTO @origin FROM mysql.origin;
              EXECUTE IMMEDIATE CONCAT('ALTER USER root@localhost IDENTIFIED BY PASSWORD ', QUOTE(PASSWORD(X'$(hex "$MYSQL_PWD")')));
              EXECUTE IMMEDIATE CONCAT('GRANT SELECT, SHOW VIEW, TRIGGER, EVENT, RELOAD, BINLOG MONITOR ON *.* TO replication IDENTIFIED BY PASSWORD ',
                QUOTE(PASSWORD(X'$(hex "$REPLICATION_PASSWORD")')));
              EXECUTE IMMEDIATE CONCAT('GRANT REPLICATION SLAVE ON *.* TO follower IDENTIFIED BY ', QUOTE(@origin));
              END
              remote() { MYSQL_PWD=$REPLICATION_PASSWORD "$@" --user=replication; }
              find_donor() {
                donor=mariadb-0.mariadb.mariadb.svc.cluster.local
                [ "$POD_ORDINAL" = 0 ] || { remote mariadb --host=$donor --connect-timeout=5 -e 'DO 1'; return; }
                others=$(getent hosts mariadb.mariadb.svc.cluster.local | awk -v own="$POD_IP" '$1 != own { print $1 }') || return
                donor=$(for host in $others; do
                  remote mariadb --host=$host --connect-timeout=5 -Ne "SELECT SUBSTRING_INDEX(@@gtid_current_pos, '-', -1), '$host'"
                done | sort -n | tail -1 | cut -f2)
                [ -z "$others" ] || [ -n "$donor" ]
              }
              if [ ! -d /var/lib/mysql/data ]; then
                until find_donor; do echo 'This disk is empty. Waiting for a member that has the data.'; sleep 3; done
                rm -rf /var/lib/mysql/new
                mariadb-install-db --datadir=/var/lib/mysql/new --skip-test-db --skip-name-resolve --auth-root-socket-user=root
                if [ -n "$donor" ]; then
                  mariadbd "$@" --datadir=/var/lib/mysql/new --skip-networking --socket=/tmp/new.sock --max-allowed-packet=1G --init-file=/tmp/start.sql &
                  until mariadb -uroot --socket=/tmp/new.sock -e 'DO 1' 2> /dev/null; do kill -0 $!; sleep 1; done
                  { remote mariadb-dump --host=$donor --all-databases --routines --events --single-transaction --master-data --gtid --max-allowed-packet=1G
                    echo 'RESET REPLICA ALL; SET @position = @@gtid_slave_pos; SET GLOBAL gtid_binlog_state = @position;'
                  } | mariadb -uroot --socket=/tmp/new.sock --max-allowed-packet=1G --init-command='SET sql_log_bin = OFF'
                  kill $!
                  wait $!
                fi
                mv /var/lib/mysql/new /var/lib/mysql/data
              fi
              [ "$POD_ORDINAL" = 0 ] || cat >> /tmp/start.sql <<END
              SET GLOBAL read_only = ON;
              EXECUTE IMMEDIATE CONCAT("CHANGE MASTER TO MASTER_HOST = 'mariadb-0.mariadb.mariadb.svc.cluster.local', MASTER_USE_GTID = slave_pos,",
                " MASTER_CONNECT_RETRY = 5, MASTER_USER = 'follower', MASTER_PASSWORD = ", QUOTE(@origin));
              START REPLICA;
              END
              exec mariadbd --server-id=$(($POD_ORDINAL+100)) --init-file=/tmp/start.sql "$@"
            - mariadb
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: MYSQL_PWD
              valueFrom:
                secretKeyRef:
                  key: root
                  name: mariadb-passwords
            - name: REPLICATION_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: replication
                  name: mariadb-passwords
            - name: POD_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
          image: mariadb:10.11.19
          name: mariadb
          ports:
            - containerPort: 3306
              name: mysql
          readinessProbe:
            exec:
              command:
                - sh
                - -c
                - 'status=$(mariadb -uroot --vertical -e "SHOW REPLICA STATUS") && ! echo "$status" | grep -Eq "_Running: No|Last_IO_Errno: 1045"'
            failureThreshold: 3
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            requests:
              cpu: 500m
              memory: 1Gi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - mountPath: /var/lib/mysql
              name: data
      enableServiceLinks: false
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 120
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/instance: mariadb
              app.kubernetes.io/name: mariadb
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
        - labelSelector:
            matchLabels:
              app.kubernetes.io/instance: mariadb
              app.kubernetes.io/name: mariadb
          maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
  updateStrategy:
    type: RollingUpdate
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        annotations:
          argocd.argoproj.io/compare-options: IgnoreExtraneous
          argocd.argoproj.io/sync-options: Prune=false,Delete=false
        name: data
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 20Gi
        volumeMode: Filesystem
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/instance: mariadb
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: mariadb
  name: mariadb
  namespace: mariadb
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: mariadb
      app.kubernetes.io/name: mariadb
  unhealthyPodEvictionPolicy: IfHealthyBudget
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: mariadb
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: mariadb
  name: mariadb-read
  namespace: mariadb
spec:
  ports:
    - name: mysql
      port: 3306
      protocol: TCP
      targetPort: mysql
  selector:
    app.kubernetes.io/instance: mariadb
    app.kubernetes.io/name: mariadb
  type: ClusterIP
