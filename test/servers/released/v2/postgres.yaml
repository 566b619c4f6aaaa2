# Rendered by the release b489fdb7 from e2e/release/v2-declarations.ts. Never write it anew.
Postgres with V2, no option:
  StatefulSet prod/server:
    podManagementPolicy: Parallel
    replicas: 3
    selector:
      matchLabels:
        app.kubernetes.io/name: server
        cdk8s-stateful.dev/set: server
    serviceName: server
    template:
      metadata:
        labels:
          app.kubernetes.io/name: server
          cdk8s-stateful.dev/set: server
      spec:
        automountServiceAccountToken: false
        containers: &a17
          - args:
              - --hot_standby_feedback=on
              - --wal_receiver_timeout=30s
            command:
              - /scripts/start.sh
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
              - name: PGHOST
                value: /var/run/postgresql
              - name: PGUSER
                value: postgres
              - name: FIRST_POD
                value: server-0
              - name: MEMBER_DOMAIN
                value: server.prod.svc.cluster.local
              - name: PRIMARY_HOST
                value: server-primary.prod.svc.cluster.local
              - name: POSTGRES_PASSWORD
                valueFrom:
                  secretKeyRef:
                    key: password
                    name: password
            image: docker.io/library/postgres:17.10
            name: postgres
            ports:
              - containerPort: 5432
                name: postgres
            readinessProbe:
              exec:
                command:
                  - /scripts/ready.sh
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
            volumeMounts: &a56
              - mountPath: /var/lib/postgresql/data
                name: data
              - mountPath: /scripts
                name: scripts
                readOnly: true
              - mountPath: /var/run/postgresql
                name: run
              - mountPath: /dev/shm
                name: shm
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
        topologySpreadConstraints: &a18
          - labelSelector:
              matchLabels:
                app.kubernetes.io/name: server
                cdk8s-stateful.dev/set: server
            maxSkew: 1
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: ScheduleAnyway
          - &a1
            labelSelector:
              matchLabels:
                app.kubernetes.io/name: server
                cdk8s-stateful.dev/set: server
            maxSkew: 1
            topologyKey: topology.kubernetes.io/zone
            whenUnsatisfiable: ScheduleAnyway
        volumes: &a19
          - configMap:
              defaultMode: 365
              name: server-scripts
            name: scripts
          - emptyDir: {}
            name: run
          - emptyDir:
              medium: Memory
            name: shm
    updateStrategy:
      type: RollingUpdate
    volumeClaimTemplates: &a2
      - apiVersion: v1
        kind: PersistentVolumeClaim
        metadata:
          name: data
        spec:
          accessModes:
            - ReadWriteOnce
          resources:
            requests:
              storage: 10Gi
          volumeMode: Filesystem
  Deployment prod/shop: &a22
    metadata:
      labels:
        cdk8s.io/metadata.addr: chart-shop-c8461a1f
    spec:
      automountServiceAccountToken: false
      containers:
        - env:
            - name: MODE
              value: live
            - name: PGHOST
              value: server-primary.prod.svc.cluster.local
            - name: PGREADHOST
              value: server-read.prod.svc.cluster.local
            - name: PGPORT
              value: "5432"
            - name: PGDATABASE
              value: postgres
            - name: PGUSER
              value: postgres
            - name: PGPASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
          image: example.com/shop:1.0
          imagePullPolicy: Always
          name: main
          resources:
            limits:
              cpu: 1500m
              memory: 2048Mi
            requests:
              cpu: 1000m
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            privileged: false
            readOnlyRootFilesystem: true
            runAsNonRoot: true
      dnsPolicy: ClusterFirst
      hostNetwork: false
      restartPolicy: Always
      securityContext:
        fsGroupChangePolicy: Always
        runAsNonRoot: true
      setHostnameAsFQDN: false
      terminationGracePeriodSeconds: 30
  Job prod/migrate: &a23
    metadata:
      labels:
        cdk8s.io/metadata.addr: chart-migrate-c838a855
    spec:
      automountServiceAccountToken: false
      containers:
        - env:
            - name: MODE
              value: live
            - name: MAIN_HOST
              value: server-primary.prod.svc.cluster.local
            - name: MAIN_READHOST
              value: server-read.prod.svc.cluster.local
            - name: MAIN_PORT
              value: "5432"
            - name: MAIN_DATABASE
              value: postgres
            - name: MAIN_USER
              value: postgres
            - name: MAIN_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
          image: example.com/shop:1.0
          imagePullPolicy: Always
          name: main
          resources:
            limits:
              cpu: 1500m
              memory: 2048Mi
            requests:
              cpu: 1000m
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            privileged: false
            readOnlyRootFilesystem: true
            runAsNonRoot: true
      dnsPolicy: ClusterFirst
      hostNetwork: false
      restartPolicy: Never
      securityContext:
        fsGroupChangePolicy: Always
        runAsNonRoot: true
      setHostnameAsFQDN: false
      terminationGracePeriodSeconds: 30
