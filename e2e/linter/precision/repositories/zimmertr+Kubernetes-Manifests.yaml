name: zimmertr/Kubernetes-Manifests
commit: b63a0d49a048325f36bc760a994fc3daa952e4e7
sample: set-aside
owner: individual
apps:
  - { name: rutorrent, kustomize: media/rutorrent }
  - { name: sonarr, kustomize: media/sonarr }
labels: []
