name: keiretsu-labs/kubernetes-manifests
commit: d5fbd0267a826ef6979c787d472993a33615e497
sample: second
owner: individual
apps:
  - { name: inference, kustomize: kubernetes/apps/base/ai/ai/inference }
  - { name: buzz, kustomize: kubernetes/apps/base/buzz/buzz/infra }
  - { name: home-assistant, kustomize: kubernetes/apps/base/home-assistant/home-assistant/app }
  - { name: lobby, kustomize: kubernetes/apps/base/tailscale-up/lobby }
labels:
  - app: buzz
    rule: workload-selector-overlap
    object: StatefulSet/minio
    was: error
    label: unwanted
    cause: job-labels
    harmfulFix: true
    why: The Service and policies select by component, and a Job cannot adopt these pods; a selector label on the Job is rejected (reproduced).
  - app: home-assistant
    rule: unknown-field
    object: Secret/home-assistant-google-assistant
    was: warning
    label: wrong
    cause: sops
    harmfulFix: true
    why: Flux decrypts the Secret before it applies it; without the sops block it cannot be decrypted.
  - app: lobby
    rule: unknown-field
    object: Secret/lobby-ts-oauth
    was: warning
    label: wrong
    cause: sops
    harmfulFix: true
    why: Flux decrypts the Secret before it applies it; without the sops block it cannot be decrypted.
