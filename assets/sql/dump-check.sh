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
DUMP_PAGE=node_modules/cdk8s-stateful/docs/reference/backups-and-restores.md#migrations-during-a-backup

# changed_tables BEFORE AFTER: prints the keys of the tables that differ between two outputs of table_storage. That includes a table that
# is gone, because a migration may rewrite a table and later rename or drop it.
changed_tables() {
  printf '%s\n' "$1" "$2" | sort | uniq -u | cut -f 1
}

# affected_tables FILE BEFORE: prints the names of the tables that have no rows in the dump, and have changed since table_storage printed
# BEFORE. The dump is read only if a table has changed.
affected_tables() {
  local -x LC_ALL=C
  local after changed
  after=$(table_storage) || return
  changed=$(changed_tables "$2" "$after") || return
  [ -n "$changed" ] || return 0
  { printf '%s\n' "$changed" && gzip -dc "$1" | empty_tables; } |
    awk -F '\t' 'NF == 1 { is_changed[$1] = 1 } NF == 2 && $1 in is_changed { print $2 }' | sort -u
}

# dump_once WRITER FILE [EARLIER_NAMES]: writes the dump to FILE, the time at which it began to FILE.began, and the names of its affected
# tables to FILE.empty-tables. If the check cannot run, the tables that an earlier dump lacked remain in doubt.
dump_once() {
  local before is_known=true
  before=$(table_storage) || is_known=false
  date +%s > "$2.began"
  "$1" > "$2"
  if $is_known && affected_tables "$2" "$before" > "$2.empty-tables"; then return; fi
  echo "Warning: the dump could not be checked for tables that a migration has left empty, for the reason above." >&2
  printf %s "${3:+$3$'\n'}" > "$2.empty-tables"
}

# seconds_left: further dumps get only the first half of the Job's time. The upload needs time too, and this pod may have started late.
seconds_left() {
  if [ -n "${JOB_SECONDS:-}" ]; then echo $((JOB_SECONDS / 2 - SECONDS)); else echo $((365 * 24 * 3600)); fi
}

# has_room_beside FILE: the kubelet evicts a pod that exceeds its ephemeral storage or fills the node's disk, and the first dump would be
# lost with the pod. A quarter is added for the rows that the first dump lacks.
has_room_beside() {
  local size needed free
  size=$(($(stat -c %s "$1") / 1024))
  needed=$((size + size / 4))
  free=$(df -Pk "$1" | awk 'NR == 2 { print $4 }')
  ((needed < free)) && ! exceeds_limit $((size + needed))
}

# exceeds_limit KIBIBYTES: a tenth of the limit is left for the logs, and for what is written between two looks at the file.
exceeds_limit() {
  [ -n "${STORAGE_KIBIBYTES:-}" ] && (($1 > STORAGE_KIBIBYTES * 9 / 10))
}

# dump_again WRITER FILE NAMES: writes FILE.next as dump_once does, and leaves no such file if that fails or exceeds a limit. Do not call
# this function in a condition, where bash would ignore the errors of the writer.
dump_again() {
  local writer used
  : > "$2.next" || return 0
  # With job control, the programs of the dump get their own process group, which one signal stops.
  set -m
  dump_once "$1" "$2.next" "$3" < /dev/null &
  writer=$!
  set +m
  while kill -0 "$writer" 2> /dev/null; do
    used=$((($(stat -c %s "$2") + $(stat -c %s "$2.next")) / 1024))
    if (($(seconds_left) < 0)) || exceeds_limit "$used"; then kill -TERM -- "-$writer" 2> /dev/null || true; fi
    sleep 0.5
  done
  wait "$writer" || rm -f "$2".next*
}

# keep_better_dump FILE: FILE.next replaces FILE, unless more of its tables are affected.
keep_better_dump() {
  local suffix
  if (($(wc -l < "$1.next.empty-tables") <= $(wc -l < "$1.empty-tables"))); then
    for suffix in '' .began .empty-tables; do mv "$1.next$suffix" "$1$suffix"; done
  fi
  rm -f "$1".next*
}

# repeat_dump WRITER FILE SECONDS_FOR_ONE
repeat_dump() {
  local count names earlier_names=''
  names=$(cat "$2.empty-tables")
  for ((count = 1; count < MOST_DUMPS; count++)); do
    [[ -n $names && $names != "$earlier_names" ]] || return 0
    if (($(seconds_left) < $3)) || ! has_room_beside "$2"; then
      echo "There is not enough time or disk space for another dump." >&2
      return
    fi
    echo "Dumping again, because these tables were rewritten, truncated or replaced during the dump, and have no rows in it: ${names//$'\n'/, }." >&2
    dump_again "$1" "$2" "$names"
    if [ ! -e "$2.next" ]; then
      echo "That dump has failed, or has run out of time or disk space, so the earlier one is kept." >&2
      return
    fi
    earlier_names=$names
    names=$(cat "$2.next.empty-tables")
    keep_better_dump "$2"
  done
}

# Appends the warning to the dump, so that every restore can log it. It is an SQL comment, which the scripts of earlier releases ignore.
# gzip reads concatenated files as one.
# See https://www.rfc-editor.org/rfc/rfc1952#section-2.2
note_affected_tables() {
  local names warning
  names=$(cat "$1.empty-tables")
  warning="Warning: these tables are empty in this dump, although they may have had rows, because they were rewritten, truncated or replaced"
  warning+=" while it was made: ${names//$'\n'/, }. See $DUMP_PAGE."
  printf '%s\n' "$warning" >&2
  printf '%s\n' "-- cdk8s-stateful incomplete $warning" | gzip >> "$1"
}

# write_checked_dump WRITER FILE: the command WRITER prints a compressed dump. FILE.empty-tables remains only if no dump was clean.
write_checked_dump() {
  local started=$SECONDS
  dump_once "$1" "$2"
  repeat_dump "$1" "$2" $((SECONDS - started))
  if [ -s "$2.empty-tables" ]; then note_affected_tables "$2"; else rm "$2.empty-tables"; fi
}

# write_backup WRITER: backup-files.sh reads the two files beside the dump. The synth writes dump-limits, with the timeout of the Job in
# seconds and, if the dump counts against one, the limit for ephemeral storage in KiB.
write_backup() {
  local JOB_SECONDS STORAGE_KIBIBYTES
  [ ! -e /scripts/dump-limits ] || read -r JOB_SECONDS STORAGE_KIBIBYTES < /scripts/dump-limits
  write_checked_dump "$1" "$BACKUP_FILE"
}

# write_copy WRITER FILE
write_copy() {
  write_checked_dump "$1" "$2"
  rm -f "$2.began" "$2.empty-tables"
}
