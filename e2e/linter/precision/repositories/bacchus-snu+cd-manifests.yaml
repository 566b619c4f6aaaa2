name: bacchus-snu/cd-manifests
commit: 886e45c9181932e861c714474d02b1c220d0066d
sample: second
owner: organization
apps:
  - { name: bacchus-howto, kustomize: argocd/waiter/bacchus-howto }
  - { name: bacchus-repo, kustomize: argocd/waiter/bacchus-repo }
  - { name: bacchus-vpn, kustomize: argocd/waiter/bacchus-vpn }
  - { name: snucse, kustomize: argocd/waiter/snucse }
labels:
  - app: bacchus-repo
    rule: image-tag-fixed
    object: StatefulSet/bacchus-repo
    was: warning
    label: unwanted
    cause: toolbox
    why: The owner's own toolbox container, which only sleeps.
  - app: bacchus-vpn
    rule: headless-port-remap
    object: Service/bacchus-vpn-headless
    was: warning
    label: unwanted
    cause: unused-headless-port
    why: Nothing connects through the headless Service; the route uses a ClusterIP one.
  - app: bacchus-vpn
    rule: liveness-differs-from-readiness
    object: StatefulSet/bacchus-vpn
    was: warning
    label: unwanted
    cause: vpn-portal
    why: A small VPN portal without any long crash recovery.
  - app: bacchus-vpn
    rule: image-bitnami-legacy
    object: StatefulSet/bacchus-vpn
    was: warning
    label: unwanted
    cause: script-sidecar
    why: The owner chose bitnamilegacy knowingly, for a sidecar script that needs bash and kubectl.
