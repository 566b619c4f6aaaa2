apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: master
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: master
  name: master
  namespace: seaweedfs
spec:
  clusterIP: None
  ports:
    - name: http
      port: 9333
      protocol: TCP
      targetPort: 9333
    - name: grpc
      port: 19333
      protocol: TCP
      targetPort: 19333
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/instance: master
    app.kubernetes.io/name: master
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
    app.kubernetes.io/instance: master
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: master
  name: master
  namespace: seaweedfs
spec:
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: master
      app.kubernetes.io/name: master
  serviceName: master
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: master
        app.kubernetes.io/name: master
    spec:
      automountServiceAccountToken: false
      containers:
        - args:
            - -mdir=/data
            - -ip.bind=0.0.0.0
            - -ip=$(POD_NAME).master.seaweedfs.svc.cluster.local
            - -peers=master-0.master.seaweedfs.svc.cluster.local:9333,master-1.master.seaweedfs.svc.cluster.local:9333,master-2.master.seaweedfs.svc.cluster.local:9333
            - -defaultReplication=010
            - -volumeSizeLimitMB=1024
          command:
            - weed
            - master
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
          image: chrislusf/seaweedfs:4.18
          name: main
          ports:
            - containerPort: 9333
              name: http
            - containerPort: 19333
              name: grpc
          readinessProbe:
            failureThreshold: 3
            periodSeconds: 5
            tcpSocket:
              port: 9333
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
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/instance: master
              app.kubernetes.io/name: master
          maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/instance: master
              app.kubernetes.io/name: master
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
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
            storage: 1Gi
        volumeMode: Filesystem
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/instance: master
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: master
  name: master
  namespace: seaweedfs
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: master
      app.kubernetes.io/name: master
  unhealthyPodEvictionPolicy: IfHealthyBudget
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: master
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: master
  name: master-client
  namespace: seaweedfs
spec:
  ports:
    - name: http
      port: 9333
      protocol: TCP
      targetPort: http
  selector:
    app.kubernetes.io/instance: master
    app.kubernetes.io/name: master
  type: ClusterIP
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: master
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: master
  name: master
  namespace: seaweedfs
spec:
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: master
              app.kubernetes.io/name: master
    - from:
        - podSelector:
            matchLabels:
              seaweedfs-client: "true"
      ports:
        - port: 9333
          protocol: TCP
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: seaweedfs
          podSelector:
            matchLabels:
              app.kubernetes.io/instance: volume
              app.kubernetes.io/name: volume
        - podSelector:
            matchLabels:
              cdk8s-stateful.dev/job-of: volume
      ports:
        - port: 9333
          protocol: TCP
        - port: 19333
          protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: master
      app.kubernetes.io/name: master
  policyTypes:
    - Ingress
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: volume
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: volume
  name: volume
  namespace: seaweedfs
spec:
  clusterIP: None
  ports:
    - name: http
      port: 8080
      protocol: TCP
      targetPort: 8080
    - name: grpc
      port: 18080
      protocol: TCP
      targetPort: 18080
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/instance: volume
    app.kubernetes.io/name: volume
  type: ClusterIP
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    cdk8s-stateful.dev/copies: "2"
  labels:
    app.kubernetes.io/instance: volume
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: volume
  name: volume
  namespace: seaweedfs
spec:
  podManagementPolicy: OrderedReady
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: volume
      app.kubernetes.io/name: volume
  serviceName: volume
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: volume
        app.kubernetes.io/name: volume
    spec:
      automountServiceAccountToken: false
      containers:
        - args:
            - -dir=/data
            - -max=100
            - -minFreeSpace=1GiB
            - -ip.bind=0.0.0.0
            - -ip=$(POD_NAME).volume.seaweedfs.svc.cluster.local
            - -rack=$(POD_ZONE)
            - -master=master-0.master.seaweedfs.svc.cluster.local:9333,master-1.master.seaweedfs.svc.cluster.local:9333,master-2.master.seaweedfs.svc.cluster.local:9333
          command:
            - weed
            - volume
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: POD_ZONE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['topology.kubernetes.io/zone']
          image: chrislusf/seaweedfs:4.18
          livenessProbe:
            failureThreshold: 12
            periodSeconds: 5
            tcpSocket:
              port: 8080
            timeoutSeconds: 5
          name: main
          ports:
            - containerPort: 8080
              name: http
            - containerPort: 18080
              name: grpc
          readinessProbe:
            failureThreshold: 3
            httpGet:
              path: /healthz
              port: 8080
              scheme: HTTP
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            requests:
              cpu: 250m
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          startupProbe:
            failureThreshold: 120
            periodSeconds: 5
            tcpSocket:
              port: 8080
            timeoutSeconds: 5
          volumeMounts:
            - mountPath: /run/zone
              name: zone
              subPathExpr: $(POD_ZONE)
            - mountPath: /data
              name: data
          workingDir: /data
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
              app.kubernetes.io/instance: volume
              app.kubernetes.io/name: volume
          maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/instance: volume
              app.kubernetes.io/name: volume
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - emptyDir: {}
          name: zone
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
            storage: 110Gi
        volumeMode: Filesystem
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/instance: volume
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: volume
  name: volume
  namespace: seaweedfs
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: volume
      app.kubernetes.io/name: volume
  unhealthyPodEvictionPolicy: IfHealthyBudget
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: volume
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: volume
  name: volume
  namespace: seaweedfs
spec:
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: volume
              app.kubernetes.io/name: volume
    - from:
        - podSelector:
            matchLabels:
              seaweedfs-client: "true"
      ports:
        - port: 8080
          protocol: TCP
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: seaweedfs
          podSelector:
            matchLabels:
              app.kubernetes.io/instance: master
              app.kubernetes.io/name: master
      ports:
        - port: 8080
          protocol: TCP
        - port: 18080
          protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: volume
      app.kubernetes.io/name: volume
  policyTypes:
    - Ingress
