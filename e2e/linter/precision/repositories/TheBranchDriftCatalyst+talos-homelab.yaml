name: TheBranchDriftCatalyst/talos-homelab
commit: b57b645c6887a1d39186ce5b2a2fa92c1f9e340b
sample: first
owner: individual
apps:
  - { name: pihole, kustomize: infrastructure/base/pihole }
labels:
  - app: pihole
    rule: pdb-present
    object: StatefulSet/pihole
    was: warning
    label: useful
    cause: pihole
    why: Five replicas exist to keep DNS available, and nothing limits their evictions.
