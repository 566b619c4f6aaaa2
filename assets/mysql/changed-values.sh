#!/bin/sh
# changed-values.sh EXIT_CODE: ends the last step of a backup that dump-values.sh has marked, as empty-tables.sh does for a migration.
set -eu

[ -e /notes/changed-values ] || exit 0
echo "The backup is stored, but a restore of it changes values of these columns:
$(cat /notes/changed-values)
The log of the container dump says why, unless they are generated columns, which a restore computes again in UTC.
If you accept such backups, write workload: { acknowledge: { 'server-backup-changed-values': '<why>' } } on the server.
See node_modules/cdk8s-stateful/docs/reference/backups-and-restores.md#values-that-a-dump-would-change." >&2
exit "$1"
