#!/bin/sh
# empty-tables.sh EXIT_CODE: ends the last step of a backup that dump-check.sh has marked. The backup is stored by then. The exit code
# makes Kubernetes fail the Job without another attempt, whose backup would push out an older one. It is 0 if the user accepts such backups.
set -eu

[ -e /notes/empty-tables ] || exit 0
echo "The backup is stored, but these tables may lack rows or values in it, because a migration or an import kept changing them:
$(cat /notes/empty-tables)
Schedule the backup for a time at which these tables are not replaced, or empty them with DELETE instead of TRUNCATE.
If you accept such backups, write workload: { acknowledge: { 'server-backup-empty-tables': '<why>' } } on the server.
See node_modules/cdk8s-stateful/docs/reference/backups-and-restores.md#migrations-during-a-backup." >&2
exit "$1"
