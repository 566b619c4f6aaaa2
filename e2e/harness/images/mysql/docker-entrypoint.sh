#!/bin/bash
# The steps of the published entry point that the `software` prop of 0.14.0 relies on (docker-library/mysql 8.4): at the first start it creates
# the database, and sources the scripts of a folder while a server without a network runs.
set -e
docker_process_sql() { MYSQL_PWD=$MYSQL_ROOT_PASSWORD mysql -uroot "$@"; }
if [ ! -d /var/lib/mysql/mysql ]; then
  "$@" --initialize-insecure
  "$@" --daemonize --skip-networking
  mysql -uroot -e "SET sql_log_bin = OFF; ALTER USER root@localhost IDENTIFIED BY '$MYSQL_ROOT_PASSWORD';
    CREATE USER root IDENTIFIED BY '$MYSQL_ROOT_PASSWORD'; GRANT ALL ON *.* TO root WITH GRANT OPTION"
  for script in /docker-entrypoint-initdb.d/*.sh; do . "$script"; done
  MYSQL_PWD=$MYSQL_ROOT_PASSWORD mysqladmin -uroot shutdown
fi
exec "$@"
