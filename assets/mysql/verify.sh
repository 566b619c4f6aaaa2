#!/bin/bash
# verify.sh OPTION...: restores a backup into a temporary server, and prints the number of tables in each database.
set -euo pipefail
. /scripts/lib.sh
. /scripts/trial.sh

# The temporary server must not connect to the real server, or run its scheduled events.
export PRIMARY_HOST=$POD_NAME.invalid
try_restore "$@" "${NO_SCHEDULERS[@]}"

client --execute="$SESSION SELECT CONCAT('Tables in the database ', schema_name, ': ', COUNT(table_name))
  FROM information_schema.schemata LEFT JOIN information_schema.tables ON table_schema = schema_name
  WHERE schema_name NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema') GROUP BY schema_name ORDER BY schema_name"
repeat_warning
