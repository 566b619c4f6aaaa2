name: skirklin/homelab
commit: a097f79cbe248cb68ff9f90fe6a16f0714357390
sample: first
owner: individual
apps:
  - { name: homelab, kustomize: infra/k8s }
labels: []
