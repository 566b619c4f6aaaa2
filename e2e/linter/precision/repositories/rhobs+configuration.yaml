name: rhobs/configuration
commit: ffa4c9071ca5b1716290d9fd204c4ac5fc5cacf0
sample: second
owner: organization
apps:
  - { name: alertmanager, template: resources/services/alertmanager/production/alertmanager-template.yaml }
  - { name: memcached, template: resources/services/memcached/production/memcached-template.yaml }
  - { name: telemeter, template: resources/services/telemeter-template.yaml }
  - { name: observatorium-logs, template: resources/services/observatorium-logs-template.yaml }
labels:
  - app: alertmanager
    rule: pdb-present
    object: StatefulSet/alertmanager
    was: warning
    label: useful
    cause: alertmanager
    why: Both production Alertmanagers can be evicted together.
  - app: alertmanager
    rule: vct-labels-stable
    object: StatefulSet/alertmanager
    was: warning
    label: useful
    cause: version-label
    harmfulFix: true
    why: The next version bump is rejected; but so is the fix on the running StatefulSet, and it does not say so (reproduced).
  - app: memcached
    rule: selector-labels-stable
    object: StatefulSet/api-memcached
    was: error
    label: useful
    cause: version-label
    why: The generator puts the image version into the immutable selector.
  - app: memcached
    rule: memory-fits-limit
    object: StatefulSet/api-memcached
    was: warning
    label: useful
    cause: cache-size
    why: The cache size is above the memory limit, with no parameter that could change either.
  - app: memcached
    rule: selector-labels-stable
    object: StatefulSet/thanos-bucket-cache
    was: error
    label: useful
    cause: version-label
    why: The generator puts the image version into the immutable selector.
  - app: memcached
    rule: spread-present
    object: StatefulSet/thanos-bucket-cache
    was: warning
    label: unwanted
    cause: caches
    why: A disposable cache, and the scheduler spreads its pods by default.
  - app: memcached
    rule: memory-fits-limit
    object: StatefulSet/thanos-bucket-cache
    was: warning
    label: useful
    cause: cache-size
    why: The cache size is above the memory limit, with no parameter that could change either.
  - app: memcached
    rule: selector-labels-stable
    object: StatefulSet/thanos-index-cache
    was: error
    label: useful
    cause: version-label
    why: The generator puts the image version into the immutable selector.
  - app: memcached
    rule: spread-present
    object: StatefulSet/thanos-index-cache
    was: warning
    label: unwanted
    cause: caches
    why: A disposable cache, and the scheduler spreads its pods by default.
  - app: memcached
    rule: memory-fits-limit
    object: StatefulSet/thanos-index-cache
    was: warning
    label: useful
    cause: cache-size
    why: The cache size is above the memory limit, with no parameter that could change either.
  - app: memcached
    rule: selector-labels-stable
    object: StatefulSet/thanos-query-range-cache
    was: error
    label: useful
    cause: version-label
    why: The generator puts the image version into the immutable selector.
  - app: memcached
    rule: memory-fits-limit
    object: StatefulSet/thanos-query-range-cache
    was: warning
    label: useful
    cause: cache-size
    why: The cache size is above the memory limit, with no parameter that could change either.
  - app: telemeter
    rule: pdb-present
    object: StatefulSet/telemeter-server
    was: warning
    label: useful
    cause: ingest-front-end
    why: A production ingest front end without any budget.
  - app: telemeter
    rule: spread-present
    object: StatefulSet/telemeter-server
    was: warning
    label: unwanted
    cause: ingest-front-end
    why: Ten stateless pods, which the scheduler spreads by default.
  - app: telemeter
    rule: spread-present
    object: StatefulSet/memcached
    was: warning
    label: unwanted
    cause: caches
    why: A disposable cache, and the scheduler spreads its pods by default.
  - app: observatorium-logs
    rule: governing-service-headless
    object: Service/observatorium-loki-compactor
    was: warning
    label: unwanted
    cause: loki-gossip
    why: Loki members find each other through a separate gossip Service; no per-pod name is used.
  - app: observatorium-logs
    rule: pdb-present
    object: StatefulSet/observatorium-loki-compactor
    was: warning
    label: unwanted
    cause: loki-compactor
    why: The compactor is background work that can pause.
  - app: observatorium-logs
    rule: fs-group-set
    object: StatefulSet/observatorium-loki-compactor
    was: warning
    label: wrong
    cause: openshift
    harmfulFix: true
    why: OpenShift assigns user and fsGroup; its restricted SCC would refuse fsGroup 10001 (not run).
  - app: observatorium-logs
    rule: governing-service-headless
    object: Service/observatorium-loki-index-gateway
    was: warning
    label: unwanted
    cause: loki-gossip
    why: Loki members find each other through a separate gossip Service; no per-pod name is used.
  - app: observatorium-logs
    rule: pdb-present
    object: StatefulSet/observatorium-loki-index-gateway
    was: warning
    label: useful
    cause: loki-components
    why: A replicated Loki component that ingestion, queries or alerts depend on has no budget.
  - app: observatorium-logs
    rule: fs-group-set
    object: StatefulSet/observatorium-loki-index-gateway
    was: warning
    label: wrong
    cause: openshift
    harmfulFix: true
    why: OpenShift assigns user and fsGroup; its restricted SCC would refuse fsGroup 10001 (not run).
  - app: observatorium-logs
    rule: governing-service-headless
    object: Service/observatorium-loki-ingester
    was: warning
    label: unwanted
    cause: loki-gossip
    why: Loki members find each other through a separate gossip Service; no per-pod name is used.
  - app: observatorium-logs
    rule: pdb-present
    object: StatefulSet/observatorium-loki-ingester
    was: warning
    label: useful
    cause: loki-components
    why: A replicated Loki component that ingestion, queries or alerts depend on has no budget.
  - app: observatorium-logs
    rule: fs-group-set
    object: StatefulSet/observatorium-loki-ingester
    was: warning
    label: wrong
    cause: openshift
    harmfulFix: true
    why: OpenShift assigns user and fsGroup; its restricted SCC would refuse fsGroup 10001 (not run).
  - app: observatorium-logs
    rule: governing-service-headless
    object: Service/observatorium-loki-ruler
    was: warning
    label: unwanted
    cause: loki-gossip
    why: Loki members find each other through a separate gossip Service; no per-pod name is used.
  - app: observatorium-logs
    rule: pdb-present
    object: StatefulSet/observatorium-loki-ruler
    was: warning
    label: useful
    cause: loki-components
    why: A replicated Loki component that ingestion, queries or alerts depend on has no budget.
  - app: observatorium-logs
    rule: fs-group-set
    object: StatefulSet/observatorium-loki-ruler
    was: warning
    label: wrong
    cause: openshift
    harmfulFix: true
    why: OpenShift assigns user and fsGroup; its restricted SCC would refuse fsGroup 10001 (not run).
