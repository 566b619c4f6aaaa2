-- Runs in a database of the source server. Prints a line for each other client of that database, unless the client's privileges
-- prove that it cannot write.
WITH clients AS (
  -- Without pg_read_all_stats, backend_type and client_addr are null for the sessions of other users.
  SELECT usesysid, usename, client_addr, application_name FROM pg_stat_activity
  WHERE datname = current_database() AND usename IS NOT NULL AND application_name <> current_setting('application_name') AND pid <> pg_backend_pid()
    AND coalesce(backend_type, 'client backend') = 'client backend'
), reached AS (
  -- Every role of which the user is a member counts, because SET ROLE works even without INHERIT.
  SELECT usesysid, pg_roles.oid AS id, rolname, rolsuper OR rolcreaterole OR rolcreatedb AS is_mighty
  FROM (SELECT DISTINCT usesysid FROM clients) users JOIN pg_roles ON pg_has_role(usesysid, pg_roles.oid, 'MEMBER')
), ways AS (
  SELECT usesysid,
    is_mighty OR rolname IN ('pg_execute_server_program', 'pg_write_server_files')
      OR EXISTS (SELECT FROM pg_shdepend JOIN pg_database ON pg_database.oid = dbid WHERE datname = current_database() AND refobjid = id AND deptype = 'o')
      -- OIDs below 16384 belong to system objects.
      OR EXISTS (SELECT FROM pg_class WHERE oid >= 16384 AND relpersistence <> 't' AND CASE
        WHEN relkind = 'S' THEN has_sequence_privilege(id, oid, 'USAGE, UPDATE')
        WHEN relkind IN ('r', 'p', 'v', 'f') THEN has_table_privilege(id, oid, 'DELETE, TRUNCATE') OR has_any_column_privilege(id, oid, 'INSERT, UPDATE') END)
      OR EXISTS (SELECT FROM pg_largeobject_metadata, aclexplode(lomacl) WHERE grantee IN (0, id) AND privilege_type = 'UPDATE') AS writes,
    has_database_privilege(id, current_database(), 'CREATE')
      OR EXISTS (SELECT FROM pg_namespace WHERE nspname !~ '^pg_' AND has_schema_privilege(id, oid, 'CREATE')) AS creates,
    -- Every SECURITY DEFINER function counts, because even a STABLE function can call a function that writes.
    (SELECT min(oid::regprocedure::text) FROM pg_proc
      WHERE oid >= 16384 AND prosecdef AND prorettype NOT IN ('trigger'::regtype, 'event_trigger'::regtype)
        AND has_function_privilege(id, oid, 'EXECUTE')) AS definer
  FROM reached
), writers AS (
  SELECT usesysid, CASE
      WHEN bool_or(writes) THEN ''
      WHEN bool_or(creates) THEN ', which can create tables'
      ELSE ', which can call the SECURITY DEFINER function ' || min(definer)
    END AS how
  FROM ways GROUP BY usesysid
)
SELECT DISTINCT format('user %s in the database %s', usename, current_database()) || coalesce(', from ' || host(client_addr), '')
  || coalesce(', application ' || nullif(application_name, ''), '') || how
FROM clients JOIN writers USING (usesysid) WHERE how IS NOT NULL ORDER BY 1
