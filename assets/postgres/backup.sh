#!/bin/bash
# Dumps all databases and roles from the primary. A standby is not used, because it could be out of date, and because it cancels a dump that
# delays the replay of the WAL.
# See https://www.postgresql.org/docs/17/hot-standby.html#HOT-STANDBY-CONFLICT
set -euo pipefail
. /scripts/lib.sh
. /scripts/login.sh
. /scripts/dumps.sh

export PGPASSWORD=${POSTGRES_PASSWORD:-}
connection=(--no-password --dbname="$(login "$PRIMARY_HOST" postgres)")

# pg_dumpall leaves out the encoding, the settings and the privileges of the database postgres.
# See https://github.com/postgres/postgres/blob/REL_17_2/src/bin/pg_dump/pg_dumpall.c#L1536
dump_properties_of_postgres() {
  PGDATABASE=postgres pg_dump "${connection[@]}" --format=custom --schema-only | archive_properties | without_creation
}

wait_before_backup "$PRIMARY_HOST"
PGOPTIONS=$(PGDATABASE=postgres sql "${connection[@]}" --command="$NO_LIMITS_QUERY")
export PGOPTIONS
PGDATABASE=postgres sql "${connection[@]}" --command="
  SELECT format('The backup leaves out the database %s, which allows no connections.', datname)
  FROM pg_catalog.pg_database WHERE NOT datallowconn AND datname <> 'template0'" --command="
  SELECT format('The backup leaves out these settings of ALTER SYSTEM: %s. To keep them if the volume is lost, add them to the settings prop.',
    string_agg(DISTINCT name, ', '))
  FROM pg_catalog.pg_file_settings WHERE sourcefile LIKE '%/postgresql.auto.conf' HAVING count(name) > 0"
# backup-files.sh names the backup after this time.
date +%s > "$BACKUP_FILE.began"
{
  pg_dumpall "${connection[@]}"
  dump_properties_of_postgres
  echo "$END_OF_SERVER_DUMP"
} | gzip > "$BACKUP_FILE"
