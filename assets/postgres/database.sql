-- Creates :database for :user, and closes it to other users. An existing database keeps its privileges and its locale.
-- CREATE DATABASE cannot run in a transaction. The database is therefore created with an unusual combination of settings, by which the next
-- run recognizes an unfinished database if this run is interrupted.
SELECT format('CREATE DATABASE %I OWNER %I ALLOW_CONNECTIONS false CONNECTION LIMIT 0 %s', :'database', :'user', :'locale')
WHERE NOT EXISTS (SELECT FROM pg_database WHERE datname = :'database') \gexec

SELECT NOT datallowconn AND datconnlimit = 0 AND datacl IS NULL AS is_new FROM pg_database WHERE datname = :'database' \gset
\if :is_new
  BEGIN;
  REVOKE ALL ON DATABASE :"database" FROM PUBLIC;
  ALTER DATABASE :"database" ALLOW_CONNECTIONS true CONNECTION LIMIT -1;
  COMMIT;
  \echo Created the database :database.
\endif
