name: ArthurVardevanyan/HomeLab
commit: 2e657b84569c6491056fc3c74cef6963a55eec24
sample: first
owner: individual
apps:
  - { name: bitwarden, kustomize: kubernetes/bitwarden/overlays/okd }
  - { name: gitea, kustomize: kubernetes/gitea/overlays/okd }
  - { name: heimdall, kustomize: kubernetes/heimdall/overlays/okd }
  - { name: homeassistant, kustomize: kubernetes/homeassistant/overlays/okd }
  - { name: loki, kustomize: kubernetes/loki/overlays/okd }
  - { name: pihole, kustomize: kubernetes/pihole/overlays/okd }
  - { name: prometheus, kustomize: kubernetes/prometheus/overlays/okd }
  - { name: technitium-dns, kustomize: kubernetes/technitium-dns/overlays/okd }
  - { name: unifi-network-application, kustomize: kubernetes/unifi-network-application/overlays/okd }
  - { name: vault, kustomize: kubernetes/vault/overlays/okd }
labels:
  - app: bitwarden
    rule: headless-port-remap
    object: Service/bitwarden
    was: warning
    label: unwanted
    cause: behind-route
    harmfulFix: true
    why: Clients come through an HTTPRoute that names port 80, which the fix would break.
  - app: bitwarden
    rule: template-hostname-ignored
    object: StatefulSet/bitwarden
    was: warning
    label: unwanted
    cause: leftover-hostname
    why: The field has no effect, and nothing depends on it.
  - app: bitwarden
    rule: run-as-user-known
    object: StatefulSet/bitwarden
    was: warning
    label: wrong
    cause: openshift
    harmfulFix: true
    why: OpenShift assigns the user, so the pod starts, and its restricted policy refuses a fixed one.
  - app: gitea
    rule: data-path-ephemeral
    object: StatefulSet/gitea-meilisearch
    was: warning
    label: unwanted
    cause: search-index
    why: The emptyDir holds only the search index of issues that Gitea keeps in its database.
  - app: gitea
    rule: run-as-user-known
    object: StatefulSet/gitea-meilisearch
    was: warning
    label: wrong
    cause: openshift
    harmfulFix: true
    why: OpenShift assigns the user, so the pod starts, and its restricted policy refuses a fixed one.
  - app: gitea
    rule: autoscaler-target-exists
    object: VerticalPodAutoscaler/gitea-dragonfly
    was: warning
    label: wrong
    cause: operator-targets
    harmfulFix: true
    why: An operator creates the target from a resource in this app, and the fix points the autoscaler at another workload.
  - app: heimdall
    rule: revision-history-zero
    object: StatefulSet/heimdall
    was: warning
    label: unwanted
    cause: no-history
    why: It is set on purpose in an Argo CD repository that rolls back with Git.
  - app: heimdall
    rule: governing-service-exists
    object: StatefulSet/heimdall
    was: error
    label: unwanted
    cause: heimdall-service-name
    harmfulFix: true
    why: Nothing uses the DNS name of the one pod, and renaming the Service breaks what refers to it.
  - app: heimdall
    rule: template-hostname-ignored
    object: StatefulSet/heimdall
    was: warning
    label: unwanted
    cause: leftover-hostname
    why: The field has no effect, and nothing depends on it.
  - app: homeassistant
    rule: revision-history-zero
    object: StatefulSet/homeassistant
    was: warning
    label: unwanted
    cause: no-history
    why: It is set on purpose in an Argo CD repository that rolls back with Git.
  - app: homeassistant
    rule: template-hostname-ignored
    object: StatefulSet/homeassistant
    was: warning
    label: unwanted
    cause: leftover-hostname
    why: The field has no effect, and nothing depends on it.
  - app: homeassistant
    rule: autoscaler-target-exists
    object: VerticalPodAutoscaler/vmselect-homeassistant
    was: warning
    label: wrong
    cause: operator-targets
    harmfulFix: true
    why: An operator creates the target from a resource in this app, and the fix points the autoscaler at another workload.
  - app: homeassistant
    rule: autoscaler-target-exists
    object: VerticalPodAutoscaler/vmstorage-homeassistant
    was: warning
    label: wrong
    cause: operator-targets
    harmfulFix: true
    why: An operator creates the target from a resource in this app, and the fix points the autoscaler at another workload.
  - app: homeassistant
    rule: network-policy-selects-pods
    object: NetworkPolicy/allow-grafana-victoria-metrics
    was: warning
    label: wrong
    cause: operator-pods
    harmfulFix: true
    why: The policy selects pods that an operator creates from a resource in this app, and the fix would take it off them.
  - app: homeassistant
    rule: network-policy-selects-pods
    object: NetworkPolicy/allow-victoria-metrics-insert-ingress
    was: warning
    label: wrong
    cause: operator-pods
    harmfulFix: true
    why: The policy selects pods that an operator creates from a resource in this app, and the fix would take it off them.
  - app: homeassistant
    rule: network-policy-selects-pods
    object: NetworkPolicy/cnpg-homeassistant-api-server
    was: warning
    label: wrong
    cause: operator-pods
    harmfulFix: true
    why: The policy selects pods that an operator creates from a resource in this app, and the fix would take it off them.
  - app: homeassistant
    rule: network-policy-selects-pods
    object: NetworkPolicy/cnpg-homeassistant-app
    was: warning
    label: wrong
    cause: operator-pods
    harmfulFix: true
    why: The policy selects pods that an operator creates from a resource in this app, and the fix would take it off them.
  - app: homeassistant
    rule: network-policy-selects-pods
    object: NetworkPolicy/cnpg-homeassistant-cluster
    was: warning
    label: wrong
    cause: operator-pods
    harmfulFix: true
    why: The policy selects pods that an operator creates from a resource in this app, and the fix would take it off them.
  - app: homeassistant
    rule: network-policy-selects-pods
    object: NetworkPolicy/cnpg-homeassistant-cnpg-operator
    was: warning
    label: wrong
    cause: operator-pods
    harmfulFix: true
    why: The policy selects pods that an operator creates from a resource in this app, and the fix would take it off them.
  - app: homeassistant
    rule: network-policy-selects-pods
    object: NetworkPolicy/cnpg-homeassistant-dns
    was: warning
    label: wrong
    cause: operator-pods
    harmfulFix: true
    why: The policy selects pods that an operator creates from a resource in this app, and the fix would take it off them.
  - app: homeassistant
    rule: network-policy-selects-pods
    object: NetworkPolicy/cnpg-homeassistant-monitoring
    was: warning
    label: wrong
    cause: operator-pods
    harmfulFix: true
    why: The policy selects pods that an operator creates from a resource in this app, and the fix would take it off them.
  - app: homeassistant
    rule: network-policy-selects-pods
    object: NetworkPolicy/cnpg-homeassistant-pgadmin
    was: warning
    label: wrong
    cause: operator-pods
    harmfulFix: true
    why: The policy selects pods that an operator creates from a resource in this app, and the fix would take it off them.
  - app: homeassistant
    rule: network-policy-selects-pods
    object: NetworkPolicy/cnpg-homeassistant-pgdump-ingress
    was: warning
    label: wrong
    cause: operator-pods
    harmfulFix: true
    why: The policy selects pods that an operator creates from a resource in this app, and the fix would take it off them.
  - app: homeassistant
    rule: network-policy-selects-pods
    object: NetworkPolicy/cnpg-homeassistant-webhook
    was: warning
    label: wrong
    cause: operator-pods
    harmfulFix: true
    why: The policy selects pods that an operator creates from a resource in this app, and the fix would take it off them.
  - app: loki
    rule: fs-group-set
    object: StatefulSet/loki
    was: warning
    label: wrong
    cause: openshift
    harmfulFix: true
    why: OpenShift assigns fsGroup, and its restricted policy refuses a fixed one.
  - app: pihole
    rule: governing-service-exists
    object: StatefulSet/pihole
    was: error
    label: unwanted
    cause: pihole-service-name
    harmfulFix: true
    why: Nothing uses the DNS name of the pod, and renaming the Service breaks what refers to it.
  - app: pihole
    rule: template-hostname-ignored
    object: StatefulSet/pihole
    was: warning
    label: unwanted
    cause: leftover-hostname
    why: The field has no effect, and nothing depends on it.
  - app: pihole
    rule: field-values
    object: NetworkPolicy/allow-internet-egress
    was: warning
    label: useful
    cause: cidr-with-host-bits
    why: The range has host bits set and repeats the one before it, so the owner would remove it before an upgrade rejects it.
  - app: prometheus
    rule: headless-port-remap
    object: Service/prometheus-nas
    was: warning
    label: unwanted
    cause: thanos-sidecar-port
    why: The only client, the Thanos querier, is given the real port 10903.
  - app: prometheus
    rule: service-selector-matches-template
    object: Service/prometheus-service
    was: error
    label: unwanted
    cause: copied-for-nas
    harmfulFix: true
    why: The copy kept the serviceName of its original but is reached through its own Service, and the fix would redirect the clients of the original.
  - app: prometheus
    rule: headless-port-remap
    object: Service/thanos-prometheus-nas-headless
    was: warning
    label: unwanted
    cause: thanos-sidecar-port
    why: The only client, the Thanos querier, is given the real port 10903.
  - app: prometheus
    rule: service-selector-matches-template
    object: Service/thanos-store-gateway
    was: error
    label: unwanted
    cause: copied-for-nas
    harmfulFix: true
    why: The copy kept the serviceName of its original but is reached through its own Service, and the fix would redirect the clients of the original.
  - app: prometheus
    rule: revision-history-zero
    object: StatefulSet/prometheus
    was: warning
    label: unwanted
    cause: no-history
    why: It is set on purpose in an Argo CD repository that rolls back with Git.
  - app: prometheus
    rule: run-as-user-known
    object: StatefulSet/prometheus
    was: warning
    label: wrong
    cause: openshift
    harmfulFix: true
    why: OpenShift assigns the user, so the pod starts, and its restricted policy refuses a fixed one.
  - app: prometheus
    rule: fs-group-set
    object: StatefulSet/prometheus
    was: warning
    label: wrong
    cause: openshift
    harmfulFix: true
    why: OpenShift assigns fsGroup, and its restricted policy refuses a fixed one.
  - app: prometheus
    rule: revision-history-zero
    object: StatefulSet/prometheus-ceph
    was: warning
    label: unwanted
    cause: no-history
    why: It is set on purpose in an Argo CD repository that rolls back with Git.
  - app: prometheus
    rule: run-as-user-known
    object: StatefulSet/prometheus-ceph
    was: warning
    label: wrong
    cause: openshift
    harmfulFix: true
    why: OpenShift assigns the user, so the pod starts, and its restricted policy refuses a fixed one.
  - app: prometheus
    rule: fs-group-set
    object: StatefulSet/prometheus-ceph
    was: warning
    label: wrong
    cause: openshift
    harmfulFix: true
    why: OpenShift assigns fsGroup, and its restricted policy refuses a fixed one.
  - app: prometheus
    rule: revision-history-zero
    object: StatefulSet/prometheus-nas
    was: warning
    label: unwanted
    cause: no-history
    why: It is set on purpose in an Argo CD repository that rolls back with Git.
  - app: prometheus
    rule: run-as-user-known
    object: StatefulSet/prometheus-nas
    was: warning
    label: wrong
    cause: openshift
    harmfulFix: true
    why: OpenShift assigns the user, so the pod starts, and its restricted policy refuses a fixed one.
  - app: prometheus
    rule: fs-group-set
    object: StatefulSet/prometheus-nas
    was: warning
    label: wrong
    cause: openshift
    harmfulFix: true
    why: OpenShift assigns fsGroup, and its restricted policy refuses a fixed one.
  - app: prometheus
    rule: revision-history-zero
    object: StatefulSet/thanos-compactor-ceph
    was: warning
    label: unwanted
    cause: no-history
    why: It is set on purpose in an Argo CD repository that rolls back with Git.
  - app: prometheus
    rule: fs-group-set
    object: StatefulSet/thanos-compactor-ceph
    was: warning
    label: wrong
    cause: openshift
    harmfulFix: true
    why: OpenShift assigns fsGroup, and its restricted policy refuses a fixed one.
  - app: prometheus
    rule: revision-history-zero
    object: StatefulSet/thanos-compactor-nas
    was: warning
    label: unwanted
    cause: no-history
    why: It is set on purpose in an Argo CD repository that rolls back with Git.
  - app: prometheus
    rule: fs-group-set
    object: StatefulSet/thanos-compactor-nas
    was: warning
    label: wrong
    cause: openshift
    harmfulFix: true
    why: OpenShift assigns fsGroup, and its restricted policy refuses a fixed one.
  - app: prometheus
    rule: workload-selector-overlap
    object: StatefulSet/thanos-nas-store-gateway
    was: error
    label: unwanted
    cause: copied-for-nas
    why: The Services select by other labels, and the two pods share their budget on purpose.
  - app: prometheus
    rule: fs-group-set
    object: StatefulSet/thanos-nas-store-gateway
    was: warning
    label: wrong
    cause: openshift
    harmfulFix: true
    why: OpenShift assigns fsGroup, and its restricted policy refuses a fixed one.
  - app: prometheus
    rule: workload-selector-overlap
    object: StatefulSet/thanos-store-gateway
    was: error
    label: unwanted
    cause: copied-for-nas
    why: The Services select by other labels, and the two pods share their budget on purpose.
  - app: prometheus
    rule: fs-group-set
    object: StatefulSet/thanos-store-gateway
    was: warning
    label: wrong
    cause: openshift
    harmfulFix: true
    why: OpenShift assigns fsGroup, and its restricted policy refuses a fixed one.
  - app: prometheus
    rule: pdb-not-for-rollouts
    object: PodDisruptionBudget/prometheus-server
    was: warning
    label: unwanted
    cause: shared-by-twins
    harmfulFix: true
    why: Two single pods share the budget on purpose, and a copy of it for each would block every drain.
  - app: prometheus
    rule: pdb-not-for-rollouts
    object: PodDisruptionBudget/thanos-store-gateway
    was: warning
    label: unwanted
    cause: shared-by-twins
    harmfulFix: true
    why: Two single pods share the budget on purpose, and a copy of it for each would block every drain.
  - app: technitium-dns
    rule: revision-history-zero
    object: StatefulSet/technitium-dns
    was: warning
    label: unwanted
    cause: no-history
    why: It is set on purpose in an Argo CD repository that rolls back with Git.
  - app: technitium-dns
    rule: template-hostname-ignored
    object: StatefulSet/technitium-dns
    was: warning
    label: unwanted
    cause: leftover-hostname
    why: The field has no effect, and nothing depends on it.
  - app: vault
    rule: governing-service-headless
    object: Service/vault
    was: error
    label: wrong
    cause: retired-vault
    harmfulFix: true
    why: This is the client Service of the live Vault, and only a StatefulSet with 0 replicas names it.
  - app: vault
    rule: headless-target-port-exists
    object: Service/vault
    count: 2
    was: warning
    label: wrong
    cause: retired-vault
    why: The port has backends in the live Vault, and the StatefulSet in the message has 0 replicas.
  - app: vault
    rule: service-selector-matches-template
    object: Service/vault
    was: error
    label: unwanted
    cause: retired-vault
    harmfulFix: true
    why: The StatefulSet has 0 replicas, and the fix would point the live Service at it.
  - app: vault
    rule: run-as-user-known
    object: StatefulSet/vault
    was: warning
    label: wrong
    cause: openshift
    harmfulFix: true
    why: OpenShift assigns the user, so the pod starts, and its restricted policy refuses a fixed one.
  - app: vault
    rule: fs-group-set
    object: StatefulSet/vault
    was: warning
    label: wrong
    cause: openshift
    harmfulFix: true
    why: OpenShift assigns fsGroup, and its restricted policy refuses a fixed one.
  - app: vault
    rule: revision-history-zero
    object: StatefulSet/vault-singleton
    was: warning
    label: unwanted
    cause: no-history
    why: It is set on purpose in an Argo CD repository that rolls back with Git.
  - app: vault
    rule: template-hostname-ignored
    object: StatefulSet/vault-singleton
    was: warning
    label: unwanted
    cause: leftover-hostname
    why: The field has no effect, and nothing depends on it.
  - app: vault
    rule: run-as-user-known
    object: StatefulSet/vault-singleton
    was: warning
    label: wrong
    cause: openshift
    harmfulFix: true
    why: OpenShift assigns the user, so the pod starts, and its restricted policy refuses a fixed one.
