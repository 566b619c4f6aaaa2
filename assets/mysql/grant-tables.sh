# shellcheck shell=bash disable=SC2034
# How MySQL stores accounts and roles, for the scripts that it shares with MariaDB. mariadb/grant-tables.sh defines the same names.

# A table of the roles (from_user, from_host) that accounts (to_user, to_host) have.
ROLE_EDGES=mysql.role_edges
# A table with the columns user, host and account_locked.
ACCOUNT_LOCKS=mysql.user
PARTIAL_REVOKES=@@partial_revokes
# Privileges that change a database, besides those that rights.sh lists.
FURTHER_WRITES=()

# These accounts can give themselves any other privilege, or read the server's files.
DIRECT_ADMINISTRATORS="SELECT user, host FROM mysql.user WHERE 'Y' IN (Super_priv, Create_user_priv, Grant_priv, File_priv)
  UNION SELECT user, host FROM mysql.global_grants WHERE priv IN ('ROLE_ADMIN', 'SET_ANY_DEFINER', 'SET_USER_ID')"

# NO_PASSWORD is the clause of CREATE USER for an account that nobody can log in to. LOGIN_CLAUSE matches the clause that
# NO_PASSWORD replaces.
NO_PASSWORD='IDENTIFIED BY RANDOM PASSWORD'
LOGIN_CLAUSE="IDENTIFIED WITH '[^']*'( AS (0x[0-9A-F]+|<secret>|'([^'\\\\]|\\\\.)*'))?"

# An expression for the statement that removes a row of ROLE_EDGES.
REVOKE_ROLE="CONCAT('REVOKE ', QUOTE(from_user), '@', QUOTE(from_host), ' FROM ', QUOTE(to_user), '@', QUOTE(to_host), ';')"

# use_database_sql DATABASE: activates all roles first, because an account may have its privileges only through roles
# that its clients activate.
# See https://dev.mysql.com/doc/refman/8.0/en/set-role.html
use_database_sql() {
  echo "SET ROLE ALL; USE \`$1\`;"
}

# set_password_sql USER HOST_AS_SQL PASSWORD: also sets the authentication plugin, because an account from an older server may use a plugin
# that this server lacks.
# See https://dev.mysql.com/doc/refman/8.0/en/native-pluggable-authentication.html
set_password_sql() {
  echo "ALTER USER '$1'@$2 IDENTIFIED WITH caching_sha2_password BY $(quote "$3") $NO_POLICY ACCOUNT UNLOCK;"
}

# The rest of this file is for restore.sh. Its function read_outline runs these additional sed commands on the dump.
# shellcheck disable=SC2016
OUTLINE_COMMANDS=(-e 's/^CREATE TABLE `cdk8s_origin` .*/has origin/p' -e "s/^INSERT INTO \`user\` .*'cdk8s_replica'.*/has members/p")

# Recognizes a dump of backup.sh. Every server of the MySql class has the account cdk8s_replica and the table cdk8s_origin, and only
# backup.sh dumps the account without the table.
is_own_backup() {
  [ "$(facts has | sort -u)" = members ] && [ -n "$(facts replaces)" ]
}

# Creates what must exist before the first statement of the dump. MySQL needs nothing.
prepare_load() {
  :
}

# Copies the dump from standard input to standard output, with the changes to rows that sed cannot make. MySQL needs none.
adapt_rows() {
  cat
}

# Prints the sed commands that delete or change lines of the dump. For MySQL, the commands adapt dumps from older servers. Such dumps omit
# the collation utf8mb4_general_ci, which used to be the default, and set the SQL mode NO_AUTO_CREATE_USER, which MySQL 8 refuses.
# See https://dev.mysql.com/doc/refman/8.0/en/server-system-variables.html#sysvar_default_collation_for_utf8mb4
# and https://dev.mysql.com/doc/refman/8.0/en/upgrading-from-previous-series.html
skipped_lines() {
  cat <<'END'
1,10s,^-- Server version\s+(5|10)\..*,&\n/*!80011 SET default_collation_for_utf8mb4 = utf8mb4_general_ci */;,
/^\/\*!50003 SET sql_mode +=/s/NO_AUTO_CREATE_USER,?//
/^\/\*!50003 SET sql_mode +=/s/,'/'/
END
}

# Relaxes the checks that would refuse objects which the source has accepted: a foreign key to a key that is not unique, a table with
# options of another engine, or a function that is not declared as deterministic.
# See https://dev.mysql.com/doc/refman/8.0/en/stored-programs-logging.html
start_of_load_sql() {
  echo '/*!80400 SET restrict_fk_on_non_standard_key = OFF */; SET innodb_strict_mode = OFF; SET GLOBAL log_bin_trust_function_creators = ON;'
}

