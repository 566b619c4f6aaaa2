#!/bin/bash
# verify.sh SETTING...: restores a backup into a throwaway server, and says what that has.
set -euo pipefail
. /scripts/lib.sh
. /scripts/trial.sh

# This copy must not reach the real server, write to its archive of the log, or run its scheduled jobs.
export PRIMARY_HOST=trial.invalid MEMBER_DOMAIN=invalid
try_restore "$@" --archive_mode=off --cron.launch_active_jobs=off

sql --command='SELECT datname FROM pg_database WHERE datallowconn AND NOT datistemplate ORDER BY 1' | while IFS= read -r database; do
  PGDATABASE=$database sql --command="SELECT format('Tables in the database %I: %s', current_database(), count(*)) FROM pg_stat_user_tables"
done
