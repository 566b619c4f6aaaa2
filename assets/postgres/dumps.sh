# shellcheck shell=bash disable=SC2034
# Definitions that are shared by the scripts that write a dump and by restore.sh, which loads the dump.

# A dump of a whole server is complete only if it ends with this line.
END_OF_SERVER_DUMP='-- PostgreSQL database cluster dump complete'
# The prefix of the SQL comments in which a dump lists the parts of the source server that were not copied.
LEFT_OUT='The copy leaves out '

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
