#!/bin/bash
# Dumps all databases and roles from the primary. A standby is not used, because it could be out of date, and because it cancels a dump that
# delays the replay of the WAL.
# See https://www.postgresql.org/docs/17/hot-standby.html#HOT-STANDBY-CONFLICT
set -euo pipefail
. /scripts/lib.sh
. /scripts/login.sh
. /scripts/dumps.sh
. /scripts/dump-check.sh
. /scripts/dump-omissions.sh

export PGPASSWORD=${POSTGRES_PASSWORD:-}
connection=(--no-password --dbname="$(login "$PRIMARY_HOST" postgres)")

# query DATABASE SQL
query() {
  PGDATABASE=$1 sql "${connection[@]}" --command='SET search_path = pg_catalog; SET jit = off' --command="$2"
}

# pg_dumpall leaves out the encoding, the settings and the privileges of the database postgres.
# See https://github.com/postgres/postgres/blob/REL_17_2/src/bin/pg_dump/pg_dumpall.c#L1536
dump_properties_of_postgres() {
  PGDATABASE=postgres pg_dump "${connection[@]}" --format=custom --schema-only | archive_properties | without_creation
}

# Prints a line for each thing that the server has and the backup lacks.
left_out() {
  ask_for_omissions postgres "
    SELECT format('the database %s, which allows no connections', datname) FROM pg_database WHERE NOT datallowconn AND datname <> 'template0'
    UNION ALL SELECT format('these settings of ALTER SYSTEM: %s. To keep them if the volume is lost, add them to the settings prop',
      string_agg(DISTINCT name, ', ')) FROM pg_file_settings WHERE sourcefile LIKE '%/postgresql.auto.conf' HAVING count(name) > 0
    UNION ALL SELECT format('the progress of the subscription %s, which is disabled after a restore', subname) FROM pg_subscription"
  left_out_of_any_dump
}

print_dump() {
  {
    pg_dumpall "${connection[@]}"
    dump_properties_of_postgres
    as_comments "$omissions"
    echo "$END_OF_SERVER_DUMP"
  } | gzip
}

export PGOPTIONS=$OWN_ROLE
wait_before_backup "$PRIMARY_HOST"
PGOPTIONS+=" $(query postgres "$NO_LIMITS_QUERY")"
# The connection limit -2 marks a database whose DROP was interrupted, which pg_dumpall skips too.
# See https://www.postgresql.org/docs/17/catalog-pg-database.html
names=$(query postgres "SELECT datname FROM pg_database WHERE datallowconn AND datconnlimit <> -2 AND datname <> 'template0' ORDER BY 1")
# shellcheck disable=SC2034 # dump-tables.sh and dump-omissions.sh read it.
mapfile -t databases <<< "$names"
omissions=$(left_out | as_omissions backup)
[ -z "$omissions" ] || printf '%s\n' "$omissions"
write_backup print_dump
