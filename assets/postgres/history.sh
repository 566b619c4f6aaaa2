# shellcheck shell=bash disable=SC2034
# Tells whether one member has all writes of another. Positions in the log are not enough: a primary that has gone back in time
# uses the same positions again, on the same timeline. So the bytes of both logs are compared.

PAGE=docs/software/postgres.md

# inspect POD ARGUMENT...: runs SQL on any member as the administrator, who alone may read the files of the log.
inspect() {
  local host=$1.$MEMBER_DOMAIN target='' only_scram=''
  [ "$1" != "$FIRST_POD" ] || host=$PRIMARY_HOST
  if is_at_least 16; then only_scram=${POSTGRES_PASSWORD:+ require_auth=scram-sha-256}; fi
  [ "$1" = "$POD_NAME" ] || target=$(login "$host" postgres)$only_scram
  PGPASSWORD=${POSTGRES_PASSWORD:-} PGOPTIONS='-c statement_timeout=0' sql --dbname="$target dbname=postgres replication=database" "${@:2}"
}

# end_of_log POD: prints the identifier of its database, its timeline, and the position up to which it has the log.
# A standby knows that position once it has asked for more. An old address in DNS can lead to another member.
end_of_log() {
  local answer known system timeline position
  answer=$(inspect "$1" --command="
    SELECT (current_setting('cdk8s.member', true) = '$1' AND (NOT pg_is_in_recovery() OR pg_last_wal_receive_lsn() IS NOT NULL)) IS TRUE" \
    --command=IDENTIFY_SYSTEM) || return
  read -r known system timeline position _ <<< "${answer//$'\n'/ }"
  [ "$known" = t ] && echo "$system $timeline $((16#${position%/*} << 32 | 16#${position#*/}))"
}

# log_digest POD TIMELINE POSITION: a hash of the file of the log that ends there, or nothing if the member no longer has that file.
# Of a full file only the first page counts, since a standby need not have received the padding at its end.
log_digest() {
  inspect "$1" --command="
    SELECT sha256(pg_read_binary_file(
      'pg_wal/$(printf '%08X%08X' "$2" $((($3 - 1) >> 32)))' || upper(lpad(to_hex($((($3 - 1) & 0xFFFFFFFF)) / setting::bigint), 8, '0')),
      0, coalesce(nullif($3 % setting::bigint, 0), 8192), true))
    FROM pg_settings WHERE name = 'wal_segment_size'"
}

# is_set_aside POD: prints t or f.
is_set_aside() {
  inspect "$1" --command="SELECT (pg_stat_file('$OTHER_HISTORY', true)).size IS NOT NULL"
}

# compare POD OTHER_POD: prints "newer" if the other has writes that the first lacks, or else "contained". Fails if one does not answer.
compare() {
  local end other_end system timeline position other_system other_timeline other_position digest other_digest marks
  # In this order, since the other may be following the first.
  other_end=$(end_of_log "$2") && end=$(end_of_log "$1") || return
  read -r system timeline position <<< "$end"
  read -r other_system other_timeline other_position <<< "$other_end"
  if [ "$other_system" != "$system" ] || ((other_timeline > timeline || other_position > position)); then
    echo newer
  elif ((other_timeline < timeline)); then
    # A timeline begins only after all members were compared.
    echo contained
  else
    digest=$(log_digest "$1" "$timeline" "$other_position") && other_digest=$(log_digest "$2" "$timeline" "$other_position") || return
    if [ -n "$digest" ] && [ -n "$other_digest" ]; then
      if [ "$digest" = "$other_digest" ]; then echo contained; else echo newer; fi
    else
      # Only an earlier comparison can tell. Without the file, the first cannot send anything that would overwrite the log of the other.
      marks=$(is_set_aside "$1" && is_set_aside "$2") || return
      if [[ $marks == *t* ]]; then echo newer; else echo contained; fi
    fi
  fi
}

# is_empty POD
is_empty() {
  pg_isready --quiet --timeout=3 --host="$1.$MEMBER_DOMAIN" --port="$(empty_port "$1")"
}

compare_with() {
  compare "$POD_NAME" "$1" 2> /dev/null || if is_empty "$1"; then echo empty; fi
}

set_aside() {
  inspect "$1" --command="COPY (SELECT WHERE false) TO '$OTHER_HISTORY'"
}

# withdraw_slot POD: a standby cannot follow without its slot, and makes a new one only after it has compared itself with the primary.
# Until then a copy of the slot keeps the log for it, if there is room for one.
withdraw_slot() {
  sql --set slot="$(slot_of "$1")" > /dev/null <<'END'
SELECT pg_copy_physical_replication_slot(slot_name, slot_name || '_absent') FROM pg_replication_slots
WHERE slot_name = :'slot' AND wal_status IN ('reserved', 'extended')
  AND NOT EXISTS (SELECT FROM pg_replication_slots WHERE slot_name = :'slot' || '_absent')
  AND (SELECT count(*) FROM pg_replication_slots) < current_setting('max_replication_slots')::int;
SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE slot_name = :'slot';
END
}
