kind: StatefulSet
metadata: &m {labels: *m}
