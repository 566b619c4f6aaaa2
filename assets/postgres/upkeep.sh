#!/bin/bash
# upkeep.sh PID: runs beside the server. A step that fails is tried again in the next round.
set -uo pipefail
. /scripts/lib.sh
. /scripts/renewal.sh
server=$1

# The slot of a member that was removed would keep log and dead rows for nobody.
drop_unused_slots() {
  local member slots=
  for member in $(other_members); do slots+=" $(slot_of "$member")"; done
  sql --set slots="$slots" <<'END'
SELECT 'Dropped the slot ' || slot_name || ' of a removed member.', pg_drop_replication_slot(slot_name) FROM pg_replication_slots
WHERE slot_name ~ '^member_\d+$' AND NOT active AND slot_name <> ALL (string_to_array(:'slots', ' '));
END
}

on_renewal kill -HUP "$server"
until pg_isready --quiet; do sleep 1; done
if is_primary; then
  until set_accounts; do sleep 10; done
fi

while :; do
  if is_primary; then
    drop_unused_slots
  elif [ "$(own_state)" = detached ] && primary_answers; then
    keep_slot "$POD_NAME" ask "$PRIMARY_HOST"
  fi
  sleep 10
done
