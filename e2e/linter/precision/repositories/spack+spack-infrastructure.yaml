name: spack/spack-infrastructure
commit: 637a99d93e6f6842e3f649ca0eea7a0b575b4e5e
sample: set-aside
owner: organization
apps:
  - { name: gantry-spack-io, files: [k8s/production/spack/gantry-spack-io] }
labels:
  - app: gantry-spack-io
    rule: image-tag-fixed
    object: StatefulSet/spack-gantry
    was: warning
    label: unwanted
    cause: own-branch-tag
    why: The team deliberately follows the develop branch of its own app, with imagePullPolicy set to Always.
