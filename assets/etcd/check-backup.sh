#!/bin/sh
# Fails in a copy of the namespace. The container that takes the snapshot has no shell, and no other container of the pod can read its
# endpoint, which an overlay may have corrected. So this script asks the first member in its own namespace, which start.sh lets answer
# only in a copy. The URL contains the namespace, because a stale DNS record can lead to another pod.
set -eu
. /scripts/namespace-guard.sh

STATE_PORT=2382

guess_namespace_from_search_list
[ -n "$own_namespace" ] || exit 0
read -r member < /scripts/members
explanation=$(timeout 3 wget -q -Y off -O - "http://$member.${member%-*}:$STATE_PORT/copy-in-$own_namespace" 2> /dev/null) || exit 0
# A proxy or a service mesh can answer in place of the member.
case $explanation in "This pod runs in the namespace $own_namespace,"*) ;; *) exit 0 ;; esac
rm -f "$BACKUP_FILE"
echo "$explanation" >&2
exit 1
