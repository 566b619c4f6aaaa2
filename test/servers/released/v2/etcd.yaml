# Rendered by the release b489fdb7 from e2e/release/v2-declarations.ts. Never write it anew.
Etcd with V2, no option:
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
        containers: &a11
          - args:
              - --name=$(POD_NAME)
              - --data-dir=/var/lib/etcd/data
              - --listen-peer-urls=http://0.0.0.0:2380
              - --listen-client-urls=http://0.0.0.0:2379
              - --listen-metrics-urls=http://0.0.0.0:2381
              - --initial-advertise-peer-urls=http://$(POD_NAME).server.prod.svc.cluster.local:2380
              - --advertise-client-urls=http://$(POD_NAME).server.prod.svc.cluster.local:2379
              - --auto-compaction-retention=1h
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
              - name: DOMAIN
                value: server.prod.svc.cluster.local
              - name: SCHEME
                value: http
              - name: ETCDCTL_ENDPOINTS
                value: http://$(POD_NAME).server.prod.svc.cluster.local:2379
              - name: ETCDCTL_USER
                value: root
              - name: ETCDCTL_PASSWORD
                valueFrom:
                  secretKeyRef:
                    key: password
                    name: password
            image: gcr.io/etcd-development/etcd:v3.6.16
            livenessProbe:
              failureThreshold: 24
              httpGet:
                path: /livez?exclude=serializable_read
                port: 2381
                scheme: HTTP
              periodSeconds: 5
              timeoutSeconds: 3
            name: etcd
            ports: &a1
              - containerPort: 2379
                name: client
              - containerPort: 2380
                name: peer
              - containerPort: 2381
                name: metrics
              - containerPort: 2382
                name: state
            readinessProbe:
              failureThreshold: 3
              httpGet:
                path: /readyz
                port: 2381
                scheme: HTTP
              periodSeconds: 5
              timeoutSeconds: 3
            resources:
              requests:
                cpu: 200m
                memory: 512Mi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
            startupProbe:
              failureThreshold: 120
              httpGet:
                path: /livez
                port: 2381
                scheme: HTTP
              periodSeconds: 5
              timeoutSeconds: 3
            volumeMounts:
              - mountPath: /var/lib/etcd
                name: data
              - mountPath: /bin
                name: shell
                readOnly: true
              - mountPath: /scripts
                name: scripts
                readOnly: true
              - mountPath: /run/etcd
                name: run
        enableServiceLinks: false
        initContainers:
          - &a12
            command:
              - /scripts/shell.sh
              - /shell
            env: &a2
              - name: POD_NAME
                valueFrom:
                  fieldRef:
                    fieldPath: metadata.name
              - name: POD_ORDINAL
                valueFrom:
                  fieldRef:
                    fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            image: docker.io/library/busybox:1.37.0-musl
            name: shell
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
              - mountPath: /shell
                name: shell
              - mountPath: /scripts
                name: scripts
                readOnly: true
        securityContext: &a15
          fsGroup: 1000
          fsGroupChangePolicy: OnRootMismatch
          runAsGroup: 1000
          runAsNonRoot: true
          runAsUser: 1000
          seccompProfile:
            type: RuntimeDefault
        topologySpreadConstraints: &a16
          - labelSelector:
              matchLabels:
                app.kubernetes.io/name: server
                cdk8s-stateful.dev/set: server
            maxSkew: 1
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: ScheduleAnyway
          - &a3
            labelSelector:
              matchLabels:
                app.kubernetes.io/name: server
                cdk8s-stateful.dev/set: server
            maxSkew: 1
            topologyKey: topology.kubernetes.io/zone
            whenUnsatisfiable: ScheduleAnyway
        volumes:
          - emptyDir: {}
            name: shell
          - configMap:
              defaultMode: 365
              name: server-scripts
            name: scripts
          - emptyDir: {}
            name: run
    updateStrategy:
      type: RollingUpdate
    volumeClaimTemplates: &a4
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
  Deployment prod/shop: &a18
    metadata:
      labels:
        cdk8s.io/metadata.addr: chart-shop-c8461a1f
    spec:
      automountServiceAccountToken: false
      containers:
        - env:
            - name: MODE
              value: live
            - name: ETCDCTL_ENDPOINTS
              value: http://server-client.prod.svc.cluster.local:2379
            - name: ETCDCTL_USER
              value: root
            - name: ETCDCTL_PASSWORD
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
  Job prod/migrate: &a19
    metadata:
      labels:
        cdk8s.io/metadata.addr: chart-migrate-c838a855
    spec:
      automountServiceAccountToken: false
      containers:
        - env:
            - name: MODE
              value: live
            - name: MAIN_ENDPOINTS
              value: http://server-client.prod.svc.cluster.local:2379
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
Etcd with V2, all options:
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
    template: &a6
      metadata:
        labels:
          app.kubernetes.io/name: server
          cdk8s-stateful.dev/set: server
      spec:
        affinity: &a5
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
              - --name=$(POD_NAME)
              - --data-dir=/var/lib/etcd/data
              - --listen-peer-urls=https://0.0.0.0:2380
              - --listen-client-urls=https://0.0.0.0:2379
              - --listen-metrics-urls=http://0.0.0.0:2381
              - --initial-advertise-peer-urls=https://$(POD_NAME).server.prod.svc.cluster.local:2380
              - --advertise-client-urls=https://$(POD_NAME).server.prod.svc.cluster.local:2379
              - --cert-file=/etc/tls/tls.crt
              - --key-file=/etc/tls/tls.key
              - --peer-cert-file=/etc/tls/tls.crt
              - --peer-key-file=/etc/tls/tls.key
              - --peer-client-cert-auth=true
              - --peer-trusted-ca-file=/etc/tls/ca.crt
              - --peer-cert-allowed-hostname=server.prod.svc.cluster.local
              - --peer-skip-client-san-verification=true
              - --auto-compaction-retention=1h
              - --heartbeat-interval=200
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
              - name: DOMAIN
                value: server.prod.svc.cluster.local
              - name: SCHEME
                value: https
              - name: ETCDCTL_ENDPOINTS
                value: https://$(POD_NAME).server.prod.svc.cluster.local:2379
              - name: ETCDCTL_USER
                value: root
              - name: ETCDCTL_PASSWORD
                valueFrom:
                  secretKeyRef:
                    key: password
                    name: password
              - name: ETCDCTL_CACERT
                value: /etc/tls/ca.crt
            image: mirror.example.com/etcd-development/etcd:v3.6.16
            livenessProbe:
              failureThreshold: 24
              httpGet:
                path: /livez?exclude=serializable_read
                port: 2381
                scheme: HTTP
              periodSeconds: 5
              timeoutSeconds: 3
            name: etcd
            ports: *a1
            readinessProbe:
              failureThreshold: 3
              httpGet:
                path: /readyz
                port: 2381
                scheme: HTTP
              periodSeconds: 5
              timeoutSeconds: 3
            resources:
              requests:
                cpu: "1"
                memory: 3Gi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
            startupProbe:
              failureThreshold: 120
              httpGet:
                path: /livez
                port: 2381
                scheme: HTTP
              periodSeconds: 5
              timeoutSeconds: 3
            volumeMounts:
              - mountPath: /var/lib/etcd
                name: data
              - mountPath: /etc/tls
                name: tls
                readOnly: true
              - mountPath: /bin
                name: shell
                readOnly: true
              - mountPath: /scripts
                name: scripts
                readOnly: true
              - mountPath: /run/etcd
                name: run
        enableServiceLinks: false
        initContainers:
          - command:
              - /scripts/shell.sh
              - /shell
            env: *a2
            image: mirror.example.com/library/busybox:1.37.0-musl
            name: shell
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
              - mountPath: /shell
                name: shell
              - mountPath: /scripts
                name: scripts
                readOnly: true
          - command: &a13
              - /scripts/restore-transfer.sh
              - fetch
              - server-restore.prod.svc.cluster.local:8080
              - /var/lib/etcd/restore.db
              - /var/lib/etcd/data/member/wal
              - $(POD_NAME)
            env: &a14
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
            image: mirror.example.com/library/busybox:1.37.0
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
              - mountPath: /var/lib/etcd
                name: data
              - mountPath: /scripts
                name: scripts
                readOnly: true
        securityContext:
          fsGroupChangePolicy: OnRootMismatch
          runAsNonRoot: true
          seccompProfile:
            type: RuntimeDefault
        topologySpreadConstraints:
          - labelSelector:
              matchLabels:
                app.kubernetes.io/name: server
                cdk8s-stateful.dev/set: server
            maxSkew: 1
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: DoNotSchedule
          - *a3
        volumes:
          - name: tls
            secret:
              defaultMode: 288
              secretName: server-tls
          - emptyDir: {}
            name: shell
          - configMap:
              defaultMode: 365
              name: server-scripts
            name: scripts
          - emptyDir: {}
            name: run
    updateStrategy:
      type: RollingUpdate
    volumeClaimTemplates: *a4
  CronJob prod/server-backup: &a7
    metadata:
      labels:
        app.kubernetes.io/component: backup
        app.kubernetes.io/part-of: server
    spec:
      affinity: *a5
      automountServiceAccountToken: false
      containers:
        - command:
            - /scripts/bucket.sh
            - prune
            - "7"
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
          volumeMounts:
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
            - etcdctl
            - --dial-timeout=30s
            - snapshot
            - save
            - $(BACKUP_FILE)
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
            - name: ETCDCTL_ENDPOINTS
              value: https://server-client.prod.svc.cluster.local:2379
            - name: ETCDCTL_USER
              value: root
            - name: ETCDCTL_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
            - name: ETCDCTL_CACERT
              value: /etc/tls/ca.crt
          image: mirror.example.com/etcd-development/etcd:v3.6.16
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
            - db
          env: &a17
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
          image: mirror.example.com/library/busybox:1.37.0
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
            - db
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
          volumeMounts:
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
        - emptyDir: {}
          name: scratch
        - name: ca
          secret:
            items:
              - key: ca.crt
                path: ca.crt
            secretName: server-tls
  Deployment prod/server-restore: &a8
    metadata:
      labels:
        app.kubernetes.io/component: restore
        app.kubernetes.io/part-of: server
    spec:
      affinity: *a5
      automountServiceAccountToken: false
      containers:
        - command:
            - /scripts/restore-transfer.sh
            - serve
            - "8080"
          env: &a22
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
          volumeMounts:
            - mountPath: /backup
              name: backup
              readOnly: true
            - mountPath: /scripts
              name: scripts
              readOnly: true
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
        - configMap:
            name: kube-root-ca.crt
          name: cluster
        - name: bucket-ca
          secret:
            items:
              - key: ca.crt
                path: ca.crt
            secretName: bucket-ca
  Deployment prod/shop: &a9
    metadata:
      labels:
        cdk8s.io/metadata.addr: chart-shop-c8461a1f
    spec:
      automountServiceAccountToken: false
      containers:
        - env:
            - name: MODE
              value: live
            - name: ETCDCTL_ENDPOINTS
              value: https://server-client.prod.svc.cluster.local:2379
            - name: ETCDCTL_USER
              value: root
            - name: ETCDCTL_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
            - name: ETCDCTL_CACERT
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
  Job prod/migrate: &a10
    metadata:
      labels:
        cdk8s.io/metadata.addr: chart-migrate-c838a855
    spec:
      automountServiceAccountToken: false
      containers:
        - env:
            - name: MODE
              value: live
            - name: MAIN_ENDPOINTS
              value: https://server-client.prod.svc.cluster.local:2379
            - name: MAIN_USER
              value: root
            - name: MAIN_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
            - name: MAIN_CACERT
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
Etcd with V2, all options and one member:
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
    template: *a6
    updateStrategy:
      type: RollingUpdate
    volumeClaimTemplates: *a4
  CronJob prod/server-backup: *a7
  Deployment prod/server-restore: *a8
  Deployment prod/shop: *a9
  Job prod/migrate: *a10
