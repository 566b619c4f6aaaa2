#!/bin/bash
# restore.sh FILE: loads a dump into the new server at $PGHOST, which has no clients. The dump comes from pg_dumpall or pg_dump, is plain
# SQL or an archive, and may be compressed with gzip. Rows are never rewritten. Only adapt(), fit_storage() and tolerate() rewrite statements.
set -euo pipefail
. /scripts/lib.sh
. /scripts/dumps.sh
. /scripts/rights.sh
export LC_ALL=C

file=$1
# This file holds the lines of the dump that show what kind of dump it is and which roles it needs. It also has the definitions of
# the views, with the word "view" before each line.
OUTLINE=$PGHOST/outline
# For an archive, this file holds the SQL for the owner, settings and privileges of the database. For other dumps it is empty.
PROPERTIES=$PGHOST/properties
# Matches an identifier, such as the name of a role, as pg_dump writes it.
NAME='("([^"]|"")+"|[a-z_][a-z0-9_]*)'
# Matches text that ends with a semicolon outside of quotes.
UP_TO_SEMICOLON="([^'\"]|'[^']*'|\"[^\"]*\")*;\$"
# Matches a CREATE DATABASE statement, even one that without_creation() has turned into a comment.
CREATION="^(-- )?CREATE DATABASE $NAME WITH "
# The comments in which a dump names what it lacks. dump-omissions.sh and dump-check.sh write them.
LEFT_OUT='The (copy|backup) leaves out '
INCOMPLETE='cdk8s-stateful incomplete '
# dump-omissions.sh writes this comment if a table stores transaction IDs.
EPOCH='cdk8s-stateful epoch '
# Matches the end of a statement that sets the options of a column, up to the option pg_attver.
COLUMN_VERSION='( SET \(([a-z_]+=[^ ,]+, )*)pg_attver=[0-9]+'
REPACK_TRIGGER='^CREATE TRIGGER "?(z_)?repack_trigger"? '
# TRY and END_TRY enclose a DO block that can catch the error of a statement. The dollar quotes are random, so that no
# name in a dump contains them.
quotes=\$q$(od -An -N8 -tx1 /dev/urandom | tr -d ' \n')\$
TRY="DO $quotes BEGIN"
END_TRY="END $quotes;"

unpacked() {
  if [ "$(head -c 2 "$file" | od -An -tx1)" = ' 1f 8b' ]; then gzip -dc "$file"; else cat "$file"; fi
}

# An archive in the custom format begins with PGDMP. An archive in the tar format begins with the name of its first file, toc.dat.
is_archive() {
  [[ $(head -c 7 <(unpacked 2> /dev/null) | tr -d '\0') =~ ^(PGDMP|toc\.dat) ]]
}

# A dump gets CRLF line ends when it passes through a terminal, as with kubectl exec -t. Removing them does not change rows, because pg_dump
# escapes carriage returns in data.
# See https://www.postgresql.org/docs/17/sql-copy.html
has_windows_line_ends() {
  [ "$(head -c 3 <(unpacked 2> /dev/null))" = $'--\r' ]
}

statements() {
  if is_archive; then
    # cat reads whatever pg_restore leaves unread, because gzip detects a damaged file only at its end.
    # See https://www.rfc-editor.org/rfc/rfc1952#section-2.3
    unpacked | { pg_restore --file=- --no-tablespaces && cat > /dev/null; }
  elif has_windows_line_ends; then
    unpacked | sed 's/\r$//'
  else
    unpacked
  fi
}

