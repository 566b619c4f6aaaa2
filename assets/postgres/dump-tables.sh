# shellcheck shell=bash disable=SC2154
# The part of dump-check.sh that is specific to Postgres. The caller defines the array $databases and the function `query DATABASE SQL`.

# A table gets a new relfilenode when it is rewritten or truncated, and a table that takes its name has another one. Reading pg_class locks
# none of these tables. The key is the name as the headings of pg_dump have it, without quotes and line breaks.
# See https://www.postgresql.org/docs/17/storage-file-layout.html
table_storage() {
  local database status=1
  # A database that was dropped meanwhile must not turn the check off for the others.
  for database in "${databases[@]}"; do
    query "$database" "SELECT translate(concat_ws('.', current_database(), nspname, relname), E'\n\r\t', '   ') || E'\t' || relfilenode
      FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace
      WHERE relkind = 'r' AND relpersistence <> 't' AND pg_class.oid >= 16384" && status=0 ||
      echo "Warning: the tables of the database $database could not be checked, for the reason above." >&2
  done
  return "$status"
}

# sed prints the heading of each database, and that of each table whose COPY ends at once. It skips all rows, which could look like headings.
empty_tables() {
  sed -nE '
    s/^-- Database "(.*)" dump$/database \1/p
    s/^-- Name: (.*); Type: DATABASE; Schema: -; Owner: .*/database \1/p
    /^-- Data for Name: .*; Type: TABLE DATA; /!d
    s/^-- Data for Name: (.*); Type: TABLE DATA; Schema: (.*); Owner: .*/table \2.\1/
    h
    :statement
    n
    / FROM stdin;$/!b statement
    n
    /^\\\.$/{g;p;d;}
    :rows
    n
    /^\\\.$/!b rows' | tr '\t' ' ' | awk '
    sub(/^database /, "") { database = $0; next }
    sub(/^table /, "") { print database "." $0 "\t" database "." $0 }'
}
