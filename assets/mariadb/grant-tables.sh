# shellcheck shell=bash disable=SC2034,SC2154
# How MariaDB stores accounts and roles and loads a dump, for the scripts that it shares with MySQL. mysql/grant-tables.sh describes each name.
# A role is an account whose host is empty. Privileges of PUBLIC do not count as an account's own privileges, and are never changed.

ROLE_EDGES="(SELECT role AS from_user, '' AS from_host, user AS to_user, host AS to_host FROM mysql.roles_mapping) AS edges"
ACCOUNT_LOCKS="(SELECT user, host, IF(JSON_EXTRACT(priv, '\$.account_locked') = TRUE, 'Y', 'N') AS account_locked
  FROM mysql.global_priv WHERE host <> '') AS locks"
PARTIAL_REVOKES=FALSE
FURTHER_WRITES=(Delete_history)

# Bits 30 and 37 are the privileges SET USER and BINLOG REPLAY, which have no column in mysql.user.
# See https://github.com/MariaDB/server/blob/002075f8ae81/sql/privilege.h
DIRECT_ADMINISTRATORS="SELECT user, host FROM mysql.user WHERE 'Y' IN (Super_priv, Create_user_priv, Grant_priv, File_priv)
  UNION SELECT user, host FROM mysql.global_priv WHERE JSON_VALUE(priv, '\$.access') & (1 << 30 | 1 << 37)"

# No client on the network can log in with unix_socket, and password validation plugins do not refuse this clause.
# See https://mariadb.com/docs/server/reference/plugins/authentication-plugins/authentication-plugin-unix-socket
NO_PASSWORD='IDENTIFIED VIA unix_socket'
LOGIN_CLAUSE="IDENTIFIED (BY PASSWORD '[^']*'|VIA \w+( USING '[^']*')?( OR \w+( USING '[^']*')?)*)"

# The row is deleted directly, because even root may use REVOKE only for roles that it has been granted itself.
# See mysql_grant_role() and can_grant_role() in https://github.com/MariaDB/server/blob/002075f8ae81/sql/sql_acl.cc
REVOKE_ROLE="CONCAT('DELETE FROM mysql.roles_mapping WHERE (role, user, host) = (', QUOTE(from_user), ', ', QUOTE(to_user), ', ', QUOTE(to_host),
  '); FLUSH PRIVILEGES;')"

# Unlike for MySQL, the test of a login does not select the database. Access may come from any of the account's roles, and a session can
# activate only one role at a time.
# See https://mariadb.com/docs/server/reference/sql-statements/account-management-sql-statements/set-role
use_database_sql() {
  echo 'DO 0;'
}

set_password_sql() {
  account_sql "$1" "$2" "$3"
  echo "ALTER USER '$1'@$2 ACCOUNT UNLOCK;"
}

# A sed address for the rows of a system-versioned table with the implicit period columns, which come last, and a pattern for the end of a
# row whose period is empty.
# shellcheck disable=SC2016
VERSIONED_ROWS='/^INSERT INTO `[^'\'']* row_start, row_end\) VALUES/,/;$/'
EMPTY_PERIOD=",('[-0-9: .]{26}'),\\1(\)[,;])\$"

# These sed commands add the following facts to the outline of restore.sh: "empty period" for such a row, "is own" for the mark of
# backup.sh, "has global_priv" for the grant table of MariaDB 10.4 and later, "role NAME" for a definer without a host, and "engine" with
# the arguments of INSTALL PLUGIN for a storage engine in mysql.plugin.
# shellcheck disable=SC2016
OUTLINE_COMMANDS=(-e "$VERSIONED_ROWS{/$EMPTY_PERIOD/s/.*/empty period/p}"
  -e 's/^-- cdk8s-stateful backup$/is own/p' -e 's/^CREATE TABLE (IF NOT EXISTS )?`global_priv` .*/has global_priv/p'
  -e 's,^(CREATE |/\*![0-9]+ (CREATE\*/ /\*![0-9]+ )?)DEFINER=(`[^`]*`)[ *].*,role \3,p'
  -e "s/^(INSERT INTO \`plugin\` VALUES )?\('(ARCHIVE|BLACKHOLE|FEDERATED)','(ha_[a-z]+\.so)'\)[,;]\$/engine \2 SONAME '\3'/p")

