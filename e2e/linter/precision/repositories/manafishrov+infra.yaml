name: manafishrov/infra
commit: c6ffbb6fb8355bcf9fcaea60f447b7ef24ff669d
sample: third
owner: organization
apps:
  - { name: n8n, kustomize: apps/n8n }
  - { name: nextcloud, kustomize: apps/nextcloud }
  - { name: pocket-id, kustomize: apps/pocket-id }
  - { name: roundcube, kustomize: apps/roundcube }
  - { name: twenty, kustomize: apps/twenty }
  - { name: vaultwarden, kustomize: apps/vaultwarden }
labels: []
