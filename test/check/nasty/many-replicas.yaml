kind: StatefulSet
apiVersion: apps/v1
metadata: {name: a}
spec: {replicas: 2147483647, serviceName: a, selector: {matchLabels: {a: b}}, volumeClaimTemplates: [{metadata: {name: d}}], template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: x, args: ['--peers=a-{0..2147483647}.a,a-2147483646.a']}]}}}
