#!/bin/bash
# Notes the origin of the data for the name of a backup: see bucket-files.sh. It is the comment of a role, which a dump includes.
set -euo pipefail
. /scripts/lib.sh

PGPASSWORD=${POSTGRES_PASSWORD:-} private_sql --dbname="$(login "$PRIMARY_HOST" postgres) dbname=postgres" > /notes/origin <<'END'
\set origin 'substring(shobj_description(''replication''::regrole, ''pg_authid'') FROM ''^Origin of backups: ([0-9a-f]{8})$'')'
SELECT format('COMMENT ON ROLE replication IS %L', 'Origin of backups: ' || left(gen_random_uuid()::text, 8)) WHERE :origin IS NULL \gexec
SELECT :origin;
END
