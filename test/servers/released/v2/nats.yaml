# Rendered by the release b489fdb7 from e2e/release/v2-declarations.ts. Never write it anew.
Nats with V2, no option:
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
              - --name=$(POD_NAME)
              - --jetstream
              - --store_dir=/data
              - --http_port=8222
              - --cluster_name=server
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
              - name: PASSWORD
                valueFrom:
                  secretKeyRef:
                    key: password
                    name: password
              - name: NATS_CLUSTERED
                value: "true"
              - name: SETTINGS
                value: |-
                  lame_duck_duration: "30s"
                  jetstream {
                    max_file_store: 9216MB
                    sync_interval: "always"
                    max_memory_store: 256MB
                  }
            image: docker.io/library/nats:2.14.5-alpine
            lifecycle:
              preStop:
                exec:
                  command:
                    - /scripts/stop.sh
            livenessProbe:
              failureThreshold: 24
              httpGet:
                path: /healthz?js-enabled-only=true
                port: 8222
                scheme: HTTP
              periodSeconds: 5
              timeoutSeconds: 5
            name: nats
            ports:
              - containerPort: 4222
                name: nats
              - containerPort: 6222
                name: cluster
              - containerPort: 8222
                name: monitor
            readinessProbe:
              failureThreshold: 4
              httpGet:
                path: /healthz?js-meta-only=true
                port: 8222
                scheme: HTTP
              periodSeconds: 5
              timeoutSeconds: 5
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
              failureThreshold: 180
              httpGet:
                path: /healthz
                port: 8222
                scheme: HTTP
              periodSeconds: 5
              timeoutSeconds: 5
            volumeMounts:
              - mountPath: /data
                name: data
              - mountPath: /scripts
                name: scripts
                readOnly: true
              - mountPath: /run/nats
                name: run
        enableServiceLinks: false
        initContainers:
          - command:
              - /scripts/wait-for-volume.sh
            env: &a1
              - name: POD_NAME
                valueFrom:
                  fieldRef:
                    fieldPath: metadata.name
              - name: POD_ORDINAL
                valueFrom:
                  fieldRef:
                    fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            image: docker.io/library/nats:2.14.5-alpine
            name: wait-for-volume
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
              - mountPath: /data
                name: data
              - mountPath: /scripts
                name: scripts
                readOnly: true
        securityContext:
          fsGroup: 1000
          fsGroupChangePolicy: OnRootMismatch
          runAsGroup: 1000
          runAsNonRoot: true
          runAsUser: 1000
          seccompProfile:
            type: RuntimeDefault
        terminationGracePeriodSeconds: 60
        topologySpreadConstraints:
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
        volumes:
          - configMap:
              defaultMode: 365
              name: server-scripts
            name: scripts
          - emptyDir: {}
            name: run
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
            - name: NATS_URL
              value: nats://server-client.prod.svc.cluster.local:4222
            - name: NATS_USER
              value: app
            - name: NATS_PASSWORD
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
            - name: MAIN_URL
              value: nats://server-client.prod.svc.cluster.local:4222
            - name: MAIN_USER
              value: app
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
Nats with V2, all options:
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
          - args:
              - --name=$(POD_NAME)
              - --jetstream
              - --store_dir=/data
              - --http_port=8222
              - --cluster_name=server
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
              - name: PASSWORD
                valueFrom:
                  secretKeyRef:
                    key: password
                    name: password
              - name: NATS_CLUSTERED
                value: "true"
              - name: NATS_TLS
                value: "true"
              - &a5
                name: SETTINGS
                value: |-
                  lame_duck_duration: "30s"
                  max_payload: 8MB
                  jetstream {
                    max_file_store: 9216MB
                    sync_interval: "always"
                    max_memory_store: 256MB
                  }
            image: mirror.example.com/library/nats:2.14.5-alpine
            lifecycle:
              preStop:
                exec:
                  command:
                    - /scripts/stop.sh
            livenessProbe:
              failureThreshold: 24
              httpGet:
                path: /healthz?js-enabled-only=true
                port: 8222
                scheme: HTTP
              periodSeconds: 5
              timeoutSeconds: 5
            name: nats
            ports:
              - containerPort: 4222
                name: nats
              - containerPort: 6222
                name: cluster
              - containerPort: 8222
                name: monitor
            readinessProbe:
              failureThreshold: 4
              httpGet:
                path: /healthz?js-meta-only=true
                port: 8222
                scheme: HTTP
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
            startupProbe:
              failureThreshold: 180
              httpGet:
                path: /healthz
                port: 8222
                scheme: HTTP
              periodSeconds: 5
              timeoutSeconds: 5
            volumeMounts: &a6
              - mountPath: /data
                name: data
              - mountPath: /scripts
                name: scripts
                readOnly: true
              - mountPath: /etc/tls
                name: tls
                readOnly: true
              - mountPath: /run/nats
                name: run
        enableServiceLinks: false
        initContainers: &a7
          - command:
              - /scripts/wait-for-volume.sh
            env: *a1
            image: mirror.example.com/library/nats:2.14.5-alpine
            name: wait-for-volume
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
              - mountPath: /data
                name: data
              - mountPath: /scripts
                name: scripts
                readOnly: true
        securityContext:
          fsGroupChangePolicy: OnRootMismatch
          runAsNonRoot: true
          seccompProfile:
            type: RuntimeDefault
        terminationGracePeriodSeconds: 60
        topologySpreadConstraints: &a8
          - labelSelector:
              matchLabels:
                app.kubernetes.io/name: server
                cdk8s-stateful.dev/set: server
            maxSkew: 1
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: DoNotSchedule
          - *a2
        volumes: &a9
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
    updateStrategy:
      type: RollingUpdate
    volumeClaimTemplates: *a3
  Deployment prod/shop: &a10
    metadata:
      labels:
        cdk8s.io/metadata.addr: chart-shop-c8461a1f
    spec:
      automountServiceAccountToken: false
      containers:
        - env:
            - name: MODE
              value: live
            - name: NATS_URL
              value: tls://server-client.prod.svc.cluster.local:4222
            - name: NATS_USER
              value: app
            - name: NATS_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
            - name: NATS_CA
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
  Job prod/migrate: &a11
    metadata:
      labels:
        cdk8s.io/metadata.addr: chart-migrate-c838a855
    spec:
      automountServiceAccountToken: false
      containers:
        - env:
            - name: MODE
              value: live
            - name: MAIN_URL
              value: tls://server-client.prod.svc.cluster.local:4222
            - name: MAIN_USER
              value: app
            - name: MAIN_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
            - name: MAIN_CA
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
Nats with V2, all options and one member:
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
        affinity: *a4
        automountServiceAccountToken: false
        containers:
          - args:
              - --name=$(POD_NAME)
              - --jetstream
              - --store_dir=/data
              - --http_port=8222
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
              - name: PASSWORD
                valueFrom:
                  secretKeyRef:
                    key: password
                    name: password
              - name: NATS_CLUSTERED
                value: "false"
              - name: NATS_TLS
                value: "true"
              - *a5
            image: mirror.example.com/library/nats:2.14.5-alpine
            lifecycle:
              preStop:
                exec:
                  command:
                    - /scripts/stop.sh
            livenessProbe:
              failureThreshold: 24
              httpGet:
                path: /healthz?js-enabled-only=true
                port: 8222
                scheme: HTTP
              periodSeconds: 5
              timeoutSeconds: 5
            name: nats
            ports:
              - containerPort: 4222
                name: nats
              - containerPort: 6222
                name: cluster
              - containerPort: 8222
                name: monitor
            readinessProbe:
              failureThreshold: 4
              httpGet:
                path: /healthz?js-meta-only=true
                port: 8222
                scheme: HTTP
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
            startupProbe:
              failureThreshold: 180
              httpGet:
                path: /healthz
                port: 8222
                scheme: HTTP
              periodSeconds: 5
              timeoutSeconds: 5
            volumeMounts: *a6
        enableServiceLinks: false
        initContainers: *a7
        securityContext:
          fsGroupChangePolicy: OnRootMismatch
          runAsNonRoot: true
          seccompProfile:
            type: RuntimeDefault
        terminationGracePeriodSeconds: 60
        topologySpreadConstraints: *a8
        volumes: *a9
    updateStrategy:
      type: RollingUpdate
    volumeClaimTemplates: *a3
  Deployment prod/shop: *a10
  Job prod/migrate: *a11
