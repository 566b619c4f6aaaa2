# A set with what may stand beside it: every kind that rules read or constructs render and whole.yaml lacks, with values that both servers take.
apiVersion: v1
kind: Namespace
metadata:
  name: prod
  labels: { pod-security.kubernetes.io/enforce: restricted, pod-security.kubernetes.io/enforce-version: latest, team: cache }
  annotations: { example.org/owner: team-cache }
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: { name: fast, labels: { team: storage }, annotations: { storageclass.kubernetes.io/is-default-class: 'false' } }
provisioner: csi.example.org
parameters: { type: ssd, csi.storage.k8s.io/fstype: ext4 }
reclaimPolicy: Retain
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: true
mountOptions: [noatime]
allowedTopologies:
  - matchLabelExpressions: [{ key: topology.kubernetes.io/zone, values: [a, b] }]
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: cache, namespace: prod, labels: { app: cache }, annotations: { example.org/role: cache } }
automountServiceAccountToken: false
imagePullSecrets: [{ name: registry }]
secrets: [{ name: cache-token }]
---
apiVersion: v1
kind: ConfigMap
metadata: { name: cache, namespace: prod, labels: { app: cache }, annotations: { example.org/owner: team-cache } }
immutable: false
data: { mode: fast, cache.conf: 'maxmemory 100mb' }
binaryData: { seed: aGVsbG8= }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: coredns, namespace: kube-system, labels: { app: coredns }, annotations: { example.org/owner: team-dns } }
data:
  Corefile: |
    .:53 {
        errors
        health
        ready
        kubernetes cluster.local in-addr.arpa ip6.arpa {
            pods insecure
            ttl 5
        }
        forward . /etc/resolv.conf
        cache 30 {
            disable success cluster.local
            disable denial cluster.local
        }
        loop
        reload
    }
---
apiVersion: v1
kind: Secret
metadata: { name: cache, namespace: prod, labels: { app: cache }, annotations: { example.org/owner: team-cache } }
type: Opaque
immutable: false
stringData: { password: secret }
data: { token: aGVsbG8= }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: data-cache-0, namespace: prod, labels: { app: cache }, annotations: { example.org/backup: daily } }
spec:
  accessModes: [ReadWriteOnce]
  volumeMode: Filesystem
  storageClassName: fast
  volumeName: disk-0
  resources: { requests: { storage: 10Gi }, limits: { storage: 20Gi } }
  selector: { matchLabels: { disk: ssd }, matchExpressions: [{ key: disk, operator: In, values: [ssd] }] }
  dataSource: { apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: seed }
  dataSourceRef: { apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: seed }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: backup, namespace: prod, labels: { app: cache } }
spec: { accessModes: [ReadWriteMany], storageClassName: '', resources: { requests: { storage: 1Gi } } }
---
apiVersion: v1
kind: Service
metadata: { name: cache, namespace: prod, labels: { app: cache }, annotations: { example.org/owner: team-cache } }
spec: { clusterIP: None, selector: { app: cache }, ports: [{ name: client, port: 6379, targetPort: client }] }
---
apiVersion: v1
kind: Service
metadata: { name: cache-client, namespace: prod, labels: { app: cache } }
spec:
  type: NodePort
  clusterIP: ''
  clusterIPs: []
  externalTrafficPolicy: Cluster
  sessionAffinity: ClientIP
  trafficDistribution: PreferClose
  selector: { app: cache }
  ports:
    - { name: client, port: 6379, targetPort: 6379, nodePort: 30379, protocol: TCP, appProtocol: redis }
    - { name: gossip, port: 6379, targetPort: gossip, nodePort: 30380, protocol: UDP }
---
apiVersion: v1
kind: Service
metadata: { name: cache-0, namespace: prod, labels: { app: cache }, annotations: { example.org/owner: team-cache } }
spec:
  type: LoadBalancer
  loadBalancerIP: 192.0.2.1
  ipFamilyPolicy: PreferDualStack
  publishNotReadyAddresses: true
  selector: { app: cache, statefulset.kubernetes.io/pod-name: cache-0 }
  ports: [{ name: client, port: 6379, targetPort: 6379 }]
