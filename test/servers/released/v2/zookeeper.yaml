# Rendered by the release b489fdb7 from e2e/release/v2-declarations.ts. Never write it anew.
ZooKeeper with V2, no option:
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
              - standaloneEnabled=false
              - reconfigEnabled=true
              - quorumListenOnAllIPs=true
              - clientPort=2181
              - authProvider.sasl=org.apache.zookeeper.server.auth.SASLAuthenticationProvider
              - superUser=super
              - fips-mode=false
              - sessionRequireClientSASLAuth=true
              - quorum.auth.enableSasl=true
              - quorum.auth.learnerRequireSasl=true
              - quorum.auth.serverRequireSasl=true
              - tickTime=2000
              - initLimit=10
              - syncLimit=5
              - autopurge.purgeInterval=1
              - admin.enableServer=false
              - fastleader.maxNotificationInterval=5000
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
              - name: ZOO_DATA_DIR
                value: /data
              - name: ZOO_DATA_LOG_DIR
                value: /data/log
              - name: ZK_SERVER_HEAP
                value: "1024"
              - name: PASSWORD
                valueFrom:
                  secretKeyRef:
                    key: password
                    name: password
            image: docker.io/library/zookeeper:3.9.5
            name: zookeeper
            ports:
              - containerPort: 2181
                name: client
              - containerPort: 2888
                name: server
              - containerPort: 3888
                name: election
            readinessProbe:
              exec:
                command:
                  - /scripts/ready.sh
              failureThreshold: 3
              periodSeconds: 5
              timeoutSeconds: 5
            resources:
              requests:
                cpu: 200m
                memory: 1280Mi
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
              - mountPath: /run/zookeeper
                name: run
          - command:
              - /scripts/state.sh
              - serve
            env: &a1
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
              - name: ZOO_DATA_DIR
                value: /data
              - name: ZOO_DATA_LOG_DIR
                value: /data/log
            image: docker.io/library/busybox:1.37.0
            name: state
            ports:
              - containerPort: 2182
                name: state
            resources:
              requests:
                cpu: 50m
                memory: 16Mi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
            volumeMounts: &a2
              - mountPath: /data
                name: data
                readOnly: true
              - mountPath: /scripts
                name: scripts
                readOnly: true
              - mountPath: /run/state
                name: state
        enableServiceLinks: false
        securityContext:
          fsGroup: 1000
          fsGroupChangePolicy: OnRootMismatch
          runAsGroup: 1000
          runAsNonRoot: true
          runAsUser: 1000
          seccompProfile:
            type: RuntimeDefault
        topologySpreadConstraints:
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
          - configMap:
              defaultMode: 365
              name: server-scripts
            name: scripts
          - emptyDir: {}
            name: run
          - emptyDir: {}
            name: state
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
            - name: ZOOKEEPER_CONNECT
              value: server-client.prod.svc.cluster.local:2181
            - name: ZOOKEEPER_USER
              value: app
            - name: ZOOKEEPER_PASSWORD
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
            - name: MAIN_CONNECT
              value: server-client.prod.svc.cluster.local:2181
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
ZooKeeper with V2, all options:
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
    template: &a5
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
              - standaloneEnabled=false
              - reconfigEnabled=true
              - quorumListenOnAllIPs=true
              - clientPort=2181
              - authProvider.sasl=org.apache.zookeeper.server.auth.SASLAuthenticationProvider
              - superUser=super
              - fips-mode=false
              - sessionRequireClientSASLAuth=true
              - quorum.auth.enableSasl=true
              - quorum.auth.learnerRequireSasl=true
              - quorum.auth.serverRequireSasl=true
              - clientPortAddress=127.0.0.1
              - secureClientPort=2281
              - serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory
              - ssl.keyStore.location=/run/zookeeper/keystore.pem
              - ssl.trustStore.location=/etc/tls/ca.crt
              - ssl.trustStore.type=PEM
              - ssl.clientAuth=none
              - client.certReload=true
              - sslQuorum=true
              - sslQuorumReloadCertFiles=true
              - ssl.quorum.keyStore.location=/run/zookeeper/keystore.pem
              - ssl.quorum.trustStore.location=/etc/tls/ca.crt
              - ssl.quorum.trustStore.type=PEM
              - ssl.quorum.clientHostnameVerification=false
              - metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider
              - metricsProvider.httpPort=7000
              - tickTime=2000
              - initLimit=10
              - syncLimit=5
              - autopurge.purgeInterval=1
              - admin.enableServer=false
              - fastleader.maxNotificationInterval=5000
              - maxClientCnxns=200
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
              - name: ZOO_DATA_DIR
                value: /data
              - name: ZOO_DATA_LOG_DIR
                value: /data/log
              - name: ZK_SERVER_HEAP
                value: "2457"
              - name: PASSWORD
                valueFrom:
                  secretKeyRef:
                    key: password
                    name: password
            image: mirror.example.com/library/zookeeper:3.9.5
            name: zookeeper
            ports:
              - containerPort: 2281
                name: client
              - containerPort: 2888
                name: server
              - containerPort: 3888
                name: election
              - containerPort: 7000
                name: metrics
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
              - mountPath: /data
                name: data
              - mountPath: /scripts
                name: scripts
                readOnly: true
              - mountPath: /etc/tls
                name: tls
                readOnly: true
              - mountPath: /run/zookeeper
                name: run
          - command:
              - /scripts/state.sh
              - serve
            env: *a1
            image: mirror.example.com/library/busybox:1.37.0
            name: state
            ports:
              - containerPort: 2182
                name: state
            resources:
              requests:
                cpu: 50m
                memory: 16Mi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
            volumeMounts: *a2
        enableServiceLinks: false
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
            name: state
    updateStrategy:
      type: RollingUpdate
    volumeClaimTemplates: *a4
  Deployment prod/shop: &a6
    metadata:
      labels:
        cdk8s.io/metadata.addr: chart-shop-c8461a1f
    spec:
      automountServiceAccountToken: false
      containers:
        - env:
            - name: MODE
              value: live
            - name: ZOOKEEPER_CONNECT
              value: server-client.prod.svc.cluster.local:2281
            - name: ZOOKEEPER_USER
              value: app
            - name: ZOOKEEPER_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
            - name: ZOOKEEPER_CA_FILE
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
  Job prod/migrate: &a7
    metadata:
      labels:
        cdk8s.io/metadata.addr: chart-migrate-c838a855
    spec:
      automountServiceAccountToken: false
      containers:
        - env:
            - name: MODE
              value: live
            - name: MAIN_CONNECT
              value: server-client.prod.svc.cluster.local:2281
            - name: MAIN_USER
              value: app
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
ZooKeeper with V2, all options and one member:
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
    template: *a5
    updateStrategy:
      type: RollingUpdate
    volumeClaimTemplates: *a4
  Deployment prod/shop: *a6
  Job prod/migrate: *a7
