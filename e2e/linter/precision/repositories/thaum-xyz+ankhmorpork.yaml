name: thaum-xyz/ankhmorpork
commit: 71d407fbb89730ffe9b9aef0b968c18e983351df
sample: second
owner: individual
apps:
  - { name: multimedia, kustomize: k8s/apps/multimedia }
  - { name: paperless, kustomize: k8s/apps/paperless/manifests }
  - { name: valheim, kustomize: k8s/apps/valheim }
labels:
  - app: valheim
    rule: image-tag-fixed
    object: StatefulSet/valheim
    was: warning
    label: unwanted
    cause: game-server
    why: A self-updating game server that is scaled to zero.
