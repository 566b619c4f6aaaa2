#!/bin/bash
# Reads from the running server that RestoreSource.fromServer() names. The script needs no global privilege, and changes nothing on that
# server. copy.sh describes the commands.
set -euo pipefail
shopt -s inherit_errexit
. /scripts/lib.sh
. /scripts/grant-tables.sh
. /scripts/writers.sh
. /scripts/dump-check.sh
. /scripts/dump-omissions.sh
. /scripts/dump-values.sh

# The users with which managed services maintain their servers.
PROVIDER_USERS="'rdsadmin', 'rdsrepladmin', 'azure_superuser'"
ACCOUNT="CONCAT(QUOTE(user), '@', QUOTE(host))"

export MYSQL_PWD=${SOURCE_PASSWORD:-}
LOGIN=("--host=$SOURCE_HOST" "--port=${SOURCE_PORT:-3306}" "--user=${SOURCE_USER:-root}" --protocol=TCP --default-character-set=utf8mb4)
. /scripts/source-server.sh

CONNECT=("$CLIENT" "${CLIENT_OPTIONS[@]}" "${LOGIN[@]}" --connect-timeout=10 --batch --skip-column-names)

connect() {
  "${CONNECT[@]}" "$@"
}

query() {
  timeout 300 "${CONNECT[@]}" --raw <<< "$SESSION $1"
}

all_databases() {
  query "SELECT schema_name FROM information_schema.schemata
    WHERE schema_name NOT IN ($SYSTEM_DATABASES) AND schema_name NOT LIKE '#mysql50#%' ORDER BY 1"
}

# Prints the databases to copy as a comma-separated list of SQL strings.
listed() {
  local database list=
  for database in "${databases[@]}"; do list+=,$(quote "$database"); done
  echo "${list#,}"
}

# has_everywhere PRIVILEGE: succeeds if the user that makes the copy has the privilege on *.*, directly or through an active role.
has_everywhere() {
  grep -qE "^GRANT (ALL PRIVILEGES|([A-Z_ ]+, )*$1(, [A-Z_ ]+)*) ON \*\.\* " <<< "$own_grants"
}

# has_in DATABASE PRIVILEGE: succeeds if the user that makes the copy has the privilege on the whole database.
has_in() {
  local pattern
  ! has_everywhere "$2" || return 0
  while read -r pattern; do
    [ "$(query "SELECT $(quote "$1") LIKE $(quote "$pattern")")" = 0 ] || return 0
  done < <(sed -nE "s/^GRANT (ALL PRIVILEGES|([A-Z_ ]+, )*$2(, [A-Z_ ]+)*) ON \`(.*)\`\.\* TO .*/\4/p" <<< "$own_grants")
  return 1
}

# MySQL 8 caches the statistics of tables, so the cache is turned off for this session.
# See https://dev.mysql.com/doc/refman/8.0/en/server-system-variables.html#sysvar_information_schema_stats_expiry
changes() {
  query "/*!80000 SET information_schema_stats_expiry = 0 */;
    SELECT COUNT(*), MAX(create_time), MAX(update_time) FROM information_schema.tables WHERE table_schema IN ($(listed))"
}

can_read_accounts() {
  query 'SELECT 1 FROM mysql.user LIMIT 0' 2> /dev/null
}

# Prints the accounts to copy. root is left out, because the new server has its own. Anonymous accounts are left out, because the login of a
# named user could match them first.
# See https://dev.mysql.com/doc/refman/8.0/en/connection-access.html
accounts() {
  local is_left_out="(user IN ('', $PROVIDER_USERS) OR (user = 'root' AND host NOT IN ('%', 'localhost')))"
  local is_built_in="(user = 'root' OR LEFT(user, 6) = 'cdk8s_' OR $BUILT_IN_ACCOUNTS)"
  if ! has_same_accounts; then
    echo "Not copied: the accounts, because the source stores them in a format that this server cannot read." >&2
  elif can_read_accounts; then
    name_all 'Not copied, because the new server has its own administrator and allows no anonymous logins' \
      "SELECT $ACCOUNT FROM mysql.user WHERE $is_left_out ORDER BY 1"
    query "SELECT $ACCOUNT FROM mysql.user WHERE NOT $is_left_out AND NOT $is_built_in ORDER BY 1"
  else
    echo "Not copied: all other accounts, because this user may not read the database mysql." >&2
    query "SELECT $ACCOUNT FROM (SELECT SUBSTRING_INDEX(CURRENT_USER(), '@', 1) AS user, SUBSTRING_INDEX(CURRENT_USER(), '@', -1) AS host) AS own
      WHERE NOT $is_left_out AND NOT $is_built_in"
  fi
}

