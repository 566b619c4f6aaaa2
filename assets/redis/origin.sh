#!/bin/sh
# origin.sh HOST: notes the origin of the data (see note-origin.sh). It is stored in a function library, because snapshots include
# libraries and a library does not appear among the user's keys.
set -eu
. /scripts/lib.sh
. /scripts/login.sh
. /scripts/note-origin.sh
export SECONDS_TO_ANSWER=10
LIBRARY=cdk8s_backup_origin
service=$1

# The Service can lead to any member. Both commands use one connection, so that the same member answers them.
find_primary() {
  answer=$(printf 'config get replica-announce-ip\ninfo replication\n' | ask "$service") || fail "The server does not answer."
  primary=$(field master_host "$answer")
  [ -n "$primary" ] || primary=$(echo "$answer" | sed -n 2p)
  echo "${primary:-$service}"
}

# origin_at HOST
origin_at() {
  if ! library=$(ask "$1" function list libraryname "$LIBRARY" withcode 2>&1); then
    # The user's settings may have removed the command.
    case $library in *'unknown command'* | *NOPERM*) ;; *) fail "The origin of the backups cannot be read: $library" ;; esac
  fi
  echo "$library" | sed -n 's/^--origin //p'
}

# A replica may not have received a new origin yet.
read_origin() {
  found=$(origin_at "$service") || return
  if [ -n "$found" ]; then
    echo "$found"
  else
    primary=$(find_primary) && origin_at "$primary"
  fi
}

# Without REPLACE, this fails and changes nothing if the library exists.
store_origin() {
  primary=$(find_primary) || return
  ask "$primary" function load "#!lua name=$LIBRARY
redis.register_function('$LIBRARY', function() end)
--origin $1"
}

wait_before_backup "$service"
note_origin
