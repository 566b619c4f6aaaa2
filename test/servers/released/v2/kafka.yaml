# Rendered by the release b489fdb7 from e2e/release/v2-declarations.ts. Never write it anew.
Kafka with V2, no option:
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
              - --listener.security.protocol.map=SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT,LOCAL:SASL_PLAINTEXT
              - --default.replication.factor=3
              - --min.insync.replicas=2
              - --offsets.topic.replication.factor=3
              - --transaction.state.log.replication.factor=3
              - --transaction.state.log.min.isr=2
              - --share.coordinator.state.topic.replication.factor=3
              - --share.coordinator.state.topic.min.isr=2
              - --initial.broker.registration.timeout.ms=600000
              - --super.users=User:admin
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
              - name: CLUSTER_ID
                value: DkqEMZq9TDuLAmTF3y5B5A
              - name: KAFKA_LOG_DIRS
                value: /var/lib/kafka/data/logs
              - name: KAFKA_HEAP_OPTS
                value: -Xms1024m -Xmx1024m
              - name: CONTROLLERS
                value: 0@server-0.server.prod.svc.cluster.local:9093,1@server-1.server.prod.svc.cluster.local:9093,2@server-2.server.prod.svc.cluster.local:9093
              - name: DOMAIN
                value: server.prod.svc.cluster.local
              - name: PROTOCOL
                value: SASL_PLAINTEXT
              - name: PASSWORD
                valueFrom:
                  secretKeyRef:
                    key: password
                    name: password
            image: docker.io/apache/kafka:4.3.1
            name: kafka
            ports:
              - containerPort: 9092
                name: broker
              - containerPort: 9093
                name: controller
              - containerPort: 9095
                name: state
            readinessProbe:
              exec:
                command:
                  - /scripts/ready.sh
              failureThreshold: 2
              periodSeconds: 5
              timeoutSeconds: 15
            resources:
              requests:
                cpu: 500m
                memory: 2Gi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
            volumeMounts:
              - mountPath: /var/lib/kafka/data
                name: data
              - mountPath: /scripts
                name: scripts
                readOnly: true
              - mountPath: /tmp
                name: tmp
        enableServiceLinks: false
        securityContext:
          fsGroup: 1000
          fsGroupChangePolicy: OnRootMismatch
          runAsGroup: 1000
          runAsNonRoot: true
          runAsUser: 1000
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
            name: tmp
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
            - name: KAFKA_BOOTSTRAP_SERVERS
              value: server-0.server.prod.svc.cluster.local:9092,server-1.server.prod.svc.cluster.local:9092,server-2.server.prod.svc.cluster.local:9092
            - name: KAFKA_SECURITY_PROTOCOL
              value: SASL_PLAINTEXT
            - name: KAFKA_SASL_MECHANISM
              value: PLAIN
            - name: KAFKA_SASL_USERNAME
              value: admin
            - name: KAFKA_SASL_PASSWORD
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
            - name: MAIN_BOOTSTRAP_SERVERS
              value: server-0.server.prod.svc.cluster.local:9092,server-1.server.prod.svc.cluster.local:9092,server-2.server.prod.svc.cluster.local:9092
            - name: MAIN_SECURITY_PROTOCOL
              value: SASL_PLAINTEXT
            - name: MAIN_SASL_MECHANISM
              value: PLAIN
            - name: MAIN_SASL_USERNAME
              value: admin
            - name: MAIN_SASL_PASSWORD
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
Kafka with V2, all options:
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
        automountServiceAccountToken: true
        containers:
          - args:
              - --listener.security.protocol.map=SASL_SSL:SASL_SSL,CONTROLLER:SASL_SSL,LOCAL:SASL_PLAINTEXT,EXTERNAL:SASL_SSL
              - --default.replication.factor=3
              - --min.insync.replicas=2
              - --offsets.topic.replication.factor=3
              - --transaction.state.log.replication.factor=3
              - --transaction.state.log.min.isr=2
              - --share.coordinator.state.topic.replication.factor=3
              - --share.coordinator.state.topic.min.isr=2
              - --initial.broker.registration.timeout.ms=600000
              - --super.users=User:admin
              - --log.retention.hours=72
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
              - name: CLUSTER_ID
                value: rc0wp1uCSROthMiNii3Dug
              - name: KAFKA_LOG_DIRS
                value: /var/lib/kafka/data/logs
              - name: KAFKA_HEAP_OPTS
                value: -Xms1536m -Xmx1536m
              - name: CONTROLLERS
                value: 5@server-5.server.prod.svc.cluster.local:9093,6@server-6.server.prod.svc.cluster.local:9093,7@server-7.server.prod.svc.cluster.local:9093
              - name: DOMAIN
                value: server.prod.svc.cluster.local
              - name: PROTOCOL
                value: SASL_SSL
              - name: PASSWORD
                valueFrom:
                  secretKeyRef:
                    key: password
                    name: password
              - name: EXTERNAL_HOST
                value: kafka-$(POD_ORDINAL).example.com
            image: mirror.example.com/apache/kafka:4.3.1
            name: kafka
            ports: &a4
              - containerPort: 9092
                name: broker
              - containerPort: 9093
                name: controller
              - containerPort: 9094
                name: external
              - containerPort: 9095
                name: state
              - containerPort: 9404
                name: metrics
            readinessProbe:
              exec:
                command:
                  - /scripts/ready.sh
              failureThreshold: 2
              periodSeconds: 5
              timeoutSeconds: 15
            resources:
              requests:
                cpu: "1"
                memory: 3Gi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
            volumeMounts: &a5
              - mountPath: /var/lib/kafka/data
                name: data
              - mountPath: /scripts
                name: scripts
                readOnly: true
              - mountPath: /etc/tls
                name: tls
                readOnly: true
              - mountPath: /tmp
                name: tmp
        enableServiceLinks: false
        initContainers: &a6
          - command:
              - /scripts/zone.sh
            env:
              - name: POD_NAME
                valueFrom:
                  fieldRef:
                    fieldPath: metadata.name
              - name: POD_ORDINAL
                valueFrom:
                  fieldRef:
                    fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
              - name: NODE_NAME
                valueFrom:
                  fieldRef:
                    fieldPath: spec.nodeName
            image: mirror.example.com/curlimages/curl:8.16.0
            name: zone
            resources:
              requests:
                cpu: 50m
                memory: 32Mi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
            volumeMounts:
              - mountPath: /tmp
                name: tmp
              - mountPath: /scripts
                name: scripts
                readOnly: true
          - command:
              - /scripts/exporter.sh
            env:
              - name: POD_NAME
                valueFrom:
                  fieldRef:
                    fieldPath: metadata.name
              - name: POD_ORDINAL
                valueFrom:
                  fieldRef:
                    fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            image: mirror.example.com/strimzi/kafka:1.2.0-kafka-4.3.1
            name: exporter
            resources:
              requests:
                cpu: 50m
                memory: 32Mi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
            volumeMounts:
              - mountPath: /tmp
                name: tmp
              - mountPath: /scripts
                name: scripts
                readOnly: true
        securityContext:
          fsGroupChangePolicy: OnRootMismatch
          runAsNonRoot: true
          seccompProfile:
            type: RuntimeDefault
        serviceAccountName: server
        terminationGracePeriodSeconds: 120
        topologySpreadConstraints: &a7
          - labelSelector:
              matchLabels:
                app.kubernetes.io/name: server
                cdk8s-stateful.dev/set: server
            maxSkew: 1
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: DoNotSchedule
          - *a1
        volumes: &a8
          - configMap:
              defaultMode: 365
              name: server-scripts
            name: scripts
          - name: tls
            secret:
              defaultMode: 288
              secretName: server-tls
          - emptyDir: {}
            name: tmp
    updateStrategy:
      type: RollingUpdate
    volumeClaimTemplates: *a2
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
            - name: KAFKA_BOOTSTRAP_SERVERS
              value: server-5.server.prod.svc.cluster.local:9092,server-6.server.prod.svc.cluster.local:9092,server-7.server.prod.svc.cluster.local:9092
            - name: KAFKA_SECURITY_PROTOCOL
              value: SASL_SSL
            - name: KAFKA_SASL_MECHANISM
              value: PLAIN
            - name: KAFKA_SASL_USERNAME
              value: admin
            - name: KAFKA_SASL_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
            - name: KAFKA_SSL_CA_LOCATION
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
            - name: MAIN_BOOTSTRAP_SERVERS
              value: server-5.server.prod.svc.cluster.local:9092,server-6.server.prod.svc.cluster.local:9092,server-7.server.prod.svc.cluster.local:9092
            - name: MAIN_SECURITY_PROTOCOL
              value: SASL_SSL
            - name: MAIN_SASL_MECHANISM
              value: PLAIN
            - name: MAIN_SASL_USERNAME
              value: admin
            - name: MAIN_SASL_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
            - name: MAIN_SSL_CA_LOCATION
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
Kafka with V2, all options and one member:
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
        automountServiceAccountToken: true
        containers:
          - args:
              - --listener.security.protocol.map=SASL_SSL:SASL_SSL,CONTROLLER:SASL_SSL,LOCAL:SASL_PLAINTEXT,EXTERNAL:SASL_SSL
              - --default.replication.factor=1
              - --min.insync.replicas=1
              - --offsets.topic.replication.factor=1
              - --transaction.state.log.replication.factor=1
              - --transaction.state.log.min.isr=1
              - --share.coordinator.state.topic.replication.factor=1
              - --share.coordinator.state.topic.min.isr=1
              - --initial.broker.registration.timeout.ms=600000
              - --super.users=User:admin
              - --log.retention.hours=72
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
              - name: CLUSTER_ID
                value: rc0wp1uCSROthMiNii3Dug
              - name: KAFKA_LOG_DIRS
                value: /var/lib/kafka/data/logs
              - name: KAFKA_HEAP_OPTS
                value: -Xms1536m -Xmx1536m
              - name: CONTROLLERS
                value: 5@server-5.server.prod.svc.cluster.local:9093
              - name: DOMAIN
                value: server.prod.svc.cluster.local
              - name: PROTOCOL
                value: SASL_SSL
              - name: PASSWORD
                valueFrom:
                  secretKeyRef:
                    key: password
                    name: password
              - name: EXTERNAL_HOST
                value: kafka-$(POD_ORDINAL).example.com
            image: mirror.example.com/apache/kafka:4.3.1
            name: kafka
            ports: *a4
            readinessProbe:
              exec:
                command:
                  - /scripts/ready.sh
              failureThreshold: 2
              periodSeconds: 5
              timeoutSeconds: 15
            resources:
              requests:
                cpu: "1"
                memory: 3Gi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
            volumeMounts: *a5
        enableServiceLinks: false
        initContainers: *a6
        securityContext:
          fsGroupChangePolicy: OnRootMismatch
          runAsNonRoot: true
          seccompProfile:
            type: RuntimeDefault
        serviceAccountName: server
        terminationGracePeriodSeconds: 120
        topologySpreadConstraints: *a7
        volumes: *a8
    updateStrategy:
      type: RollingUpdate
    volumeClaimTemplates: *a2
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
            - name: KAFKA_BOOTSTRAP_SERVERS
              value: server-5.server.prod.svc.cluster.local:9092
            - name: KAFKA_SECURITY_PROTOCOL
              value: SASL_SSL
            - name: KAFKA_SASL_MECHANISM
              value: PLAIN
            - name: KAFKA_SASL_USERNAME
              value: admin
            - name: KAFKA_SASL_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
            - name: KAFKA_SSL_CA_LOCATION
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
            - name: MAIN_BOOTSTRAP_SERVERS
              value: server-5.server.prod.svc.cluster.local:9092
            - name: MAIN_SECURITY_PROTOCOL
              value: SASL_SSL
            - name: MAIN_SASL_MECHANISM
              value: PLAIN
            - name: MAIN_SASL_USERNAME
              value: admin
            - name: MAIN_SASL_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: password
            - name: MAIN_SSL_CA_LOCATION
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
