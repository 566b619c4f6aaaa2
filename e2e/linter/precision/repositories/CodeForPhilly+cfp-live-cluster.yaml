name: CodeForPhilly/cfp-live-cluster
commit: a5c7a6a4c28064738378879e1c614a944ac0857a
sample: second
owner: organization
apps:
  - { name: loki, files: [loki] }
  - { name: third-places, files: [third-places] }
  - { name: vaultwarden, files: [vaultwarden] }
labels: []