# Turns lines of SHOW GRANTS into comments for restore.sh. The password hashes that MariaDB includes are removed, because restore.sh logs
# every grant that is refused.
as_rights() {
  sed -E -e "s/ $LOGIN_CLAUSE//" -e 's/^/-- cdk8s-stateful right /'
}

# The accounts are written as comments. restore.sh runs them one by one, and goes on if the new server refuses one.
dump_accounts() {
  local all account creation
  all=$(accounts)
  if has_same_accounts; then role_statements | as_rights; fi
  [ -n "$all" ] || return 0
  while read -r account; do
    # A password hash can contain unprintable bytes, so it is requested in hexadecimal.
    # See https://dev.mysql.com/doc/refman/8.0/en/server-system-variables.html#sysvar_print_identified_with_as_hex
    creation=$(query "/*!80017 SET print_identified_with_as_hex = ON */; SHOW CREATE USER $account")
    printf -- '-- cdk8s-stateful account %s\t%s\n' "$account" "${creation//$'\n'/ }"
    # A user that cannot read the grant tables copies its own SHOW GRANTS, which includes the privileges of its roles.
    if can_read_accounts; then query "SHOW GRANTS FOR $account"; else echo "$own_grants"; fi | as_rights
  done <<< "$all"
}

# name_all TITLE QUERY: logs the rows, if there are any.
name_all() {
  local rows
  rows=$(query "$2")
  [ -z "$rows" ] || echo "$1: ${rows//$'\n'/, }." >&2
}

name_settings() {
  local setting value
  for setting in "${SETTINGS[@]}"; do
    value=$(query "SHOW GLOBAL VARIABLES WHERE variable_name = '${setting%%=*}'" | tr '\t' =)
    [ "${value:-$setting}" = "$setting" ] || echo "Not copied: the server's setting $value. If your application needs it, add it to settings." >&2
  done
}

name_what_is_left_out() {
  local database
  name_all 'Not copied, because the databases option does not list them' \
    "SELECT schema_name FROM information_schema.schemata WHERE schema_name NOT IN ($(listed), $SYSTEM_DATABASES) ORDER BY 1"
  has_everywhere SELECT || has_everywhere 'SHOW DATABASES' || echo "Not copied: any databases that this user cannot see." >&2
  for database in "${databases[@]}"; do
    has_in "$database" SELECT || echo "Not copied: any tables of $database that this user cannot see. It lacks SELECT on the whole database." >&2
    has_in "$database" TRIGGER || echo "Not copied: any triggers of $database that this user cannot see. It lacks TRIGGER on the whole database." >&2
    has_everywhere SELECT || has_everywhere "$ROUTINE_PRIVILEGE" || has_in "$database" EXECUTE ||
      echo "Not copied: any routines of $database that this user cannot see. It lacks $ROUTINE_PRIVILEGE." >&2
  done
  name_differences
  name_settings
  echo "Not copied: plugins, loadable functions, and anything that was added to the databases mysql and sys." >&2
}

print_dump() {
  {
    dump_databases
    dump_accounts
  } | gzip --fast
}

dump() {
  local dumped_tables
  # shellcheck disable=SC2034 # The sourced scripts read it.
  dumped_tables="table_schema IN ($(listed))"
  write_exact_copy "$1"
  echo "Copied databases: ${databases[*]}." >&2
  name_what_is_left_out
}

check_source
names=${SOURCE_DATABASES:-$(all_databases)}
[ -n "$names" ] || fail "The user sees no database to copy. To start empty, remove restoreFrom, and delete the PVC and the pod of the new server."
mapfile -t databases <<< "$names"
own_grants=$(query 'SHOW GRANTS')
"$@"
