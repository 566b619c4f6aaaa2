#!/bin/bash
# Dumps a consistent snapshot of all databases and accounts.
set -euo pipefail
. /scripts/lib.sh
. /scripts/login.sh
. /scripts/dump-check.sh
. /scripts/dump-values.sh

dumped_tables="table_schema NOT IN ($SYSTEM_DATABASES)"

connect() {
  client --host="$PRIMARY_HOST" "${TLS_OPTIONS[@]}" "$@"
}

query() {
  connect --raw <<< "$SESSION $1"
}

# With LOCK TABLES in the dump, a client could not fill a table whose default uses a sequence.
# e2e/servers/databases/mysql-copies/loads.ts tests this.
run_dump() {
  mariadb-dump --user=root --host="$PRIMARY_HOST" "${TLS_OPTIONS[@]}" --default-character-set=utf8mb4 --max-allowed-packet=1G \
    --max-statement-time=0 --all-databases --routines --events --hex-blob --single-transaction --skip-add-locks "$history" "$@"
}

print_dump() {
  {
    print_databases
    # restore.sh changes no rights in a dump with this line.
    echo '-- cdk8s-stateful backup'
  } | gzip
}

wait_before_backup "$PRIMARY_HOST"
check_row_limit --user=root --host="$PRIMARY_HOST" "${TLS_OPTIONS[@]}"
history=$(history_option query TRUE)
name_unsafe_tables query "$dumped_tables"
write_exact_backup
