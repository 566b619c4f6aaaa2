name: ocf/cluster
commit: 9e5287335e42d0073d3c4a9c3955a9a2480f3585
sample: second
owner: organization
apps:
  - { name: argocd, files: [argocd] }
  - { name: ergo, files: [ergo] }
  - { name: keycloak, files: [keycloak] }
  - { name: outline, files: [outline] }
  - { name: vault, files: [vault] }
labels:
  - app: argocd
    rule: pdb-present
    object: StatefulSet/argocd-redis-ha-server
    was: warning
    label: useful
    cause: sentinel
    why: Three Sentinel members can lose their quorum in overlapping drains.
  - app: keycloak
    rule: pdb-unhealthy-policy
    object: PodDisruptionBudget/keycloak
    was: warning
    label: useful
    cause: bitnami-chart-default
    why: A broken single pod does block the drain, and its image can no longer be pulled.
  - app: keycloak
    rule: image-bitnami-legacy
    object: StatefulSet/keycloak
    count: 2
    was: warning
    label: useful
    cause: removed-bitnami-images
    why: The versioned Bitnami image is gone from that registry.
  - app: keycloak
    rule: data-path-ephemeral
    object: StatefulSet/keycloak
    was: warning
    label: wrong
    cause: external-database
    why: Keycloak keeps its data in the external Postgres that its ConfigMap names.
  - app: outline
    rule: pdb-unhealthy-policy
    object: PodDisruptionBudget/redis-master
    was: warning
    label: useful
    cause: bitnami-chart-default
    why: A broken single pod does block the drain, and its image can no longer be pulled.
  - app: outline
    rule: image-bitnami-legacy
    object: StatefulSet/redis-master
    was: warning
    label: useful
    cause: removed-bitnami-images
    why: The versioned Bitnami image is gone from that registry.
  - app: vault
    rule: client-service-hides-not-ready
    object: Service/vault-ui
    was: warning
    label: unwanted
    cause: vault-chart-default
    why: Chart default, and without effect because these pods have no readiness probe.
  - app: vault
    rule: client-service-hides-not-ready
    object: Service/vault
    was: warning
    label: unwanted
    cause: vault-chart-default
    why: Chart default, and without effect because these pods have no readiness probe.
  - app: vault
    rule: readiness-probe-present
    object: StatefulSet/vault
    was: warning
    label: wrong
    cause: vault-on-delete
    why: The strategy is OnDelete, so no rolling update takes a pod down; the chart's probe was turned off.
