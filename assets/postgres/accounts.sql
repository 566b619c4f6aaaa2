-- The primary runs this file at every start. If the environment variable for a password is not set, that password is left unchanged.
\getenv admin_password POSTGRES_PASSWORD
\getenv replication_password REPLICATION_PASSWORD
\getenv metrics_password METRICS_PASSWORD
\getenv app_database POSTGRES_DB
\getenv app_user APP_USER
\getenv app_password APP_PASSWORD

SELECT 'CREATE ROLE replication LOGIN REPLICATION' WHERE to_regrole('replication') IS NULL \gexec
SELECT 'CREATE ROLE postgres_exporter LOGIN' WHERE to_regrole('postgres_exporter') IS NULL \gexec
GRANT pg_monitor TO replication, postgres_exporter;
GRANT CONNECT ON DATABASE postgres TO replication, postgres_exporter;

\if :{?admin_password}
  ALTER ROLE postgres PASSWORD :'admin_password';
  ALTER ROLE replication PASSWORD :'replication_password';
\endif

\if :{?metrics_password}
  ALTER ROLE postgres_exporter PASSWORD :'metrics_password';
\endif

\if :{?app_user}
  SELECT format('CREATE ROLE %I LOGIN', :'app_user') WHERE NOT EXISTS (SELECT FROM pg_roles WHERE rolname = :'app_user') \gexec
  \if :{?app_password}
    ALTER ROLE :"app_user" PASSWORD :'app_password';
  \endif
  -- A new database is closed to other users, who could otherwise see the names of its tables. An existing one keeps its privileges.
  SELECT format('CREATE DATABASE %I OWNER %I %s', :'app_database', :'app_user', :'locale'), format('REVOKE ALL ON DATABASE %I FROM PUBLIC', :'app_database')
  WHERE NOT EXISTS (SELECT FROM pg_database WHERE datname = :'app_database') \gexec
\endif
