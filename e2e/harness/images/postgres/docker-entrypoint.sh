#!/bin/bash
# Stands in for the entry point of the published image, as far as hand-written sets use it. The class does not.
set -eo pipefail
export PGHOST=/var/run/postgresql
POSTGRES_HOST_AUTH_METHOD=scram-sha-256
POSTGRES_USER=${POSTGRES_USER:-postgres}

docker_process_sql() {
  psql --username="$POSTGRES_USER" --set ON_ERROR_STOP=1 "$@"
}

mkdir -p "$PGDATA"
chmod 00700 "$PGDATA"
if [ ! -s "$PGDATA/PG_VERSION" ]; then
  initdb --username="$POSTGRES_USER" --pwfile=<(printf '%s\n' "$POSTGRES_PASSWORD")
  echo "unix_socket_directories = '$PGHOST'" >> "$PGDATA/postgresql.conf"
  echo "host all all all $POSTGRES_HOST_AUTH_METHOD" >> "$PGDATA/pg_hba.conf"
  pg_ctl start --options='--listen_addresses='
  if [ "$POSTGRES_USER" != postgres ]; then
    docker_process_sql --dbname=postgres --set name="$POSTGRES_USER" <<< 'CREATE DATABASE :"name"'
  fi
  for script in /docker-entrypoint-initdb.d/*.sh; do
    [ -e "$script" ] || continue
    # shellcheck source=/dev/null
    . "$script"
  done
  pg_ctl stop
  echo "listen_addresses = '*'" >> "$PGDATA/postgresql.conf"
fi
exec "$@"
