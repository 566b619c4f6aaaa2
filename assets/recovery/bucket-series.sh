# shellcheck shell=sh
# Compares the backups of a server that has lost its volumes. Source bucket-files.sh before this file.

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
