# Rendered by the release b489fdb7 from e2e/release/v2-declarations.ts. Never write it anew.
Redis with V2, no option:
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
              - --dir
              - /data
              - --appendonly
              - yes
              - --appendfsync
              - always
              - --save
              - ""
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
              - name: ENGINE
                value: redis
              - name: REDISCLI_AUTH
                valueFrom:
                  secretKeyRef:
                    key: password
                    name: password
              - name: FIRST_HOST
                value: server-0.server.prod.svc.cluster.local
            image: docker.io/library/redis:8.8.0
            name: redis
            ports:
              - containerPort: 6379
                name: redis
            readinessProbe:
              exec:
                command:
                  - /scripts/ready.sh
              failureThreshold: 3
              periodSeconds: 5
              timeoutSeconds: 5
            resources:
              requests:
                cpu: 100m
                memory: 256Mi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
            volumeMounts:
              - mountPath: /data
                name: data
              - mountPath: /scripts
                name: scripts
                readOnly: true
              - mountPath: /run/redis
                name: run
        enableServiceLinks: false
        securityContext:
          fsGroup: 999
          fsGroupChangePolicy: OnRootMismatch
          runAsGroup: 999
          runAsNonRoot: true
          runAsUser: 999
          seccompProfile:
            type: RuntimeDefault
        terminationGracePeriodSeconds: 60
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
        volumes:
          - configMap:
              defaultMode: 365
              name: server-scripts
            name: scripts
          - emptyDir: {}
            name: run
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
  Deployment prod/shop: &a21
    metadata:
      labels:
        cdk8s.io/metadata.addr: chart-shop-c8461a1f
    spec:
      automountServiceAccountToken: false
      containers:
        - env:
            - name: MODE
              value: live
            - name: REDIS_HOST
              value: server-primary.prod.svc.cluster.local
            - name: REDIS_READ_HOST
              value: server-read.prod.svc.cluster.local
            - name: REDIS_PORT
              value: "6379"
            - name: REDIS_PASSWORD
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
  Job prod/migrate: &a22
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
            - name: MAIN_READ_HOST
              value: server-read.prod.svc.cluster.local
            - name: MAIN_PORT
              value: "6379"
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
Redis with V2, all options:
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
    template:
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
              - --dir
              - /data
              - --appendonly
              - yes
              - --appendfsync
              - always
              - --save
              - ""
              - --min-replicas-to-write
              - "1"
              - --maxmemory
              - 100mb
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
              - name: ENGINE
                value: redis
              - name: REDISCLI_AUTH
                valueFrom:
                  secretKeyRef:
                    key: password
                    name: password
              - name: TLS_DIR
                value: /etc/tls
              - name: FIRST_HOST
                value: server-5-peer.prod.svc.cluster.local
              - name: MASTER_NAME
                value: server
              - name: RECOVERY
                value: /run/recovery
            image: mirror.example.com/library/redis:8.8.0
            lifecycle:
              preStop:
                exec:
                  command:
                    - /scripts/sentinel.sh
                    - hand-over
            name: redis
            ports:
              - containerPort: 6379
                name: redis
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
            volumeMounts: &a6
              - mountPath: /data
                name: data
              - mountPath: /scripts
                name: scripts
                readOnly: true
              - mountPath: /etc/tls
                name: tls
                readOnly: true
              - mountPath: /run/redis
                name: run
              - mountPath: /run/recovery
                name: recovery
          - command:
              - /scripts/sentinel.sh
              - start
              - "5000"
            env:
              - name: POD_NAME
                valueFrom:
                  fieldRef:
                    fieldPath: metadata.name
              - name: POD_ORDINAL
                valueFrom:
                  fieldRef:
                    fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
              - name: ENGINE
                value: redis
              - name: REDISCLI_AUTH
                valueFrom:
                  secretKeyRef:
                    key: password
                    name: password
              - name: TLS_DIR
                value: /etc/tls
              - name: FIRST_HOST
                value: server-5-peer.prod.svc.cluster.local
              - name: MASTER_NAME
                value: server
            image: mirror.example.com/library/redis:8.8.0
            lifecycle:
              preStop:
                exec:
                  command:
                    - /scripts/sentinel.sh
                    - outlast-server
            name: sentinel
            ports:
              - containerPort: 26379
                name: sentinel
            readinessProbe:
              exec:
                command:
                  - /scripts/sentinel.sh
                  - ready
              failureThreshold: 3
              periodSeconds: 5
              timeoutSeconds: 5
            resources:
              requests:
                cpu: 100m
                memory: 64Mi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
            volumeMounts:
              - mountPath: /data
                name: data
              - mountPath: /scripts
                name: scripts
                readOnly: true
              - mountPath: /etc/tls
                name: tls
                readOnly: true
              - mountPath: /run/redis
                name: run
          - &a7
            env:
              - name: POD_NAME
                valueFrom:
                  fieldRef:
                    fieldPath: metadata.name
              - name: POD_ORDINAL
                valueFrom:
                  fieldRef:
                    fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
              - name: REDIS_ADDR
                value: unix:///run/redis/redis.sock
              - name: REDIS_PASSWORD
                valueFrom:
                  secretKeyRef:
                    key: password
                    name: password
              - name: REDIS_EXPORTER_DISABLE_SCRAPE_ENDPOINT
                value: "true"
            image: mirror.example.com/oliver006/redis_exporter:v1.99.0
            name: metrics
            ports:
              - containerPort: 9121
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
              - mountPath: /run/redis
                name: run
          - &a8
            command:
              - /scripts/fetch-backup.sh
            env: &a27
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
                value: /data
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
            volumeMounts: &a28
              - mountPath: /data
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
        terminationGracePeriodSeconds: 60
        topologySpreadConstraints: &a9
          - labelSelector:
              matchLabels:
                app.kubernetes.io/name: server
                cdk8s-stateful.dev/set: server
            maxSkew: 1
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: DoNotSchedule
          - *a1
        volumes: &a10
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
  CronJob prod/server-backup: &a11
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
            - server-read.prod.svc.cluster.local
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: ENGINE
              value: redis
            - name: REDISCLI_AUTH
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
            - name: TLS_DIR
              value: /etc/tls
          image: mirror.example.com/library/redis:8.8.0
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
            - server-read.prod.svc.cluster.local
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
            - name: ENGINE
              value: redis
            - name: REDISCLI_AUTH
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
            - name: TLS_DIR
              value: /etc/tls
          image: mirror.example.com/library/redis:8.8.0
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
            - rdb
          env: &a19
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
          image: mirror.example.com/library/redis:8.8.0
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
            - rdb
          env: &a32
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
          volumeMounts: &a33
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
  CronJob prod/server-verify:
    metadata:
      labels:
        app.kubernetes.io/component: verify
        app.kubernetes.io/part-of: server
    spec:
      affinity: *a3
      automountServiceAccountToken: false
      containers: &a12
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
        - &a13
          command:
            - /scripts/bucket.sh
            - download_for_trial
          env: &a34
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
              value: /data/restore.rdb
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
          volumeMounts: &a35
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
            - mountPath: /data
              name: scratch
        - args:
            - --dir
            - /data
            - --appendonly
            - yes
            - --appendfsync
            - always
            - --save
            - ""
            - --min-replicas-to-write
            - "1"
            - --maxmemory
            - 100mb
          command:
            - /scripts/verify.sh
          env:
            - name: POD_NAME
              value: server-5
            - name: POD_ORDINAL
              value: "5"
            - name: ENGINE
              value: redis
            - name: REDISCLI_AUTH
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
            - name: TLS_DIR
              value: /etc/tls
            - name: FIRST_HOST
              value: server-5-peer.prod.svc.cluster.local
            - name: MASTER_NAME
              value: server
            - name: RECOVERY
              value: /run/recovery
            - name: BACKUP_FILE
              value: /data/restore.rdb
          image: mirror.example.com/library/redis:8.8.0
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
          volumeMounts: &a14
            - mountPath: /notes
              name: notes
            - mountPath: /data
              name: scratch
            - mountPath: /scripts
              name: member-scripts
              readOnly: true
            - mountPath: /etc/tls
              name: member-tls
              readOnly: true
            - mountPath: /run/redis
              name: member-run
            - mountPath: /run/recovery
              name: member-recovery
      restartPolicy: Never
      securityContext:
        fsGroupChangePolicy: OnRootMismatch
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      volumes: &a15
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
        - emptyDir: {}
          name: member-recovery
  Deployment prod/server-restore: &a16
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
          volumeMounts: &a20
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
            - name: REDIS_SENTINEL_HOST
              value: server-sentinel.prod.svc.cluster.local
            - name: REDIS_SENTINEL_PORT
              value: "26379"
            - name: REDIS_MASTER_NAME
              value: server
            - name: REDIS_READ_HOST
              value: server-read.prod.svc.cluster.local
            - name: REDIS_PORT
              value: "6379"
            - name: REDIS_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
            - name: REDIS_CA_FILE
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
            - name: MAIN_SENTINEL_HOST
              value: server-sentinel.prod.svc.cluster.local
            - name: MAIN_SENTINEL_PORT
              value: "26379"
            - name: MAIN_MASTER_NAME
              value: server
            - name: MAIN_READ_HOST
              value: server-read.prod.svc.cluster.local
            - name: MAIN_PORT
              value: "6379"
            - name: MAIN_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
            - name: MAIN_CA_FILE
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
Redis with V2, all options and one member:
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
    template:
      metadata:
        labels:
          app.kubernetes.io/name: server
          cdk8s-stateful.dev/set: server
      spec:
        affinity: *a3
        automountServiceAccountToken: false
        containers:
          - args:
              - --dir
              - /data
              - --appendonly
              - yes
              - --appendfsync
              - always
              - --save
              - ""
              - --maxmemory
              - 100mb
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
              - name: ENGINE
                value: redis
              - name: REDISCLI_AUTH
                valueFrom:
                  secretKeyRef:
                    key: password
                    name: password
              - name: TLS_DIR
                value: /etc/tls
              - name: FIRST_HOST
                value: server-5.server.prod.svc.cluster.local
              - name: RECOVERY
                value: /run/recovery
            image: mirror.example.com/library/redis:8.8.0
            name: redis
            ports:
              - containerPort: 6379
                name: redis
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
            volumeMounts: *a6
          - *a7
          - *a8
        enableServiceLinks: false
        securityContext:
          fsGroupChangePolicy: OnRootMismatch
          runAsNonRoot: true
          seccompProfile:
            type: RuntimeDefault
        terminationGracePeriodSeconds: 60
        topologySpreadConstraints: *a9
        volumes: *a10
    updateStrategy:
      type: RollingUpdate
    volumeClaimTemplates: *a2
  CronJob prod/server-backup: *a11
  CronJob prod/server-verify:
    metadata:
      labels:
        app.kubernetes.io/component: verify
        app.kubernetes.io/part-of: server
    spec:
      affinity: *a3
      automountServiceAccountToken: false
      containers: *a12
      enableServiceLinks: false
      initContainers:
        - *a13
        - args:
            - --dir
            - /data
            - --appendonly
            - yes
            - --appendfsync
            - always
            - --save
            - ""
            - --maxmemory
            - 100mb
          command:
            - /scripts/verify.sh
          env:
            - name: POD_NAME
              value: server-5
            - name: POD_ORDINAL
              value: "5"
            - name: ENGINE
              value: redis
            - name: REDISCLI_AUTH
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
            - name: TLS_DIR
              value: /etc/tls
            - name: FIRST_HOST
              value: server-5.server.prod.svc.cluster.local
            - name: RECOVERY
              value: /run/recovery
            - name: BACKUP_FILE
              value: /data/restore.rdb
          image: mirror.example.com/library/redis:8.8.0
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
          volumeMounts: *a14
      restartPolicy: Never
      securityContext:
        fsGroupChangePolicy: OnRootMismatch
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      volumes: *a15
  Deployment prod/server-restore: *a16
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
            - name: REDIS_HOST
              value: server-primary.prod.svc.cluster.local
            - name: REDIS_READ_HOST
              value: server-read.prod.svc.cluster.local
            - name: REDIS_PORT
              value: "6379"
            - name: REDIS_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
            - name: REDIS_CA_FILE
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
            - name: MAIN_READ_HOST
              value: server-read.prod.svc.cluster.local
            - name: MAIN_PORT
              value: "6379"
            - name: MAIN_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
            - name: MAIN_CA_FILE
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
Redis with V2, only PVCs:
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
          - command:
              - /scripts/restore-once.sh
              - fetch
              - server-restore.prod.svc.cluster.local:8080
              - /data/restore.rdb
              - /data/appendonlydir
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
              - mountPath: /data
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
        terminationGracePeriodSeconds: 60
        topologySpreadConstraints: *a18
        volumes:
          - configMap:
              defaultMode: 365
              name: server-scripts
            name: scripts
          - emptyDir: {}
            name: run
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
            - rdb
            - "7"
          env: *a19
          image: docker.io/library/redis:8.8.0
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
          env: *a19
          image: docker.io/library/redis:8.8.0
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
            - server-read.prod.svc.cluster.local
          env: &a23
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
            - name: ENGINE
              value: redis
            - name: REDISCLI_AUTH
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
          image: docker.io/library/redis:8.8.0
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
            - rdb
          env: *a19
          image: docker.io/library/redis:8.8.0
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
          image: docker.io/library/redis:8.8.0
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
              value: /data/restore.rdb
          image: docker.io/library/redis:8.8.0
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
            - mountPath: /data
              name: scratch
        - &a26
          args:
            - --dir
            - /data
            - --appendonly
            - yes
            - --appendfsync
            - always
            - --save
            - ""
          command:
            - /scripts/verify.sh
          env:
            - name: POD_NAME
              value: server-0
            - name: POD_ORDINAL
              value: "0"
            - name: ENGINE
              value: redis
            - name: REDISCLI_AUTH
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
            - name: FIRST_HOST
              value: server-0.server.prod.svc.cluster.local
            - name: BACKUP_FILE
              value: /data/restore.rdb
          image: docker.io/library/redis:8.8.0
          name: restore
          resources:
            requests:
              cpu: 100m
              memory: 256Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - mountPath: /notes
              name: notes
            - mountPath: /data
              name: scratch
            - mountPath: /scripts
              name: member-scripts
              readOnly: true
            - mountPath: /run/redis
              name: member-run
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
          volumeMounts: *a20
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
  Deployment prod/shop: *a21
  Job prod/migrate: *a22
