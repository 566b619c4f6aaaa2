# Rendered by the release b489fdb7 from e2e/release/v2-declarations.ts. Never write it anew.
MySql with V2, no option:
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
        containers: &a19
          - args: &a24
              - --datadir=/var/lib/mysql/data
              - --binlog-expire-logs-seconds=604800
              - --disabled-storage-engines=MyISAM,ARCHIVE
              - --mysqlx=OFF
              - --relay-log-recovery=ON
              - --replica-net-timeout=10
              - --skip-name-resolve=ON
            command:
              - /scripts/start.sh
            env: &a28
              - name: POD_NAME
                valueFrom:
                  fieldRef:
                    fieldPath: metadata.name
              - name: POD_ORDINAL
                valueFrom:
                  fieldRef:
                    fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
              - name: PRIMARY_HOST
                value: server-0.server.prod.svc.cluster.local
              - name: MYSQL_PWD
                valueFrom:
                  secretKeyRef:
                    key: password
                    name: password
            image: docker.io/library/mysql:8.4.10
            name: mysql
            ports:
              - containerPort: 3306
                name: mysql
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
            volumeMounts:
              - mountPath: /var/lib/mysql
                name: data
              - mountPath: /scripts
                name: scripts
                readOnly: true
              - mountPath: /var/run/mysqld
                name: run
              - mountPath: /tmp
                name: tmp
              - mountPath: /opt/flock
                name: flock
                readOnly: true
        enableServiceLinks: false
        initContainers: &a35
          - &a20
            command:
              - cp
              - /bin/flock
              - /opt/flock
            env: &a1
              - name: POD_NAME
                valueFrom:
                  fieldRef:
                    fieldPath: metadata.name
              - name: POD_ORDINAL
                valueFrom:
                  fieldRef:
                    fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            image: docker.io/library/busybox:1.37.0-musl
            name: flock
            resources:
              requests:
                cpu: 50m
                memory: 16Mi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
            volumeMounts:
              - mountPath: /opt/flock
                name: flock
        securityContext:
          fsGroup: 999
          fsGroupChangePolicy: OnRootMismatch
          runAsGroup: 999
          runAsNonRoot: true
          runAsUser: 999
          seccompProfile:
            type: RuntimeDefault
        terminationGracePeriodSeconds: 120
        topologySpreadConstraints: &a21
          - labelSelector:
              matchLabels:
                app.kubernetes.io/name: server
                cdk8s-stateful.dev/set: server
            maxSkew: 1
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: ScheduleAnyway
          - &a2
            labelSelector:
              matchLabels:
                app.kubernetes.io/name: server
                cdk8s-stateful.dev/set: server
            maxSkew: 1
            topologyKey: topology.kubernetes.io/zone
            whenUnsatisfiable: ScheduleAnyway
        volumes: &a22
          - configMap:
              defaultMode: 365
              name: server-scripts
            name: scripts
          - emptyDir: {}
            name: run
          - emptyDir: {}
            name: tmp
          - emptyDir: {}
            name: flock
    updateStrategy:
      type: RollingUpdate
    volumeClaimTemplates: &a3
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
  Deployment prod/shop: &a26
    metadata:
      labels:
        cdk8s.io/metadata.addr: chart-shop-c8461a1f
    spec:
      automountServiceAccountToken: false
      containers:
        - env:
            - name: MODE
              value: live
            - name: MYSQL_HOST
              value: server-primary.prod.svc.cluster.local
            - name: MYSQL_READ_HOST
              value: server-read.prod.svc.cluster.local
            - name: MYSQL_PORT
              value: "3306"
            - name: MYSQL_USER
              value: root
            - name: MYSQL_PASSWORD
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
  Job prod/migrate: &a27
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
              value: "3306"
            - name: MAIN_USER
              value: root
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
MySql with V2, all options:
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
    template: &a11
      metadata:
        labels:
          app.kubernetes.io/name: server
          cdk8s-stateful.dev/set: server
      spec:
        affinity: &a4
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
          - args: &a7
              - --datadir=/var/lib/mysql/data
              - --require-secure-transport=ON
              - --ssl-ca=/etc/tls/ca.crt
              - --ssl-cert=/etc/tls/tls.crt
              - --ssl-key=/etc/tls/tls.key
              - --binlog-expire-logs-seconds=604800
              - --disabled-storage-engines=MyISAM,ARCHIVE
              - --mysqlx=OFF
              - --relay-log-recovery=ON
              - --replica-net-timeout=10
              - --skip-name-resolve=ON
              - --max-connections=500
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
              - name: PRIMARY_HOST
                value: server-5.server.prod.svc.cluster.local
              - name: MYSQL_PWD
                valueFrom:
                  secretKeyRef:
                    key: password
                    name: password
              - name: TLS_DIR
                value: /etc/tls
              - name: APP_DATABASE
                value: shop
              - name: APP_USER
                value: shop
              - name: APP_PASSWORD
                valueFrom:
                  secretKeyRef:
                    key: password
                    name: shop
              - name: METRICS_USER
                value: cdk8s_metrics
              - name: RECOVERY
                value: /run/recovery
            image: mirror.example.com/library/mysql:8.4.10
            name: mysql
            ports:
              - containerPort: 3306
                name: mysql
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
              - mountPath: /var/lib/mysql
                name: data
              - mountPath: /scripts
                name: scripts
                readOnly: true
              - mountPath: /etc/tls
                name: tls
                readOnly: true
              - mountPath: /var/run/mysqld
                name: run
              - mountPath: /init-scripts
                name: init-scripts
                readOnly: true
              - mountPath: /tmp
                name: tmp
              - mountPath: /opt/flock
                name: flock
                readOnly: true
              - mountPath: /run/recovery
                name: recovery
          - args:
              - --config.my-cnf=/scripts/exporter.cnf
              - --mysqld.username=cdk8s_metrics
            env: *a1
            image: mirror.example.com/prom/mysqld-exporter:v0.17.2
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
                name: run
              - mountPath: /scripts
                name: scripts
                readOnly: true
          - command:
              - /scripts/fetch-backup.sh
            env: &a33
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
                value: /var/lib/mysql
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
            volumeMounts: &a34
              - mountPath: /var/lib/mysql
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
        initContainers:
          - command:
              - cp
              - /bin/flock
              - /opt/flock
            env: *a1
            image: mirror.example.com/library/busybox:1.37.0-musl
            name: flock
            resources:
              requests:
                cpu: 50m
                memory: 16Mi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
            volumeMounts:
              - mountPath: /opt/flock
                name: flock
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
          - *a2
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
          - configMap:
              defaultMode: 365
              name: server-init
            name: init-scripts
          - emptyDir: {}
            name: tmp
          - emptyDir: {}
            name: flock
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
    volumeClaimTemplates: *a3
  CronJob prod/server-backup: &a12
    metadata:
      labels:
        app.kubernetes.io/component: backup
        app.kubernetes.io/part-of: server
    spec:
      affinity: *a4
      automountServiceAccountToken: false
      containers:
        - command:
            - /scripts/bucket.sh
            - prune
            - "7"
          env: &a5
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
          volumeMounts: &a6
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
              value: server-5.server.prod.svc.cluster.local
            - name: MYSQL_PWD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
            - name: TLS_DIR
              value: /etc/tls
          image: mirror.example.com/library/mysql:8.4.10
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
              value: server-5.server.prod.svc.cluster.local
            - name: MYSQL_PWD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
            - name: TLS_DIR
              value: /etc/tls
          image: mirror.example.com/library/mysql:8.4.10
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
          image: mirror.example.com/library/mysql:8.4.10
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
          env: &a39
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
          volumeMounts: &a40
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
  CronJob prod/server-verify: &a13
    metadata:
      labels:
        app.kubernetes.io/component: verify
        app.kubernetes.io/part-of: server
    spec:
      affinity: *a4
      automountServiceAccountToken: false
      containers:
        - command:
            - /scripts/bucket.sh
            - record_trial
          env: *a5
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
          volumeMounts: *a6
      enableServiceLinks: false
      initContainers:
        - command:
            - /scripts/bucket.sh
            - download_for_trial
          env: &a41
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
              value: /var/lib/mysql/restore.sql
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
          volumeMounts: &a42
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
            - mountPath: /var/lib/mysql
              name: scratch
        - args: *a7
          command:
            - /scripts/verify.sh
          env:
            - name: POD_NAME
              value: server-5
            - name: POD_ORDINAL
              value: "5"
            - name: PRIMARY_HOST
              value: server-5.server.prod.svc.cluster.local
            - name: MYSQL_PWD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
            - name: TLS_DIR
              value: /etc/tls
            - name: APP_DATABASE
              value: shop
            - name: APP_USER
              value: shop
            - name: APP_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: shop
            - name: METRICS_USER
              value: cdk8s_metrics
            - name: RECOVERY
              value: /run/recovery
            - name: BACKUP_FILE
              value: /var/lib/mysql/restore.sql
          image: mirror.example.com/library/mysql:8.4.10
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
            - mountPath: /var/lib/mysql
              name: scratch
            - mountPath: /scripts
              name: member-scripts
              readOnly: true
            - mountPath: /etc/tls
              name: member-tls
              readOnly: true
            - mountPath: /var/run/mysqld
              name: member-run
            - mountPath: /init-scripts
              name: member-init-scripts
              readOnly: true
            - mountPath: /tmp
              name: member-tmp
            - mountPath: /opt/flock
              name: member-flock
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
        - configMap:
            defaultMode: 365
            name: server-init
          name: member-init-scripts
        - emptyDir: {}
          name: member-tmp
        - emptyDir: {}
          name: member-flock
        - emptyDir: {}
          name: member-recovery
  Deployment prod/server-restore: &a14
    metadata:
      labels:
        app.kubernetes.io/component: restore
        app.kubernetes.io/part-of: server
    spec:
      affinity: *a4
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
          volumeMounts: &a25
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
  CronJob prod/server-databases: &a15
    metadata:
      labels:
        app.kubernetes.io/component: databases
        app.kubernetes.io/part-of: server
    spec:
      affinity: *a4
      automountServiceAccountToken: false
      containers:
        - command:
            - /databases/databases.sh
          env: &a8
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
            - name: MYSQL_PWD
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
          image: mirror.example.com/library/mysql:8.4.10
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
          volumeMounts: &a9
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
            - owner billing billing
      enableServiceLinks: false
      restartPolicy: OnFailure
      securityContext:
        fsGroupChangePolicy: OnRootMismatch
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      volumes: &a10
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
  Job prod/server-databases-5a627: &a16
    metadata:
      labels:
        app.kubernetes.io/component: databases
        app.kubernetes.io/part-of: server
    spec:
      affinity: *a4
      automountServiceAccountToken: false
      containers:
        - args:
            - owner billing billing
          command:
            - /databases/databases.sh
          env: *a8
          image: mirror.example.com/library/mysql:8.4.10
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
          volumeMounts: *a9
      enableServiceLinks: false
      restartPolicy: OnFailure
      securityContext:
        fsGroupChangePolicy: OnRootMismatch
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      volumes: *a10
  Deployment prod/shop: &a17
    metadata:
      labels:
        cdk8s.io/metadata.addr: chart-shop-c8461a1f
    spec:
      automountServiceAccountToken: false
      containers:
        - env:
            - name: MODE
              value: live
            - name: MYSQL_HOST
              value: server-primary.prod.svc.cluster.local
            - name: MYSQL_READ_HOST
              value: server-read.prod.svc.cluster.local
            - name: MYSQL_PORT
              value: "3306"
            - name: MYSQL_DATABASE
              value: shop
            - name: MYSQL_USER
              value: shop
            - name: MYSQL_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: shop
            - name: MYSQL_CA_FILE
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
  Job prod/migrate: &a18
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
              value: "3306"
            - name: MAIN_DATABASE
              value: shop
            - name: MAIN_USER
              value: shop
            - name: MAIN_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: shop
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
MySql with V2, all options and one member:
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
    template: *a11
    updateStrategy:
      type: RollingUpdate
    volumeClaimTemplates: *a3
  CronJob prod/server-backup: *a12
  CronJob prod/server-verify: *a13
  Deployment prod/server-restore: *a14
  CronJob prod/server-databases: *a15
  Job prod/server-databases-5a627: *a16
  Deployment prod/shop: *a17
  Job prod/migrate: *a18
