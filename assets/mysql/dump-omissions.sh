# shellcheck shell=bash
# Finds the values that neither a backup nor a copy can hold. The caller defines the function `query SQL`.
# e2e/servers/round-trips/objects.ts tests this.

# doubtful_columns CONDITION: prints the kind, the table, the name, the type and any expression of the columns that name_changed_columns considers.
# One query finds all kinds, because MariaDB opens every table to answer it. The comments keep it valid for servers without generated columns.
#   rounded    The server sends a FLOAT with only six digits, unless it has a fixed number of decimals.
#   emoji      The server prints definitions in utf8mb3, and so with a question mark in place of each character of four bytes.
#   generated  The load computes these values again, and does so in UTC. A dump in the server's time zone would avoid that, but would
#              change the TIMESTAMP values of the hour that repeats when daylight saving time ends.
doubtful_columns() {
  local expression="CONCAT_WS('', '' /*!50706 , generation_expression */ /*M!100205 , generation_expression */)"
  query "SELECT CASE
        WHEN data_type = 'float' AND numeric_scale IS NULL THEN 'rounded'
        WHEN character_set_name IN ('utf8mb4', 'utf16', 'utf16le', 'utf32') AND CONCAT_WS('', column_type, column_default) LIKE '%?%' THEN 'emoji'
        WHEN extra LIKE '%STORED GENERATED%' OR (extra LIKE '%VIRTUAL GENERATED%' AND column_key <> '') THEN 'generated'
        WHEN data_type IN ('timestamp', 'datetime', 'date') THEN 'time'
      END AS kind, CONCAT(table_schema, '.', table_name), column_name, data_type, REPLACE($expression, '\\n', ' ')
    FROM information_schema.columns WHERE $1 HAVING kind IS NOT NULL ORDER BY kind DESC, 2, 3"
}

# Reads the output of doubtful_columns, where the kind "time" comes first, and prints the kind, the table and the name of each column that may
# change. A generated column does so if it depends on the time zone, or if it parses a date, because the load allows invalid dates.
changed_columns() {
  # shellcheck disable=SC2016
  awk -F '\t' -v 'OFS=\t' '
    function uses(types, parts, count, i) {
      count = split(tolower($5), parts, "`")
      for (i = 2; i < count; i += 2) if (type_of[$2, parts[i]] ~ types) return 1
      return 0
    }
    $1 == "time" { type_of[$2, tolower($3)] = $4; next }
    $1 != "generated" || uses("timestamp") || $5 ~ /(from_unixtime|unix_timestamp)\(/ { print $1, $2, $3; next }
    $4 ~ /^date/ && !uses("date") { print "parsed", $2, $3 }'
}

# without_views CONDITION COLUMNS: the catalog also lists the columns of views, which hold no values.
without_views() {
  [ -n "$2" ] || return 0
  { query "SELECT CONCAT(table_schema, '.', table_name) FROM information_schema.views WHERE $1" && printf '%s\n' "$2"; } |
    awk -F '\t' 'NF == 1 { is_view[$1] = 1 } NF == 3 && !($2 in is_view) { print $1 " " $2 "." $3 }'
}

# warn_about COLUMNS KIND MESSAGE...
warn_about() {
  local names
  names=$(sed -n "s/^$2 //p" <<< "$1")
  [ -z "$names" ] || echo "Warning: ${*:3}: ${names//$'\n'/, }." >&2
}

# name_changed_columns CONDITION: a failed query must not cost the user the dump.
name_changed_columns() {
  local columns
  if ! columns=$(doubtful_columns "$1" | changed_columns) || ! columns=$(without_views "$1" "$columns"); then
    echo "Warning: the columns whose values the dump changes could not be listed, for the reason above." >&2
    return
  fi
  warn_about "$columns" rounded "the dump rounds these FLOAT columns to six significant digits, and does not load if that makes two values of a" \
    "unique key equal. To keep their exact values, change them to DOUBLE"
  warn_about "$columns" emoji "the server prints the definitions of these columns with a question mark. If that stands for an emoji, the dump" \
    "loses it from the DEFAULT, and such values of an ENUM or SET come back empty"
  warn_about "$columns" generated "these generated columns depend on the time zone, and are computed again in UTC when the dump is loaded"
  warn_about "$columns" parsed "these generated dates are computed again when the dump is loaded, which accepts a day such as February 30"
}

# name_persisted_settings backup|copy: SET PERSIST, which only MySQL 8 has, writes to a file in the data directory and not to a table.
name_persisted_settings() {
  local names
  if ! names=$(query '/*!80011 SELECT variable_name FROM performance_schema.persisted_variables ORDER BY 1 */' 2> /dev/null); then
    echo "The $1 leaves out any settings of SET PERSIST, which could not be listed." >&2
  elif [ -n "$names" ]; then
    echo "The $1 leaves out these settings of SET PERSIST: ${names//$'\n'/, }. To keep them, add them to the settings prop." >&2
  fi
}
