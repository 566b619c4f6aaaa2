#!/bin/sh
# Writes a dump of a running server to $BACKUP_FILE whenever restore-once.sh asks for one. Each class has a source.sh with these commands:
#   writers  prints a line for each other client that could write
#   changes  prints a text that changes with every write
#   dump     writes the dump to the file that it is given, and fails unless that is complete
# They read SOURCE_HOST, SOURCE_PORT, SOURCE_USER, SOURCE_PASSWORD, SOURCE_TLS, SOURCE_CA and SOURCE_DATABASES (one on each line).
# With ALLOW_WRITERS, the first two are not used.
set -u
cd "$(dirname "$BACKUP_FILE")" || exit
trap 'exit 0' TERM

# A client that connects for each request is seen only by its writes.
QUIET_SECONDS=10
WAY_OUT="Stop them, or set allowWriters to copy without their later writes."

# The member that waits logs the same text.
report() {
  [ "$1" != "${reported:-}" ] || return 0
  reported=$1
  echo "$1"
  echo "$1" > status.new && mv status.new status
}

# ask COMMAND...: sets $answer.
ask() {
  answer=$(/scripts/source.sh "$@" 2> error) && return
  report "The copy of $SOURCE_HOST has failed, and is tried again: $(tail -n 8 error)"
  return 1
}

# Probes and exporters are connected for a moment, so one look without a client is enough.
has_no_writers() {
  for _ in 1 2 3; do
    ask writers || return
    [ -n "$answer" ] || return 0
    sleep 1
  done
  report "The copy waits, because $SOURCE_HOST has other clients that could write. $WAY_OUT
$answer"
  return 1
}

# is_unchanged_since CHANGES
is_unchanged_since() {
  has_no_writers && ask changes || return
  [ "$answer" != "$1" ] || return 0
  report "The copy waits, because clients have used $SOURCE_HOST a moment ago. $WAY_OUT"
  return 1
}

dump() {
  report "Copying $SOURCE_HOST."
  started=$(date +%s)
  if ask dump "$PWD/incomplete"; then
    cat error
  else
    # A dump that fails late must not keep the source busy all the time.
    sleep $(($(date +%s) - started))
    return 1
  fi
}

dump_without_writers() {
  has_no_writers && ask changes || return
  changes=$answer
  sleep "$QUIET_SECONDS"
  is_unchanged_since "$changes" && dump && is_unchanged_since "$changes"
}

copy() {
  if [ -n "${ALLOW_WRITERS:-}" ]; then dump; else dump_without_writers; fi || return
  mv incomplete "$BACKUP_FILE"
  echo "The dump of $SOURCE_HOST is complete."
  rm status
  reported=
}

while sleep 2; do
  if [ ! -e "$BACKUP_FILE" ] && [ -e wanted ]; then copy || sleep 5; fi
done
