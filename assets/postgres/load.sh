#!/bin/bash
# load.sh SETTING...: loads the backup of a rollback into $LOAD_INTO as if that folder were an empty volume. See roll-back.sh.
set -euo pipefail
. /scripts/lib.sh

LOADED=$LOAD_INTO/data
# ALTER SYSTEM writes this file, which is not part of a backup.
ALTERED=postgresql.auto.conf

# keep_altered_settings SETTING...: the current data may be of an older major version, whose settings this version does not know.
keep_altered_settings() {
  grep -qsv '^#' "$PGDATA/$ALTERED" || return 0
  cp "$PGDATA/$ALTERED" "$LOADED/$ALTERED"
  if postgres -C port -D "$LOADED" "$@" > /dev/null; then
    echo "The settings of ALTER SYSTEM stay as they were before the rollback."
  else
    : > "$LOADED/$ALTERED"
    echo "The settings of ALTER SYSTEM are not kept, for the reason above. They are in the file $ALTERED of the previous data."
  fi
  sync "$LOADED/$ALTERED"
}

mv "$LOAD_INTO/backup" "$LOAD_INTO/restore.sql.gz"
PGDATA=$LOADED /scripts/fill.sh "$@"
keep_altered_settings "$@"