# Writes $PROPERTIES and $OUTLINE. The sed commands add the words "first line", so that only an empty dump has an empty outline. They skip
# the rows of COPY, which could look like statements. They also cut the conditions off CREATE POLICY, so that create_named_roles does not
# take a FROM in a condition for the name of a role.
write_outline() {
  if is_archive; then unpacked | archive_properties | without_creation > "$PROPERTIES"; else : > "$PROPERTIES"; fi
  statements | sed -nE -e '1s/.*/first line\n&/p' -e "/^ALTER /{/$COLUMN_VERSION/s/.*/column version/p;}" \
    -e '/^COPY .* FROM stdin;$/,/^\\\.$/d' -e 's/^(CREATE POLICY .*) (USING|WITH CHECK) \(.*/\1/' \
    -e '/^(-- PostgreSQL database |\\connect |CREATE (ROLE|USER|POLICY|SCHEMA|TABLESPACE) |ALTER .* OWNER TO |ALTER DEFAULT |GRANT |REVOKE |SET SESSION AUTH)/p' \
    -e "/^(-- $LEFT_OUT|-- $INCOMPLETE|-- $EPOCH|(-- )?CREATE DATABASE |SET client_encoding |REFRESH MATERIALIZED VIEW |CREATE INDEX .* USING ivfflat )/p" \
    -e "/$REPACK_TRIGGER/p" -e '/^CREATE VIEW /,/;$/s/^/view /p' > "$OUTLINE"
}

has() {
  grep -qaE "$1" "$OUTLINE"
}

# psql reports no error for a dump that is cut off between two statements or rows, so the dump's closing comment is checked.
# e2e/scenarios/topics/copying/postgres.ts tests this.
# See handleCopyIn() in https://github.com/postgres/postgres/blob/00ade1dfcf82/src/bin/psql/copy.c
check_ending() {
  local marks
  [ -s "$OUTLINE" ] || fail "The dump is empty."
  marks=$(grep -aE '^-- PostgreSQL database (cluster )?dump( complete)?$' "$OUTLINE") || return 0
  [ "${marks##*$'\n'}" = "${marks%%$'\n'*} complete" ] || fail "The dump is cut off: it does not end with the line \"${marks%%$'\n'*} complete\"."
}

# A dump of one database names roles without creating them, so this function creates the missing roles. sed prints the statements that can
# name a role, and rewrites some of them so that the name follows the word TO. The first grep then finds the lists of names after TO, FROM
# and FOR ROLE, and the second grep splits them.
# See https://www.postgresql.org/docs/17/app-pgdump.html
create_named_roles() {
  local roles
  roles=$(sed -nE -e "s/^SET SESSION AUTHORIZATION '([a-z_][a-z0-9_]*)';\$/ TO \1/p" -e 's/^CREATE USER MAPPING FOR / TO /p' \
    -e "s/^ALTER ROLE $NAME IN DATABASE .*/ TO \1/p" -e '/^ALTER DATABASE .* SET /d' -e '/^(ALTER|GRANT|REVOKE|CREATE POLICY) /p' "$OUTLINE" "$PROPERTIES" |
    grep -aoE " (TO|FROM|FOR ROLE) $NAME(, $NAME)*" | grep -aoE "$NAME" | sort -u) || return 0
  private_sql --set roles="$roles" <<'END'
SELECT DISTINCT format('CREATE ROLE %I', name) FROM string_to_table(:'roles', E'\n') written, unnest(parse_ident(written)) name
WHERE name !~ '^(pg_|public$|none$)' AND to_regrole(written) IS NULL \gexec
END
}

# create_database NAME CLAUSES: NAME is an SQL identifier. CLAUSES are the encoding and locale of the source database,
# if the dump contains them.
create_database() {
  local usual=''
  # A SQL_ASCII database keeps that encoding. Its text has no known encoding, and Postgres would load the text into a UTF8
  # database without validating it.
  # See https://github.com/postgres/postgres/blob/REL_17_2/src/backend/commands/copyfrom.c#L1531
  # and https://github.com/postgres/postgres/blob/REL_17_2/src/backend/commands/copyfromparse.c#L433
  if [[ $2 == *"'SQL_ASCII'"* ]]; then usual="TEMPLATE template0 ENCODING 'SQL_ASCII' LOCALE_PROVIDER libc LOCALE 'C'"; fi
  if [[ $2 == WITH* ]]; then
    as_administrator template1 --command="CREATE DATABASE $1 $2" && return
    echo "The database $1 gets the default locale of this server, for the reason above. Text may sort differently."
  fi
  as_administrator template1 --command="CREATE DATABASE $1 ${usual:-$(locale_clause "${APP_OPTIONS:-}")}"
}

