#!/bin/bash
# databases.sh GRANT...: creates the databases and users of addDatabase() on the primary. See grants.sh.
# It never drops anything, and changes nothing when all is as declared.
set -euo pipefail
. /scripts/lib.sh
. /databases/grants.sh

# as_administrator ARGUMENT...: the owner of a database can give it settings and functions, which must not take effect in this session.
# With the limit on locks, clients do not queue for long behind a statement that waits for one of them.
as_administrator() {
  PGPASSWORD=${POSTGRES_PASSWORD:-} private_sql --dbname="$(login "$PRIMARY_HOST" postgres) dbname=$1" \
    --command="SET role = none; SET search_path = pg_catalog, pg_temp; SET statement_timeout = 0; SET lock_timeout = '10s'; SET client_min_messages = warning" \
    "${@:2}"
}

server_answers() {
  pg_isready --quiet --timeout=5 --dbname="$(login "$PRIMARY_HOST" postgres) dbname=postgres"
}

# apply_grant ACCESS DATABASE USER EXTENSION...
apply_grant() {
  local variables=(--set database="$2" --set user="$3" --set extensions="${*:4}")
  as_administrator postgres "${variables[@]}" --file=/databases/role.sql
  if [ "$1" = owner ]; then as_administrator postgres "${variables[@]}" --file=/databases/database.sql; fi
  as_administrator "$2" "${variables[@]}" --file="/databases/$1.sql"
}

# can_log_in DATABASE USER PASSWORD
can_log_in() {
  PGPASSWORD=$3 sql --dbname="$(login "$PRIMARY_HOST" "$2") dbname=$1" --command='SELECT 1'
}

# set_password USER PASSWORD
set_password() {
  NEW_PASSWORD=$2 as_administrator postgres --set user="$1" --file=- <<'END'
\getenv password NEW_PASSWORD
SET client_min_messages = error;
ALTER ROLE :"user" LOGIN PASSWORD :'password' VALID UNTIL 'infinity';
END
}

set_up_all "$@"
