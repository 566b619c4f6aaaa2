#!/bin/bash
# Reads from the running server that RestoreSource.fromServer() names. The script needs no superuser, and changes nothing on that server.
# copy.sh describes the commands.
set -euo pipefail
shopt -s inherit_errexit
. /scripts/dumps.sh
. /scripts/dump-check.sh
. /scripts/dump-databases.sh
. /scripts/dump-omissions.sh

export PGHOST=$SOURCE_HOST PGPORT=${SOURCE_PORT:-5432} PGUSER=${SOURCE_USER:-postgres} PGPASSWORD=${SOURCE_PASSWORD:-}
export PGCONNECT_TIMEOUT=10 PGAPPNAME=cdk8s-stateful-copy
[ -z "${SOURCE_TLS:-}" ] || export PGSSLMODE=require
[ -z "${SOURCE_CA:-}" ] || export PGSSLMODE=verify-full PGSSLROOTCERT=$SOURCE_CA
# The keepalives make a dump fail instead of hang if the source disappears.
KEEPALIVES='keepalives_idle=15 keepalives_interval=5 keepalives_count=3'
connection=(--no-password --dbname="$KEEPALIVES")

# The databases that managed services keep for themselves.
OF_PROVIDERS="'rdsadmin', 'cloudsqladmin', 'alloydbadmin', 'alloydbmetadata', 'azure_maintenance', 'azure_sys', '_aiven', '_dodb'"
# The databases that every server has, or that nobody can dump.
IS_SKIPPED="datname IN ('template0', 'template1', $OF_PROVIDERS) OR NOT datallowconn OR (datistemplate AND NOT has_database_privilege(oid, 'CONNECT'))"
# An SQL condition that is true if users have created anything in the current database. OIDs below 16384 belong to system objects.
# See https://www.postgresql.org/docs/17/system-catalog-initial-data.html#SYSTEM-CATALOG-OID-ASSIGNMENT
HAS_OBJECTS="(EXISTS (SELECT FROM pg_largeobject_metadata) OR EXISTS (
  SELECT FROM (SELECT tableoid AS catalog, oid AS id FROM pg_class WHERE relkind IN ('r', 'p', 'v', 'm', 'f', 'S') AND relpersistence <> 't'
    UNION ALL SELECT tableoid, oid FROM pg_proc UNION ALL SELECT tableoid, oid FROM pg_type WHERE typtype IN ('d', 'e')) objects
  WHERE id >= 16384 AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = catalog AND objid = id AND deptype IN ('e', 'i'))))"

# query DATABASE SQL
query() {
  PGDATABASE=$1 psql --dbname="$KEEPALIVES" --no-psqlrc --no-password --quiet --no-align --tuples-only --set ON_ERROR_STOP=1 \
    --command='SET search_path = pg_catalog' --command="$2"
}

# Prints a database to connect to in order to list all databases. Some managed services have no database named postgres.
first_database() {
  local database
  if pg_isready --quiet --timeout="$PGCONNECT_TIMEOUT"; then
    for database in postgres defaultdb template1 "$PGUSER"; do
      if query "$database" 'SELECT' &> /dev/null; then echo "$database" && return; fi
    done
  fi
  # No connection has succeeded. The caller's query on postgres will fail too, and log the reason.
  echo postgres
}

# query_server SQL: the first database may have been dropped meanwhile.
query_server() {
  query "${databases[0]}" "$1" 2> /dev/null || query "$(first_database)" "$1"
}

image_has_extension() {
  compgen -G "/usr/share/postgresql/*/extension/$1.control" > /dev/null || [ -e "/usr/local/share/postgresql/extension/$1.control" ]
}

# The database postgres is copied only if it holds user data. Almost every server has that database, and managed services install their own
# extensions there, which no other server can load.
postgres_has_data() {
  local extension
  [ "$(query postgres "SELECT $HAS_OBJECTS")" = f ] || return 0
  [ "$(query postgres 'SELECT bool_or(extconfig IS NOT NULL) FROM pg_extension')" = t ] || return
  while IFS= read -r extension; do
    image_has_extension "$extension" || return
  done < <(query postgres 'SELECT extname FROM pg_extension')
}

all_databases() {
  local first skipped="$IS_SKIPPED"
  first=$(first_database)
  if [ "$first" != postgres ]; then
    # The connection to postgres may have failed only temporarily, so that database is skipped only if the user may not connect to it.
    skipped+=" OR (datname = 'postgres' AND NOT has_database_privilege(oid, 'CONNECT'))"
  elif ! postgres_has_data; then
    skipped+=" OR datname = 'postgres'"
  fi
  query "$first" "SELECT datname FROM pg_database WHERE NOT ($skipped) ORDER BY 1"
}

writers() {
  local database
  query "${databases[0]}" "SELECT 'This is a standby, which does not see the clients of its primary. Name the primary as the host.' WHERE pg_is_in_recovery()"
  for database in "${databases[@]}"; do query "$database" "$(cat /scripts/writers.sql)"; done
}

