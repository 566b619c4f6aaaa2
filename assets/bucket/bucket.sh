#!/bin/sh
# The steps that use a bucket. They run in the image of rclone, and read these variables:
#   BUCKET                  the name of the bucket, with the user's prefix
#   NAMESPACE, SERVER       the server that the backups belong to
#   BACKUP_FILE             the path of the backup in this pod
#   EMPTY_TABLES_EXIT_CODE  set in the last step of a backup of a SQL server, see empty-tables.sh
#   CHANGED_VALUES_EXIT_CODE  the same for MySQL and MariaDB, see changed-values.sh
#   RCLONE_*                settings of rclone
set -eu
. /scripts/bucket-files.sh
. /scripts/overdue.sh

FOLDER=$BUCKET/$NAMESPACE/$SERVER
PAGE=node_modules/cdk8s-stateful/docs/guides/backups.md
MD5_OF_NOTHING=1B2M2Y8AsgTpgAmY7PhCfg==

fail() {
  echo "$*" >&2
  exit 1
}

# A Secret that was made from a file often ends with a line break. Empty keys are an error, because rclone would connect anonymously.
# See https://rclone.org/s3/#anonymous-access
check_keys() {
  [ -n "${RCLONE_S3_ACCESS_KEY_ID+set}" ] || return 0
  RCLONE_S3_ACCESS_KEY_ID=$(printf %s "$RCLONE_S3_ACCESS_KEY_ID" | tr -d '\r\n')
  RCLONE_S3_SECRET_ACCESS_KEY=$(printf %s "$RCLONE_S3_SECRET_ACCESS_KEY" | tr -d '\r\n')
  if [ -z "$RCLONE_S3_ACCESS_KEY_ID" ] || [ -z "$RCLONE_S3_SECRET_ACCESS_KEY" ]; then fail "A key of the bucket is empty in its Secret."; fi
}

# Google Cloud Storage changes a header that rclone signs unless the provider is GCS. The provider is chosen here and not during synthesis,
# because the endpoint can be a variable that Flux substitutes.
# See https://github.com/rclone/rclone/blob/v1.73.3/backend/s3/provider/GCS.yaml#L10
choose_provider() {
  [ "${RCLONE_S3_PROVIDER:-}" = Other ] || return 0
  if echo "${RCLONE_S3_ENDPOINT:-}" | grep -qiE '^https?://storage(\.[a-z0-9.-]+)?\.googleapis\.com(:[0-9]+)?(/|$)'; then RCLONE_S3_PROVIDER=GCS; fi
}

# The cluster is identified by its CA certificate, which Kubernetes publishes in a ConfigMap in every namespace.
cluster_id() {
  sha256sum < /cluster/ca.crt | cut -c 1-8
}

# The Job or the kubelet tries a failed step again, so rclone only repeats single requests.
s3() {
  rclone --config=/dev/null --retries=1 --low-level-retries=4 --contimeout=15s --timeout=2m "$@"
}

read_listing() {
  listing=$(s3 lsf --files-only --format=sp --separator=' ' ":s3:$FOLDER/") || fail "The files in $FOLDER cannot be listed, for the reason above."
}

read_backups() {
  read_listing
  backups=$(backups_in "$listing")
  [ -n "$backups" ] || fail "There is no backup in $FOLDER. Check the prefix of the bucket, and the namespace and the name of the server that has made the backups."
}

# fetch NAME: downloads the backup. rclone checks the size and the checksum before it gives the file its final name.
fetch() {
  echo "Downloading $FOLDER/$1."
  s3 copyto --ignore-times ":s3:$FOLDER/$1" "$BACKUP_FILE" || fail "The download has failed, for the reason above."
  [ -s "$BACKUP_FILE" ] || fail "$FOLDER/$1 is empty or gone."
}

# md5_of ARGUMENT...: prints the MD5 of one file as S3 writes it in headers. tr converts the URL-safe Base64 of rclone to standard Base64.
md5_of() {
  sum=$(s3 md5sum --base64 "$@") && echo "${sum%% *}" | tr _- /+
}

