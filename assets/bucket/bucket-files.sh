# shellcheck shell=sh
# Decides which backups in the bucket folder of $SERVER are deleted, restored, or used for a trial restore. A listing has a line "SIZE NAME"
# for each file.
#
# A backup is named SERVER-TIME-ORIGIN-CLUSTER.EXTENSION. ORIGIN is a random ID that is stored in the database, so a restore keeps the ID
# and a server that has started empty gets a new ID. CLUSTER tells Kubernetes clusters apart, which can have the same origin after a
# restore.
# A file NAME.verified says that the backup NAME has passed a trial restore.
#
# Besides backups, the folder has two kinds of empty files:
#   NAME.loaded-TIME-CLUSTER  a user replaced the server's data with the backup NAME, so backups before TIME contain abandoned data
#   HASH.used                 the prop with this hash has been applied, and must not be applied again

# backups_in LISTING: prints a line "NAME SIZE ORIGIN CLUSTER" for each backup, the oldest first. Files with other names are ignored.
backups_in() {
  printf '%s\n' "$1" |
    sed -nE "s/^([0-9]+) ($SERVER-[0-9]{8}T[0-9]{6}Z-([0-9a-f]{8})-([0-9a-f]{8})\.(sql\.gz|rdb|db))\$/\2 \1 \3 \4/p" | LC_ALL=C sort
}

# has_file LISTING NAME
has_file() {
  printf '%s\n' "$1" | cut -d ' ' -f 2- | grep -qxF -- "$2"
}

# loads_in LISTING: prints a line "TIME CLUSTER NAME" for each file that was loaded by its name, the oldest first.
loads_in() {
  printf '%s\n' "$1" | sed -nE 's/^[0-9]+ (.+)\.loaded-([0-9]{8}T[0-9]{6}Z)-([0-9a-f]{8})$/\2 \3 \1/p' | LC_ALL=C sort
}

# current_series LISTING: prints the lines of backups_in for the backups since the last load. The loaded backup comes first, and is listed
# as if the cluster that loaded it had written it.
current_series() {
  read -r load_time load_cluster loaded <<END
$(loads_in "$1" | tail -n 1)
END
  later=$(backups_in "$1" | awk -v since="$SERVER-$load_time" '$1 "" > since')
  if [ -n "$loaded" ] && has_file "$1" "$loaded"; then
    # A loaded file whose name contains no origin is given the origin of the backups that follow it.
    origin=$(printf '%s\n' "$(backups_in "0 $loaded")" "$later" | awk 'NF { print $3; exit }')
    echo "$loaded 0 ${origin:-unknown} $load_cluster"
  fi
  [ -z "$later" ] || echo "$later"
}

# skipped_backups LISTING: for each time that a user went back to an older backup, prints the backup that was the newest until then. It may be
# the only copy of the writes in between, for example if the volume was lost and that backup did not load.
skipped_backups() {
  loads_in "$1" | while read -r load_time _ loaded; do
    [ -n "$(backups_in "0 $loaded")" ] || continue
    backups_in "$1" | awk -v from="$loaded" -v to="$SERVER-$load_time" '$1 > from && $1 < to { print $1 }' | tail -n 1
  done
}

# verdicts LISTING NEW KEEP: prints a line "VERDICT NAME" for each backup, after the backup NEW was uploaded. Only backups with the verdict
# "outdated" may be deleted.
verdicts() {
  verified=$(printf '%s\n' "$1" | sed -nE 's/^[0-9]+ ([a-zA-Z0-9.-]+)\.verified$/\1/p')
  skipped=$(skipped_backups "$1" | sed 's/$/ skipped/')
  { printf '%s\n' "$verified" "$skipped" && backups_in "$1"; } | awk -v new="$2" -v keep="$3" '
    NF == 1 { is_verified[$1] = 1 }
    NF == 2 { is_skipped[$1] = 1 }
    NF == 4 {
      count++
      name[count] = $1; size[count] = $2 + 0; writer[count] = $3 "-" $4
      if ($1 == new) own = writer[count]
    }
    END {
      for (i = count; i > 0; i--) {
        if (writer[i] != own) { verdict[i] = "foreign"; continue }
        if (++seen <= keep + 0 || name[i] == new) verdict[i] = "recent"
        else if (name[i] in is_verified && !has_verified) verdict[i] = "verified"
        else if (name[i] in is_skipped) verdict[i] = "skipped"
        else if (size[i] > 2 * largest) verdict[i] = "large"
        else verdict[i] = "outdated"
        if (name[i] in is_verified) has_verified = 1
        if (size[i] > largest) largest = size[i]
      }
      for (i = 1; i <= count; i++) print verdict[i], name[i]
    }'
}

# is_one_series BACKUPS: succeeds if all backups have the same origin, and no two clusters have taken turns in writing them.
# The empty strings keep awk from comparing IDs such as 0e123456 as numbers.
is_one_series() {
  printf '%s\n' "$1" | awk '
    NR > 1 && ($3 "" != origin || ($4 "" != cluster && $4 in seen)) { exit 1 }
    { origin = $3; cluster = $4; seen[$4] = 1 }'
}

# newest_of_each BACKUPS: the newest backup of each database in each cluster, with its size.
newest_of_each() {
  printf '%s\n' "$1" | awk '{ newest[$3 $4] = $1 " (" $2 " bytes)" } END { for (writer in newest) print newest[writer] }' | LC_ALL=C sort
}

# newest BACKUPS [CLUSTER]: prints the name of the newest backup that CLUSTER has written, or else the name of the newest backup of all.
newest() {
  printf '%s\n' "$1" | awk -v cluster="${2:-}" '{ any = $1 } $4 "" == cluster { own = $1 } END { print own ? own : any }'
}

# much_larger BACKUPS: prints the name of the newest backup that is more than twice as large as the latest backup, if there is such a
# backup.
much_larger() {
  printf '%s\n' "$1" | awk '{ name[NR] = $1; size[NR] = $2 + 0 } END { for (i = NR; i > 0; i--) if (size[i] > 2 * size[NR]) { print name[i]; exit } }'
}