Postgres with V2, all options:
  StatefulSet prod/server:
    ordinals:
      start: 5
    podManagementPolicy: Parallel
    replicas: 3
    selector:
      matchLabels:
        app.kubernetes.io/name: server
        cdk8s-stateful.dev/set: server
    serviceName: server
    template: &a9
      metadata:
        labels:
          app.kubernetes.io/name: server
          cdk8s-stateful.dev/set: server
      spec:
        affinity: &a3
          nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms:
                - matchExpressions:
                    - key: pool
                      operator: In
                      values:
                        - data
        automountServiceAccountToken: false
        containers:
          - args:
              - --hot_standby_feedback=on
              - --wal_receiver_timeout=30s
              - --max_connections=200
            command:
              - /scripts/start.sh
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
              - name: PGHOST
                value: /var/run/postgresql
              - name: PGUSER
                value: postgres
              - name: FIRST_POD
                value: server-5
              - name: MEMBER_DOMAIN
                value: server.prod.svc.cluster.local
              - name: PRIMARY_HOST
                value: server-primary.prod.svc.cluster.local
              - name: POSTGRES_PASSWORD
                valueFrom:
                  secretKeyRef:
                    key: password
                    name: password
              - name: TLS_DIR
                value: /etc/tls
              - name: POSTGRES_DB
                value: shop
              - name: APP_USER
                value: shop
              - name: APP_PASSWORD
                valueFrom:
                  secretKeyRef:
                    key: password
                    name: shop
              - name: RECOVERY
                value: /run/recovery
            image: mirror.example.com/library/postgres:17.10
            name: postgres
            ports:
              - containerPort: 5432
                name: postgres
            readinessProbe:
              exec:
                command:
                  - /scripts/ready.sh
              failureThreshold: 3
              periodSeconds: 5
              timeoutSeconds: 5
            resources:
              requests:
                cpu: "1"
                memory: 3Gi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
            volumeMounts:
              - mountPath: /var/lib/postgresql/data
                name: data
              - mountPath: /scripts
                name: scripts
                readOnly: true
              - mountPath: /etc/tls
                name: tls
                readOnly: true
              - mountPath: /var/run/postgresql
                name: run
              - mountPath: /dev/shm
                name: shm
              - mountPath: /init-scripts
                name: init-scripts
                readOnly: true
              - mountPath: /run/recovery
                name: recovery
          - env:
              - name: POD_NAME
                valueFrom:
                  fieldRef:
                    fieldPath: metadata.name
              - name: POD_ORDINAL
                valueFrom:
                  fieldRef:
                    fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
              - name: DATA_SOURCE_NAME
                value: host=/var/run/postgresql user=postgres_exporter dbname=postgres sslmode=disable
            image: mirror.example.com/prometheuscommunity/postgres-exporter:v0.20.1
            name: metrics
            ports:
              - containerPort: 9187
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
              - mountPath: /var/run/postgresql
                name: run
          - command:
              - /scripts/fetch-backup.sh
            env: &a29
              - name: POD_NAME
                valueFrom:
                  fieldRef:
                    fieldPath: metadata.name
              - name: POD_ORDINAL
                valueFrom:
                  fieldRef:
                    fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
              - name: RECOVERY
                value: /run/recovery
              - name: VOLUME
                value: /var/lib/postgresql/data
              - name: NAMESPACE
                valueFrom:
                  fieldRef:
                    fieldPath: metadata.namespace
              - name: PASSWORD
                valueFrom:
                  secretKeyRef:
                    key: password
                    name: password
            image: mirror.example.com/rclone/rclone:1.73.3
            name: fetch-backup
            resources:
              requests:
                cpu: 10m
                memory: 32Mi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
            volumeMounts: &a30
              - mountPath: /var/lib/postgresql/data
                name: data
              - mountPath: /run/recovery
                name: recovery
              - mountPath: /recovery
                name: recovery-settings
                readOnly: true
              - mountPath: /scripts
                name: scripts
                readOnly: true
              - mountPath: /cluster
                name: cluster
                readOnly: true
              - mountPath: /etc/bucket
                name: bucket-ca
                readOnly: true
              - mountPath: /bucket-keys/id
                name: bucket-id
                readOnly: true
              - mountPath: /bucket-keys/secret
                name: bucket-secret
                readOnly: true
        enableServiceLinks: false
        securityContext:
          fsGroupChangePolicy: OnRootMismatch
          runAsNonRoot: true
          seccompProfile:
            type: RuntimeDefault
        terminationGracePeriodSeconds: 120
        topologySpreadConstraints:
          - labelSelector:
              matchLabels:
                app.kubernetes.io/name: server
                cdk8s-stateful.dev/set: server
            maxSkew: 1
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: DoNotSchedule
          - *a1
        volumes:
          - configMap:
              defaultMode: 365
              name: server-scripts
            name: scripts
          - name: tls
            secret:
              defaultMode: 288
              secretName: server-tls
          - emptyDir: {}
            name: run
          - emptyDir:
              medium: Memory
            name: shm
          - configMap:
              defaultMode: 365
              name: server-init
            name: init-scripts
          - emptyDir: {}
            name: recovery
          - configMap:
              name: server-recovery
            name: recovery-settings
          - configMap:
              name: kube-root-ca.crt
            name: cluster
          - name: bucket-ca
            secret:
              items:
                - key: ca.crt
                  path: ca.crt
              optional: true
              secretName: bucket-ca
          - name: bucket-id
            secret:
              items:
                - key: AWS_ACCESS_KEY_ID
                  path: key
              optional: true
              secretName: keys
          - name: bucket-secret
            secret:
              items:
                - key: AWS_SECRET_ACCESS_KEY
                  path: key
              optional: true
              secretName: keys
    updateStrategy:
      type: RollingUpdate
    volumeClaimTemplates: *a2
  CronJob prod/server-backup: &a10
    metadata:
      labels:
        app.kubernetes.io/component: backup
        app.kubernetes.io/part-of: server
    spec:
      affinity: *a3
      automountServiceAccountToken: false
      containers:
        - command:
            - /scripts/bucket.sh
            - prune
            - "7"
          env: &a4
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: BUCKET
              value: backups
            - name: SERVER
              value: server
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: RCLONE_S3_PROVIDER
              value: Other
            - name: RCLONE_S3_NO_CHECK_BUCKET
              value: "true"
            - name: RCLONE_S3_ENDPOINT
              value: https://s3.example.com
            - name: RCLONE_CA_CERT
              value: /etc/bucket/ca.crt
            - name: RCLONE_S3_ACCESS_KEY_ID
              valueFrom:
                secretKeyRef:
                  key: AWS_ACCESS_KEY_ID
                  name: keys
            - name: RCLONE_S3_SECRET_ACCESS_KEY
              valueFrom:
                secretKeyRef:
                  key: AWS_SECRET_ACCESS_KEY
                  name: keys
          image: mirror.example.com/rclone/rclone:1.73.3
          name: prune
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts: &a5
            - mountPath: /scripts
              name: scripts
              readOnly: true
            - mountPath: /cluster
              name: cluster
              readOnly: true
            - mountPath: /etc/bucket
              name: bucket-ca
              readOnly: true
            - mountPath: /notes
              name: notes
      enableServiceLinks: false
      initContainers:
        - command:
            - /scripts/origin.sh
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: PRIMARY_HOST
              value: server-primary.prod.svc.cluster.local
            - name: POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
            - name: TLS_DIR
              value: /etc/tls
          image: mirror.example.com/library/postgres:17.10
          name: origin
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - mountPath: /scripts
              name: scripts
              readOnly: true
            - mountPath: /etc/tls
              name: ca
              readOnly: true
            - mountPath: /notes
              name: notes
        - command:
            - /scripts/backup.sh
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: BACKUP_FILE
              value: /backup/.incomplete-$(POD_NAME)
            - name: PRIMARY_HOST
              value: server-primary.prod.svc.cluster.local
            - name: POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
            - name: TLS_DIR
              value: /etc/tls
          image: mirror.example.com/library/postgres:17.10
          name: dump
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - mountPath: /backup
              name: scratch
            - mountPath: /scripts
              name: scripts
              readOnly: true
            - mountPath: /etc/tls
              name: ca
              readOnly: true
        - command:
            - /scripts/backup-files.sh
            - commit
            - server
            - sql.gz
          env: &a20
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: BACKUP_FILE
              value: /backup/.incomplete-$(POD_NAME)
          image: mirror.example.com/library/postgres:17.10
          name: commit
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - mountPath: /backup
              name: scratch
            - mountPath: /scripts
              name: scripts
              readOnly: true
        - command:
            - /scripts/bucket.sh
            - upload
            - sql.gz
          env: &a34
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: BACKUP_FILE
              value: /backup/latest
            - name: BUCKET
              value: backups
            - name: SERVER
              value: server
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: RCLONE_S3_PROVIDER
              value: Other
            - name: RCLONE_S3_NO_CHECK_BUCKET
              value: "true"
            - name: RCLONE_S3_ENDPOINT
              value: https://s3.example.com
            - name: RCLONE_CA_CERT
              value: /etc/bucket/ca.crt
            - name: RCLONE_S3_ACCESS_KEY_ID
              valueFrom:
                secretKeyRef:
                  key: AWS_ACCESS_KEY_ID
                  name: keys
            - name: RCLONE_S3_SECRET_ACCESS_KEY
              valueFrom:
                secretKeyRef:
                  key: AWS_SECRET_ACCESS_KEY
                  name: keys
          image: mirror.example.com/rclone/rclone:1.73.3
          name: upload-to-bucket
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts: &a35
            - mountPath: /backup
              name: scratch
              readOnly: true
            - mountPath: /scripts
              name: scripts
              readOnly: true
            - mountPath: /cluster
              name: cluster
              readOnly: true
            - mountPath: /etc/bucket
              name: bucket-ca
              readOnly: true
            - mountPath: /notes
              name: notes
      restartPolicy: Never
      securityContext:
        fsGroupChangePolicy: OnRootMismatch
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      volumes:
        - configMap:
            defaultMode: 365
            name: server-scripts
          name: scripts
        - configMap:
            name: kube-root-ca.crt
          name: cluster
        - name: bucket-ca
          secret:
            items:
              - key: ca.crt
                path: ca.crt
            secretName: bucket-ca
        - emptyDir: {}
          name: notes
        - name: ca
          secret:
            items:
              - key: ca.crt
                path: ca.crt
            secretName: server-tls
        - emptyDir: {}
          name: scratch
  CronJob prod/server-verify: &a11
    metadata:
      labels:
        app.kubernetes.io/component: verify
        app.kubernetes.io/part-of: server
    spec:
      affinity: *a3
      automountServiceAccountToken: false
      containers:
        - command:
            - /scripts/bucket.sh
            - record_trial
          env: *a4
          image: mirror.example.com/rclone/rclone:1.73.3
          name: record
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts: *a5
      enableServiceLinks: false
      initContainers:
        - command:
            - /scripts/bucket.sh
            - download_for_trial
          env: &a36
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: BUCKET
              value: backups
            - name: SERVER
              value: server
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: RCLONE_S3_PROVIDER
              value: Other
            - name: RCLONE_S3_NO_CHECK_BUCKET
              value: "true"
            - name: RCLONE_S3_ENDPOINT
              value: https://s3.example.com
            - name: RCLONE_CA_CERT
              value: /etc/bucket/ca.crt
            - name: RCLONE_S3_ACCESS_KEY_ID
              valueFrom:
                secretKeyRef:
                  key: AWS_ACCESS_KEY_ID
                  name: keys
            - name: RCLONE_S3_SECRET_ACCESS_KEY
              valueFrom:
                secretKeyRef:
                  key: AWS_SECRET_ACCESS_KEY
                  name: keys
            - name: BACKUP_FILE
              value: /var/lib/postgresql/data/restore.sql.gz
          image: mirror.example.com/rclone/rclone:1.73.3
          name: fetch
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts: &a37
            - mountPath: /scripts
              name: scripts
              readOnly: true
            - mountPath: /cluster
              name: cluster
              readOnly: true
            - mountPath: /etc/bucket
              name: bucket-ca
              readOnly: true
            - mountPath: /notes
              name: notes
            - mountPath: /var/lib/postgresql/data
              name: scratch
        - args:
            - --hot_standby_feedback=on
            - --wal_receiver_timeout=30s
            - --max_connections=200
          command:
            - /scripts/verify.sh
          env:
            - name: POD_NAME
              value: server-5
            - name: POD_ORDINAL
              value: "5"
            - name: PGDATA
              value: /var/lib/postgresql/data/pgdata
            - name: PGHOST
              value: /var/run/postgresql
            - name: PGUSER
              value: postgres
            - name: FIRST_POD
              value: server-5
            - name: MEMBER_DOMAIN
              value: server.prod.svc.cluster.local
            - name: PRIMARY_HOST
              value: server-primary.prod.svc.cluster.local
            - name: POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
            - name: TLS_DIR
              value: /etc/tls
            - name: POSTGRES_DB
              value: shop
            - name: APP_USER
              value: shop
            - name: APP_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: shop
            - name: RECOVERY
              value: /run/recovery
            - name: BACKUP_FILE
              value: /var/lib/postgresql/data/restore.sql.gz
          image: mirror.example.com/library/postgres:17.10
          name: restore
          resources:
            requests:
              cpu: "1"
              memory: 3Gi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - mountPath: /notes
              name: notes
            - mountPath: /var/lib/postgresql/data
              name: scratch
            - mountPath: /scripts
              name: member-scripts
              readOnly: true
            - mountPath: /etc/tls
              name: member-tls
              readOnly: true
            - mountPath: /var/run/postgresql
              name: member-run
            - mountPath: /dev/shm
              name: member-shm
            - mountPath: /init-scripts
              name: member-init-scripts
              readOnly: true
            - mountPath: /run/recovery
              name: member-recovery
      restartPolicy: Never
      securityContext:
        fsGroupChangePolicy: OnRootMismatch
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      volumes:
        - configMap:
            defaultMode: 365
            name: server-scripts
          name: scripts
        - configMap:
            name: kube-root-ca.crt
          name: cluster
        - name: bucket-ca
          secret:
            items:
              - key: ca.crt
                path: ca.crt
            secretName: bucket-ca
        - emptyDir: {}
          name: notes
        - emptyDir: {}
          name: scratch
        - configMap:
            defaultMode: 365
            items:
              - key: trial-members
                path: members
            name: server-scripts
          name: member-scripts
        - name: member-tls
          secret:
            defaultMode: 288
            secretName: server-tls
        - emptyDir: {}
          name: member-run
        - emptyDir:
            medium: Memory
          name: member-shm
        - configMap:
            defaultMode: 365
            name: server-init
          name: member-init-scripts
        - emptyDir: {}
          name: member-recovery
  Deployment prod/server-restore: &a12
    metadata:
      labels:
        app.kubernetes.io/component: restore
        app.kubernetes.io/part-of: server
    spec:
      affinity: *a3
      automountServiceAccountToken: false
      containers:
        - command:
            - /scripts/restore-once.sh
            - serve
            - "8080"
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: BACKUP_FILE
              value: /backup/download
            - name: PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
            - name: ATTEMPT
              value: "1"
            - name: RESTORE_SOURCE
              value: sb8ecfc272e4cc91
            - name: READY_MEMBERS
              value: server-has-data.prod.svc.cluster.local
          image: mirror.example.com/library/busybox:1.37.0
          name: serve
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts: &a21
            - mountPath: /backup
              name: backup
              readOnly: true
            - mountPath: /scripts
              name: scripts
              readOnly: true
            - mountPath: /receipt
              name: receipt
      enableServiceLinks: false
      initContainers:
        - command:
            - /scripts/bucket.sh
            - download
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: BACKUP_FILE
              value: /backup/download
            - name: BUCKET
              value: backups
            - name: SERVER
              value: old
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: RCLONE_S3_PROVIDER
              value: Other
            - name: RCLONE_S3_NO_CHECK_BUCKET
              value: "true"
            - name: RCLONE_S3_ENDPOINT
              value: https://s3.example.com
            - name: RCLONE_CA_CERT
              value: /etc/bucket/ca.crt
            - name: RCLONE_S3_ACCESS_KEY_ID
              valueFrom:
                secretKeyRef:
                  key: AWS_ACCESS_KEY_ID
                  name: keys
            - name: RCLONE_S3_SECRET_ACCESS_KEY
              valueFrom:
                secretKeyRef:
                  key: AWS_SECRET_ACCESS_KEY
                  name: keys
          image: mirror.example.com/rclone/rclone:1.73.3
          name: download
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - mountPath: /backup
              name: backup
            - mountPath: /scripts
              name: scripts
              readOnly: true
            - mountPath: /cluster
              name: cluster
              readOnly: true
            - mountPath: /etc/bucket
              name: bucket-ca
              readOnly: true
      securityContext:
        fsGroupChangePolicy: OnRootMismatch
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 1
      volumes:
        - emptyDir: {}
          name: backup
        - configMap:
            defaultMode: 365
            name: server-scripts
          name: scripts
        - name: receipt
          persistentVolumeClaim:
            claimName: server-restore-receipt
            readOnly: false
        - configMap:
            name: kube-root-ca.crt
          name: cluster
        - name: bucket-ca
          secret:
            items:
              - key: ca.crt
                path: ca.crt
            secretName: bucket-ca
  CronJob prod/server-databases: &a13
    metadata:
      labels:
        app.kubernetes.io/component: databases
        app.kubernetes.io/part-of: server
    spec:
      affinity: *a3
      automountServiceAccountToken: false
      containers:
        - command:
            - /databases/databases.sh
          env: &a6
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: PRIMARY_HOST
              value: server-primary.prod.svc.cluster.local
            - name: POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
            - name: TLS_DIR
              value: /etc/tls
            - name: PASSWORD_OF_billing
              valueFrom:
                secretKeyRef:
                  key: password
                  name: billing
          image: mirror.example.com/library/postgres:17.10
          name: databases
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts: &a7
            - mountPath: /scripts
              name: scripts
              readOnly: true
            - mountPath: /databases
              name: databases
              readOnly: true
            - mountPath: /etc/tls
              name: databases-ca
              readOnly: true
          args:
            - owner billing billing pg_trgm
      enableServiceLinks: false
      restartPolicy: OnFailure
      securityContext:
        fsGroupChangePolicy: OnRootMismatch
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      volumes: &a8
        - configMap:
            defaultMode: 365
            name: server-scripts
          name: scripts
        - configMap:
            defaultMode: 365
            name: server-databases
          name: databases
        - name: databases-ca
          secret:
            items:
              - key: ca.crt
                path: ca.crt
            secretName: server-tls
  Job prod/server-databases-5028d: &a14
    metadata:
      labels:
        app.kubernetes.io/component: databases
        app.kubernetes.io/part-of: server
    spec:
      affinity: *a3
      automountServiceAccountToken: false
      containers:
        - args:
            - owner billing billing pg_trgm
          command:
            - /databases/databases.sh
          env: *a6
          image: mirror.example.com/library/postgres:17.10
          name: databases
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts: *a7
      enableServiceLinks: false
      restartPolicy: OnFailure
      securityContext:
        fsGroupChangePolicy: OnRootMismatch
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      volumes: *a8
  Deployment prod/shop: &a15
    metadata:
      labels:
        cdk8s.io/metadata.addr: chart-shop-c8461a1f
    spec:
      automountServiceAccountToken: false
      containers:
        - env:
            - name: MODE
              value: live
            - name: PGHOST
              value: server-primary.prod.svc.cluster.local
            - name: PGREADHOST
              value: server-read.prod.svc.cluster.local
            - name: PGPORT
              value: "5432"
            - name: PGDATABASE
              value: shop
            - name: PGUSER
              value: shop
            - name: PGPASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: shop
            - name: PGSSLMODE
              value: verify-full
            - name: PGSSLROOTCERT
              value: /etc/server-ca/ca.crt
          image: example.com/shop:1.0
          imagePullPolicy: Always
          name: main
          resources:
            limits:
              cpu: 1500m
              memory: 2048Mi
            requests:
              cpu: 1000m
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            privileged: false
            readOnlyRootFilesystem: true
            runAsNonRoot: true
          volumeMounts:
            - mountPath: /etc/server-ca
              name: server-ca
              readOnly: true
      dnsPolicy: ClusterFirst
      hostNetwork: false
      restartPolicy: Always
      securityContext:
        fsGroupChangePolicy: Always
        runAsNonRoot: true
      setHostnameAsFQDN: false
      terminationGracePeriodSeconds: 30
      volumes:
        - name: server-ca
          secret:
            items:
              - key: ca.crt
                path: ca.crt
            secretName: server-tls
  Job prod/migrate: &a16
    metadata:
      labels:
        cdk8s.io/metadata.addr: chart-migrate-c838a855
    spec:
      automountServiceAccountToken: false
      containers:
        - env:
            - name: MODE
              value: live
            - name: MAIN_HOST
              value: server-primary.prod.svc.cluster.local
            - name: MAIN_READHOST
              value: server-read.prod.svc.cluster.local
            - name: MAIN_PORT
              value: "5432"
            - name: MAIN_DATABASE
              value: shop
            - name: MAIN_USER
              value: shop
            - name: MAIN_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: shop
            - name: MAIN_SSLMODE
              value: verify-full
            - name: MAIN_SSLROOTCERT
              value: /etc/server-ca/ca.crt
          image: example.com/shop:1.0
          imagePullPolicy: Always
          name: main
          resources:
            limits:
              cpu: 1500m
              memory: 2048Mi
            requests:
              cpu: 1000m
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            privileged: false
            readOnlyRootFilesystem: true
            runAsNonRoot: true
          volumeMounts:
            - mountPath: /etc/server-ca
              name: server-ca
              readOnly: true
      dnsPolicy: ClusterFirst
      hostNetwork: false
      restartPolicy: Never
      securityContext:
        fsGroupChangePolicy: Always
        runAsNonRoot: true
      setHostnameAsFQDN: false
      terminationGracePeriodSeconds: 30
      volumes:
        - name: server-ca
          secret:
            items:
              - key: ca.crt
                path: ca.crt
            secretName: server-tls
