# shellcheck shell=bash
# Writes the dump of a backup or a copy, and repeats it if a migration may have left a table in it empty.
#
# A dump takes its snapshot before it locks a table. If the table is rewritten, truncated or replaced in between, the snapshot cannot see
# its rows, and the dump program reports no error.
# See https://www.postgresql.org/docs/17/mvcc-caveats.html
# e2e/servers/round-trips/migrations.ts tests this.
#
# The server's dump-tables.sh defines two functions, which separate their fields with tabs:
#   table_storage  prints the key of each table, and an ID that changes when the table gets other storage
#   empty_tables   reads a dump, and prints the key and the name of each table that has no rows in it
. /scripts/dump-tables.sh

MOST_DUMPS=3
# The timeout of a backup's Job. A copy has none, so the default is a year.
JOB_SECONDS=$((365 * 24 * 3600))
# Set if a backup is written to an emptyDir: the pod's limit for ephemeral storage, or 0 if it has none.
EPHEMERAL_KIBIBYTES=
DUMP_PAGE=node_modules/cdk8s-stateful/docs/reference/backups-and-restores.md#migrations-during-a-backup

# affected_tables FILE: prints the names of the tables that have no rows in the dump, and have changed since table_storage wrote FILE.before.
# That includes a table that is gone, because a migration may rewrite a table and later rename or drop it. The dump is read only if a table
# has changed.
affected_tables() {
  local -x LC_ALL=C
  local changed
  changed=$(table_storage | cat - "$1.before" | sort | uniq -u | cut -f 1)
  [ -n "$changed" ] || return 0
  { printf '%s\n' "$changed" && gzip -dc "$1" | empty_tables; } |
    awk -F '\t' 'NF == 1 { is_changed[$1] = 1 } NF == 2 && $1 in is_changed { print $2 }' | sort -u
}

# run_while GUARD OUTPUT COMMAND...: runs the command with its output in the file OUTPUT, for as long as the function GUARD succeeds. The file
# remains only if the command has succeeded. Do not call this function in a condition, where bash would ignore errors within the command.
run_while() {
  local job
  # With job control, the programs of the command get their own process group, which one signal stops.
  set -m
  "${@:3}" < /dev/null > "$2" &
  job=$!
  set +m
  while kill -0 "$job" 2> /dev/null; do
    "$1" || kill -TERM -- "-$job" 2> /dev/null || true
    sleep 0.02
  done
  wait "$job" || rm -f "$2"
}

is_before_deadline() {
  ((SECONDS <= deadline))
}

# run_part_of_check OUTPUT COMMAND...: each part gets a quarter of the Job's remaining time, so that a slow check cannot cost the dump.
run_part_of_check() {
  local deadline=$((SECONDS + (JOB_SECONDS - SECONDS) / 4))
  run_while is_before_deadline "$@"
}

# begin_dump FILE
begin_dump() {
  run_part_of_check "$1.before" table_storage
  date +%s > "$1.began"
}

# check_dump FILE [EARLIER_NAMES]: writes the names of the affected tables to FILE.empty-tables. If the check cannot run, the tables that an
# earlier dump lacked remain in doubt.
check_dump() {
  rm -f "$1.empty-tables"
  if [ -e "$1.before" ]; then run_part_of_check "$1.empty-tables" affected_tables "$1"; fi
  rm -f "$1.before"
  [ ! -e "$1.empty-tables" ] || return 0
  echo "Warning: the dump could not be checked for tables that a migration has left empty. The check has failed, or has run out of time." >&2
  printf %s "${2:+$2$'\n'}" > "$1.empty-tables"
}

# kibibytes_of FILE...
kibibytes_of() {
  stat -c %s "$@" 2> /dev/null | awk '{ sum += $1 } END { printf "%d", sum / 1024 }'
}

