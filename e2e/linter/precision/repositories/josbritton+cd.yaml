name: josbritton/cd
commit: 8f4332ed3b085acd05b6e4ce5e954e3d720a426c
sample: third
owner: individual
apps:
  - { name: home-assistant, files: [apps/home-assistant] }
  - { name: prowlarr, files: [apps/prowlarr] }
  - { name: tdarr, files: [apps/tdarr] }
  - { name: valkey, kustomize: apps/valkey }
  - { name: vaultwarden, files: [apps/vaultwarden] }
  - { name: webdav, files: [apps/webdav] }
labels:
  - app: tdarr
    rule: image-bitnami-legacy
    object: StatefulSet/tdarr
    was: warning
    label: useful
    cause: bitnami-kubectl
    why: The pod cannot start without this init container, whose versioned image Bitnami no longer maintains at this address.
  - app: valkey
    rule: image-tag-fixed
    object: StatefulSet/valkey-primary
    was: warning
    label: useful
    cause: chart-default-latest
    why: The chart's default lets the primary and the replica run different versions, while the owner pins other images by digest.
  - app: valkey
    rule: image-tag-fixed
    object: StatefulSet/valkey-replicas
    was: warning
    label: useful
    cause: chart-default-latest
    why: The chart's default lets the primary and the replica run different versions, while the owner pins other images by digest.
  - app: valkey
    rule: pdb-unhealthy-policy
    object: PodDisruptionBudget/valkey-primary
    was: warning
    label: unwanted
    cause: chart-default-budget
    why: The budgets are generated from the upstream chart's defaults, and only matter if Valkey is broken during a drain.
  - app: valkey
    rule: pdb-unhealthy-policy
    object: PodDisruptionBudget/valkey-replicas
    was: warning
    label: unwanted
    cause: chart-default-budget
    why: The budgets are generated from the upstream chart's defaults, and only matter if Valkey is broken during a drain.
  - app: vaultwarden
    rule: liveness-differs-from-readiness
    object: StatefulSet/vaultwarden
    was: warning
    label: unwanted
    cause: vaultwarden-probe
    why: The probes are the same, but Vaultwarden opens its small SQLite database well within the 30 seconds that they allow.
  - app: webdav
    rule: liveness-differs-from-readiness
    object: StatefulSet/webdav
    was: warning
    label: wrong
    cause: web-server-probe
    why: The container is Apache httpd, which has no crash recovery.
