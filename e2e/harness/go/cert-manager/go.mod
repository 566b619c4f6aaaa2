// Pins the source of the CRDs. Nothing is built from it.
module cdk8s-stateful/e2e/cert-manager

go 1.26.0

require github.com/cert-manager/cert-manager v1.19.6
