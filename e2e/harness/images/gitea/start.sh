#!/bin/sh
# Gitea reads its settings from a file, which this writes from the variables that the manifest sets.
set -eu

if [ -n "${PGHOST:-}" ]; then type=postgres; else type=mysql; fi
mkdir -p "$GITEA_WORK_DIR/custom/conf"
cat > "$GITEA_WORK_DIR/custom/conf/app.ini" <<END
[database]
DB_TYPE = $type
HOST = ${DB_HOST:-$PGHOST}:${DB_PORT:-$PGPORT}
NAME = ${DB_NAME:-$PGDATABASE}
USER = ${DB_USER:-$PGUSER}
PASSWD = """${DB_PASSWD:-$PGPASSWORD}"""

[cache]
ADAPTER = ${REDIS_URL:+redis}
HOST = """${REDIS_URL:-}"""

[security]
INSTALL_LOCK = true

[server]
DISABLE_SSH = true
OFFLINE_MODE = true

[cron.update_checker]
ENABLED = false
END
exec gitea web