# send FILE NAME MD5: uploads the file. The object store checks the MD5 that comes with each request. rclone also expects the ETag to be an
# MD5, which is not true in a bucket with SSE-KMS. So the MD5 is also stored as metadata, which rclone prefers to the ETag when it checks an
# upload or a download.
# See https://rclone.org/s3/#hashes
send() {
  s3 copyto --ignore-times --s3-use-multipart-etag="${RCLONE_S3_USE_MULTIPART_ETAG:-false}" --header-upload="X-Amz-Meta-Md5chksum: $3" \
    "$1" ":s3:$FOLDER/$2"
}

# put_note NAME: uploads an empty file. `rclone touch` would send no checksum, which a bucket with Object Lock demands. The sidecar of a
# member has no folder /notes.
# See https://github.com/rclone/rclone/blob/v1.73.3/docs/content/s3.md?plain=1#L910
put_note() {
  if [ -n "${RECOVERY:-}" ]; then empty=$RECOVERY/empty; else empty=/notes/empty; fi
  : > "$empty" && send "$empty" "$1" "$MD5_OF_NOTHING"
}

# put FILE NAME: uploads the file, and makes sure that it has arrived undamaged.
put() {
  sent=$(md5_of "$1") || return
  send "$1" "$2" "$sent" || return
  # A listing reports the ETag and not the metadata. If the ETag differs from the MD5, the file is either encrypted, or was damaged in an
  # object store that does not check uploads.
  # See https://rclone.org/s3/#hashes
  [ "$(md5_of --max-depth=1 --include="/$2" ":s3:$FOLDER/")" != "$sent" ] || return 0
  if ! stored=$(md5_of --download ":s3:$FOLDER/$2"); then
    echo "Warning: $FOLDER/$2 cannot be read back, for the reason above. With SSE-KMS, a restore needs the permission kms:Decrypt."
  elif [ "$stored" != "$sent" ]; then
    echo "$FOLDER/$2 differs from the file that was sent, and is deleted." >&2
    s3 deletefile ":s3:$FOLDER/$2"
    return 1
  fi
}

# put_backup FILE NAME: the list of a backup's changed tables goes first, so that such a backup never counts as a clean one.
put_backup() {
  [ ! -e "$1.empty-tables" ] || put "$1.empty-tables" "$2.empty-tables" || return
  [ ! -e "$1.changed-values" ] || put "$1.changed-values" "$2.changed-values" || return
  put "$1" "$2" || return
  for suffix in dump-1 dump-2; do
    [ -e "$1.$suffix" ] || continue
    put "$1.$suffix" "$2.$suffix" || echo "Warning: the earlier dump $2.$suffix cannot be uploaded, for the reason above."
  done
}

# upload EXTENSION: needs no temporary name, because S3 shows a file only when all of it has arrived. /notes/origin is missing for a server
# that cannot store an origin.
# See https://docs.aws.amazon.com/sdk-for-python/v4/reference/clients/s3/operations/put_object/
upload() {
  origin=00000000
  [ ! -e /notes/origin ] || origin=$(cat /notes/origin)
  file=$(readlink -f "$BACKUP_FILE")
  name=$(basename "$file" ".$1")-$origin-$(cluster_id).$1
  [ -n "$(backups_in "0 $name")" ] || fail "$name is not the name of a backup, so it would never be restored."
  put_backup "$file" "$name" || fail "The upload to $FOLDER has failed, for the reason above. No backup in the bucket was deleted."
  echo "$name" > /notes/name
  echo "Uploaded $FOLDER/$name."
}

# delete NAME
delete() {
  s3 deletefile ":s3:$FOLDER/$1" < /dev/null || fail "The new backup is in the bucket, but the old $1 cannot be deleted, for the reason above."
}

# Writes the files HASH.used and HASH.skipped again, so that a lifecycle rule that expires old files does not delete them before the newest backup. Without
# its file, a forgotten restoreFrom would be loaded instead of that backup.
renew_notes() {
  for note in $(printf '%s\n' "$listing" | sed -nE 's/^0 ([a-z][0-9a-f]{15}\.(used|skipped))$/\1/p'); do
    put_note "$note" || echo "Warning: $FOLDER/$note cannot be written again, for the reason above. Do not let it expire."
  done
}

