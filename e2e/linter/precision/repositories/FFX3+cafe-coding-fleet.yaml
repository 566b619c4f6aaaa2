name: FFX3/cafe-coding-fleet
commit: 8035b386a8d0b5a0551944da57ccdde52470257d
sample: set-aside
owner: individual
apps:
  - { name: postgres, files: [apps/postgres/namespace.yaml, apps/postgres/pv.yaml, apps/postgres/pvc.yaml, apps/postgres/secret.enc.yaml, apps/postgres/service.yaml, apps/postgres/statefulset.yaml] }
  - {
      name: twenty,
      files:
        [
          apps/twenty/ingress.yaml,
          apps/twenty/namespace.yaml,
          apps/twenty/redis/pv.yaml,
          apps/twenty/redis/pvc.yaml,
          apps/twenty/redis/service.yaml,
          apps/twenty/redis/statefulset.yaml,
          apps/twenty/secret.enc.yaml,
          apps/twenty/server/deployment.yaml,
          apps/twenty/server/pv.yaml,
          apps/twenty/server/pvc.yaml,
          apps/twenty/server/service.yaml,
          apps/twenty/worker/deployment.yaml,
        ],
    }
labels: []
