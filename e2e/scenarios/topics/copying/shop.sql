-- The database of an application, with what dumps stumble over. The user app loads it into the database shop.
CREATE EXTENSION pg_trgm;
CREATE ROLE "Report ""Reader""" LOGIN PASSWORD 'reader';
CREATE ROLE staff;
CREATE ROLE clerk LOGIN PASSWORD 'clerk' IN ROLE staff;
COMMENT ON ROLE clerk IS E'it''s one comment;\nDROP ROLE staff;\nstill';
CREATE ROLE copier LOGIN PASSWORD 'copier' BYPASSRLS IN ROLE pg_read_all_data;
CREATE SCHEMA stock;
CREATE TYPE stock.state AS ENUM ('open', 'paid');
CREATE DOMAIN stock.amount AS int CHECK (VALUE >= 0);
CREATE TABLE orders (id serial PRIMARY KEY, state stock.state DEFAULT 'open', amount stock.amount, note text);
CREATE INDEX ON orders USING gin (note gin_trgm_ops);
CREATE TABLE stock.items (id int GENERATED ALWAYS AS IDENTITY, order_id int REFERENCES orders) PARTITION BY RANGE (id);
CREATE TABLE stock.first_items PARTITION OF stock.items FOR VALUES FROM (0) TO (1000);
-- It depends on the primary key, so a dump with --clean first replaces it by a placeholder.
CREATE VIEW totals AS SELECT id, note, count(*) FROM orders GROUP BY id;
CREATE FUNCTION stock.total() RETURNS bigint LANGUAGE sql AS 'SELECT count(*) FROM public.orders';
CREATE TABLE secrets (owner name);
ALTER TABLE secrets ENABLE ROW LEVEL SECURITY;
CREATE POLICY own ON secrets TO staff, clerk USING (owner = current_user);
GRANT SELECT ON orders TO "Report ""Reader""";
ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO staff;
INSERT INTO orders (note) SELECT 'order ' || n || ' für Zoë' FROM generate_series(1, 500) n;
INSERT INTO stock.items (order_id) VALUES (1), (2);
-- Rows that look like the statements which a restore leaves out.
CREATE TABLE pasted (line text);
INSERT INTO pasted VALUES ('DROP TABLE orders;'), ('CREATE ROLE postgres;'), ('GRANT ALL ON orders TO stranger;'), ('CREATE SCHEMA public;');
