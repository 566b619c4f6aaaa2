name: traPtitech/manifest
commit: 0b64016e51997fb808dbeb4907b7a1affa30e9a5
sample: second
owner: organization
apps:
  - { name: crowi, kustomize: crowi }
  - { name: gitea, kustomize: gitea }
  - { name: monitor, kustomize: monitor }
  - { name: ns-system, kustomize: ns-system }
  - { name: room-vpn, kustomize: room-vpn }
  - { name: traq, kustomize: traq }
labels:
  - app: crowi
    rule: revision-history-zero
    object: StatefulSet/es
    was: warning
    label: unwanted
    cause: no-history
    why: Set to 0 on purpose; commit messages say that Git is the history.
  - app: gitea
    rule: pvc-when-deleted-delete
    object: StatefulSet/gitea-act-runner
    was: warning
    label: unwanted
    cause: runner-work-directory
    why: "Deliberate: the claim is a CI runner's work directory."
  - app: gitea
    rule: pvc-when-scaled-delete
    object: StatefulSet/gitea-act-runner
    was: warning
    label: unwanted
    cause: runner-work-directory
    why: "Deliberate: the claim is a CI runner's work directory."
  - app: gitea
    rule: revision-history-zero
    object: StatefulSet/gitea-act-runner
    was: warning
    label: unwanted
    cause: no-history
    why: Set to 0 on purpose; commit messages say that Git is the history.
  - app: monitor
    rule: revision-history-zero
    object: StatefulSet/loki
    was: warning
    label: unwanted
    cause: no-history
    why: Set to 0 on purpose; commit messages say that Git is the history.
  - app: monitor
    rule: governing-service-exists
    object: StatefulSet/loki
    was: error
    label: unwanted
    cause: loki-service-name
    why: One Loki pod, and nothing in the repository uses a per-pod name.
  - app: monitor
    rule: revision-history-zero
    object: StatefulSet/victoria-metrics
    was: warning
    label: unwanted
    cause: no-history
    why: Set to 0 on purpose; commit messages say that Git is the history.
  - app: monitor
    rule: fs-group-set
    object: StatefulSet/victoria-metrics
    was: warning
    label: wrong
    cause: local-path-class
    why: The default class here is k3s local-path, whose directories are world-writable; this user has been set since 2023.
  - app: ns-system
    rule: governing-service-headless
    object: Service/ns-ssgen
    was: warning
    label: unwanted
    cause: static-site-servers
    why: Static-site servers that never look each other up.
  - app: ns-system
    rule: revision-history-zero
    object: StatefulSet/mariadb
    was: warning
    label: unwanted
    cause: no-history
    why: Set to 0 on purpose; commit messages say that Git is the history.
  - app: ns-system
    rule: revision-history-zero
    object: StatefulSet/mongo
    was: warning
    label: unwanted
    cause: no-history
    why: Set to 0 on purpose; commit messages say that Git is the history.
  - app: ns-system
    rule: revision-history-zero
    object: StatefulSet/ns-gitea-integration
    was: warning
    label: unwanted
    cause: no-history
    why: Set to 0 on purpose; commit messages say that Git is the history.
  - app: ns-system
    rule: pvc-when-deleted-delete
    object: StatefulSet/ns-ssgen
    was: warning
    label: unwanted
    cause: artifact-copy
    why: "Deliberate: the claim is a local copy of artifacts kept in S3."
  - app: ns-system
    rule: pvc-when-scaled-delete
    object: StatefulSet/ns-ssgen
    was: warning
    label: unwanted
    cause: artifact-copy
    why: "Deliberate: the claim is a local copy of artifacts kept in S3."
  - app: ns-system
    rule: pdb-present
    object: StatefulSet/ns-ssgen
    was: warning
    label: useful
    cause: static-site-servers
    why: Two replicas serve sites and may need a long time to start, so a budget protects them.
  - app: ns-system
    rule: revision-history-zero
    object: StatefulSet/ns-ssgen
    was: warning
    label: unwanted
    cause: no-history
    why: Set to 0 on purpose; commit messages say that Git is the history.
  - app: ns-system
    rule: spread-present
    object: StatefulSet/ns-ssgen
    was: warning
    label: useful
    cause: static-site-servers
    why: Two replicas exist for availability and nothing keeps them apart.
  - app: traq
    rule: revision-history-zero
    object: StatefulSet/es
    was: warning
    label: unwanted
    cause: no-history
    why: Set to 0 on purpose; commit messages say that Git is the history.
  - app: monitor
    rule: publish-not-ready-addresses
    object: Service/loki-memberlist
    label: unwanted
    cause: loki-joins-itself
    why: It is the chart's default, and without abort_if_cluster_join_fails it can only delay the start.
