#!/bin/bash
# Dumps a consistent snapshot of all databases and accounts. The dump is read from the primary, so a backup never has stale data.
set -euo pipefail
. /scripts/lib.sh
. /scripts/login.sh
. /scripts/dump-check.sh
. /scripts/dump-omissions.sh
. /scripts/dump-values.sh

# shellcheck disable=SC2034 # The sourced scripts read it.
dumped_tables="table_schema NOT IN ($SYSTEM_DATABASES)"

connect() {
  client --host="$PRIMARY_HOST" "${TLS_OPTIONS[@]}" "$@"
}

query() {
  connect --raw <<< "$SESSION $1"
}

run_dump() {
  mysqldump --user=root --host="$PRIMARY_HOST" "${TLS_OPTIONS[@]}" --max-allowed-packet=1G --init-command="$NO_LIMITS" \
    --all-databases --ignore-table=mysql.cdk8s_origin --routines --events --hex-blob --single-transaction --set-gtid-purged=OFF "$@"
}

print_dump() {
  {
    print_databases
    query "$(read_only_databases_query TRUE)"
  } | gzip
}

wait_before_backup "$PRIMARY_HOST"
name_persisted_settings backup
write_exact_backup