Postgres with V2, all options and one member:
  StatefulSet prod/server:
    ordinals:
      start: 5
    podManagementPolicy: Parallel
    replicas: 1
    selector:
      matchLabels:
        app.kubernetes.io/name: server
        cdk8s-stateful.dev/set: server
    serviceName: server
    template: *a9
    updateStrategy:
      type: RollingUpdate
    volumeClaimTemplates: *a2
  CronJob prod/server-backup: *a10
  CronJob prod/server-verify: *a11
  Deployment prod/server-restore: *a12
  CronJob prod/server-databases: *a13
  Job prod/server-databases-5028d: *a14
  Deployment prod/shop: *a15
  Job prod/migrate: *a16
Postgres with V2, only PVCs:
  StatefulSet prod/server:
    podManagementPolicy: Parallel
    replicas: 3
    selector:
      matchLabels:
        app.kubernetes.io/name: server
        cdk8s-stateful.dev/set: server
    serviceName: server
    template:
      metadata:
        labels:
          app.kubernetes.io/name: server
          cdk8s-stateful.dev/set: server
      spec:
        automountServiceAccountToken: false
        containers: *a17
        enableServiceLinks: false
        initContainers:
          - command: &a24
              - /scripts/restore-once.sh
              - fetch
              - server-restore.prod.svc.cluster.local:8080
              - /var/lib/postgresql/data/restore.sql.gz
              - /var/lib/postgresql/data/pgdata/PG_VERSION
              - server-0
            env:
              - name: POD_NAME
                valueFrom:
                  fieldRef:
                    fieldPath: metadata.name
              - name: POD_ORDINAL
                valueFrom:
                  fieldRef:
                    fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
              - name: PASSWORD
                valueFrom:
                  secretKeyRef:
                    key: password
                    name: password
              - name: RESTORE_SOURCE
                value: s9903b35c6b071cd
            image: docker.io/library/busybox:1.37.0
            name: fetch-backup
            resources:
              requests:
                cpu: 50m
                memory: 64Mi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
            volumeMounts:
              - mountPath: /var/lib/postgresql/data
                name: data
              - mountPath: /scripts
                name: scripts
                readOnly: true
        securityContext:
          fsGroup: 999
          fsGroupChangePolicy: OnRootMismatch
          runAsGroup: 999
          runAsNonRoot: true
          runAsUser: 999
          seccompProfile:
            type: RuntimeDefault
        terminationGracePeriodSeconds: 120
        topologySpreadConstraints: *a18
        volumes: *a19
    updateStrategy:
      type: RollingUpdate
    volumeClaimTemplates: *a2
  CronJob prod/server-backup:
    metadata:
      labels:
        app.kubernetes.io/component: backup
        app.kubernetes.io/part-of: server
    spec:
      affinity:
        podAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - podAffinityTerm:
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/component: verify
                    app.kubernetes.io/part-of: server
                topologyKey: kubernetes.io/hostname
              weight: 100
      automountServiceAccountToken: false
      containers:
        - command:
            - /scripts/backup-files.sh
            - prune
            - server
            - sql.gz
            - "7"
          env: *a20
          image: docker.io/library/postgres:17.10
          name: prune
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - mountPath: /backup
              name: backup
            - mountPath: /scripts
              name: scripts
              readOnly: true
      enableServiceLinks: false
      initContainers:
        - command:
            - /scripts/backup-files.sh
            - clean
          env: *a20
          image: docker.io/library/postgres:17.10
          name: clean
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - mountPath: /backup
              name: backup
            - mountPath: /scripts
              name: scripts
              readOnly: true
        - command:
            - /scripts/backup.sh
          env: &a25
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: BACKUP_FILE
              value: /backup/.incomplete-$(POD_NAME)
            - name: PRIMARY_HOST
              value: server-primary.prod.svc.cluster.local
            - name: POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
          image: docker.io/library/postgres:17.10
          name: dump
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - mountPath: /backup
              name: backup
            - mountPath: /scripts
              name: scripts
              readOnly: true
        - command:
            - /scripts/backup-files.sh
            - commit
            - server
            - sql.gz
          env: *a20
          image: docker.io/library/postgres:17.10
          name: commit
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - mountPath: /backup
              name: backup
            - mountPath: /scripts
              name: scripts
              readOnly: true
      restartPolicy: Never
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      volumes:
        - name: backup
          persistentVolumeClaim:
            claimName: server-backup
            readOnly: false
        - configMap:
            defaultMode: 365
            name: server-scripts
          name: scripts
  CronJob prod/server-verify:
    metadata:
      labels:
        app.kubernetes.io/component: verify
        app.kubernetes.io/part-of: server
    spec:
      affinity:
        podAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - podAffinityTerm:
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/component: backup
                    app.kubernetes.io/part-of: server
                topologyKey: kubernetes.io/hostname
              weight: 100
      automountServiceAccountToken: false
      containers:
        - command:
            - /scripts/trial-pvc.sh
            - record
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
          image: docker.io/library/postgres:17.10
          name: record
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - mountPath: /scripts
              name: scripts
              readOnly: true
            - mountPath: /notes
              name: notes
            - mountPath: /backup
              name: backup
              readOnly: false
      enableServiceLinks: false
      initContainers:
        - command:
            - /scripts/trial-pvc.sh
            - fetch
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: BACKUP_FILE
              value: /var/lib/postgresql/data/restore.sql.gz
          image: docker.io/library/postgres:17.10
          name: fetch
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - mountPath: /scripts
              name: scripts
              readOnly: true
            - mountPath: /notes
              name: notes
            - mountPath: /backup
              name: backup
              readOnly: true
            - mountPath: /var/lib/postgresql/data
              name: scratch
        - &a28
          args:
            - --hot_standby_feedback=on
            - --wal_receiver_timeout=30s
          command:
            - /scripts/verify.sh
          env:
            - name: POD_NAME
              value: server-0
            - name: POD_ORDINAL
              value: "0"
            - name: PGDATA
              value: /var/lib/postgresql/data/pgdata
            - name: PGHOST
              value: /var/run/postgresql
            - name: PGUSER
              value: postgres
            - name: FIRST_POD
              value: server-0
            - name: MEMBER_DOMAIN
              value: server.prod.svc.cluster.local
            - name: PRIMARY_HOST
              value: server-primary.prod.svc.cluster.local
            - name: POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
            - name: BACKUP_FILE
              value: /var/lib/postgresql/data/restore.sql.gz
          image: docker.io/library/postgres:17.10
          name: restore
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
            - mountPath: /notes
              name: notes
            - mountPath: /var/lib/postgresql/data
              name: scratch
            - mountPath: /scripts
              name: member-scripts
              readOnly: true
            - mountPath: /var/run/postgresql
              name: member-run
            - mountPath: /dev/shm
              name: member-shm
      restartPolicy: Never
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      volumes:
        - configMap:
            defaultMode: 365
            name: server-scripts
          name: scripts
        - emptyDir: {}
          name: notes
        - name: backup
          persistentVolumeClaim:
            claimName: server-backup
            readOnly: false
        - emptyDir: {}
          name: scratch
        - configMap:
            defaultMode: 365
            items:
              - key: trial-members
                path: members
            name: server-scripts
          name: member-scripts
        - emptyDir: {}
          name: member-run
        - emptyDir:
            medium: Memory
          name: member-shm
  Deployment prod/server-restore:
    metadata:
      labels:
        app.kubernetes.io/component: restore
        app.kubernetes.io/part-of: server
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /scripts/restore-once.sh
            - serve
            - "8080"
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: BACKUP_FILE
              value: /backup/latest
            - name: PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
            - name: ATTEMPT
              value: "1"
            - name: RESTORE_SOURCE
              value: s9903b35c6b071cd
            - name: READY_MEMBERS
              value: server-has-data.prod.svc.cluster.local
          image: docker.io/library/busybox:1.37.0
          name: serve
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts: *a21
      enableServiceLinks: false
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 1
      volumes:
        - name: backup
          persistentVolumeClaim:
            claimName: old-backup
            readOnly: false
        - configMap:
            defaultMode: 365
            name: server-scripts
          name: scripts
        - name: receipt
          persistentVolumeClaim:
            claimName: server-restore-receipt
            readOnly: false
  Deployment prod/shop: *a22
  Job prod/migrate: *a23
