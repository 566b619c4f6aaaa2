#!/bin/sh
# Writes a dump of a running server to $BACKUP_FILE whenever restore-once.sh asks for one. Each class has a source.sh with these commands:
#   writers  prints a line for each other client that could write
#   changes  prints a text that changes with every write
#   dump     writes the dump to the file that it is given, and fails unless that is complete
# The commands read SOURCE_HOST, SOURCE_PORT, SOURCE_USER, SOURCE_PASSWORD, SOURCE_TLS, SOURCE_CA and SOURCE_DATABASES (one database per
# line).
# If ALLOW_WRITERS is set, `writers` and `changes` are not called.
set -u
cd "$(dirname "$BACKUP_FILE")" || exit
trap 'exit 0' TERM

# How long the source must go without writes. A client that connects anew for each request can be detected only by its writes.
QUIET_SECONDS=10
WAY_OUT="Stop them, or set allowWriters to copy without their later writes."

# Logs a changed status, and writes it to the file from which restore-once.sh passes it on to the waiting member.
report() {
  [ "$1" != "${reported:-}" ] || return 0
  reported=$1
  echo "$1"
  echo "$1" > status.new && mv status.new status
}

# ask COMMAND...: runs a command of source.sh, and sets $answer to its output.
ask() {
  answer=$(/scripts/source.sh "$@" 2> error) && return
  report "The copy of $SOURCE_HOST has failed, and is tried again: $(tail -n 8 error)"
  return 1
}

# Probes and exporters connect only briefly, so the source counts as unused if one of three checks finds no client.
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

# is_unchanged_since CHANGES: CHANGES is an earlier output of `source.sh changes`.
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
    # Pauses for as long as the dump took, so that dumps that keep failing near their end do not load the source all the time.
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
