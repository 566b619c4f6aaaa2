name: utilitywarehouse/shared-kustomize-bases
commit: 9dafad1aea65e026b40150e9af88237166c364b0
sample: first
owner: organization
apps:
  - { name: cockroachdb-cert-manager, kustomize: cockroachdb/manifests-cert-manager }
  - { name: cockroachdb-cfssl, kustomize: cockroachdb/manifests-cfssl }
  - { name: elasticsearch, kustomize: elasticsearch/manifests }
  - { name: redis, kustomize: redis/manifests }
  - { name: redis-cluster, kustomize: redis-cluster/base }
labels:
  - app: elasticsearch
    rule: pdb-present
    object: StatefulSet/elasticsearch-master
    was: warning
    label: useful
    cause: elasticsearch
    why: Three master nodes can lose their quorum in overlapping drains.
  - app: elasticsearch
    rule: image-bitnami-legacy
    object: StatefulSet/elasticsearch-master
    was: warning
    label: useful
    cause: server-image
    why: The server runs an image that gets no security fixes, and the move to bitnamilegacy only kept it available.
  - app: redis
    rule: image-bitnami-legacy
    object: StatefulSet/redis-master
    path: spec.template.spec.containers[0].image
    was: warning
    label: useful
    cause: server-image
    why: The server runs an image that gets no security fixes, and the move to bitnamilegacy only kept it available.
  - app: redis
    rule: image-bitnami-legacy
    object: StatefulSet/redis-master
    path: spec.template.spec.containers[1].image
    was: warning
    label: unwanted
    cause: exporter-image
    why: The owner moved this metrics sidecar to bitnamilegacy knowingly.
  - app: redis-cluster
    rule: pdb-present
    object: StatefulSet/redis
    was: warning
    label: useful
    cause: redis-cluster
    why: A primary and its replica can be evicted together.
  - app: redis-cluster
    rule: workload-selector-overlap
    object: StatefulSet/redis
    was: warning
    label: unwanted
    cause: job-labels
    why: The Job runs only briefly, to create the cluster.