Postgres with V2, only a cloud identity:
  StatefulSet prod/server:
    podManagementPolicy: Parallel
    replicas: 3
    selector:
      matchLabels:
        app.kubernetes.io/name: server
        cdk8s-stateful.dev/set: server
    serviceName: server
    template:
      metadata:
        labels:
          app.kubernetes.io/name: server
          cdk8s-stateful.dev/set: server
      spec:
        automountServiceAccountToken: false
        containers: *a17
        enableServiceLinks: false
        initContainers:
          - command: *a24
            env:
              - name: POD_NAME
                valueFrom:
                  fieldRef:
                    fieldPath: metadata.name
              - name: POD_ORDINAL
                valueFrom:
                  fieldRef:
                    fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
              - name: PASSWORD
                valueFrom:
                  secretKeyRef:
                    key: password
                    name: password
              - name: RESTORE_SOURCE
                value: sdaa52bd4e2079b3
            image: docker.io/library/busybox:1.37.0
            name: fetch-backup
            resources:
              requests:
                cpu: 50m
                memory: 64Mi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
            volumeMounts:
              - mountPath: /var/lib/postgresql/data
                name: data
              - mountPath: /scripts
                name: scripts
                readOnly: true
        securityContext:
          fsGroup: 999
          fsGroupChangePolicy: OnRootMismatch
          runAsGroup: 999
          runAsNonRoot: true
          runAsUser: 999
          seccompProfile:
            type: RuntimeDefault
        terminationGracePeriodSeconds: 120
        topologySpreadConstraints: *a18
        volumes: *a19
    updateStrategy:
      type: RollingUpdate
    volumeClaimTemplates: *a2
  CronJob prod/server-backup: &a47
    metadata:
      labels:
        app.kubernetes.io/component: backup
        app.kubernetes.io/part-of: server
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /scripts/bucket.sh
            - prune
            - "7"
          env: &a26
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: BUCKET
              value: backups/shop
            - name: SERVER
              value: server
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: RCLONE_S3_PROVIDER
              value: AWS
            - name: RCLONE_S3_NO_CHECK_BUCKET
              value: "true"
            - name: RCLONE_S3_ENV_AUTH
              value: "true"
          image: docker.io/rclone/rclone:1.73.3
          name: prune
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts: &a27
            - mountPath: /scripts
              name: scripts
              readOnly: true
            - mountPath: /cluster
              name: cluster
              readOnly: true
            - mountPath: /notes
              name: notes
      enableServiceLinks: false
      initContainers:
        - &a31
          command:
            - /scripts/origin.sh
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: PRIMARY_HOST
              value: server-primary.prod.svc.cluster.local
            - name: POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
          image: docker.io/library/postgres:17.10
          name: origin
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - mountPath: /scripts
              name: scripts
              readOnly: true
            - mountPath: /notes
              name: notes
        - &a32
          command:
            - /scripts/backup.sh
          env: *a25
          image: docker.io/library/postgres:17.10
          name: dump
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - mountPath: /backup
              name: scratch
            - mountPath: /scripts
              name: scripts
              readOnly: true
        - &a33
          command:
            - /scripts/backup-files.sh
            - commit
            - server
            - sql.gz
          env: *a20
          image: docker.io/library/postgres:17.10
          name: commit
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - mountPath: /backup
              name: scratch
            - mountPath: /scripts
              name: scripts
              readOnly: true
        - command:
            - /scripts/bucket.sh
            - upload
            - sql.gz
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: BACKUP_FILE
              value: /backup/latest
            - name: BUCKET
              value: backups/shop
            - name: SERVER
              value: server
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: RCLONE_S3_PROVIDER
              value: AWS
            - name: RCLONE_S3_NO_CHECK_BUCKET
              value: "true"
            - name: RCLONE_S3_ENV_AUTH
              value: "true"
          image: docker.io/rclone/rclone:1.73.3
          name: upload-to-bucket
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts: &a51
            - mountPath: /backup
              name: scratch
              readOnly: true
            - mountPath: /scripts
              name: scripts
              readOnly: true
            - mountPath: /cluster
              name: cluster
              readOnly: true
            - mountPath: /notes
              name: notes
      restartPolicy: Never
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: backups
      volumes: &a52
        - configMap:
            defaultMode: 365
            name: server-scripts
          name: scripts
        - configMap:
            name: kube-root-ca.crt
          name: cluster
        - emptyDir: {}
          name: notes
        - emptyDir: {}
          name: scratch
  CronJob prod/server-verify:
    metadata:
      labels:
        app.kubernetes.io/component: verify
        app.kubernetes.io/part-of: server
    spec:
      automountServiceAccountToken: false
      containers: &a48
        - command:
            - /scripts/bucket.sh
            - record_trial
          env: *a26
          image: docker.io/rclone/rclone:1.73.3
          name: record
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts: *a27
      enableServiceLinks: false
      initContainers:
        - &a49
          command:
            - /scripts/bucket.sh
            - download_for_trial
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: BUCKET
              value: backups/shop
            - name: SERVER
              value: server
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: RCLONE_S3_PROVIDER
              value: AWS
            - name: RCLONE_S3_NO_CHECK_BUCKET
              value: "true"
            - name: RCLONE_S3_ENV_AUTH
              value: "true"
            - name: BACKUP_FILE
              value: /var/lib/postgresql/data/restore.sql.gz
          image: docker.io/rclone/rclone:1.73.3
          name: fetch
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts: &a54
            - mountPath: /scripts
              name: scripts
              readOnly: true
            - mountPath: /cluster
              name: cluster
              readOnly: true
            - mountPath: /notes
              name: notes
            - mountPath: /var/lib/postgresql/data
              name: scratch
        - *a28
      restartPolicy: Never
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: backups
      volumes:
        - configMap:
            defaultMode: 365
            name: server-scripts
          name: scripts
        - configMap:
            name: kube-root-ca.crt
          name: cluster
        - emptyDir: {}
          name: notes
        - emptyDir: {}
          name: scratch
        - configMap:
            defaultMode: 365
            items:
              - key: trial-members
                path: members
            name: server-scripts
          name: member-scripts
        - emptyDir: {}
          name: member-run
        - emptyDir:
            medium: Memory
          name: member-shm
  Deployment prod/server-restore:
    metadata:
      labels:
        app.kubernetes.io/component: restore
        app.kubernetes.io/part-of: server
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /scripts/restore-once.sh
            - serve
            - "8080"
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: BACKUP_FILE
              value: /backup/download
            - name: PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
            - name: ATTEMPT
              value: "1"
            - name: RESTORE_SOURCE
              value: sdaa52bd4e2079b3
            - name: READY_MEMBERS
              value: server-has-data.prod.svc.cluster.local
          image: docker.io/library/busybox:1.37.0
          name: serve
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts: *a21
      enableServiceLinks: false
      initContainers:
        - command:
            - /scripts/bucket.sh
            - download
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: BACKUP_FILE
              value: /backup/download
            - name: BUCKET
              value: backups/shop
            - name: SERVER
              value: server
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: RCLONE_S3_PROVIDER
              value: AWS
            - name: RCLONE_S3_NO_CHECK_BUCKET
              value: "true"
            - name: RCLONE_S3_ENV_AUTH
              value: "true"
          image: docker.io/rclone/rclone:1.73.3
          name: download
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - mountPath: /backup
              name: backup
            - mountPath: /scripts
              name: scripts
              readOnly: true
            - mountPath: /cluster
              name: cluster
              readOnly: true
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: backups
      terminationGracePeriodSeconds: 1
      volumes:
        - emptyDir: {}
          name: backup
        - configMap:
            defaultMode: 365
            name: server-scripts
          name: scripts
        - name: receipt
          persistentVolumeClaim:
            claimName: server-restore-receipt
            readOnly: false
        - configMap:
            name: kube-root-ca.crt
          name: cluster
  Deployment prod/shop: *a22
  Job prod/migrate: *a23
