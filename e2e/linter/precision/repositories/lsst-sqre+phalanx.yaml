name: lsst-sqre/phalanx
commit: 650a0ef2cb4428baf8412f4f762eddb2854e00d1
sample: second
owner: organization
apps:
  - { name: atlantis, helm: applications/atlantis, values: [applications/atlantis/values-roundtable-prod.yaml], set: { global.host: example.org, global.baseUrl: https://example.org, global.vaultSecretsPath: secret/phalanx } }
  - { name: butler-writer-service, helm: applications/butler-writer-service, values: [applications/butler-writer-service/values-usdfprod-prompt-processing.yaml], set: { global.host: example.org, global.baseUrl: https://example.org, global.vaultSecretsPath: secret/phalanx } }
  - { name: mobu, helm: applications/mobu, values: [applications/mobu/values-idfprod.yaml], set: { global.host: example.org, global.baseUrl: https://example.org, global.vaultSecretsPath: secret/phalanx } }
  - { name: prompt-pub, helm: applications/prompt-pub, values: [applications/prompt-pub/values-usdfprod-prompt-processing.yaml], set: { global.host: example.org, global.baseUrl: https://example.org, global.vaultSecretsPath: secret/phalanx } }
  - { name: rapid-analysis, helm: applications/rapid-analysis, values: [applications/rapid-analysis/values-summit.yaml], set: { global.host: example.org, global.baseUrl: https://example.org, global.vaultSecretsPath: secret/phalanx } }
labels:
  - app: atlantis
    rule: startup-probe-recovery
    object: StatefulSet/atlantis
    was: warning
    label: useful
    cause: short-probe
    why: 12 s is a very small start budget, and raising it costs nothing.
  - app: rapid-analysis
    rule: revision-history-zero
    object: StatefulSet/s-latiss-run-step-1b-worker-gather1bset
    was: warning
    label: unwanted
    cause: no-history
    why: Written on purpose in an Argo CD repository that rolls back with Git.
  - app: rapid-analysis
    rule: pdb-present
    object: StatefulSet/s-latiss-run-step-1b-worker-gather1bset
    was: warning
    label: unwanted
    cause: queue-workers
    why: Queue workers without port, Service or claim; one eviction at a time would only slow drains.
  - app: rapid-analysis
    rule: spread-present
    object: StatefulSet/s-latiss-run-step-1b-worker-gather1bset
    was: warning
    label: unwanted
    cause: queue-workers
    why: Queue workers without port, Service or claim.
  - app: rapid-analysis
    rule: revision-history-zero
    object: StatefulSet/s-latiss-run-sfm-runner-workerset
    was: warning
    label: unwanted
    cause: no-history
    why: Written on purpose in an Argo CD repository that rolls back with Git.
  - app: rapid-analysis
    rule: pdb-present
    object: StatefulSet/s-latiss-run-sfm-runner-workerset
    was: warning
    label: unwanted
    cause: queue-workers
    why: Queue workers without port, Service or claim; one eviction at a time would only slow drains.
  - app: rapid-analysis
    rule: spread-present
    object: StatefulSet/s-latiss-run-sfm-runner-workerset
    was: warning
    label: unwanted
    cause: queue-workers
    why: Queue workers without port, Service or claim.
  - app: rapid-analysis
    rule: revision-history-zero
    object: StatefulSet/s-lsstcam-run-backlog-worker-backlogset
    was: warning
    label: unwanted
    cause: no-history
    why: Written on purpose in an Argo CD repository that rolls back with Git.
  - app: rapid-analysis
    rule: pdb-present
    object: StatefulSet/s-lsstcam-run-backlog-worker-backlogset
    was: warning
    label: unwanted
    cause: queue-workers
    why: Queue workers without port, Service or claim; one eviction at a time would only slow drains.
  - app: rapid-analysis
    rule: spread-present
    object: StatefulSet/s-lsstcam-run-backlog-worker-backlogset
    was: warning
    label: unwanted
    cause: queue-workers
    why: Queue workers without port, Service or claim.
  - app: rapid-analysis
    rule: revision-history-zero
    object: StatefulSet/s-lsstcam-run-nightly-worker-gatherrollupset
    was: warning
    label: unwanted
    cause: no-history
    why: Written on purpose in an Argo CD repository that rolls back with Git.
  - app: rapid-analysis
    rule: revision-history-zero
    object: StatefulSet/s-lsstcam-run-step-1b-worker-gather1bset
    was: warning
    label: unwanted
    cause: no-history
    why: Written on purpose in an Argo CD repository that rolls back with Git.
  - app: rapid-analysis
    rule: pdb-present
    object: StatefulSet/s-lsstcam-run-step-1b-worker-gather1bset
    was: warning
    label: unwanted
    cause: queue-workers
    why: Queue workers without port, Service or claim; one eviction at a time would only slow drains.
  - app: rapid-analysis
    rule: spread-present
    object: StatefulSet/s-lsstcam-run-step-1b-worker-gather1bset
    was: warning
    label: unwanted
    cause: queue-workers
    why: Queue workers without port, Service or claim.
  - app: rapid-analysis
    rule: env-name-unique
    object: StatefulSet/s-lsstcam-run-step-1b-worker-gather1bset
    count: 19
    was: warning
    label: useful
    cause: variables-printed-twice
    harmfulFix: true
    why: One template bug prints the variables twice; removing one copy with client-side apply drops both until the next apply (reproduced).
  - app: rapid-analysis
    rule: revision-history-zero
    object: StatefulSet/s-lsstcam-run-step-1b-aos-worker-gather1baosset
    was: warning
    label: unwanted
    cause: no-history
    why: Written on purpose in an Argo CD repository that rolls back with Git.
  - app: rapid-analysis
    rule: pdb-present
    object: StatefulSet/s-lsstcam-run-step-1b-aos-worker-gather1baosset
    was: warning
    label: unwanted
    cause: queue-workers
    why: Queue workers without port, Service or claim; one eviction at a time would only slow drains.
  - app: rapid-analysis
    rule: spread-present
    object: StatefulSet/s-lsstcam-run-step-1b-aos-worker-gather1baosset
    was: warning
    label: unwanted
    cause: queue-workers
    why: Queue workers without port, Service or claim.
  - app: rapid-analysis
    rule: revision-history-zero
    object: StatefulSet/s-lsstcam-run-sfm-runner-workerset
    was: warning
    label: unwanted
    cause: no-history
    why: Written on purpose in an Argo CD repository that rolls back with Git.
  - app: rapid-analysis
    rule: pdb-present
    object: StatefulSet/s-lsstcam-run-sfm-runner-workerset
    was: warning
    label: unwanted
    cause: queue-workers
    why: Queue workers without port, Service or claim; one eviction at a time would only slow drains.
  - app: rapid-analysis
    rule: spread-present
    object: StatefulSet/s-lsstcam-run-sfm-runner-workerset
    was: warning
    label: wrong
    cause: more-pods-than-fit-a-node
    why: 410 pods that request one CPU and 4G each cannot all run on one node.
  - app: rapid-analysis
    rule: revision-history-zero
    object: StatefulSet/s-lsstcam-run-aos-worker-aosworkerset
    was: warning
    label: unwanted
    cause: no-history
    why: Written on purpose in an Argo CD repository that rolls back with Git.
  - app: rapid-analysis
    rule: pdb-present
    object: StatefulSet/s-lsstcam-run-aos-worker-aosworkerset
    was: warning
    label: unwanted
    cause: queue-workers
    why: Queue workers without port, Service or claim; one eviction at a time would only slow drains.
  - app: rapid-analysis
    rule: spread-present
    object: StatefulSet/s-lsstcam-run-aos-worker-aosworkerset
    was: warning
    label: unwanted
    cause: queue-workers
    why: Queue workers without port, Service or claim.
  - app: rapid-analysis
    rule: image-tag-fixed
    object: StatefulSet/redis
    was: warning
    label: useful
    cause: redis-latest
    why: Redis with an append-only file on a claim runs the tag latest.
