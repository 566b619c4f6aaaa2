name: operate-first/apps
commit: 34402be8f720c55cc59f59ac1ec5ae92226bfaa7
sample: third
owner: organization
apps:
  - { name: observatorium, kustomize: observatorium/overlays/moc/smaug }
  - { name: vault, kustomize: vault/overlays/moc/smaug }
labels:
  - app: observatorium
    rule: api-version-served
    object: HorizontalPodAutoscaler/observatorium-thanos-receive-default
    was: error
    label: unwanted
    cause: older-cluster
    harmfulFix: true
    why: The cluster is pinned to OpenShift 4.9, which serves autoscaling/v2beta2 and does not yet serve autoscaling/v2.
  - app: observatorium
    rule: api-version-served
    object: HorizontalPodAutoscaler/thanos-receive-oauth-proxy
    was: error
    label: unwanted
    cause: older-cluster
    harmfulFix: true
    why: The cluster is pinned to OpenShift 4.9, which serves autoscaling/v2beta2 and does not yet serve autoscaling/v2.
  - app: observatorium
    rule: hpa-owns-replicas
    object: StatefulSet/observatorium-thanos-receive-default
    was: warning
    label: useful
    cause: replicas-and-autoscaler
    harmfulFix: true
    why: A sync shrinks the hash ring from as many as 12 pods to 7, but simply removing the field makes the next apply scale it to one pod.
  - app: observatorium
    rule: pdb-present
    object: StatefulSet/observatorium-loki-ingester
    was: warning
    label: useful
    cause: no-budget
    why: Loki and Thanos run replicated for a shared service, and nothing makes a node upgrade wait until an evicted pod is back.
  - app: observatorium
    rule: pdb-present
    object: StatefulSet/observatorium-loki-querier
    was: warning
    label: useful
    cause: no-budget
    why: Loki and Thanos run replicated for a shared service, and nothing makes a node upgrade wait until an evicted pod is back.
  - app: observatorium
    rule: pdb-present
    object: StatefulSet/observatorium-thanos-receive-default
    was: warning
    label: useful
    cause: no-budget
    why: Loki and Thanos run replicated for a shared service, and nothing makes a node upgrade wait until an evicted pod is back.
  - app: observatorium
    rule: selector-labels-stable
    object: StatefulSet/observatorium-loki-chunk-cache
    was: error
    label: useful
    cause: version-in-common-labels
    why: The label repeats the image version, so an upgrade that keeps it accurate is rejected.
  - app: observatorium
    rule: selector-labels-stable
    object: StatefulSet/observatorium-loki-compactor
    was: error
    label: useful
    cause: version-in-common-labels
    why: The label repeats the image version, so an upgrade that keeps it accurate is rejected.
  - app: observatorium
    rule: selector-labels-stable
    object: StatefulSet/observatorium-loki-index-query-cache
    was: error
    label: useful
    cause: version-in-common-labels
    why: The label repeats the image version, so an upgrade that keeps it accurate is rejected.
  - app: observatorium
    rule: selector-labels-stable
    object: StatefulSet/observatorium-loki-ingester
    was: error
    label: useful
    cause: version-in-common-labels
    why: The label repeats the image version, so an upgrade that keeps it accurate is rejected.
  - app: observatorium
    rule: selector-labels-stable
    object: StatefulSet/observatorium-loki-querier
    was: error
    label: useful
    cause: version-in-common-labels
    why: The label repeats the image version, so an upgrade that keeps it accurate is rejected.
  - app: observatorium
    rule: selector-labels-stable
    object: StatefulSet/observatorium-loki-results-cache
    was: error
    label: useful
    cause: version-in-common-labels
    why: The label repeats the image version, so an upgrade that keeps it accurate is rejected.
  - app: observatorium
    rule: selector-labels-stable
    object: StatefulSet/observatorium-thanos-receive-default
    was: error
    label: useful
    cause: version-in-common-labels
    why: The label repeats the image version, so an upgrade that keeps it accurate is rejected.
  - app: observatorium
    rule: selector-labels-stable
    object: StatefulSet/observatorium-thanos-store-bucket-cache-memcached
    was: error
    label: useful
    cause: version-in-common-labels
    why: The label repeats the image version, so an upgrade that keeps it accurate is rejected.
  - app: observatorium
    rule: selector-labels-stable
    object: StatefulSet/observatorium-thanos-store-index-cache-memcached
    was: error
    label: useful
    cause: version-in-common-labels
    why: The label repeats the image version, so an upgrade that keeps it accurate is rejected.
  - app: observatorium
    rule: selector-labels-stable
    object: StatefulSet/observatorium-thanos-store-shard-0
    was: error
    label: useful
    cause: version-in-common-labels
    why: The label repeats the image version, so an upgrade that keeps it accurate is rejected.
  - app: observatorium
    rule: selector-labels-stable
    object: StatefulSet/observatorium-thanos-store-shard-1
    was: error
    label: useful
    cause: version-in-common-labels
    why: The label repeats the image version, so an upgrade that keeps it accurate is rejected.
  - app: observatorium
    rule: spread-present
    object: StatefulSet/observatorium-loki-chunk-cache
    was: warning
    label: unwanted
    cause: caches-and-readers
    why: The pods hold only cached data, and the scheduler's default spreading is enough for them.
  - app: observatorium
    rule: spread-present
    object: StatefulSet/observatorium-loki-index-query-cache
    was: warning
    label: unwanted
    cause: caches-and-readers
    why: The pods hold only cached data, and the scheduler's default spreading is enough for them.
  - app: observatorium
    rule: spread-present
    object: StatefulSet/observatorium-loki-ingester
    was: warning
    label: useful
    cause: replicated-writers
    why: Writes are replicated to two pods to survive a failure, and nothing keeps those pods on different nodes.
  - app: observatorium
    rule: spread-present
    object: StatefulSet/observatorium-loki-querier
    was: warning
    label: unwanted
    cause: caches-and-readers
    why: The pods hold only cached data, and the scheduler's default spreading is enough for them.
  - app: observatorium
    rule: spread-present
    object: StatefulSet/observatorium-loki-results-cache
    was: warning
    label: unwanted
    cause: caches-and-readers
    why: The pods hold only cached data, and the scheduler's default spreading is enough for them.
  - app: observatorium
    rule: spread-present
    object: StatefulSet/observatorium-thanos-receive-default
    was: warning
    label: useful
    cause: replicated-writers
    why: Writes are replicated to two pods to survive a failure, and nothing keeps those pods on different nodes.
  - app: observatorium
    rule: vct-labels-stable
    object: StatefulSet/observatorium-loki-compactor
    was: warning
    label: useful
    cause: version-in-common-labels
    harmfulFix: true
    why: The label repeats the image version and blocks an upgrade, but removing it from the existing StatefulSet is rejected too.
  - app: observatorium
    rule: vct-labels-stable
    object: StatefulSet/observatorium-loki-ingester
    was: warning
    label: useful
    cause: version-in-common-labels
    harmfulFix: true
    why: The label repeats the image version and blocks an upgrade, but removing it from the existing StatefulSet is rejected too.
  - app: observatorium
    rule: vct-labels-stable
    object: StatefulSet/observatorium-loki-querier
    was: warning
    label: useful
    cause: version-in-common-labels
    harmfulFix: true
    why: The label repeats the image version and blocks an upgrade, but removing it from the existing StatefulSet is rejected too.
  - app: observatorium
    rule: vct-labels-stable
    object: StatefulSet/observatorium-thanos-receive-default
    was: warning
    label: useful
    cause: version-in-common-labels
    harmfulFix: true
    why: The label repeats the image version and blocks an upgrade, but removing it from the existing StatefulSet is rejected too.
  - app: observatorium
    rule: vct-labels-stable
    object: StatefulSet/observatorium-thanos-store-shard-0
    was: warning
    label: useful
    cause: version-in-common-labels
    harmfulFix: true
    why: The label repeats the image version and blocks an upgrade, but removing it from the existing StatefulSet is rejected too.
  - app: observatorium
    rule: vct-labels-stable
    object: StatefulSet/observatorium-thanos-store-shard-1
    was: warning
    label: useful
    cause: version-in-common-labels
    harmfulFix: true
    why: The label repeats the image version and blocks an upgrade, but removing it from the existing StatefulSet is rejected too.
  - app: vault
    rule: client-service-hides-not-ready
    object: Service/opf-vault
    was: warning
    label: useful
    cause: sealed-pods
    why: Vault is unsealed by hand inside the pods, so its client Services needlessly send requests to sealed pods after each restart.
  - app: vault
    rule: client-service-hides-not-ready
    object: Service/opf-vault-ui
    was: warning
    label: useful
    cause: sealed-pods
    why: Vault is unsealed by hand inside the pods, so its client Services needlessly send requests to sealed pods after each restart.
  - app: observatorium
    rule: monitor-scrapes-once
    object: ServiceMonitor/observatorium-thanos-receive
    label: useful
    cause: scraped-twice
    why: The common labels make both Services match, so every series is stored under two jobs, and nothing suggests that this is deliberate.
