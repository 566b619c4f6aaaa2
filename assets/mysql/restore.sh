#!/bin/bash
# restore.sh FILE: loads a dump of mysqldump, plain or compressed with gzip, into the temporary server, which has no clients.
set -euo pipefail
. /scripts/lib.sh
export LC_ALL=C

file=$1
# The comment of the accounts that exist only while the dump is loaded.
STAND_IN='stands in for a definer'

unpacked() {
  gzip -dcf < "$file"
}

unlogged_client() {
  client --init-command='SET sql_log_bin = OFF' "$@"
}

# The client cannot tell a file that ends between two statements from a whole one. A dump without comments has neither line.
check_ending() {
  local marks
  marks=$(unpacked | sed -nE -e 's/^-- (MySQL|MariaDB) dump .*/begins/p' -e 's/^-- Dump completed.*/ends/p')
  [[ $marks != *begins ]] || fail 'The dump is cut off: it does not end with the line "-- Dump completed".'
}

# A dump of all databases brings the accounts. The start gives the user of the application its database again.
# The tables are changed directly, since loading them now could lock this session out.
demote_application_sql() {
  local is_administrator="user = '$APP_USER' AND 'Y' IN (Super_priv, Create_user_priv, Grant_priv, File_priv)"
  echo "$SESSION SET group_concat_max_len = 4096;"
  echo "DELETE FROM mysql.global_grants WHERE (user, host) IN (SELECT user, host FROM mysql.user WHERE $is_administrator);"
  echo "SELECT GROUP_CONCAT(column_name, ' = ''N''') INTO @none FROM information_schema.columns
    WHERE table_schema = 'mysql' AND table_name = 'user' AND RIGHT(column_name, 5) = '_priv';"
  run_built_sql "'UPDATE mysql.user SET ', @none, ' WHERE ', $(quote "$is_administrator")"
}

# A view on another view cannot be created while the definer of that one is missing, and accounts in the dump are not active yet.
create_stand_ins() {
  local lines account
  # shellcheck disable=SC2016
  lines=$(unpacked | sed -nE -e 's/^(CREATE USER) .*/\1/p' -e 's,^/\*!50013 DEFINER=(`[^`]*`@`[^`]*`) SQL SECURITY .*,\1,p' | sort -u)
  [[ -n $lines && $lines != 'CREATE USER'* ]] || return 0
  while read -r account; do
    echo "CREATE USER IF NOT EXISTS $account IDENTIFIED BY RANDOM PASSWORD ACCOUNT LOCK COMMENT '$STAND_IN';"
  done <<< "$lines" | unlogged_client > /dev/null
  for_stand_ins 'GRANT SELECT, EXECUTE ON *.* TO'
}

# for_stand_ins STATEMENT: runs it with each of these accounts at its end. A dump with accounts has replaced them all.
for_stand_ins() {
  local statements
  statements=$(client --raw --execute="SELECT CONCAT('$1 ', QUOTE(user), '@', QUOTE(host), ';') FROM mysql.user
    WHERE user_attributes->>'\$.metadata.comment' = '$STAND_IN'")
  [ -z "$statements" ] || unlogged_client <<< "$statements"
}

load() {
  {
    # The server refuses to drop its own schema, as a dump with --add-drop-database asks.
    # shellcheck disable=SC2016
    unpacked | sed '/^\/\*!40000 DROP DATABASE IF EXISTS `mysql`\*\/;$/d'
    # The restored database has another origin than the replicas of the saved one.
    echo $'\nDROP TABLE IF EXISTS mysql.cdk8s_origin;'
    [ -z "${APP_USER:-}" ] || demote_application_sql
  } | unlogged_client --binary-mode --max-allowed-packet=1G ${APP_DATABASE:+"$APP_DATABASE"}
}

# Views, triggers, routines and events fail if the account that has defined them is missing. Each gets a locked one, with the rights to its database.
# The exception is another host of a user who logs in over the network: the locked account could match first, and shut that user out.
definers_sql() {
  client --raw <<'END'
SELECT DISTINCT IF(
  definer NOT LIKE '%@localhost' AND SUBSTRING_INDEX(definer, '@', 1) IN (SELECT user FROM mysql.user WHERE host = '%' AND account_locked = 'N'),
  CONCAT('SELECT ', QUOTE(CONCAT('In the database ', db, ', what ', definer, ' has defined fails until you give it another DEFINER.')), ';'),
  CONCAT('CREATE USER IF NOT EXISTS ', account, ' IDENTIFIED BY RANDOM PASSWORD ACCOUNT LOCK; GRANT ALL ON `',
    REPLACE(IF(@@partial_revokes, db, REPLACE(REPLACE(db, '_', '\\_'), '%', '\\%')), '`', '``'), '`.* TO ', account, ';'))
FROM (
  SELECT db, definer, CONCAT(QUOTE(LEFT(definer, CHAR_LENGTH(definer) - CHAR_LENGTH(SUBSTRING_INDEX(definer, '@', -1)) - 1)), '@',
    QUOTE(SUBSTRING_INDEX(definer, '@', -1))) AS account
  FROM (
    SELECT table_schema AS db, definer FROM information_schema.views
    UNION SELECT trigger_schema, definer FROM information_schema.triggers
    UNION SELECT routine_schema, definer FROM information_schema.routines
    UNION SELECT event_schema, definer FROM information_schema.events
  ) AS objects
) AS definers
WHERE definer NOT IN (SELECT CONCAT(user, '@', host) COLLATE utf8mb3_bin FROM mysql.user);
END
}

create_definers() {
  local statements
  # A dump that has activated its own accounts has locked this script out, and has brought the definers too.
  client --execute='DO 0' 2> /dev/null || return 0
  for_stand_ins 'DROP USER'
  statements=$(definers_sql)
  [ -z "$statements" ] || unlogged_client <<< "$statements" | sed -n '/^In the database /p'
}

check_ending
create_stand_ins
load
create_definers