---
apiVersion: v1
kind: Service
metadata: { name: elsewhere, namespace: prod }
spec: { type: ExternalName, externalName: cache.example.org, ports: [{ name: client, port: 6379 }] }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: cache, namespace: prod }
spec:
  serviceName: cache
  podManagementPolicy: Parallel
  selector: { matchLabels: { app: cache } }
  template:
    metadata: { labels: { app: cache } }
    spec:
      serviceAccountName: cache
      securityContext: { runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000, fsGroupChangePolicy: OnRootMismatch, seccompProfile: { type: RuntimeDefault } }
      topologySpreadConstraints:
        - { maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: { matchLabels: { app: cache } } }
      containers:
        - name: cache
          image: registry.k8s.io/pause:3.9
          ports: [{ name: client, containerPort: 6379 }, { name: gossip, containerPort: 6379, protocol: UDP }]
          env:
            - { name: MODE, valueFrom: { configMapKeyRef: { name: cache, key: mode } } }
            - { name: PASSWORD, valueFrom: { secretKeyRef: { name: cache, key: password } } }
          resources: { requests: { cpu: 100m, memory: 128Mi }, limits: { memory: 128Mi } }
          readinessProbe: { tcpSocket: { port: client } }
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
          volumeMounts: [{ name: data, mountPath: /data }]
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], volumeMode: Filesystem, storageClassName: fast, resources: { requests: { storage: 10Gi } } }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: cache, namespace: prod, labels: { app: cache } }
spec: { minAvailable: 50%, unhealthyPodEvictionPolicy: IfHealthyBudget, selector: { matchLabels: { app: cache } } }
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: { name: cache, namespace: prod, labels: { app: cache }, annotations: { example.org/owner: team-cache } }
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: StatefulSet, name: cache }
  minReplicas: 2
  maxReplicas: 5
  metrics:
    - { type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 70 } } }
    - { type: Resource, resource: { name: memory, target: { type: AverageValue, averageValue: 100Mi } } }
    - { type: ContainerResource, containerResource: { name: memory, container: cache, target: { type: AverageValue, averageValue: 100Mi } } }
    - { type: Pods, pods: { metric: { name: hits, selector: { matchLabels: { verb: get }, matchExpressions: [{ key: verb, operator: Exists }] } }, target: { type: AverageValue, averageValue: '10' } } }
    - type: Object
      object:
        describedObject: { apiVersion: v1, kind: Service, name: cache }
        metric: { name: requests, selector: { matchLabels: { verb: get } } }
        target: { type: Value, value: 2k }
    - { type: External, external: { metric: { name: queue, selector: { matchLabels: { queue: jobs } } }, target: { type: AverageValue, averageValue: '30' } } }
  behavior:
    scaleUp:
      stabilizationWindowSeconds: 0
      selectPolicy: Max
      policies: [{ type: Percent, value: 100, periodSeconds: 15 }, { type: Pods, value: 4, periodSeconds: 15 }]
    scaleDown:
      stabilizationWindowSeconds: 300
      selectPolicy: Min
      policies: [{ type: Pods, value: 1, periodSeconds: 60 }]
---
apiVersion: autoscaling/v1
kind: HorizontalPodAutoscaler
metadata: { name: web, namespace: prod, labels: { app: web }, annotations: { example.org/owner: team-web } }
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web }
  minReplicas: 2
  maxReplicas: 5
  targetCPUUtilizationPercentage: 80
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: cache, namespace: prod, labels: { app: cache } }
spec:
  podSelector: { matchExpressions: [{ key: app, operator: In, values: [cache] }] }
  ingress: [{ from: [{ ipBlock: { cidr: '2001:db8::/32', except: ['2001:db8:1::/48'] } }], ports: [{ port: client }] }]
  egress: [{ to: [{ namespaceSelector: {} }], ports: [{ port: 6000, endPort: 6010 }, { protocol: UDP }] }]
