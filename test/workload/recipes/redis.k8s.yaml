apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: redis
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: redis
  name: redis
  namespace: prod
spec:
  clusterIP: None
  ports:
    - name: redis
      port: 6379
      protocol: TCP
      targetPort: 6379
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
  namespace: prod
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
            - $(POD_NAME).redis.prod.svc.cluster.local
            - --protected-mode
            - "no"
          command:
            - /bin/sh
            - -c
            - |-
              case "${POD_NAME##*-}" in
              0) exec redis-server "$@" ;;
              *) exec redis-server --replicaof redis-0.redis.prod.svc.cluster.local 6379 "$@" ;;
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
  namespace: prod
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: redis
      cdk8s-stateful.dev/set: redis
  unhealthyPodEvictionPolicy: IfHealthyBudget
