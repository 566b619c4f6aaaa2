# shellcheck shell=sh
# Finds what neither a backup nor a copy can hold.

# name_acl_users backup|copy: reads the answer to ACL LIST, and logs only the names, because the rules include password hashes. A snapshot has
# no users. Every server has the user default, and the replicas create their own users, which start.sh names after their pods.
# e2e/servers/round-trips/objects.ts tests this.
name_acl_users() {
  users=$(awk '$1 == "user" && $2 != "default" { print $2 }' | sed -E '/-[0-9]+-[0-9a-f]{8}$/d' | sort -u | tr '\n' ' ' | sed 's/ $//; s/ /, /g')
  [ -z "$users" ] || printf '%s\n' "The $1 leaves out these ACL users: $users." >&2
}