Postgres with V2, only a copy:
  StatefulSet prod/server:
    podManagementPolicy: Parallel
    replicas: 3
    selector:
      matchLabels:
        app.kubernetes.io/name: server
        cdk8s-stateful.dev/set: server
    serviceName: server
    template:
      metadata:
        labels:
          app.kubernetes.io/name: server
          cdk8s-stateful.dev/set: server
      spec:
        automountServiceAccountToken: false
        containers: *a17
        enableServiceLinks: false
        initContainers:
          - command: *a24
            env:
              - name: POD_NAME
                valueFrom:
                  fieldRef:
                    fieldPath: metadata.name
              - name: POD_ORDINAL
                valueFrom:
                  fieldRef:
                    fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
              - name: PASSWORD
                valueFrom:
                  secretKeyRef:
                    key: password
                    name: password
              - name: RESTORE_SOURCE
                value: sac6386ab6cc1c27
            image: docker.io/library/busybox:1.37.0
            name: fetch-backup
            resources:
              requests:
                cpu: 50m
                memory: 64Mi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
            volumeMounts:
              - mountPath: /var/lib/postgresql/data
                name: data
              - mountPath: /scripts
                name: scripts
                readOnly: true
        securityContext:
          fsGroup: 999
          fsGroupChangePolicy: OnRootMismatch
          runAsGroup: 999
          runAsNonRoot: true
          runAsUser: 999
          seccompProfile:
            type: RuntimeDefault
        terminationGracePeriodSeconds: 120
        topologySpreadConstraints: *a18
        volumes: *a19
    updateStrategy:
      type: RollingUpdate
    volumeClaimTemplates: *a2
  Deployment prod/server-restore:
    metadata:
      labels:
        app.kubernetes.io/component: restore
        app.kubernetes.io/part-of: server
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /scripts/copy.sh
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: BACKUP_FILE
              value: /backup/copy
            - name: SOURCE_HOST
              value: old
            - name: SOURCE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: old
            - name: SOURCE_CA
              value: /etc/source-tls/ca.crt
          image: docker.io/library/postgres:17.10
          name: copy
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - mountPath: /backup
              name: backup
            - mountPath: /scripts
              name: scripts
              readOnly: true
            - mountPath: /etc/source-tls
              name: source-ca
              readOnly: true
        - command:
            - /scripts/restore-once.sh
            - serve
            - "8080"
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: BACKUP_FILE
              value: /backup/copy
            - name: PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
            - name: ATTEMPT
              value: "2"
            - name: RESTORE_SOURCE
              value: sac6386ab6cc1c27
            - name: READY_MEMBERS
              value: server-has-data.prod.svc.cluster.local
            - name: ON_DEMAND
              value: copy
          image: docker.io/library/busybox:1.37.0
          name: serve
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - mountPath: /backup
              name: backup
            - mountPath: /scripts
              name: scripts
              readOnly: true
            - mountPath: /receipt
              name: receipt
      enableServiceLinks: false
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 1
      volumes:
        - emptyDir: {}
          name: backup
        - configMap:
            defaultMode: 365
            name: server-scripts
          name: scripts
        - name: source-ca
          secret:
            items:
              - key: ca.crt
                path: ca.crt
            secretName: old-ca
        - name: receipt
          persistentVolumeClaim:
            claimName: server-restore-receipt
            readOnly: false
  Deployment prod/shop: *a22
  Job prod/migrate: *a23
