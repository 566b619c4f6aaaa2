# shellcheck shell=bash disable=SC2034
# Decides whether one member has all writes of another member. WAL positions are not enough, because a primary that starts from an older
# disk uses the same positions again on the same timeline. So the contents of the WAL are compared too.

PAGE=docs/software/postgres.md

# standby_condition POD: prints an SQL condition that is true only on that standby of this server. A stale DNS record can lead to any other
# pod, which may have the same name and password in another namespace. The standbys of every release have both of these settings.
# See https://coredns.io/plugins/cache/
standby_condition() {
  echo "(current_setting('cdk8s.member', true) = '$1' AND starts_with(current_setting('primary_conninfo'), 'host=$PRIMARY_HOST '))"
}

# on_standby POD COMMAND...: runs a command that takes the arguments of psql, after a statement that fails on any server but that standby.
# Only PL/pgSQL can raise an error of its own, and users may have dropped that language. So the statement casts its message to a type that
# it does not fit, and the server's complaint about the type is left out of the log.
on_standby() {
  local message="The DNS name of $1 leads to another pod." proof errors status=0
  proof="SELECT WHERE CAST(CASE WHEN $(standby_condition "$1") THEN 'false' ELSE '$message' END AS boolean)"
  { errors=$("$2" --command="$proof" "${@:3}" 2>&1 >&3) || status=$?; } 3>&1
  if [[ $errors == *"$message"* ]]; then errors=$message; fi
  [ -z "$errors" ] || echo "$errors" >&2
  return "$status"
}

# inspect POD ARGUMENT...: runs SQL on any member as the administrator, because no other role may read the WAL files. A standby first has to
# prove who it is, on the same connection. The primary is reached through its Service, whose address does not pass to other pods.
inspect() {
  local target only_scram='' psql=(sql)
  if is_at_least 16; then only_scram=${POSTGRES_PASSWORD:+ require_auth=scram-sha-256}; fi
  case $1 in
    "$POD_NAME") target='' ;;
    "$FIRST_POD") target=$(login "$PRIMARY_HOST" postgres)$only_scram ;;
    *)
      target=$(login "$1.$MEMBER_DOMAIN" postgres)$only_scram
      psql=(on_standby "$1" sql)
      ;;
  esac
  PGPASSWORD=${POSTGRES_PASSWORD:-} PGOPTIONS='-c statement_timeout=0' "${psql[@]}" --dbname="$target dbname=postgres replication=database" "${@:2}"
}

