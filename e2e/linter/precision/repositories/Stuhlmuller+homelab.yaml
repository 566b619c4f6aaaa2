name: Stuhlmuller/homelab
commit: 234a74c6984219e1cb855765bc683bd9dc869424
sample: first
owner: individual
apps:
  - { name: affine, kustomize: clusters/homelab/apps/affine }
  - { name: dispatcharr, kustomize: clusters/homelab/apps/dispatcharr }
  - { name: media-postgres, kustomize: clusters/homelab/apps/media-postgres }
  - { name: n8n-postgres, kustomize: clusters/homelab/apps/n8n-postgres }
  - { name: octelium-storage, kustomize: clusters/homelab/apps/octelium-storage }
labels:
  - app: affine
    rule: sync-wave-order
    object: PersistentVolumeClaim/affine-config
    was: warning
    label: wrong
    cause: immediate-binding
    why: The StorageClass, which another app holds, binds immediately.
  - app: affine
    rule: sync-wave-order
    object: PersistentVolumeClaim/affine-storage
    was: warning
    label: wrong
    cause: immediate-binding
    why: The StorageClass, which another app holds, binds immediately.
  - app: affine
    rule: sync-wave-order
    object: PersistentVolumeClaim/data-affine-postgres-0
    was: warning
    label: wrong
    cause: immediate-binding
    why: The StorageClass, which another app holds, binds immediately.
  - app: affine
    rule: vct-type-written
    object: StatefulSet/affine-postgres
    was: warning
    label: useful
    cause: claim-template-drift
    why: Argo CD applies on the server here, and the owner has already had to hide this drift for one app.
  - app: dispatcharr
    rule: vct-type-written
    object: StatefulSet/dispatcharr-postgres
    was: warning
    label: useful
    cause: claim-template-drift
    why: Argo CD applies on the server here, and the owner has already had to hide this drift for one app.
  - app: media-postgres
    rule: vct-type-written
    object: StatefulSet/media-postgres
    was: warning
    label: useful
    cause: claim-template-drift
    why: Argo CD applies on the server here, and the owner has already had to hide this drift for one app.
  - app: n8n-postgres
    rule: sync-wave-order
    object: PersistentVolumeClaim/data-n8n-postgres-0
    was: warning
    label: wrong
    cause: immediate-binding
    why: The StorageClass, which another app holds, binds immediately.
  - app: n8n-postgres
    rule: vct-type-written
    object: StatefulSet/n8n-postgres
    was: warning
    label: useful
    cause: claim-template-drift
    why: Argo CD applies on the server here, and the owner has already had to hide this drift for one app.
