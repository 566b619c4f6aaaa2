# Rendered by the release b489fdb7 from e2e/release/v2-declarations.ts. Never write it anew.
Redis.cache with V2, no option:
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
              - --save
              - ""
              - --maxmemory
              - 112mb
              - --maxmemory-policy
              - allkeys-lru
              - --maxmemory-samples
              - "32"
              - --maxmemory-clients
              - 25%
              - --client-output-buffer-limit
              - normal 28mb 0 0
            command:
              - /scripts/cache.sh
              - start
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
            name: redis
            ports:
              - containerPort: 6379
                name: redis
            readinessProbe:
              exec:
                command:
                  - /scripts/cache.sh
                  - ready
              failureThreshold: 3
              periodSeconds: 5
              timeoutSeconds: 5
            resources:
              limits:
                memory: 256Mi
              requests:
                cpu: 100m
                memory: 256Mi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
            volumeMounts:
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
        volumes:
          - configMap:
              defaultMode: 365
              name: server-scripts
            name: scripts
          - emptyDir: {}
            name: run
    updateStrategy:
      type: RollingUpdate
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
              value: server-primary.prod.svc.cluster.local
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
              value: server-primary.prod.svc.cluster.local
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
Redis.cache with V2, all options:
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
        affinity:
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
              - --save
              - ""
              - --maxmemory
              - 112mb
              - --maxmemory-policy
              - allkeys-lfu
              - --maxmemory-samples
              - "32"
              - --maxmemory-clients
              - 25%
              - --client-output-buffer-limit
              - normal 28mb 0 0
            command:
              - /scripts/cache.sh
              - start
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
            name: redis
            ports:
              - containerPort: 6379
                name: redis
            readinessProbe:
              exec:
                command:
                  - /scripts/cache.sh
                  - ready
              failureThreshold: 3
              periodSeconds: 5
              timeoutSeconds: 5
            resources:
              limits:
                memory: 256Mi
              requests:
                cpu: 100m
                memory: 256Mi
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
                name: tls
                readOnly: true
              - mountPath: /run/redis
                name: run
          - env:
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
        enableServiceLinks: false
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
          - name: tls
            secret:
              defaultMode: 288
              secretName: server-tls
          - emptyDir: {}
            name: run
    updateStrategy:
      type: RollingUpdate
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
              value: server-primary.prod.svc.cluster.local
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
              value: server-primary.prod.svc.cluster.local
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
