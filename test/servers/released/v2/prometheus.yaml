# Rendered by the release b489fdb7 from e2e/release/v2-declarations.ts. Never write it anew.
Prometheus with V2, no option:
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
              - --config.file=/etc/prometheus/prometheus.yml
              - --storage.tsdb.path=/prometheus
              - --web.route-prefix=/
              - --config.auto-reload
            env: &a1
              - name: POD_NAME
                valueFrom:
                  fieldRef:
                    fieldPath: metadata.name
              - name: POD_ORDINAL
                valueFrom:
                  fieldRef:
                    fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            image: quay.io/prometheus/prometheus:v3.13.2
            livenessProbe:
              failureThreshold: 24
              httpGet:
                path: /-/healthy
                port: 9090
                scheme: HTTP
              periodSeconds: 5
              timeoutSeconds: 3
            name: prometheus
            ports:
              - containerPort: 9090
                name: web
            readinessProbe:
              failureThreshold: 3
              httpGet:
                path: /-/ready
                port: 9090
                scheme: HTTP
              periodSeconds: 5
              timeoutSeconds: 3
            resources:
              requests:
                cpu: 200m
                memory: 2Gi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
            startupProbe:
              failureThreshold: 180
              httpGet:
                path: /-/healthy
                port: 9090
                scheme: HTTP
              periodSeconds: 5
              timeoutSeconds: 3
            volumeMounts:
              - mountPath: /prometheus
                name: data
              - mountPath: /etc/prometheus
                name: config
                readOnly: true
        enableServiceLinks: false
        securityContext:
          fsGroup: 65534
          fsGroupChangePolicy: OnRootMismatch
          runAsGroup: 65534
          runAsNonRoot: true
          runAsUser: 65534
          seccompProfile:
            type: RuntimeDefault
        terminationGracePeriodSeconds: 600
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
              name: server-config
            name: config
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
  Deployment prod/shop: &a4
    metadata:
      labels:
        cdk8s.io/metadata.addr: chart-shop-c8461a1f
    spec:
      automountServiceAccountToken: false
      containers:
        - env:
            - name: MODE
              value: live
            - name: PROMETHEUS_URL
              value: http://server-client.prod.svc.cluster.local:9090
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
  Job prod/migrate: &a5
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
              value: http://server-client.prod.svc.cluster.local:9090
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
Prometheus with V2, all options:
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
              - --config.file=/etc/prometheus/prometheus.yml
              - --storage.tsdb.path=/prometheus
              - --web.route-prefix=/
              - --config.auto-reload
              - --query.timeout=1m
            env: *a1
            image: mirror.example.com/prometheus/prometheus:v3.13.2
            livenessProbe:
              failureThreshold: 24
              httpGet:
                path: /-/healthy
                port: 9090
                scheme: HTTP
              periodSeconds: 5
              timeoutSeconds: 3
            name: prometheus
            ports:
              - containerPort: 9090
                name: web
            readinessProbe:
              failureThreshold: 3
              httpGet:
                path: /-/ready
                port: 9090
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
              failureThreshold: 180
              httpGet:
                path: /-/healthy
                port: 9090
                scheme: HTTP
              periodSeconds: 5
              timeoutSeconds: 3
            volumeMounts:
              - mountPath: /prometheus
                name: data
              - mountPath: /etc/prometheus
                name: config
                readOnly: true
        enableServiceLinks: false
        securityContext:
          fsGroupChangePolicy: OnRootMismatch
          runAsNonRoot: true
          seccompProfile:
            type: RuntimeDefault
        terminationGracePeriodSeconds: 600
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
              name: server-config
            name: config
    updateStrategy:
      type: RollingUpdate
    volumeClaimTemplates: *a3
  Deployment prod/shop: *a4
  Job prod/migrate: *a5
Prometheus with V2, all options and one member:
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
    volumeClaimTemplates: *a3
  Deployment prod/shop: *a4
  Job prod/migrate: *a5
