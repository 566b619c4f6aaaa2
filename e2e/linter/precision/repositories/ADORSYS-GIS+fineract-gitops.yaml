name: ADORSYS-GIS/fineract-gitops
commit: 50dbfe88dfbcb5775ba1dafd1e2881e07fae2fe6
sample: first
owner: organization
apps:
  - { name: fineract-redis, kustomize: apps/fineract-redis/base }
  - { name: logging, kustomize: apps/logging/base }
labels:
  - app: fineract-redis
    rule: fs-group-set
    object: StatefulSet/fineract-redis
    was: warning
    label: wrong
    cause: saves-nothing
    why: Snapshots and the append-only file are turned off, so Redis does not write to the volume.
  - app: logging
    rule: liveness-differs-from-readiness
    object: StatefulSet/loki
    was: warning
    label: useful
    cause: loki-probe
    why: Loki is not ready while it replays its write-ahead log, and gets only about 75 s.
  - app: logging
    rule: pdb-never-evictable
    object: PodDisruptionBudget/loki-pdb
    was: error
    label: useful
    cause: loki-budget
    why: The budget blocks every drain of the node that runs Loki.
