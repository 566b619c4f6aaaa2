# shellcheck shell=bash disable=SC2034
# Definitions that are shared by the scripts that write a dump and by restore.sh, which loads the dump.

# A dump of a whole server is complete only if it ends with this line.
END_OF_SERVER_DUMP='-- PostgreSQL database cluster dump complete'

# A value for PGOPTIONS that overrides ALTER DATABASE ... SET role, under which even the sessions of a superuser have only that role's rights.
OWN_ROLE='-c role=none'

# Settings that stop the extensions which run jobs in the background. A job would see half-loaded tables, and could delete rows that seem to
# be orphans. A server without the extension ignores its setting.
# e2e/servers/round-trips/schedulers.ts tests the first three. With the last, pg_net takes no request from its queue.
NO_SCHEDULERS=(--cron.launch_active_jobs=off --pg_partman_bgw.dbname= --timescaledb.max_background_workers=0 --pg_net.batch_size=0)

# Returns a value for PGOPTIONS that lifts the limits which guard against runaway queries, as far as the server has them and the user may
# change them. Such limits would stop a dump or its load. PGOPTIONS also overrides the settings of databases and roles.
# e2e/servers/operation/guards.ts tests this.
NO_LIMITS_QUERY="SET work_mem = '4MB';
  SELECT string_agg(format('-c %s=%s', name, boot_val), ' ') FROM pg_catalog.pg_settings
  WHERE name IN ('temp_file_limit', 'statement_timeout', 'transaction_timeout', 'lock_timeout', 'idle_in_transaction_session_timeout', 'idle_session_timeout')
    AND (context = 'user' OR current_setting('is_superuser') = 'on')"

# Reads a pg_dump archive from standard input, and prints the SQL that creates its database with the owner, settings and privileges.
archive_properties() {
  # No schema can be named pg_none, so pg_restore selects no object. cat reads the remaining input, so that the writer
  # of the pipe can finish.
  # See https://www.postgresql.org/docs/17/sql-createschema.html
  pg_restore --file=- --create --no-tablespaces --schema=pg_none && cat > /dev/null
}

# Turns the CREATE DATABASE statement of a dump into a comment. restore.sh reads that comment, and creates the database itself
# before it loads the dump.
without_creation() {
  LC_ALL=C sed '1,/^CREATE DATABASE /s/^CREATE DATABASE /-- &/'
}