Redis with V2, only a cloud identity:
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
          - command:
              - /scripts/restore-once.sh
              - fetch
              - server-restore.prod.svc.cluster.local:8080
              - /data/restore.rdb
              - /data/appendonlydir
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
              - mountPath: /data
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
        terminationGracePeriodSeconds: 60
        topologySpreadConstraints: *a18
        volumes:
          - configMap:
              defaultMode: 365
              name: server-scripts
            name: scripts
          - emptyDir: {}
            name: run
    updateStrategy:
      type: RollingUpdate
    volumeClaimTemplates: *a2
  CronJob prod/server-backup: &a45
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
          env: &a24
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
          volumeMounts: &a25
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
        - &a29
          command:
            - /scripts/origin.sh
            - server-read.prod.svc.cluster.local
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: ENGINE
              value: redis
            - name: REDISCLI_AUTH
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
          image: docker.io/library/redis:8.8.0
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
        - &a30
          command:
            - /scripts/backup.sh
            - server-read.prod.svc.cluster.local
          env: *a23
          image: docker.io/library/redis:8.8.0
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
        - &a31
          command:
            - /scripts/backup-files.sh
            - commit
            - server
            - rdb
          env: *a19
          image: docker.io/library/redis:8.8.0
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
            - rdb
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
          volumeMounts: &a49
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
      volumes: &a50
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
      containers: &a46
        - command:
            - /scripts/bucket.sh
            - record_trial
          env: *a24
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
          volumeMounts: *a25
      enableServiceLinks: false
      initContainers:
        - &a47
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
              value: /data/restore.rdb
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
          volumeMounts: &a52
            - mountPath: /scripts
              name: scripts
              readOnly: true
            - mountPath: /cluster
              name: cluster
              readOnly: true
            - mountPath: /notes
              name: notes
            - mountPath: /data
              name: scratch
        - *a26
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
          volumeMounts: *a20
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
  Deployment prod/shop: *a21
  Job prod/migrate: *a22
