#!/bin/bash
# restore.sh FILE: loads a dump into the new server at $PGHOST, which has no clients. The dump is of pg_dumpall or pg_dump,
# as SQL or as an archive, and may be compressed with gzip. Only statements before its first object are ever rewritten.
set -euo pipefail
. /scripts/lib.sh
export LC_ALL=C

file=$1
# The lines of the dump that say what kind it is, and which roles it needs.
OUTLINE=$PGHOST/outline
# The name of a role as pg_dump writes it.
NAME='("([^"]|"")+"|[a-z_][a-z0-9_]*)'

unpacked() {
  if [ "$(head -c 2 "$file" | od -An -tx1)" = ' 1f 8b' ]; then gzip -dc "$file"; else cat "$file"; fi
}

is_archive() {
  [[ $(head -c 7 <(unpacked 2> /dev/null) | tr -d '\0') =~ ^(PGDMP|toc\.dat) ]]
}

# A terminal adds them, as with kubectl exec -t. pg_dump escapes the carriage returns in rows, so those stay.
has_windows_line_ends() {
  [ "$(head -c 3 <(unpacked 2> /dev/null))" = $'--\r' ]
}

# An archive goes into the database of the application. Without one, it keeps its own name.
archive_options() {
  echo --no-tablespaces
  [ -n "${POSTGRES_DB:-}" ] || grep -q '^; *dbname: postgres$' <(pg_restore --list < <(unpacked)) || echo --create
}

statements() {
  local options
  if is_archive; then
    mapfile -t options < <(archive_options)
    # gzip finds damage only at the end, which pg_restore need not read.
    unpacked | { pg_restore --file=- "${options[@]}" && cat > /dev/null; }
  elif has_windows_line_ends; then
    unpacked | sed 's/\r$//'
  else
    unpacked
  fi
}

write_outline() {
  statements | sed -nE -e '1s/.*/first line\n&/p' -e '/^COPY .* FROM stdin;$/,/^\\\.$/d' -e 's/^(CREATE POLICY .*) (USING|WITH CHECK) \(.*/\1/' \
    -e '/^(-- PostgreSQL database |\\connect |CREATE (ROLE|USER|POLICY|SCHEMA) |ALTER .* OWNER TO |ALTER DEFAULT |GRANT |REVOKE |SET SESSION AUTH)/p' \
    > "$OUTLINE"
}

has() {
  grep -qaE "$1" "$OUTLINE"
}

# psql cannot tell a file that ends between two statements, or between two rows, from a whole one.
check_ending() {
  local marks
  [ -s "$OUTLINE" ] || fail "The dump is empty."
  marks=$(grep -aE '^-- PostgreSQL database (cluster )?dump( complete)?$' "$OUTLINE") || return 0
  [ "${marks##*$'\n'}" = "${marks%%$'\n'*} complete" ] || fail "The dump is cut off: it does not end with the line \"${marks%%$'\n'*} complete\"."
}

# A dump of one database names roles without creating them.
create_named_roles() {
  local roles
  roles=$(sed -nE -e "s/^SET SESSION AUTHORIZATION '([a-z_][a-z0-9_]*)';\$/ TO \1/p" -e 's/^CREATE USER MAPPING FOR / TO /p' \
    -e '/^(ALTER|GRANT|REVOKE|CREATE POLICY) /p' "$OUTLINE" |
    grep -aoE " (TO|FROM|FOR ROLE) $NAME(, $NAME)*" | grep -aoE "$NAME" | sort -u) || return 0
  private_sql --set roles="$roles" <<'END'
SELECT DISTINCT format('CREATE ROLE %I', name) FROM string_to_table(:'roles', E'\n') written, unnest(parse_ident(written)) name
WHERE name !~ '^(pg_|public$|none$)' AND to_regrole(written) IS NULL \gexec
END
}

# A dump that names no database goes into that of the application. Sets $PGDATABASE.
prepare_database() {
  if [ -n "${POSTGRES_DB:-}" ]; then
    private_sql --set name="$POSTGRES_DB" <<< 'CREATE DATABASE :"name"'
    export PGDATABASE=$POSTGRES_DB
    # An owner that the dump does not know gets the database later, together with its content.
    private_sql --set name="$POSTGRES_DB" --set owner="$APP_USER" \
      <<< "SELECT format('ALTER DATABASE %I OWNER TO %I', :'name', rolname) FROM pg_roles WHERE rolname = :'owner' \\gexec"
  fi
  if has '^CREATE SCHEMA "?public"?;$'; then private_sql --command='DROP SCHEMA public'; fi
}

# Prints a statement from the beginning of a dump, unless it would fail on a new server: there is nothing to drop, the database
# postgres exists, and the role postgres exists and must stay a superuser. Postgres 16 refuses most grantors of older servers, and only 17 has that timeout.
adapt() {
  case $1 in
    'CREATE ROLE postgres;' | 'CREATE ROLE "postgres";' | 'ALTER ROLE postgres WITH '* | 'ALTER ROLE "postgres" WITH '*) ;;
    'CREATE DATABASE postgres '*) ;;
    'ALTER ROLE '*) printf '%s\n' "$1" ;;
    'DROP '* | 'ALTER '*' DROP '* | 'CREATE OR REPLACE VIEW '* | 'SELECT pg_catalog.lo_unlink('* | 'SET transaction_timeout = 0;') ;;
    'GRANT '*' GRANTED BY '*) printf '%s;\n' "${1% GRANTED BY *}" ;;
    *) printf '%s\n' "$1" ;;
  esac
}

# Passes a dump on, with the statements adapted that come before its first object or database.
adapt_beginning() {
  local line statement
  local complete="^([^'\"]|'[^']*'|\"[^\"]*\")*;\$"
  local of_beginning='^(SET|SELECT pg_catalog\.[a-z_]+\(.*|DROP|ALTER|GRANT|REVOKE|CREATE ROLE|CREATE DATABASE postgres|COMMENT ON|SECURITY LABEL|CREATE OR REPLACE VIEW) '
  while IFS= read -r line; do
    if [[ "$line " =~ $of_beginning ]]; then
      statement=$line
      while ! [[ $statement =~ $complete ]] && IFS= read -r line; do statement+=$'\n'$line; done
      adapt "$statement"
    else
      printf '%s\n' "$line"
      [[ $line != '-- Name: postgres; Type: DATABASE; '* ]] || continue
      [[ $line =~ ^(--|\\(un)?restrict |$) && ! $line =~ ^--\ (Data\ for\ )?Name:\  ]] || exec cat
    fi
  done
  printf %s "$line"
}

write_outline
check_ending
has '^CREATE (ROLE|USER) ([^M]|M[^A])' || create_named_roles
has '^\\connect ' || prepare_database
# SQL that somebody has written by hand stays as it is.
if has '^(-- PostgreSQL database |CREATE ROLE "?postgres"?;$)'; then filter=adapt_beginning; else filter='cat'; fi
statements | $filter | private_sql > /dev/null
if has '^(ALTER .* OWNER TO |SET SESSION AUTH)'; then names_owners=true; else names_owners=false; fi
rm "$OUTLINE"
PGDATABASE=postgres private_sql --set app_user="${APP_USER:-}" --set app_database="${POSTGRES_DB:-}" \
  --set names_owners="$names_owners" --file=/scripts/restored.sql
