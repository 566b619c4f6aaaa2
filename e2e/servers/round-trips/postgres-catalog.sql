-- Prints a subject and its value on each line, for the current database and the objects of the whole server. It does not use pg_dump.
SET search_path = pg_catalog;
SET extra_float_digits = 3;
SET jit = off;

CREATE FUNCTION pg_temp.sorted(aclitem[]) RETURNS text[] RETURN ARRAY(SELECT unnest($1)::text ORDER BY 1);

WITH of_server (subject, value) AS (
  -- The passwords from Secrets get a new salt at each start.
  SELECT 'role ' || rolname, (to_jsonb(role) - 'oid' - CASE WHEN rolname IN ('postgres', 'replication', 'app') THEN 'rolpassword' ELSE '' END,
    shobj_description(oid, 'pg_authid'))::text FROM pg_authid role
  UNION ALL SELECT format('membership of %s in %s', member::regrole, roleid::regrole), (admin_option, inherit_option, set_option)::text FROM pg_auth_members
  UNION ALL SELECT format('settings of %s in %s', setrole::regrole, coalesce(datname, '-')), setconfig::text
    FROM pg_db_role_setting LEFT JOIN pg_database ON oid = setdatabase
  UNION ALL SELECT 'database ' || datname, (datdba::regrole, encoding, datlocprovider, datcollate, datlocale, datconnlimit, pg_temp.sorted(datacl))::text FROM pg_database
  UNION ALL SELECT 'slot ' || slot_name, slot_type FROM pg_replication_slots WHERE slot_type = 'logical'
  UNION ALL SELECT 'prepared transaction ' || gid, owner FROM pg_prepared_xacts
  UNION ALL SELECT 'subscription ' || subname, subenabled::text FROM pg_subscription
  UNION ALL SELECT 'altered setting ' || name, setting FROM pg_file_settings WHERE sourcefile LIKE '%auto.conf'
) SELECT subject, to_json(value) FROM of_server WHERE current_database() = 'postgres';

WITH objects (catalog, id, value) AS (
  SELECT tableoid, oid, (nspowner::regrole, pg_temp.sorted(nspacl))::text FROM pg_namespace
  UNION ALL SELECT tableoid, oid, (relowner::regrole, pg_temp.sorted(relacl), relpersistence, relrowsecurity, relforcerowsecurity, relispopulated, reloptions,
    pg_get_expr(relpartbound, oid), pg_get_partkeydef(oid), pg_get_viewdef(oid), pg_get_indexdef(oid),
    ARRAY(SELECT (attname, format_type(atttypid, atttypmod), attcollation::regcollation, attnotnull, attidentity, attgenerated, attacl)::text
      FROM pg_attribute WHERE attrelid = pg_class.oid AND attnum > 0 ORDER BY attnum),
    CASE WHEN relkind = 'S' THEN pg_sequence_last_value(oid) END,
    CASE WHEN relkind IN ('r', 'm') AND relispopulated AND oid >= 16384 THEN
      query_to_xml(format('SELECT count(*), md5(string_agg(whole::text, '''' ORDER BY whole::text)) FROM %s whole', oid::regclass), true, true, '') END)::text
    FROM pg_class
  UNION ALL SELECT tableoid, oid, pg_get_expr(adbin, adrelid) FROM pg_attrdef
  UNION ALL SELECT tableoid, oid, pg_get_constraintdef(oid) FROM pg_constraint
  UNION ALL SELECT tableoid, oid, pg_get_triggerdef(oid) FROM pg_trigger WHERE NOT tgisinternal
  UNION ALL SELECT tableoid, oid, (proowner::regrole, pg_get_functiondef(oid))::text FROM pg_proc WHERE prokind <> 'a'
  UNION ALL SELECT tableoid, oid, (typowner::regrole, ARRAY(SELECT enumlabel FROM pg_enum WHERE enumtypid = pg_type.oid ORDER BY enumsortorder))::text
    FROM pg_type WHERE typtype IN ('d', 'e')
  UNION ALL SELECT tableoid, oid, colllocale FROM pg_collation
  UNION ALL SELECT tableoid, oid, (ARRAY(SELECT unnest(polroles)::regrole::text ORDER BY 1), pg_get_expr(polqual, polrelid))::text FROM pg_policy
  UNION ALL SELECT tableoid, oid, pg_temp.sorted(defaclacl)::text FROM pg_default_acl
  UNION ALL SELECT tableoid, oid, (extowner::regrole, extversion)::text FROM pg_extension
  UNION ALL SELECT tableoid, oid, (pubowner::regrole, pubinsert, pubupdate)::text FROM pg_publication
  UNION ALL SELECT tableoid, oid, (prattrs, pg_get_expr(prqual, prrelid))::text FROM pg_publication_rel
  UNION ALL SELECT 'pg_largeobject'::regclass, oid, (lomowner::regrole, pg_temp.sorted(lomacl), md5(lo_get(oid)))::text FROM pg_largeobject_metadata
)
SELECT format('%s %s in %s', type, identity, current_database()), to_json(value) FROM objects, pg_identify_object(catalog, id, 0)
WHERE id >= 16384 AND identity !~ '^pg_(toast|temp)';