Etcd with V2, only PVCs:
  StatefulSet prod/server: &a20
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
        containers: *a11
        enableServiceLinks: false
        initContainers:
          - *a12
          - command: *a13
            env: *a14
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
              - mountPath: /var/lib/etcd
                name: data
              - mountPath: /scripts
                name: scripts
                readOnly: true
        securityContext: *a15
        topologySpreadConstraints: *a16
        volumes:
          - emptyDir: {}
            name: shell
          - configMap:
              defaultMode: 365
              name: server-scripts
            name: scripts
          - emptyDir: {}
            name: run
    updateStrategy:
      type: RollingUpdate
    volumeClaimTemplates: *a4
  CronJob prod/server-backup:
    metadata:
      labels:
        app.kubernetes.io/component: backup
        app.kubernetes.io/part-of: server
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /scripts/backup-files.sh
            - prune
            - server
            - db
            - "7"
          env: *a17
          image: docker.io/library/busybox:1.37.0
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
          env: *a17
          image: docker.io/library/busybox:1.37.0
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
            - etcdctl
            - --dial-timeout=30s
            - snapshot
            - save
            - $(BACKUP_FILE)
          env: &a21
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
            - name: ETCDCTL_ENDPOINTS
              value: http://server-client.prod.svc.cluster.local:2379
            - name: ETCDCTL_USER
              value: root
            - name: ETCDCTL_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
          image: gcr.io/etcd-development/etcd:v3.6.16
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
            - db
          env: *a17
          image: docker.io/library/busybox:1.37.0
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
      securityContext: *a15
      volumes:
        - name: backup
          persistentVolumeClaim:
            claimName: server-backup
            readOnly: false
        - configMap:
            defaultMode: 365
            name: server-scripts
          name: scripts
  Deployment prod/server-restore:
    metadata:
      labels:
        app.kubernetes.io/component: restore
        app.kubernetes.io/part-of: server
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /scripts/restore-transfer.sh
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
              readOnly: true
            - mountPath: /scripts
              name: scripts
              readOnly: true
      enableServiceLinks: false
      securityContext: *a15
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
  Deployment prod/shop: *a18
  Job prod/migrate: *a19
Etcd with V2, only a cloud identity:
  StatefulSet prod/server: *a20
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
          volumeMounts:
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
        - command:
            - etcdctl
            - --dial-timeout=30s
            - snapshot
            - save
            - $(BACKUP_FILE)
          env: *a21
          image: gcr.io/etcd-development/etcd:v3.6.16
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
        - command:
            - /scripts/backup-files.sh
            - commit
            - server
            - db
          env: *a17
          image: docker.io/library/busybox:1.37.0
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
            - db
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
          volumeMounts:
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
      securityContext: *a15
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
  Deployment prod/server-restore:
    metadata:
      labels:
        app.kubernetes.io/component: restore
        app.kubernetes.io/part-of: server
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /scripts/restore-transfer.sh
            - serve
            - "8080"
          env: *a22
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
              readOnly: true
            - mountPath: /scripts
              name: scripts
              readOnly: true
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
      securityContext: *a15
      serviceAccountName: backups
      terminationGracePeriodSeconds: 1
      volumes:
        - emptyDir: {}
          name: backup
        - configMap:
            defaultMode: 365
            name: server-scripts
          name: scripts
        - configMap:
            name: kube-root-ca.crt
          name: cluster
  Deployment prod/shop: *a18
  Job prod/migrate: *a19
