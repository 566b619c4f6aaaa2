apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: zookeeper
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: zookeeper
  name: zookeeper
  namespace: prod
spec:
  clusterIP: None
  ports:
    - name: client
      port: 2181
      protocol: TCP
      targetPort: 2181
    - name: server
      port: 2888
      protocol: TCP
      targetPort: 2888
    - name: election
      port: 3888
      protocol: TCP
      targetPort: 3888
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: zookeeper
    cdk8s-stateful.dev/set: zookeeper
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
    app.kubernetes.io/instance: zookeeper
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: zookeeper
  name: zookeeper
  namespace: prod
spec:
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: zookeeper
      cdk8s-stateful.dev/set: zookeeper
  serviceName: zookeeper
  template:
    metadata:
      labels:
        app.kubernetes.io/name: zookeeper
        cdk8s-stateful.dev/set: zookeeper
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /bin/sh
            - -c
            - |-
              ZOO_MY_ID=$((${POD_NAME##*-}+1))
              case " $ZOO_SERVERS" in
              *" server.$ZOO_MY_ID="*) ;;
              *) ZOO_SERVERS="$ZOO_SERVERS server.$((${POD_NAME##*-}+1))=${POD_NAME}.zookeeper.prod.svc.cluster.local:2888:3888;2181" ;;
              esac
              export ZOO_MY_ID ZOO_SERVERS
              exec /docker-entrypoint.sh zkServer.sh start-foreground "$@"
            - zookeeper
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: ZOO_SERVERS
              value: server.1=zookeeper-0.zookeeper.prod.svc.cluster.local:2888:3888;2181 server.2=zookeeper-1.zookeeper.prod.svc.cluster.local:2888:3888;2181 server.3=zookeeper-2.zookeeper.prod.svc.cluster.local:2888:3888;2181
            - name: ZOO_STANDALONE_ENABLED
              value: "false"
            - name: ZOO_DATA_LOG_DIR
              value: /data/log
            - name: ZOO_CFG_EXTRA
              value: quorumListenOnAllIPs=true
            - name: ZOO_AUTOPURGE_PURGEINTERVAL
              value: "24"
          image: zookeeper:3.9.5
          name: zookeeper
          ports:
            - containerPort: 2181
              name: client
            - containerPort: 2888
              name: server
            - containerPort: 3888
              name: election
          readinessProbe:
            exec:
              command:
                - /bin/sh
                - -c
                - "echo srvr | nc -w 2 127.0.0.1 2181 | grep -q '^Mode: '"
            failureThreshold: 3
            periodSeconds: 5
            timeoutSeconds: 3
          resources:
            requests:
              cpu: 200m
              memory: 1280Mi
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
              app.kubernetes.io/name: zookeeper
              cdk8s-stateful.dev/set: zookeeper
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
        - labelSelector:
            matchLabels:
              app.kubernetes.io/name: zookeeper
              cdk8s-stateful.dev/set: zookeeper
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
    app.kubernetes.io/instance: zookeeper
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: zookeeper
  name: zookeeper
  namespace: prod
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: zookeeper
      cdk8s-stateful.dev/set: zookeeper
  unhealthyPodEvictionPolicy: IfHealthyBudget
