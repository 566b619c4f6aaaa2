# Reads the output of stored_tables and then that of doubtful_columns, and prints one of these lines for each column that may change:
#   stored, generated  NAME TABLE TEST                     TEST is an SQL condition for a row whose value changes
#   emoji, wide-emoji  NAME TABLE COLUMN COPY TYPE LABELS  the arguments of read_definition. A wide column is in UTF-16 or UTF-32
#   unchecked          NAME                                a generated column that has no test

function quoted(name) {
  gsub(/`/, "``", name)
  return "`" name "`"
}

# Whether the expression refers to a column whose type matches.
function uses(types, parts, count, i) {
  count = split(tolower(expression), parts, "`")
  for (i = 2; i < count; i += 2) if (type_of[table, parts[i]] ~ types) return 1
  return 0
}

# A generated column may change if it depends on the time zone, or if it parses a date, because the load allows invalid dates.
function may_be_computed_differently() {
  return uses("timestamp") || expression ~ /(from_unixtime|unix_timestamp)\(/ || (type ~ /^date/ && !uses("date"))
}

# The value that a load stores in a generated column, or nothing if that is not certain. The catalog does not show what a backslash escapes.
function computed_value() {
  if (index(expression, "\\")) return ""
  if (type ~ /^(tiny|small|medium|big)?int$|^(decimal|year)$/) return "ROUND((" expression "), " number ")"
  if (type == "date") return "CAST((" expression ") AS date)"
  if (type ~ /^(datetime|timestamp)$/) return "CAST((" expression ") AS datetime(6))"
  if (type ~ /char$|text$/) return "CAST((" expression ") AS char)"
  return ""
}

# A column may round the fractions of a second, and may have another collation than its expression.
function differs_from(value) {
  if (type ~ /^(datetime|timestamp)$/) return "IFNULL(TIMESTAMPDIFF(SECOND, " column ", " value ") <> 0, NOT (" column " <=> " value "))"
  if (type ~ /char$|text$/) return "NOT (CAST(" column " AS char) <=> " value ")"
  return "NOT (" column " <=> " value ")"
}

FILENAME == ARGV[1] {
  table = quoted($1) "." quoted($2)
  rows_of[table] = table ($3 == "SYSTEM VERSIONED" ? " FOR SYSTEM_TIME ALL" : "")
  next
}

{
  kind = $1; table = quoted($2) "." quoted($3); column = quoted($4); type = $5; charset = $6; number = $7; expression = $8
  name = $2 "." $3 "." $4
}

# The catalog also lists the columns of views, which hold no values.
!(table in rows_of) { next }

kind == "time" { type_of[table, tolower($4)] = type }
kind == "rounded" { print "stored", name, rows_of[table], column " <> CAST(CAST(" column " AS char) AS float)" }
kind == "bytes" {
  print "stored", name, rows_of[table], "CAST(" column " AS binary) <> CAST(CONVERT(CONVERT(" column " USING utf8mb4) USING " charset ") AS binary)"
}
kind == "emoji" { print (charset == "utf8mb4" ? "emoji" : "wide-emoji"), name, table, column, quoted($2) ".cdk8s_labels", type, number }
kind == "generated" && may_be_computed_differently() {
  if (computed_value() == "") print "unchecked", name
  else print "generated", name, rows_of[table], differs_from(computed_value())
}
