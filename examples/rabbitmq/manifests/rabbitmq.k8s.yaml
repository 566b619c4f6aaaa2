apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: rabbitmq
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: rabbitmq
  name: rabbitmq
  namespace: rabbitmq
spec:
  clusterIP: None
  ports:
    - name: amqp
      port: 5672
      protocol: TCP
      targetPort: 5672
    - name: management
      port: 15672
      protocol: TCP
      targetPort: 15672
    - name: metrics
      port: 15692
      protocol: TCP
      targetPort: 15692
    - name: epmd
      port: 4369
      protocol: TCP
      targetPort: 4369
    - name: cluster
      port: 25672
      protocol: TCP
      targetPort: 25672
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/instance: rabbitmq
    app.kubernetes.io/name: rabbitmq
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
    app.kubernetes.io/instance: rabbitmq
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: rabbitmq
  name: rabbitmq
  namespace: rabbitmq
spec:
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: rabbitmq
      app.kubernetes.io/name: rabbitmq
  serviceName: rabbitmq
  template:
    metadata:
      annotations:
        cdk8s-stateful.dev/config-hash: fde6116a3097f9fb801baa7ae8e2cb6c
      labels:
        app.kubernetes.io/instance: rabbitmq
        app.kubernetes.io/name: rabbitmq
    spec:
      automountServiceAccountToken: false
      containers:
        - env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: RABBITMQ_USE_LONGNAME
              value: "true"
            - name: RABBITMQ_NODENAME
              value: rabbit@$(POD_NAME).rabbitmq.rabbitmq.svc.cluster.local
            - name: RABBITMQ_DEFAULT_USER
              valueFrom:
                secretKeyRef:
                  key: username
                  name: rabbitmq
            - name: RABBITMQ_DEFAULT_PASS
              valueFrom:
                secretKeyRef:
                  key: password
                  name: rabbitmq
          image: rabbitmq:4.2.5-management
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - -c
                  - rabbitmq-upgrade await_online_quorum_plus_one -t 60; rabbitmq-upgrade drain -t 30
          name: rabbitmq
          ports:
            - containerPort: 5672
              name: amqp
            - containerPort: 15672
              name: management
            - containerPort: 15692
              name: metrics
            - containerPort: 4369
              name: epmd
            - containerPort: 25672
              name: cluster
          readinessProbe:
            failureThreshold: 3
            tcpSocket:
              port: 5672
          resources:
            limits:
              memory: 2Gi
            requests:
              cpu: 500m
              memory: 2Gi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - mountPath: /etc/rabbitmq/enabled_plugins
              name: config
              subPath: enabled_plugins
            - mountPath: /etc/rabbitmq/conf.d/20-cluster.conf
              name: config
              subPath: 20-cluster.conf
            - mountPath: /var/lib/rabbitmq
              name: home
            - mountPath: /var/lib/rabbitmq/mnesia
              name: data
      enableServiceLinks: false
      initContainers:
        - command:
            - install
            - -m
            - "600"
            - /secret/cookie
            - /var/lib/rabbitmq/.erlang.cookie
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
          image: rabbitmq:4.2.5-management
          name: copy-cookie
          resources:
            requests:
              memory: 32Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - mountPath: /secret
              name: secret
            - mountPath: /var/lib/rabbitmq
              name: home
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 180
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/instance: rabbitmq
              app.kubernetes.io/name: rabbitmq
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/instance: rabbitmq
              app.kubernetes.io/name: rabbitmq
          maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - configMap:
            name: rabbitmq-config
          name: config
        - emptyDir: {}
          name: home
        - name: secret
          secret:
            secretName: rabbitmq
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
            storage: 20Gi
        volumeMode: Filesystem
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/instance: rabbitmq
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: rabbitmq
  name: rabbitmq
  namespace: rabbitmq
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: rabbitmq
      app.kubernetes.io/name: rabbitmq
  unhealthyPodEvictionPolicy: IfHealthyBudget
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: rabbitmq
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: rabbitmq
  name: rabbitmq-client
  namespace: rabbitmq
spec:
  ports:
    - name: amqp
      port: 5672
      protocol: TCP
      targetPort: amqp
    - name: management
      port: 15672
      protocol: TCP
      targetPort: management
  selector:
    app.kubernetes.io/instance: rabbitmq
    app.kubernetes.io/name: rabbitmq
  type: ClusterIP
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: rabbitmq-config
  namespace: rabbitmq
data:
  20-cluster.conf: |
    cluster_name = rabbitmq
    cluster_formation.peer_discovery_backend = classic_config
    cluster_formation.discovery_retry_limit = unlimited
    quorum_queue.continuous_membership_reconciliation.enabled = true
    quorum_queue.continuous_membership_reconciliation.target_group_size = 3
    default_queue_type = quorum
    queue_leader_locator = balanced
    total_memory_available_override_value = 1600MB
    disk_free_limit.absolute = 2GB
    cluster_formation.classic_config.nodes.1 = rabbit@rabbitmq-0.rabbitmq.rabbitmq.svc.cluster.local
    cluster_formation.classic_config.nodes.2 = rabbit@rabbitmq-1.rabbitmq.rabbitmq.svc.cluster.local
    cluster_formation.classic_config.nodes.3 = rabbit@rabbitmq-2.rabbitmq.rabbitmq.svc.cluster.local
  enabled_plugins: |
    [rabbitmq_management,rabbitmq_prometheus].
immutable: false
