name: freeCodeCamp/infra
commit: e81c97da757704065221c6ddb30fa622a578fcd0
sample: set-aside
owner: organization
apps:
  - {
      name: artemis,
      helm: k3s/gxy-management/apps/artemis/charts/artemis,
      values: [k3s/gxy-management/apps/artemis/values.production.yaml],
      set:
        {
          secretEnv.R2_ENDPOINT: from-sops,
          secretEnv.R2_ACCESS_KEY_ID: from-sops,
          secretEnv.R2_SECRET_ACCESS_KEY: from-sops,
          secretEnv.GH_CLIENT_ID: from-sops,
          secretEnv.JWT_SIGNING_KEY: from-sops,
          secretEnv.VALKEY_PASSWORD: from-sops,
          secretEnv.POSTGRES_PASSWORD: from-sops,
          secretEnv.ARTEMIS_DB_PASSWORD: from-sops,
          secretEnv.HATCHET_DB_PASSWORD: from-sops,
        },
    }
  - { name: valkey, helm: k3s/gxy-management/apps/valkey/charts/valkey, values: [k3s/gxy-management/apps/valkey/values.production.yaml], set: { secretEnv.VALKEY_PASSWORD: from-sops } }
labels:
  - app: artemis
    rule: liveness-differs-from-readiness
    object: StatefulSet/artemis-postgresql
    was: warning
    label: useful
    cause: postgres-probe
    why: pg_isready fails during crash recovery, and the probe kills PostgreSQL after about a minute.
  - app: artemis
    rule: pdb-never-evictable
    object: PodDisruptionBudget/artemis-postgresql
    was: error
    label: unwanted
    cause: deliberate-drain-block
    why: A comment in the chart says that the budget is meant to block drains until an operator moves the pod.
  - app: valkey
    rule: pdb-never-evictable
    object: PodDisruptionBudget/valkey
    was: error
    label: unwanted
    cause: deliberate-drain-block
    why: A comment in the chart says that the budget is meant to block drains until an operator moves the pod.
  - app: valkey
    rule: vct-labels-stable
    object: StatefulSet/valkey
    count: 2
    was: warning
    label: useful
    cause: chart-labels-on-claim
    harmfulFix: true
    why: The next chart or app version is rejected, but removing the label from the existing StatefulSet is rejected too.
