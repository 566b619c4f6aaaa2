#!/bin/sh
# verify.sh SETTING...: restores a backup into a throwaway server, and says what that has.
set -eu
. /scripts/lib.sh
. /scripts/trial.sh

# This copy has no Sentinels, and must not reach the real server.
unset MASTER_NAME
export FIRST_HOST="$POD_NAME.invalid"
try_restore "$@"

echo "Keys: $(count_keys "$(ask_own_server info keyspace)")"
