apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: mysql
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: mysql
  name: mysql
  namespace: prod
spec:
  clusterIP: None
  ports:
    - name: mysql
      port: 3306
      protocol: TCP
      targetPort: 3306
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
  namespace: prod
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
        - command:
            - /bin/bash
            - -c
            - |-
              if [ ${POD_NAME##*-} = 0 ]; then
              cat > /docker-entrypoint-initdb.d/replication.sh <<'END'
              docker_process_sql <<SQL
              CREATE USER 'replication'@'%' IDENTIFIED BY '$MYSQL_ROOT_PASSWORD';
              GRANT REPLICATION SLAVE ON *.* TO 'replication'@'%';
              SQL
              END
              else
              unset MYSQL_DATABASE MYSQL_USER
              cat > /docker-entrypoint-initdb.d/replication.sh <<'END'
              docker_process_sql <<SQL
              RESET BINARY LOGS AND GTIDS;
              CHANGE REPLICATION SOURCE TO SOURCE_HOST='mysql-0.mysql.prod.svc.cluster.local', SOURCE_USER='replication', SOURCE_PASSWORD='$MYSQL_ROOT_PASSWORD',
                SOURCE_AUTO_POSITION=1, GET_SOURCE_PUBLIC_KEY=1, SOURCE_CONNECT_RETRY=5, SOURCE_RETRY_COUNT=86400;
              SET PERSIST_ONLY super_read_only=ON;
              SQL
              END
              fi
              exec docker-entrypoint.sh mysqld --server-id=$((${POD_NAME##*-}+100)) --report-host=${POD_NAME}.mysql.prod.svc.cluster.local \
                --gtid-mode=ON --enforce-gtid-consistency=ON --relay-log=relay-bin "$@"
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
            - name: MYSQL_ROOT_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: mysql
          image: mysql:8.4.10
          name: mysql
          ports:
            - containerPort: 3306
              name: mysql
          readinessProbe:
            exec:
              command:
                - mysqladmin
                - ping
                - --host=127.0.0.1
            failureThreshold: 3
            periodSeconds: 5
            timeoutSeconds: 3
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
            - mountPath: /docker-entrypoint-initdb.d
              name: scripts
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
          name: scripts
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
  namespace: prod
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: mysql
      cdk8s-stateful.dev/set: mysql
  unhealthyPodEvictionPolicy: IfHealthyBudget
