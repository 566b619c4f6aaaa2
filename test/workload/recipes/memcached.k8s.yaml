apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: memcached
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: memcached
  name: memcached
  namespace: prod
spec:
  clusterIP: None
  ports:
    - name: memcached
      port: 11211
      protocol: TCP
      targetPort: 11211
  selector:
    app.kubernetes.io/name: memcached
    cdk8s-stateful.dev/set: memcached
  type: ClusterIP
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    cdk8s-stateful.dev/ignore: "stateful-without-storage: clients choose a member by its name, and none keeps anything"
  labels:
    app.kubernetes.io/instance: memcached
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: memcached
  name: memcached
  namespace: prod
spec:
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: memcached
      cdk8s-stateful.dev/set: memcached
  serviceName: memcached
  template:
    metadata:
      labels:
        app.kubernetes.io/name: memcached
        cdk8s-stateful.dev/set: memcached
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
          image: memcached:1.6.45
          name: memcached
          ports:
            - containerPort: 11211
              name: memcached
          readinessProbe:
            failureThreshold: 3
            periodSeconds: 5
            tcpSocket:
              port: 11211
            timeoutSeconds: 3
          resources:
            requests:
              cpu: 100m
              memory: 128Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
      enableServiceLinks: false
      securityContext:
        fsGroup: 11211
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 11211
        runAsNonRoot: true
        runAsUser: 11211
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/name: memcached
              cdk8s-stateful.dev/set: memcached
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
        - labelSelector:
            matchLabels:
              app.kubernetes.io/name: memcached
              cdk8s-stateful.dev/set: memcached
          maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
  updateStrategy:
    type: RollingUpdate
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/instance: memcached
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: memcached
  name: memcached
  namespace: prod
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: memcached
      cdk8s-stateful.dev/set: memcached
  unhealthyPodEvictionPolicy: AlwaysAllow
