#!/bin/sh
# Starts a member. Replicas copy whatever their primary has, so a primary with an empty disk starts only if nobody has data.
set -eu
. /scripts/lib.sh
. /scripts/renewal.sh
trap 'exit 1' TERM
check_password
cd /data
own_host=$(host_of "$POD_NAME")
started=$(date +%s)

has_data() {
  [ -s appendonlydir/appendonly.aof.manifest ]
}

# Logs why the start waits, whenever the reason changes.
report() {
  [ "$1" = "${reported:-}" ] || echo "$1"
  reported=$1
}

# start_log_with SNAPSHOT: with appendonly, the server ignores a snapshot unless it is the first part of the log.
start_log_with() {
  "$ENGINE-check-rdb" "$1" || fail "$1 is damaged, or of a version that this server cannot read."
  rm -rf new-log
  mkdir new-log
  cp "$1" new-log/appendonly.aof.1.base.rdb
  echo "file appendonly.aof.1.base.rdb seq 1 type b" > new-log/appendonly.aof.manifest
  sync new-log/* new-log
  [ ! -d appendonlydir ] || mv appendonlydir "appendonlydir.incomplete-$(date +%s)"
  mv new-log appendonlydir
  sync .
}

# Sets $primary, or fails while the Sentinels have not decided.
find_primary() {
  primary=$FIRST_HOST
  [ -n "${MASTER_NAME:-}" ] || return 0
  views=$(sentinel_views)
  if [ "$(echo "$views" | grep -c .)" -le $(($(members | wc -l) / 2)) ]; then
    report "Waiting for a majority of the Sentinels."
    return 1
  fi
  primary=$(echo "$views" | awk 'NR == 1 { print $2 }')
  [ "$primary" != "$own_host" ] || ! echo "$views" | grep -q failover_in_progress
}

# Sets $silent to the other members that do not answer, and $copies to a line for each with data: member, keys, offset, history.
survey() {
  silent=
  copies=
  for member in $(members); do
    [ "$member" != "$POD_NAME" ] || continue
    info=$(info_of "$member")
    keys=$(count_keys "$info")
    if [ "$(field loading "$info")" != 0 ]; then
      silent="$silent $member"
    elif [ "$keys" != 0 ]; then
      copies=$(printf '%s\n' ${copies:+"$copies"} "$member $keys $(field master_repl_offset "$info") $(field master_replid "$info")")
    fi
  done
}

have_one_history() {
  [ "$(echo "$copies" | cut -d ' ' -f 4 | sort -u | wc -l)" = 1 ]
}

# Within one history, the highest offset has all that the others have.
furthest_ahead() {
  echo "$copies" | sort -rn -k 3 | awk 'NR == 1 { print $1 }'
}

# For a primary with an empty disk: fails as long as its start could erase a copy.
may_start_empty() {
  survey
  if [ -n "$silent" ]; then
    report "This primary has an empty disk. It waits until these members say whether they have data:$silent"
  elif [ -z "$copies" ]; then
    return 0
  elif [ -n "${MASTER_NAME:-}" ] && [ $(($(date +%s) - started)) -lt 60 ]; then
    report "This primary has an empty disk. It waits for the Sentinels to promote a replica."
  elif [ -z "${MASTER_NAME:-}" ] && have_one_history; then
    /scripts/recover.sh "$(furthest_ahead)"
  else
    report "This primary has an empty disk, and others have data (member, keys, offset, history):
$copies
To go on with the data of one member, run in this pod: /scripts/recover.sh MEMBER"
  fi
  return 1
}

may_start() {
  find_primary || return 1
  [ "$primary" != "$own_host" ] || has_data || [ -s dump.rdb ] || may_start_empty
}

until may_start; do sleep 1; done

if ! has_data; then
  if [ -s dump.rdb ]; then
    start_log_with dump.rdb
  elif [ -s restore.rdb ] && [ "$primary" = "$own_host" ]; then
    start_log_with restore.rdb
  fi
fi
rm -f restore.rdb

{
  listen_config 6379
  password_config requirepass masterauth
  echo "unixsocket /run/redis/redis.sock"
  echo "replica-announce-ip $own_host"
  if [ "$primary" != "$own_host" ]; then
    echo "replicaof $primary 6379"
    # Its data may be old or missing. No Sentinel promotes it until ready.sh has seen it catch up.
    echo "replica-priority 0"
  fi
} > /run/redis/redis.conf

on_renewal ask_own_server config set tls-cert-file "${TLS_DIR:-}/tls.crt"

# The entry point of the image loads the modules of Redis 8.
exec docker-entrypoint.sh "$ENGINE-server" /run/redis/redis.conf "$@"
