apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: postgres
  name: postgres
  namespace: prod
spec:
  clusterIP: None
  ports:
    - name: postgres
      port: 5432
      protocol: TCP
      targetPort: 5432
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: postgres
    cdk8s-stateful.dev/set: postgres
  type: ClusterIP
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: postgres
  name: postgres
  namespace: prod
spec:
  podManagementPolicy: OrderedReady
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: postgres
      cdk8s-stateful.dev/set: postgres
  serviceName: postgres
  template:
    metadata:
      labels:
        app.kubernetes.io/name: postgres
        cdk8s-stateful.dev/set: postgres
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /bin/bash
            - -c
            - |-
              if [ ${POD_NAME##*-} = 0 ]; then
              cat > /docker-entrypoint-initdb.d/replication.sh <<'END'
              echo "host replication replication all $POSTGRES_HOST_AUTH_METHOD" >> "$PGDATA/pg_hba.conf"
              docker_process_sql --set password="$POSTGRES_PASSWORD" <<'SQL'
              CREATE ROLE replication WITH REPLICATION LOGIN PASSWORD :'password';
              SQL
              END
              elif [ ! -s "$PGDATA/PG_VERSION" ]; then
              rm -rf "$PGDATA.new"
              PGPASSWORD="$POSTGRES_PASSWORD" PGAPPNAME="$POD_NAME" pg_basebackup --host=postgres-0.postgres.prod.svc.cluster.local --username=replication \
                --pgdata="$PGDATA.new" --write-recovery-conf --checkpoint=fast || exit 1
              mv -T "$PGDATA.new" "$PGDATA"
              fi
              exec docker-entrypoint.sh postgres -c wal_keep_size=1GB "$@"
            - postgres
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: PGDATA
              value: /var/lib/postgresql/data/pgdata
            - name: POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: postgres
          image: postgres:17.11
          name: postgres
          ports:
            - containerPort: 5432
              name: postgres
          readinessProbe:
            exec:
              command:
                - pg_isready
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
            - mountPath: /var/lib/postgresql/data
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
              app.kubernetes.io/name: postgres
              cdk8s-stateful.dev/set: postgres
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
        - labelSelector:
            matchLabels:
              app.kubernetes.io/name: postgres
              cdk8s-stateful.dev/set: postgres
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
    app.kubernetes.io/instance: postgres
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: postgres
  name: postgres
  namespace: prod
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: postgres
      cdk8s-stateful.dev/set: postgres
  unhealthyPodEvictionPolicy: IfHealthyBudget
