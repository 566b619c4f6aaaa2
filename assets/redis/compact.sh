#!/bin/sh
# Runs beside each server, and has it rewrite its append-only log when that log holds many ticks of clock.sh.
# A start compiles every tick in the log, which takes ten times as long as a SET. The server rewrites its log only when the log has doubled
# in size, so a quiet server would start more slowly from day to day.
# e2e/servers/operation/redis-clock.ts tests this.
set -u
. /scripts/lib.sh

# This many ticks are written in eleven hours.
TICKS_TOLERATED=40000
# Only the end of the log is searched. If it has fewer ticks, the clients write several times as much as the clock does. The server's own
# rewrites are then enough, and an additional one would need memory for every page that changes meanwhile.
BYTES_SEARCHED=33554432

has_many_ticks() {
  log=$(current_log)
  [ -f "$log" ] && [ "$(tail -c "$BYTES_SEARCHED" "$log" | grep -c '^--now ')" -ge "$TICKS_TOLERATED" ]
}

# A rewrite that fills the volume would stop the server.
has_room_for_rewrite() {
  used_memory=$(field used_memory "$(ask_own_server info memory)")
  free_kibibytes=$(df -Pk /data | awk 'NR == 2 { print $4 }')
  [ -n "$used_memory" ] && [ "$free_kibibytes" -gt $((2 * used_memory / 1024)) ]
}

allows_automatic_rewrites() {
  [ "$(own_setting auto-aof-rewrite-percentage)" != 0 ]
}

while sleep 3600; do
  if has_many_ticks && allows_automatic_rewrites && has_room_for_rewrite; then
    echo "Rewriting the append-only log to remove old ticks of the clock."
    ask_own_server bgrewriteaof > /dev/null
  fi
done