Redis with V2, only a copy:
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
          - command:
              - /scripts/restore-once.sh
              - fetch
              - server-restore.prod.svc.cluster.local:8080
              - /data/restore.rdb
              - /data/appendonlydir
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
              - mountPath: /data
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
        terminationGracePeriodSeconds: 60
        topologySpreadConstraints: *a18
        volumes:
          - configMap:
              defaultMode: 365
              name: server-scripts
            name: scripts
          - emptyDir: {}
            name: run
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
            - name: ENGINE
              value: redis
            - name: SOURCE_HOST
              value: old
            - name: SOURCE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: old
            - name: SOURCE_CA
              value: /etc/source-tls/ca.crt
          image: docker.io/library/redis:8.8.0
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
  Deployment prod/shop: *a21
  Job prod/migrate: *a22
Redis with V2, only the newest backup: &a36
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
          - &a44
            args:
              - --dir
              - /data
              - --appendonly
              - yes
              - --appendfsync
              - always
              - --save
              - ""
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
              - name: ENGINE
                value: redis
              - name: REDISCLI_AUTH
                valueFrom:
                  secretKeyRef:
                    key: password
                    name: password
              - name: FIRST_HOST
                value: server-0.server.prod.svc.cluster.local
              - name: RECOVERY
                value: /run/recovery
            image: docker.io/library/redis:8.8.0
            name: redis
            ports:
              - containerPort: 6379
                name: redis
            readinessProbe:
              exec:
                command:
                  - /scripts/ready.sh
              failureThreshold: 3
              periodSeconds: 5
              timeoutSeconds: 5
            resources:
              requests:
                cpu: 100m
                memory: 256Mi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
            volumeMounts: &a37
              - mountPath: /data
                name: data
              - mountPath: /scripts
                name: scripts
                readOnly: true
              - mountPath: /run/redis
                name: run
              - mountPath: /run/recovery
                name: recovery
          - command:
              - /scripts/fetch-backup.sh
            env: *a27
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
            volumeMounts: *a28
        enableServiceLinks: false
        securityContext:
          fsGroup: 999
          fsGroupChangePolicy: OnRootMismatch
          runAsGroup: 999
          runAsNonRoot: true
          runAsUser: 999
          seccompProfile:
            type: RuntimeDefault
        terminationGracePeriodSeconds: 60
        topologySpreadConstraints: *a18
        volumes: &a38
          - configMap:
              defaultMode: 365
              name: server-scripts
            name: scripts
          - emptyDir: {}
            name: run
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
  CronJob prod/server-backup: &a39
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
        - *a29
        - *a30
        - *a31
        - command:
            - /scripts/bucket.sh
            - upload
            - rdb
          env: *a32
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
          volumeMounts: *a33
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
      containers: &a40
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
        - &a41
          command:
            - /scripts/bucket.sh
            - download_for_trial
          env: *a34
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
          volumeMounts: *a35
        - &a48
          args:
            - --dir
            - /data
            - --appendonly
            - yes
            - --appendfsync
            - always
            - --save
            - ""
          command:
            - /scripts/verify.sh
          env:
            - name: POD_NAME
              value: server-0
            - name: POD_ORDINAL
              value: "0"
            - name: ENGINE
              value: redis
            - name: REDISCLI_AUTH
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
            - name: FIRST_HOST
              value: server-0.server.prod.svc.cluster.local
            - name: RECOVERY
              value: /run/recovery
            - name: BACKUP_FILE
              value: /data/restore.rdb
          image: docker.io/library/redis:8.8.0
          name: restore
          resources:
            requests:
              cpu: 100m
              memory: 256Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts: &a42
            - mountPath: /notes
              name: notes
            - mountPath: /data
              name: scratch
            - mountPath: /scripts
              name: member-scripts
              readOnly: true
            - mountPath: /run/redis
              name: member-run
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
      volumes: &a43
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
        - emptyDir: {}
          name: member-recovery
  Deployment prod/shop: *a21
  Job prod/migrate: *a22
