apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: garage
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: garage
  name: garage
  namespace: garage
spec:
  clusterIP: None
  ports:
    - name: s3
      port: 3900
      protocol: TCP
      targetPort: 3900
    - name: rpc
      port: 3901
      protocol: TCP
      targetPort: 3901
    - name: admin
      port: 3903
      protocol: TCP
      targetPort: 3903
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/instance: garage
    app.kubernetes.io/name: garage
  type: ClusterIP
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: garage
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: garage
  name: garage-0-peer
  namespace: garage
spec:
  ports:
    - name: s3
      port: 3900
      protocol: TCP
      targetPort: 3900
    - name: rpc
      port: 3901
      protocol: TCP
      targetPort: 3901
    - name: admin
      port: 3903
      protocol: TCP
      targetPort: 3903
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/instance: garage
    app.kubernetes.io/name: garage
    statefulset.kubernetes.io/pod-name: garage-0
  type: ClusterIP
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: garage
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: garage
  name: garage-1-peer
  namespace: garage
spec:
  ports:
    - name: s3
      port: 3900
      protocol: TCP
      targetPort: 3900
    - name: rpc
      port: 3901
      protocol: TCP
      targetPort: 3901
    - name: admin
      port: 3903
      protocol: TCP
      targetPort: 3903
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/instance: garage
    app.kubernetes.io/name: garage
    statefulset.kubernetes.io/pod-name: garage-1
  type: ClusterIP
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: garage
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: garage
  name: garage-2-peer
  namespace: garage
spec:
  ports:
    - name: s3
      port: 3900
      protocol: TCP
      targetPort: 3900
    - name: rpc
      port: 3901
      protocol: TCP
      targetPort: 3901
    - name: admin
      port: 3903
      protocol: TCP
      targetPort: 3903
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/instance: garage
    app.kubernetes.io/name: garage
    statefulset.kubernetes.io/pod-name: garage-2
  type: ClusterIP
---
apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: garage
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: garage
  name: garage-pod-files
  namespace: garage
data:
  garage-0_etc_garage.toml: |
    metadata_dir = "/var/lib/garage/meta"
    data_dir = "/var/lib/garage/data"
    metadata_auto_snapshot_interval = "6h"
    replication_factor = 3
    rpc_bind_addr = "0.0.0.0:3901"
    rpc_public_addr = "garage-0-peer.garage.svc.cluster.local:3901"

    [s3_api]
    s3_region = "garage"
    api_bind_addr = "0.0.0.0:3900"

    [admin]
    api_bind_addr = "0.0.0.0:3903"
  garage-1_etc_garage.toml: |
    metadata_dir = "/var/lib/garage/meta"
    data_dir = "/var/lib/garage/data"
    metadata_auto_snapshot_interval = "6h"
    replication_factor = 3
    rpc_bind_addr = "0.0.0.0:3901"
    rpc_public_addr = "garage-1-peer.garage.svc.cluster.local:3901"

    [s3_api]
    s3_region = "garage"
    api_bind_addr = "0.0.0.0:3900"

    [admin]
    api_bind_addr = "0.0.0.0:3903"
  garage-2_etc_garage.toml: |
    metadata_dir = "/var/lib/garage/meta"
    data_dir = "/var/lib/garage/data"
    metadata_auto_snapshot_interval = "6h"
    replication_factor = 3
    rpc_bind_addr = "0.0.0.0:3901"
    rpc_public_addr = "garage-2-peer.garage.svc.cluster.local:3901"

    [s3_api]
    s3_region = "garage"
    api_bind_addr = "0.0.0.0:3900"

    [admin]
    api_bind_addr = "0.0.0.0:3903"
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    cdk8s-stateful.dev/bootstrap: together, 3
    cdk8s-stateful.dev/copies: "2"
    cdk8s-stateful.dev/ignore: "parallel-update-drops-quorum: the members bootstrap together, which needs Parallel"
    cdk8s-stateful.dev/members: quorum
  labels:
    app.kubernetes.io/instance: garage
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: garage
  name: garage
  namespace: garage
