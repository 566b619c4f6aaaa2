#!/bin/bash
# These members are ready: the primary, a standby that follows the primary, and a standby whose primary is unreachable.
set -euo pipefail
. /scripts/lib.sh

state=$(own_state)
if is_primary; then
  [ "$state" = primary ] || fail "This member is to be the primary, but has the data of a standby. If the others have data too, delete its PVC and its pod."
  exit
fi

case $state in
  primary) fail "This standby was promoted, and follows nobody. Save what was written to it, then delete its PVC and its pod." ;;
  paused) fail "This standby has paused its replay. Delete its pod." ;;
  following) rm -f "$OTHER_HISTORY" ;;
  detached)
    [ ! -e "$OTHER_HISTORY" ] || fail "This standby has writes that the primary lacks. See docs/software/postgres.md#an-older-disk."
    if primary_answers; then fail "The primary runs, and this standby does not follow it. Its log says why."; fi
    ;;
esac
