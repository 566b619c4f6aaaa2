apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: redis-app
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: redis-app
  name: redis-service
  namespace: redis-cluster
spec:
  clusterIP: None
  ports:
    - name: redis
      port: 6379
      protocol: TCP
      targetPort: 6379
    - name: bus
      port: 16379
      protocol: TCP
      targetPort: 16379
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/instance: redis-app
    app.kubernetes.io/name: redis-app
  type: ClusterIP
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    cdk8s-stateful.dev/bootstrap: together, 6
    cdk8s-stateful.dev/copies: "1"
  labels:
    app.kubernetes.io/instance: redis-app
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: redis-app
  name: redis-app
  namespace: redis-cluster
spec:
  podManagementPolicy: Parallel
  replicas: 6
  selector:
    matchLabels:
      app.kubernetes.io/instance: redis-app
      app.kubernetes.io/name: redis-app
  serviceName: redis-service
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: redis-app
        app.kubernetes.io/name: redis-app
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - podAffinityTerm:
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/instance: redis-app
                    app.kubernetes.io/name: redis-app
                topologyKey: kubernetes.io/hostname
              weight: 100
      automountServiceAccountToken: false
      containers:
        - args:
            - --dir
            - /data
            - --appendonly
            - "yes"
            - --cluster-enabled
            - "yes"
            - --cluster-node-timeout
            - "5000"
            - --cluster-announce-hostname
            - $(POD_NAME).redis-service.redis-cluster.svc.cluster.local
            - --cluster-preferred-endpoint-type
            - hostname
            - --cluster-announce-ip
            - $(POD_IP)
          command:
            - sh
            - -c
            - |-
              [ -n "$REDISCLI_AUTH" ] || { echo 'The password is empty.'; exit 1; }
              while sleep 5; do
                [ -n "$copies" ] || { redis-cli cluster nodes | grep -Eq 'myself,slave|myself.* connected [0-9]' && copies=$(redis-cli acl setuser default +psync | grep -x OK); }
                if redis-cli cluster info | grep -qw cluster_known_nodes:1; then
                  [ "$POD_ORDINAL" != 0 ] || redis-cli --cluster create redis-app-0.redis-service.redis-cluster.svc.cluster.local:6379 redis-app-1.redis-service.redis-cluster.svc.cluster.local:6379 redis-app-2.redis-service.redis-cluster.svc.cluster.local:6379 redis-app-3.redis-service.redis-cluster.svc.cluster.local:6379 redis-app-4.redis-service.redis-cluster.svc.cluster.local:6379 redis-app-5.redis-service.redis-cluster.svc.cluster.local:6379 --cluster-replicas 1 --cluster-yes
                elif redis-cli cluster nodes | grep -Eq ',(fail|noaddr)'; then
                  getent hosts redis-app-0.redis-service.redis-cluster.svc.cluster.local redis-app-1.redis-service.redis-cluster.svc.cluster.local redis-app-2.redis-service.redis-cluster.svc.cluster.local redis-app-3.redis-service.redis-cluster.svc.cluster.local redis-app-4.redis-service.redis-cluster.svc.cluster.local redis-app-5.redis-service.redis-cluster.svc.cluster.local |
                    while read -r address _; do redis-cli cluster meet "$address" 6379 > /dev/null; done
                fi
                master=$(redis-cli info replication | sed -n 's/^master_host://p' | tr -d '\r')
                if [ -n "$master" ] && ! redis-cli cluster nodes | grep -qF " $master:"; then
                  redis-cli cluster replicate "$(redis-cli cluster nodes | grep myself | cut -d' ' -f4)"
                fi
              done &
              password=$(printf %s "$REDISCLI_AUTH" | od -An -v -tx1 | tr -d '\n' | sed 's/ /\\x/g')
              printf 'user default on ">%s" ~* &* +@all -psync -sync\nmasterauth "%s"\n' "$password" "$password" > /tmp/redis.conf
              exec docker-entrypoint.sh redis-server /tmp/redis.conf "$@"
            - redis
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: POD_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: REDISCLI_AUTH
              valueFrom:
                secretKeyRef:
                  key: password
                  name: redis-password
          image: redis:8.10.2
          name: redis
          ports:
            - containerPort: 6379
              name: redis
            - containerPort: 16379
              name: bus
          readinessProbe:
            exec:
              command:
                - sh
                - -c
                - redis-cli cluster nodes | grep -Eq 'myself,slave|myself.* connected [0-9]' && redis-cli cluster info | grep -q cluster_state:ok && redis-cli info replication | grep -Eq '^(role:master|master_link_status:up)'
            failureThreshold: 3
            periodSeconds: 5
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
              app.kubernetes.io/instance: redis-app
              app.kubernetes.io/name: redis-app
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
        - labelSelector:
            matchLabels:
              app.kubernetes.io/instance: redis-app
              app.kubernetes.io/name: redis-app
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
    app.kubernetes.io/instance: redis-app
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: redis-app
  name: redis-app
  namespace: redis-cluster
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: redis-app
      app.kubernetes.io/name: redis-app
  unhealthyPodEvictionPolicy: IfHealthyBudget
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: redis-app
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: redis-app
  name: redis-app-client
  namespace: redis-cluster
spec:
  ports:
    - name: redis
      port: 6379
      protocol: TCP
      targetPort: redis
  selector:
    app.kubernetes.io/instance: redis-app
    app.kubernetes.io/name: redis-app
  type: ClusterIP
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: redis-app
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: redis-app
  name: redis-app
  namespace: redis-cluster
spec:
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: redis-app
              app.kubernetes.io/name: redis-app
    - from:
        - podSelector: {}
      ports:
        - port: 6379
          protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: redis-app
      app.kubernetes.io/name: redis-app
  policyTypes:
    - Ingress
