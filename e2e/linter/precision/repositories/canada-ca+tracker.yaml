name: canada-ca/tracker
commit: edff3df10077209d0722d5c05cf24c082012e9d2
sample: third
owner: organization
apps:
  - { name: production, kustomize: k8s/infrastructure/overlays/production }
labels:
  - app: production
    rule: field-values
    object: NetworkPolicy/restrict-instance-metadata
    was: warning
    label: useful
    cause: cidr-host-bits
    harmfulFix: true
    why: The policy means 0.0.0.0/0 and should say so, but the suggested 10.0.0.0/8 is a different range that does not contain its exception.
  - app: production
    rule: liveness-differs-from-readiness
    object: StatefulSet/nats
    was: warning
    label: useful
    cause: jetstream-probe
    why: The /healthz endpoint fails while JetStream recovers its streams, and the probe allows about 40 seconds for a volume of 28 GiB.
