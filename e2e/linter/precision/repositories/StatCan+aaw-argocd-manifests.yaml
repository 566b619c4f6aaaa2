name: StatCan/aaw-argocd-manifests
commit: 940f57f71608d0519c9d2afb71e8085ebef2b92b
sample: second
owner: organization
apps:
  - { name: gitea, kustomize: profiles-argocd-system/template/gitea/unclassified }
  - { name: gateway-bundle, kustomize: storage-system/kustomize-gateway/overlays/gateway-bundle }
labels:
  - app: gateway-bundle
    rule: data-path-ephemeral
    object: StatefulSet/minio-gateway-etcd
    was: error
    label: unwanted
    cause: credentials-cache
    why: Persistence is off on purpose; the README calls this etcd a credentials cache.
