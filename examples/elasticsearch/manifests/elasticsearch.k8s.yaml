apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: es
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: es
  name: es
  namespace: elasticsearch
spec:
  clusterIP: None
  ports:
    - name: http
      port: 9200
      protocol: TCP
      targetPort: 9200
    - name: transport
      port: 9300
      protocol: TCP
      targetPort: 9300
    - name: readiness
      port: 8080
      protocol: TCP
      targetPort: 8080
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/instance: es
    app.kubernetes.io/name: es
  type: ClusterIP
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
    app.kubernetes.io/instance: es
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: es
  name: es
  namespace: elasticsearch
spec:
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: es
      app.kubernetes.io/name: es
  serviceName: es
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: es
        app.kubernetes.io/name: es
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - podAffinityTerm:
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/instance: es
                    app.kubernetes.io/name: es
                topologyKey: kubernetes.io/hostname
              weight: 100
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
          image: docker.elastic.co/elasticsearch/elasticsearch:9.2.0
          livenessProbe:
            failureThreshold: 6
            periodSeconds: 10
            tcpSocket:
              port: 9300
            timeoutSeconds: 3
          name: elasticsearch
          ports:
            - containerPort: 9200
              name: http
            - containerPort: 9300
              name: transport
            - containerPort: 8080
              name: readiness
          readinessProbe:
            failureThreshold: 3
            periodSeconds: 10
            tcpSocket:
              port: 8080
            timeoutSeconds: 3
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
          startupProbe:
            failureThreshold: 60
            periodSeconds: 10
            tcpSocket:
              port: 9300
            timeoutSeconds: 3
          volumeMounts:
            - mountPath: /usr/share/elasticsearch/config/elasticsearch.yml
              name: config
              readOnly: true
              subPath: elasticsearch.yml
            - mountPath: /usr/share/elasticsearch/data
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
      terminationGracePeriodSeconds: 180
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/instance: es
              app.kubernetes.io/name: es
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
        - labelSelector:
            matchLabels:
              app.kubernetes.io/instance: es
              app.kubernetes.io/name: es
          maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - configMap:
            name: es-config
          name: config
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
            storage: 30Gi
        volumeMode: Filesystem
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/instance: es
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: es
  name: es
  namespace: elasticsearch
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: es
      app.kubernetes.io/name: es
  unhealthyPodEvictionPolicy: IfHealthyBudget
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: es
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: es
  name: es-client
  namespace: elasticsearch
spec:
  ports:
    - name: http
      port: 9200
      protocol: TCP
      targetPort: http
  selector:
    app.kubernetes.io/instance: es
    app.kubernetes.io/name: es
  type: ClusterIP
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: es
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: es
  name: es
  namespace: elasticsearch
spec:
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: es
              app.kubernetes.io/name: es
    - from:
        - podSelector:
            matchLabels:
              es-client: "true"
      ports:
        - port: 9200
          protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: es
      app.kubernetes.io/name: es
  policyTypes:
    - Ingress
---
apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
  name: es-config
  namespace: elasticsearch
data:
  elasticsearch.yml: |
    cluster.name: es
    node.name: ${POD_NAME}
    network.host: 0.0.0.0
    network.publish_host: ${POD_NAME}.es.elasticsearch.svc.cluster.local
    http.port: 9200
    transport.port: 9300
    discovery.seed_hosts: ["es-0.es.elasticsearch.svc.cluster.local:9300","es-1.es.elasticsearch.svc.cluster.local:9300","es-2.es.elasticsearch.svc.cluster.local:9300"]
    cluster.initial_master_nodes: ["es-0","es-1","es-2"]
    readiness.port: 8080
    node.store.allow_mmap: false
    xpack.security.enabled: false
immutable: false
