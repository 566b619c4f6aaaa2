-- Runs in :database, and makes :user the owner of its objects. See rights.sh. The :reason decides which objects change owner:
--   asked             all objects, because takeOwnership is set
--   former_superuser  the objects of current and former superusers. The user gets all privileges on the objects of other roles
--   new               all objects except those of another application, which is a login role whose objects are all in separate schemas
--   unowned           as for new, plus SECURITY DEFINER functions, which must not run as the administrator who loaded them
-- Unless the reason is "asked", an object keeps its owner if the change would let the user bypass row-level security, or if the object
-- would stop working with the user's privileges.
-- A former owner keeps all privileges, so that its other views and functions go on working.

-- This turns the event triggers of the application off.
SET session_replication_role = replica;
SELECT oid AS heir FROM pg_roles WHERE rolname = :'user' \gset

-- REASSIGN OWNED is not used, because it refuses the objects of the role postgres, and also changes the owner of other databases. Each
-- object is changed in its own transaction, because a single transaction for all tables could run out of locks.
WITH RECURSIVE catalogued (catalog, id, owner, kind) AS (
  SELECT tableoid, oid, nspowner, 'SCHEMA' FROM pg_namespace WHERE nspname !~ '^(pg_|information_schema$)'
  UNION ALL SELECT tableoid, oid, relowner, 'TABLE' FROM pg_class
    WHERE relkind IN ('r', 'p', 'v', 'm', 'f', 'S') AND relpersistence <> 't'
      -- A sequence that belongs to a column changes owner together with its table.
      AND NOT (relkind = 'S' AND EXISTS (
        SELECT FROM pg_depend WHERE classid = pg_class.tableoid AND objid = pg_class.oid AND deptype = 'a' AND refobjsubid > 0))
  UNION ALL SELECT tableoid, oid, typowner, 'TYPE' FROM pg_type
  UNION ALL SELECT tableoid, oid, proowner, 'ROUTINE' FROM pg_proc
    WHERE prokind = 'a' OR prolang IN (SELECT oid FROM pg_language WHERE lanpltrusted)
  UNION ALL SELECT tableoid, oid, collowner, NULL FROM pg_collation
  UNION ALL SELECT tableoid, oid, conowner, NULL FROM pg_conversion
  UNION ALL SELECT tableoid, oid, oprowner, NULL FROM pg_operator
  UNION ALL SELECT tableoid, oid, opcowner, NULL FROM pg_opclass
  UNION ALL SELECT tableoid, oid, opfowner, NULL FROM pg_opfamily
  UNION ALL SELECT tableoid, oid, stxowner, 'STATISTICS' FROM pg_statistic_ext
  UNION ALL SELECT tableoid, oid, cfgowner, NULL FROM pg_ts_config
  UNION ALL SELECT tableoid, oid, dictowner, NULL FROM pg_ts_dict
  -- Only a superuser can own a publication FOR ALL TABLES or FOR TABLES IN SCHEMA.
  UNION ALL SELECT tableoid, oid, pubowner, NULL FROM pg_publication
    WHERE NOT puballtables AND oid NOT IN (SELECT pnpubid FROM pg_publication_namespace)
  UNION ALL SELECT 'pg_largeobject'::regclass::oid, oid, lomowner, 'LARGE OBJECT' FROM pg_largeobject_metadata
  UNION ALL SELECT tableoid, oid, datdba, 'DATABASE' FROM pg_database WHERE datname = :'database'
), objects AS (
  SELECT catalogued.*, type, schema, identity FROM catalogued, pg_identify_object(catalog, id, 0)
  WHERE owner NOT IN (:heir, 'pg_database_owner'::regrole)
    -- OIDs below 16384 belong to system objects.
    AND (id >= 16384 OR kind IN ('SCHEMA', 'LARGE OBJECT'))
    AND coalesce(schema, '') !~ '^pg_(temp|toast)'
    -- Skips the parts of an extension or of another object. objsubid = 0 is needed, because pg_depend lists the key columns of a
    -- partitioned table as parts of that table.
    AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = catalog AND objid = id AND objsubid = 0 AND deptype IN ('e', 'i'))
), keepers (owner) AS (
  SELECT oid FROM pg_roles WHERE NOT rolsuper AND :'reason' <> 'asked'
    AND NOT EXISTS (SELECT FROM pg_db_role_setting JOIN pg_database db ON db.oid = setdatabase
      WHERE setrole = pg_roles.oid AND datname = :'database' AND 'cdk8s.handover=former_superuser' = ANY (setconfig))
    AND (:'reason' = 'former_superuser' OR (rolcanlogin AND oid NOT IN (SELECT owner FROM objects WHERE schema = 'public' OR kind = 'DATABASE')))
), exposed_by (relation, other) AS (
  -- Owning a partition of a table, its parent, or a view on it is another way to reach the table's rows.
  SELECT inhparent, inhrelid FROM pg_inherits
  UNION ALL SELECT inhrelid, inhparent FROM pg_inherits
  UNION ALL SELECT refobjid, ev_class FROM pg_depend JOIN pg_rewrite ON classid = pg_rewrite.tableoid AND objid = pg_rewrite.oid
    WHERE refclassid = 'pg_class'::regclass
), guarded (id, why) AS (
  SELECT oid, 'of row-level security' FROM pg_class WHERE relrowsecurity AND (relowner <> :heir OR relforcerowsecurity)
  UNION SELECT id, 'it uses a table of another role' FROM objects JOIN keepers USING (owner) WHERE kind = 'TABLE' AND :'reason' <> 'former_superuser'
  UNION SELECT other, why FROM guarded JOIN exposed_by ON relation = id
), staying (kind, id, why) AS (
  SELECT 'TABLE', id, why FROM guarded
  -- A function that a policy calls keeps its owner, because a new owner could replace the function and so bypass the policy.
  UNION ALL SELECT 'ROUTINE', refobjid, 'of row-level security' FROM pg_depend WHERE classid = 'pg_policy'::regclass AND refclassid = 'pg_proc'::regclass
  UNION ALL SELECT 'ROUTINE', oid, 'it runs with the rights of its owner' FROM pg_proc WHERE prosecdef AND :'reason' <> 'unowned'
), verdicts AS (
  SELECT objects.*, why, owner IN (SELECT owner FROM keepers) AS is_kept,
    -- GRANT statements without their TO clause: grant_all covers the object, and grant_parts the sequences or schemas
    -- that change owner with it.
    CASE WHEN kind <> 'STATISTICS' THEN format('GRANT ALL ON %s %s', kind, identity) END AS grant_all,
    CASE kind
      WHEN 'TABLE' THEN (SELECT 'GRANT ALL ON SEQUENCE ' || string_agg(objid::regclass::text, ', ') FROM pg_depend JOIN pg_sequence ON seqrelid = objid
        WHERE classid = catalog AND refclassid = catalog AND refobjid = objects.id AND deptype IN ('a', 'i'))
      WHEN 'DATABASE' THEN (SELECT 'GRANT ALL ON SCHEMA ' || string_agg(quote_ident(nspname), ', ') FROM pg_namespace WHERE nspowner = 'pg_database_owner'::regrole)
    END AS grant_parts
  FROM objects LEFT JOIN (SELECT kind, id, max(why) AS why FROM staying WHERE :'reason' <> 'asked' GROUP BY kind, id) reasons USING (kind, id)
), steps AS (
  SELECT verdicts.*, why IS NULL AND NOT is_kept AS moves, CASE
      WHEN why IS NULL AND NOT is_kept AND NOT rolsuper THEN quote_ident(rolname)
      WHEN why IS NULL AND is_kept AND :'reason' = 'former_superuser' THEN quote_ident(:'user')
    END AS grantee
  FROM verdicts JOIN pg_roles ON pg_roles.oid = owner
), outcomes AS (
  SELECT steps.*, CASE
      WHEN moves THEN format('from %s to %s', owner::regrole, :'user') || CASE WHEN grantee IS NULL THEN '' ELSE ', and the former owner keeps its privileges' END
      WHEN grantee IS NOT NULL THEN format('with %s, and %s gets all privileges', owner::regrole, :'user')
      WHEN is_kept THEN format('with %s', owner::regrole)
      ELSE format('with %s, because %s', owner::regrole, why)
    END AS outcome
  FROM steps
)
SELECT statements FROM (
  SELECT CASE WHEN moves THEN 1 ELSE 2 END, identity, concat_ws('; ',
    CASE WHEN moves THEN format('ALTER %s %s OWNER TO %I', coalesce(nullif(kind, 'TABLE'), type), identity, :'user') END,
    grant_all || ' TO ' || grantee,
    grant_parts || ' TO ' || grantee,
    CASE WHEN kind IS DISTINCT FROM 'LARGE OBJECT' THEN
      format('SELECT %L', format('In %s, the %s %s %s %s.', :'database', type, identity, CASE WHEN moves THEN 'moves' ELSE 'stays' END, outcome)) END)
  FROM outcomes
  UNION ALL SELECT 3, '', format('SELECT %L', format('In %s, the large objects (%s) %s %s.', :'database', count(*), CASE WHEN moves THEN 'move' ELSE 'stay' END, outcome))
  FROM outcomes WHERE kind = 'LARGE OBJECT' GROUP BY moves, outcome
  UNION ALL SELECT 4, '', format('SELECT %L', format('To use the objects that keep their owner, %s needs a GRANT, memberOf or takeOwnership: true. See docs/guides/databases-and-users.md#owners-and-rights.', :'user'))
  WHERE EXISTS (SELECT FROM outcomes WHERE NOT moves AND grantee IS NULL)
) plan (part, identity, statements) WHERE statements <> '' ORDER BY part, identity \gexec

SELECT format('ALTER ROLE %I IN DATABASE %I RESET cdk8s.handover', :'user', :'database')
FROM pg_db_role_setting JOIN pg_database ON pg_database.oid = setdatabase, unnest(setconfig) setting
WHERE setrole = :heir AND datname = :'database' AND setting ~ '^cdk8s\.handover=' \gexec