# recreate_postgres CLAUSES: drops and creates the database postgres, because the encoding and locale of a database cannot be altered. The
# database is still empty at this point.
# See https://www.postgresql.org/docs/17/sql-alterdatabase.html
recreate_postgres() {
  local current
  current=$(pg_dump --dbname=postgres --create --schema-only | sed -n 's/^CREATE DATABASE postgres //p')
  [ "${1%;};" != "$current" ] || return 0
  # A background worker, such as that of pg_cron, may be connected.
  # See https://www.postgresql.org/docs/17/sql-dropdatabase.html
  as_administrator template1 --command='DROP DATABASE postgres WITH (FORCE)'
  APP_OPTIONS='' create_database postgres "$1"
}

# prepare_for_archive NAME CLAUSES: creates the database for an archive, and sets $PGDATABASE. The statements in $PROPERTIES use the
# database's old name, so the database is renamed only after they have run.
prepare_for_archive() {
  local name=$1 clauses=$2 declared
  declared=$(locale_clause "${APP_OPTIONS:-}")
  if [ -n "$declared" ] && [[ $clauses != *"'SQL_ASCII'"* ]]; then
    echo "The database gets the locale that the program declares, instead of that of the dump."
    clauses="WITH $declared"
  fi
  if [[ $name =~ ^\"?postgres\"?$ ]]; then recreate_postgres "$clauses"; else create_database "$name" "$clauses"; fi
  PGDATABASE=template1 private_sql --file="$PROPERTIES" > /dev/null
  PGDATABASE=$(as_administrator template1 --set name="$name" --file=- <<< "SELECT (parse_ident(:'name'))[1]")
  [ "${POSTGRES_DB:-$PGDATABASE}" != "$PGDATABASE" ] || return 0
  as_administrator template1 --set old="$PGDATABASE" --set new="$POSTGRES_DB" --file=- <<'END'
ALTER DATABASE :"old" RENAME TO :"new";
SELECT 'CREATE DATABASE postgres' WHERE :'old' = 'postgres' \gexec
END
  PGDATABASE=$POSTGRES_DB
}

# Succeeds if the dump omits privileges that the application had. A plain SQL dump does not name the owner of its database. An archive from
# before Postgres 15 does not record that every role could create tables in the schema public.
# See https://www.postgresql.org/docs/17/ddl-schemas.html
lacks_rights_on_database() {
  [ -s "$PROPERTIES" ] || return 0
  grep -qaE '^-- Dumped by pg_dump version (9|1[0-4])\.' "$PROPERTIES" && has " OWNER TO \"?$APP_USER\"?;\$"
}

# A dump of one database is loaded into the application's database. If none is declared, an archive keeps its database name, and plain SQL
# is loaded into the database postgres.
prepare_database() {
  local encoding creation
  export PGDATABASE=${POSTGRES_DB:-postgres}
  encoding=$(grep -am 1 '^SET client_encoding ' "$OUTLINE") || true
  if creation=$(grep -aEm 1 "$CREATION" "$PROPERTIES") && [[ $creation =~ $CREATION(.*)\;$ ]]; then
    prepare_for_archive "${BASH_REMATCH[2]}" "WITH ${BASH_REMATCH[4]}"
  else
    echo "This dump does not have the owner, the locale or the settings of its database. A dump made with pg_dump --format=custom has them."
    if [ -n "${POSTGRES_DB:-}" ]; then
      create_database "\"$POSTGRES_DB\"" "$encoding"
    elif [[ $encoding == *"'SQL_ASCII'"* ]]; then
      recreate_postgres "$encoding"
    fi
  fi
  # If the dump does not mention the application's user, fit_roles gives that user the database and its objects later.
  if [ -n "${POSTGRES_DB:-}" ] && lacks_rights_on_database; then
    as_administrator postgres --set name="$POSTGRES_DB" --set owner="$APP_USER" --file=- <<'END'
SELECT format('ALTER DATABASE %I OWNER TO %I; SELECT %L', datname, rolname, format('In %s, the database %I moves from postgres to %s.', datname, datname, rolname))
FROM pg_database, pg_roles WHERE datname = :'name' AND datdba = 'postgres'::regrole AND rolname = :'owner' \gexec
END
  fi
  if has '^CREATE SCHEMA "?public"?;$'; then private_sql --command='DROP SCHEMA public'; fi
}

# A dump of several databases creates them itself, except for postgres.
prepare_server() {
  local creation
  creation=$(grep -aEm 1 '^(-- )?CREATE DATABASE postgres WITH ' "$OUTLINE") || return 0
  recreate_postgres "WITH ${creation#* WITH }"
}

# adapt STATEMENT: prints a statement from the beginning of a dump, but omits or wraps a statement that would fail on a new server:
# - A new server has nothing to drop.
# - The database postgres and the role postgres already exist, and the role must stay a superuser.
# - The directory of a tablespace may be missing.
# - transaction_timeout does not exist before Postgres 17.
# - GRANTED BY is kept where possible, because since Postgres 16 each grantor's grant has its own options. The clause is dropped if Postgres
#   refuses the grantor, which happens if that role could grant only as the bootstrap superuser of the source.
# See https://www.postgresql.org/docs/17/sql-grant.html
adapt() {
  case $1 in
    'CREATE ROLE postgres;' | 'CREATE ROLE "postgres";' | 'ALTER ROLE postgres WITH '* | 'ALTER ROLE "postgres" WITH '*) ;;
    'CREATE DATABASE postgres '*) ;;
    'CREATE TABLESPACE '* | 'ALTER TABLESPACE '* | 'COMMENT ON TABLESPACE '* | 'GRANT ALL ON TABLESPACE '* | 'REVOKE ALL ON TABLESPACE '*)
      if $keeps_tablespaces; then printf '%s\n' "$1"; fi
      ;;
    'ALTER ROLE '*) printf '%s\n' "$1" ;;
    'DROP '* | 'ALTER '*' DROP '* | 'CREATE OR REPLACE VIEW '* | 'SELECT pg_catalog.lo_unlink('* | 'SET transaction_timeout = 0;') ;;
    'GRANT '*' GRANTED BY '*) printf '%s\n' "$TRY $1 EXCEPTION WHEN insufficient_privilege OR undefined_object THEN ${1% GRANTED BY *}; $END_TRY" ;;
    'SECURITY LABEL FOR '*' ON ROLE '*)
      printf '%s\n' "$TRY $1 EXCEPTION WHEN invalid_parameter_value THEN RAISE WARNING 'A label of a role is left out: %', SQLERRM; $END_TRY"
      ;;
    *) printf '%s\n' "$1" ;;
  esac
}

