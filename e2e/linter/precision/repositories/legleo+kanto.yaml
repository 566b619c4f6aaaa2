name: legleo/kanto
commit: a58b26f3ef2d61beb07579f62e2f91a9a8104809
sample: third
owner: individual
apps:
  - { name: paperless-ngx, kustomize: apps/paperless-ngx }
  - { name: authelia, kustomize: infrastructure/authelia }
labels:
  - app: paperless-ngx
    rule: image-tag-fixed
    object: StatefulSet/redis
    was: warning
    label: useful
    cause: untagged-redis
    why: Redis keeps its files on a volume and can change its major version at any restart, while PostgreSQL next to it is pinned.