# prune KEEP: deletes outdated backups, and prints the remaining backups.
prune() {
  read_listing
  new=$(cat /notes/name)
  has_file "$listing" "$new" || fail "The bucket does not list $new, which was just uploaded. No backup was deleted."
  renew_notes
  echo "The backups in $FOLDER:"
  verdicts "$listing" "$new" "$1" | while read -r verdict name; do
    case $verdict in
      recent) echo "$name" ;;
      daily) echo "$name stays, since it is the last backup of its day." ;;
      verified) echo "$name stays, since it is the last one that has passed a trial restore." ;;
      clean) echo "$name stays, since all newer backups have tables that a migration changed during the dump." ;;
      skipped) echo "$name stays, since it is the last backup before the server's data was replaced. Delete it if you do not need its writes." ;;
      large) echo "$name stays, since all newer backups have less than half its size. Delete it if no data was lost." ;;
      foreign) echo "$name stays, since another database or another cluster has written it. See $PAGE#which-backups-are-deleted." ;;
      outdated)
        delete "$name"
        for mark in "$name.verified" "$name.empty-tables" "$name.changed-values" "$name.dump-1" "$name.dump-2"; do
          if has_file "$listing" "$mark"; then delete "$mark"; fi
        done
        ;;
    esac
  done
  [ -n "$(newest_in_series "$listing" "$(cluster_id)")" ] || echo "Warning: $(wait_warning)"
  [ -z "${CHANGED_VALUES_EXIT_CODE:-}" ] || /scripts/changed-values.sh "$CHANGED_VALUES_EXIT_CODE"
  [ -z "${EMPTY_TABLES_EXIT_CODE:-}" ] || /scripts/empty-tables.sh "$EMPTY_TABLES_EXIT_CODE"
}

wait_warning() {
  echo "A restore from this folder would wait for you to name a backup. $(reason_to_wait "$listing" "$(cluster_id)")
See $PAGE#when-a-restore-would-wait."
}

# download [NAME]: downloads the named backup for restoreFrom. The default is the newest backup whose data no
# rollback has replaced.
download() {
  if [ $# -gt 0 ]; then
    read_listing
    has_file "$listing" "$1" || fail "There is no file $1 in $FOLDER. These are there (size, name):
$listing"
    fetch "$1"
    return
  fi
  read_backups
  # The folder may be that of another server, so it does not matter whether this cluster has written to it.
  name=$(newest_in_series "$listing" '')
  [ -n "$name" ] || fail "$(reason_to_wait "$listing" '')
Name a backup in RestoreSource.fromBucket(bucket, { file })."
  larger=$(much_larger "$backups")
  if [ "$name" != "$(newest "$backups")" ]; then
    echo "The server went back to $name after its last backup, so that file is restored."
  elif [ -n "$larger" ]; then
    echo "Warning: the newest backup has less than half the size of $larger. If data was lost in between, name that file in restoreFrom."
  fi
  fetch "$name"
}

list() {
  read_listing
  echo "$listing"
}

# has_note NAME: the cluster at the end of the name is ignored, because a volume keeps its notes when it moves to another cluster.
has_note() {
  has_file "$(printf '%s\n' "$listing" | sed -E 's/-[0-9a-f]{8}$//')" "${1%-*}"
}

# add_notes NAME...: creates each of these notes, in this order, unless the bucket folder has it. bucket-files.sh describes the notes.
add_notes() {
  read_listing
  for name in "$@"; do
    has_note "$name" || put_note "$name" || fail "$name cannot be written to $FOLDER, for the reason above."
    listing="$listing
0 $name"
  done
}

# Downloads the backup that a restore would load. If a restore would wait, or if the newest backup is overdue, the trial still tests a
# backup, and record_trial then fails.
download_for_trial() {
  read_backups
  note_if_overdue "$(newest "$backups" "$(cluster_id)")"
  name=$(newest_in_series "$listing" "$(cluster_id)")
  if [ -z "$name" ]; then
    wait_warning > /notes/warning
    name=$(newest "$backups" "$(cluster_id)")
  fi
  fetch "$name"
  echo "$name" > /notes/name
}

record_trial() {
  name=$(cat /notes/name)
  date -u +%Y-%m-%dT%H:%M:%SZ > /notes/passed
  put /notes/passed "$name.verified" || fail "$name can be restored, but that cannot be noted in the bucket, for the reason above."
  echo "$FOLDER/$name has passed the trial restore."
  fail_if_noted
}

check_keys
choose_provider
"$@"
