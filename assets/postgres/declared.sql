-- Creates the role :user, and gives it the attributes and memberships in :options. An attribute or a membership is revoked only if an
-- earlier run declared it and this run does not.
SELECT format('CREATE ROLE %I', :'user') WHERE NOT EXISTS (SELECT FROM pg_roles WHERE rolname = :'user') \gexec

SELECT oid AS id, ARRAY(SELECT word FROM string_to_table(:'options', ' ') word WHERE word ~ '^(superuser|createdb|role)=') AS wanted,
  ARRAY(SELECT string_to_table(substring(setting FROM '^cdk8s\.declared=(.*)'), ' ') FROM unnest(rolconfig) setting) AS earlier
FROM pg_roles WHERE rolname = :'user' \gset

BEGIN;
SELECT format('ALTER ROLE %I %s; SELECT %L', rolname, change, format('The role %s now has the attribute %s, as the program declares.', rolname, change))
FROM pg_roles, LATERAL (VALUES
  ('SUPERUSER', NOT rolsuper AND 'superuser=true' = ANY (:'wanted')),
  ('CREATEDB', NOT rolcreatedb AND 'createdb=true' = ANY (:'wanted')),
  ('NOCREATEDB', rolcreatedb AND 'createdb=true' = ANY (:'earlier') AND 'createdb=true' <> ALL (:'wanted'))) changes (change, is_due)
WHERE oid = :id AND is_due \gexec

SELECT :revocation, format('SELECT %L', format('The role %s is no longer a member of %s, as the program declares.', :'user', roleid::regrole))
FROM pg_auth_members, concat('role=', pg_get_userbyid(roleid)) word WHERE member = :id AND word = ANY (:'earlier') AND word <> ALL (:'wanted') \gexec

-- A missing role of memberOf is not created here, because the application's migration that creates the role would then fail.
SELECT CASE WHEN granted.oid IS NULL THEN format('SELECT %L', format('The role %s of memberOf does not exist, so %s is not a member of it yet.', name, :'user'))
  ELSE format('GRANT %I TO %I; SELECT %L', name, :'user', format('The role %s is now a member of %s, as the program declares.', :'user', name)) END
FROM unnest(:'wanted'::text[]) word CROSS JOIN substring(word FROM '^role=(.*)') name LEFT JOIN pg_roles granted ON rolname = name
-- A user that creates a role gets a row in pg_auth_members that only allows administering the role. Such a row has set_option = false and
-- does not count. The column is read through JSON, because Postgres 15 lacks it.
WHERE name IS NOT NULL AND NOT EXISTS (
  SELECT FROM pg_auth_members known WHERE member = :id AND roleid = granted.oid AND coalesce((to_jsonb(known) -> 'set_option')::boolean, true)) \gexec

SELECT CASE WHEN :'wanted' = '{}' THEN format('ALTER ROLE %I RESET cdk8s.declared', :'user')
  ELSE format('ALTER ROLE %I SET cdk8s.declared = %L', :'user', array_to_string(:'wanted'::text[], ' ')) END
WHERE :'wanted' <> :'earlier' \gexec
COMMIT;
