-- Runs in :database after handover.sql. Lets :user connect, and creates the extensions that :options lists.
SELECT format('GRANT CONNECT ON DATABASE %I TO %I; SELECT %L', :'database', :'user', format('%s can now connect to %s.', :'user', :'database'))
WHERE NOT has_database_privilege(:'user', :'database', 'CONNECT') \gexec

SELECT format('The database %s belongs to %s, and %s keeps the rights that it has. To make it the owner of everything, set takeOwnership: true.',
  datname, datdba::regrole, :'user')
FROM pg_database WHERE datname = :'database' AND NOT pg_has_role(:'user', datdba, 'MEMBER');

SELECT 'SET search_path = public', format('CREATE EXTENSION IF NOT EXISTS %I CASCADE', name), 'SET search_path = pg_catalog, pg_temp'
FROM string_to_table(:'options', ' ') name WHERE name !~ '=' AND name NOT IN (SELECT extname FROM pg_extension) \gexec
