#!/bin/bash
# Notes the origin of the data (see note-origin.sh). It is stored as a comment on a role, because dumps include such comments.
set -euo pipefail
. /scripts/lib.sh
. /scripts/login.sh
. /scripts/note-origin.sh

ORIGIN="substring(shobj_description('replication'::regrole, 'pg_authid') FROM '^Origin of backups: ([0-9a-f]{8})$')"

ask_primary() {
  PGPASSWORD=${POSTGRES_PASSWORD:-} private_sql --dbname="$(login "$PRIMARY_HOST" postgres) dbname=postgres" <<< "$1"
}

read_origin() {
  ask_primary "SELECT $ORIGIN"
}

store_origin() {
  ask_primary "SELECT format('COMMENT ON ROLE replication IS %L', 'Origin of backups: $1') WHERE $ORIGIN IS NULL \\gexec"
}

wait_before_backup "$PRIMARY_HOST"
note_origin
