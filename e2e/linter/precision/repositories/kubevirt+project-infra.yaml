name: kubevirt/project-infra
commit: 2c863fd10cfd01aa767a9a202465f3ac39c98da9
sample: third
owner: organization
apps:
  - { name: ci-search, kustomize: github/ci/services/ci-search/overlays/production }
labels:
  - app: ci-search
    rule: image-tag-fixed
    object: StatefulSet/search
    was: warning
    label: useful
    cause: upstream-latest
    why: The image follows another project's latest build, and the history has a repair for a flag that a new build began to require.
  - app: ci-search
    rule: readiness-probe-present
    object: StatefulSet/search
    was: warning
    label: useful
    cause: no-readiness
    why: Two pods serve a public site, and without a probe a rollout can replace both before either one answers.
  - app: ci-search
    rule: service-name-set
    object: StatefulSet/search
    was: warning
    label: unwanted
    cause: no-pod-names
    why: The two pods index independently behind an ordinary Service, and nothing uses their DNS names.
  - app: ci-search
    rule: spread-present
    object: StatefulSet/search
    was: warning
    label: unwanted
    cause: default-spreading
    why: This is a search tool for CI logs with an index that can be rebuilt, and the scheduler's default spreading is enough for it.
