apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: etcd
  name: etcd
  namespace: etcd
spec:
  clusterIP: None
  ports:
    - name: client
      port: 2379
      protocol: TCP
      targetPort: 2379
    - name: peer
      port: 2380
      protocol: TCP
      targetPort: 2380
    - name: metrics
      port: 2381
      protocol: TCP
      targetPort: 2381
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: etcd
    cdk8s-stateful.dev/set: etcd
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
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: etcd
  name: etcd
  namespace: etcd
spec:
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: etcd
      cdk8s-stateful.dev/set: etcd
  serviceName: etcd
  template:
    metadata:
      labels:
        app.kubernetes.io/name: etcd
        cdk8s-stateful.dev/set: etcd
    spec:
      automountServiceAccountToken: false
      containers:
        - args:
            - --name=$(POD_NAME)
            - --data-dir=/var/lib/etcd/data
            - --listen-peer-urls=https://0.0.0.0:2380
            - --listen-client-urls=https://0.0.0.0:2379
            - --listen-metrics-urls=http://0.0.0.0:2381
            - --initial-advertise-peer-urls=https://$(POD_NAME).etcd.etcd.svc.cluster.local:2380
            - --advertise-client-urls=https://$(POD_NAME).etcd.etcd.svc.cluster.local:2379
            - --initial-cluster=etcd-0=https://etcd-0.etcd.etcd.svc.cluster.local:2380,etcd-1=https://etcd-1.etcd.etcd.svc.cluster.local:2380,etcd-2=https://etcd-2.etcd.etcd.svc.cluster.local:2380
            - --client-cert-auth
            - --trusted-ca-file=/etc/tls/ca.crt
            - --cert-file=/etc/tls/tls.crt
            - --key-file=/etc/tls/tls.key
            - --peer-client-cert-auth
            - --peer-trusted-ca-file=/etc/tls/ca.crt
            - --peer-cert-file=/etc/tls/tls.crt
            - --peer-key-file=/etc/tls/tls.key
          command:
            - /usr/local/bin/etcd
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: ETCDCTL_ENDPOINTS
              value: https://$(POD_NAME).etcd.etcd.svc.cluster.local:2379
            - name: ETCDCTL_CACERT
              value: /etc/tls/ca.crt
            - name: ETCDCTL_CERT
              value: /etc/tls/tls.crt
            - name: ETCDCTL_KEY
              value: /etc/tls/tls.key
            - name: ETCDCTL_USER
              value: root
            - name: ETCDCTL_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: etcd-password
          image: gcr.io/etcd-development/etcd:v3.6.16
          livenessProbe:
            failureThreshold: 6
            httpGet:
              path: /livez
              port: 2381
              scheme: HTTP
            periodSeconds: 5
            timeoutSeconds: 3
          name: etcd
          ports:
            - containerPort: 2379
              name: client
            - containerPort: 2380
              name: peer
            - containerPort: 2381
              name: metrics
          readinessProbe:
            failureThreshold: 3
            httpGet:
              path: /readyz
              port: 2381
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
          startupProbe:
            failureThreshold: 60
            httpGet:
              path: /livez
              port: 2381
              scheme: HTTP
            periodSeconds: 5
            timeoutSeconds: 3
          volumeMounts:
            - mountPath: /etc/tls
              name: tls
              readOnly: true
            - mountPath: /var/lib/etcd
              name: data
        - command:
            - sh
            - -c
            - trap exit TERM; sleep inf & wait
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
          image: busybox:1.35.0
          name: files
          resources:
            requests:
              cpu: 1m
              memory: 8Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - mountPath: /var/lib/etcd
              name: data
      enableServiceLinks: false
      initContainers:
        - command:
            - sh
            - -ec
            - |-
              cd /var/lib/etcd
              [ -d restored ] || exit 0
              if [ -d data ]; then rm -rf previous; mv data previous; fi
              mv restored data
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
          image: busybox:1.35.0
          name: restore
          resources:
            requests:
              cpu: 1m
              memory: 8Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - mountPath: /var/lib/etcd
              name: data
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
              app.kubernetes.io/name: etcd
              cdk8s-stateful.dev/set: etcd
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/name: etcd
              cdk8s-stateful.dev/set: etcd
          maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - name: tls
          secret:
            secretName: etcd-tls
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
    app.kubernetes.io/instance: etcd
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: etcd
  name: etcd
  namespace: etcd
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: etcd
      cdk8s-stateful.dev/set: etcd
  unhealthyPodEvictionPolicy: IfHealthyBudget