is_own_backup() {
  [ -n "$(copied is)" ]
}

prepare_load() {
  reaches_2106=$(client --execute='SELECT FROM_UNIXTIME(4294967295) IS NOT NULL')
  install_engines
  create_sequences
}

# A backup lists the engines of INSTALL SONAME in mysql.plugin, which the server reads only at its next start. If an engine is not
# available, name_changed_engines_sql reports its tables.
# See https://mariadb.com/docs/server/reference/system-tables/the-mysql-database-tables/mysql-plugin-table
install_engines() {
  local engine
  is_own_backup || return 0
  facts engine | while read -r engine; do accepts "INSTALL PLUGIN IF NOT EXISTS $engine" || true; done
}

# Hand-written SQL is not adapted, so this is true only for the output of mariadb-dump.
has_sequences() {
  [[ -n $(facts mark) && $layout = *$'\nCREATE SEQUENCE '* ]]
}

# The default of a column may use a sequence of a database that comes later in the dump. The dump replaces each sequence when it gets there.
# e2e/servers/databases/mysql-copies/loads.ts tests this.
create_sequences() {
  has_sequences || return 0
  { echo "SET sql_mode = '', innodb_strict_mode = OFF;" && sed -E '/^(CREATE TABLE|\)) /d' <<< "$layout"; } |
    unlogged_client --binary-mode ${APP_DATABASE:+"--database=$APP_DATABASE"}
}

# A row of a system-versioned table is current only if its period ends at the server's last TIMESTAMP. That is in 2038 before MariaDB 11.5,
# and in 2106 since, so all rows of the other kind of server would become history. The patterns allow for a dump in any time zone.
# e2e/servers/round-trips/versioned-tables.ts tests this.
adapt_rows() {
  if ! grep -qE '^\) ENGINE=.* WITH SYSTEM VERSIONING' <<< "$layout"; then
    cat
  elif [ "$reaches_2106" = 1 ]; then
    replace_period_ends '2038-01-1[89] ..:..:07[.]999999' 'FROM_UNIXTIME(4294967295.999999)'
  else
    replace_period_ends '2106-02-0[67] ..:..:15[.]999999' 'FROM_UNIXTIME(2147483647.999999)'
  fi
}

# replace_period_ends PATTERN SQL: replaces the values that match in the column that ends the period, and in no other. A table can declare
# that column at any position, so the program counts the commas outside of strings.
replace_period_ends() {
  # shellcheck disable=SC2016
  awk -v old="$1" -v new="$2" -v quote="'" '
    function first_name(text) { return match(text, /`([^`]|``)+`/) ? substr(text, RSTART, RLENGTH) : "" }

    # The position of the end of the period among the values of the INSERT that begins with this text, or 0 if it has no such value.
    function position_in(head, found) {
      if (head !~ /\) VALUES$/) return declared_position
      found = index(head, declared_end == "" ? ", row_end) VALUES" : ", " declared_end)
      if (!found) return declared_position == 1
      head = substr(head, 1, found)
      gsub(/`[^`]*`/, "", head)
      return gsub(/,/, "", head) + 1
    }

    # The odd parts are between strings, and the even parts are strings. Escapes are masked with text of the same length.
    function print_rows(rows, masked, parts, count, i, start, printed, column, size) {
      masked = rows
      gsub(/\\./, "__", masked)
      count = split(masked, parts, quote)
      start = 1
      printed = 0
      for (i = 1; i <= count; i++) {
        size = length(parts[i])
        if (i % 2 == 1) {
          if (sub(/.*\(/, "", parts[i])) column = 1
          column += gsub(/,/, "", parts[i])
        } else if (column == position && parts[i] ~ old) {
          printf "%s%s", substr(rows, printed + 1, start - printed - 2), new
          printed = start + size
        }
        start += size + 1
      }
      print substr(rows, printed + 1)
    }

    /^DELIMITER ;;$/, /^DELIMITER ;$/ { print; next }
    /^CREATE TABLE / { columns = declared_position = is_versioned = 0; declared_end = "" }
    /^  `/ { columns++ }
    /^  `([^`]|``)+` timestamp\(6\) GENERATED ALWAYS AS ROW END/ { declared_position = columns; declared_end = first_name($0) }
    /^\) ENGINE=.* WITH SYSTEM VERSIONING/ { is_versioned = 1 }
    !is_versioned { print; next }
    match($0, /^(INSERT|REPLACE)[A-Z ]* INTO (`[^`]*`)+ (\((`[^`]*`|[a-z_, ])+\) )?VALUES/) {
      head = substr($0, 1, RLENGTH)
      $0 = substr($0, RLENGTH + 1)
      position = position_in(head)
      printf "%s", head
    }
    { if (/^ ?\(/ && $0 ~ old) print_rows($0); else print }'
}

