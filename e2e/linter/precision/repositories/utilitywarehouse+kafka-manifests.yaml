name: utilitywarehouse/kafka-manifests
commit: 337a38355a06aa4fa04b65d585fe2ce4d71e5848
sample: first
owner: organization
apps:
  - { name: base, kustomize: base }
  - { name: kraft-combined, kustomize: base/kraft/combined }
  - { name: kraft-dual, kustomize: base/kraft/dual }
  - { name: kraft-split, kustomize: base/kraft/split }
  - { name: customer-billing, kustomize: bitnami/customer-billing/kafka-bitnami }
  - { name: energy-platform, kustomize: bitnami/energy-platform/kafka-bitnami }
  - { name: finance, kustomize: bitnami/finance/kafka-bitnami }
  - { name: msk-backup, kustomize: kafka-connect-cluster/msk-backup }
labels:
  - app: base
    rule: client-service-hides-not-ready
    object: Service/kafka
    was: warning
    label: unwanted
    cause: bootstrap-service
    why: Kafka clients use the Service only to find the brokers, and try again if that fails.
  - app: base
    rule: image-bitnami-legacy
    object: StatefulSet/kafka
    was: warning
    label: unwanted
    cause: exporter-image
    why: The owner moved this metrics sidecar to bitnamilegacy knowingly.
  - app: base
    rule: liveness-differs-from-readiness
    object: StatefulSet/kafka-zookeeper
    was: warning
    label: useful
    cause: zookeeper-probe
    why: The status command fails without a quorum, so the remaining members are restarted too.
  - app: kraft-combined
    rule: image-bitnami-legacy
    object: StatefulSet/kafka
    was: warning
    label: unwanted
    cause: exporter-image
    why: The owner moved this metrics sidecar to bitnamilegacy knowingly.
  - app: kraft-dual
    rule: peer-list-members
    object: ConfigMap/kafka-configmap
    count: 2
    was: warning
    label: useful
    cause: voters-under-wrong-service
    why: The quorum voters are listed under a Service that this base does not have.
  - app: kraft-dual
    rule: client-service-hides-not-ready
    object: Service/kafka-broker-metrics
    was: warning
    label: wrong
    cause: metrics-services
    why: The Service only serves metrics, which are also wanted from pods that are not ready.
  - app: kraft-dual
    rule: client-service-hides-not-ready
    object: Service/kafka-controller-metrics
    was: warning
    label: wrong
    cause: metrics-services
    why: The Service only serves metrics, which are also wanted from pods that are not ready.
  - app: kraft-dual
    rule: image-bitnami-legacy
    object: StatefulSet/kafka
    count: 2
    was: warning
    label: unwanted
    cause: exporter-image
    why: The owner moved this metrics sidecar to bitnamilegacy knowingly.
  - app: kraft-split
    rule: client-service-hides-not-ready
    object: Service/kafka
    was: warning
    label: unwanted
    cause: bootstrap-service
    why: Kafka clients use the Service only to find the brokers, and try again if that fails.
  - app: kraft-split
    rule: image-bitnami-legacy
    object: StatefulSet/broker
    was: warning
    label: unwanted
    cause: exporter-image
    why: The owner moved this metrics sidecar to bitnamilegacy knowingly.
  - app: kraft-split
    rule: image-bitnami-legacy
    object: StatefulSet/controller
    was: warning
    label: unwanted
    cause: exporter-image
    why: The owner moved this metrics sidecar to bitnamilegacy knowingly.
  - app: kraft-split
    rule: pdb-not-for-rollouts
    object: PodDisruptionBudget/kafka
    was: warning
    label: unwanted
    cause: brokers-and-controllers
    why: Brokers and controllers each tolerate the loss of one pod, so updating both at once harms neither.
  - app: customer-billing
    rule: pdb-present
    object: StatefulSet/kafka-bitnami
    was: warning
    label: useful
    cause: bitnami-chart-default
    why: Three Kafka brokers can be evicted together, while the owner's own bases have budgets.
  - app: customer-billing
    rule: image-bitnami-legacy
    object: StatefulSet/kafka-bitnami
    path: spec.template.spec.containers[0].image
    was: warning
    label: useful
    cause: server-image
    why: The brokers run an image that gets no security fixes, and the move to bitnamilegacy only kept it available.
  - app: customer-billing
    rule: image-bitnami-legacy
    object: StatefulSet/kafka-bitnami
    path: spec.template.spec.containers[1].image
    was: warning
    label: unwanted
    cause: exporter-image
    why: The owner moved this metrics sidecar to bitnamilegacy knowingly.
  - app: energy-platform
    rule: pdb-present
    object: StatefulSet/kafka-bitnami
    was: warning
    label: useful
    cause: bitnami-chart-default
    why: Three Kafka brokers can be evicted together, while the owner's own bases have budgets.
  - app: energy-platform
    rule: image-bitnami-legacy
    object: StatefulSet/kafka-bitnami
    path: spec.template.spec.containers[0].image
    was: warning
    label: useful
    cause: server-image
    why: The brokers run an image that gets no security fixes, and the move to bitnamilegacy only kept it available.
  - app: energy-platform
    rule: image-bitnami-legacy
    object: StatefulSet/kafka-bitnami
    path: spec.template.spec.containers[1].image
    was: warning
    label: unwanted
    cause: exporter-image
    why: The owner moved this metrics sidecar to bitnamilegacy knowingly.
  - app: finance
    rule: pdb-present
    object: StatefulSet/kafka-bitnami
    was: warning
    label: useful
    cause: bitnami-chart-default
    why: Three Kafka brokers can be evicted together, while the owner's own bases have budgets.
  - app: finance
    rule: image-bitnami-legacy
    object: StatefulSet/kafka-bitnami
    path: spec.template.spec.containers[0].image
    was: warning
    label: useful
    cause: server-image
    why: The brokers run an image that gets no security fixes, and the move to bitnamilegacy only kept it available.
  - app: finance
    rule: image-bitnami-legacy
    object: StatefulSet/kafka-bitnami
    path: spec.template.spec.containers[1].image
    was: warning
    label: unwanted
    cause: exporter-image
    why: The owner moved this metrics sidecar to bitnamilegacy knowingly.
  - app: msk-backup
    rule: workload-selector-overlap
    object: StatefulSet/msk-backup-kafka-connect-cluster
    was: error
    label: unwanted
    cause: job-labels
    harmfulFix: true
    why: The short set-up Job cannot adopt these pods and there is no budget, while a new selector label on the Job is rejected.
