#!/bin/sh
# Transfers a backup from the pod that serves it to a member with an empty disk.
set -eu
. /scripts/flush.sh

# The URL of the file is derived from the server's password, so only pods that have the password can download the backup.
token=$(printf 'restore:%s' "${PASSWORD:-}" | sha256sum | cut -d ' ' -f 1)

# serve PORT
serve() {
  if [ ! -s "$BACKUP_FILE" ]; then
    echo "There is no backup $BACKUP_FILE. Name one of these in restoreFrom:" >&2
    ls "$(dirname "$BACKUP_FILE")" >&2
    exit 1
  fi
  # The link is resolved once, so that all members get the same backup even if a newer backup is made.
  backup=$(readlink -f "$BACKUP_FILE")
  # With a read-only root file system, only /dev/shm is writable. The folder holds nothing but links.
  folder=$(mktemp -d 2> /dev/null || mktemp -d /dev/shm/restore.XXXXXX)
  ln -s "$backup" "$folder/$token"
  echo "Serving $backup."
  exec httpd -f -p "$1" -h "$folder"
}

# fetch ADDRESS FILE UNLESS MEMBER: downloads the backup to FILE, but only in the pod MEMBER and only if the path UNLESS does not exist.
fetch() {
  address=$1 file=$2 unless=$3 member=$4
  [ "$POD_NAME" = "$member" ] || return 0
  trap 'exit 1' TERM
  . /scripts/volume-lock.sh
  lock_volume "$(dirname "$file")"
  [ ! -e "$unless" ] || return 0
  . /scripts/namespace-guard.sh
  wait_in_copy "${address%:*}" "This member has an empty disk, and waits, because the data of restoreFrom is served in the original namespace."
  until wget -q -O "$file.incomplete" "http://$address/$token"; do
    echo "Waiting for the backup: see the log of the Deployment ${address%%.*}."
    sleep 2
  done
  flush "$file.incomplete"
  mv "$file.incomplete" "$file"
}

"$@"
