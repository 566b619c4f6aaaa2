# shellcheck shell=sh
# A trial restore of an old backup passes even if no backup has succeeded since. These functions make its Job fail in that case.
# OVERDUE_AFTER_MINUTES is the age at which a backup is overdue. Without that variable, the age is not checked.

# note_if_overdue NAME: NAME is the newest backup. Its age is taken before the trial, which can itself last for hours.
note_if_overdue() {
  [ -n "${OVERDUE_AFTER_MINUTES:-}" ] || return 0
  began=$(printf '%s\n' "$1" | sed -nE 's/.*-([0-9]{8})T([0-9]{6})Z[-.].*/\1\2/p')
  earliest=$(date -u -d "@$(($(date +%s) - OVERDUE_AFTER_MINUTES * 60))" +%Y%m%d%H%M%S)
  if [ -n "$began" ] && [ "$began" -lt "$earliest" ]; then
    echo "The newest backup, $1, is overdue, because it is more than $((OVERDUE_AFTER_MINUTES / 60)) hours old.
This is expected until the first backup after a restore or a suspension. Otherwise the backups have stopped, so read the logs of their last Job.
See node_modules/cdk8s-stateful/docs/guides/backups.md#when-the-newest-backup-is-overdue." > /notes/overdue
  fi
}

# Runs after a trial has passed and is recorded. bucket.sh and trial-pvc.sh write /notes/warning if a restore would wait.
fail_if_noted() {
  reasons=$(cat /notes/overdue /notes/warning 2> /dev/null) || true
  [ -n "$reasons" ] || return 0
  echo "The Job fails nevertheless. $reasons" >&2
  exit 1
}
