#!/bin/bash
# Creates missing roles and the application's database, sets the passwords from the Secrets, and applies the options of the `database` prop.
set -euo pipefail
. /scripts/lib.sh
. /scripts/rights.sh

if [ -e /run/metrics/password ]; then
  METRICS_PASSWORD=$(cat /run/metrics/password)
  export METRICS_PASSWORD
fi
options=${APP_OPTIONS:-}
REPLICATION_PASSWORD=$(replication_password) as_administrator postgres --set locale="$(locale_clause "$options")" --file=/scripts/accounts.sql
if [ -n "${APP_USER:-}" ]; then
  declare_user "$APP_USER" "$options"
  hand_over "$POSTGRES_DB" "$APP_USER" "$options"
fi
