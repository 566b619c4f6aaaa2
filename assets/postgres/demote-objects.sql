-- Runs in each database before the :roles lose their superuser status. See rights.sh.
-- Event triggers and foreign data wrappers move to postgres. Only a superuser can be made their owner, so a later backup that names another
-- owner could not be loaded unchanged.
SET session_replication_role = replica;
SELECT format('ALTER %s %I OWNER TO postgres; SELECT %L', kind, name,
  format('In %s, the %s %I moves from %s to postgres, because its owner must be a superuser.', current_database(), kind, name, owner::regrole))
FROM (
  SELECT 'event trigger', evtname, evtowner FROM pg_event_trigger
  UNION ALL SELECT 'foreign data wrapper', fdwname, fdwowner FROM pg_foreign_data_wrapper) objects (kind, name, owner)
WHERE owner = ANY (:'roles'::oid[]) \gexec

-- A view reads and writes its tables with the rights of its owner. Without these grants, it would stop working for all its users.
SELECT DISTINCT format('GRANT %s ON %s TO %s; SELECT %L', privileges, used.oid::regclass, views.relowner::regrole,
  format('In %s, %s gets %s on the table %s, which its view %s uses.', current_database(), views.relowner::regrole, privileges, used.oid::regclass, views.oid::regclass))
FROM pg_class views JOIN pg_rewrite rule ON ev_class = views.oid
  JOIN pg_depend ON classid = rule.tableoid AND objid = rule.oid AND refclassid = views.tableoid
  JOIN pg_class used ON used.oid = refobjid,
  LATERAL (SELECT CASE WHEN views.relkind = 'v' AND pg_relation_is_updatable(views.oid, false) > 0 THEN 'SELECT, INSERT, UPDATE, DELETE' ELSE 'SELECT' END) needed (privileges)
WHERE views.relowner = ANY (:'roles'::oid[]) AND views.relkind IN ('v', 'm') AND used.relowner <> views.relowner AND used.relkind IN ('r', 'p', 'v', 'm', 'f')
  -- OIDs below 16384 belong to system objects. Some of those, such as the table of passwords, are only for superusers.
  AND used.oid >= 16384 AND NOT EXISTS (SELECT FROM pg_depend part WHERE part.classid = used.tableoid AND part.objid = used.oid AND part.deptype = 'e') \gexec

-- Functions only get a warning, because the catalogs do not show which privileges the body of a function needs.
SELECT format('In %s, the SECURITY DEFINER function %s no longer runs as a superuser, but with the rights of %s.', current_database(), oid::regprocedure, proowner::regrole)
FROM pg_proc WHERE prosecdef AND proowner = ANY (:'roles'::oid[]) ORDER BY 1;

-- Marks the roles for handover.sql, because the cdk8s app may declare one of them as the user of this database, now or later.
SELECT format('ALTER ROLE %I IN DATABASE %I SET cdk8s.handover = former_superuser', rolname, datname) FROM pg_roles, pg_database
WHERE pg_roles.oid = ANY (:'roles'::oid[]) AND datname = current_database() AND datname NOT IN ('postgres', 'template1') \gexec
