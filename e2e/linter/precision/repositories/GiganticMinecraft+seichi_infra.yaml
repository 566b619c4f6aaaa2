name: GiganticMinecraft/seichi_infra
commit: 959a5c2d8b11ad38e3e6c8e3e0ed11b39e566cef
sample: second
owner: organization
apps:
  - { name: mcserver--s1, kustomize: seichi-onp-k8s/manifests/seichi-kubernetes/apps/seichi-minecraft/mcserver--s1 }
  - { name: mcserver--lobby, kustomize: seichi-onp-k8s/manifests/seichi-kubernetes/apps/seichi-minecraft/mcserver--lobby }
  - { name: mcserver--votelistener, kustomize: seichi-onp-k8s/manifests/seichi-kubernetes/apps/seichi-minecraft/mcserver--votelistener }
  - { name: mcserver--kagawa, kustomize: seichi-onp-k8s/manifests/seichi-kubernetes/apps/seichi-minecraft/mcserver--kagawa }
labels:
  - app: mcserver--lobby
    rule: headless-target-port-exists
    object: Service/mcserver--lobby
    was: warning
    label: useful
    cause: jmx-port
    why: The Service has a JMX port that this server, unlike its sibling, does not open.
  - app: mcserver--kagawa
    rule: revision-history-zero
    object: StatefulSet/mcserver--kagawa
    was: warning
    label: unwanted
    cause: no-history
    why: Written on purpose in an Argo CD repository that rolls back with Git.
