#!/bin/bash
# verify.sh SETTING...: restores a backup into a temporary server, and prints the number of tables in each database.
set -euo pipefail
. /scripts/lib.sh
. /scripts/dumps.sh
. /scripts/trial.sh

# The temporary server must not connect to the real server, write to its WAL archive, or run its scheduled jobs.
export PRIMARY_HOST=trial.invalid MEMBER_DOMAIN=invalid
isolation=(--archive_mode=off "${NO_SCHEDULERS[@]}")
# This setting blocks foreign tables of every wrapper, but early minor versions of Postgres 15 and 16 lack it. See also SERVER_ENVIRONMENT.
# See https://www.postgresql.org/docs/16/release-16-4.html
if postgres -C restrict_nonsystem_relation_kind -D "$VOLUME" --config_file=/dev/null &> /dev/null; then
  isolation+=(--restrict_nonsystem_relation_kind=foreign-table)
fi
try_restore "$@" "${isolation[@]}"

PGOPTIONS=$(sql --command="$NO_LIMITS_QUERY")
export PGOPTIONS
sql --command='SELECT datname FROM pg_database WHERE datallowconn AND NOT datistemplate ORDER BY 1' | while IFS= read -r database; do
  PGDATABASE=$database sql --command="SELECT format('Tables in the database %I: %s', current_database(), count(*)) FROM pg_stat_user_tables"
done
repeat_warning
