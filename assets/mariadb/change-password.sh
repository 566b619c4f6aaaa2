#!/bin/bash
# change-password.sh USER: makes the server accept the password on standard input. The server also accepts the old
# password until it restarts.
# shellcheck disable=SC2154 # read_password_change sets the variables.
set -euo pipefail
. /scripts/lib.sh

read_password_change "${1:-}"
{
  echo "$SESSION"
  account_sql "$user" "'%'" "$old" "$new"
  [ "$user" != root ] || account_sql root "'localhost'" "$old" "$new"
} | client
echo "$user can log in with both passwords."
