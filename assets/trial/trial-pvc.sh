#!/bin/sh
# The steps of a trial restore that use the PVC of the backups.
set -eu
. /scripts/overdue.sh
. /scripts/pvc-origins.sh
cd /backup

fetch() {
  if [ ! -s latest ]; then
    echo "There is no backup on the PVC yet." >&2
    exit 1
  fi
  name=$(readlink latest)
  note_if_overdue "$name"
  doubt_about_latest > /notes/warning
  echo "Copying $name."
  cp "$name" "$BACKUP_FILE"
  echo "$name" > /notes/name
}

# Gives the backup the hard link "verified", which keeps the file after pruning and takes no extra space until then.
mark_as_verified() {
  rm -f .verified
  if ln "$name" .verified; then
    # mv fails if both names are links to the same file, which happens after a second trial restore of the same backup.
    # See https://github.com/coreutils/coreutils/blob/01755d36e738/tests/mv/hard-4.sh
    [ "$(stat -c %i .verified)" = "$(stat -c %i verified 2> /dev/null)" ] || mv -f .verified verified
    rm -f .verified
  else
    echo "Warning: this backup cannot be kept under the name verified, for the reason above."
  fi
}

# The backup of a server that has started empty must not take the name "verified" from that of the lost data.
record() {
  name=$(cat /notes/name)
  store_accepted_origin
  [ -s /notes/warning ] || mark_as_verified
  echo "$name has passed the trial restore."
  fail_if_noted
}

"$@"