# Copies a dump from standard input to standard output, and applies adapt() to the statements before the first object or database.
adapt_beginning() {
  local line statement
  local of_beginning='^(SET|SELECT pg_catalog\.[a-z_]+\(.*|DROP|ALTER|GRANT|REVOKE|CREATE ROLE|CREATE TABLESPACE|CREATE DATABASE postgres|COMMENT ON|SECURITY LABEL|CREATE OR REPLACE VIEW) '
  while IFS= read -r line; do
    if [[ "$line " =~ $of_beginning ]]; then
      statement=$line
      # A statement can span several lines, so lines are added until it ends with a semicolon outside of quotes.
      while ! [[ $statement =~ ^$UP_TO_SEMICOLON ]] && IFS= read -r line; do statement+=$'\n'$line; done
      adapt "$statement"
    else
      printf '%s\n' "$line"
      [[ $line != '-- Name: postgres; Type: DATABASE; '* ]] || continue
      # Comments, blank lines and the psql commands \restrict and \unrestrict belong to the beginning. Any other line ends it, as does the
      # heading of an object other than the database postgres. cat then copies the rest unchanged.
      [[ $line =~ ^(--|\\(un)?restrict |$) && ! $line =~ ^--\ (Data\ for\ )?Name:\  ]] || exec cat
    fi
  done
  printf %s "$line"
}

# Succeeds if each tablespace of the dump has a directory that no other data uses, as on a further volume that the user has mounted.
# See https://www.postgresql.org/docs/17/manage-ag-tablespaces.html
can_create_tablespaces() {
  local directory
  while IFS= read -r directory; do
    [[ -d $directory && -O $directory ]] && ! compgen -G "$directory/PG_${PG_MAJOR:-*}_*" > /dev/null || return
  done < <(sed -nE "s/^CREATE TABLESPACE $NAME OWNER $NAME LOCATION E?'(.*)';\$/\5/p" "$OUTLINE")
}

