# shellcheck shell=bash disable=SC2034
# Variables and functions that the scripts of MariaDB share. shared.sh lists the environment variables that the scripts read.

SERVER=mariadbd CLIENT=mariadb ADMIN=mariadb-admin
. /scripts/shared.sh

# By default, the client verifies the server's self-generated certificate. That check fails for an account with no
# password or with two passwords.
# See https://mariadb.com/docs/server/security/encryption/data-in-transit-encryption/zero-configuration-ssl
TLS_OPTIONS=(--skip-ssl-verify-server-cert)
[ -z "${TLS_DIR:-}" ] || TLS_OPTIONS=(--ssl-verify-server-cert "--ssl-ca=$TLS_DIR/ca.crt")
# TLS_OPTIONS override the first option. Without the second, the client prints a statement that fails, which can contain a password.
CLIENT_OPTIONS=(--skip-ssl-verify-server-cert --loose-skip-print-query-on-error)

# The server becomes writable at the end of its --init-file.
SERVER_OPTIONS=(--read-only)
# The limits that only MariaDB has. Version 11.4 lacks the last two.
NO_LIMITS_OPTIONS+=(--max-statement-time=0 --idle-transaction-timeout=0 --idle-readonly-transaction-timeout=0 --idle-write-transaction-timeout=0
  "--max-session-mem-used=$UNLIMITED_MEMORY" "--tmp-disk-table-size=$UNLIMITED" --loose-max-tmp-session-space-usage=0 --loose-max-tmp-total-space-usage=0)
# The options of a temporary server that only the scripts use. Without TLS, that server starts seconds earlier, because it generates no key.
# See https://mariadb.com/docs/server/security/encryption/data-in-transit-encryption/zero-configuration-ssl
PRIVATE_OPTIONS=(--skip-networking --require-secure-transport=OFF --ssl-ca= --ssl-cert= --ssl-key= --skip-ssl --skip-log-bin
  --default-time-zone=SYSTEM --enforce-storage-engine= --strict-password-validation=OFF "${NO_LIMITS_OPTIONS[@]}"
  --secure-timestamp=NO --innodb-buffer-pool-load-at-startup=OFF --innodb-buffer-pool-dump-at-shutdown=OFF)

# A server that is still read-only has not finished its --init-file. After an error, the server skips the rest of that
# file and starts anyway.
# See handle_bootstrap_impl() in https://github.com/MariaDB/server/blob/003cb2f42477/sql/sql_parse.cc
check_writable() {
  local is_read_only
  is_read_only=$(client --execute='SELECT @@read_only') || return
  [[ $is_read_only =~ ^(0|OFF)$ ]] || fail "The server is read-only, or has not set up its accounts: see the error in its log."
}

# password_hash PASSWORD: prints the same as the SQL function PASSWORD(), which is the SHA-1 of the password's SHA-1. The script computes
# it because the server's logs, even the audit log, would show the argument of that function.
password_hash() {
  local escaped_bytes hash
  [ -n "$1" ] || return 0
  escaped_bytes=$(printf %s "$1" | sha1sum | sed -E 's/ .*//; s/../\\x&/g')
  hash=$(printf %b "$escaped_bytes" | sha1sum)
  hash=${hash%% *}
  echo "*${hash^^}"
}

# login_json PASSWORD: prints an SQL expression for the JSON with which mysql.global_priv stores this password.
login_json() {
  echo "JSON_OBJECT('plugin', 'mysql_native_password', 'authentication_string', '$(password_hash "$1")')"
}

# account_sql USER HOST_AS_SQL PASSWORD [SECOND_PASSWORD]: creates the account if it is missing, and sets its password.
# The SQL writes to mysql.global_priv directly, because a password validation plugin could refuse the Secret's password
# and so prevent every start.
# See https://mariadb.com/docs/server/reference/plugins/password-validation-plugins/password-validation
account_sql() {
  local others=NULL
  [ -z "${4:-}" ] || others="JSON_ARRAY(JSON_OBJECT(), $(login_json "$4"))"
  cat <<END
INSERT IGNORE INTO mysql.global_priv (user, host, priv) VALUES ('$1', $2, '{"access":0}');
UPDATE mysql.global_priv SET priv = JSON_MERGE_PATCH(priv, $(login_json "$3"),
  JSON_OBJECT('auth_or', $others, 'password_lifetime', 0, 'password_last_changed', UNIX_TIMESTAMP())) WHERE user = '$1' AND host = $2;
FLUSH PRIVILEGES;
END
}

