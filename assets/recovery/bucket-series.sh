# shellcheck shell=sh
# Decides which backup to restore for a server that has lost its volumes. Source bucket-files.sh before this file.
#
# Besides backups, the folder has two kinds of empty files:
#   NAME.loaded-TIME-CLUSTER  a user replaced the server's data with the backup NAME, so backups before TIME contain abandoned data
#   HASH.used                 the prop with this hash has been applied, and must not be applied again

# time_of NAME: the time in the name of a backup as a number, or nothing.
time_of() {
  printf '%s\n' "$1" | sed -nE 's/^.*-([0-9]{8})T([0-9]{6})Z[-.].*/\1\2/p'
}

# last_load LISTING: prints "TIME CLUSTER NAME" for the last backup that a user chose by name to replace the server's data.
last_load() {
  printf '%s\n' "$1" | sed -nE 's/^[0-9]+ (.+)\.loaded-([0-9]{8}T[0-9]{6}Z)-([0-9a-f]{8})$/\2 \3 \1/p' | LC_ALL=C sort | tail -n 1
}

# last_verified LISTING EXCEPT: prints the newest backup, other than EXCEPT, that has passed a trial restore.
last_verified() {
  for backup in $(backups_in "$1" | cut -d ' ' -f 1); do
    if [ "$backup" != "$2" ] && has_file "$1" "$backup.verified"; then echo "$backup"; fi
  done | tail -n 1
}

# current_series LISTING: prints the lines of backups_in for the backups since the last load. The loaded backup comes first, and is listed
# as if the cluster that loaded it had written it.
current_series() {
  read -r load_time load_cluster loaded <<END
$(last_load "$1")
END
  later=$(backups_in "$1" | awk -v since="$SERVER-$load_time" '$1 "" > since')
  if [ -n "$loaded" ] && has_file "$1" "$loaded"; then
    # A loaded file whose name contains no origin is given the origin of the backups that follow it.
    origin=$(printf '%s\n' "$(backups_in "0 $loaded")" "$later" | awk 'NF { print $3; exit }')
    echo "$loaded 0 ${origin:-unknown} $load_cluster"
  fi
  [ -z "$later" ] || echo "$later"
}

# has_written BACKUPS CLUSTER
has_written() {
  printf '%s\n' "$1" | cut -d ' ' -f 4 | grep -qxF "$2"
}

# newest_in_series LISTING CLUSTER: prints the name of the backup to restore in this cluster, or nothing if the choice is ambiguous.
newest_in_series() {
  series=$(current_series "$1")
  if [ -z "$series" ] || ! is_one_series "$series"; then return 0; fi
  # If this cluster has made backups and another cluster wrote the latest one, the two clusters share the folder. The latest backup may then
  # not contain this cluster's data.
  if has_written "$(backups_in "$1")" "$2" && [ "${series##* }" != "$2" ]; then return 0; fi
  newest "$series"
}
