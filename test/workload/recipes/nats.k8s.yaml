apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: nats
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: nats
  name: nats
  namespace: prod
spec:
  clusterIP: None
  ports:
    - name: nats
      port: 4222
      protocol: TCP
      targetPort: 4222
    - name: cluster
      port: 6222
      protocol: TCP
      targetPort: 6222
    - name: monitor
      port: 8222
      protocol: TCP
      targetPort: 8222
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: nats
    cdk8s-stateful.dev/set: nats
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
    app.kubernetes.io/instance: nats
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: nats
  name: nats
  namespace: prod
spec:
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: nats
      cdk8s-stateful.dev/set: nats
  serviceName: nats
  template:
    metadata:
      labels:
        app.kubernetes.io/name: nats
        cdk8s-stateful.dev/set: nats
    spec:
      automountServiceAccountToken: false
      containers:
        - args:
            - --name=$(POD_NAME)
            - --jetstream
            - --store_dir=/data
            - --cluster_name=nats
            - --cluster=nats://0.0.0.0:6222
            - --routes=nats://nats-0.nats.prod.svc.cluster.local:6222,nats://nats-1.nats.prod.svc.cluster.local:6222,nats://nats-2.nats.prod.svc.cluster.local:6222
            - --http_port=8222
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
          image: nats:2.14.5
          name: nats
          ports:
            - containerPort: 4222
              name: nats
            - containerPort: 6222
              name: cluster
            - containerPort: 8222
              name: monitor
          readinessProbe:
            failureThreshold: 3
            httpGet:
              path: /healthz?js-server-only=true
              port: 8222
              scheme: HTTP
            periodSeconds: 5
            timeoutSeconds: 3
          resources:
            requests:
              cpu: 200m
              memory: 512Mi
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
              app.kubernetes.io/name: nats
              cdk8s-stateful.dev/set: nats
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
        - labelSelector:
            matchLabels:
              app.kubernetes.io/name: nats
              cdk8s-stateful.dev/set: nats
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
            storage: 10Gi
        volumeMode: Filesystem
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/instance: nats
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: nats
  name: nats
  namespace: prod
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: nats
      cdk8s-stateful.dev/set: nats
  unhealthyPodEvictionPolicy: IfHealthyBudget
