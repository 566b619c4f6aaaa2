-- Runs in :database. Lets :user read what is there, and what the owner creates later.
-- That happens once for each owner, so a right that the owner revokes from this user stays revoked.
SELECT format('GRANT CONNECT ON DATABASE %I TO %I', :'database', :'user') WHERE NOT has_database_privilege(:'user', :'database', 'CONNECT') \gexec

SELECT pg_get_userbyid(datdba) AS owner, NOT EXISTS (
    SELECT FROM pg_default_acl, aclexplode(defaclacl)
    WHERE defaclrole = datdba AND defaclnamespace = 0 AND defaclobjtype = 'n' AND pg_get_userbyid(grantee) = :'user') AS is_new
FROM pg_database WHERE datname = :'database' \gset

\if :is_new
  -- These come first, so that no table is missed that the owner creates meanwhile.
  ALTER DEFAULT PRIVILEGES FOR ROLE :"owner" REVOKE ALL ON TABLES FROM :"user";
  ALTER DEFAULT PRIVILEGES FOR ROLE :"owner" GRANT SELECT ON TABLES TO :"user";
  ALTER DEFAULT PRIVILEGES FOR ROLE :"owner" GRANT SELECT ON SEQUENCES TO :"user";

  -- A role that a restore or a copy has brought may have had more rights.
  SELECT format('REVOKE ALL ON TABLE %s FROM %I CASCADE', oid::regclass, :'user'), format('GRANT SELECT ON TABLE %s TO %I', oid::regclass, :'user')
  FROM pg_class WHERE relkind IN ('r', 'p', 'v', 'm', 'f', 'S') AND relpersistence <> 't' AND pg_get_userbyid(relowner) = :'owner' \gexec

  SELECT format('REVOKE %s FROM %I%s CASCADE', roleid::regrole, :'user',
    CASE WHEN current_setting('server_version_num')::int >= 160000 THEN ' GRANTED BY ' || grantor::regrole END)
  FROM pg_auth_members WHERE pg_get_userbyid(member) = :'user' AND EXISTS (
    SELECT FROM pg_class WHERE relkind IN ('r', 'p', 'v', 'f') AND pg_get_userbyid(relowner) = :'owner'
      AND has_table_privilege(roleid, pg_class.oid, 'INSERT, UPDATE, DELETE, TRUNCATE')) \gexec

  BEGIN;
  SELECT format('GRANT USAGE ON SCHEMA %I TO %I', nspname, :'user') FROM pg_namespace WHERE pg_get_userbyid(nspowner) IN (:'owner', 'pg_database_owner') \gexec
  ALTER DEFAULT PRIVILEGES FOR ROLE :"owner" GRANT USAGE ON SCHEMAS TO :"user";
  COMMIT;
\endif
