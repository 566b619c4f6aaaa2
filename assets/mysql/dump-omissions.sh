# shellcheck shell=bash
# Names the settings that neither a backup nor a copy holds. The caller defines the function `query SQL`.
# e2e/servers/round-trips/objects.ts tests this.

# name_persisted_settings backup|copy: SET PERSIST, which only MySQL 8 has, writes to a file in the data directory and not to a table.
name_persisted_settings() {
  local names
  if ! names=$(query '/*!80011 SELECT variable_name FROM performance_schema.persisted_variables ORDER BY 1 */' 2> /dev/null); then
    echo "The $1 leaves out any settings of SET PERSIST, which could not be listed." >&2
  elif [ -n "$names" ]; then
    echo "The $1 leaves out these settings of SET PERSIST: ${names//$'\n'/, }. To keep them, add them to the settings prop." >&2
  fi
}
