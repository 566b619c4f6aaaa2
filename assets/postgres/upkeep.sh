#!/bin/bash
# upkeep.sh PID: runs beside the server, and maintains its accounts and replication slots. A step that fails is tried
# again in the next round.
set -uo pipefail
. /scripts/lib.sh
. /scripts/history.sh
. /scripts/rights.sh
. /scripts/image-changes.sh
. /scripts/renewal.sh
server=$1

# The replication slot of a removed member would retain WAL and dead rows that no standby needs.
drop_unused_slots() {
  local member slots=
  for member in $(other_members); do slots+=" $(slot_of "$member")"; done
  routine_sql --set slots="$slots" <<'END'
SELECT 'Dropped the slot ' || slot_name || ' of a removed member.', pg_drop_replication_slot(slot_name) FROM pg_replication_slots
WHERE slot_name ~ '^member_\d+(_absent)?$' AND NOT active AND replace(slot_name, '_absent', '') <> ALL (string_to_array(:'slots', ' '));
END
}

# Drops a slot copy that withdraw_slot has made, once the standby replicates again. The copy is also dropped if max_replication_slots is
# reached, because the standby could not create its own slot otherwise.
drop_copied_slots() {
  routine_sql > /dev/null <<'END'
SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots copied
WHERE slot_name ~ '^member_\d+_absent$' AND (
  EXISTS (SELECT FROM pg_replication_slots JOIN pg_stat_replication ON pid = active_pid
    WHERE slot_name || '_absent' = copied.slot_name AND flush_lsn IS NOT NULL)
  OR (SELECT count(*) FROM pg_replication_slots) >= current_setting('max_replication_slots')::int);
END
}

# Creates this standby's replication slot, but only if the primary has all writes of the standby. Otherwise replication would
# overwrite the standby's WAL.
rejoin() {
  case $(compare "$FIRST_POD" "$POD_NAME") in
    contained) keep_slot "$POD_NAME" ask "$PRIMARY_HOST" ;;
    newer)
      touch "$OTHER_HISTORY"
      report "This standby has writes that the primary lacks, so it keeps its data and does not follow. See $PAGE#an-older-disk."
      ;;
  esac
}

# Decides which database routine_sql uses. Sets $outdated to those of the two that it could use and that are out of date or closed.
choose_routine_database() {
  outdated=$(routine_sql --command="SELECT datname FROM pg_catalog.pg_database
    WHERE datname IN ('postgres', 'template1') AND (NOT datallowconn OR $HAS_OLD_COLLATION)") || outdated=unknown
  if [ "$outdated" = postgres ]; then touch "$AVOID_POSTGRES"; else rm -f "$AVOID_POSTGRES"; fi
}

on_renewal kill -HUP "$server"
until pg_isready --quiet; do sleep 1; done
if is_primary; then
  refresh_collation template1
  refresh_collation postgres
  report_collations
  until set_accounts; do sleep 10; done
  report_all_extensions
  # A rebuild can take long, and the slots need their upkeep meanwhile.
  until follow_processor; do sleep 60; done &
fi

outdated=unknown
while :; do
  [ -z "$outdated" ] || choose_routine_database
  if is_primary; then
    drop_unused_slots
    drop_copied_slots
  elif [ "$(own_state)" = detached ] && primary_answers; then
    rejoin
  fi
  sleep 10
done