MySql with V2, only PVCs:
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
        containers: *a19
        enableServiceLinks: false
        initContainers:
          - *a20
          - command:
              - /scripts/restore-once.sh
              - fetch
              - server-restore.prod.svc.cluster.local:8080
              - /var/lib/mysql/restore.sql
              - /var/lib/mysql/data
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
              - mountPath: /var/lib/mysql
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
        topologySpreadConstraints: *a21
        volumes: *a22
    updateStrategy:
      type: RollingUpdate
    volumeClaimTemplates: *a3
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
          env: *a23
          image: docker.io/library/mysql:8.4.10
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
          env: *a23
          image: docker.io/library/mysql:8.4.10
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
          env: &a29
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
              value: server-0.server.prod.svc.cluster.local
            - name: MYSQL_PWD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
          image: docker.io/library/mysql:8.4.10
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
          env: *a23
          image: docker.io/library/mysql:8.4.10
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
          env: *a1
          image: docker.io/library/mysql:8.4.10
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
              value: /var/lib/mysql/restore.sql
          image: docker.io/library/mysql:8.4.10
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
            - mountPath: /var/lib/mysql
              name: scratch
        - &a32
          args: *a24
          command:
            - /scripts/verify.sh
          env:
            - name: POD_NAME
              value: server-0
            - name: POD_ORDINAL
              value: "0"
            - name: PRIMARY_HOST
              value: server-0.server.prod.svc.cluster.local
            - name: MYSQL_PWD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
            - name: BACKUP_FILE
              value: /var/lib/mysql/restore.sql
          image: docker.io/library/mysql:8.4.10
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
            - mountPath: /var/lib/mysql
              name: scratch
            - mountPath: /scripts
              name: member-scripts
              readOnly: true
            - mountPath: /var/run/mysqld
              name: member-run
            - mountPath: /tmp
              name: member-tmp
            - mountPath: /opt/flock
              name: member-flock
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
        - emptyDir: {}
          name: member-tmp
        - emptyDir: {}
          name: member-flock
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
          volumeMounts: *a25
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
  Deployment prod/shop: *a26
  Job prod/migrate: *a27
