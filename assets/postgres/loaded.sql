-- Runs after a dump is loaded, and logs what needs the user's attention. :app_user and :app_database are empty if the
-- `database` prop is not set.
SELECT format('The dump has no database %s, so the application gets an empty one. It has: %s.', :'app_database', string_agg(datname, ', '))
FROM pg_database WHERE NOT datistemplate HAVING :'app_database' <> '' AND NOT bool_or(datname = :'app_database');

-- The dump may contain these roles without LOGIN, and accounts.sql does not change the attributes of existing roles.
SELECT format('ALTER ROLE %I LOGIN; SELECT %L', rolname, format('The role %s can now log in.', rolname))
FROM pg_roles WHERE rolname IN (:'app_user', 'replication', 'postgres_exporter') AND NOT rolcanlogin \gexec
SELECT format('GRANT CONNECT ON DATABASE %I TO %I; SELECT %L', datname, rolname, format('The role %s can now connect to %s.', rolname, datname))
FROM pg_database db, pg_roles own WHERE datname = :'app_database' AND rolname = :'app_user' AND NOT has_database_privilege(own.oid, db.oid, 'CONNECT') \gexec
SELECT 'ALTER ROLE replication REPLICATION; SELECT ''The role replication now belongs to the standbys of this server.'''
FROM pg_roles WHERE rolname = 'replication' AND NOT rolreplication \gexec

SELECT format('These roles have no password that this server accepts, until you declare or set one: %s.', string_agg(rolname, ', ' ORDER BY rolname))
FROM pg_authid WHERE rolcanlogin AND rolname NOT IN (:'app_user', 'postgres', 'replication', 'postgres_exporter')
  AND coalesce(rolpassword, '') NOT LIKE 'SCRAM-%' HAVING count(*) > 0;

-- Users often make the old database read-only before a migration, and the dump carries that setting over.
SELECT format('The database %s is read-only, as its source was. To allow writes, run this in the database postgres: ALTER DATABASE %I RESET default_transaction_read_only', datname, datname)
FROM pg_db_role_setting JOIN pg_database ON oid = setdatabase, unnest(setconfig) setting
WHERE setrole = 0 AND setting ~* '^default_transaction_read_only=(on|t|y|1)';
