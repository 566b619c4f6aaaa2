# shellcheck shell=sh
# recovery STEP...: runs a step of recovery.sh for the data folder $DATA. A pod that does not read the bucket only makes sure that the
# copy of a running server is current, both one that it has loaded earlier and one that it is about to load.
# The steps run in the background, because a shell handles no signal while it waits for a command.
# See https://www.gnu.org/software/bash/manual/html_node/Signals.html
recovery() {
  if [ "$1" = begin ] && [ -e /scripts/earlier-copy.sh ] && [ -z "${IS_TRIAL:-}" ]; then
    /scripts/earlier-copy.sh "$DATA" &
    wait $! || return
  fi
  if [ -n "${RECOVERY:-}" ] && [ -e /scripts/recovery.sh ]; then
    DATA=$DATA /scripts/recovery.sh "$@" &
  elif [ "$1" = may_create ] && [ -e /scripts/copy.sh ]; then
    /scripts/restore-once.sh fetch_after_failure "$2" &
  else
    return 0
  fi
  wait $!
}