Postgres with V2, only the newest backup: &a38
  StatefulSet prod/server:
    podManagementPolicy: Parallel
    replicas: 3
    selector:
      matchLabels:
        app.kubernetes.io/name: server
        cdk8s-stateful.dev/set: server
    serviceName: server
    template:
      metadata:
        labels:
          app.kubernetes.io/name: server
          cdk8s-stateful.dev/set: server
      spec:
        automountServiceAccountToken: false
        containers:
          - &a46
            args:
              - --hot_standby_feedback=on
              - --wal_receiver_timeout=30s
            command:
              - /scripts/start.sh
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
              - name: PGHOST
                value: /var/run/postgresql
              - name: PGUSER
                value: postgres
              - name: FIRST_POD
                value: server-0
              - name: MEMBER_DOMAIN
                value: server.prod.svc.cluster.local
              - name: PRIMARY_HOST
                value: server-primary.prod.svc.cluster.local
              - name: POSTGRES_PASSWORD
                valueFrom:
                  secretKeyRef:
                    key: password
                    name: password
              - name: RECOVERY
                value: /run/recovery
            image: docker.io/library/postgres:17.10
            name: postgres
            ports:
              - containerPort: 5432
                name: postgres
            readinessProbe:
              exec:
                command:
                  - /scripts/ready.sh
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
            volumeMounts: &a39
              - mountPath: /var/lib/postgresql/data
                name: data
              - mountPath: /scripts
                name: scripts
                readOnly: true
              - mountPath: /var/run/postgresql
                name: run
              - mountPath: /dev/shm
                name: shm
              - mountPath: /run/recovery
                name: recovery
          - command:
              - /scripts/fetch-backup.sh
            env: *a29
            image: docker.io/rclone/rclone:1.73.3
            name: fetch-backup
            resources:
              requests:
                cpu: 10m
                memory: 32Mi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
            volumeMounts: *a30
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
        topologySpreadConstraints: *a18
        volumes: &a40
          - configMap:
              defaultMode: 365
              name: server-scripts
            name: scripts
          - emptyDir: {}
            name: run
          - emptyDir:
              medium: Memory
            name: shm
          - emptyDir: {}
            name: recovery
          - configMap:
              name: server-recovery
            name: recovery-settings
          - configMap:
              name: kube-root-ca.crt
            name: cluster
          - name: bucket-ca
            secret:
              items:
                - key: ca.crt
                  path: ca.crt
              optional: true
              secretName: bucket-ca
          - name: bucket-id
            secret:
              items:
                - key: AWS_ACCESS_KEY_ID
                  path: key
              optional: true
              secretName: keys
          - name: bucket-secret
            secret:
              items:
                - key: AWS_SECRET_ACCESS_KEY
                  path: key
              optional: true
              secretName: keys
    updateStrategy:
      type: RollingUpdate
    volumeClaimTemplates: *a2
  CronJob prod/server-backup: &a41
    metadata:
      labels:
        app.kubernetes.io/component: backup
        app.kubernetes.io/part-of: server
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /scripts/bucket.sh
            - prune
            - "7"
          env: *a4
          image: docker.io/rclone/rclone:1.73.3
          name: prune
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts: *a5
      enableServiceLinks: false
      initContainers:
        - *a31
        - *a32
        - *a33
        - command:
            - /scripts/bucket.sh
            - upload
            - sql.gz
          env: *a34
          image: docker.io/rclone/rclone:1.73.3
          name: upload-to-bucket
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts: *a35
      restartPolicy: Never
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      volumes:
        - configMap:
            defaultMode: 365
            name: server-scripts
          name: scripts
        - configMap:
            name: kube-root-ca.crt
          name: cluster
        - name: bucket-ca
          secret:
            items:
              - key: ca.crt
                path: ca.crt
            secretName: bucket-ca
        - emptyDir: {}
          name: notes
        - emptyDir: {}
          name: scratch
  CronJob prod/server-verify:
    metadata:
      labels:
        app.kubernetes.io/component: verify
        app.kubernetes.io/part-of: server
    spec:
      automountServiceAccountToken: false
      containers: &a42
        - command:
            - /scripts/bucket.sh
            - record_trial
          env: *a4
          image: docker.io/rclone/rclone:1.73.3
          name: record
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts: *a5
      enableServiceLinks: false
      initContainers:
        - &a43
          command:
            - /scripts/bucket.sh
            - download_for_trial
          env: *a36
          image: docker.io/rclone/rclone:1.73.3
          name: fetch
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts: *a37
        - &a50
          args:
            - --hot_standby_feedback=on
            - --wal_receiver_timeout=30s
          command:
            - /scripts/verify.sh
          env:
            - name: POD_NAME
              value: server-0
            - name: POD_ORDINAL
              value: "0"
            - name: PGDATA
              value: /var/lib/postgresql/data/pgdata
            - name: PGHOST
              value: /var/run/postgresql
            - name: PGUSER
              value: postgres
            - name: FIRST_POD
              value: server-0
            - name: MEMBER_DOMAIN
              value: server.prod.svc.cluster.local
            - name: PRIMARY_HOST
              value: server-primary.prod.svc.cluster.local
            - name: POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
            - name: RECOVERY
              value: /run/recovery
            - name: BACKUP_FILE
              value: /var/lib/postgresql/data/restore.sql.gz
          image: docker.io/library/postgres:17.10
          name: restore
          resources:
            requests:
              cpu: 500m
              memory: 1Gi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts: &a44
            - mountPath: /notes
              name: notes
            - mountPath: /var/lib/postgresql/data
              name: scratch
            - mountPath: /scripts
              name: member-scripts
              readOnly: true
            - mountPath: /var/run/postgresql
              name: member-run
            - mountPath: /dev/shm
              name: member-shm
            - mountPath: /run/recovery
              name: member-recovery
      restartPolicy: Never
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      volumes: &a45
        - configMap:
            defaultMode: 365
            name: server-scripts
          name: scripts
        - configMap:
            name: kube-root-ca.crt
          name: cluster
        - name: bucket-ca
          secret:
            items:
              - key: ca.crt
                path: ca.crt
            secretName: bucket-ca
        - emptyDir: {}
          name: notes
        - emptyDir: {}
          name: scratch
        - configMap:
            defaultMode: 365
            items:
              - key: trial-members
                path: members
            name: server-scripts
          name: member-scripts
        - emptyDir: {}
          name: member-run
        - emptyDir:
            medium: Memory
          name: member-shm
        - emptyDir: {}
          name: member-recovery
  Deployment prod/shop: *a22
  Job prod/migrate: *a23
