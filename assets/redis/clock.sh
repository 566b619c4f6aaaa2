#!/bin/sh
# Runs beside each server. While that is the primary, it adds a tick to the history every second: see history.sh.
set -u
. /scripts/lib.sh
. /scripts/history.sh

# A member that is away for more terms than this looks like a newer copy, and so keeps its data.
TERMS_KEPT=200

# begin_term TERM HISTORY
begin_term() {
  current=$1
  tick=$(last_tick "$2")
  past=$(echo "$2" | tr ' ' '\n' | grep -v "^$1:" | tail -n "$TERMS_KEPT" | xargs)
}

# Whether this is still the same primary, with the history that the last tick has left. This answers nearly every round with one client
# and no other program, which halves the cost of an idle member.
is_unchanged() {
  [ -n "$current" ] && [ ! -e "$WAITING" ] || return
  state=$(ask_own_server 2> /dev/null <<END
info replication
$LIST_LIBRARIES
ping
END
  ) || return
  case $state in *master_replid:"${current#?}"*) ;; *) return 1 ;; esac
  has_line role:master "$state" && has_line "--now $current:$tick" "$state" || return
  case $state in
    *"--past $past"[[:cntrl:]]*) return 0 ;;
    *--past*) return 1 ;;
    *) [ -z "$past" ] ;;
  esac
}

# Fails unless this is the primary. The variables of this process count for more than what is stored, which FUNCTION FLUSH or
# FUNCTION RESTORE may have replaced.
prepare_tick() {
  info=$(ask_own_server info replication 2> /dev/null) || return
  if ! has_line role:master "$info"; then
    current=
    return 1
  fi
  [ ! -e "$WAITING" ] || return
  stored=$(stored_history ask_own_server) || return
  term=$(term_of "$info")
  [ "$term" = "$current" ] || begin_term "$term" "$stored"
  [ "$stored" = "${past:+$past }$current:$tick" ] || store past "$past"
}

add_tick() {
  is_unchanged || prepare_tick || return
  store now "$current:$((tick + 1))" && tick=$((tick + 1))
}

current=
while sleep 1; do add_tick; done
