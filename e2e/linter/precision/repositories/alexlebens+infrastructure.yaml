name: alexlebens/infrastructure
commit: 86d7c6f7e64f6313f4282c33b177eabedf3466e7
sample: second
owner: individual
apps:
  - { name: gitea, files: [clusters/cl01tl/manifests/gitea] }
  - { name: harbor, files: [clusters/cl01tl/manifests/harbor] }
  - { name: loki, files: [clusters/cl01tl/manifests/loki] }
  - { name: matrix-synapse, files: [clusters/cl01tl/manifests/matrix-synapse] }
  - { name: openbao, files: [clusters/cl01tl/manifests/openbao] }
  - { name: ollama, files: [clusters/cl01tl/manifests/ollama] }
labels:
  - app: gitea
    rule: service-name-set
    object: StatefulSet/gitea-runner
    was: warning
    label: unwanted
    cause: ci-runners
    why: CI runners that nothing addresses by name.
  - app: gitea
    rule: pdb-present
    object: StatefulSet/gitea-runner
    was: warning
    label: unwanted
    cause: ci-runners
    why: CI runners; jobs wait in the queue during a drain.
  - app: gitea
    rule: startup-probe-recovery
    object: StatefulSet/gitea-runner
    was: warning
    label: unwanted
    cause: docker-sidecar
    why: A Docker sidecar on a fresh volume has nothing to recover.
  - app: gitea
    rule: readiness-probe-present
    object: StatefulSet/gitea-runner
    was: warning
    label: unwanted
    cause: ci-runners
    why: The runner has no port and no Service.
  - app: gitea
    rule: spread-selector-self
    object: StatefulSet/gitea-runner
    was: warning
    label: useful
    cause: outdated-label
    why: The anti-affinity names a label that the chart's pods no longer have.
  - app: gitea
    rule: pdb-present
    object: StatefulSet/gitea-valkey-renovate
    was: warning
    label: unwanted
    cause: valkey-chart
    why: Clients are pinned to pod 0 without failover, so a budget of one protects nothing.
  - app: gitea
    rule: spread-present
    object: StatefulSet/gitea-valkey-renovate
    was: warning
    label: unwanted
    cause: valkey-chart
    why: Clients are pinned to pod 0 without failover, and the volumes are on Ceph.
  - app: gitea
    rule: startup-probe-recovery
    object: StatefulSet/gitea-valkey-renovate
    was: warning
    label: unwanted
    cause: valkey-chart
    why: Chart default on a small Valkey that loads in seconds.
  - app: gitea
    rule: pdb-present
    object: StatefulSet/gitea-valkey
    was: warning
    label: unwanted
    cause: valkey-chart
    why: Clients are pinned to pod 0 without failover, so a budget of one protects nothing.
  - app: gitea
    rule: spread-present
    object: StatefulSet/gitea-valkey
    was: warning
    label: unwanted
    cause: valkey-chart
    why: Clients are pinned to pod 0 without failover, and the volumes are on Ceph.
  - app: gitea
    rule: startup-probe-recovery
    object: StatefulSet/gitea-valkey
    was: warning
    label: unwanted
    cause: valkey-chart
    why: Chart default on a small Valkey that loads in seconds.
  - app: harbor
    rule: pdb-present
    object: StatefulSet/harbor-valkey
    was: warning
    label: unwanted
    cause: valkey-chart
    why: Clients are pinned to pod 0 without failover, so a budget of one protects nothing.
  - app: harbor
    rule: spread-present
    object: StatefulSet/harbor-valkey
    was: warning
    label: unwanted
    cause: valkey-chart
    why: Clients are pinned to pod 0 without failover, and the volumes are on Ceph.
  - app: harbor
    rule: startup-probe-recovery
    object: StatefulSet/harbor-valkey
    was: warning
    label: unwanted
    cause: valkey-chart
    why: Chart default on a small Valkey that loads in seconds.
  - app: loki
    rule: headless-port-remap
    object: Service/loki-headless
    was: warning
    label: unwanted
    cause: alias-port
    harmfulFix: true
    why: An unused alias port from the chart; the fix lists 9095 twice, which create and replace reject (reproduced).
  - app: loki
    rule: client-service-hides-not-ready
    object: Service/loki
    was: warning
    label: unwanted
    cause: single-pod
    why: One pod, so there is no ready pod to prefer.
  - app: matrix-synapse
    rule: pdb-present
    object: StatefulSet/matrix-synapse-valkey-hookshot
    was: warning
    label: unwanted
    cause: valkey-chart
    why: Clients are pinned to pod 0 without failover, so a budget of one protects nothing.
  - app: matrix-synapse
    rule: spread-present
    object: StatefulSet/matrix-synapse-valkey-hookshot
    was: warning
    label: unwanted
    cause: valkey-chart
    why: Clients are pinned to pod 0 without failover, and the volumes are on Ceph.
  - app: matrix-synapse
    rule: startup-probe-recovery
    object: StatefulSet/matrix-synapse-valkey-hookshot
    was: warning
    label: unwanted
    cause: valkey-chart
    why: Chart default on a small Valkey that loads in seconds.
  - app: matrix-synapse
    rule: pdb-present
    object: StatefulSet/matrix-synapse-valkey
    was: warning
    label: unwanted
    cause: valkey-chart
    why: Clients are pinned to pod 0 without failover, so a budget of one protects nothing.
  - app: matrix-synapse
    rule: spread-present
    object: StatefulSet/matrix-synapse-valkey
    was: warning
    label: unwanted
    cause: valkey-chart
    why: Clients are pinned to pod 0 without failover, and the volumes are on Ceph.
  - app: matrix-synapse
    rule: startup-probe-recovery
    object: StatefulSet/matrix-synapse-valkey
    was: warning
    label: unwanted
    cause: valkey-chart
    why: Chart default on a small Valkey that loads in seconds.
  - app: openbao
    rule: client-service-hides-not-ready
    object: Service/openbao
    was: warning
    label: useful
    cause: openbao-chart-default
    why: The CSI provider uses this Service and can be sent to a sealed pod.
  - app: ollama
    rule: pdb-present
    object: StatefulSet/ollama-server
    was: warning
    label: useful
    cause: ollama
    why: Two replicas are kept apart on purpose but can be drained together.
  - app: ollama
    rule: liveness-differs-from-readiness
    object: StatefulSet/ollama-server
    was: warning
    label: unwanted
    cause: ollama
    why: Ollama has no crash recovery, and the probe waits 60 s.
  - app: loki
    rule: publish-not-ready-addresses
    object: Service/loki-memberlist
    label: useful
    cause: loki-joins-itself
    why: The only StatefulSet joins through this Service with abort_if_cluster_join_fails, so a slow start ends in a crash loop (not run).
