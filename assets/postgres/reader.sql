-- Runs in :database. Lets :user read what :owner can read there, and what the owners of those tables create later.
-- The privileges on tables are granted only once for each :owner, so a privilege that is later revoked from :user stays revoked.
SELECT format('GRANT CONNECT ON DATABASE %I TO %I', :'database', :'user') WHERE NOT has_database_privilege(:'user', :'database', 'CONNECT') \gexec

SELECT NOT EXISTS (
  SELECT FROM pg_default_acl, aclexplode(defaclacl)
  WHERE pg_get_userbyid(defaclrole) = :'owner' AND defaclnamespace = 0 AND defaclobjtype = 'n' AND pg_get_userbyid(grantee) = :'user') AS is_new \gset

-- :tables selects the application's tables. After a copy, they may belong to a separate role that runs migrations. Tables of extensions are
-- left out, because extensions set their own privileges.
\set tables '(SELECT * FROM pg_class WHERE oid >= 16384 AND relkind IN (''r'', ''p'', ''v'', ''m'', ''f'', ''S'') AND relpersistence <> ''t'' AND (pg_get_userbyid(relowner) = ' :'owner' ' OR (has_table_privilege(' :'owner' ', oid, ''SELECT'') AND has_schema_privilege(' :'owner' ', relnamespace, ''USAGE'') AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = pg_class.tableoid AND objid = pg_class.oid AND deptype = ''e'')))) tables'

-- The user is declared as read-only, so it loses any write access that came with a restore or a copy. That includes CREATEROLE before
-- Postgres 16, where the attribute lets a role make itself a member of almost any other role.
SELECT format('ALTER ROLE %I NOCREATEROLE; SELECT %L', rolname, format('The read-only user %s can no longer create roles.', rolname)) FROM pg_roles
WHERE rolname = :'user' AND rolcreaterole AND current_setting('server_version_num')::int < 160000 \gexec

SELECT :revocation, format('SELECT %L', format('The read-only user %s is no longer a member of %s, which can write.', :'user', roleid::regrole))
FROM pg_auth_members
WHERE pg_get_userbyid(member) = :'user' AND 'role=' || pg_get_userbyid(roleid) <> ALL (string_to_array(:'options', ' ')) AND EXISTS (
  SELECT FROM pg_roles reached WHERE pg_has_role(roleid, reached.oid, 'MEMBER') AND (
    rolname IN (:'owner', 'pg_database_owner', 'pg_write_all_data', 'pg_write_server_files', 'pg_execute_server_program')
    OR (:'is_new' AND EXISTS (SELECT FROM :tables WHERE relkind <> 'S' AND has_table_privilege(reached.oid, tables.oid, 'INSERT, UPDATE, DELETE, TRUNCATE'))))) \gexec

\if :is_new
  -- Default privileges are set first, so that a table that is created meanwhile is not missed. They do not cover tables that the
  -- administrator creates later.
  SELECT format('ALTER DEFAULT PRIVILEGES FOR ROLE %I %s %I', rolname, change, :'user')
  FROM pg_roles, unnest(ARRAY['REVOKE ALL ON TABLES FROM', 'GRANT SELECT ON TABLES TO', 'GRANT SELECT ON SEQUENCES TO']) WITH ORDINALITY changes (change, step)
  WHERE rolname = :'owner' OR (NOT rolsuper AND rolname <> :'user' AND oid IN (SELECT relowner FROM :tables)) ORDER BY step \gexec

  SELECT format('The read-only user %s loses its privileges to change %s.', :'user', oid::regclass) FROM :tables
  WHERE pg_get_userbyid(relowner) <> :'user' AND has_table_privilege(:'user', oid, 'INSERT, UPDATE, DELETE, TRUNCATE');
  SELECT format('REVOKE ALL ON TABLE %s FROM %I CASCADE', oid::regclass, :'user'), format('GRANT SELECT ON TABLE %s TO %I', oid::regclass, :'user')
  FROM :tables WHERE pg_get_userbyid(relowner) <> :'user' \gexec

  BEGIN;
  SELECT format('GRANT USAGE ON SCHEMA %I TO %I', nspname, :'user') FROM pg_namespace
  WHERE pg_get_userbyid(nspowner) IN (:'owner', 'pg_database_owner') OR oid IN (SELECT relnamespace FROM :tables) \gexec
  ALTER DEFAULT PRIVILEGES FOR ROLE :"owner" GRANT USAGE ON SCHEMAS TO :"user";
  COMMIT;
  \echo :user can now read the tables that :owner can read in :database.
\endif