spec:
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: garage
      app.kubernetes.io/name: garage
  serviceName: garage
  template:
    metadata:
      annotations:
        cdk8s-stateful.dev/config-hash: 1cfbe7bdbdc2f7611b154eab87a2d409
      labels:
        app.kubernetes.io/instance: garage
        app.kubernetes.io/name: garage
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /garage
            - server
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: GARAGE_RPC_SECRET
              valueFrom:
                secretKeyRef:
                  key: rpc-secret
                  name: garage
            - name: GARAGE_ADMIN_TOKEN
              valueFrom:
                secretKeyRef:
                  key: admin-token
                  name: garage
          image: dxflrs/garage:v2.2.0
          name: garage
          ports:
            - containerPort: 3900
              name: s3
            - containerPort: 3901
              name: rpc
            - containerPort: 3903
              name: admin
          readinessProbe:
            failureThreshold: 3
            httpGet:
              path: /health
              port: 3903
              scheme: HTTP
          resources:
            requests:
              cpu: 250m
              memory: 1Gi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - mountPath: /var/lib/garage/meta
              name: meta
            - mountPath: /var/lib/garage/data
              name: data
            - mountPath: /etc/garage.toml
              name: pod-files
              readOnly: true
              subPathExpr: $(POD_NAME)_etc_garage.toml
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
              app.kubernetes.io/instance: garage
              app.kubernetes.io/name: garage
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/instance: garage
              app.kubernetes.io/name: garage
          maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - configMap:
            name: garage-pod-files
          name: pod-files
  updateStrategy:
    type: RollingUpdate
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        annotations:
          argocd.argoproj.io/compare-options: IgnoreExtraneous
          argocd.argoproj.io/sync-options: Prune=false,Delete=false
        name: meta
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 5Gi
        volumeMode: Filesystem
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
            storage: 100Gi
        volumeMode: Filesystem
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/instance: garage
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: garage
  name: garage
  namespace: garage
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: garage
      app.kubernetes.io/name: garage
  unhealthyPodEvictionPolicy: IfHealthyBudget
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Force=true,ServerSideApply=false
    kustomize.toolkit.fluxcd.io/force: enabled
  labels:
    app.kubernetes.io/instance: garage
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: garage-layout
    cdk8s-stateful.dev/job-of: garage
  name: garage-layout-a8f7d
  namespace: garage
spec:
  activeDeadlineSeconds: 1800
  backoffLimit: 2147483647
  template:
    metadata:
      labels:
        app.kubernetes.io/name: garage-layout
        cdk8s-stateful.dev/job-of: garage
    spec:
      automountServiceAccountToken: false
      containers:
        - args:
            - garage-0-peer.garage.svc.cluster.local
            - garage-1-peer.garage.svc.cluster.local
            - garage-2-peer.garage.svc.cluster.local
          command:
            - sh
            - -ec
            - |-
              api() { url=http://$1:3903/v2/$2; shift 2; timeout 30 wget -qO- --header "Authorization: Bearer $TOKEN" "$@" "$url"; }
              for host; do
                id=$(api "$host" 'GetNodeInfo?node=self' | grep -m 1 -oE '[0-9a-f]{64}')
                api "$1" ConnectClusterNodes --post-data "[\"$id@$host:3901\"]" | grep '"success": true'
                roles="$roles$comma{\"id\": \"$id\", \"zone\": \"$host\", \"capacity\": $CAPACITY, \"tags\": []}" comma=,
                layout=$(api "$host" GetClusterLayout)
                echo "$layout" | grep -q '"version": 0,' || has_layout=yes
              done
              [ -z "$has_layout" ] || exit 0
              api "$1" UpdateClusterLayout --post-data "{\"roles\": [$roles]}"
              api "$1" ApplyClusterLayout --post-data '{"version": 1}'
            - layout
          env:
            - name: TOKEN
              valueFrom:
                secretKeyRef:
                  key: admin-token
                  name: garage
            - name: CAPACITY
              value: "100000000000"
          image: busybox:1.37.0-musl
          name: main
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
      enableServiceLinks: false
      restartPolicy: OnFailure
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: garage
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: garage
  name: garage-s3
  namespace: garage
spec:
  ports:
    - name: s3
      port: 3900
      protocol: TCP
      targetPort: s3
  selector:
    app.kubernetes.io/instance: garage
    app.kubernetes.io/name: garage
  type: ClusterIP
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: garage
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: garage
  name: garage
  namespace: garage
spec:
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: garage
              app.kubernetes.io/name: garage
    - from:
        - podSelector: {}
      ports:
        - port: 3900
          protocol: TCP
    - from:
        - podSelector:
            matchLabels:
              cdk8s-stateful.dev/job-of: garage
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: garage
      app.kubernetes.io/name: garage
  policyTypes:
    - Ingress
