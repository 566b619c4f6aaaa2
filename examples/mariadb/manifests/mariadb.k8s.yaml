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
    app.kubernetes.io/name: mariadb
    cdk8s-stateful.dev/set: mariadb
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
      app.kubernetes.io/name: mariadb
      cdk8s-stateful.dev/set: mariadb
  serviceName: mariadb
  template:
    metadata:
      labels:
        app.kubernetes.io/name: mariadb
        cdk8s-stateful.dev/set: mariadb
    spec:
      automountServiceAccountToken: false
      containers:
        - args:
            - --datadir=/var/lib/mysql/data
            - --report-host=$(POD_NAME).mariadb.mariadb.svc.cluster.local
            - --skip-name-resolve
            - --log-bin
            - --log-basename=mariadb
            - --sync-binlog=1
            - --gtid-strict-mode
            - --skip-slave-start
            - --slave-net-timeout=10
          command:
            - sh
            - -ec
            - |-
              if [ ! -d /var/lib/mysql/data ]; then
                rm -rf /var/lib/mysql/new
                mariadb-install-db --datadir=/var/lib/mysql/new --skip-test-db --skip-name-resolve --auth-root-socket-user=root
                mv /var/lib/mysql/new /var/lib/mysql/data
              fi
              cat > /tmp/start.sql <<END
              SET sql_log_bin = OFF;
              ALTER USER root@localhost IDENTIFIED BY '$MYSQL_PWD';
              CREATE USER IF NOT EXISTS replication IDENTIFIED BY '$REPLICATION_PASSWORD';
              GRANT REPLICATION SLAVE ON *.* TO replication;
              END
              [ "$POD_ORDINAL" = 0 ] || cat >> /tmp/start.sql <<END
              SET GLOBAL read_only = ON;
              CHANGE MASTER TO MASTER_HOST = 'mariadb-0.mariadb.mariadb.svc.cluster.local', MASTER_USE_GTID = slave_pos,
                MASTER_USER = 'replication', MASTER_PASSWORD = '$REPLICATION_PASSWORD', MASTER_CONNECT_RETRY = 5;
              START REPLICA;
              END
              exec mariadbd --server-id=$((${POD_NAME##*-}+100)) --init-file=/tmp/start.sql "$@"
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
                - 'status=$(mariadb -uroot --vertical -e "SHOW REPLICA STATUS") && ! echo "$status" | grep -q "_Running: No"'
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
              app.kubernetes.io/name: mariadb
              cdk8s-stateful.dev/set: mariadb
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
        - labelSelector:
            matchLabels:
              app.kubernetes.io/name: mariadb
              cdk8s-stateful.dev/set: mariadb
          maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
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
    app.kubernetes.io/instance: mariadb
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: mariadb
  name: mariadb
  namespace: mariadb
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: mariadb
      cdk8s-stateful.dev/set: mariadb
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
    app.kubernetes.io/name: mariadb
    cdk8s-stateful.dev/set: mariadb
  type: ClusterIP
