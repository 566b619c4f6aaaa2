# shellcheck shell=bash disable=SC2034
# The part of wait-for-login.sh that is specific to Postgres.
. /scripts/wait-for-login.sh

WRONG_PASSWORD='password authentication failed|no password supplied'

# A dump and its check need two connections at once. \connect proves that both are free, because it opens the second before it closes the first.
# e2e/servers/databases/backups/cases.ts tests this.
try_login() {
  PGPASSWORD=${POSTGRES_PASSWORD:-} sql --dbname="$(login "$1" postgres) dbname=postgres" --command='\connect'
}
