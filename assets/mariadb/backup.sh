#!/bin/bash
# Dumps a consistent snapshot of all databases and accounts.
set -euo pipefail
. /scripts/lib.sh
. /scripts/login.sh
. /scripts/dump-check.sh
. /scripts/dump-omissions.sh

dumped_tables="table_schema NOT IN ($SYSTEM_DATABASES)"

query() {
  client --host="$PRIMARY_HOST" "${TLS_OPTIONS[@]}" --raw <<< "$SESSION $1"
}

print_dump() {
  {
    # With LOCK TABLES in the dump, a client could not fill a table whose default uses a sequence.
    # e2e/servers/databases/mysql-copies/loads.ts tests this.
    mariadb-dump --user=root --host="$PRIMARY_HOST" "${TLS_OPTIONS[@]}" --default-character-set=utf8mb4 --max-allowed-packet=1G \
      --max-statement-time=0 --all-databases --routines --events --hex-blob --single-transaction --skip-add-locks "$history"
    # restore.sh changes no rights in a dump with this line.
    echo '-- cdk8s-stateful backup'
  } | gzip
}

wait_before_backup "$PRIMARY_HOST"
check_row_limit --user=root --host="$PRIMARY_HOST" "${TLS_OPTIONS[@]}"
history=$(history_option query TRUE)
name_unsafe_tables query "$dumped_tables"
name_changed_columns "$dumped_tables"
write_backup
