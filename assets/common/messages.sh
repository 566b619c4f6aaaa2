# shellcheck shell=sh

# fail MESSAGE: logs the message as an error, and ends the script.
fail() {
  echo "$*" >&2
  exit 1
}

# report MESSAGE: logs why a script waits, whenever the reason changes.
report() {
  [ "$1" = "${reported:-}" ] || echo "$1"
  reported=$1
}
