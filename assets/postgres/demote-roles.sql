-- Removes the superuser status of the :roles. Also revokes the memberships through which they could regain that status, except for
-- memberships that :options declares.
BEGIN;
SELECT format('ALTER ROLE %I NOSUPERUSER NOCREATEROLE NOREPLICATION NOBYPASSRLS; SELECT %L', rolname,
  format('The role %s is no longer a superuser. To keep one, declare it with superuser: true.', rolname))
FROM pg_roles WHERE oid = ANY (:'roles'::oid[]) AND rolsuper \gexec

\set revocations 'SELECT ' :revocation ', format(''SELECT %L'', format(''The role %s is no longer a member of %s, which leads to a superuser or to the files and programs of the server.'', member::regrole, roleid::regrole))'
\set undeclared 'member = ANY (' :'roles' '::oid[]) AND ''role='' || pg_get_userbyid(roleid) <> ALL (string_to_array(' :'options' ', '' ''))'

-- Direct memberships in a superuser role are revoked first. A group that no longer leads to a superuser afterwards can keep its members.
:revocations FROM pg_auth_members WHERE :undeclared AND roleid IN (SELECT oid FROM pg_roles WHERE rolsuper) \gexec
:revocations FROM pg_auth_members WHERE :undeclared AND pg_get_userbyid(roleid) ~ '^pg_(execute_server_program|(read|write)_server_files)$' \gexec
:revocations FROM pg_auth_members WHERE :undeclared AND EXISTS (
  SELECT FROM pg_roles WHERE (rolsuper OR rolname ~ '^pg_(execute_server_program|(read|write)_server_files)$') AND pg_has_role(roleid, oid, 'MEMBER')) \gexec
COMMIT;
