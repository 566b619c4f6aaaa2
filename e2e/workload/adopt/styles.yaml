# Sets and their neighbours in styles that the corpus lacks. Each is applied, dumped, adopted and applied again.
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: containers }
spec:
  replicas: 1
  serviceName: shared
  selector: { matchLabels: { app: containers } }
  template:
    metadata: { labels: { app: containers, empty: '' } }
    spec:
      imagePullSecrets: [{ name: first }, { name: second }]
      securityContext: { fsGroup: 1001, supplementalGroups: [], sysctls: [] }
      initContainers:
        - name: proxy
          image: example/proxy
          restartPolicy: Always
          readinessProbe: { grpc: { port: 9000 } }
          lifecycle: { preStop: { sleep: { seconds: 5 } } }
      containers:
        - name: server
          image: example/server:1
          tty: true
          args: ["a `b` ${c} */ \r\n  \nd \n", containers-0.shared.styles.svc.cluster.local.]
          ports: [{ name: web, containerPort: 80 }, { name: again, containerPort: 80 }]
          envFrom: [{ prefix: X_, secretRef: { name: settings, optional: true } }]
          env:
            - { name: EMPTY }
            - { name: MEMORY, valueFrom: { resourceFieldRef: { resource: limits.memory, containerName: server, divisor: 1Mi } } }
            - { name: CPUS, valueFrom: { resourceFieldRef: { resource: limits.cpu } } }
          resources:
            requests: { cpu: 0.5, memory: 1.5Gi, ephemeral-storage: 50Mi }
            limits: { cpu: 2000m, memory: 2e9, example.com/gpu: 1 }
          readinessProbe: { httpGet: { port: web, httpHeaders: [{ name: Host, value: example.com }] } }
          livenessProbe: { tcpSocket: { port: 80 }, terminationGracePeriodSeconds: 5 }
          lifecycle: {}
          securityContext: { seLinuxOptions: {}, capabilities: { drop: [all] } }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: volumes }
spec:
  replicas: 2
  serviceName: shared
  ordinals: { start: 5 }
  updateStrategy: { rollingUpdate: { partition: 1 } }
  selector: { matchExpressions: [{ key: app, operator: In, values: [volumes] }] }
  template:
    metadata: { labels: { app: volumes } }
    spec:
      tolerations: [{ key: a, value: b }, { operator: Exists, effect: NoExecute, tolerationSeconds: 0 }]
      affinity:
        podAffinity: null
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: rack, namespaceSelector: {}, labelSelector: {} }]
      topologySpreadConstraints:
        - { maxSkew: 1, topologyKey: rack, whenUnsatisfiable: DoNotSchedule, nodeTaintsPolicy: Honor, labelSelector: { matchLabels: { app: volumes } } }
      volumes:
        - { name: data, persistentVolumeClaim: { claimName: old } }
        - { name: token, projected: { sources: [{ serviceAccountToken: { path: token } }] } }
        - { name: labels, downwardAPI: { items: [{ path: labels, fieldRef: { fieldPath: metadata.labels } }] } }
        - { name: scratch, ephemeral: { volumeClaimTemplate: { spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } } } }
        - { name: memory, emptyDir: { medium: Memory, sizeLimit: 1G } }
        - { name: files, configMap: { name: files, defaultMode: 0755, items: [{ key: b, path: b }, { key: a, path: a }] } }
      containers:
        - name: server
          image: example/server:1
          volumeMounts: [{ name: memory, mountPath: /dev/shm }, { name: token, mountPath: /token }, { name: data, mountPath: /data }]
          volumeDevices: [{ name: raw, devicePath: /dev/raw }]
  volumeClaimTemplates:
    - metadata: { name: data, annotations: { backup: daily } }
      spec: { accessModes: [ReadWriteOncePod], storageClassName: '', resources: { requests: { storage: 1.5Gi } } }
    - metadata: { name: raw }
      spec: { accessModes: [ReadWriteOnce], volumeMode: Block, resources: { requests: { storage: 1073741824 } } }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: scaled }
spec:
  serviceName: shared
  selector: { matchLabels: { app: scaled } }
  template:
    metadata: { labels: { app: scaled } }
    spec: { containers: [{ name: server, image: 'example/server:1' }] }
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: { name: scaled }
spec:
  minReplicas: 2
  maxReplicas: 5
  scaleTargetRef: { apiVersion: apps/v1, kind: StatefulSet, name: scaled }
  metrics: [{ type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 70 } } }]
---
apiVersion: v1
kind: Service
metadata: { name: shared }
spec: { clusterIP: None, selector: { app: containers } }
---
apiVersion: v1
kind: Service
metadata: { name: outside }
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local
  loadBalancerSourceRanges: [192.0.2.0/24]
  sessionAffinity: ClientIP
  selector: { app: containers }
  ports: [{ port: 80, nodePort: 30080 }]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: volumes }
spec: { maxUnavailable: 50%, selector: { matchLabels: { app: volumes } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: console }
spec:
  replicas: 1
  selector: { matchLabels: { app: console } }
  template:
    metadata: { labels: { app: console } }
    spec: { containers: [{ name: console, image: 'example/console:1' }] }
---
apiVersion: apps/v1
kind: DaemonSet
metadata: { name: agent }
spec:
  selector: { matchLabels: { app: agent } }
  template:
    metadata: { labels: { app: agent } }
    spec: { containers: [{ name: agent, image: 'example/agent:1' }] }
---
apiVersion: batch/v1
kind: Job
metadata: { name: setup }
spec:
  template:
    spec: { restartPolicy: Never, containers: [{ name: setup, image: 'example/setup:1' }] }
---
apiVersion: batch/v1
kind: CronJob
metadata: { name: backup }
spec:
  schedule: '@yearly'
  jobTemplate:
    spec:
      template:
        spec: { restartPolicy: OnFailure, containers: [{ name: backup, image: 'example/backup:1' }] }
