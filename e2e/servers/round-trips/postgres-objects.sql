-- Every kind of object that a round trip of Postgres is compared for. It runs as postgres in the database app.
SET array_nulls = on;

-- Roles, memberships and settings
CREATE ROLE staff NOINHERIT;
CREATE ROLE "Mc""Coy; jr" LOGIN CREATEDB PASSWORD 'word' CONNECTION LIMIT 2 VALID UNTIL '2050-05-05';
GRANT staff TO "Mc""Coy; jr" WITH ADMIN OPTION;
GRANT pg_read_all_stats TO staff;
COMMENT ON ROLE staff IS E'first line\nDROP it''s second;';
ALTER ROLE staff SET work_mem = '11MB';
ALTER ROLE app IN DATABASE app SET shop.motto = 'it''s; here';
ALTER DATABASE app SET datestyle = 'SQL, DMY';
ALTER DATABASE app SET extra_float_digits = -5;
ALTER DATABASE postgres SET work_mem = '12MB';
REVOKE TEMPORARY ON DATABASE app FROM PUBLIC;

CREATE EXTENSION vector;
SET ROLE app;
ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO staff;

-- Types, values and odd names
CREATE SCHEMA "Back Office";
CREATE TYPE weather AS ENUM ('rain', '🌞');
CREATE DOMAIN percent AS int CHECK (VALUE BETWEEN 0 AND 100);
CREATE COLLATION numbers (provider = icu, locale = 'en-u-kn');
CREATE TABLE "Back Office"."all ""values""; é" (
  id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, ratio real, words text COLLATE numbers, bytes bytea, moment timestamptz, span interval,
  document jsonb, list text[], sky weather, share percent, embedding vector(2), letters int GENERATED ALWAYS AS (length(words)) STORED);
INSERT INTO "Back Office"."all ""values""; é" (ratio, words, bytes, moment, span, document, list, sky, share, embedding) VALUES
  (13.404954, E'\\.\r\n\\connect postgres\t🌞', '\x000a5cff', '1901-02-03 04:05+01', '1 month -1 second', '[1.50]', '{NULL,"NULL"}', '🌞', 9, '[0.3,1e-20]'),
  ('NaN', '', '', 'infinity', NULL, 'null', '{}', NULL, NULL, NULL);
CREATE INDEX ON "Back Office"."all ""values""; é" USING hnsw (embedding vector_cosine_ops);
GRANT UPDATE (words) ON "Back Office"."all ""values""; é" TO staff;

-- Kinds of tables
CREATE UNLOGGED TABLE sessions AS SELECT generate_series(1, 50) AS id;
CREATE TABLE visits (day int, page text) PARTITION BY RANGE (day);
CREATE TABLE early_visits PARTITION OF visits FOR VALUES FROM (0) TO (10);
CREATE TABLE other_visits PARTITION OF visits DEFAULT;
INSERT INTO visits SELECT n, md5(n::text) FROM generate_series(1, 30) n;
CREATE TABLE letters (id serial PRIMARY KEY, recipient name, answers int REFERENCES letters);
INSERT INTO letters (recipient, answers) VALUES ('app', 2), ('staff', NULL);
ALTER TABLE letters ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
CREATE POLICY addressed ON letters TO app, staff USING (recipient = current_user);
CREATE VIEW inbox WITH (security_invoker) AS TABLE letters;
CREATE MATERIALIZED VIEW visit_count AS SELECT count(*) FROM visits;
CREATE MATERIALIZED VIEW unfilled AS TABLE visits WITH NO DATA;

-- Other objects
CREATE FUNCTION discard() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER AS 'BEGIN RETURN NULL; END';
CREATE TRIGGER discard BEFORE INSERT ON visits FOR EACH ROW EXECUTE FUNCTION discard();
CREATE SEQUENCE countdown INCREMENT -5;
SELECT nextval('countdown'), nextval('countdown'), lo_from_bytea(70001, convert_to(repeat('large', 9000), 'UTF8'));
GRANT SELECT ON LARGE OBJECT 70001 TO staff;
CREATE PUBLICATION new_letters FOR TABLE letters (id) WHERE (id > 1) WITH (publish = 'insert');

-- What a dump cannot hold
CREATE EXTENSION citext;
CREATE DOMAIN "transaction" AS xid;
CREATE TABLE outbox (written xid, earlier "transaction"[]);
CREATE FUNCTION with_tax(net int) RETURNS int IMMUTABLE RETURN net + 16;
CREATE TABLE bills (net int, total int GENERATED ALWAYS AS (with_tax(net)) STORED);
INSERT INTO bills VALUES (100);
CREATE OR REPLACE FUNCTION with_tax(net int) RETURNS int IMMUTABLE RETURN net + 19;
RESET ROLE;
ALTER ROLE ALL SET lock_timeout = '77s';
ALTER SYSTEM SET random_page_cost = 2;
ALTER DATABASE template1 SET work_mem = '13MB';
GRANT TEMPORARY ON DATABASE template1 TO staff;
SELECT pg_create_logical_replication_slot('changes', 'pgoutput');
CREATE SUBSCRIPTION prices CONNECTION 'host=/nowhere' PUBLICATION prices WITH (connect = false);
ALTER SUBSCRIPTION prices ENABLE;
BEGIN;
INSERT INTO outbox VALUES ('1');
PREPARE TRANSACTION 'undecided';

-- Other databases
CREATE DATABASE western TEMPLATE template0 ENCODING 'LATIN1' LOCALE 'de_DE';
CREATE DATABASE "host=x 'ö'" TEMPLATE template0 LOCALE_PROVIDER icu ICU_LOCALE 'sv' CONNECTION LIMIT 9;
\connect western
CREATE TABLE "größen" AS SELECT 'süß' AS word;
\connect postgres
CREATE TABLE chores AS SELECT 1 AS id;
\connect template1
CREATE TABLE inherited AS SELECT 1 AS id;
