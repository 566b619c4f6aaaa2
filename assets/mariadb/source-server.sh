# shellcheck shell=bash disable=SC2034,SC2154
# The parts of source.sh that are special to MariaDB. mysql/source-server.sh describes each name.

# The defaults of MariaDB 11.4 and 11.8. They differ in innodb_snapshot_isolation, which name_differences reports.
SETTINGS=(character_set_server=utf8mb4 collation_server=utf8mb4_uca1400_ai_ci event_scheduler=OFF explicit_defaults_for_timestamp=ON
  lower_case_table_names=0 max_allowed_packet=16777216 time_zone=SYSTEM transaction_isolation=REPEATABLE-READ tx_isolation=REPEATABLE-READ
  'sql_mode=STRICT_TRANS_TABLES,ERROR_FOR_DIVISION_BY_ZERO,NO_AUTO_CREATE_USER,NO_ENGINE_SUBSTITUTION')

# The entry point of the official image creates the user healthcheck, and Linux packages of MariaDB create the user mysql.
BUILT_IN_ACCOUNTS="user = 'mariadb.sys' OR (user IN ('healthcheck', 'mysql') AND host IN ('localhost', '127.0.0.1', '::1')) OR host = ''"
ROUTINE_PRIVILEGE='SHOW CREATE ROUTINE'

LOGIN+=(--skip-ssl-verify-server-cert)
[ -z "${SOURCE_CA:-}" ] || LOGIN+=(--ssl-verify-server-cert "--ssl-ca=$SOURCE_CA")

# The session's cipher is checked, because the client has no option that requires TLS without verifying the certificate.
# See MDEV-28634 in https://github.com/mariadb-corporation/mariadb-connector-c/pull/224
check_source() {
  local cipher
  [ -n "${SOURCE_TLS:-}" ] || return 0
  cipher=$(query "SHOW SESSION STATUS LIKE 'Ssl_cipher'")
  [[ $cipher = *$'\t'?* ]] || fail "The source does not offer TLS, which restoreFrom asks for."
}

has_same_accounts() {
  [[ $(query 'SELECT VERSION()') = *MariaDB* ]]
}

# Sources before 10.11 have no role PUBLIC.
# See https://mariadb.org/grant-to-public-in-mariadb/
has_no_common_writes() {
  ! query 'SHOW GRANTS FOR PUBLIC' &> /dev/null || cannot_write PUBLIC
}

# A role must exist before it is granted, so these lines come before all other rights.
role_statements() {
  local roles role
  if ! can_read_accounts; then
    # shellcheck disable=SC2016
    sed -nE 's/^GRANT (`[^ ]*`) TO .*/CREATE ROLE IF NOT EXISTS \1/p' <<< "$own_grants"
    return
  fi
  roles=$(query "SELECT CONCAT('\`', REPLACE(user, '\`', '\`\`'), '\`') FROM mysql.user WHERE is_role = 'Y' AND user <> 'PUBLIC' ORDER BY 1")
  while read -r role; do
    [ -z "$role" ] || printf '%s\n' "CREATE ROLE IF NOT EXISTS $role" "GRANT $role TO root@'%' WITH ADMIN OPTION"
  done <<< "$roles"
  while read -r role; do [ -z "$role" ] || query "SHOW GRANTS FOR $role"; done <<< "$roles"
  query 'SHOW GRANTS FOR PUBLIC' 2> /dev/null || true
}

dump_databases() {
  local history=--skip-dump-history
  check_row_limit "${LOGIN[@]}"
  # Only MariaDB 10.3 and later have system-versioned tables.
  # See https://mariadb.com/resources/blog/automatic-data-versioning-in-mariadb-server-10-3/
  if [ "$(query "SELECT COUNT(*) FROM information_schema.tables WHERE table_type = 'SYSTEM VERSIONED'")" != 0 ]; then
    history=$(history_option query "table_schema IN ($(listed))")
  fi
  print_databases
}

run_dump() {
  mariadb-dump "${LOGIN[@]}" --max-allowed-packet=1G --max-statement-time=0 --single-transaction --no-tablespaces \
    --routines --events --hex-blob "$history" "$@" --databases -- "${databases[@]}"
}

name_differences() {
  name_unsafe_tables query "table_schema IN ($(listed))"
  if [[ $(query "SHOW GLOBAL VARIABLES LIKE 'innodb_snapshot_isolation'") != *ON && $(mariadbd --version 2> /dev/null) != *' 11.4.'* ]]; then
    echo "Not copied: the server's setting innodb_snapshot_isolation=OFF. If your application needs it, add it to settings." >&2
  fi
}
