#!/bin/sh
# The steps of a backup that run before and after the server's own backup tool, which writes $BACKUP_FILE.
set -eu
. /scripts/flush.sh
cd "$(dirname "$BACKUP_FILE")"

# A server whose dump runs without a shell has its own script for what wait-for-login.sh does in a copy of the namespace.
check_backup() {
  [ ! -e /scripts/check-backup.sh ] || /scripts/check-backup.sh
}

# Removes the incomplete files of failed runs, which would otherwise fill the disk.
clean() {
  rm -rf .incomplete-*
  check_backup
}

# commit SERVER EXTENSION: a backup gets its name only when all of it is on the disk. The name has the time at which the dump began, so that
# a dump from before a rollback never counts as newer than the rollback. The dump of etcd has no shell with which to record that time.
commit() {
  # A pod that has a bucket and no PVC does not run the step clean.
  check_backup
  if [ ! -s "$BACKUP_FILE" ]; then
    echo "The backup is empty or missing." >&2
    exit 1
  fi
  began=$(cat "$BACKUP_FILE.began" 2> /dev/null) || began=$(date +%s)
  rm -f "$BACKUP_FILE.began"
  name="$1-$(date -u -d "@$began" +%Y%m%dT%H%M%SZ).$2"
  flush "$BACKUP_FILE"
  [ ! -e /notes/origin ] || cp /notes/origin "$BACKUP_FILE.origin" || echo "Warning: the origin of this backup cannot be noted, for the reason above." >&2
  # The last step has no access to this folder if the backup goes to a bucket.
  if [ -d /notes ] && [ -e "$BACKUP_FILE.empty-tables" ]; then cp "$BACKUP_FILE.empty-tables" /notes/empty-tables; fi
  # After a migration, dump-check.sh may leave a list of tables, and earlier dumps. These files move first, so that the backup never lacks them.
  for suffix in origin empty-tables dump-1 dump-2; do
    [ -e "$BACKUP_FILE.$suffix" ] || continue
    flush "$BACKUP_FILE.$suffix"
    mv "$BACKUP_FILE.$suffix" "$name.$suffix"
  done
  mv "$BACKUP_FILE" "$name"
  ln -s "$name" "$BACKUP_FILE"
  mv "$BACKUP_FILE" latest
  flush .
}

# is_large BACKUP NEWER...: succeeds if the backup is more than twice as large as each newer backup.
is_large() {
  size=$(stat -c %s "$1")
  shift
  largest=$(stat -c %s "$@" | sort -n | tail -n 1)
  [ "$size" -gt $((2 * largest)) ]
}

# newest_clean BACKUP...: prints the last of the backups that no migration has affected.
newest_clean() {
  for backup in "$@"; do [ -e "$backup.empty-tables" ] || echo "$backup"; done | tail -n 1
}

# is_last_of_origin BACKUP NEXT: see note-origin.sh. A backup without that file is of a release or a class that notes no origin.
is_last_of_origin() {
  [ -s "$1.origin" ] && [ "$(cat "$1.origin")" != "$(cat "$2.origin" 2> /dev/null)" ]
}

# is_last_clean_of_origin BACKUP NEWER...: the last backup of a lost database is not enough if a migration has emptied its tables.
is_last_clean_of_origin() {
  [ ! -e "$1.empty-tables" ] || return 1
  candidate=$1
  shift
  while [ $# -gt 0 ] && [ -e "$1.empty-tables" ]; do shift; done
  [ $# -gt 0 ] && is_last_of_origin "$candidate" "$1"
}

# prune SERVER EXTENSION KEEP: deletes old backups. Files whose names do not match those of this server's backups are never deleted.
prune() {
  keep=$3
  set -- "$1"-????????T??????Z."$2"
  last_clean=$(newest_clean "$@")
  while [ $# -gt "$keep" ]; do
    # A server that has lost its data still makes successful, small backups, which would otherwise replace all good backups.
    if is_large "$@"; then
      echo "$1 stays, since all newer backups have less than half its size. Delete it if no data was lost."
    elif is_last_of_origin "$1" "$2"; then
      echo "$1 stays, since the next backup is of another database, as after a lost disk. Delete it if no data was lost."
    elif [ "$1" = "$last_clean" ]; then
      echo "$1 stays, since all newer backups have tables that a migration changed during the dump."
    elif is_last_clean_of_origin "$@"; then
      echo "$1 stays, since all newer backups of its database have tables that a migration changed. Delete it if no data was lost."
    elif [ "$1" != "$(readlink latest)" ]; then
      rm -f "$1" "$1.origin" "$1.empty-tables" "$1".dump-[12]
    fi
    shift
  done
  printf '%s\n' "$@"
  [ -z "${EMPTY_TABLES_EXIT_CODE:-}" ] || /scripts/empty-tables.sh "$EMPTY_TABLES_EXIT_CODE"
}

"$@"
