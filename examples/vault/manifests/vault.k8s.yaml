apiVersion: v1
kind: ServiceAccount
metadata:
  name: vault
  namespace: vault
automountServiceAccountToken: false
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: vault
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: vault
  name: vault
  namespace: vault
spec:
  clusterIP: None
  ports:
    - name: https
      port: 8200
      protocol: TCP
      targetPort: 8200
    - name: cluster
      port: 8201
      protocol: TCP
      targetPort: 8201
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/instance: vault
    app.kubernetes.io/name: vault
  type: ClusterIP
---
apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: vault
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: vault
  name: vault-pod-files
  namespace: vault
data:
  vault-0_vault_config_server.hcl: |
    disable_mlock = true
    service_registration "kubernetes" {}
    listener "tcp" {
      address       = "0.0.0.0:8200"
      tls_cert_file = "/vault/tls/tls.crt"
      tls_key_file  = "/vault/tls/tls.key"
    }
    storage "raft" {
      path = "/vault/data"
      retry_join {
        leader_api_addr     = "https://vault-0.vault.vault.svc.cluster.local:8200"
        leader_ca_cert_file = "/vault/tls/ca.crt"
      }
      retry_join {
        leader_api_addr     = "https://vault-1.vault.vault.svc.cluster.local:8200"
        leader_ca_cert_file = "/vault/tls/ca.crt"
      }
      retry_join {
        leader_api_addr     = "https://vault-2.vault.vault.svc.cluster.local:8200"
        leader_ca_cert_file = "/vault/tls/ca.crt"
      }
    }
  vault-1_vault_config_server.hcl: |
    disable_mlock = true
    service_registration "kubernetes" {}
    listener "tcp" {
      address       = "0.0.0.0:8200"
      tls_cert_file = "/vault/tls/tls.crt"
      tls_key_file  = "/vault/tls/tls.key"
    }
    storage "raft" {
      path = "/vault/data"
      retry_join {
        leader_api_addr     = "https://vault-0.vault.vault.svc.cluster.local:8200"
        leader_ca_cert_file = "/vault/tls/ca.crt"
      }
      retry_join {
        leader_api_addr     = "https://vault-1.vault.vault.svc.cluster.local:8200"
        leader_ca_cert_file = "/vault/tls/ca.crt"
      }
      retry_join {
        leader_api_addr     = "https://vault-2.vault.vault.svc.cluster.local:8200"
        leader_ca_cert_file = "/vault/tls/ca.crt"
      }
    }
  vault-2_vault_config_server.hcl: |
    disable_mlock = true
    service_registration "kubernetes" {}
    listener "tcp" {
      address       = "0.0.0.0:8200"
      tls_cert_file = "/vault/tls/tls.crt"
      tls_key_file  = "/vault/tls/tls.key"
    }
    storage "raft" {
      path = "/vault/data"
      retry_join {
        leader_api_addr     = "https://vault-0.vault.vault.svc.cluster.local:8200"
        leader_ca_cert_file = "/vault/tls/ca.crt"
      }
      retry_join {
        leader_api_addr     = "https://vault-1.vault.vault.svc.cluster.local:8200"
        leader_ca_cert_file = "/vault/tls/ca.crt"
      }
      retry_join {
        leader_api_addr     = "https://vault-2.vault.vault.svc.cluster.local:8200"
        leader_ca_cert_file = "/vault/tls/ca.crt"
      }
    }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    cdk8s-stateful.dev/bootstrap: together, 3
    cdk8s-stateful.dev/ignore: "parallel-update-drops-quorum: the members bootstrap together, which needs Parallel"
    cdk8s-stateful.dev/members: quorum
  labels:
    app.kubernetes.io/instance: vault
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: vault
  name: vault
  namespace: vault
