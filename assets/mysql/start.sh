#!/bin/bash
# Starts a member. Accounts and replication are set at every start, so they follow the Secrets and the declaration.
set -euo pipefail
. /scripts/lib.sh
. /scripts/renewal.sh
trap 'exit 1' TERM

# The entry point of the image keeps the data at the top of the volume. mysql.ibd moves last, so an interrupted move goes on.
adopt_data_at_top() {
  local moved=$VOLUME/.moved file
  if [ -e "$VOLUME/mysql.ibd" ]; then
    [ ! -e "$DATA/mysql.ibd" ] || fail "There are two databases, in $VOLUME and in $DATA. Remove one of them."
    mkdir -p "$moved"
    for file in "$VOLUME"/*; do
      case ${file##*/} in lost+found | mysql.ibd | restore.sql) ;; *) mv "$file" "$moved" ;; esac
    done
    mv "$VOLUME/mysql.ibd" "$moved"
  fi
  [ ! -d "$moved" ] || mv "$moved" "$DATA"
}

use_complete_directory() {
  if [ -d "$COMPLETE" ]; then
    if has_data; then mv "$DATA" "$VOLUME/.replaced"; fi
    mv "$COMPLETE" "$DATA"
    sync "$VOLUME"
  fi
  rm -rf "$VOLUME/.replaced" "$SCRATCH" "$INCOMPLETE"
}

# The password for replication is drawn once, and passed on only with a copy of the data. So no replica can follow a primary of other origin.
replication_account_sql() {
  cat <<END
CREATE TABLE IF NOT EXISTS mysql.cdk8s_origin (id INT PRIMARY KEY, password VARCHAR(32) NOT NULL) ENGINE = InnoDB;
INSERT IGNORE INTO mysql.cdk8s_origin VALUES (1, CONCAT('Aa1-', HEX(RANDOM_BYTES(14))));
SELECT QUOTE(password) INTO @password FROM mysql.cdk8s_origin;
END
  run_built_sql "'CREATE USER IF NOT EXISTS cdk8s_replica IDENTIFIED WITH caching_sha2_password BY ', @password"
  run_built_sql "'ALTER USER cdk8s_replica IDENTIFIED BY ', @password, ' $NO_POLICY'"
  echo "GRANT REPLICATION SLAVE ON *.* TO cdk8s_replica;"
}

# It can log in only through the socket, and read no rows of users.
metrics_account_sql() {
  [ -n "${METRICS_USER:-}" ] || return 0
  account_sql "$METRICS_USER@localhost" ''
  echo "GRANT PROCESS, REPLICATION CLIENT ON *.* TO $METRICS_USER@localhost;"
}

follow_sql() {
  local verify=0
  [ -z "${TLS_DIR:-}" ] || verify=1
  cat <<END
CHANGE REPLICATION SOURCE TO SOURCE_HOST = '$PRIMARY_HOST', SOURCE_USER = 'cdk8s_replica', SOURCE_AUTO_POSITION = 1,
  SOURCE_CONNECT_RETRY = 5, SOURCE_RETRY_COUNT = 1000000000, SOURCE_HEARTBEAT_PERIOD = 2,
  SOURCE_SSL = 1, SOURCE_SSL_CA = '${TLS_DIR:+$TLS_DIR/ca.crt}', SOURCE_SSL_VERIFY_SERVER_CERT = $verify;
END
  run_built_sql "'CHANGE REPLICATION SOURCE TO SOURCE_PASSWORD = ', @password"
  echo "START REPLICA;"
}

start_sql() {
  unlogged_sql
  root_sql
  application_sql
  metrics_account_sql
  replication_account_sql
  if is_primary; then echo "RESET REPLICA ALL;"; fi
  role_sql
  is_primary || follow_sql
}

[ -z "${MYSQL_PWD+set}" ] || check_password root "$MYSQL_PWD"
[ -z "${APP_PASSWORD+set}" ] || check_password "$APP_USER" "$APP_PASSWORD"

adopt_data_at_top
use_complete_directory
if ! has_data; then
  rm -f /var/run/mysqld/*.lock
  # In the background, so that the pod can be stopped meanwhile.
  /scripts/setup.sh "$@" &
  wait $!
  use_complete_directory
fi
rm -f "$VOLUME/restore.sql" /var/run/mysqld/*.lock
(umask 077 && start_sql > /tmp/start.sql)

role_options=()
if ! is_primary; then
  # Events of the primary come with a copy of its data, and must run only there.
  role_options=(--event-scheduler=OFF)
  /scripts/catch-up.sh &
fi
on_renewal client --execute='ALTER INSTANCE RELOAD TLS'
exec mysqld "${SERVER_OPTIONS[@]}" --server-id=$((${POD_NAME##*-} + 100)) --report-host="$(host_of "$POD_NAME")" \
  --init-file=/tmp/start.sql "$@" "${role_options[@]}"
