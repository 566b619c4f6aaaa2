apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: prometheus
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: prometheus
  name: prometheus
  namespace: monitoring
spec:
  clusterIP: None
  ports:
    - appProtocol: http
      name: web
      port: 9090
      protocol: TCP
      targetPort: 9090
  selector:
    app.kubernetes.io/name: prometheus
    cdk8s-stateful.dev/set: prometheus
  type: ClusterIP
---
apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: prometheus
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: prometheus
  name: prometheus-config
  namespace: monitoring
data:
  prometheus.yml: |
    global:
      scrape_interval: 15s
      external_labels:
        prometheus_replica: $POD_NAME
        prometheus: monitoring/prometheus
    alerting:
      alert_relabel_configs:
        - action: labeldrop
          regex: prometheus_replica
    rule_files:
      - /etc/prometheus/rules.yml
    scrape_configs:
      - job_name: prometheus
        dns_sd_configs:
          - names:
              - _web._tcp.prometheus.monitoring.svc.cluster.local
    storage:
      tsdb:
        retention:
          time: 15d
          size: 16384MB
  rules.yml: |
    groups:
      - name: replicas
        rules:
          - alert: PrometheusReplicaDown
            expr: count(up{job="prometheus"} == 1) < 2
            for: 10m
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    cdk8s-stateful.dev/class: Prometheus
    cdk8s-stateful.dev/version: 3.13.7
  labels:
    app.kubernetes.io/instance: prometheus
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: prometheus
  name: prometheus
  namespace: monitoring
spec:
  podManagementPolicy: Parallel
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/name: prometheus
      cdk8s-stateful.dev/set: prometheus
  serviceName: prometheus
  template:
    metadata:
      labels:
        app.kubernetes.io/name: prometheus
        cdk8s-stateful.dev/set: prometheus
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - podAffinityTerm:
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: prometheus
                    cdk8s-stateful.dev/set: prometheus
                topologyKey: kubernetes.io/hostname
              weight: 100
      automountServiceAccountToken: false
      containers:
        - args:
            - --config.file=/etc/prometheus/prometheus.yml
            - --storage.tsdb.path=/prometheus
            - --web.route-prefix=/
            - --config.auto-reload
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
          image: quay.io/prometheus/prometheus:v3.13.7
          livenessProbe:
            failureThreshold: 24
            httpGet:
              path: /-/healthy
              port: 9090
              scheme: HTTP
            periodSeconds: 5
            timeoutSeconds: 3
          name: prometheus
          ports:
            - containerPort: 9090
              name: web
          readinessProbe:
            failureThreshold: 3
            httpGet:
              path: /-/ready
              port: 9090
              scheme: HTTP
            periodSeconds: 5
            timeoutSeconds: 3
          resources:
            requests:
              cpu: 200m
              memory: 2Gi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          startupProbe:
            failureThreshold: 180
            httpGet:
              path: /-/healthy
              port: 9090
              scheme: HTTP
            periodSeconds: 5
            timeoutSeconds: 3
          volumeMounts:
            - mountPath: /prometheus
              name: data
            - mountPath: /etc/prometheus
              name: config
              readOnly: true
      enableServiceLinks: false
      securityContext:
        fsGroup: 65534
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 65534
        runAsNonRoot: true
        runAsUser: 65534
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 600
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/name: prometheus
              cdk8s-stateful.dev/set: prometheus
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
        - labelSelector:
            matchLabels:
              app.kubernetes.io/name: prometheus
              cdk8s-stateful.dev/set: prometheus
          maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - configMap:
            name: prometheus-config
          name: config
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
            storage: 20Gi
        volumeMode: Filesystem
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/instance: prometheus
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: prometheus
  name: prometheus
  namespace: monitoring
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: prometheus
      cdk8s-stateful.dev/set: prometheus
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: prometheus
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: prometheus
  name: prometheus-client
  namespace: monitoring
spec:
  ports:
    - appProtocol: http
      name: web
      port: 9090
      protocol: TCP
      targetPort: web
  selector:
    app.kubernetes.io/name: prometheus
    cdk8s-stateful.dev/set: prometheus
  type: ClusterIP
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: prometheus
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: prometheus
  name: prometheus
  namespace: monitoring
spec:
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: prometheus
              cdk8s-stateful.dev/set: prometheus
    - from:
        - podSelector: {}
      ports:
        - port: 9090
          protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/name: prometheus
      cdk8s-stateful.dev/set: prometheus
  policyTypes:
    - Ingress
