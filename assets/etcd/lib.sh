# shellcheck shell=sh disable=SC2034
# Variables and functions that the scripts of etcd share.
#
# Every member serves a file `state` at port 2382, even while etcd is not running or has no majority. The file has these lines:
#   empty POD DISK BACKUP     the member has no data and waits. DISK is a random name of its disk, BACKUP the checksum of its backup,
#                             "none", or "refused" if it has not got the backup that restoreFrom names
#   data POD                  the member belongs to a cluster
#   founder POD DISK BACKUP   one line for each disk with which that cluster was founded

. /scripts/flush.sh
. /scripts/messages.sh

CLAIM=/var/lib/etcd
# The scripts keep their files in this folder of etcd, so that deleting etcd's data deletes those files too.
MEMBER=$CLAIM/data/member
RUN=/run/etcd
STATE_PORT=2382

# The default timeouts of etcdctl, 2 s to connect and 5 s for a command, are too short for a slow disk.
# See https://github.com/etcd-io/etcd/blob/v3.6.14/etcdctl/ctlv3/ctl.go#L33
etcdctl() {
  command etcdctl --dial-timeout=10s --command-timeout=20s "$@"
}

has_data() {
  [ -d $MEMBER/wal ]
}

# url POD PORT
url() {
  echo "$SCHEME://$1.$DOMAIN:$2"
}

# Prints the host to which etcdctl connects in this pod. An overlay may have corrected it, and left DOMAIN as it was.
endpoint_host() {
  endpoint=${ETCDCTL_ENDPOINTS#*://}
  echo "${endpoint%%:*}"
}

others() {
  grep -vxF "$POD_NAME" /scripts/members || true
}

# write FILE TEXT: replaces the file atomically, so that a crash leaves either the old or the new text.
write() {
  echo "$2" > "$1.new"
  flush "$1.new"
  mv "$1.new" "$1"
  flush "$(dirname "$1")"
}

# state_of POD: prints the state file of the pod. The URL contains the pod's name, because a stale DNS record can lead to another pod.
# See https://coredns.io/plugins/cache/
state_of() {
  timeout 5 wget -q -Y off -O - "http://$1.$DOMAIN:$STATE_PORT/$DOMAIN/$1/state" 2>/dev/null || true
}

# Runs etcdctl with the other members as its endpoints.
ask_others() {
  endpoints=$(for pod in $(others); do url "$pod" 2379; done | paste -sd ,)
  (export ETCDCTL_ENDPOINTS="$endpoints" && etcdctl "$@")
}

# own_field LIST NUMBER: prints one field of this pod's line in the output of `member list`. The fields are the ID, the status, the name,
# the peer URL, the client URL, and whether the member is a learner.
own_field() {
  echo "$1" | awk -F ', ' -v url="$(url "$POD_NAME" 2380)" -v number="$2" '$4 == url { print $number }'
}

check_password() {
  [ -n "$1" ] || fail "The password is empty."
  [ "$1" = "$(printf %s "$1" | tr -d '\r\n')" ] || fail "The password has a line break, perhaps a final newline, which etcdctl cannot set."
  # etcd hashes passwords with bcrypt, which has this limit.
  # See https://github.com/golang/crypto/blob/v0.55.0/bcrypt/bcrypt.go#L86
  [ "$(printf %s "$1" | wc -c)" -le 72 ] || fail "The password has more than 72 bytes, which etcd refuses."
}

# set_password PASSWORD: answers the two password prompts of etcdctl, because --interactive=false cuts a password at its first space.
# See https://github.com/etcd-io/etcd/blob/v3.6.14/etcdctl/ctlv3/command/user_command.go#L236
set_password() {
  said=$(printf '%s\n' "$1" "$1" | etcdctl user passwd root 2>&1) && result=0 || result=1
  echo "$said" | tail -n 1
  return "$result"
}