MySql with V2, only a cloud identity:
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
        containers: *a19
        enableServiceLinks: false
        initContainers:
          - *a20
          - command:
              - /scripts/restore-once.sh
              - fetch
              - server-restore.prod.svc.cluster.local:8080
              - /var/lib/mysql/restore.sql
              - /var/lib/mysql/data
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
              - mountPath: /var/lib/mysql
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
        topologySpreadConstraints: *a21
        volumes: *a22
    updateStrategy:
      type: RollingUpdate
    volumeClaimTemplates: *a3
  CronJob prod/server-backup: &a52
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
          env: &a30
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
          volumeMounts: &a31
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
        - &a36
          command:
            - /scripts/origin.sh
          env: *a28
          image: docker.io/library/mysql:8.4.10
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
        - &a37
          command:
            - /scripts/backup.sh
          env: *a29
          image: docker.io/library/mysql:8.4.10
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
        - &a38
          command:
            - /scripts/backup-files.sh
            - commit
            - server
            - sql.gz
          env: *a23
          image: docker.io/library/mysql:8.4.10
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
          volumeMounts: &a56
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
      volumes: &a57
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
      containers: &a53
        - command:
            - /scripts/bucket.sh
            - record_trial
          env: *a30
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
          volumeMounts: *a31
      enableServiceLinks: false
      initContainers:
        - &a54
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
              value: /var/lib/mysql/restore.sql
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
          volumeMounts: &a59
            - mountPath: /scripts
              name: scripts
              readOnly: true
            - mountPath: /cluster
              name: cluster
              readOnly: true
            - mountPath: /notes
              name: notes
            - mountPath: /var/lib/mysql
              name: scratch
        - *a32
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
        - emptyDir: {}
          name: member-tmp
        - emptyDir: {}
          name: member-flock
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
          volumeMounts: *a25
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
  Deployment prod/shop: *a26
  Job prod/migrate: *a27
