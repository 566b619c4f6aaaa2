name: metacpan/metacpan-k8s
commit: d1acba7e4558cffea82e5f8062e047cb4c5ece48
sample: first
owner: organization
apps:
  - { name: argocd, kustomize: platform/argocd/do }
  - { name: kube-thanos, kustomize: platform/kube-thanos/do }
  - { name: loki, kustomize: platform/loki/do }
labels:
  - app: loki
    rule: pvc-when-deleted-delete
    object: StatefulSet/loki-backend
    was: warning
    label: unwanted
    cause: loki-chart-default
    why: It is the chart's default, and Loki keeps its data in S3.
  - app: loki
    rule: pvc-when-scaled-delete
    object: StatefulSet/loki-backend
    was: warning
    label: unwanted
    cause: loki-chart-default
    why: It is the chart's default, and Loki keeps its data in S3.
  - app: loki
    rule: pdb-unhealthy-policy
    object: PodDisruptionBudget/loki-memcached-chunks-cache
    was: warning
    label: unwanted
    cause: loki-chart-default
    why: It is the chart's default for a Memcached that has no data to fail on.
  - app: loki
    rule: pdb-unhealthy-policy
    object: PodDisruptionBudget/loki-memcached-results-cache
    was: warning
    label: unwanted
    cause: loki-chart-default
    why: It is the chart's default for a Memcached that has no data to fail on.
