kind: StatefulSet
apiVersion: apps/v1
metadata: {name: a}
spec: {replicas: 99999999999999999999, ordinals: {start: 9007199254740993}, serviceName: a, selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {terminationGracePeriodSeconds: -1e300, containers: [{name: a, image: x}]}}}
---
kind: PodDisruptionBudget
apiVersion: policy/v1
metadata: {name: a}
spec: {maxUnavailable: 1e308, selector: {matchLabels: {a: b}}}
