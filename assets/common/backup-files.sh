#!/bin/sh
# The steps of a backup around the server's own tool, which writes $BACKUP_FILE.
set -eu
cd "$(dirname "$BACKUP_FILE")"

# What failed runs have left would fill the disk.
clean() {
  rm -rf .incomplete-*
}

# commit SERVER EXTENSION: a backup gets its name only when all of it is on the disk.
commit() {
  if [ ! -s "$BACKUP_FILE" ]; then
    echo "The backup is empty or missing." >&2
    exit 1
  fi
  name="$1-$(date -u +%Y%m%dT%H%M%SZ).$2"
  sync "$BACKUP_FILE"
  mv "$BACKUP_FILE" "$name"
  ln -s "$name" "$BACKUP_FILE"
  mv "$BACKUP_FILE" latest
  sync .
}

# last_large KEEP BACKUP...: prints the newest one that has more than twice the size of each of the newest KEEP, if there is one.
last_large() {
  keep=$1
  shift
  largest=$(stat -c %s "$@" | tail -n "$keep" | sort -n | tail -n 1)
  for backup; do
    [ "$(stat -c %s "$backup")" -le $((2 * largest)) ] || echo "$backup"
  done | tail -n 1
}

# prune SERVER EXTENSION KEEP: files with other names stay.
prune() {
  keep=$3
  set -- "$1"-????????T??????Z."$2"
  # The backups of a server that has lost its data succeed too, and would replace all good ones.
  large=$(last_large "$keep" "$@")
  while [ $# -gt "$keep" ]; do
    case $1 in
      "$large") echo "$1 stays, since all newer backups have less than half its size. Delete it if no data was lost." ;;
      "$(readlink latest)") ;;
      *) rm "$1" ;;
    esac
    shift
  done
  printf '%s\n' "$@"
}

"$@"