spec:
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: vault
      app.kubernetes.io/name: vault
  serviceName: vault
  template:
    metadata:
      annotations:
        cdk8s-stateful.dev/config-hash: 53921ddae58caec6711ef168763485d9
      labels:
        app.kubernetes.io/instance: vault
        app.kubernetes.io/name: vault
    spec:
      automountServiceAccountToken: true
      containers:
        - command:
            - vault
            - server
            - -config=/vault/config/server.hcl
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: VAULT_RAFT_NODE_ID
              value: $(POD_NAME)
            - name: VAULT_API_ADDR
              value: https://$(POD_NAME).vault.vault.svc.cluster.local:8200
            - name: VAULT_CLUSTER_ADDR
              value: https://$(POD_NAME).vault.vault.svc.cluster.local:8201
            - name: VAULT_K8S_POD_NAME
              value: $(POD_NAME)
            - name: VAULT_K8S_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: VAULT_ADDR
              value: https://$(POD_NAME).vault.vault.svc.cluster.local:8200
            - name: VAULT_CACERT
              value: /vault/tls/ca.crt
          image: hashicorp/vault:1.21.4
          name: vault
          ports:
            - containerPort: 8200
              name: https
            - containerPort: 8201
              name: cluster
          readinessProbe:
            failureThreshold: 3
            httpGet:
              path: /v1/sys/health?standbyok=true
              port: 8200
              scheme: HTTPS
          resources:
            requests:
              cpu: 250m
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - mountPath: /vault/data
              name: data
            - mountPath: /vault/tls
              name: tls
            - mountPath: /vault/config/server.hcl
              name: pod-files
              readOnly: true
              subPathExpr: $(POD_NAME)_vault_config_server.hcl
      enableServiceLinks: false
      securityContext:
        fsGroup: 100
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 100
        runAsNonRoot: true
        runAsUser: 100
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: vault
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/instance: vault
              app.kubernetes.io/name: vault
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/instance: vault
              app.kubernetes.io/name: vault
          maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - name: tls
          secret:
            defaultMode: 288
            secretName: vault-tls
        - configMap:
            name: vault-pod-files
          name: pod-files
  updateStrategy:
    type: OnDelete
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
            storage: 10Gi
        volumeMode: Filesystem
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/instance: vault
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: vault
  name: vault
  namespace: vault
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: vault
      app.kubernetes.io/name: vault
  unhealthyPodEvictionPolicy: IfHealthyBudget
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: vault
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: vault
  name: vault-active
  namespace: vault
spec:
  ports:
    - name: https
      port: 8200
      protocol: TCP
      targetPort: https
  selector:
    app.kubernetes.io/instance: vault
    app.kubernetes.io/name: vault
    vault-active: "true"
  type: ClusterIP
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: vault
  namespace: vault
rules:
  - apiGroups:
      - ""
    resourceNames:
      - vault-0
    resources:
      - pods
    verbs:
      - get
      - update
      - patch
  - apiGroups:
      - ""
    resourceNames:
      - vault-1
    resources:
      - pods
    verbs:
      - get
      - update
      - patch
  - apiGroups:
      - ""
    resourceNames:
      - vault-2
    resources:
      - pods
    verbs:
      - get
      - update
      - patch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: rolebindingc84208e2943783c1d7c2d8e434798715b1-c882986f
  namespace: vault
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: vault
subjects:
  - apiGroup: ""
    kind: ServiceAccount
    name: vault
    namespace: vault
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: vault
  namespace: vault
spec:
  dnsNames:
    - vault
    - vault.vault
    - vault.vault.svc
    - vault.vault.svc.cluster.local
    - vault-0
    - vault-0.vault
    - vault-0.vault.vault
    - vault-0.vault.vault.svc
    - vault-0.vault.vault.svc.cluster.local
    - vault-1
    - vault-1.vault
    - vault-1.vault.vault
    - vault-1.vault.vault.svc
    - vault-1.vault.vault.svc.cluster.local
    - vault-2
    - vault-2.vault
    - vault-2.vault.vault
    - vault-2.vault.vault.svc
    - vault-2.vault.vault.svc.cluster.local
    - vault-active
    - vault-active.vault
    - vault-active.vault.svc
    - vault-active.vault.svc.cluster.local
  issuerRef:
    name: internal
  secretName: vault-tls