Redis with V2, only an empty start: *a36
Redis with V2, only a rollback:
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
              - --dir
              - /data
              - --appendonly
              - yes
              - --appendfsync
              - always
              - --save
              - ""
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
              - name: ENGINE
                value: redis
              - name: REDISCLI_AUTH
                valueFrom:
                  secretKeyRef:
                    key: password
                    name: password
              - name: FIRST_HOST
                value: server-0.server.prod.svc.cluster.local
              - name: RECOVERY
                value: /run/recovery
              - name: ROLLBACK
                value: rf637af0bb3c8708
              - name: ROLLBACK_FILE
                value: server-20260101T000000Z-0000aaaa-0000bbbb.rdb
            image: docker.io/library/redis:8.8.0
            name: redis
            ports:
              - containerPort: 6379
                name: redis
            readinessProbe:
              exec:
                command:
                  - /scripts/ready.sh
              failureThreshold: 3
              periodSeconds: 5
              timeoutSeconds: 5
            resources:
              requests:
                cpu: 100m
                memory: 256Mi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
            volumeMounts: *a37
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
                value: rf637af0bb3c8708
              - name: ROLLBACK_FILE
                value: server-20260101T000000Z-0000aaaa-0000bbbb.rdb
              - name: VOLUME
                value: /data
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
            volumeMounts: *a28
        enableServiceLinks: false
        securityContext:
          fsGroup: 999
          fsGroupChangePolicy: OnRootMismatch
          runAsGroup: 999
          runAsNonRoot: true
          runAsUser: 999
          seccompProfile:
            type: RuntimeDefault
        terminationGracePeriodSeconds: 60
        volumes: *a38
    updateStrategy:
      type: RollingUpdate
    volumeClaimTemplates: *a2
  CronJob prod/server-backup: *a39
  CronJob prod/server-verify:
    metadata:
      labels:
        app.kubernetes.io/component: verify
        app.kubernetes.io/part-of: server
    spec:
      automountServiceAccountToken: false
      containers: *a40
      enableServiceLinks: false
      initContainers:
        - *a41
        - args:
            - --dir
            - /data
            - --appendonly
            - yes
            - --appendfsync
            - always
            - --save
            - ""
          command:
            - /scripts/verify.sh
          env:
            - name: POD_NAME
              value: server-0
            - name: POD_ORDINAL
              value: "0"
            - name: ENGINE
              value: redis
            - name: REDISCLI_AUTH
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
            - name: FIRST_HOST
              value: server-0.server.prod.svc.cluster.local
            - name: RECOVERY
              value: /run/recovery
            - name: ROLLBACK
              value: rf637af0bb3c8708
            - name: ROLLBACK_FILE
              value: server-20260101T000000Z-0000aaaa-0000bbbb.rdb
            - name: BACKUP_FILE
              value: /data/restore.rdb
          image: docker.io/library/redis:8.8.0
          name: restore
          resources:
            requests:
              cpu: 100m
              memory: 256Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts: *a42
      restartPolicy: Never
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      volumes: *a43
  Deployment prod/shop: *a21
  Job prod/migrate: *a22
