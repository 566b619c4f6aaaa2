#!/bin/bash
# restore.sh FILE: loads a dump of mysqldump or mariadb-dump, plain or compressed with gzip, into the temporary server, which has no clients.
# The script changes no privileges if backup.sh wrote the dump. For other dumps, it logs every privilege that it changes.
set -euo pipefail
. /scripts/lib.sh
. /scripts/rights.sh
. /scripts/restore-accounts.sh
. /scripts/definers.sh
export LC_ALL=C

file=$1
# A sed address for the lines that are not part of a routine, a trigger or an event, whose code can look like any statement of a dump.
OUTSIDE_CODE='/^DELIMITER ;;$/,/^DELIMITER ;$/!'

unpacked() {
  gzip -dcf < "$file"
}

unlogged_client() {
  client --init-command='SET sql_log_bin = OFF' "$@"
}

# Prints the outline of the dump: one line "KIND VALUE" for each fact that the other steps need. The kind "layout" has the lines that show
# which tables and sequences each database has.
read_outline() {
  # shellcheck disable=SC2016
  local of_layout='^(/\*!40101 SET NAMES |CREATE DATABASE /\*!32312 |USE `|CREATE (TABLE|SEQUENCE) `|\) ENGINE=)'
  # shellcheck disable=SC2016
  unpacked | sed -nE -e "$OUTSIDE_CODE{\\,$of_layout,{h;s/^/layout /p;g}}" \
    -e 's/^-- (MySQL|MariaDB) dump .*/mark begins/p' -e 's/^-- Dump completed.*/mark ends/p' \
    -e 's/^CREATE USER .*/creates users/p' -e 's/^USE `mysql`;$/replaces accounts/p' \
    -e 's,^/\*!50013 DEFINER=(`[^`]*`@`[^`]*`) SQL SECURITY .*,definer \1,p' \
    -e 's/^-- cdk8s-stateful (account|right|incomplete) /\1 /p' "${OUTLINE_COMMANDS[@]}"
}

# facts KIND: prints the values of the outline's lines of this kind.
facts() {
  sed -n "s/^$1 //p" <<< "$outline"
}

# copied KIND: works like facts, but reads only the lines that were appended after the end of the dump, as source.sh does. An earlier line
# could be a comment in a user's routine.
copied() {
  sed -n "s/^$1 //p" <<< "${outline##*mark ends}"
}

# The client reports no error for a dump that is cut off between two statements. So a dump with an opening comment must also have the
# closing comment. A dump that was made without comments has neither.
# See write_header() and write_footer() in https://github.com/MariaDB/server/blob/002ef1c72974/client/mysqldump.c
check_ending() {
  [[ $(facts mark) != *begins ]] || fail 'The dump is cut off: it does not end with the line "-- Dump completed".'
}

# Prints the dump with the changes that this server needs. DROP DATABASE mysql, which --add-drop-database writes, is removed because the
# server refuses it. ALTER DATABASE is added for the application's database, which already exists and would otherwise not get the dump's
# character set and other settings. ALLOW_INVALID_DATES keeps a date such as February 30, which would otherwise become 0000-00-00.
# See https://dev.mysql.com/doc/refman/8.0/en/mysqldump.html#option_mysqldump_add-drop-database
adapted() {
  # shellcheck disable=SC2016
  unpacked | adapt_rows | sed -E -e '/^\/\*!40000 DROP DATABASE IF EXISTS `mysql`\*\/;$/d' -e "$(skipped_lines)" \
    -e '/^\/\*!40101 SET @OLD_SQL_MODE=/s/NO_AUTO_VALUE_ON_ZERO/&,ALLOW_INVALID_DATES/' \
    -e "s,^CREATE DATABASE /\*!32312 IF NOT EXISTS\*/ (\`${APP_DATABASE:-}\` /\*!40100 .*;)\$,&\nALTER DATABASE \1," \
    -e "${former_host:+/^(\/\*![0-9]+ |CREATE DEFINER=)/$(to_all_hosts)}"
}

# Prints the sed command that replaces $APP_USER@$former_host with $APP_USER@'%'.
to_all_hosts() {
  [ -z "$former_host" ] || printf %s "s,([\`']${APP_USER}[\`']@[\`'])${former_host//./\\.}([\`']),\1%\2,g"
}