Postgres with V2, only an empty start: *a38
Postgres with V2, only a rollback:
  StatefulSet prod/server:
    podManagementPolicy: Parallel
    replicas: 1
    selector:
      matchLabels:
        app.kubernetes.io/name: server
        cdk8s-stateful.dev/set: server
    serviceName: server
    template:
      metadata:
        labels:
          app.kubernetes.io/name: server
          cdk8s-stateful.dev/set: server
      spec:
        automountServiceAccountToken: false
        containers:
          - args:
              - --hot_standby_feedback=on
              - --wal_receiver_timeout=30s
            command:
              - /scripts/start.sh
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
              - name: PGHOST
                value: /var/run/postgresql
              - name: PGUSER
                value: postgres
              - name: FIRST_POD
                value: server-0
              - name: MEMBER_DOMAIN
                value: server.prod.svc.cluster.local
              - name: PRIMARY_HOST
                value: server-primary.prod.svc.cluster.local
              - name: POSTGRES_PASSWORD
                valueFrom:
                  secretKeyRef:
                    key: password
                    name: password
              - name: RECOVERY
                value: /run/recovery
              - name: ROLLBACK
                value: r86abe8a7e61f215
              - name: ROLLBACK_FILE
                value: server-20260101T000000Z-0000aaaa-0000bbbb.sql.gz
            image: docker.io/library/postgres:17.10
            name: postgres
            ports:
              - containerPort: 5432
                name: postgres
            readinessProbe:
              exec:
                command:
                  - /scripts/ready.sh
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
            volumeMounts: *a39
          - command:
              - /scripts/fetch-backup.sh
            env:
              - name: POD_NAME
                valueFrom:
                  fieldRef:
                    fieldPath: metadata.name
              - name: POD_ORDINAL
                valueFrom:
                  fieldRef:
                    fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
              - name: RECOVERY
                value: /run/recovery
              - name: ROLLBACK
                value: r86abe8a7e61f215
              - name: ROLLBACK_FILE
                value: server-20260101T000000Z-0000aaaa-0000bbbb.sql.gz
              - name: VOLUME
                value: /var/lib/postgresql/data
              - name: NAMESPACE
                valueFrom:
                  fieldRef:
                    fieldPath: metadata.namespace
              - name: PASSWORD
                valueFrom:
                  secretKeyRef:
                    key: password
                    name: password
            image: docker.io/rclone/rclone:1.73.3
            name: fetch-backup
            resources:
              requests:
                cpu: 10m
                memory: 32Mi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
            volumeMounts: *a30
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
        volumes: *a40
    updateStrategy:
      type: RollingUpdate
    volumeClaimTemplates: *a2
  CronJob prod/server-backup: *a41
  CronJob prod/server-verify:
    metadata:
      labels:
        app.kubernetes.io/component: verify
        app.kubernetes.io/part-of: server
    spec:
      automountServiceAccountToken: false
      containers: *a42
      enableServiceLinks: false
      initContainers:
        - *a43
        - args:
            - --hot_standby_feedback=on
            - --wal_receiver_timeout=30s
          command:
            - /scripts/verify.sh
          env:
            - name: POD_NAME
              value: server-0
            - name: POD_ORDINAL
              value: "0"
            - name: PGDATA
              value: /var/lib/postgresql/data/pgdata
            - name: PGHOST
              value: /var/run/postgresql
            - name: PGUSER
              value: postgres
            - name: FIRST_POD
              value: server-0
            - name: MEMBER_DOMAIN
              value: server.prod.svc.cluster.local
            - name: PRIMARY_HOST
              value: server-primary.prod.svc.cluster.local
            - name: POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
            - name: RECOVERY
              value: /run/recovery
            - name: ROLLBACK
              value: r86abe8a7e61f215
            - name: ROLLBACK_FILE
              value: server-20260101T000000Z-0000aaaa-0000bbbb.sql.gz
            - name: BACKUP_FILE
              value: /var/lib/postgresql/data/restore.sql.gz
          image: docker.io/library/postgres:17.10
          name: restore
          resources:
            requests:
              cpu: 500m
              memory: 1Gi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts: *a44
      restartPolicy: Never
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      volumes: *a45
  Deployment prod/shop: *a22
  Job prod/migrate: *a23
Postgres with V2, only a restore with a cloud identity:
  StatefulSet prod/server:
    podManagementPolicy: Parallel
    replicas: 3
    selector:
      matchLabels:
        app.kubernetes.io/name: server
        cdk8s-stateful.dev/set: server
    serviceName: server
    template:
      metadata:
        labels:
          app.kubernetes.io/name: server
          cdk8s-stateful.dev/set: server
      spec:
        automountServiceAccountToken: false
        containers:
          - *a46
          - command:
              - /scripts/fetch-backup.sh
            env:
              - name: POD_NAME
                valueFrom:
                  fieldRef:
                    fieldPath: metadata.name
              - name: POD_ORDINAL
                valueFrom:
                  fieldRef:
                    fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
              - name: RECOVERY
                value: /run/recovery
              - name: VOLUME
                value: /var/lib/postgresql/data
              - name: NAMESPACE
                valueFrom:
                  fieldRef:
                    fieldPath: metadata.namespace
              - name: PASSWORD
                valueFrom:
                  secretKeyRef:
                    key: password
                    name: password
              - name: RCLONE_S3_ENV_AUTH
                value: "true"
            image: docker.io/rclone/rclone:1.73.3
            name: fetch-backup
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
              - mountPath: /var/lib/postgresql/data
                name: data
              - mountPath: /run/recovery
                name: recovery
              - mountPath: /recovery
                name: recovery-settings
                readOnly: true
              - mountPath: /scripts
                name: scripts
                readOnly: true
              - mountPath: /cluster
                name: cluster
                readOnly: true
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
        topologySpreadConstraints: *a18
        volumes:
          - configMap:
              defaultMode: 365
              name: server-scripts
            name: scripts
          - emptyDir: {}
            name: run
          - emptyDir:
              medium: Memory
            name: shm
          - emptyDir: {}
            name: recovery
          - configMap:
              name: server-recovery
            name: recovery-settings
          - configMap:
              name: kube-root-ca.crt
            name: cluster
        serviceAccountName: backups
    updateStrategy:
      type: RollingUpdate
    volumeClaimTemplates: *a2
  CronJob prod/server-backup: *a47
  CronJob prod/server-verify:
    metadata:
      labels:
        app.kubernetes.io/component: verify
        app.kubernetes.io/part-of: server
    spec:
      automountServiceAccountToken: false
      containers: *a48
      enableServiceLinks: false
      initContainers:
        - *a49
        - *a50
      restartPolicy: Never
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: backups
      volumes: &a55
        - configMap:
            defaultMode: 365
            name: server-scripts
          name: scripts
        - configMap:
            name: kube-root-ca.crt
          name: cluster
        - emptyDir: {}
          name: notes
        - emptyDir: {}
          name: scratch
        - configMap:
            defaultMode: 365
            items:
              - key: trial-members
                path: members
            name: server-scripts
          name: member-scripts
        - emptyDir: {}
          name: member-run
        - emptyDir:
            medium: Memory
          name: member-shm
        - emptyDir: {}
          name: member-recovery
  Deployment prod/shop: *a22
  Job prod/migrate: *a23
