apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: gluster
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: gluster
  name: gluster
  namespace: glusterfs
spec:
  clusterIP: None
  ports:
    - name: glusterd
      port: 24007
      protocol: TCP
      targetPort: 24007
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/instance: gluster
    app.kubernetes.io/name: gluster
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
    app.kubernetes.io/instance: gluster
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: gluster
  name: gluster
  namespace: glusterfs
spec:
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: gluster
      app.kubernetes.io/name: gluster
  serviceName: gluster
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: gluster
        app.kubernetes.io/name: gluster
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - sh
            - -c
            - |-
              if [ "$POD_ORDINAL" = 0 ]; then
                until gluster volume info gv0 | grep -Eq 'Status: (Started|Stopped)'; do
                  sleep 5
                  for peer in gluster-0.gluster.glusterfs.svc.cluster.local gluster-1.gluster.glusterfs.svc.cluster.local gluster-2.gluster.glusterfs.svc.cluster.local; do gluster peer probe "$peer"; done
                  [ "$(gluster peer status | grep -c 'Peer in Cluster (Connected)')" -ge 2 ] || continue
                  gluster --mode=script volume create gv0 replica 3 gluster-0.gluster.glusterfs.svc.cluster.local:/bricks/gv0 gluster-1.gluster.glusterfs.svc.cluster.local:/bricks/gv0 gluster-2.gluster.glusterfs.svc.cluster.local:/bricks/gv0 force
                  gluster volume info gv0 | grep -q 'Status: Created' && gluster volume start gv0
                done &
              fi
              exec glusterd --no-daemon --log-file=/dev/stdout
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
          image: example.com/glusterfs:10.3
          name: gluster
          ports:
            - containerPort: 24007
              name: glusterd
          readinessProbe:
            exec:
              command:
                - pidof
                - glusterfsd
            failureThreshold: 3
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            requests:
              cpu: 200m
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: true
            privileged: true
          volumeMounts:
            - mountPath: /var/lib/glusterd
              name: state
            - mountPath: /bricks
              name: bricks
      enableServiceLinks: false
      securityContext:
        fsGroup: 0
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 0
        runAsNonRoot: false
        runAsUser: 0
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/instance: gluster
              app.kubernetes.io/name: gluster
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/instance: gluster
              app.kubernetes.io/name: gluster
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
        name: state
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 1Gi
        volumeMode: Filesystem
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        annotations:
          argocd.argoproj.io/compare-options: IgnoreExtraneous
          argocd.argoproj.io/sync-options: Prune=false,Delete=false
        name: bricks
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 50Gi
        volumeMode: Filesystem
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/instance: gluster
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: gluster
  name: gluster
  namespace: glusterfs
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: gluster
      app.kubernetes.io/name: gluster
  unhealthyPodEvictionPolicy: IfHealthyBudget
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: gluster
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: gluster
  name: gluster
  namespace: glusterfs
spec:
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: gluster
              app.kubernetes.io/name: gluster
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: gluster
      app.kubernetes.io/name: gluster
  policyTypes:
    - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: allowingressc804a4d204068ee6c5cd76123028bfb0e-c89a0b49
  namespace: glusterfs
spec:
  ingress:
    - from:
        - podSelector:
            matchLabels:
              gluster-client: "true"
      ports:
        - endPort: 65535
          port: 1
          protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: gluster
      app.kubernetes.io/name: gluster
  policyTypes:
    - Ingress