# Prints SQL that warns about each table whose engine is not that of the dump. The server silently replaces an engine that it lacks.
# See https://dev.mysql.com/doc/refman/8.0/en/sql-mode.html#sqlmode_no_engine_substitution
name_changed_engines_sql() {
  local line table=
  [ -n "$(facts mark)" ] || return 0
  echo "$SESSION ${APP_DATABASE:+USE \`$APP_DATABASE\`;}"
  while IFS= read -r line; do
    if [[ $line = 'USE '* ]]; then
      printf '%s\n' "$line"
    elif [[ $line =~ ^CREATE\ TABLE\ \`(.*)\`\ \($ ]]; then
      table=${BASH_REMATCH[1]//\`\`/\`}
    elif [[ $line =~ ^\)\ ENGINE=([A-Za-z_]+) ]]; then
      [[ -z $table || ${BASH_REMATCH[1]} = InnoDB ]] || changed_engine_query "$table" "${BASH_REMATCH[1]}"
      table=
    fi
  done <<< "$layout"
}

# changed_engine_query TABLE ENGINE
changed_engine_query() {
  local reason='this server lacks that engine, or its settings do not allow it'
  [ "$2" != FEDERATED ] || reason='that engine is missing, or has not connected to the remote server. The table is empty until you create it again'
  echo "SELECT CONCAT('Warning: the table ', table_schema, '.', table_name, ' has the engine ', engine, ' instead of $2, because $reason.')
    FROM information_schema.tables
    WHERE table_schema = DATABASE() AND table_schema <> 'mysql' AND table_name = $(quote "$1") AND UPPER(engine) <> UPPER('$2');"
}

# load COMMAND...: loads the dump, and then runs the SQL that the command prints. Both use one session, because the dump's accounts can lock
# out the next session.
load() {
  {
    start_of_load_sql
    lend_privileges_sql
    adapted
    echo
    name_changed_engines_sql
    take_back_privileges_sql
    end_of_load_sql "$@"
  } | unlogged_client --binary-mode --comments --raw --max-allowed-packet=1G ${APP_DATABASE:+"--database=$APP_DATABASE"}
}

load_copy_with_accounts() {
  local accounts
  [ -z "$former_host" ] || echo "The account '$APP_USER'@'$former_host' becomes '$APP_USER'@'%', also as a DEFINER."
  load true
  drop_stand_ins
  accounts=$(copied account | sed -E "$(to_all_hosts)")
  copy_accounts "$accounts" "$(copied right | sed -E "$(to_all_hosts)")"
  has_application "$accounts" || name_new_application
  { fit_application_sql && echo 'FLUSH PRIVILEGES;'; } | unlogged_client --raw
  create_definers
  name_needs_of_application
  name_broken_views
}

load_other_dump() {
  load fit_application_sql
  [ -n "$(facts replaces)$(facts creates)" ] || name_new_application
  # If the login fails, the dump has activated its own accounts. Those accounts include the definers, so nothing is left to do.
  client --execute='DO 0' 2> /dev/null || return 0
  drop_stand_ins
  create_definers
  name_needs_of_application
  # If the dump has replaced the grant tables, the views are not tested, because reloading those tables could lock this script out.
  [ -z "$(facts replaces)" ] || return 0
  unlogged_client --execute='FLUSH PRIVILEGES'
  name_broken_views
}

# dump-check.sh appends this warning to a dump in which a migration may have falsified tables.
name_changed_tables() {
  local warning
  warning=$(copied incomplete)
  [ -n "$warning" ] || return 0
  printf '%s\n' "$warning"
  [ -z "${IS_TRIAL:-}" ] || printf '%s\n' "$warning" > /notes/incomplete
}

outline=$(read_outline)
# The layout is kept apart, because it can be long, and bash is slow at removing patterns from long texts.
# See the measurements in https://github.com/open-gsd/gsd-core/pull/4539
layout=$(facts layout)
outline=$(sed '/^layout /d' <<< "$outline")
check_ending
prepare_load
former_host=$(former_application_host "$(copied account)")
[ -n "$(facts creates)" ] || create_stand_ins "$(facts definer | sed -E "$(to_all_hosts)" | sort -u)"
if is_own_backup; then
  load true
elif [ -n "$(copied account)$(copied right)" ]; then
  load_copy_with_accounts
else
  load_other_dump
fi
name_changed_tables
