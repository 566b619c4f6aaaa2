name: kiwix/operations
commit: b4a22892c9bd3745bea8ad2e894ae867e87b0a23
sample: third
owner: organization
apps:
  - { name: mirrors-qa, files: [mirrors-qa] }
  - { name: nautilus, files: [nautilus] }
  - { name: stats, files: [stats] }
  - { name: zim-load-balancer, files: [zim/load-balancer] }
  - { name: zimfarm, files: [zimfarm] }
  - { name: zimit, files: [zimit] }
labels:
  - app: mirrors-qa
    rule: mount-root-not-empty
    object: StatefulSet/api-db-sts
    was: warning
    label: wrong
    cause: local-directory
    why: The claim is bound to a local PersistentVolume in the input, which is a directory below /data and not the root of a new file system.
  - app: mirrors-qa
    rule: mount-root-not-empty
    object: StatefulSet/ui-db-sts
    was: warning
    label: wrong
    cause: local-directory
    why: The claim is bound to a local PersistentVolume in the input, which is a directory below /data and not the root of a new file system.
  - app: nautilus
    rule: mount-root-not-empty
    object: StatefulSet/api-db-sts
    was: warning
    label: wrong
    cause: local-directory
    why: The claim is bound to a local PersistentVolume in the input, which is a directory below /data and not the root of a new file system.
  - app: zimfarm
    rule: mount-root-not-empty
    object: StatefulSet/api-postgres-db-sts
    was: warning
    label: wrong
    cause: local-directory
    why: The claim is bound to a local PersistentVolume in the input, which is a directory below /data and not the root of a new file system.
  - app: zimit
    rule: mount-root-not-empty
    object: StatefulSet/api-postgres-db-deployment
    was: warning
    label: wrong
    cause: local-directory
    why: The claim is bound to a local PersistentVolume in the input, which is a directory below /data and not the root of a new file system.