# end_of_load_sql COMMAND...: includes the SQL that the command prints. The table cdk8s_origin is dropped, so that replicas of the dumped
# server cannot follow the restored server.
end_of_load_sql() {
  echo 'DROP TABLE IF EXISTS mysql.cdk8s_origin;'
  "$@"
}

# set_rights_sql TABLE VALUE: sets @rights to the assignment of this value to every right in a grant table. Nobody gets GRANT OPTION.
set_rights_sql() {
  echo "SELECT GROUP_CONCAT(column_name, ' = ', QUOTE(IF(column_name = 'Grant_priv', 'N', '$2'))) INTO @rights FROM information_schema.columns
    WHERE table_schema = 'mysql' AND table_name = '$1' AND RIGHT(column_name, 5) = '_priv';"
}

# The application's user never stays an administrator. If it has no privileges of its own in its database, start.sh grants all of them.
# The grant tables are changed directly, because reloading the grant tables of a dump could lock this session out.
# See https://dev.mysql.com/doc/refman/8.0/en/privilege-changes.html
fit_application_sql() {
  [ -n "${APP_USER:-}" ] || return 0
  local account="CONCAT(QUOTE(user), '@', QUOTE(host))" role="CONCAT(QUOTE(from_user), '@', QUOTE(from_host))"
  local is_demoted="(user, host) IN (SELECT user, host FROM mysql.cdk8s_demoted WHERE is_direct)"
  cat <<END
$SESSION SET group_concat_max_len = 4096;
CREATE TEMPORARY TABLE mysql.cdk8s_demoted AS SELECT user, host, (user, host) IN ($DIRECT_ADMINISTRATORS) AS is_direct
  FROM mysql.user WHERE user = '$APP_USER' AND (user, host) IN $ADMINISTRATORS;
SELECT CONCAT('$APP_USER loses the role ', $role, ', which makes it an administrator.') FROM mysql.role_edges
  WHERE to_user = '$APP_USER' AND (from_user, from_host) IN $ADMINISTRATORS;
DELETE FROM mysql.default_roles WHERE user = '$APP_USER' AND (default_role_user, default_role_host) IN $ADMINISTRATORS;
DELETE FROM mysql.role_edges WHERE to_user = '$APP_USER' AND (from_user, from_host) IN $ADMINISTRATORS;
SELECT CONCAT($account, ' was an administrator, and loses its privileges on *.*.') FROM mysql.user WHERE $is_demoted;
DELETE FROM mysql.global_grants WHERE $is_demoted;
SELECT CONCAT($account, ' was locked, and is unlocked.') FROM mysql.user WHERE user = '$APP_USER' AND host = '%' AND account_locked = 'Y';
UPDATE mysql.user SET account_locked = 'N' WHERE user = '$APP_USER' AND host = '%';
END
  set_rights_sql user N
  run_built_sql "'UPDATE mysql.user SET ', @rights, ' WHERE $is_demoted'"
  echo "SET @gets_all = EXISTS (SELECT 1 FROM mysql.cdk8s_demoted WHERE host = '%');"
  set_rights_sql db Y
  run_built_sql "IF(@gets_all, CONCAT('REPLACE INTO mysql.db SET user = ''$APP_USER'', host = ''%'', db = ',
    QUOTE($(grant_pattern "$APP_DATABASE")), ', ', @rights), 'DO 0')"
  echo "SELECT '$APP_USER gets all privileges on the database $APP_DATABASE.'
    WHERE @gets_all OR NOT $(has_own_rights "$APP_USER" "'%'" "$APP_DATABASE");"
}

# This comment marks the application's account while the account has the temporary privileges of lend_privileges_sql.
BORROWER='may read everything while a dump is loaded'

# Lets the application's account read all databases until the dump is loaded, because its views may select from other databases. The account
# already exists, so create_stand_ins does not cover it.
lend_privileges_sql() {
  [ -n "${APP_USER:-}" ] || return 0
  echo "ALTER USER '$APP_USER' COMMENT '$BORROWER'; GRANT SELECT, EXECUTE ON *.* TO '$APP_USER';"
}

# Only an account with the comment $BORROWER is changed. If the dump has replaced that account, the account keeps the
# privileges from the dump.
take_back_privileges_sql() {
  echo "UPDATE mysql.user SET Select_priv = 'N', Execute_priv = 'N', user_attributes = JSON_REMOVE(user_attributes, '\$.metadata')
    WHERE user_attributes->>'\$.metadata.comment' = '$BORROWER';"
}
