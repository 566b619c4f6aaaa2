-- Runs in :database. Gives it to :user with its contents, and creates :extensions.
-- The contents change hands only once, which a comment on the database records: what the administrator creates there later stays the administrator's.
\set mark 'Set up by addDatabase() of cdk8s-stateful.'
SELECT datdba AS former_owner, coalesce(shobj_description(oid, 'pg_database'), '') AS comment,
  pg_get_userbyid(datdba) <> :'user' OR strpos(coalesce(shobj_description(oid, 'pg_database'), ''), :'mark') = 0 AS needs_handover
FROM pg_database WHERE datname = :'database' \gset

\if :needs_handover
  -- REASSIGN OWNED would refuse the administrator, and would also give away other databases. Ordinary roles keep their own schemas.
  -- After a restore, the administrator of the old server may look like an ordinary role, so the schema public is taken from everybody.
  -- Each statement is its own transaction, since one for all tables could run out of locks.
  WITH objects (catalog, id, owner, kind) AS (
    SELECT tableoid, oid, nspowner, 'SCHEMA' FROM pg_namespace WHERE nspname !~ '^(pg_|information_schema$)'
    UNION ALL SELECT tableoid, oid, relowner, NULL FROM pg_class
      WHERE relkind IN ('r', 'p', 'v', 'm', 'f', 'S') AND relpersistence <> 't'
        -- The sequence of a column follows its table.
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
    -- Only a superuser can own a publication of all tables, or of all in a schema.
    UNION ALL SELECT tableoid, oid, pubowner, NULL FROM pg_publication
      WHERE NOT puballtables AND oid NOT IN (SELECT pnpubid FROM pg_publication_namespace)
    UNION ALL SELECT 'pg_largeobject'::regclass::oid, oid, lomowner, NULL FROM pg_largeobject_metadata
  )
  SELECT format('ALTER %s %s OWNER TO %I', coalesce(kind, named.type), named.identity, :'user')
  FROM objects JOIN pg_roles ON pg_roles.oid = owner, pg_identify_object(catalog, id, 0) named
  WHERE rolname <> :'user' AND (rolsuper OR rolcreaterole OR rolcreatedb OR owner = :former_owner OR named.schema = 'public')
    -- initdb makes the objects with lower numbers.
    AND (id >= 16384 OR kind = 'SCHEMA' OR catalog = 'pg_largeobject'::regclass)
    AND coalesce(named.schema, '') !~ '^pg_(temp|toast)'
    -- Parts of an extension or of another object. A partitioned table is listed as a part of itself.
    AND NOT EXISTS (
      SELECT FROM pg_depend WHERE classid = catalog AND objid = id AND objsubid = 0 AND deptype IN ('e', 'i')) \gexec

  SELECT format('The role %s keeps %s of the tables, in schemas other than public.', relowner::regrole, count(*)) FROM pg_class
  WHERE relkind IN ('r', 'p') AND relowner IN (SELECT oid FROM pg_roles WHERE rolname <> :'user' AND NOT rolsuper) GROUP BY relowner;

  BEGIN;
  ALTER DATABASE :"database" OWNER TO :"user";
  SELECT format('COMMENT ON DATABASE %I IS %L', :'database', ltrim(:'comment' || ' ' || :'mark')) WHERE strpos(:'comment', :'mark') = 0 \gexec
  COMMIT;
\endif

SELECT 'SET search_path = public', format('CREATE EXTENSION IF NOT EXISTS %I CASCADE', name), 'SET search_path = pg_catalog, pg_temp'
FROM string_to_table(:'extensions', ' ') name WHERE name NOT IN (SELECT extname FROM pg_extension) \gexec
