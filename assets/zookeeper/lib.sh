# shellcheck shell=bash disable=SC2034
# Variables and functions that the scripts of ZooKeeper share.

. /scripts/messages.sh

# The scripts keep their files in the folder of the snapshots, so that deleting the data deletes those files too.
SNAPSHOTS=$ZOO_DATA_DIR/version-2
LOGS=$ZOO_DATA_LOG_DIR/version-2
# This file lets a member with an empty disk vote. ZooKeeper deletes the file when it starts.
# See https://github.com/apache/zookeeper/blob/release-3.9.5/zookeeper-server/src/main/java/org/apache/zookeeper/server/persistence/FileTxnSnapLog.java#L258
INITIALIZE=$ZOO_DATA_LOG_DIR/initialize
# The configuration is on the PVC, because ZooKeeper stores its list of members in the same folder.
# See https://github.com/apache/zookeeper/blob/release-3.9.5/zookeeper-docs/src/main/resources/markdown/zookeeperReconfig.md#dynamic-configuration-file
CONFIG=$ZOO_DATA_DIR/conf/zoo.cfg
RUN=/run/zookeeper
# While this file exists, this pod waits for the lock of its volume.
UNLOCKED=$RUN/unlocked
STATE_PORT=2182

# write FILE TEXT: replaces the file atomically, so that a crash leaves either the old or the new text. The steps are chained,
# because set -e does not apply when the caller tests the result.
write() {
  printf '%s\n' "$2" > "$1.new" &&
    sync "$1.new" &&
    mv "$1.new" "$1" &&
    sync "$(dirname "$1")"
}

id_of() {
  echo $((${1##*-} + 1))
}

# server_line POD: prints the pod's line for the list of members. The line omits the client port, which differs with and without TLS.
server_line() {
  echo "server.$(id_of "$1")=$1.$DOMAIN:2888:3888:participant"
}

# lists LINES POD: succeeds if the list of members in LINES includes the pod.
lists() {
  grep -q "^server\.$(id_of "$2")=" <<< "$1"
}

# Prints the path of the file with the list of members that the ensemble has agreed on, if this member has received such a list.
agreed_file() {
  grep -s '^dynamicConfigFile=' "$CONFIG" | cut -d = -f 2-
}

stored_servers() {
  local file
  file=$(agreed_file)
  grep -s '^server\.' "${file:-$CONFIG}" || true
}

others() {
  grep -vxF "$POD_NAME" /scripts/members || true
}

# Prints "leader" or "follower" while the server of this pod belongs to a majority.
mode() (
  exec 2> /dev/null
  { exec 3<> /dev/tcp/127.0.0.1/2181 && echo srvr >&3; } || exit 0
  while read -r -t 4 name value <&3; do
    [ "$name" != Mode: ] || echo "$value"
  done
)

# state_of POD: prints the output of state.sh in that pod. An answer from another pod, to which a stale DNS record can lead, is ignored.
# See https://coredns.io/plugins/cache/
state_of() {
  local answer
  # shellcheck disable=SC2016
  answer=$(timeout 10 bash -c 'exec 3<> "/dev/tcp/$0/$1" && printf "GET /cgi-bin/state HTTP/1.0\r\n\r\n" >&3 && cat <&3' "$1.$DOMAIN" $STATE_PORT 2> /dev/null) || true
  if grep -qxF "end $1.$DOMAIN" <<< "$answer"; then echo "$answer"; fi
}

# field STATE NAME: prints the value of one line in the output of state.sh.
field() {
  sed -n "s/^$2 //p" <<< "$1"
}
