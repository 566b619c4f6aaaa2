#!/bin/sh
# earlier-copy.sh DATA: waits while the data folder has the copy of an earlier attempt. A member with data copies nothing, so it would become
# ready without the later writes to the source, and the user would then delete that source.
# It runs in the server's container while restoreFrom names a running server. ALLOW_WRITERS is set if that prop has allowWriters.
# e2e/servers/operation/repeated-copies.ts tests this.
set -eu
. /scripts/flush.sh
. /scripts/namespace-guard.sh

DATA=$1
VOLUME=$(dirname "$DATA")
# This file exists if the copy was made while clients could write to the source.
TRIAL=$VOLUME/cdk8s-copy.trial
# restore-once.sh writes the name and the address of the Service that has served the copy into this file.
SERVICE=$VOLUME/cdk8s-copy.service
# DNS can deny the name of a new Service for 30 seconds.
SECONDS_FOR_DNS=40

# The ConfigMap loses the script when the user removes restoreFrom. That also reaches a waiting pod that Kubernetes does not replace.
is_copy_wanted() {
  [ -e /scripts/copy.sh ]
}

# A revert deletes the Service and leaves the volume, so the Service of the next attempt has another address. A server whose DNS is down
# still starts, because it may have been in use for a long time.
has_service_changed() {
  [ -e "$SERVICE" ] && read -r host old_address < "$SERVICE" && [ -n "$old_address" ] || return 1
  deadline=$(($(date +%s) + SECONDS_FOR_DNS))
  until address=$(address_of "$host") && [ -n "$address" ]; do
    is_copy_wanted || return 1
    if [ "$(date +%s)" -ge "$deadline" ]; then
      echo "Warning: $host cannot be resolved, so this member cannot tell whether its data is the copy of an earlier attempt. It starts with that data."
      return 1
    fi
    sleep 2
  done
  [ "$address" != "$old_address" ]
}

# wait_for_user WHAT_THE_VOLUME_HAS
wait_for_user() {
  echo "This volume has $1, which may lack later writes to the source. Nothing is copied or deleted, and the server waits.
To copy again, give the new server another name, and keep restoreFrom. To go on with the data on this volume, remove restoreFrom.
See node_modules/cdk8s-stateful/docs/guides/copying.md#copy-again."
  while is_copy_wanted; do sleep 2; done
  echo "restoreFrom has been removed, so the server starts with the data on this volume."
}

# The other members get their data from the first one.
[ "$POD_NAME" = "$(head -n 1 /scripts/members)" ] || exit 0

if [ -n "${ALLOW_WRITERS:-}" ]; then
  : > "$TRIAL"
  flush "$VOLUME"
fi

if [ -z "$(ls -A "$DATA" 2> /dev/null)" ]; then
  [ -n "${ALLOW_WRITERS:-}" ] || rm -f "$TRIAL"
elif [ -e "$TRIAL" ] && [ -z "${ALLOW_WRITERS:-}" ]; then
  wait_for_user 'a copy that was made with allowWriters'
elif has_service_changed; then
  wait_for_user 'the copy of an earlier attempt'
fi