name_lost_tablespaces() {
  sed -nE "s/^CREATE TABLESPACE $NAME .*/The tablespace \1 is not created, because its directory or that of another one is missing or in use. \
Its tables are loaded into the data folder./p" "$OUTLINE"
}

# Copies a dump from standard input to standard output, without the details of the source's storage that this server would refuse. Besides
# tablespaces, that is the option pg_attver, which Postgres 17.12 adds to each column. Its own pg_dump omits the option, but an older one,
# such as that of 18.6, takes it for an option of the user.
# e2e/servers/round-trips/postgres-loads.ts tests this.
fit_storage() {
  local commands=()
  if has '^column version$'; then
    # The commands remove the option, then a comma that it leaves behind, and then the statement if it has no other option.
    commands+=(-e "/^ALTER .*$COLUMN_VERSION/{s/$COLUMN_VERSION(, )?/\1/; s/, \);\$/);/; / SET \(\);\$/d;}")
  fi
  if ! $keeps_tablespaces; then
    commands+=(-e "/^SET default_tablespace = $NAME;\$/d" -e "/$CREATION/s/ TABLESPACE = $NAME;\$/;/")
  fi
  ((${#commands[@]} > 0)) || exec cat
  # The loop passes the rows of a table on. They begin only after a heading, because a comment or a function can also contain a COPY.
  sed -E -e '/^-- Data for Name: /,/^-- Name: /{/ FROM stdin;$/{' -e :rows -e n -e '/^\\\.$/!b rows' -e '}}' "${commands[@]}"
}

# quoted TEXT: prints the text as an SQL string literal, for use between $TRY and $END_TRY.
quoted() {
  printf '%s' "\$n${quotes#?}$1\$n${quotes#?}"
}

# CREATE OR REPLACE VIEW can make a view select from itself. Every query on that view fails, and so does the statement that pg_dump writes.
# See https://github.com/postgres/postgres/blob/REL_17_2/src/backend/rewrite/rewriteHandler.c#L2144
# e2e/servers/postgres-copies/loads.ts tests this.
has_recursive_view() {
  awk '/^view CREATE VIEW / { name = $4; next }
    /^view / { gsub(/[(),;]/, " "); for (i = 2; i <= NF; i++) if ($i == name) found = 1 }
    END { exit !found }' "$OUTLINE"
}

# The next four functions print the replacement of a sed command in tolerate(), where & is the statement.

# An object that only a superuser can own stays with postgres if its owner is no longer a superuser. \1 is the kind of the object, \2 is its
# name, and \4 is the owner.
# See https://github.com/postgres/postgres/blob/REL_17_2/src/backend/commands/event_trigger.c#L548
# and https://github.com/postgres/postgres/blob/REL_17_2/src/backend/commands/foreigncmds.c#L231
owner_or_postgres() {
  printf '%s ' "$TRY & EXCEPTION WHEN insufficient_privilege THEN" \
    "RAISE WARNING 'In %, the % % moves from % to postgres, because its owner must be a superuser.'," \
    "current_database(), lower('\1'), $(quoted '\2'), $(quoted '\4'); $END_TRY"
}

# A dump has only the query of a materialized view \1, which may fail on today's rows, lack a privilege, or need another server. The
# conditions query_canceled and assert_failure are named, because OTHERS does not match them.
# See https://www.postgresql.org/docs/17/plpgsql-control-structures.html#PLPGSQL-ERROR-TRAPPING
refreshed_or_empty() {
  echo "$TRY SET LOCAL row_security = on; & EXCEPTION WHEN OTHERS OR query_canceled OR assert_failure THEN" \
    "RAISE WARNING 'In %, the materialized view % is empty until you refresh it: %', current_database(), $(quoted '\1'), SQLERRM; $END_TRY"
}

# A view without columns takes the place of the view \1, so that the statements for its owner and its privileges work.
created_or_blank() {
  printf '%s ' "$TRY & EXCEPTION WHEN undefined_table OR undefined_column THEN CREATE VIEW \\1 AS SELECT WHERE false;" \
    "RAISE WARNING 'In %, the view % is empty and has no columns, because it selects from itself or from such a view: %'," \
    "current_database(), $(quoted '\1'), SQLERRM; $END_TRY"
}

# pgvector refuses to build the ivfflat index \1 with too little maintenance_work_mem. The source may have built it with a higher value in one
# session, or when the table was smaller. The value rises in small steps, because the build then uses all of it for sorting.
# See https://github.com/pgvector/pgvector/blob/v0.8.0/src/ivfkmeans.c#L298
built_with_enough_memory() {
  local kilobytes="(SELECT setting::int FROM pg_settings WHERE name = 'maintenance_work_mem')" terabyte=$((1024 ** 3))
  echo "$TRY LOOP BEGIN & EXIT; EXCEPTION WHEN program_limit_exceeded THEN" \
    "IF $kilobytes > $terabyte THEN RAISE; END IF;" \
    "RAISE WARNING 'In %, the index % needs more memory (%), so the load tries again with more. If the container runs out of memory, raise its limit.'," \
    "current_database(), $(quoted '\1'), SQLERRM;" \
    "PERFORM set_config('maintenance_work_mem', ($kilobytes * 1.25)::int::text, true); END; END LOOP; $END_TRY"
}

# Copies a dump from standard input to standard output, and handles the errors of statements that can fail for a healthy source and that
# contain no data. sed wraps each such statement in a PL/pgSQL block of the form "DO BEGIN statement EXCEPTION WHEN ... END", which one of
# the four functions above prints. A statement is recognized only below the heading that pg_dump writes for it, and never among the rows of
# COPY. If the outline shows no such statement, sed is skipped.
tolerate() {
  local for_superusers='(EVENT TRIGGER|FOREIGN DATA WRAPPER|SUBSCRIPTION)' heading='^-- Name: .*; Type:'
  local for_views=()
  if has_recursive_view; then
    # The loop next_line collects the lines of CREATE VIEW up to its semicolon, so that the whole statement can be wrapped.
    for_views=(-e "/$heading VIEW; /,/^CREATE /{/^CREATE VIEW /{" -e :next_line -e "/^$UP_TO_SEMICOLON/!{N;b next_line" -e '}'
      -e "s/^CREATE VIEW ($NAME\.$NAME) .*/$(created_or_blank)/" -e '}}')
  elif ! has "^(ALTER $for_superusers |REFRESH |CREATE INDEX )"; then
    exec cat
  fi
  sed -E -e '/^COPY .* FROM stdin;$/,/^\\\.$/b' "${for_views[@]}" \
    -e "/$heading $for_superusers; /,/ OWNER TO /s/^ALTER $for_superusers $NAME OWNER TO $NAME;\$/$(owner_or_postgres)/" \
    -e "/$heading MATERIALIZED VIEW DATA; /,/^REFRESH /s/^REFRESH MATERIALIZED VIEW ($NAME\.$NAME);\$/$(refreshed_or_empty)/" \
    -e "/$heading INDEX; /,/^CREATE /s/^CREATE INDEX $NAME ON $NAME\.$NAME USING ivfflat $UP_TO_SEMICOLON/$(built_with_enough_memory)/"
}

# is_true QUERY: the query may use :'user'.
is_true() {
  [ "$(as_administrator postgres --set user="${APP_USER:-}" --file=- <<< "$1")" = t ]
}

# The role postgres must own the databases postgres and template1. The scripts work in the former as a superuser, and new databases are
# copies of the latter.
take_system_databases() {
  as_administrator postgres --file=- <<'END'
SELECT format('ALTER DATABASE %1$I OWNER TO postgres; GRANT ALL ON DATABASE %1$I TO %2$s; SELECT %3$L', datname, datdba::regrole,
    format('In %1$s, the database %1$s moves from %2$s to postgres, and the former owner keeps its privileges.', datname, datdba::regrole)),
  (SELECT format('GRANT ALL ON SCHEMA %I TO %s', nspname, datdba::regrole) FROM pg_namespace
    WHERE datname = 'postgres' AND nspname = 'public' AND nspowner = 'pg_database_owner'::regrole)
FROM pg_database WHERE datname IN ('postgres', 'template1') AND datdba <> 'postgres'::regrole \gexec
END
}

# A backup made by the Postgres class is recognized by two roles that accounts.sql creates on every server.
is_own_backup() {
  is_true "SELECT count(DISTINCT member) = 2 FROM pg_auth_members
    WHERE roleid = 'pg_monitor'::regrole AND member IN (to_regrole('replication'), to_regrole('postgres_exporter'))"
}

# Demotes the superusers in a dump from another server, where applications often log in as a superuser, and sets up the application's user.
# A backup made by the Postgres class needs no change if it already contains that user.
fit_roles() {
  local options=${APP_OPTIONS:-} declared_superuser='' reason=''
  if ! is_own_backup; then
    [[ " $options " != *' superuser=true '* ]] || declared_superuser=$APP_USER
    demote_all_but "$declared_superuser"
    take_system_databases
    reason=new
  fi
  [ -n "${APP_USER:-}" ] || return 0
  is_true "SELECT EXISTS (SELECT FROM pg_roles WHERE rolname = :'user')" || reason=new
  has '^(ALTER .* OWNER TO |SET SESSION AUTH)' || reason=unowned
  declare_user "$APP_USER" "$options"
  [ -z "$reason" ] || note_new_user "$POSTGRES_DB" "$APP_USER" "$options" "$reason"
  hand_over "$POSTGRES_DB" "$APP_USER" "$options"
}

# While pg_repack works on a table, a trigger copies each write to a log table. A dump has the trigger but not that table, so every write
# would fail. session_replication_role keeps the user's event triggers from firing.
# e2e/servers/round-trips/postgres-loads.ts tests this.
drop_repack_triggers() {
  local databases database
  databases=$(as_administrator postgres --command='SELECT datname FROM pg_database WHERE datallowconn')
  while IFS= read -r database; do
    as_administrator "$database" --file=- <<'END'
SET session_replication_role = replica;
SELECT format('DROP TRIGGER %I ON %s; SELECT %L', tgname, tgrelid::regclass,
  format('In %s, the trigger %s on %s is dropped, because it belongs to an unfinished run of pg_repack.', current_database(), tgname, tgrelid::regclass))
FROM pg_trigger JOIN pg_depend ON classid = 'pg_proc'::regclass AND objid = tgfoid AND deptype = 'e'
  JOIN pg_extension ON pg_extension.oid = refobjid WHERE extname = 'pg_repack' \gexec
END
  done <<< "$databases"
}

name_what_the_dump_lacks() {
  sed -nE -e "/^-- $LEFT_OUT/s/^-- //p" -e "s/^-- $INCOMPLETE//p" "$OUTLINE"
  if [ -n "${IS_TRIAL:-}" ] && has "^-- $INCOMPLETE"; then sed -n "s/^-- $INCOMPLETE//p" "$OUTLINE" > /notes/incomplete; fi
}

write_outline
check_ending
keeps_tablespaces=true
can_create_tablespaces || keeps_tablespaces=false
# Roles are created only if the dump creates none itself. ([^M]|M[^A]) matches a next word that does not begin with MA. That excludes CREATE
# USER MAPPING, which creates no role and can be part of the dump of a single database.
has '^CREATE (ROLE|USER) ([^M]|M[^A])' || create_named_roles
if has '^\\connect '; then prepare_server; else prepare_database; fi
# Only the output of pg_dump and pg_dumpall is adapted. Hand-written SQL runs unchanged.
if has '^(-- PostgreSQL database |CREATE ROLE "?postgres"?;$)'; then
  $keeps_tablespaces || name_lost_tablespaces
  statements | adapt_beginning | fit_storage | tolerate | private_sql > /dev/null
else
  statements | private_sql > /dev/null
fi
if has "$REPACK_TRIGGER"; then drop_repack_triggers; fi
name_what_the_dump_lacks
# fill.sh begins the next epoch, which it can do only while the server is stopped.
sed -nE "s/^-- $EPOCH([0-9]{1,9})\$/\1/p" "$OUTLINE" | sort -n | tail -n 1 > "$PGHOST/epoch"
fit_roles
as_administrator postgres --set app_user="${APP_USER:-}" --set app_database="${POSTGRES_DB:-}" --file=/scripts/loaded.sql
rm "$OUTLINE" "$PROPERTIES"