Redis with V2, only a restore with a cloud identity:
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
          - *a44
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
                value: /data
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
              - mountPath: /data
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
        terminationGracePeriodSeconds: 60
        topologySpreadConstraints: *a18
        volumes:
          - configMap:
              defaultMode: 365
              name: server-scripts
            name: scripts
          - emptyDir: {}
            name: run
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
  CronJob prod/server-backup: *a45
  CronJob prod/server-verify:
    metadata:
      labels:
        app.kubernetes.io/component: verify
        app.kubernetes.io/part-of: server
    spec:
      automountServiceAccountToken: false
      containers: *a46
      enableServiceLinks: false
      initContainers:
        - *a47
        - *a48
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
      volumes: &a53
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
        - emptyDir: {}
          name: member-recovery
  Deployment prod/shop: *a21
  Job prod/migrate: *a22
Redis with V2, only keys in two Secrets:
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
          - *a44
          - command:
              - /scripts/fetch-backup.sh
            env: *a27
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
              - mountPath: /data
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
        terminationGracePeriodSeconds: 60
        topologySpreadConstraints: *a18
        volumes:
          - configMap:
              defaultMode: 365
              name: server-scripts
            name: scripts
          - emptyDir: {}
            name: run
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
          env: &a51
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
          volumeMounts: *a25
      enableServiceLinks: false
      initContainers:
        - *a29
        - *a30
        - *a31
        - command:
            - /scripts/bucket.sh
            - upload
            - rdb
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
          volumeMounts: *a49
      restartPolicy: Never
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      volumes: *a50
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
          env: *a51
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
          volumeMounts: *a25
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
              value: /data/restore.rdb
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
          volumeMounts: *a52
        - *a48
      restartPolicy: Never
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      volumes: *a53
  Deployment prod/shop: *a21
  Job prod/migrate: *a22
