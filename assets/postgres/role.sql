-- Creates the role :user. One that a restore or a copy has brought loses what would let it into other databases.
SELECT format('CREATE ROLE %I', :'user') WHERE NOT EXISTS (SELECT FROM pg_roles WHERE rolname = :'user') \gexec

SELECT format('ALTER ROLE %I NOSUPERUSER NOCREATEROLE NOREPLICATION NOBYPASSRLS', rolname) FROM pg_roles WHERE rolname = :'user' AND rolsuper \gexec

-- A replication connection can copy the files of all databases.
SELECT format('ALTER ROLE %I NOREPLICATION', rolname) FROM pg_roles WHERE rolname = :'user' AND rolreplication \gexec

-- Before Postgres 16, a role with CREATEROLE can make itself a member of almost any other.
SELECT format('ALTER ROLE %I NOCREATEROLE', rolname) FROM pg_roles
WHERE rolname = :'user' AND rolcreaterole AND current_setting('server_version_num')::int < 160000 \gexec

SELECT format('REVOKE %s FROM %s%s CASCADE', roleid::regrole, member::regrole,
  CASE WHEN current_setting('server_version_num')::int >= 160000 THEN ' GRANTED BY ' || grantor::regrole END)
FROM pg_auth_members
WHERE member = (SELECT oid FROM pg_roles WHERE rolname = :'user') AND EXISTS (
  SELECT FROM pg_roles powerful
  WHERE pg_has_role(roleid, powerful.oid, 'MEMBER') AND (
    rolsuper
    OR rolname IN ('pg_read_all_data', 'pg_write_all_data', 'pg_read_server_files', 'pg_write_server_files', 'pg_execute_server_program')
    OR powerful.oid IN (SELECT datdba FROM pg_database))) \gexec
