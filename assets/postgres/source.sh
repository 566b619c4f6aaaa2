#!/bin/bash
# Reads the running server of RestoreSource.fromServer(). See copy.sh. It needs no superuser, and changes nothing there.
set -euo pipefail
shopt -s inherit_errexit

export PGHOST=$SOURCE_HOST PGPORT=${SOURCE_PORT:-5432} PGUSER=${SOURCE_USER:-postgres} PGPASSWORD=${SOURCE_PASSWORD:-}
export PGCONNECT_TIMEOUT=10 PGAPPNAME=cdk8s-stateful-copy
[ -z "${SOURCE_TLS:-}" ] || export PGSSLMODE=require
[ -z "${SOURCE_CA:-}" ] || export PGSSLMODE=verify-full PGSSLROOTCERT=$SOURCE_CA
# A dump from a server that has vanished must fail, and not wait.
KEEPALIVES='keepalives_idle=15 keepalives_interval=5 keepalives_count=3'

# The databases that managed services keep for themselves.
OF_PROVIDERS="'rdsadmin', 'cloudsqladmin', 'alloydbadmin', 'alloydbmetadata', 'azure_maintenance', 'azure_sys', '_aiven', '_dodb'"
# What users have created in a database. The system's own objects have lower numbers.
OWN_TABLES="SELECT oid, relowner FROM pg_class WHERE oid >= 16384 AND relkind IN ('r', 'p') AND relpersistence <> 't'
  AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = pg_class.oid AND deptype = 'e')"

# query DATABASE SQL
query() {
  PGDATABASE=$1 psql --dbname="$KEEPALIVES" --no-psqlrc --no-password --quiet --no-align --tuples-only --set ON_ERROR_STOP=1 \
    --command='SET search_path = pg_catalog' --command="$2"
}

# Every server has a database called postgres, so that one counts only if it has tables.
all_databases() {
  query postgres "SELECT datname FROM pg_database WHERE datallowconn AND NOT datistemplate AND datname NOT IN ($OF_PROVIDERS)
    AND (datname <> 'postgres' OR EXISTS ($OWN_TABLES)) ORDER BY 1"
}

writers() {
  local database
  query "${databases[0]}" "SELECT 'This is a standby, which does not see the clients of its primary. Name the primary as the host.' WHERE pg_is_in_recovery()"
  for database in "${databases[@]}"; do
    # The kind and the address of another user's session are null without pg_read_all_stats.
    query "$database" "
      SELECT DISTINCT format('user %s in the database %s', usename, datname) || coalesce(', from ' || host(client_addr), '')
        || coalesce(', application ' || nullif(application_name, ''), '')
      FROM pg_stat_activity
      WHERE datname = current_database() AND usename IS NOT NULL AND application_name <> '$PGAPPNAME' AND pid <> pg_backend_pid()
        AND coalesce(backend_type, 'client backend') = 'client backend'
        AND EXISTS (SELECT FROM ($OWN_TABLES) own WHERE pg_has_role(usesysid, own.relowner, 'MEMBER')
          OR has_table_privilege(usesysid, own.oid, 'DELETE, TRUNCATE') OR has_any_column_privilege(usesysid, own.oid, 'INSERT, UPDATE'))
      ORDER BY 1"
  done
}

# A session reports its counts at the latest when it ends. Changes of the schema count as rows of the catalogs, and those of ANALYZE do not.
changes() {
  local database
  # Before Postgres 15, a collector passes them on with a delay.
  sleep 1
  for database in "${databases[@]}"; do
    query "$database" "SELECT sum(n_tup_ins + n_tup_upd + n_tup_del) FROM pg_stat_all_tables
      WHERE schemaname <> 'pg_toast' AND relname NOT IN ('pg_statistic', 'pg_statistic_ext_data')"
  done
}

dump_roles() {
  local options=(--roles-only --no-password --dbname="$KEEPALIVES" --database="${databases[0]}")
  if [ "$(query "${databases[0]}" "SELECT has_table_privilege('pg_authid', 'SELECT')")" = t ] &&
    pg_dumpall "${options[@]}" > "$1" 2> /dev/null; then return; fi
  echo "$PGUSER cannot read the passwords of the roles, so they are copied without them." >&2
  pg_dumpall "${options[@]}" --no-role-passwords > "$1"
}

# A subscription would go on applying the changes of a third server, and the paths of tablespaces do not exist in the new pod.
dump_database() {
  local options=(--no-password --dbname="$KEEPALIVES" --no-subscriptions --no-tablespaces)
  if [ "$1" = postgres ]; then printf '%s\n' '\connect postgres'; else options+=(--create); fi
  PGDATABASE=$1 pg_dump "${options[@]}" && return
  echo "Give $PGUSER the right to read all of the database $1, or name the databases to copy in the option databases." >&2
  return 1
}

dump() {
  local database
  dump_roles "$1.roles"
  {
    cat "$1.roles"
    for database in "${databases[@]}"; do dump_database "$database"; done
    # The ending by which restore.sh knows a complete dump of a whole server.
    echo '-- PostgreSQL database cluster dump complete'
  } | gzip --fast > "$1"
  rm "$1.roles"
  echo "Copied databases: ${databases[*]}." >&2
}

names=${SOURCE_DATABASES:-$(all_databases)}
if [ -z "$names" ]; then
  echo "The server has no database to copy. To start empty, remove restoreFrom, and delete the PVC and the pod of the new server." >&2
  exit 1
fi
mapfile -t databases <<< "$names"
"$@"
