name: FAForever/gitops-stack
commit: e472eb6df530e3bc55baa3afa713729d6596e03b
sample: second
owner: organization
apps:
  - { name: ergochat, helm: apps/ergochat, values: [config/prod.yaml], namespace: faf-apps }
  - { name: faf-replay-server, helm: apps/faf-replay-server, values: [config/prod.yaml], namespace: faf-apps }
  - { name: rabbitmq, helm: apps/rabbitmq, values: [config/prod.yaml], namespace: faf-apps }
  - { name: mariadb, helm: infra/mariadb, values: [config/prod.yaml], namespace: faf-infra }
  - { name: mongodb, helm: infra/mongodb, values: [config/prod.yaml], namespace: faf-infra }
  - { name: postgres, helm: infra/postgres, values: [config/prod.yaml], namespace: faf-infra }
labels:
  - app: rabbitmq
    rule: governing-service-headless
    object: Service/rabbitmq
    was: error
    label: unwanted
    cause: rabbitmq-service
    why: Set-up Jobs use the pod name to reach a port that the Service leaves out, and CoreDNS resolves it.
  - app: rabbitmq
    rule: startup-probe-recovery
    object: StatefulSet/rabbitmq
    was: warning
    label: useful
    cause: rabbitmq-probe
    why: 30 s is tight for a RabbitMQ start, and raising it costs nothing.
  - app: mariadb
    rule: startup-probe-recovery
    object: StatefulSet/mariadb
    was: warning
    label: useful
    cause: mariadb-probe
    why: A MariaDB with a 16G buffer pool can need far more than 35 s to recover.
  - app: mongodb
    rule: startup-probe-recovery
    object: StatefulSet/mongodb
    was: warning
    label: useful
    cause: mongodb-probe
    why: MongoDB journal recovery can exceed 30 s.
  - app: postgres
    rule: mount-root-not-empty
    object: StatefulSet/postgres
    was: warning
    label: wrong
    cause: zfs-volume
    why: The claim is bound to a local directory on ZFS, which has no lost+found.
