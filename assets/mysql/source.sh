#!/bin/bash
# Reads the running server of RestoreSource.fromServer(). See copy.sh. It needs no global privilege, and changes nothing there.
set -euo pipefail
shopt -s inherit_errexit
. /scripts/lib.sh

export MYSQL_PWD=${SOURCE_PASSWORD:-}
LOGIN=("--host=$SOURCE_HOST" "--port=${SOURCE_PORT:-3306}" "--user=${SOURCE_USER:-root}" --protocol=TCP --default-character-set=utf8mb4 --get-server-public-key)
if [ -n "${SOURCE_CA:-}" ]; then
  LOGIN+=(--ssl-mode=VERIFY_IDENTITY "--ssl-ca=$SOURCE_CA")
elif [ -n "${SOURCE_TLS:-}" ]; then
  LOGIN+=(--ssl-mode=REQUIRED)
fi

query() {
  timeout 300 mysql "${LOGIN[@]}" --connect-timeout=10 --batch --raw --skip-column-names <<< "$SESSION $1"
}

all_databases() {
  query "SELECT schema_name FROM information_schema.schemata
    WHERE schema_name NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema') AND schema_name NOT LIKE '#mysql50#%' ORDER BY 1"
}

# The databases as a list of SQL.
listed() {
  local database list=
  for database in "${databases[@]}"; do list+=,$(quote "$database"); done
  echo "${list#,}"
}

# Without the privilege PROCESS, the list has only the sessions of the same user. The others are seen by their writes.
writers() {
  query "SELECT 'This server is read-only, as a replica is, which does not see the clients of its primary. Name the primary as the host.'
    FROM DUAL WHERE @@read_only AND EXISTS (SELECT 1 FROM information_schema.processlist WHERE user = 'system user');
    SELECT DISTINCT CONCAT('user ', user, IFNULL(CONCAT(' in the database ', db), ''), ', from ', SUBSTRING_INDEX(host, ':', 1))
    FROM information_schema.processlist
    WHERE id <> CONNECTION_ID() AND command NOT IN ('Daemon', 'Connect', 'Binlog Dump', 'Binlog Dump GTID') AND user <> 'system user'
      AND (db IN ($(listed)) OR (db IS NULL AND host <> 'localhost' AND host NOT LIKE 'localhost:%')) ORDER BY 1"
}

changes() {
  query "/*!80000 SET information_schema_stats_expiry = 0 */;
    SELECT COUNT(*), MAX(create_time), MAX(update_time) FROM information_schema.tables WHERE table_schema IN ($(listed))"
}

dump() {
  mysqldump "${LOGIN[@]}" --max-allowed-packet=1G --init-command='/*!50708 SET SESSION max_execution_time = 0 */' --single-transaction \
    --set-gtid-purged=OFF --no-tablespaces --column-statistics=0 --routines --events --hex-blob --databases -- "${databases[@]}" | gzip --fast > "$1"
  echo "Copied databases: ${databases[*]}. Accounts are not copied." >&2
}

names=${SOURCE_DATABASES:-$(all_databases)}
[ -n "$names" ] || fail "The user sees no database to copy. To start empty, remove restoreFrom, and delete the PVC and the pod of the new server."
mapfile -t databases <<< "$names"
"$@"
