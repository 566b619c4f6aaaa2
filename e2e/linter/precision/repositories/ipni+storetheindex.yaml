name: ipni/storetheindex
commit: f66194e72bc0bbe6166cba25b42eaea7e8fce7ff
sample: first
owner: organization
apps:
  - { name: storetheindex, kustomize: deploy/manifests/base/storetheindex }
labels:
  - app: storetheindex
    rule: image-tag-fixed
    object: StatefulSet/indexer
    was: warning
    label: unwanted
    cause: base-image-name
    why: The name in this base is meant to be replaced by an overlay.
  - app: storetheindex
    rule: pdb-unhealthy-policy
    object: PodDisruptionBudget/indexer
    was: warning
    label: unwanted
    cause: base-replicas
    why: The single replica is only the default of a base, which is not applied alone.
