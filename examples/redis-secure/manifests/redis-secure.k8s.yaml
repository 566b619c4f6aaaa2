apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: redis
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: redis
  name: redis
  namespace: redis
spec:
  clusterIP: None
  ports:
    - name: redis
      port: 6379
      protocol: TCP
      targetPort: 6379
    - name: metrics
      port: 9121
      protocol: TCP
      targetPort: 9121
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: redis
    cdk8s-stateful.dev/set: redis
  type: ClusterIP
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    app.kubernetes.io/instance: redis
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: redis
  name: redis
  namespace: redis
spec:
  podManagementPolicy: OrderedReady
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: redis
      cdk8s-stateful.dev/set: redis
  serviceName: redis
  template:
    metadata:
      labels:
        app.kubernetes.io/name: redis
        cdk8s-stateful.dev/set: redis
    spec:
      automountServiceAccountToken: false
      containers:
        - args:
            - --dir
            - /data
            - --save
            - "60"
            - "1"
            - --replica-announce-ip
            - $(POD_NAME).redis.redis.svc.cluster.local
            - --unixsocket
            - /run/redis/redis.sock
            - --port
            - "0"
            - --tls-port
            - "6379"
            - --tls-replication
            - "yes"
            - --tls-auth-clients
            - "no"
            - --tls-ca-cert-file
            - /etc/tls/ca.crt
            - --tls-cert-file
            - /etc/tls/tls.crt
            - --tls-key-file
            - /etc/tls/tls.key
          command:
            - sh
            - -ec
            - |-
              [ ! -e /data/restore.rdb ] || mv /data/restore.rdb /data/dump.rdb
              printf 'requirepass "%s"\nmasterauth "%s"\n' "$REDISCLI_AUTH" "$REDISCLI_AUTH" > /tmp/redis.conf
              [ "$POD_ORDINAL" = 0 ] || set -- "$@" --replicaof redis-0.redis.redis.svc.cluster.local 6379
              exec redis-server /tmp/redis.conf "$@"
            - redis
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: REDISCLI_AUTH
              valueFrom:
                secretKeyRef:
                  key: password
                  name: redis-password
          image: redis:8.10.2
          name: redis
          ports:
            - containerPort: 6379
              name: redis
          readinessProbe:
            exec:
              command:
                - sh
                - -c
                - redis-cli -s /run/redis/redis.sock ping | grep -q PONG && redis-cli -s /run/redis/redis.sock info replication | grep -Eq '^(role:master|master_link_status:up)'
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
            - mountPath: /run/redis
              name: socket
            - mountPath: /etc/tls
              name: tls
              readOnly: true
            - mountPath: /data
              name: data
        - args:
            - --redis.addr=unix:///run/redis/redis.sock
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: REDIS_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: redis-password
          image: oliver006/redis_exporter:v1.45.0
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
              name: socket
      enableServiceLinks: false
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/name: redis
              cdk8s-stateful.dev/set: redis
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
        - labelSelector:
            matchLabels:
              app.kubernetes.io/name: redis
              cdk8s-stateful.dev/set: redis
          maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - emptyDir: {}
          name: socket
        - name: tls
          secret:
            secretName: redis-tls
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
            storage: 5Gi
        volumeMode: Filesystem
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/instance: redis
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: redis
  name: redis
  namespace: redis
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: redis
      cdk8s-stateful.dev/set: redis
  unhealthyPodEvictionPolicy: IfHealthyBudget