MySql with V2, only a copy:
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
        containers: *a19
        enableServiceLinks: false
        initContainers:
          - *a20
          - command:
              - /scripts/restore-once.sh
              - fetch
              - server-restore.prod.svc.cluster.local:8080
              - /var/lib/mysql/restore.sql
              - /var/lib/mysql/data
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
              - mountPath: /var/lib/mysql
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
        topologySpreadConstraints: *a21
        volumes: *a22
    updateStrategy:
      type: RollingUpdate
    volumeClaimTemplates: *a3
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
          image: docker.io/library/mysql:8.4.10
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
  Deployment prod/shop: *a26
  Job prod/migrate: *a27
MySql with V2, only the newest backup: &a43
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
          - &a51
            args: *a24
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
              - name: PRIMARY_HOST
                value: server-0.server.prod.svc.cluster.local
              - name: MYSQL_PWD
                valueFrom:
                  secretKeyRef:
                    key: password
                    name: password
              - name: RECOVERY
                value: /run/recovery
            image: docker.io/library/mysql:8.4.10
            name: mysql
            ports:
              - containerPort: 3306
                name: mysql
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
            volumeMounts: &a44
              - mountPath: /var/lib/mysql
                name: data
              - mountPath: /scripts
                name: scripts
                readOnly: true
              - mountPath: /var/run/mysqld
                name: run
              - mountPath: /tmp
                name: tmp
              - mountPath: /opt/flock
                name: flock
                readOnly: true
              - mountPath: /run/recovery
                name: recovery
          - command:
              - /scripts/fetch-backup.sh
            env: *a33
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
            volumeMounts: *a34
        enableServiceLinks: false
        initContainers: *a35
        securityContext:
          fsGroup: 999
          fsGroupChangePolicy: OnRootMismatch
          runAsGroup: 999
          runAsNonRoot: true
          runAsUser: 999
          seccompProfile:
            type: RuntimeDefault
        terminationGracePeriodSeconds: 120
        topologySpreadConstraints: *a21
        volumes: &a45
          - configMap:
              defaultMode: 365
              name: server-scripts
            name: scripts
          - emptyDir: {}
            name: run
          - emptyDir: {}
            name: tmp
          - emptyDir: {}
            name: flock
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
    volumeClaimTemplates: *a3
  CronJob prod/server-backup: &a46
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
          env: *a5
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
          volumeMounts: *a6
      enableServiceLinks: false
      initContainers:
        - *a36
        - *a37
        - *a38
        - command:
            - /scripts/bucket.sh
            - upload
            - sql.gz
          env: *a39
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
          volumeMounts: *a40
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
      containers: &a47
        - command:
            - /scripts/bucket.sh
            - record_trial
          env: *a5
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
          volumeMounts: *a6
      enableServiceLinks: false
      initContainers:
        - &a48
          command:
            - /scripts/bucket.sh
            - download_for_trial
          env: *a41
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
          volumeMounts: *a42
        - &a55
          args: *a24
          command:
            - /scripts/verify.sh
          env:
            - name: POD_NAME
              value: server-0
            - name: POD_ORDINAL
              value: "0"
            - name: PRIMARY_HOST
              value: server-0.server.prod.svc.cluster.local
            - name: MYSQL_PWD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
            - name: RECOVERY
              value: /run/recovery
            - name: BACKUP_FILE
              value: /var/lib/mysql/restore.sql
          image: docker.io/library/mysql:8.4.10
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
          volumeMounts: &a49
            - mountPath: /notes
              name: notes
            - mountPath: /var/lib/mysql
              name: scratch
            - mountPath: /scripts
              name: member-scripts
              readOnly: true
            - mountPath: /var/run/mysqld
              name: member-run
            - mountPath: /tmp
              name: member-tmp
            - mountPath: /opt/flock
              name: member-flock
              readOnly: true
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
      volumes: &a50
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
          name: member-tmp
        - emptyDir: {}
          name: member-flock
        - emptyDir: {}
          name: member-recovery
  Deployment prod/shop: *a26
  Job prod/migrate: *a27
