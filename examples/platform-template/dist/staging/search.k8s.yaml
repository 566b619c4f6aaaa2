apiVersion: v1
kind: Service
metadata:
  labels:
    acme.example/cost-center: "4200"
    acme.example/team: search
    app.kubernetes.io/instance: index
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: index
  name: index
  namespace: search
spec:
  clusterIP: None
  ports:
    - name: http
      port: 7700
      protocol: TCP
      targetPort: 7700
  selector:
    app.kubernetes.io/name: index
    cdk8s-stateful.dev/set: index
  type: ClusterIP
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    acme.example/cost-center: "4200"
    acme.example/team: search
    app.kubernetes.io/instance: index
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: index
  name: index
  namespace: search
spec:
  podManagementPolicy: OrderedReady
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/name: index
      cdk8s-stateful.dev/set: index
  serviceName: index
  template:
    metadata:
      labels:
        acme.example/cost-center: "4200"
        acme.example/team: search
        app.kubernetes.io/name: index
        cdk8s-stateful.dev/set: index
    spec:
      automountServiceAccountToken: false
      containers:
        - args:
            - --peers
            - index-0.index.search.svc.cluster.local:7700,index-1.index.search.svc.cluster.local:7700
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
          image: registry.acme.example/search/index:4.2.0
          name: main
          ports:
            - containerPort: 7700
              name: http
          readinessProbe:
            failureThreshold: 3
            httpGet:
              path: /ready
              port: 7700
              scheme: HTTP
            periodSeconds: 5
          resources:
            limits:
              cpu: 2000m
              memory: 2Gi
            requests:
              cpu: 500m
              memory: 2Gi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          volumeMounts:
            - mountPath: /var/lib/index
              name: index
            - mountPath: /tmp
              name: tmp-main
      enableServiceLinks: false
      imagePullSecrets:
        - name: acme-pull
      nodeSelector:
        acme.example/pool: data
      priorityClassName: data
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
              app.kubernetes.io/name: index
              cdk8s-stateful.dev/set: index
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
        - labelSelector:
            matchLabels:
              app.kubernetes.io/name: index
              cdk8s-stateful.dev/set: index
          maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - emptyDir:
            sizeLimit: 256Mi
          name: tmp-main
  updateStrategy:
    type: RollingUpdate
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: index
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 100Gi
        storageClassName: standard
        volumeMode: Filesystem
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    acme.example/cost-center: "4200"
    acme.example/team: search
    app.kubernetes.io/instance: index
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: index
  name: index
  namespace: search
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: index
      cdk8s-stateful.dev/set: index
  unhealthyPodEvictionPolicy: AlwaysAllow
