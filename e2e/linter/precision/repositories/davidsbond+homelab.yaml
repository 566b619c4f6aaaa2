name: davidsbond/homelab
commit: bb60f613cc1ffeaa144d4f238746bf8f458aa4a2
sample: third
owner: individual
apps:
  - { name: nats, kustomize: manifests/nats }
labels:
  - app: nats
    rule: pre-stop-within-grace
    object: StatefulSet/nats
    was: error
    label: wrong
    cause: lame-duck-hook
    why: The hook sleeps only after it has told NATS to shut down in lame duck mode, so the sleep does not delay the shutdown.