MySql with V2, only an empty start: *a43
MySql with V2, only a rollback:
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
          - args: *a24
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
              - name: PRIMARY_HOST
                value: server-0.server.prod.svc.cluster.local
              - name: MYSQL_PWD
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
            image: docker.io/library/mysql:8.4.10
            name: mysql
            ports:
              - containerPort: 3306
                name: mysql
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
            volumeMounts: *a44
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
                value: /var/lib/mysql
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
            volumeMounts: *a34
        enableServiceLinks: false
        initContainers: *a35
        securityContext:
          fsGroup: 999
          fsGroupChangePolicy: OnRootMismatch
          runAsGroup: 999
          runAsNonRoot: true
          runAsUser: 999
          seccompProfile:
            type: RuntimeDefault
        terminationGracePeriodSeconds: 120
        volumes: *a45
    updateStrategy:
      type: RollingUpdate
    volumeClaimTemplates: *a3
  CronJob prod/server-backup: *a46
  CronJob prod/server-verify:
    metadata:
      labels:
        app.kubernetes.io/component: verify
        app.kubernetes.io/part-of: server
    spec:
      automountServiceAccountToken: false
      containers: *a47
      enableServiceLinks: false
      initContainers:
        - *a48
        - args: *a24
          command:
            - /scripts/verify.sh
          env:
            - name: POD_NAME
              value: server-0
            - name: POD_ORDINAL
              value: "0"
            - name: PRIMARY_HOST
              value: server-0.server.prod.svc.cluster.local
            - name: MYSQL_PWD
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
              value: /var/lib/mysql/restore.sql
          image: docker.io/library/mysql:8.4.10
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
  Deployment prod/shop: *a26
  Job prod/migrate: *a27
