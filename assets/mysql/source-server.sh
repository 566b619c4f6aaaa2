# shellcheck shell=bash disable=SC2034,SC2154 # source.sh has the variables.
# The parts of source.sh that are special to MySQL. mariadb/source-server.sh defines the same names.

# Settings of the server that change what an application's statements do, with their defaults in MySQL 8.4.
SETTINGS=(activate_all_roles_on_login=OFF character_set_server=utf8mb4 collation_server=utf8mb4_0900_ai_ci event_scheduler=ON
  explicit_defaults_for_timestamp=ON lower_case_table_names=0 mandatory_roles= partial_revokes=OFF time_zone=SYSTEM transaction_isolation=REPEATABLE-READ
  'sql_mode=ONLY_FULL_GROUP_BY,STRICT_TRANS_TABLES,NO_ZERO_IN_DATE,NO_ZERO_DATE,ERROR_FOR_DIVISION_BY_ZERO,NO_ENGINE_SUBSTITUTION')

# A condition for the accounts that every server of this kind has, besides root.
BUILT_IN_ACCOUNTS="user LIKE 'mysql.%'"
# The privilege that shows the routines of all accounts.
ROUTINE_PRIVILEGE=SHOW_ROUTINE

LOGIN+=(--get-server-public-key)
if [ -n "${SOURCE_CA:-}" ]; then
  LOGIN+=(--ssl-mode=VERIFY_IDENTITY "--ssl-ca=$SOURCE_CA")
elif [ -n "${SOURCE_TLS:-}" ]; then
  LOGIN+=(--ssl-mode=REQUIRED)
fi

# Fails if the connection to the source lacks the required TLS. MySQL needs no check here, because --ssl-mode enforces TLS.
check_source() {
  :
}

# Whether the accounts of the source can be created on this server.
has_same_accounts() {
  # Servers before 5.7 have no SHOW CREATE USER.
  # See https://github.com/percona/percona-toolkit/pull/78
  [[ ! $(query 'SELECT VERSION()') =~ MariaDB|^5\.[0-6]\. ]]
}

# Succeeds only if the privileges that apply to all accounts certainly allow no writes. SHOW GRANTS omits those privileges, which in MySQL
# come from mandatory_roles.
# See https://dev.mysql.com/doc/refman/8.0/en/show-grants.html
has_no_common_writes() {
  [ -z "$(query '/*!80002 SELECT @@mandatory_roles */')" ]
}

# Prints the statements that create the roles. MySQL needs none, because its roles are accounts and are copied as such.
role_statements() {
  :
}

# Without --no-tablespaces, mysqldump would need the global privilege PROCESS.
# See https://dev.mysql.com/doc/refman/8.0/en/mysqldump.html
run_dump() {
  mysqldump "${LOGIN[@]}" --max-allowed-packet=1G --init-command="$NO_LIMITS" --single-transaction \
    --set-gtid-purged=OFF --no-tablespaces --column-statistics=0 --routines --events --hex-blob "$@" --databases -- "${databases[@]}"
}

dump_databases() {
  print_databases
  query "$(read_only_databases_query "schema_name IN ($(listed))")"
}

# Logs what the new server does differently, besides SETTINGS.
name_differences() {
  name_persisted_settings copy
  name_all 'These tables become InnoDB tables, unless the settings prop allows their engine' "SELECT CONCAT(table_schema, '.', table_name)
    FROM information_schema.tables WHERE table_schema IN ($(listed)) AND engine IN ('MyISAM', 'ARCHIVE') ORDER BY 1"
}
