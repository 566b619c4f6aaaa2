#!/bin/bash
# Stands in for the steps that the entry point of the published image takes as root, before those of docker-entrypoint.sh.
set -eo pipefail
if [ "$EUID" = 0 ]; then
  mkdir -p "$PGDATA"
  chmod 00700 "$PGDATA" || true
  find "$PGDATA" /run/postgresql -not -user postgres -print0 | xargs --null --no-run-if-empty chown postgres
  exec setpriv --reuid=postgres --regid=postgres --init-groups docker-entrypoint.sh "$@"
fi
exec docker-entrypoint.sh "$@"
