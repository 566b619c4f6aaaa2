apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: mysql
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: mysql
  name: mysql
  namespace: mysql
spec:
  clusterIP: None
  ports:
    - name: mysql
      port: 3306
      protocol: TCP
      targetPort: 3306
    - name: metrics
      port: 9104
      protocol: TCP
      targetPort: 9104
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: mysql
    cdk8s-stateful.dev/set: mysql
  type: ClusterIP
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    app.kubernetes.io/instance: mysql
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: mysql
  name: mysql
  namespace: mysql
spec:
  podManagementPolicy: OrderedReady
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: mysql
      cdk8s-stateful.dev/set: mysql
  serviceName: mysql
  template:
    metadata:
      labels:
        app.kubernetes.io/name: mysql
        cdk8s-stateful.dev/set: mysql
    spec:
      automountServiceAccountToken: false
      containers:
        - args:
            - --datadir=/var/lib/mysql/data
            - --report-host=$(POD_NAME).mysql.mysql.svc.cluster.local
            - --skip-name-resolve
            - --mysqlx=OFF
            - --gtid-mode=ON
            - --enforce-gtid-consistency=ON
            - --relay-log=relay-bin
            - --skip-replica-start
            - --replica-net-timeout=10
            - --require-secure-transport=ON
            - --ssl-ca=/etc/tls/ca.crt
            - --ssl-cert=/etc/tls/tls.crt
            - --ssl-key=/etc/tls/tls.key
          command:
            - sh
            - -ec
            - |-
              if [ ! -d /var/lib/mysql/data ]; then
                rm -rf /var/lib/mysql/new
                mysqld --initialize-insecure --datadir=/var/lib/mysql/new
                mv /var/lib/mysql/new /var/lib/mysql/data
              fi
              cat > /tmp/start.sql <<END
              SET sql_log_bin = OFF;
              ALTER USER root@localhost IDENTIFIED BY '$MYSQL_PWD';
              CREATE USER IF NOT EXISTS replication IDENTIFIED BY '$REPLICATION_PASSWORD', metrics@localhost IDENTIFIED BY '$METRICS_PASSWORD';
              GRANT REPLICATION SLAVE ON *.* TO replication;
              GRANT PROCESS, REPLICATION CLIENT ON *.* TO metrics@localhost;
              END
              [ "$POD_ORDINAL" = 0 ] || cat >> /tmp/start.sql <<END
              SET GLOBAL super_read_only = ON;
              CHANGE REPLICATION SOURCE TO SOURCE_HOST = 'mysql-0.mysql.mysql.svc.cluster.local', SOURCE_AUTO_POSITION = 1,
                SOURCE_USER = 'replication', SOURCE_PASSWORD = '$REPLICATION_PASSWORD', SOURCE_CONNECT_RETRY = 5, SOURCE_RETRY_COUNT = 1000000,
                SOURCE_SSL = 1, SOURCE_SSL_CA = '/etc/tls/ca.crt', SOURCE_SSL_VERIFY_SERVER_CERT = 1;
              START REPLICA;
              END
              exec mysqld --server-id=$((${POD_NAME##*-}+100)) --init-file=/tmp/start.sql "$@"
            - mysql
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
                  name: mysql-passwords
            - name: REPLICATION_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: replication
                  name: mysql-passwords
            - name: METRICS_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: metrics
                  name: mysql-passwords
          image: mysql:8.4.10
          name: mysql
          ports:
            - containerPort: 3306
              name: mysql
          readinessProbe:
            exec:
              command:
                - sh
                - -c
                - |-
                  mysql -uroot -Ne "SELECT COUNT(*) FROM replication_connection_status c JOIN replication_applier_status a USING (channel_name)
                  WHERE 'OFF' IN (c.service_state, a.service_state)" performance_schema | grep -qx 0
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
            - mountPath: /var/run/mysqld
              name: socket
            - mountPath: /etc/tls
              name: tls
              readOnly: true
            - mountPath: /var/lib/mysql
              name: data
        - args:
            - --config.my-cnf=/etc/exporter/my.cnf
            - --mysqld.username=metrics
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: MYSQLD_EXPORTER_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: metrics
                  name: mysql-passwords
          image: prom/mysqld-exporter:v0.17.2
          name: metrics
          ports:
            - containerPort: 9104
              name: metrics
          resources:
            requests:
              cpu: 10m
              memory: 32Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - mountPath: /var/run/mysqld
              name: socket
            - mountPath: /etc/exporter
              name: exporter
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
              app.kubernetes.io/name: mysql
              cdk8s-stateful.dev/set: mysql
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
        - labelSelector:
            matchLabels:
              app.kubernetes.io/name: mysql
              cdk8s-stateful.dev/set: mysql
          maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - emptyDir: {}
          name: socket
        - name: tls
          secret:
            secretName: mysql-tls
        - configMap:
            name: mysql-exporter
          name: exporter
  updateStrategy:
    type: RollingUpdate
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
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
    app.kubernetes.io/instance: mysql
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: mysql
  name: mysql
  namespace: mysql
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: mysql
      cdk8s-stateful.dev/set: mysql
  unhealthyPodEvictionPolicy: IfHealthyBudget
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: mysql
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: mysql
  name: mysql-read
  namespace: mysql
spec:
  ports:
    - name: mysql
      port: 3306
      protocol: TCP
      targetPort: mysql
  selector:
    app.kubernetes.io/name: mysql
    cdk8s-stateful.dev/set: mysql
  type: ClusterIP
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: mysql-exporter
  namespace: mysql
data:
  my.cnf: |
    [client]
    socket=/var/run/mysqld/mysqld.sock
immutable: false