root_sql() {
  local host
  for host in "'localhost'" "'%'"; do
    account_sql root "$host" "${MYSQL_PWD:-}"
    echo "GRANT ALL ON *.* TO root@$host WITH GRANT OPTION;"
  done
}

# The caller must have sourced rights.sh.
application_sql() {
  [ -n "${APP_USER:-}" ] || return 0
  account_sql "$APP_USER" "'%'" "${APP_PASSWORD:-}"
  grant_application_sql
  echo "CREATE DATABASE IF NOT EXISTS \`$APP_DATABASE\`;"
}

# start_private_server INIT_SQL OPTION...: runs a temporary server without clients, in which the scripts can log in.
start_private_server() {
  (umask 077 && printf '%s\n' "$SESSION" "$1" 'SET GLOBAL read_only = OFF;' > /tmp/private.sql)
  start_temporary_server "${@:2}" "${PRIVATE_OPTIONS[@]}" --init-file=/tmp/private.sql
  check_writable
}

# MariaDB does not upgrade system tables from an earlier version by itself.
# --force is needed after a restore, because the data directory then records the current version although its tables may be older.
# See https://mariadb.com/docs/server/clients-and-utilities/deployment-tools/mariadb-upgrade
upgrade_tables() {
  local output
  output=$(mariadb-upgrade --user=root --skip-ssl --force --silent "$@" 2>&1) || fail "mariadb-upgrade has failed: $output"
}

# check_row_limit LOGIN_OPTION...: fails if a session gets only the first rows of a result. mariadb-dump has no option that changes its
# session, and would write an incomplete dump without an error.
check_row_limit() {
  local limit
  limit=$("$CLIENT" "${CLIENT_OPTIONS[@]}" "$@" --batch --skip-column-names --execute='SELECT @@sql_select_limit LIMIT 1')
  # On a 32-bit server, the second value means that there is no limit.
  [[ $limit = "$UNLIMITED" || $limit = 4294967295 ]] ||
    fail "The server has sql_select_limit=$limit, so a dump could lack rows. Run SET GLOBAL sql_select_limit = DEFAULT, and let clients set it for their own sessions."
}

# history_option QUERY_COMMAND CONDITION: prints the option with which a dump includes the history of system-versioned tables.
# The history is skipped if a table that meets the condition is versioned by transaction ID, because --dump-history fails for such a table.
# See MDEV-29730 in https://github.com/MariaDB/server/blob/09b0680b998b/mysql-test/suite/versioning/r/data.result
history_option() {
  local tables
  tables=$("$1" "SELECT CONCAT(table_schema, '.', table_name) FROM information_schema.columns
    WHERE generation_expression = 'ROW START' AND data_type = 'bigint' AND $2 ORDER BY 1") || return
  if [ -z "$tables" ]; then
    echo --dump-history
  else
    echo "Warning: the dump has no history of system-versioned tables, because these keep theirs by transaction ID: ${tables//$'\n'/, }." >&2
    echo --skip-dump-history
  fi
}

# name_unsafe_tables QUERY_COMMAND CONDITION: warns about tables without transactions, because a dump is a consistent snapshot
# only of InnoDB tables.
# See https://mariadb.com/docs/server/clients-and-utilities/backup-restore-and-import-clients/mariadb-dump
name_unsafe_tables() {
  local tables
  tables=$("$1" "SELECT CONCAT(table_schema, '.', table_name) FROM information_schema.tables
    WHERE engine IN ('Aria', 'MyISAM', 'ARCHIVE', 'CSV') AND $2 ORDER BY 1") || return
  [ -z "$tables" ] || echo "Warning: these tables have no transactions, so a crash can damage them, and a dump may not match the other tables." \
    "Convert them with ALTER TABLE ... ENGINE=InnoDB: ${tables//$'\n'/, }." >&2
}
