# shellcheck shell=sh
# A server that has no free connection refuses the readiness probe too. If the probe then failed, the clients of a healthy server would
# lose their Service. If it passed, a member with stale data could become ready. So the probe repeats its last verdict.
# The script that sources this file sets:
#   WAS_READY         a file that exists while the last verdict is "ready". The server's start removes it.
#   CONNECTION_LIMIT  a regular expression for the errors with which the client reports that no connection is free
# e2e/servers/operation/connections.ts tests this.

# The exit code with which a query ends the probe if no connection is free.
NO_CONNECTION=75

# query COMMAND...: runs a command that connects to the server of this container. If the command fails, the probe must exit with the same code.
query() {
  { query_error=$("$@" 2>&1 >&3) && return; } 3>&1
  if echo "$query_error" | grep -Eq "$CONNECTION_LIMIT"; then return "$NO_CONNECTION"; fi
  echo "$query_error" >&2
  return 1
}

# give_verdict EXIT_CODE
give_verdict() {
  case $1 in
    # A file that cannot be written is no reason to fail the probe.
    0) [ -e "$WAS_READY" ] || touch "$WAS_READY" || true ;;
    "$NO_CONNECTION")
      [ ! -e "$WAS_READY" ] || exit 0
      echo "The server has no free connection, and its last probe since it started has not passed." >&2
      exit 1
      ;;
    *) rm -f "$WAS_READY" ;;
  esac
}

trap 'give_verdict $?' EXIT
