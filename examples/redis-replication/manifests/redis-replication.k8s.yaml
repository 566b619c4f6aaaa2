apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: test-redis-pod
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: test-redis-pod
  name: test-redis-service
  namespace: default
spec:
  clusterIP: None
  ports:
    - name: redis
      port: 6379
      protocol: TCP
      targetPort: 6379
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/instance: test-redis-pod
    app.kubernetes.io/name: test-redis-pod
  type: ClusterIP
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    app.kubernetes.io/instance: test-redis-pod
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: test-redis-pod
  name: test-redis-pod
  namespace: default
spec:
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: test-redis-pod
      app.kubernetes.io/name: test-redis-pod
  serviceName: test-redis-service
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: test-redis-pod
        app.kubernetes.io/name: test-redis-pod
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - podAffinityTerm:
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/instance: test-redis-pod
                    app.kubernetes.io/name: test-redis-pod
                topologyKey: kubernetes.io/hostname
              weight: 100
      automountServiceAccountToken: false
      containers:
        - args:
            - --dir
            - /data
            - --appendonly
            - "yes"
            - --repl-diskless-sync-delay
            - "0"
            - --replica-announce-ip
            - $(POD_NAME).test-redis-service.default.svc.cluster.local
            - --requirepass
            - $(REDISCLI_AUTH)
            - --masterauth
            - $(REDISCLI_AUTH)
          command:
            - /bin/sh
            - -c
            - |-
              case "$POD_NAME" in
              *-0) exec redis-server "$@" ;;
              *) exec redis-server --replicaof test-redis-pod-0.test-redis-service.default.svc.cluster.local 6379 "$@" ;;
              esac
            - sh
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
          livenessProbe:
            exec:
              command:
                - /bin/sh
                - -c
                - redis-cli ping | grep -Eq 'PONG|LOADING|MASTERDOWN'
            failureThreshold: 3
            periodSeconds: 5
            timeoutSeconds: 3
          name: redis
          ports:
            - containerPort: 6379
              name: redis
          readinessProbe:
            exec:
              command:
                - /bin/sh
                - -c
                - redis-cli ping | grep -q PONG && redis-cli info replication | grep -Eq '^(role:master|master_link_status:up)'
            failureThreshold: 3
            periodSeconds: 5
            timeoutSeconds: 3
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
      enableServiceLinks: false
      initContainers:
        - args:
            - test-redis-pod-1.test-redis-service.default.svc.cluster.local
            - test-redis-pod-2.test-redis-service.default.svc.cluster.local
          command:
            - sh
            - -c
            - |-
              has_data() { [ -e /data/appendonlydir ] || [ -e /data/appendonly.aof ]; }
              is_empty() { info=$(timeout 5 redis-cli -h "$1" info) && echo "$info" | grep -q ^loading:0 && ! echo "$info" | grep -q '^db[0-9]'; }
              if ! has_data && [ -e /data/dump.rdb ]; then cp /data/dump.rdb /data/copy.rdb && mv /data/copy.rdb /data/appendonly.aof || exit; fi
              [ "$POD_ORDINAL" = 0 ] || exit 0
              trap 'exit 1' TERM
              for replica; do
                until has_data || is_empty "$replica"; do
                  echo "This disk is empty, but $replica has keys or does not answer. Waiting for a copy of the data."
                  sleep 3
                done
              done
            - wait-for-data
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
          name: wait-for-data
          resources:
            requests:
              memory: 32Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - mountPath: /data
              name: data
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
              app.kubernetes.io/instance: test-redis-pod
              app.kubernetes.io/name: test-redis-pod
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
        - labelSelector:
            matchLabels:
              app.kubernetes.io/instance: test-redis-pod
              app.kubernetes.io/name: test-redis-pod
          maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
  updateStrategy:
    type: RollingUpdate
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        annotations:
          argocd.argoproj.io/compare-options: IgnoreExtraneous
          argocd.argoproj.io/sync-options: Prune=false,Delete=false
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
    app.kubernetes.io/instance: test-redis-pod
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: test-redis-pod
  name: test-redis-pod
  namespace: default
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: test-redis-pod
      app.kubernetes.io/name: test-redis-pod
  unhealthyPodEvictionPolicy: IfHealthyBudget
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: test-redis-pod
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: test-redis-pod
  name: test-redis-master
  namespace: default
spec:
  ports:
    - name: redis
      port: 6379
      protocol: TCP
      targetPort: redis
  selector:
    app.kubernetes.io/instance: test-redis-pod
    app.kubernetes.io/name: test-redis-pod
    statefulset.kubernetes.io/pod-name: test-redis-pod-0
  type: ClusterIP
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: test-redis-pod
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: test-redis-pod
  name: test-redis-read
  namespace: default
spec:
  ports:
    - name: redis
      port: 6379
      protocol: TCP
      targetPort: redis
  selector:
    app.kubernetes.io/instance: test-redis-pod
    app.kubernetes.io/name: test-redis-pod
  type: ClusterIP
