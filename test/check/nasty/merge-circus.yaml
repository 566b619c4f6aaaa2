x: &x {kind: Service, spec: {a: 1}}
y: &y {<<: *x, b: 2}
kind: StatefulSet
metadata:
  <<: [*x, *y, {<<: *y, name: a}]
  name: b
  <<: *x
spec: {<<: *y, <<: *x}
