# The Jobs of shrink.ts run this script. STAYING and LEAVING are the addresses of the volume servers, and REMOVED is the
# name of a pod that a scale-down has removed.
set -eu
cd /tmp

fail() { echo "$1" >&2; exit 1; }

# `weed shell` exits with 0 after an error, so each result is read back.
weed_shell() { printf 'lock\n%s\nunlock\n' "$1" | weed shell -master="$MASTERS"; }

# Writes the IDs of each server's volumes into a file that is named after the server. Fails if a server does not answer.
list_volumes() {
  for server; do
    wget -qO status "http://$server/status"
    grep -o '"Id":[0-9]*' status | cut -d: -f2 > "$server"
  done
}

# Makes all copies of a server's volumes read-only. They stay so, because SeaweedFS can acknowledge a write with only
# one copy during a move, and also right after it.
seal_volumes_of() {
  list_volumes $STAYING $LEAVING
  weed_shell "$(for server in $STAYING $LEAVING; do
    grep -Fxf "$1" "$server" | sed "s/.*/volume.mark -node $server -volumeId & -readonly/"
  done)"
}

move_volumes_of() {
  weed_shell "volumeServer.state --nodes $1 --maintenanceOff"
  seal_volumes_of "$1"
  weed_shell "$(for target in $STAYING; do echo "volumeServer.evacuate -node $1 -target $target -skipNonMoveable -apply"; done)"
}

# Maintenance mode keeps new volumes away. `volumeServer.leave` would do that too, but the pod would not be ready then.
close() {
  weed_shell "volumeServer.state --nodes $1 --maintenanceOn"
  weed_shell "volumeServer.state --nodes $1" | grep -q 'mode: yes' || fail "$1 is not in maintenance mode."
}

check_copies() {
  list_volumes $STAYING
  single=$(sort $STAYING | uniq -u | xargs)
  [ -z "$single" ] || fail "These volumes have only one copy on the pods that stay: $single"
}

drain() {
  for leaving in $LEAVING; do
    list_volumes "$leaving"
    if [ -s "$leaving" ]; then move_volumes_of "$leaving"; fi
    close "$leaving"
  done
  # The master may have created a volume on a pod before that was closed. The Job then tries again.
  list_volumes $LEAVING
  left=$(cat $LEAVING | xargs)
  [ -z "$left" ] || fail "These volumes are still on the pods that leave: $left"
  check_copies
  echo "The pods that leave are empty, and take no new data."
}

# No running server knows of a volume whose copies were all on removed pods, so the disk itself is checked too.
check_disk() {
  ls /data > files
  left=$(grep -E '[.](dat|ec[0-9]+)$' files | xargs)
  [ -z "$left" ] || fail "This PVC still has data: $left. Raise replicas again, and drain the pod."
  check_copies
  # After a refusal, only this check runs again, and a revert may have started the pod meanwhile.
  if timeout 10 wget -qO /dev/null "http://$REMOVED.volume:8080/status" 2> /dev/null; then
    fail "$REMOVED runs again, and needs this PVC."
  fi
}

"$1"
