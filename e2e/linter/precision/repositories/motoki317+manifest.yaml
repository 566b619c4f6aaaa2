name: motoki317/manifest
commit: c3848b6350c998ac8d1e15fa84492df14094a8a1
sample: set-aside
owner: individual
apps:
  - { name: db, kustomize: db }
  - { name: gitea, kustomize: gitea }
  - { name: growi, kustomize: growi }
  - { name: hds-osc, kustomize: hds-osc }
  - { name: japari, kustomize: japari }
  - { name: nextcloud, kustomize: nextcloud }
  - { name: tempo, kustomize: tempo }
labels:
  - app: db
    rule: revision-history-zero
    object: StatefulSet/mariadb
    was: warning
    label: unwanted
    cause: no-history
    why: The limit is 0 throughout the repository, and Argo CD rolls back from Git.
  - app: db
    rule: revision-history-zero
    object: StatefulSet/mongo
    was: warning
    label: unwanted
    cause: no-history
    why: The limit is 0 throughout the repository, and Argo CD rolls back from Git.
  - app: db
    rule: revision-history-zero
    object: StatefulSet/postgres
    was: warning
    label: unwanted
    cause: no-history
    why: The limit is 0 throughout the repository, and Argo CD rolls back from Git.
  - app: gitea
    rule: revision-history-zero
    object: StatefulSet/gitea
    was: warning
    label: unwanted
    cause: no-history
    why: The limit is 0 throughout the repository, and Argo CD rolls back from Git.
  - app: growi
    rule: revision-history-zero
    object: StatefulSet/app
    was: warning
    label: unwanted
    cause: no-history
    why: The limit is 0 throughout the repository, and Argo CD rolls back from Git.
  - app: hds-osc
    rule: revision-history-zero
    object: StatefulSet/hds-osc
    was: warning
    label: unwanted
    cause: no-history
    why: The limit is 0 throughout the repository, and Argo CD rolls back from Git.
  - app: japari
    rule: revision-history-zero
    object: StatefulSet/game
    was: warning
    label: unwanted
    cause: no-history
    why: The limit is 0 throughout the repository, and Argo CD rolls back from Git.
  - app: nextcloud
    rule: revision-history-zero
    object: StatefulSet/nextcloud
    was: warning
    label: unwanted
    cause: no-history
    why: The limit is 0 throughout the repository, and Argo CD rolls back from Git.
  - app: tempo
    rule: fs-group-set
    object: StatefulSet/tempo
    was: warning
    label: wrong
    cause: local-path
    why: The cluster is k3s, whose default local-path class creates directories that every user can write to.
  - app: tempo
    rule: revision-history-zero
    object: StatefulSet/tempo
    was: warning
    label: unwanted
    cause: no-history
    why: The limit is 0 throughout the repository, and Argo CD rolls back from Git.
