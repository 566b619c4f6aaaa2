-- Prints what a database has, and what every role may do there: one JSON array of object, role, aspect and value on each line.
SET search_path = pg_catalog;
SET timezone = UTC;
SET datestyle = ISO;

-- Runs the query as the role, with the policies and the view owners that apply to it.
CREATE FUNCTION pg_temp.answer(who name, query text) RETURNS text LANGUAGE plpgsql AS $$
DECLARE result text;
BEGIN
  PERFORM set_config('role', who, true);
  EXECUTE query INTO result;
  RESET role;
  RETURN result;
EXCEPTION WHEN OTHERS THEN RETURN 'error ' || SQLSTATE;
END $$;

WITH roles AS (
  SELECT * FROM pg_roles WHERE rolname !~ '^(pg_|postgres$)'
), here AS (
  SELECT * FROM pg_database WHERE datname = current_database()
), catalogued (catalog, id, owner, checker, privileges) AS (
  SELECT tableoid, oid, datdba, 'database', 'CONNECT CREATE TEMPORARY' FROM pg_database WHERE datname = current_database()
  UNION ALL SELECT tableoid, oid, nspowner, 'schema', 'USAGE CREATE' FROM pg_namespace WHERE nspname !~ '^(pg_|information_schema$)'
  UNION ALL SELECT tableoid, oid, relowner, 'table', 'SELECT INSERT UPDATE DELETE TRUNCATE' FROM pg_class WHERE oid >= 16384 AND relkind IN ('r', 'p', 'v', 'm')
  UNION ALL SELECT tableoid, oid, relowner, 'sequence', 'USAGE UPDATE' FROM pg_class WHERE oid >= 16384 AND relkind = 'S'
  UNION ALL SELECT tableoid, oid, proowner, 'function', 'EXECUTE' FROM pg_proc WHERE oid >= 16384 AND pronamespace <> pg_my_temp_schema()
  UNION ALL SELECT tableoid, oid, typowner, NULL, NULL FROM pg_type WHERE oid >= 16384 AND typtype IN ('e', 'd')
  UNION ALL SELECT tableoid, oid, evtowner, NULL, NULL FROM pg_event_trigger
), objects AS (
  -- The sequence of a column is listed under its table, which it follows.
  SELECT catalogued.*, identity, coalesce((
    SELECT refobjid::regclass::text FROM pg_depend WHERE checker = 'sequence' AND classid = catalog AND objid = id AND refobjsubid > 0), identity) AS subject
  FROM catalogued, pg_identify_object(catalog, id, 0)
  WHERE NOT EXISTS (SELECT FROM pg_depend WHERE classid = catalog AND objid = id AND deptype = 'e')
), facts (object, role, aspect, value) AS (
  SELECT NULL::text, NULL::text, 'encoding and locale', concat_ws(' ', pg_encoding_to_char(encoding), datlocprovider, datcollate, datctype,
    to_jsonb(here) ->> 'datlocale', to_jsonb(here) ->> 'daticulocale', datistemplate, datconnlimit) FROM here
  UNION ALL SELECT NULL, NULL, 'settings', (
    SELECT string_agg(concat(setrole::regrole, ' ', setting), ', ' ORDER BY setrole::regrole::text, setting COLLATE "C")
    FROM pg_db_role_setting, here, unnest(setconfig) setting WHERE setdatabase = here.oid AND setting !~ '^cdk8s\.')
  UNION ALL SELECT NULL, NULL, 'the extension ' || extname, extnamespace::regnamespace::text FROM pg_extension
  UNION ALL SELECT subject, NULL, 'owner of ' || identity, owner::regrole::text FROM objects
  UNION ALL SELECT subject, rolname, privilege || ' on ' || identity,
    pg_temp.answer('none', format('SELECT has_%s_privilege(%L, %s::oid, %L)', checker, rolname, id, privilege))
    FROM objects, roles, string_to_table(privileges, ' ') privilege
  UNION ALL SELECT subject, rolname, 'visible rows of ' || identity, pg_temp.answer(rolname, 'SELECT count(*) FROM ' || identity)
    FROM objects, roles WHERE checker = 'table'
  UNION ALL SELECT NULL, NULL, 'data of ' || oid::regclass,
    pg_temp.answer('none', format('SELECT md5(string_agg(md5(whole::text), '''' ORDER BY md5(whole::text) COLLATE "C")) FROM %s whole', oid::regclass))
    FROM pg_class WHERE oid >= 16384 AND relkind IN ('r', 'm')
  UNION ALL SELECT NULL, NULL, 'value of ' || seqrelid::regclass, pg_sequence_last_value(seqrelid)::text FROM pg_sequence
  UNION ALL SELECT NULL, NULL, 'index ' || indexrelid::regclass, pg_get_indexdef(indexrelid) FROM pg_index WHERE indexrelid >= 16384 AND indisvalid
    AND indexrelid::regclass::text !~ '^pg_toast'
  UNION ALL SELECT NULL, NULL, 'large object ' || oid, md5(lo_get(oid)) FROM pg_largeobject_metadata
  UNION ALL SELECT NULL, rolname, 'attributes', concat_ws(' ', rolsuper, rolinherit, rolcreaterole, rolcreatedb, rolcanlogin, rolreplication, rolbypassrls,
    (SELECT string_agg(setting, ', ') FROM unnest(rolconfig) setting WHERE setting !~ '^cdk8s\.')) FROM roles
  UNION ALL SELECT NULL, roles.rolname, way || ' of the role ' || other.rolname, pg_has_role(roles.oid, other.oid, way)::text
    FROM roles, pg_roles other, unnest(ARRAY['USAGE', CASE WHEN :SERVER_VERSION_NUM >= 160000 THEN 'SET' ELSE 'MEMBER' END]) way
    WHERE other.rolname <> 'pg_database_owner'
)
SELECT json_build_array(object, role, replace(aspect, 'MEMBER of the role', 'SET of the role'), value) FROM facts;
