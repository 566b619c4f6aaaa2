name: vbalexr/homelab
commit: 5fbaca4a80f11d459d9d69e69af12779433edd6c
sample: set-aside
owner: individual
apps:
  - { name: databases, kustomize: overlays/magi/databases }
labels:
  - app: databases
    rule: liveness-differs-from-readiness
    object: StatefulSet/postgres
    was: warning
    label: useful
    cause: postgres-probe
    why: pg_isready fails during crash recovery, and the probe kills PostgreSQL after about a minute.
  - app: databases
    rule: unknown-field
    object: Secret/postgres-secret
    was: warning
    label: wrong
    cause: sops
    harmfulFix: true
    why: Flux decrypts the Secret and removes the sops field before the apply, and cannot decrypt it without that field.
  - app: databases
    rule: unknown-field
    object: Secret/valkey-secret
    was: warning
    label: wrong
    cause: sops
    harmfulFix: true
    why: Flux decrypts the Secret and removes the sops field before the apply, and cannot decrypt it without that field.
