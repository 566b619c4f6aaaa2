# shellcheck shell=bash
# The part of dump-check.sh that is specific to MySQL and MariaDB. The caller defines the function `query SQL`.
#
# The dump programs fail on a table that was rebuilt or truncated after their snapshot. They do not notice an older table that was filled
# since, and has taken the name of another one.

# InnoDB's list of tables has an ID that follows a table through RENAME. MySQL 8 opens each table to make that list, so it is asked for the
# IDs of the tables' files instead. The creation times, which are exact to a second, cover the tables that share a file. They are also all
# that the user of a copy sees without the privilege PROCESS.
table_storage() {
  if ! query "SELECT name, table_id FROM information_schema.innodb_sys_tables" 2> /dev/null; then
    query "SELECT name, space FROM information_schema.innodb_tablespaces_brief" 2> /dev/null || true
    query "SELECT CONCAT(table_schema, '/', table_name), create_time FROM information_schema.tables
      WHERE table_schema NOT IN ($SYSTEM_DATABASES) AND engine = 'InnoDB'"
  fi | with_keys
}

# Turns the first field of each line, DATABASE/TABLE, into a key. InnoDB lists each partition, and spells names as in its file names, with
# codes such as @002d. Each run of codes or unusual characters therefore becomes a question mark. If that gives two tables the same key, the
# worst result is a needless dump and warning.
# See https://dev.mysql.com/doc/refman/8.0/en/identifier-mapping.html
with_keys() {
  LC_ALL=C awk -F '\t' '{
    key = tolower($1)
    sub(/(@@@)?(#p#.*)?$/, "", key)
    gsub(/(@[0-9a-f][0-9a-f][0-9a-f][0-9a-f]|@..|[^a-z0-9_])+/, "?", key)
    print key "\t" $2
  }'
}

# cut keeps the long lines of rows from awk. No row can look like a heading, because the dump escapes line breaks.
empty_tables() {
  # shellcheck disable=SC2016
  cut -b 1-500 | awk '
    function unquoted(text) { gsub(/^[^`]*`|`$/, "", text); gsub(/``/, "`", text); return text }
    function end_table() { if (table != "") print database "/" table "\t" database "." table; table = "" }
    /^-- Current Database: `/ { end_table(); database = unquoted($0) }
    /^-- Dumping data for table `/ { end_table(); table = unquoted($0) }
    /^INSERT / { table = "" }
    /^DELIMITER / { end_table() }
    END { end_table() }' | with_keys
}
