#!/bin/bash
# load.sh SETTING...: loads the backup of a rollback into $LOAD_INTO as if that folder were an empty volume. See roll-back.sh.
set -euo pipefail

mv "$LOAD_INTO/backup" "$LOAD_INTO/restore.sql.gz"
PGDATA=$LOAD_INTO/data exec /scripts/fill.sh "$@"