Postgres with V2, only keys in two Secrets:
  StatefulSet prod/server:
    podManagementPolicy: Parallel
    replicas: 3
    selector:
      matchLabels:
        app.kubernetes.io/name: server
        cdk8s-stateful.dev/set: server
    serviceName: server
    template:
      metadata:
        labels:
          app.kubernetes.io/name: server
          cdk8s-stateful.dev/set: server
      spec:
        automountServiceAccountToken: false
        containers:
          - *a46
          - command:
              - /scripts/fetch-backup.sh
            env: *a29
            image: docker.io/rclone/rclone:1.73.3
            name: fetch-backup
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
              - mountPath: /var/lib/postgresql/data
                name: data
              - mountPath: /run/recovery
                name: recovery
              - mountPath: /recovery
                name: recovery-settings
                readOnly: true
              - mountPath: /scripts
                name: scripts
                readOnly: true
              - mountPath: /cluster
                name: cluster
                readOnly: true
              - mountPath: /bucket-keys/id
                name: bucket-id
                readOnly: true
              - mountPath: /bucket-keys/secret
                name: bucket-secret
                readOnly: true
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
        topologySpreadConstraints: *a18
        volumes:
          - configMap:
              defaultMode: 365
              name: server-scripts
            name: scripts
          - emptyDir: {}
            name: run
          - emptyDir:
              medium: Memory
            name: shm
          - emptyDir: {}
            name: recovery
          - configMap:
              name: server-recovery
            name: recovery-settings
          - configMap:
              name: kube-root-ca.crt
            name: cluster
          - name: bucket-id
            secret:
              items:
                - key: AWS_ACCESS_KEY_ID
                  path: key
              optional: true
              secretName: key-id
          - name: bucket-secret
            secret:
              items:
                - key: AWS_SECRET_ACCESS_KEY
                  path: key
              optional: true
              secretName: secret-key
    updateStrategy:
      type: RollingUpdate
    volumeClaimTemplates: *a2
  CronJob prod/server-backup:
    metadata:
      labels:
        app.kubernetes.io/component: backup
        app.kubernetes.io/part-of: server
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /scripts/bucket.sh
            - prune
            - "7"
          env: &a53
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: BUCKET
              value: backups
            - name: SERVER
              value: server
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: RCLONE_S3_PROVIDER
              value: AWS
            - name: RCLONE_S3_NO_CHECK_BUCKET
              value: "true"
            - name: RCLONE_S3_ACCESS_KEY_ID
              valueFrom:
                secretKeyRef:
                  key: AWS_ACCESS_KEY_ID
                  name: key-id
            - name: RCLONE_S3_SECRET_ACCESS_KEY
              valueFrom:
                secretKeyRef:
                  key: AWS_SECRET_ACCESS_KEY
                  name: secret-key
          image: docker.io/rclone/rclone:1.73.3
          name: prune
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts: *a27
      enableServiceLinks: false
      initContainers:
        - *a31
        - *a32
        - *a33
        - command:
            - /scripts/bucket.sh
            - upload
            - sql.gz
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: BACKUP_FILE
              value: /backup/latest
            - name: BUCKET
              value: backups
            - name: SERVER
              value: server
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: RCLONE_S3_PROVIDER
              value: AWS
            - name: RCLONE_S3_NO_CHECK_BUCKET
              value: "true"
            - name: RCLONE_S3_ACCESS_KEY_ID
              valueFrom:
                secretKeyRef:
                  key: AWS_ACCESS_KEY_ID
                  name: key-id
            - name: RCLONE_S3_SECRET_ACCESS_KEY
              valueFrom:
                secretKeyRef:
                  key: AWS_SECRET_ACCESS_KEY
                  name: secret-key
          image: docker.io/rclone/rclone:1.73.3
          name: upload-to-bucket
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts: *a51
      restartPolicy: Never
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      volumes: *a52
  CronJob prod/server-verify:
    metadata:
      labels:
        app.kubernetes.io/component: verify
        app.kubernetes.io/part-of: server
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /scripts/bucket.sh
            - record_trial
          env: *a53
          image: docker.io/rclone/rclone:1.73.3
          name: record
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts: *a27
      enableServiceLinks: false
      initContainers:
        - command:
            - /scripts/bucket.sh
            - download_for_trial
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: BUCKET
              value: backups
            - name: SERVER
              value: server
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: RCLONE_S3_PROVIDER
              value: AWS
            - name: RCLONE_S3_NO_CHECK_BUCKET
              value: "true"
            - name: RCLONE_S3_ACCESS_KEY_ID
              valueFrom:
                secretKeyRef:
                  key: AWS_ACCESS_KEY_ID
                  name: key-id
            - name: RCLONE_S3_SECRET_ACCESS_KEY
              valueFrom:
                secretKeyRef:
                  key: AWS_SECRET_ACCESS_KEY
                  name: secret-key
            - name: BACKUP_FILE
              value: /var/lib/postgresql/data/restore.sql.gz
          image: docker.io/rclone/rclone:1.73.3
          name: fetch
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts: *a54
        - *a50
      restartPolicy: Never
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      volumes: *a55
  Deployment prod/shop: *a22
  Job prod/migrate: *a23
Postgres with V2, only rights of the owners:
  StatefulSet prod/server:
    podManagementPolicy: Parallel
    replicas: 3
    selector:
      matchLabels:
        app.kubernetes.io/name: server
        cdk8s-stateful.dev/set: server
    serviceName: server
    template:
      metadata:
        labels:
          app.kubernetes.io/name: server
          cdk8s-stateful.dev/set: server
      spec:
        automountServiceAccountToken: false
        containers:
          - args:
              - --hot_standby_feedback=on
              - --wal_receiver_timeout=30s
            command:
              - /scripts/start.sh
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
              - name: PGHOST
                value: /var/run/postgresql
              - name: PGUSER
                value: postgres
              - name: FIRST_POD
                value: server-0
              - name: MEMBER_DOMAIN
                value: server.prod.svc.cluster.local
              - name: PRIMARY_HOST
                value: server-primary.prod.svc.cluster.local
              - name: POSTGRES_PASSWORD
                valueFrom:
                  secretKeyRef:
                    key: password
                    name: password
              - name: POSTGRES_DB
                value: Shop-1
              - name: APP_USER
                value: Shop-1
              - name: APP_PASSWORD
                valueFrom:
                  secretKeyRef:
                    key: password
                    name: shop
              - name: APP_OPTIONS
                value: createdb=true role=pg_monitor handover=true locale=C
            image: docker.io/library/postgres:17.10
            name: postgres
            ports:
              - containerPort: 5432
                name: postgres
            readinessProbe:
              exec:
                command:
                  - /scripts/ready.sh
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
            volumeMounts: *a56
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
        topologySpreadConstraints: *a18
        volumes: *a19
    updateStrategy:
      type: RollingUpdate
    volumeClaimTemplates: *a2
  CronJob prod/server-databases:
    metadata:
      labels:
        app.kubernetes.io/component: databases
        app.kubernetes.io/part-of: server
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /databases/databases.sh
          env: &a57
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: PRIMARY_HOST
              value: server-primary.prod.svc.cluster.local
            - name: POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
            - name: PASSWORD_OF_billing
              valueFrom:
                secretKeyRef:
                  key: password
                  name: billing
          image: docker.io/library/postgres:17.10
          name: databases
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - mountPath: /scripts
              name: scripts
              readOnly: true
            - mountPath: /databases
              name: databases
              readOnly: true
          args:
            - owner billing billing createdb=true role=pg_monitor handover=true locale=C
      enableServiceLinks: false
      restartPolicy: OnFailure
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      volumes: &a58
        - configMap:
            defaultMode: 365
            name: server-scripts
          name: scripts
        - configMap:
            defaultMode: 365
            name: server-databases
          name: databases
  Job prod/server-databases-a4fe1:
    metadata:
      labels:
        app.kubernetes.io/component: databases
        app.kubernetes.io/part-of: server
    spec:
      automountServiceAccountToken: false
      containers:
        - args:
            - owner billing billing createdb=true role=pg_monitor handover=true locale=C
          command:
            - /databases/databases.sh
          env: *a57
          image: docker.io/library/postgres:17.10
          name: databases
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - mountPath: /scripts
              name: scripts
              readOnly: true
            - mountPath: /databases
              name: databases
              readOnly: true
      enableServiceLinks: false
      restartPolicy: OnFailure
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      volumes: *a58
  Deployment prod/shop:
    metadata:
      labels:
        cdk8s.io/metadata.addr: chart-shop-c8461a1f
    spec:
      automountServiceAccountToken: false
      containers:
        - env:
            - name: MODE
              value: live
            - name: PGHOST
              value: server-primary.prod.svc.cluster.local
            - name: PGREADHOST
              value: server-read.prod.svc.cluster.local
            - name: PGPORT
              value: "5432"
            - name: PGDATABASE
              value: Shop-1
            - name: PGUSER
              value: Shop-1
            - name: PGPASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: shop
          image: example.com/shop:1.0
          imagePullPolicy: Always
          name: main
          resources:
            limits:
              cpu: 1500m
              memory: 2048Mi
            requests:
              cpu: 1000m
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            privileged: false
            readOnlyRootFilesystem: true
            runAsNonRoot: true
      dnsPolicy: ClusterFirst
      hostNetwork: false
      restartPolicy: Always
      securityContext:
        fsGroupChangePolicy: Always
        runAsNonRoot: true
      setHostnameAsFQDN: false
      terminationGracePeriodSeconds: 30
  Job prod/migrate:
    metadata:
      labels:
        cdk8s.io/metadata.addr: chart-migrate-c838a855
    spec:
      automountServiceAccountToken: false
      containers:
        - env:
            - name: MODE
              value: live
            - name: MAIN_HOST
              value: server-primary.prod.svc.cluster.local
            - name: MAIN_READHOST
              value: server-read.prod.svc.cluster.local
            - name: MAIN_PORT
              value: "5432"
            - name: MAIN_DATABASE
              value: Shop-1
            - name: MAIN_USER
              value: Shop-1
            - name: MAIN_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: shop
          image: example.com/shop:1.0
          imagePullPolicy: Always
          name: main
          resources:
            limits:
              cpu: 1500m
              memory: 2048Mi
            requests:
              cpu: 1000m
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            privileged: false
            readOnlyRootFilesystem: true
            runAsNonRoot: true
      dnsPolicy: ClusterFirst
      hostNetwork: false
      restartPolicy: Never
      securityContext:
        fsGroupChangePolicy: Always
        runAsNonRoot: true
      setHostnameAsFQDN: false
      terminationGracePeriodSeconds: 30
