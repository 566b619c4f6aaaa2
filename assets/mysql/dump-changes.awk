# Reads the output of print_catalog from before and after a dump, and prints the tables that may be wrong in that dump.

# The name of a partition is that of its table, followed by #p# and its own.
function table_of(part, tables) {
  if (!(part in tables)) sub(/#p#[^#]*(#sp#[^#]*)?$/, "", part)
  return part
}

function count_of(statement) {
  return last_count["Com_" statement] - first_count["Com_" statement]
}

function report(table) {
  if (table in name) print name[table]
}

{ is_before = FILENAME == ARGV[1] }
$1 ~ /^Com_/ { if (!($1 in first_count)) first_count[$1] = $2; last_count[$1] = $2 }
$1 == "table" { name[$2] = $4 }
$1 == "table" && is_before { old_time[$2] = $3 }
$1 == "table" && !is_before { new_time[$2] = $3 }
$1 == "storage" && is_before { old_part[$3] = $2; had_storage[table_of($2, old_time)] = 1 }
$1 == "storage" && !is_before { new_id[$2] = $3; has_storage[table_of($2, new_time)] = 1 }

END {
  for (part in new_id) {
    table = table_of(part, new_time)
    if (!(new_id[part] in old_part)) {
      if (table in had_storage) is_rebuilt[table] = 1
    } else if (old_part[new_id[part]] != part) {
      # A table was renamed, or a partition was exchanged.
      report(table)
      report(table_of(old_part[new_id[part]], old_time))
    }
  }

  # These tables have lost a partition.
  for (id in old_part) {
    table = table_of(old_part[id], old_time)
    if (!(old_part[id] in new_id) && table in has_storage) report(table)
  }

  for (table in new_time) {
    if (!(table in old_time)) {
      new_tables++
      if (count_of("rename_table") > 0) report(table)
    } else if (old_time[table] != new_time[table]) {
      is_altered[table] = 1
      altered_tables++
    }
  }

  # A table that is gone may have been changed before it was read, or its rows may have moved to a table that the dump lacks.
  alters_and_renames = count_of("alter_table") + count_of("rename_table")
  for (table in old_time) {
    if (!(table in new_time) && (alters_and_renames > 0 || new_tables > 0)) report(table)
  }

  # CREATE INDEX and DROP INDEX change the time of a table, but none of its values.
  if (alters_and_renames == 0 && count_of("create_index") + count_of("drop_index") >= altered_tables) exit

  # A rebuild is harmless, but erases the traces of an earlier change. So it counts if the server has run further statements.
  other_rebuilds = count_of("optimize") + count_of("truncate") + count_of("drop_table")
  explained_alters = other_rebuilds > 0 ? 0 : altered_tables
  may_hide_changes = count_of("rename_table") > 0 || count_of("alter_table") > explained_alters
  for (table in is_altered) if (!(table in is_rebuilt) || may_hide_changes) report(table)
}
