name: openbao/openbao-helm
commit: 0de71b7f9049623f7449acd44ed4a013d4ba589c
sample: first
owner: organization
apps:
  - { name: openbao, helm: charts/openbao }
labels:
  - app: openbao
    rule: client-service-hides-not-ready
    object: Service/openbao
    was: warning
    label: unwanted
    cause: sealed-pod
    why: The chart does this on purpose, and with one pod there is no ready pod to prefer.