MySql with V2, only a restore with a cloud identity:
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
          - *a51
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
                value: /var/lib/mysql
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
              - mountPath: /var/lib/mysql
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
        initContainers: *a35
        securityContext:
          fsGroup: 999
          fsGroupChangePolicy: OnRootMismatch
          runAsGroup: 999
          runAsNonRoot: true
          runAsUser: 999
          seccompProfile:
            type: RuntimeDefault
        terminationGracePeriodSeconds: 120
        topologySpreadConstraints: *a21
        volumes:
          - configMap:
              defaultMode: 365
              name: server-scripts
            name: scripts
          - emptyDir: {}
            name: run
          - emptyDir: {}
            name: tmp
          - emptyDir: {}
            name: flock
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
    volumeClaimTemplates: *a3
  CronJob prod/server-backup: *a52
  CronJob prod/server-verify:
    metadata:
      labels:
        app.kubernetes.io/component: verify
        app.kubernetes.io/part-of: server
    spec:
      automountServiceAccountToken: false
      containers: *a53
      enableServiceLinks: false
      initContainers:
        - *a54
        - *a55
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
      volumes: &a60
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
          name: member-tmp
        - emptyDir: {}
          name: member-flock
        - emptyDir: {}
          name: member-recovery
  Deployment prod/shop: *a26
  Job prod/migrate: *a27
MySql with V2, only keys in two Secrets:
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
          - *a51
          - command:
              - /scripts/fetch-backup.sh
            env: *a33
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
              - mountPath: /var/lib/mysql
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
        initContainers: *a35
        securityContext:
          fsGroup: 999
          fsGroupChangePolicy: OnRootMismatch
          runAsGroup: 999
          runAsNonRoot: true
          runAsUser: 999
          seccompProfile:
            type: RuntimeDefault
        terminationGracePeriodSeconds: 120
        topologySpreadConstraints: *a21
        volumes:
          - configMap:
              defaultMode: 365
              name: server-scripts
            name: scripts
          - emptyDir: {}
            name: run
          - emptyDir: {}
            name: tmp
          - emptyDir: {}
            name: flock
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
    volumeClaimTemplates: *a3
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
          env: &a58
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
          volumeMounts: *a31
      enableServiceLinks: false
      initContainers:
        - *a36
        - *a37
        - *a38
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
          volumeMounts: *a56
      restartPolicy: Never
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      volumes: *a57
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
          env: *a58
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
          volumeMounts: *a31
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
              value: /var/lib/mysql/restore.sql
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
          volumeMounts: *a59
        - *a55
      restartPolicy: Never
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      volumes: *a60
  Deployment prod/shop: *a26
  Job prod/migrate: *a27
