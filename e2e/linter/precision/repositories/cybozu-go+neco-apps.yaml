name: cybozu-go/neco-apps
commit: 50764bc8ff20b102d4241030c9f07920486045a7
sample: second
owner: organization
apps:
  - { name: argocd, kustomize: argocd/overlays/tokyo0 }
  - { name: elastic, kustomize: elastic/base }
  - { name: teleport, kustomize: teleport/overlays/tokyo0 }
labels:
  - app: teleport
    rule: fs-group-set
    object: StatefulSet/teleport-auth
    was: warning
    label: wrong
    cause: ceph-volumes
    why: The owner removed fsGroup on purpose; ceph-csi of that time made volumes mode 777.
  - app: teleport
    rule: vct-type-written
    object: StatefulSet/teleport-auth
    was: warning
    label: wrong
    cause: client-side-apply
    why: The known diff goes with server-side apply, which this Argo CD 1.8 does not use (inferred, not run).