skipped_lines() {
  skip_foreign_accounts
  adapt_sequences
  adapt_empty_periods
  adapt_federated_tables
}

# The history can have a row that began and ended in the same microsecond, but the server refuses to insert such a row.
# e2e/servers/databases/mysql-copies/loads.ts tests this.
adapt_empty_periods() {
  [ -n "$(facts empty)" ] || return 0
  echo "Warning: rows in the history of system-versioned tables now begin one microsecond earlier if they began and ended at the same time." >&2
  printf '%s\n' "${VERSIONED_ROWS}s/$EMPTY_PERIOD/,\\1 - INTERVAL 1 MICROSECOND,\\1\\2/"
}

# A table cannot be filled under LOCK TABLES if its default uses a sequence, which the dump does not lock.
# See https://mariadb.com/docs/server/reference/sql-structure/sequences/sequence-overview
# e2e/servers/databases/mysql-copies/loads.ts tests this.
# shellcheck disable=SC2016
adapt_sequences() {
  has_sequences || return 0
  echo "$OUTSIDE_CODE"'{/^LOCK TABLES `.*` WRITE;$/d; s/^CREATE SEQUENCE `/CREATE OR REPLACE SEQUENCE `/}'
}

# Creating a FEDERATED table connects to its remote server. If that fails, and always in a trial restore, an empty MERGE table takes its
# place. That table keeps the definition and the views that use it, and refuses writes.
# The sed command collects the lines of each CREATE TABLE. It replaces the statement of a FEDERATED table with two: the original in a block
# that ignores errors, and a CREATE TABLE IF NOT EXISTS with the engine MRG_MyISAM.
# e2e/servers/databases/mysql-copies/loads.ts tests this.
# See test_connection() in https://github.com/MariaDB/server/blob/0076eb3d4eee/storage/federatedx/ha_federatedx.cc
adapt_federated_tables() {
  local attempt='DELIMITER ;;\nBEGIN NOT ATOMIC DECLARE EXIT HANDLER FOR SQLEXCEPTION BEGIN END; & END;;\nDELIMITER ;\n'
  [[ $layout = *$'\n) ENGINE=FEDERATED '* ]] || return 0
  [ -z "${IS_TRIAL:-}" ] || attempt=
  cat <<END
$OUTSIDE_CODE{/^CREATE TABLE \`.*\` \(\$/{
  :next_line
  N
  /\n\)[^\n]*\$/!b next_line
  s/^CREATE TABLE (.*\n\) ENGINE=)FEDERATED( [^\n]*;)\$/${attempt}CREATE TABLE IF NOT EXISTS \1MRG_MyISAM\2/
}}
END
}

# Skips the database mysql in a dump from MySQL or from MariaDB before 10.4, whose grant tables would leave this server without accounts.
# See https://mariadb.com/kb/en/mysqlglobal_priv-table/
# shellcheck disable=SC2016
skip_foreign_accounts() {
  [ -n "$(facts replaces)" ] && [[ $(facts has) != *global_priv* ]] || return 0
  echo "The database mysql of this dump is not restored, because its accounts have a format that this server cannot read." >&2
  echo '/^USE `mysql`;$/,/^(CREATE DATABASE|USE) /{/^(CREATE DATABASE|USE) /!d}'
}

# Strict mode is turned off, so that tables load even with options that this server would refuse. Roles that are definers are created first,
# because the server treats a DEFINER without a host as a user unless such a role exists.
# See role3 in https://github.com/MariaDB/server/blob/003cb2f42477/mysql-test/suite/roles/definer.test
start_of_load_sql() {
  echo 'SET innodb_strict_mode = OFF;'
  facts role | sort -u | sed 's/.*/CREATE ROLE IF NOT EXISTS &;/'
}

# The accounts of the dump become active, and root gets the password of the Secret.
end_of_load_sql() {
  echo "$SESSION"
  "$@"
  root_sql
}

fit_application_sql() {
  [ -n "${APP_USER:-}" ] || return 0
  local is_demoted="(user, host) IN (SELECT user, host FROM mysql.cdk8s_demoted WHERE is_direct)"
  cat <<END
$SESSION
CREATE TEMPORARY TABLE mysql.cdk8s_demoted AS SELECT user, host, (user, host) IN ($DIRECT_ADMINISTRATORS) AS is_direct
  FROM mysql.user WHERE user = '$APP_USER' AND host <> '' AND (user, host) IN $ADMINISTRATORS;
CREATE TEMPORARY TABLE mysql.cdk8s_lost_roles AS SELECT DISTINCT role FROM mysql.roles_mapping
  WHERE user = '$APP_USER' AND host <> '' AND (role, '') IN $ADMINISTRATORS;
SELECT CONCAT('$APP_USER loses the role ', QUOTE(role), ', which makes it an administrator.') FROM mysql.cdk8s_lost_roles;
DELETE FROM mysql.roles_mapping WHERE user = '$APP_USER' AND host <> '' AND role IN (SELECT role FROM mysql.cdk8s_lost_roles);
UPDATE mysql.global_priv SET priv = JSON_REMOVE(priv, '\$.default_role')
  WHERE user = '$APP_USER' AND JSON_VALUE(priv, '\$.default_role') IN (SELECT CONVERT(role USING utf8mb4) COLLATE utf8mb4_bin FROM mysql.cdk8s_lost_roles);
SELECT CONCAT(QUOTE(user), '@', QUOTE(host), ' was an administrator, and loses its privileges on *.*.') FROM mysql.user WHERE $is_demoted;
UPDATE mysql.global_priv SET priv = JSON_SET(priv, '\$.access', 0) WHERE $is_demoted;
SELECT '''$APP_USER''@''%'' was locked, and is unlocked.' FROM $ACCOUNT_LOCKS WHERE user = '$APP_USER' AND host = '%' AND account_locked = 'Y';
UPDATE mysql.global_priv SET priv = JSON_REMOVE(priv, '\$.account_locked') WHERE user = '$APP_USER' AND host = '%';
SET @gets_all = EXISTS (SELECT 1 FROM mysql.cdk8s_demoted WHERE host = '%');
FLUSH PRIVILEGES;
END
  run_built_sql "IF(@gets_all, CONCAT('GRANT ALL ON \`', $(grant_pattern "$APP_DATABASE"), '\`.* TO ''$APP_USER''@''%'''), 'DO 0')"
  echo "SELECT '$APP_USER gets all privileges on the database $APP_DATABASE.'
    WHERE @gets_all OR NOT $(has_own_rights "$APP_USER" "'%'" "$APP_DATABASE");"
}

# The bits of the privileges SELECT and EXECUTE in mysql.global_priv.
# See https://github.com/MariaDB/server/blob/002075f8ae81/sql/privilege.h
LENT='(1 | 1 << 18)'

# Grants SELECT and EXECUTE on all databases while the dump is loaded, both to the application's account and to the roles that are definers.
lend_privileges_sql() {
  echo "UPDATE mysql.global_priv SET priv = JSON_SET(priv, '\$.access', $LENT, '\$.cdk8s_borrower', TRUE)
    WHERE (user = '${APP_USER:-}' AND host = '%') OR host = '';
    FLUSH PRIVILEGES;"
}

take_back_privileges_sql() {
  echo "UPDATE mysql.global_priv SET priv = JSON_SET(JSON_REMOVE(priv, '\$.cdk8s_borrower'), '\$.access', JSON_VALUE(priv, '\$.access') & ~$LENT)
    WHERE JSON_EXISTS(priv, '\$.cdk8s_borrower');"
}
