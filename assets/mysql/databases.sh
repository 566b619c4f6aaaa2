#!/bin/bash
# databases.sh GRANT...: creates the databases and users of addDatabase() on the primary, from whose log the replicas get them. See grants.sh.
# It never drops anything. MySQL also logs a statement without effect, so each one runs only if it is needed.
set -euo pipefail
. /scripts/lib.sh
. /databases/grants.sh

# Rights on the whole server that show no rows. Tools for dumps and monitoring need them.
HARMLESS="'USAGE', 'PROCESS', 'REPLICATION CLIENT'"
# Rights on a database that change it, as the columns of mysql.db call them.
WRITES=(Insert Update Delete Create Drop References Index Alter Create_view Create_routine Alter_routine Event Trigger)

# as_administrator STATEMENTS
as_administrator() {
  client --host="$PRIMARY_HOST" --connect-timeout=5 "${TLS_OPTIONS[@]}" --raw <<< "$SESSION $1"
}

# run_result QUERY: runs the statements that the query returns.
run_result() {
  local statements
  statements=$(as_administrator "$1")
  [ -z "$statements" ] || as_administrator "$statements"
}

# It succeeds with any answer, so that a wrong password or certificate is reported by the first statement.
server_answers() {
  MYSQL_PWD='' timeout 10 mysqladmin --user=root --host="$PRIMARY_HOST" ping &> /dev/null
}

# limit_account USER: an account that a restore or a copy has brought loses what would let it into other databases.
limit_account() {
  local grantee="\"'$1'@'%'\""
  run_result "SET group_concat_max_len = 65536;
    SELECT CONCAT('REVOKE ', QUOTE(from_user), '@', QUOTE(from_host), ' FROM ''$1'';') FROM mysql.role_edges WHERE to_user = '$1' AND to_host = '%';
    SELECT CONCAT('REVOKE ', GROUP_CONCAT(privilege_type), IF(MAX(is_grantable) = 'YES', ', GRANT OPTION', ''), ' ON *.* FROM ''$1'';')
    FROM information_schema.user_privileges WHERE grantee = $grantee AND privilege_type NOT IN ($HARMLESS) HAVING COUNT(*) > 0;"
}

# apply_grant ACCESS DATABASE USER
apply_grant() {
  local database=$2 user=$3 pattern rights
  # In a grant, an underscore stands for any character, unless partial_revokes is on.
  pattern=$(as_administrator "SELECT IF(@@partial_revokes, '$database', REPLACE('$database', '_', '\\\\_'))")
  rights="SELECT 1 FROM mysql.db WHERE user = '$user' AND host = '%' AND db = $(quote "$pattern")"
  run_result "
    SELECT 'CREATE USER IF NOT EXISTS ''$user'' IDENTIFIED BY RANDOM PASSWORD ACCOUNT LOCK;'
    WHERE NOT EXISTS (SELECT 1 FROM mysql.user WHERE user = '$user' AND host = '%');" > /dev/null
  limit_account "$user"
  if [ "$1" = owner ]; then
    run_result "
      SELECT 'CREATE DATABASE IF NOT EXISTS \`$database\`;' WHERE '$database' NOT IN (SELECT schema_name FROM information_schema.schemata);
      SELECT $(quote "GRANT ALL ON \`$pattern\`.* TO '$user';") WHERE NOT EXISTS ($rights AND $(all_are Y Select "${WRITES[@]}"));"
  else
    run_result "
      SELECT $(quote "REVOKE ALL ON \`$pattern\`.* FROM '$user'; GRANT SELECT, SHOW VIEW ON \`$pattern\`.* TO '$user';")
      WHERE EXISTS ($rights AND NOT ($(all_are N "${WRITES[@]}")));
      SELECT $(quote "GRANT SELECT, SHOW VIEW ON \`$pattern\`.* TO '$user';") WHERE NOT EXISTS ($rights AND $(all_are Y Select Show_view));"
  fi
}

# all_are Y|N RIGHT...: a condition on a row of mysql.db.
all_are() {
  printf "%s_priv = '$1' AND " "${@:2}"
  echo TRUE
}

# can_log_in DATABASE USER PASSWORD
can_log_in() {
  MYSQL_PWD=$3 ask "$PRIMARY_HOST" "USE \`$1\`; SELECT 1" "$2"
}

# set_password USER PASSWORD: an account from an older server may have a plugin that this one lacks.
set_password() {
  as_administrator "ALTER USER '$1' IDENTIFIED WITH caching_sha2_password BY $(quote "$2") $NO_POLICY ACCOUNT UNLOCK;"
}

set_up_all "$@"
