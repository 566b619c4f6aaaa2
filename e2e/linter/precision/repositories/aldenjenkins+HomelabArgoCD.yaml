name: aldenjenkins/HomelabArgoCD
commit: bc138e830167941571330bc11a5d68bb363ddd26
sample: third
owner: individual
apps:
  - { name: jellyfin, kustomize: apps/jellyfin }
  - { name: metrics, kustomize: apps/metrics }
  - { name: minio, kustomize: apps/minio }
  - { name: nats, kustomize: apps/nats }
  - { name: vaultwarden, kustomize: apps/vaultwarden }
labels:
  - app: jellyfin
    rule: image-tag-fixed
    object: StatefulSet/jellyfin
    was: warning
    label: useful
    cause: jellyfin-latest
    why: Every restart pulls the newest Jellyfin, which migrates its database, while most images here are pinned.
  - app: metrics
    rule: pdb-present
    object: StatefulSet/thanos-store
    was: warning
    label: useful
    cause: no-budget
    why: The two pods are kept on different nodes for availability, and Thanos Receive and Prometheus next to them have a budget.
  - app: metrics
    rule: publish-not-ready-addresses
    object: Service/thanos-receive-headless
    was: warning
    label: unwanted
    cause: receive-starts-alone
    why: Thanos Receive becomes ready without its peers, and only looks them up to forward writes.
  - app: nats
    rule: peer-list-members
    object: StatefulSet/nats-jetstream
    was: error
    label: unwanted
    cause: single-server
    why: The name does not resolve, but NATS runs as one server, so no member looks it up.
  - app: vaultwarden
    rule: image-tag-fixed
    object: StatefulSet/vaultwarden
    was: warning
    label: useful
    cause: testing-build
    why: The testing build is a deliberate choice, but each node caches a different one against the same password database, which a digest would prevent.
  - app: vaultwarden
    rule: liveness-differs-from-readiness
    object: StatefulSet/vaultwarden
    was: warning
    label: wrong
    cause: web-server-probe
    why: Vaultwarden keeps its data in a separate PostgreSQL here, and has no crash recovery that the probe could interrupt.
