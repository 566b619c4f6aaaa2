name: ClubCedille/k8s-cedille-production-v2
commit: 1a1849729baf2aa5d07d9723e938813493bb3183
sample: third
owner: organization
apps:
  - { name: applets-planifets-chatbot, kustomize: apps/applets/planifets-chatbot/prod }
  - { name: crabe-web, kustomize: apps/crabe/web/prod }
  - { name: habitek-wordpress, kustomize: apps/habitek/wordpress/prod }
  - { name: preci-wordpress, kustomize: apps/preci/wordpress/prod }
  - { name: trema, kustomize: apps/trema/prod }
  - { name: veloom-wordpress, kustomize: apps/veloom/wordpress/prod }
labels:
  - app: crabe-web
    rule: image-tag-fixed
    object: StatefulSet/mysql
    was: warning
    label: unwanted
    cause: image-updater
    why: Argo CD Image Updater follows this tag of the club's own image and deploys it by digest.
  - app: habitek-wordpress
    rule: image-tag-fixed
    object: StatefulSet/mysql
    was: warning
    label: useful
    cause: mysql-latest
    why: A restart can upgrade the MySQL data files, and the other WordPress sites of the repository pin a version.
  - app: preci-wordpress
    rule: image-tag-fixed
    object: StatefulSet/mysql
    was: warning
    label: useful
    cause: mysql-latest
    why: A restart can upgrade the MySQL data files, and the other WordPress sites of the repository pin a version.
