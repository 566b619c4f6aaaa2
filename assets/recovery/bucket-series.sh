# shellcheck shell=sh
# Decides which backup to restore for a server that has lost its volumes. Source bucket-files.sh before this file.

# time_of NAME: the time in the name of a backup as a number, or nothing.
time_of() {
  printf '%s\n' "$1" | sed -nE 's/^.*-([0-9]{8})T([0-9]{6})Z[-.].*/\1\2/p'
}

# last_verified LISTING EXCEPT: prints the newest backup, other than EXCEPT, that has passed a trial restore. If EXCEPT has an
# origin, backups of other origins are ignored, because the backup of a server that has started empty passes its trial too.
last_verified() {
  origin=$(backups_in "0 $2" | cut -d ' ' -f 3)
  for backup in $(backups_in "$1" | awk -v origin="$origin" 'origin == "" || $3 "" == origin { print $1 }'); do
    if [ "$backup" != "$2" ] && has_file "$1" "$backup.verified"; then echo "$backup"; fi
  done | tail -n 1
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