# Prints the number of changed rows in each database. A session reports its counts at the latest when it ends. Schema changes are counted as
# rows of the catalogs, but the rows that ANALYZE writes are excluded.
# See https://www.postgresql.org/docs/17/monitoring-stats.html
changes() {
  local database
  # Before Postgres 15, the statistics collector publishes the counts with a delay.
  # See https://www.postgresql.org/docs/14/monitoring-stats.html
  sleep 1
  for database in "${databases[@]}"; do
    query "$database" "SELECT sum(n_tup_ins + n_tup_upd + n_tup_del) FROM pg_stat_all_tables
      WHERE schemaname <> 'pg_toast' AND relname NOT IN ('pg_statistic', 'pg_statistic_ext_data')"
  done
}

# pg_dumpall reads the roles from pg_authid, which ordinary users may not read. With --no-role-passwords, it reads pg_roles instead.
# See https://www.postgresql.org/docs/17/app-pg-dumpall.html
dump_roles() {
  local options=(--roles-only "${connection[@]}" --database="${databases[0]}")
  if [ "$(query "${databases[0]}" "SELECT has_table_privilege('pg_authid', 'SELECT')")" = t ] &&
    pg_dumpall "${options[@]}" > "$1" 2> /dev/null; then return; fi
  echo "$PGUSER cannot read the passwords of the roles, so they are copied without them." >&2
  pg_dumpall "${options[@]}" --no-role-passwords > "$1"
}

# Subscriptions are left out, because they would keep applying the changes of a third server. Tablespaces are left out, because their paths
# do not exist in the new pod.
run_pg_dump() {
  pg_dump "${connection[@]}" --create --no-subscriptions --no-tablespaces "$@"
}

pack_database() {
  if [ "$PGDATABASE" = postgres ]; then without_creation | gzip --fast; else gzip --fast; fi
}

# Prints a line for each thing that the source has and the dump lacks.
left_out() {
  local database reason
  query "${databases[0]}" "SELECT CASE
      WHEN NOT datallowconn THEN 'allows no connections'
      WHEN datname IN ($OF_PROVIDERS) THEN 'belongs to the provider'
      ELSE 'is copied only if the option databases names it' END || '|' || datname
    FROM pg_database WHERE datname NOT IN ('template0', 'template1') ORDER BY datname" | while IFS='|' read -r reason database; do
    grep -qxF -- "$database" <<< "$names" || echo "the database $database, which $reason"
  done
  query template1 "SELECT 'the objects in the database template1' WHERE $HAS_OBJECTS" 2> /dev/null || true
  query "${databases[0]}" "
    SELECT format('the tablespace %s, but not its tables', spcname) FROM pg_tablespace WHERE oid >= 16384
    UNION ALL SELECT format('the subscription %s', subname) FROM pg_subscription
    UNION ALL SELECT 'the configuration files of the server, and what ALTER SYSTEM has set'"
  ask_for_omissions "${databases[0]}" "$OMISSIONS_OF_SERVER"
}

write_dump() {
  local database outcome copied=()
  dump_roles "$roles_file"
  { echo -- && as_comments "$omissions" && without_closing_line < "$roles_file"; } | gzip --fast > "$1"
  for database in "${databases[@]}"; do
    export PGDATABASE=$database
    append_database "$1"
    if [ "$outcome" = failed ]; then
      echo "Give $PGUSER the right to read all of the database $database, or name the databases to copy in the option databases." >&2
      return 1
    fi
    [ "$outcome" = dropped ] || copied+=("$database")
  done
  ((${#copied[@]} > 0))
  echo "$END_OF_SERVER_DUMP" | gzip >> "$1"
  echo "Copied databases: ${copied[*]}." >&2
}

dump() {
  local omissions roles_file=$1.roles
  remember_server
  omissions=$(left_out | as_omissions copy)
  write_copy "$1"
  rm "$roles_file"
  printf '%s\n' "$omissions" >&2
}

# The options are tried first, because a connection pooler may refuse a login that has them.
# See https://github.com/pgbouncer/pgbouncer/pull/908
lift_limits() {
  local options
  options=$(query "${databases[0]}" "$NO_LIMITS_QUERY")
  # Any other user may need the role that its sessions get, in order to read the tables.
  [ "$(query "${databases[0]}" 'SELECT rolsuper FROM pg_roles WHERE rolname = session_user')" != t ] || options+=" $OWN_ROLE"
  if PGOPTIONS=$options query "${databases[0]}" 'SELECT' &> /dev/null; then export PGOPTIONS=$options; fi
}

names=${SOURCE_DATABASES:-$(all_databases)}
if [ -z "$names" ]; then
  echo "The server has no database to copy. To start empty, remove restoreFrom, and delete the PVC and the pod of the new server." >&2
  exit 1
fi
mapfile -t databases <<< "$names"
lift_limits
"$@"