# end_of_log POD: prints the member's system identifier, its timeline, and the position at which its WAL ends. Fails for a standby that has
# not requested WAL yet and so does not know that position. Also fails if another member answers.
# See https://www.postgresql.org/docs/17/functions-admin.html#FUNCTIONS-RECOVERY-CONTROL
end_of_log() {
  local answer known system timeline position
  answer=$(inspect "$1" --command="
    SELECT (current_setting('cdk8s.member', true) = '$1' AND (NOT pg_is_in_recovery() OR pg_last_wal_receive_lsn() IS NOT NULL)) IS TRUE" \
    --command=IDENTIFY_SYSTEM) || return
  read -r known system timeline position _ <<< "${answer//$'\n'/ }"
  [ "$known" = t ] && echo "$system $timeline $((16#${position%/*} << 32 | 16#${position#*/}))"
}

# log_digest POD TIMELINE POSITION: prints a hash of the WAL segment up to POSITION, or nothing if the member no longer has that segment. If
# the segment is full, only its first page is hashed, because a standby may not have received the padding at the end.
# The name of a segment's file has three parts of eight hexadecimal digits: the timeline, the upper 32 bits of the position, and the lower
# 32 bits divided by the segment size. POSITION - 1 is used, because a position at the end of a segment would otherwise name the next file.
log_digest() {
  inspect "$1" --command="
    SELECT sha256(pg_read_binary_file(
      'pg_wal/$(printf '%08X%08X' "$2" $((($3 - 1) >> 32)))' || upper(lpad(to_hex($((($3 - 1) & 0xFFFFFFFF)) / setting::bigint), 8, '0')),
      0, coalesce(nullif($3 % setting::bigint, 0), 8192), true))
    FROM pg_settings WHERE name = 'wal_segment_size'"
}

# is_set_aside POD: prints t if the member is marked as having writes that its primary lacks, and f otherwise.
is_set_aside() {
  inspect "$1" --command="SELECT (pg_stat_file('$OTHER_HISTORY', true)).size IS NOT NULL"
}

# compare POD OTHER_POD: prints "newer" if OTHER_POD has writes that POD lacks, and "contained" otherwise. Fails if
# either pod does not answer.
compare() {
  local end other_end system timeline position other_system other_timeline other_position digest other_digest marks
  # OTHER_POD is asked first. It may be replicating from POD, and could appear to be ahead if it were asked later.
  other_end=$(end_of_log "$2") && end=$(end_of_log "$1") || return
  read -r system timeline position <<< "$end"
  read -r other_system other_timeline other_position <<< "$other_end"
  if [ "$other_system" != "$system" ] || ((other_timeline > timeline || other_position > position)); then
    echo newer
  elif ((other_timeline < timeline)); then
    # An older timeline has no additional writes, because a primary begins a new timeline only after it has compared all members.
    echo contained
  else
    digest=$(log_digest "$1" "$timeline" "$other_position") && other_digest=$(log_digest "$2" "$timeline" "$other_position") || return
    if [ -n "$digest" ] && [ -n "$other_digest" ]; then
      if [ "$digest" = "$other_digest" ]; then echo contained; else echo newer; fi
    else
      # The segment is gone, so the marks of an earlier comparison decide. That is safe, because without the segment POD cannot send
      # anything that would overwrite the WAL of OTHER_POD.
      marks=$(is_set_aside "$1" && is_set_aside "$2") || return
      if [[ $marks == *t* ]]; then echo newer; else echo contained; fi
    fi
  fi
}

# empty_role POD: prints the name of a role that exists only in the listener of that member, while it has no data. The name is a hash,
# because a DNS name can be longer than the 63 bytes of a role's name.
empty_role() {
  echo "empty_$(printf %s "$1.$MEMBER_DOMAIN" | sha256sum | cut -c 1-32)"
}

# is_empty POD: succeeds if the listener of wait_as_empty in fill.sh answers for that very member. The listener lets nobody in, so the proof
# is in its refusal, which only a server that has the role can give. psql shows no error code for a failed login, but the listener always
# answers in English.
# e2e/servers/operation/postgres-members.ts tests this.
is_empty() {
  local role refusal
  role=$(empty_role "$1")
  refusal=$(PGPASSWORD='' sql --command='' 2>&1 \
    --dbname="host=$1.$MEMBER_DOMAIN port=$(empty_port "$1") user=$role dbname=postgres sslmode=disable connect_timeout=3") || true
  [[ $refusal == *"role \"$role\" is not permitted to log in"* ]]
}

# has_listener POD: succeeds if any pod answers at the name and port where that member listens while it has no data.
has_listener() {
  pg_isready --quiet --timeout=3 --host="$1.$MEMBER_DOMAIN" --port="$(empty_port "$1")"
}

# why_unproven POD
why_unproven() {
  echo "an empty member answers, but does not prove that it is $1. DNS may still lead to another pod. If this lasts, delete the pod $1, but not its PVC"
}

# report_unknown POD REASON: logs the reason whenever it changes. A file remembers it, because compare_with runs in a subshell.
report_unknown() {
  local file=$PRIVATE/unknown-$1
  [ ! -e "$file" ] || [ "$(cat "$file")" != "$2" ] || return 0
  echo "The state of $1 is unknown: $2" >&2
  echo "$2" > "$file"
}

compare_with() {
  local output
  if output=$(compare "$POD_NAME" "$1" 2>&1); then
    # The answer is the last line. Warnings of the servers can come before it.
    echo "${output##*$'\n'}"
  elif ! has_listener "$1"; then
    report_unknown "$1" "${output:-it is still recovering.}"
  elif is_empty "$1"; then
    echo empty
  else
    report_unknown "$1" "$(why_unproven "$1")."
  fi
}

set_aside() {
  inspect "$1" --command="COPY (SELECT WHERE false) TO '$OTHER_HISTORY'"
}

# withdraw_slot POD: drops the standby's replication slot, so that the standby cannot replicate until it has compared itself with the
# primary and created a new slot. Meanwhile a copy of the slot retains the WAL, if max_replication_slots allows another slot.
withdraw_slot() {
  sql --set slot="$(slot_of "$1")" > /dev/null <<'END'
SELECT pg_copy_physical_replication_slot(slot_name, slot_name || '_absent') FROM pg_replication_slots
WHERE slot_name = :'slot' AND wal_status IN ('reserved', 'extended')
  AND NOT EXISTS (SELECT FROM pg_replication_slots WHERE slot_name = :'slot' || '_absent')
  AND (SELECT count(*) FROM pg_replication_slots) < current_setting('max_replication_slots')::int;
SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE slot_name = :'slot';
END
}
