name: vernemq/docker-vernemq
commit: 84855d5c814775e9e9cd73c8f0195251737bdac6
sample: first
owner: organization
apps:
  - { name: vernemq, helm: helm/vernemq }
labels:
  - app: vernemq
    rule: volume-valid
    object: StatefulSet/vernemq
    was: warning
    label: unwanted
    cause: persistence-off
    why: Persistence is off by default in this chart, so an emptyDir is what is meant.
