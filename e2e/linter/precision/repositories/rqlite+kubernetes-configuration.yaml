name: rqlite/kubernetes-configuration
commit: 03f69bc6fee6bbf2240b0491bdc3b20bb410adfb
sample: first
owner: organization
apps:
  - { name: rqlite-1-node, files: [service.yaml, statefulset-1-node.yaml] }
  - { name: rqlite-3-node, files: [service.yaml, statefulset-3-node.yaml] }
labels:
  - app: rqlite-1-node
    rule: image-tag-fixed
    object: StatefulSet/rqlite
    was: warning
    label: useful
    cause: no-tag
    why: A database with data on a volume can start with another major version after any restart.
  - app: rqlite-3-node
    rule: pdb-present
    object: StatefulSet/rqlite
    was: warning
    label: useful
    cause: three-nodes
    why: Three Raft members can lose their quorum in overlapping drains.
  - app: rqlite-3-node
    rule: spread-present
    object: StatefulSet/rqlite
    was: warning
    label: useful
    cause: three-nodes
    why: Three Raft members exist for availability, and nothing keeps them apart.
  - app: rqlite-3-node
    rule: image-tag-fixed
    object: StatefulSet/rqlite
    was: warning
    label: useful
    cause: no-tag
    why: A database with data on a volume can start with another major version after any restart.
