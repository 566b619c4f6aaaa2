name: ugard/k8s_argo_bootstrap
commit: 09f01a0553336f387b8b7d3d7c92babd64ad54ee
sample: third
owner: individual
apps:
  - { name: gitea, kustomize: apps/gitea }
  - { name: immich, kustomize: apps/immich }
  - { name: paperless, kustomize: apps/paperless }
  - { name: postgres, kustomize: apps/postgres }
  - { name: vaultwarden, kustomize: apps/vaultwarden }
labels: []
