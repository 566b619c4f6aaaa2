#!/bin/bash
# The steps of the published entry point (MariaDB/mariadb-docker) that a hand-written StatefulSet relies on: at the first start it creates
# root, the database, its user and the accounts of the health check.
set -e
if [ ! -d /var/lib/mysql/mysql ]; then
  mariadb-install-db --datadir=/var/lib/mysql --rpm --cross-bootstrap --skip-test-db --auth-root-socket-user=root
  cat > /tmp/first.sql <<END
ALTER USER root@localhost IDENTIFIED BY '$MARIADB_ROOT_PASSWORD';
GRANT ALL ON *.* TO root IDENTIFIED BY '$MARIADB_ROOT_PASSWORD' WITH GRANT OPTION;
CREATE USER healthcheck@localhost IDENTIFIED BY 'check', healthcheck@'127.0.0.1' IDENTIFIED BY 'check';
CREATE DATABASE $MARIADB_DATABASE;
GRANT ALL ON $MARIADB_DATABASE.* TO $MARIADB_USER IDENTIFIED BY '$MARIADB_PASSWORD';
END
  set -- "$@" --init-file=/tmp/first.sql
fi
exec "$@" --datadir=/var/lib/mysql --socket=/run/mysqld/mysqld.sock --character-set-server=utf8mb4 --skip-name-resolve
