name: opensourceways/infra-mindspore
commit: 6feaa89828e2dc5b3ced8cb0fcafcab179da03e4
sample: set-aside
owner: organization
apps:
  - { name: jenkins-arm-slave, kustomize: applications/jenkins-arm-slave }
  - { name: jenkins-x86-slave, kustomize: applications/jenkins-x86-slave }
  - { name: mail, kustomize: applications/mail }
labels:
  - app: jenkins-arm-slave
    rule: api-version-served
    object: StatefulSet/arm-centos-slaves
    was: error
    label: useful
    cause: apps-v1beta1
    why: The cluster evidently still serves apps/v1beta1, but it cannot be upgraded until the manifests use apps/v1.
  - app: jenkins-arm-slave
    rule: api-version-served
    object: StatefulSet/arm-euleros-slaves
    was: error
    label: useful
    cause: apps-v1beta1
    why: The cluster evidently still serves apps/v1beta1, but it cannot be upgraded until the manifests use apps/v1.
  - app: jenkins-arm-slave
    rule: api-version-served
    object: StatefulSet/arm-ubuntu-slaves
    was: error
    label: useful
    cause: apps-v1beta1
    why: The cluster evidently still serves apps/v1beta1, but it cannot be upgraded until the manifests use apps/v1.
  - app: jenkins-arm-slave
    rule: pdb-present
    object: StatefulSet/arm-centos-slaves
    was: warning
    label: unwanted
    cause: build-agents
    why: The pods are interchangeable Jenkins agents that serve no clients, and builds wait in the queue while they are away.
  - app: jenkins-arm-slave
    rule: pdb-present
    object: StatefulSet/arm-euleros-slaves
    was: warning
    label: unwanted
    cause: build-agents
    why: The pods are interchangeable Jenkins agents that serve no clients, and builds wait in the queue while they are away.
  - app: jenkins-arm-slave
    rule: pdb-present
    object: StatefulSet/arm-ubuntu-slaves
    was: warning
    label: unwanted
    cause: build-agents
    why: The pods are interchangeable Jenkins agents that serve no clients, and builds wait in the queue while they are away.
  - app: jenkins-arm-slave
    rule: readiness-probe-present
    object: StatefulSet/arm-centos-slaves
    was: warning
    label: unwanted
    cause: build-agents
    why: Jenkins agents connect to their controller and receive no traffic from a Service.
  - app: jenkins-arm-slave
    rule: readiness-probe-present
    object: StatefulSet/arm-euleros-slaves
    was: warning
    label: unwanted
    cause: build-agents
    why: Jenkins agents connect to their controller and receive no traffic from a Service.
  - app: jenkins-arm-slave
    rule: readiness-probe-present
    object: StatefulSet/arm-ubuntu-slaves
    was: warning
    label: unwanted
    cause: build-agents
    why: Jenkins agents connect to their controller and receive no traffic from a Service.
  - app: jenkins-arm-slave
    rule: shared-claim-in-template
    object: StatefulSet/arm-centos-slaves
    was: error
    label: unwanted
    cause: shared-build-data
    harmfulFix: true
    why: The claim is a network file system that the agents share on purpose, next to a workspace volume for each pod.
  - app: jenkins-arm-slave
    rule: shared-claim-in-template
    object: StatefulSet/arm-euleros-slaves
    was: error
    label: unwanted
    cause: shared-build-data
    harmfulFix: true
    why: The claim is a network file system that the agents share on purpose, next to a workspace volume for each pod.
  - app: jenkins-arm-slave
    rule: shared-claim-in-template
    object: StatefulSet/arm-ubuntu-slaves
    was: error
    label: unwanted
    cause: shared-build-data
    harmfulFix: true
    why: The claim is a network file system that the agents share on purpose, next to a workspace volume for each pod.
  - app: jenkins-arm-slave
    rule: spread-present
    object: StatefulSet/arm-centos-slaves
    was: warning
    label: unwanted
    cause: build-agents
    why: The pods are interchangeable Jenkins agents whose placement follows their large resource requests.
  - app: jenkins-arm-slave
    rule: spread-present
    object: StatefulSet/arm-euleros-slaves
    was: warning
    label: unwanted
    cause: build-agents
    why: The pods are interchangeable Jenkins agents whose placement follows their large resource requests.
  - app: jenkins-arm-slave
    rule: spread-present
    object: StatefulSet/arm-ubuntu-slaves
    was: warning
    label: unwanted
    cause: build-agents
    why: The pods are interchangeable Jenkins agents whose placement follows their large resource requests.
  - app: jenkins-x86-slave
    rule: api-version-served
    object: StatefulSet/x86-centos-slaves
    was: error
    label: useful
    cause: apps-v1beta1
    why: The cluster evidently still serves apps/v1beta1, but it cannot be upgraded until the manifests use apps/v1.
  - app: jenkins-x86-slave
    rule: api-version-served
    object: StatefulSet/x86-check-slaves
    was: error
    label: useful
    cause: apps-v1beta1
    why: The cluster evidently still serves apps/v1beta1, but it cannot be upgraded until the manifests use apps/v1.
  - app: jenkins-x86-slave
    rule: api-version-served
    object: StatefulSet/x86-euleros-slaves
    was: error
    label: useful
    cause: apps-v1beta1
    why: The cluster evidently still serves apps/v1beta1, but it cannot be upgraded until the manifests use apps/v1.
  - app: jenkins-x86-slave
    rule: api-version-served
    object: StatefulSet/x86-generic-slaves
    was: error
    label: useful
    cause: apps-v1beta1
    why: The cluster evidently still serves apps/v1beta1, but it cannot be upgraded until the manifests use apps/v1.
  - app: jenkins-x86-slave
    rule: api-version-served
    object: StatefulSet/x86-ubuntu-slaves
    was: error
    label: useful
    cause: apps-v1beta1
    why: The cluster evidently still serves apps/v1beta1, but it cannot be upgraded until the manifests use apps/v1.
  - app: jenkins-x86-slave
    rule: pdb-present
    object: StatefulSet/x86-centos-slaves
    was: warning
    label: unwanted
    cause: build-agents
    why: The pods are interchangeable Jenkins agents that serve no clients, and builds wait in the queue while they are away.
  - app: jenkins-x86-slave
    rule: pdb-present
    object: StatefulSet/x86-check-slaves
    was: warning
    label: unwanted
    cause: build-agents
    why: The pods are interchangeable Jenkins agents that serve no clients, and builds wait in the queue while they are away.
  - app: jenkins-x86-slave
    rule: pdb-present
    object: StatefulSet/x86-euleros-slaves
    was: warning
    label: unwanted
    cause: build-agents
    why: The pods are interchangeable Jenkins agents that serve no clients, and builds wait in the queue while they are away.
  - app: jenkins-x86-slave
    rule: pdb-present
    object: StatefulSet/x86-generic-slaves
    was: warning
    label: unwanted
    cause: build-agents
    why: The pods are interchangeable Jenkins agents that serve no clients, and builds wait in the queue while they are away.
  - app: jenkins-x86-slave
    rule: pdb-present
    object: StatefulSet/x86-ubuntu-slaves
    was: warning
    label: unwanted
    cause: build-agents
    why: The pods are interchangeable Jenkins agents that serve no clients, and builds wait in the queue while they are away.
  - app: jenkins-x86-slave
    rule: readiness-probe-present
    object: StatefulSet/x86-centos-slaves
    was: warning
    label: unwanted
    cause: build-agents
    why: Jenkins agents connect to their controller and receive no traffic from a Service.
  - app: jenkins-x86-slave
    rule: readiness-probe-present
    object: StatefulSet/x86-check-slaves
    was: warning
    label: unwanted
    cause: build-agents
    why: Jenkins agents connect to their controller and receive no traffic from a Service.
  - app: jenkins-x86-slave
    rule: readiness-probe-present
    object: StatefulSet/x86-euleros-slaves
    was: warning
    label: unwanted
    cause: build-agents
    why: Jenkins agents connect to their controller and receive no traffic from a Service.
  - app: jenkins-x86-slave
    rule: readiness-probe-present
    object: StatefulSet/x86-generic-slaves
    was: warning
    label: unwanted
    cause: build-agents
    why: Jenkins agents connect to their controller and receive no traffic from a Service.
  - app: jenkins-x86-slave
    rule: readiness-probe-present
    object: StatefulSet/x86-ubuntu-slaves
    was: warning
    label: unwanted
    cause: build-agents
    why: Jenkins agents connect to their controller and receive no traffic from a Service.
  - app: jenkins-x86-slave
    rule: service-host-namespace
    object: StatefulSet/x86-centos-slaves
    was: warning
    label: wrong
    cause: external-name-alias
    why: Jenkins does run in jenkins-master, and the Service in jenkins is only an ExternalName alias for it.
  - app: jenkins-x86-slave
    rule: service-host-namespace
    object: StatefulSet/x86-check-slaves
    was: warning
    label: wrong
    cause: external-name-alias
    why: Jenkins does run in jenkins-master, and the Service in jenkins is only an ExternalName alias for it.
  - app: jenkins-x86-slave
    rule: service-host-namespace
    object: StatefulSet/x86-euleros-slaves
    was: warning
    label: wrong
    cause: external-name-alias
    why: Jenkins does run in jenkins-master, and the Service in jenkins is only an ExternalName alias for it.
  - app: jenkins-x86-slave
    rule: service-host-namespace
    object: StatefulSet/x86-generic-slaves
    was: warning
    label: wrong
    cause: external-name-alias
    why: Jenkins does run in jenkins-master, and the Service in jenkins is only an ExternalName alias for it.
  - app: jenkins-x86-slave
    rule: service-host-namespace
    object: StatefulSet/x86-ubuntu-slaves
    was: warning
    label: wrong
    cause: external-name-alias
    why: Jenkins does run in jenkins-master, and the Service in jenkins is only an ExternalName alias for it.
  - app: jenkins-x86-slave
    rule: shared-claim-in-template
    object: StatefulSet/x86-centos-slaves
    was: error
    label: unwanted
    cause: shared-build-data
    harmfulFix: true
    why: The claim is a network file system that the agents share on purpose, next to a workspace volume for each pod.
  - app: jenkins-x86-slave
    rule: shared-claim-in-template
    object: StatefulSet/x86-check-slaves
    was: error
    label: unwanted
    cause: shared-build-data
    harmfulFix: true
    why: The claim is a network file system that the agents share on purpose, next to a workspace volume for each pod.
  - app: jenkins-x86-slave
    rule: shared-claim-in-template
    object: StatefulSet/x86-euleros-slaves
    was: error
    label: unwanted
    cause: shared-build-data
    harmfulFix: true
    why: The claim is a network file system that the agents share on purpose, next to a workspace volume for each pod.
  - app: jenkins-x86-slave
    rule: shared-claim-in-template
    object: StatefulSet/x86-generic-slaves
    was: error
    label: unwanted
    cause: shared-build-data
    harmfulFix: true
    why: The claim is a network file system that the agents share on purpose, next to a workspace volume for each pod.
  - app: jenkins-x86-slave
    rule: shared-claim-in-template
    object: StatefulSet/x86-ubuntu-slaves
    was: error
    label: unwanted
    cause: shared-build-data
    harmfulFix: true
    why: The claim is a network file system that the agents share on purpose, next to a workspace volume for each pod.
  - app: jenkins-x86-slave
    rule: spread-present
    object: StatefulSet/x86-centos-slaves
    was: warning
    label: unwanted
    cause: build-agents
    why: The pods are interchangeable Jenkins agents whose placement follows their large resource requests.
  - app: jenkins-x86-slave
    rule: spread-present
    object: StatefulSet/x86-check-slaves
    was: warning
    label: unwanted
    cause: build-agents
    why: The pods are interchangeable Jenkins agents whose placement follows their large resource requests.
  - app: jenkins-x86-slave
    rule: spread-present
    object: StatefulSet/x86-euleros-slaves
    was: warning
    label: unwanted
    cause: build-agents
    why: The pods are interchangeable Jenkins agents whose placement follows their large resource requests.
  - app: jenkins-x86-slave
    rule: spread-present
    object: StatefulSet/x86-generic-slaves
    was: warning
    label: unwanted
    cause: build-agents
    why: The pods are interchangeable Jenkins agents whose placement follows their large resource requests.
  - app: jenkins-x86-slave
    rule: spread-present
    object: StatefulSet/x86-ubuntu-slaves
    was: warning
    label: unwanted
    cause: build-agents
    why: The pods are interchangeable Jenkins agents whose placement follows their large resource requests.
  - app: mail
    rule: api-version-served
    object: StatefulSet/mailman-core
    was: error
    label: useful
    cause: apps-v1beta1
    why: The cluster evidently still serves apps/v1beta1, but it cannot be upgraded until the manifests use apps/v1.
  - app: mail
    rule: api-version-served
    object: StatefulSet/mailman-database
    was: error
    label: useful
    cause: apps-v1beta1
    why: The cluster evidently still serves apps/v1beta1, but it cannot be upgraded until the manifests use apps/v1.
  - app: mail
    rule: api-version-served
    object: StatefulSet/mailman-exim4
    was: error
    label: useful
    cause: apps-v1beta1
    why: The cluster evidently still serves apps/v1beta1, but it cannot be upgraded until the manifests use apps/v1.
  - app: mail
    rule: workload-selector-overlap
    object: StatefulSet/mailman-core
    was: error
    label: unwanted
    cause: shared-mail-label
    why: The workloads share the label for one headless Service, no budget or autoscaler selects it, and owner references keep their pods apart.
  - app: mail
    rule: workload-selector-overlap
    object: StatefulSet/mailman-database
    was: error
    label: unwanted
    cause: shared-mail-label
    why: The workloads share the label for one headless Service, no budget or autoscaler selects it, and owner references keep their pods apart.