# has_room_for KIBIBYTES: succeeds if so much more fits beside $dump_file. The kubelet evicts a pod that exceeds its limit for ephemeral
# storage, and by default evicts pods once less than 15% of the node's disk is free. The first dump would be lost with the pod.
has_room_for() {
  local total free reserve=0
  read -r _ total _ free _ < <(df -Pk "$dump_file" | tail -n 1)
  [ -z "$EPHEMERAL_KIBIBYTES" ] || reserve=$((total * 16 / 100))
  (($1 + reserve < free)) || return
  ((EPHEMERAL_KIBIBYTES == 0 || $(kibibytes_of "$dump_file" "$dump_file.next") + $1 < EPHEMERAL_KIBIBYTES * 9 / 10))
}

# The pause keeps a long dump from starting these programs all the time.
has_time_and_room() {
  sleep 0.3
  is_before_deadline && has_room_for 0
}

take_next_dump() {
  local suffix
  for suffix in '' .began .empty-tables; do mv "$dump_file.next$suffix" "$dump_file$suffix"; done
}

# repeat_dump WRITER SECONDS_FOR_ONE: further dumps get only the first half of the Job's time. The upload needs time too, and this pod may
# have started late.
repeat_dump() {
  local count names earlier_names='' next=$dump_file.next deadline=$((JOB_SECONDS / 2))
  names=$(cat "$dump_file.empty-tables")
  for ((count = 1; count < MOST_DUMPS; count++)); do
    [[ -n $names && $names != "$earlier_names" ]] || return 0
    if ((SECONDS + $2 > deadline)) || ! has_room_for "$(kibibytes_of "$dump_file")"; then
      echo "There is not enough time or disk space for another dump." >&2
      return
    fi
    echo "Dumping again, because these tables were rewritten, truncated or replaced during the dump, and have no rows in it: ${names//$'\n'/, }." >&2
    begin_dump "$next"
    run_while has_time_and_room "$next" "$1"
    if [ ! -e "$next" ]; then
      echo "That dump has failed, or has run out of time or disk space, so the earlier one is kept." >&2
      return
    fi
    check_dump "$next" "$names"
    earlier_names=$names
    names=$(cat "$next.empty-tables")
    # Tables that are affected twice are refilled all the time, so they matter less than one that a single migration has hit.
    if [ "$names" = "$earlier_names" ] || (($(wc -l < "$next.empty-tables") <= $(wc -l < "$dump_file.empty-tables"))); then take_next_dump; fi
    rm -f "$next"
  done
}

# Appends the warning to the dump, so that every restore can log it. It is an SQL comment, which the scripts of earlier releases ignore.
# gzip reads concatenated files as one.
# See https://www.rfc-editor.org/rfc/rfc1952#section-2.2
note_affected_tables() {
  local names warning size
  size=$(stat -c %s "$1")
  names=$(cat "$1.empty-tables")
  warning="Warning: these tables are empty in this dump, although they may have had rows, because they were rewritten, truncated or replaced"
  warning+=" while it was made: ${names//$'\n'/, }. See $DUMP_PAGE."
  printf '%s\n' "$warning" >&2
  # On a full disk, a part of the comment would damage the file.
  printf '%s\n' "-- cdk8s-stateful incomplete $warning" | gzip >> "$1" || truncate -s "$size" "$1"
}

# write_checked_dump WRITER FILE: the command WRITER prints a compressed dump. FILE.empty-tables remains only if no dump was clean.
write_checked_dump() {
  local dump_file=$2 started=$SECONDS
  begin_dump "$2"
  "$1" > "$2"
  check_dump "$2"
  repeat_dump "$1" $((SECONDS - started))
  rm -f "$2".next*
  if [ -s "$2.empty-tables" ]; then note_affected_tables "$2"; else rm "$2.empty-tables"; fi
}

# write_backup WRITER: backup-files.sh reads the two files beside the dump. The synth writes dump-limits.
write_backup() {
  [ ! -e /scripts/dump-limits ] || read -r JOB_SECONDS EPHEMERAL_KIBIBYTES < /scripts/dump-limits
  write_checked_dump "$1" "$BACKUP_FILE"
}

# write_copy WRITER FILE
write_copy() {
  write_checked_dump "$1" "$2"
  rm -f "$2.began" "$2.empty-tables"
}
