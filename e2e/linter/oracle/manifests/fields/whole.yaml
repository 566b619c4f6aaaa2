# Every field that the constructs can render and the rules read, with a value that both servers take.
apiVersion: v1
kind: Service
metadata:
  name: db
  labels: { app.kubernetes.io/name: db }
  annotations: { example.org/owner: team-db }
spec:
  type: ClusterIP
  clusterIP: None
  publishNotReadyAddresses: true
  sessionAffinity: None
  internalTrafficPolicy: Cluster
  ipFamilyPolicy: SingleStack
  ipFamilies: [IPv4]
  selector: { app.kubernetes.io/name: db, app.kubernetes.io/instance: db }
  ports:
    - { name: client, port: 5432, targetPort: 5432, protocol: TCP, appProtocol: postgresql }
    - { name: metrics, port: 9187, targetPort: metrics, protocol: TCP }
---
apiVersion: v1
kind: Service
metadata:
  name: db-client
  labels: { app.kubernetes.io/name: db }
  annotations: { example.org/owner: team-db }
  finalizers: [example.org/hold]
  ownerReferences: [{ apiVersion: example.org/v1, kind: Database, name: db, uid: 5f0c6a1e-0000-4000-8000-000000000000, controller: true, blockOwnerDeletion: false }]
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local
  internalTrafficPolicy: Cluster
  allocateLoadBalancerNodePorts: true
  loadBalancerClass: example.org/lb
  loadBalancerSourceRanges: [10.0.0.0/8]
  healthCheckNodePort: 30500
  externalIPs: [192.0.2.10]
  sessionAffinity: ClientIP
  sessionAffinityConfig: { clientIP: { timeoutSeconds: 600 } }
  selector: { app.kubernetes.io/name: db, app.kubernetes.io/instance: db }
  ports: [{ name: client, port: 5432, targetPort: client, nodePort: 30432 }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
  labels: { app.kubernetes.io/name: db }
  annotations:
    example.org/owner: team-db
    cdk8s-stateful.dev/members: independent
    cdk8s-stateful.dev/ignore: 'sidecar-min-version: every field is in here, and 1.28 reads it before it drops it'
  finalizers: [example.org/hold]
spec:
  replicas: 3
  serviceName: db
  podManagementPolicy: OrderedReady
  minReadySeconds: 5
  revisionHistoryLimit: 10
  ordinals: { start: 2 }
  persistentVolumeClaimRetentionPolicy: { whenDeleted: Retain, whenScaled: Retain }
  updateStrategy: { type: RollingUpdate, rollingUpdate: { partition: 0, maxUnavailable: 1 } }
  selector:
    matchLabels: { app.kubernetes.io/name: db, app.kubernetes.io/instance: db }
    matchExpressions: [{ key: app.kubernetes.io/name, operator: In, values: [db] }]
  template:
    metadata:
      labels: { app.kubernetes.io/name: db, app.kubernetes.io/instance: db }
      annotations: { example.org/owner: team-db }
    spec:
      restartPolicy: Always
      terminationGracePeriodSeconds: 60
      dnsPolicy: ClusterFirst
      dnsConfig: { nameservers: [192.0.2.53], searches: [example.org], options: [{ name: ndots, value: '2' }] }
      hostAliases: [{ ip: 192.0.2.1, hostnames: [old-db.example.org] }]
      hostNetwork: false
      hostPID: false
      hostIPC: false
      shareProcessNamespace: false
      setHostnameAsFQDN: false
      enableServiceLinks: false
      automountServiceAccountToken: false
      serviceAccountName: db
      serviceAccount: db
      schedulerName: default-scheduler
      runtimeClassName: runc
      nodeSelector: { kubernetes.io/os: linux }
      imagePullSecrets: [{ name: registry }]
      tolerations: [{ key: dedicated, operator: Equal, value: db, effect: NoExecute, tolerationSeconds: 60 }]
      readinessGates: [{ conditionType: example.org/ready }]
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          minDomains: 3
          nodeAffinityPolicy: Honor
          nodeTaintsPolicy: Ignore
          matchLabelKeys: [controller-revision-hash]
          labelSelector:
            matchLabels: { app.kubernetes.io/name: db, app.kubernetes.io/instance: db }
            matchExpressions: [{ key: app.kubernetes.io/name, operator: In, values: [db] }]
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms: [{ matchExpressions: [{ key: kubernetes.io/os, operator: In, values: [linux] }] }]
          preferredDuringSchedulingIgnoredDuringExecution:
            - { weight: 10, preference: { matchExpressions: [{ key: disk, operator: Exists }] } }
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              namespaces: [other]
              labelSelector: { matchLabels: { app.kubernetes.io/name: other } }
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: topology.kubernetes.io/zone
                namespaces: [other]
                labelSelector:
                  matchLabels: { app.kubernetes.io/name: db, app.kubernetes.io/instance: db }
                  matchExpressions: [{ key: app.kubernetes.io/name, operator: In, values: [db] }]
        podAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 1
              podAffinityTerm: { topologyKey: topology.kubernetes.io/zone, labelSelector: { matchLabels: { app: cache } } }
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        supplementalGroups: [2000]
        seccompProfile: { type: RuntimeDefault }
        sysctls: [{ name: net.ipv4.tcp_keepalive_time, value: '600' }]
      initContainers:
        - name: prepare
          image: registry.k8s.io/pause:3.9
          command: [/prepare]
          args: ['--now']
          env: [{ name: POD_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }]
          resources: { requests: { cpu: 100m }, limits: { memory: 64Mi } }
          volumeMounts: [{ name: data, mountPath: /var/lib/db }]
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
        - name: logs
          image: registry.k8s.io/pause:3.9
          restartPolicy: Always
          env: [{ name: PASSWORD, valueFrom: { secretKeyRef: { name: db, key: password } } }]
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
      containers:
        - name: db
          image: registry.k8s.io/pause:3.9
          imagePullPolicy: IfNotPresent
          command: [/db]
          args: ['--port', '5432']
          workingDir: /srv
          tty: false
          stdin: false
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          ports:
            - { name: client, containerPort: 5432, protocol: TCP }
            - { name: metrics, containerPort: 9187, hostPort: 19187 }
          env:
            - { name: POD_NAME, valueFrom: { fieldRef: { apiVersion: v1, fieldPath: metadata.name } } }
            - { name: MEMORY, valueFrom: { resourceFieldRef: { containerName: db, resource: limits.memory, divisor: 1Mi } } }
            - { name: MODE, valueFrom: { configMapKeyRef: { name: db, key: mode, optional: true } } }
            - { name: PASSWORD, valueFrom: { secretKeyRef: { name: db, key: password, optional: false } } }
            - { name: LEVEL, value: info }
          envFrom:
            - { prefix: DB_, configMapRef: { name: db, optional: false } }
            - { secretRef: { name: db, optional: true } }
          resources: { requests: { cpu: 100m, memory: 128Mi }, limits: { cpu: '1', memory: 256Mi } }
          startupProbe:
            exec: { command: ['true'] }
            failureThreshold: 30
            periodSeconds: 2
          readinessProbe:
            httpGet: { path: /ready, port: metrics, scheme: HTTP, host: localhost, httpHeaders: [{ name: X-Probe, value: ready }] }
            initialDelaySeconds: 1
            periodSeconds: 5
            timeoutSeconds: 2
            successThreshold: 1
            failureThreshold: 3
          livenessProbe:
            tcpSocket: { port: 5432, host: localhost }
            terminationGracePeriodSeconds: 30
            successThreshold: 1
          lifecycle:
            preStop: { exec: { command: [/stop] } }
            postStart: { httpGet: { path: /started, port: 9187 } }
          securityContext:
            allowPrivilegeEscalation: false
            privileged: false
            readOnlyRootFilesystem: true
            runAsNonRoot: true
            runAsUser: 1000
            runAsGroup: 1000
            capabilities: { add: [NET_BIND_SERVICE], drop: [ALL] }
            seccompProfile: { type: RuntimeDefault }
          volumeMounts:
            - { name: data, mountPath: /var/lib/db, readOnly: false }
            - { name: config, mountPath: /etc/db, subPath: conf, readOnly: true }
            - { name: config, mountPath: /etc/logs, subPathExpr: $(POD_NAME), readOnly: true }
            - { name: tmp, mountPath: /tmp, mountPropagation: None }
            - { name: secret, mountPath: /etc/secret }
            - { name: info, mountPath: /etc/info }
            - { name: host, mountPath: /host }
            - { name: share, mountPath: /share }
            - { name: all, mountPath: /all }
            - { name: scratch, mountPath: /scratch }
          volumeDevices: [{ name: raw, devicePath: /dev/raw0 }]
        - name: exporter
          image: registry.k8s.io/pause:3.9
          readinessProbe: { grpc: { port: 9000, service: health } }
          livenessProbe: { exec: { command: ['true'] }, periodSeconds: 20 }
          startupProbe: { httpGet: { path: /, port: 9000, scheme: HTTP } }
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
        - name: proxy
          image: registry.k8s.io/pause:3.9
          readinessProbe: { exec: { command: ['true'] } }
          livenessProbe: { httpGet: { path: /, port: 9100, scheme: HTTP } }
          startupProbe: { tcpSocket: { port: 9100 } }
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
        - name: backup
          image: registry.k8s.io/pause:3.9
          readinessProbe: { tcpSocket: { port: 9200 } }
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
      volumes:
        - { name: config, configMap: { name: db, defaultMode: 420, optional: true, items: [{ key: mode, path: conf/mode, mode: 256 }] } }
        - { name: secret, secret: { secretName: db, defaultMode: 256, optional: true, items: [{ key: password, path: password }] } }
        - { name: tmp, emptyDir: { medium: Memory, sizeLimit: 64Mi } }
        - { name: info, downwardAPI: { items: [{ path: name, fieldRef: { fieldPath: metadata.name } }] } }
        - { name: host, hostPath: { path: /var/log, type: Directory } }
        - { name: share, nfs: { server: nfs.example.org, path: /exports, readOnly: true } }
        - name: all
          projected:
            defaultMode: 420
            sources:
              - { serviceAccountToken: { path: token, expirationSeconds: 3600, audience: db } }
              - { configMap: { name: db, optional: true } }
              - { secret: { name: db, optional: true } }
              - { downwardAPI: { items: [{ path: labels, fieldRef: { fieldPath: metadata.labels } }] } }
        - name: scratch
          ephemeral:
            volumeClaimTemplate: { spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } }
        - { name: aws, awsElasticBlockStore: { volumeID: vol-0, fsType: ext4, partition: 1, readOnly: true } }
        - { name: azure, azureDisk: { diskName: a, diskURI: 'https://a.blob.core.windows.net/b/c.vhd', cachingMode: ReadOnly, fsType: ext4, kind: Dedicated, readOnly: true } }
        - { name: files, azureFile: { secretName: azure, shareName: files, readOnly: true } }
        - { name: ceph, cephfs: { monitors: ['192.0.2.1:6789'], path: /, user: admin, secretFile: /etc/ceph/user.secret, secretRef: { name: ceph }, readOnly: true } }
        - { name: cinder, cinder: { volumeID: b0, fsType: ext4, secretRef: { name: cinder }, readOnly: true } }
        - { name: fibre, fc: { targetWWNs: [50060e801049cfd1], lun: 0, fsType: ext4, readOnly: true } }
        - { name: flex, flexVolume: { driver: example.org/lvm, fsType: ext4, options: { example.org/size: 1Gi }, secretRef: { name: flex }, readOnly: true } }
        - { name: flocker, flocker: { datasetName: db } }
        - { name: gce, gcePersistentDisk: { pdName: db, fsType: ext4, partition: 1, readOnly: true } }
        - { name: git, gitRepo: { repository: 'https://example.org/db.git', revision: main, directory: db } }
        - { name: gluster, glusterfs: { endpoints: gluster, path: db, readOnly: true } }
        - name: iscsi
          iscsi:
            targetPortal: '192.0.2.1'
            portals: ['192.0.2.2']
            iqn: iqn.2001-04.org.example:db
            lun: 1
            iscsiInterface: default
            fsType: ext4
            readOnly: true
            chapAuthDiscovery: true
            chapAuthSession: true
            secretRef: { name: chap }
            initiatorName: iqn.2001-04.org.example:node
        - { name: photon, photonPersistentDisk: { pdID: db, fsType: ext4 } }
        - { name: portworx, portworxVolume: { volumeID: db, fsType: ext4, readOnly: true } }
        - { name: quobyte, quobyte: { registry: 'a.example.org:7861,b.example.org:7861', volume: db, tenant: db, user: db, group: db, readOnly: true } }
        - { name: rbd, rbd: { monitors: ['192.0.2.1:6789'], image: db, pool: rbd, user: admin, keyring: /etc/ceph/keyring, secretRef: { name: ceph }, fsType: ext4, readOnly: true } }
        - name: scaleio
          scaleIO: { gateway: 'https://example.org/api', system: a, volumeName: db, secretRef: { name: sio }, sslEnabled: true, protectionDomain: a, storagePool: a, storageMode: ThinProvisioned, fsType: xfs, readOnly: true }
        - { name: storageos, storageos: { volumeName: db, volumeNamespace: prod, fsType: ext4, secretRef: { name: storageos }, readOnly: true } }
        - { name: vsphere, vsphereVolume: { volumePath: '[a] db.vmdk', fsType: ext4, storagePolicyName: a, storagePolicyID: b } }
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: data, labels: { app.kubernetes.io/name: db }, annotations: { example.org/backup: daily } }
      spec:
        accessModes: [ReadWriteOnce]
        volumeMode: Filesystem
        storageClassName: fast
        resources: { requests: { storage: 10Gi }, limits: { storage: 20Gi } }
        selector: { matchLabels: { disk: ssd } }
        dataSource: { apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: seed }
    - metadata: { name: raw }
      spec: { accessModes: [ReadWriteOncePod], volumeMode: Block, resources: { requests: { storage: 1Gi } }, volumeName: disk-1 }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: db, labels: { app.kubernetes.io/name: db }, annotations: { example.org/owner: team-db }, finalizers: [example.org/hold] }
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: { app.kubernetes.io/name: db, app.kubernetes.io/instance: db }
    # If this only repeated matchLabels, removing it would change the stored spec but not its meaning, which `diff` compares.
    matchExpressions: [{ key: app.kubernetes.io/name, operator: In, values: [db, cache] }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: db, labels: { app.kubernetes.io/name: db }, annotations: { example.org/owner: team-db }, finalizers: [example.org/hold] }
spec:
  podSelector: { matchLabels: { app.kubernetes.io/name: db, app.kubernetes.io/instance: db } }
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector: { matchLabels: { app.kubernetes.io/name: db } }
          namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: prod } }
        - ipBlock: { cidr: 10.0.0.0/8, except: [10.1.0.0/16] }
      ports: [{ port: 5432, protocol: TCP }, { port: 6000, endPort: 6010, protocol: TCP }]
  egress:
    - to: [{ podSelector: { matchLabels: { app.kubernetes.io/name: db } } }]
      ports: [{ port: 53, protocol: UDP }]
    - to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: openshift-dns } } }]
      ports: [{ port: 5353, protocol: UDP }]
