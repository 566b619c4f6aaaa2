-- Runs after a dump is loaded, and fits its roles to this server. app_user and app_database are empty without the prop database.
SET search_path = pg_catalog;
SET client_min_messages = warning;

-- Every server of the class has these two roles. On other servers, the application often logs in as a superuser.
SELECT to_regrole('replication') IS NULL OR to_regrole('postgres_exporter') IS NULL AS is_foreign \gset
SELECT EXISTS (SELECT FROM pg_roles WHERE rolname = :'app_user' AND rolsuper) AS was_superuser \gset
-- A user that was a superuser, or did not exist, has no rights of its own to its tables. Nor has one whose dump names no owners.
SELECT EXISTS (SELECT FROM pg_database WHERE datname = :'app_database')
  AND NOT (:'names_owners'::boolean AND EXISTS (SELECT FROM pg_roles WHERE rolname = :'app_user' AND NOT rolsuper)) AS takes_over \gset

SELECT format('The dump has no database %s, so the application gets an empty one. It has: %s.', :'app_database', string_agg(datname, ', '))
FROM pg_database WHERE NOT datistemplate HAVING :'app_database' <> '' AND NOT bool_or(datname = :'app_database');

\if :takes_over
  SELECT format('CREATE ROLE %I', :'app_user') WHERE NOT EXISTS (SELECT FROM pg_roles WHERE rolname = :'app_user') \gexec
  ALTER DATABASE :"app_database" OWNER TO :"app_user";
  \connect :app_database
  SET search_path = pg_catalog;
  -- REASSIGN OWNED refuses the objects of postgres, and would also move other databases. Numbers below 16384 are the system's.
  WITH owned (class, id, owner) AS (
    SELECT tableoid, oid, nspowner FROM pg_namespace WHERE nspname !~ '^pg_' AND nspowner <> 'pg_database_owner'::regrole
    UNION ALL SELECT tableoid, oid, relowner FROM pg_class WHERE relkind IN ('r', 'p', 'v', 'm', 'S', 'f')
    UNION ALL SELECT tableoid, oid, typowner FROM pg_type
    UNION ALL SELECT tableoid, oid, proowner FROM pg_proc
    UNION ALL SELECT tableoid, oid, oprowner FROM pg_operator
    UNION ALL SELECT tableoid, oid, collowner FROM pg_collation
    UNION ALL SELECT tableoid, oid, stxowner FROM pg_statistic_ext
    UNION ALL SELECT tableoid, oid, cfgowner FROM pg_ts_config
    UNION ALL SELECT tableoid, oid, dictowner FROM pg_ts_dict
  ), chosen AS (
    SELECT * FROM owned WHERE id >= 16384
    UNION ALL SELECT 'pg_largeobject'::regclass, oid, lomowner FROM pg_largeobject_metadata
  )
  SELECT format('ALTER %s %s OWNER TO %I', replace(type, 'statistics object', 'statistics'), identity, :'app_user')
  FROM chosen JOIN pg_roles ON pg_roles.oid = owner, pg_identify_object(class, id, 0)
  WHERE rolname <> :'app_user' AND (rolsuper OR NOT :'was_superuser'::boolean)
    -- Parts of an extension stay. Parts of another object, such as the sequence of a column, follow that.
    AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = class AND objid = id AND objsubid = 0
      AND (deptype IN ('e', 'i') OR (deptype = 'a' AND type = 'sequence'))) \gexec
  SELECT format('%s now owns the database %s.', :'app_user', :'app_database');
  \connect postgres
  SET search_path = pg_catalog;
\endif

CREATE TEMPORARY TABLE limited AS
SELECT oid, rolname, rolsuper FROM pg_roles
WHERE rolname <> 'postgres' AND rolname !~ '^pg_' AND (rolname = :'app_user' OR :'is_foreign'::boolean);

SELECT format('The role %s is no longer a superuser.', rolname) FROM limited WHERE rolsuper;
SELECT format('ALTER ROLE %I NOSUPERUSER NOCREATEROLE NOREPLICATION NOBYPASSRLS', rolname) FROM limited WHERE rolsuper \gexec
-- The member of a superuser can become one, and so can a role that runs programs or reaches the files of the server.
SELECT format('REVOKE %s FROM %s CASCADE', roleid::regrole, member::regrole) FROM pg_auth_members
WHERE member IN (SELECT oid FROM limited) AND EXISTS (
  SELECT FROM pg_roles WHERE (rolsuper OR rolname IN ('pg_execute_server_program', 'pg_read_server_files', 'pg_write_server_files'))
    AND pg_has_role(roleid, oid, 'MEMBER')) \gexec
-- The scripts work in the first of these as postgres, and new databases are copies of the second.
SELECT format('ALTER DATABASE %I OWNER TO postgres', datname) FROM pg_database
WHERE datname IN ('postgres', 'template1') AND datdba IN (SELECT oid FROM limited) \gexec

-- accounts.sql leaves the attributes of existing roles alone.
SELECT format('ALTER ROLE %I LOGIN', rolname) FROM pg_roles WHERE rolname IN (:'app_user', 'replication', 'postgres_exporter') \gexec
SELECT 'ALTER ROLE replication REPLICATION' WHERE to_regrole('replication') IS NOT NULL \gexec

SELECT format('These roles have no password that this server accepts, until you declare or set one: %s.', string_agg(rolname, ', ' ORDER BY rolname))
FROM pg_authid WHERE rolcanlogin AND rolname NOT IN (:'app_user', 'postgres', 'replication', 'postgres_exporter')
  AND coalesce(rolpassword, '') NOT LIKE 'SCRAM-%' HAVING count(*) > 0;
