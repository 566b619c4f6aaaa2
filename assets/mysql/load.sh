#!/bin/bash
# load.sh OPTION...: loads the backup of a rollback into $LOAD_INTO as if that folder were an empty volume. See roll-back.sh.
set -euo pipefail
. /scripts/lib.sh

mv "$VOLUME/backup" "$VOLUME/restore.sql"
rm -f /var/run/mysqld/*.lock
/scripts/setup.sh "$@"
mv "$COMPLETE" "$DATA"
