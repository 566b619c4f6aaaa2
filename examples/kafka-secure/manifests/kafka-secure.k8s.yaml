apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: kafka
  name: kafka
  namespace: kafka
spec:
  clusterIP: None
  ports:
    - name: broker
      port: 9092
      protocol: TCP
      targetPort: 9092
    - name: controller
      port: 9093
      protocol: TCP
      targetPort: 9093
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: kafka
    cdk8s-stateful.dev/set: kafka
  type: ClusterIP
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    cdk8s-stateful.dev/bootstrap: together, 3
    cdk8s-stateful.dev/ignore: "parallel-update-drops-quorum: the members bootstrap together, which needs Parallel"
    cdk8s-stateful.dev/members: quorum
  labels:
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: kafka
  name: kafka
  namespace: kafka
spec:
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: kafka
      cdk8s-stateful.dev/set: kafka
  serviceName: kafka
  template:
    metadata:
      labels:
        app.kubernetes.io/name: kafka
        cdk8s-stateful.dev/set: kafka
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - sh
            - -ec
            - |-
              cat /etc/tls/tls.key /etc/tls/tls.crt > /tmp/keystore.pem
              cat > /tmp/client.properties <<END
              security.protocol=SASL_SSL
              sasl.mechanism=PLAIN
              sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="admin" password="$PASSWORD" user_admin="$PASSWORD";
              ssl.truststore.type=PEM
              ssl.truststore.location=/etc/tls/ca.crt
              END
              cat /tmp/client.properties - > /tmp/server.properties <<END
              process.roles=broker,controller
              node.id=${POD_NAME##*-}
              controller.quorum.bootstrap.servers=kafka-0.kafka.kafka.svc.cluster.local:9093,kafka-1.kafka.kafka.svc.cluster.local:9093,kafka-2.kafka.kafka.svc.cluster.local:9093
              listeners=BROKER://:9092,CONTROLLER://:9093
              advertised.listeners=BROKER://${POD_NAME}.kafka.kafka.svc.cluster.local:9092,CONTROLLER://${POD_NAME}.kafka.kafka.svc.cluster.local:9093
              listener.security.protocol.map=BROKER:SASL_SSL,CONTROLLER:SASL_SSL
              controller.listener.names=CONTROLLER
              inter.broker.listener.name=BROKER
              sasl.enabled.mechanisms=PLAIN
              sasl.mechanism.inter.broker.protocol=PLAIN
              sasl.mechanism.controller.protocol=PLAIN
              listener.name.broker.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="admin" password="$PASSWORD" user_admin="$PASSWORD";
              listener.name.controller.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="admin" password="$PASSWORD" user_admin="$PASSWORD";
              ssl.keystore.type=PEM
              ssl.keystore.location=/tmp/keystore.pem
              log.dirs=/var/lib/kafka/data/logs
              default.replication.factor=3
              min.insync.replicas=2
              offsets.topic.replication.factor=3
              transaction.state.log.replication.factor=3
              transaction.state.log.min.isr=2
              share.coordinator.state.topic.replication.factor=3
              share.coordinator.state.topic.min.isr=2
              END
              if [ "$POD_ORDINAL" -lt 3 ]; then set -- --initial-controllers=0@kafka-0.kafka.kafka.svc.cluster.local:9093:Eyl2VHcQTnalBNGsmAwoOQ,1@kafka-1.kafka.kafka.svc.cluster.local:9093:F5c9584xSE-stX2rL9A02w,2@kafka-2.kafka.kafka.svc.cluster.local:9093:Hc6ZgT_KQJSWGkrgLMrUsg; else set -- --no-initial-controllers; fi
              /opt/kafka/bin/kafka-storage.sh format --ignore-formatted --cluster-id=x78PdSyER7GUQdi_jhFMAQ --config=/tmp/server.properties "$@"
              exec /opt/kafka/bin/kafka-server-start.sh /tmp/server.properties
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
                  name: kafka-password
          image: apache/kafka:4.3.1
          name: kafka
          ports:
            - containerPort: 9092
              name: broker
            - containerPort: 9093
              name: controller
          readinessProbe:
            failureThreshold: 3
            periodSeconds: 5
            tcpSocket:
              port: 9092
          resources:
            requests:
              cpu: 500m
              memory: 2Gi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          startupProbe:
            exec:
              command:
                - sh
                - -c
                - |-
                  nc 127.0.0.1 9092 < /dev/null || exit 1
                  behind=$(/opt/kafka/bin/kafka-topics.sh --bootstrap-server=${POD_NAME}.kafka.kafka.svc.cluster.local:9092 --command-config=/tmp/client.properties \
                    --describe --under-replicated-partitions) || exit 1
                  echo "$behind" | sed -n 's/.*Replicas: \([0-9,]*\).*Isr: \([0-9,]*\).*/,\1, ,\2,/p' | awk -v me=",$POD_ORDINAL," 'index($1, me) && !index($2, me) { exit 1 }'
            failureThreshold: 240
            periodSeconds: 15
            timeoutSeconds: 60
          volumeMounts:
            - mountPath: /etc/tls
              name: tls
              readOnly: true
            - mountPath: /var/lib/kafka/data
              name: data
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
              app.kubernetes.io/name: kafka
              cdk8s-stateful.dev/set: kafka
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/name: kafka
              cdk8s-stateful.dev/set: kafka
          maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - name: tls
          secret:
            secretName: kafka-tls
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
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: kafka
  name: kafka
  namespace: kafka
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: kafka
      cdk8s-stateful.dev/set: kafka
  unhealthyPodEvictionPolicy: IfHealthyBudget
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: kafka
  name: kafka-client
  namespace: kafka
spec:
  ports:
    - name: broker
      port: 9092
      protocol: TCP
      targetPort: broker
  selector:
    app.kubernetes.io/name: kafka
    cdk8s-stateful.dev/set: kafka
  type: ClusterIP
