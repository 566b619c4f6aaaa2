#!/bin/bash
# Notes the origin of the data (see note-origin.sh). It is stored in a table, so that dumps include it.
set -euo pipefail
. /scripts/lib.sh
. /scripts/login.sh
. /scripts/note-origin.sh

TABLE=cdk8s_backup_origin

read_origin() {
  local table
  table=$(ask "$PRIMARY_HOST" "SHOW TABLES FROM mysql LIKE '$TABLE'") || return
  [ -z "$table" ] || ask "$PRIMARY_HOST" "SELECT origin FROM mysql.$TABLE"
}

store_origin() {
  ask "$PRIMARY_HOST" "$SESSION
    CREATE TABLE IF NOT EXISTS mysql.$TABLE (id INT PRIMARY KEY, origin CHAR(8) NOT NULL) ENGINE = InnoDB;
    INSERT IGNORE INTO mysql.$TABLE VALUES (1, '$1')"
}

wait_before_backup "$PRIMARY_HOST"
note_origin
