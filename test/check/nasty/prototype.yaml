kind: StatefulSet
apiVersion: apps/v1
metadata: {name: constructor, namespace: __proto__, labels: {__proto__: x, toString: y}}
spec:
  __proto__: {replicas: 3}
  serviceName: hasOwnProperty
  selector: {matchLabels: {__proto__: x, constructor: y}}
  template: {metadata: {labels: {__proto__: x, constructor: y}}, spec: {containers: [{name: valueOf, image: x}]}}
