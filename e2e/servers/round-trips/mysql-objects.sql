-- Every kind of object that a round trip of MySQL and MariaDB is compared for. It runs as root in the database app.
SET sql_mode = 'NO_AUTO_VALUE_ON_ZERO,ALLOW_INVALID_DATES';
ALTER DATABASE app CHARACTER SET utf8mb4;
CREATE DATABASE `back-office é` CHARACTER SET latin1;

-- Accounts and roles
CREATE ROLE staff;
CREATE USER clerk@'192.0.2.%' IDENTIFIED BY 'word' WITH MAX_USER_CONNECTIONS 2;
GRANT staff TO clerk@'192.0.2.%';
GRANT SELECT ON `back-office é`.* TO staff;
GRANT SELECT, TRIGGER, EXECUTE ON app.* TO clerk@'192.0.2.%';

-- Values. The two moments have the same local time, in the hour that repeats when daylight saving time ends.
CREATE TABLE all_values (id int AUTO_INCREMENT PRIMARY KEY, ratio double, amount decimal(40, 20), flags bit(9), moment timestamp NULL, due date,
  bytes varbinary(9), words text, western varchar(9) CHARACTER SET latin1, document json, place point, size enum('1', '0', 'groß'),
  secret int INVISIBLE, letters int AS (CHAR_LENGTH(words)) STORED) AUTO_INCREMENT = 500;
SET time_zone = '+00:00';
INSERT INTO all_values (id, ratio, amount, flags, moment, due, bytes, words, western, document, place, size, secret) VALUES
  (0, 1e0 / 3, 1e-20, b'100000001', '2026-10-25 00:30', '2026-02-30', 0x00275CFF, '🌞\nDELIMITER ;;\n\\''', 'süß', '["🌞"]', POINT(3, 4), '0', 1),
  (1, NULL, 0, 0, '2026-10-25 01:30', '0000-00-00', '', '', 0x81, NULL, NULL, 'groß', 2);
SET time_zone = DEFAULT;
CREATE TABLE pictures (picture longblob);
INSERT INTO pictures VALUES (REPEAT(0xA7, 15000000));
CREATE TABLE `back-office é`.visits (day int CHECK (day > 0)) PARTITION BY HASH (day) PARTITIONS 3;
INSERT INTO `back-office é`.visits VALUES (1), (2), (3);
CREATE TABLE letters (id int PRIMARY KEY, answers int, FOREIGN KEY (answers) REFERENCES letters (id) ON DELETE CASCADE);
INSERT INTO letters VALUES (2, NULL), (1, 2);

-- Code with definers
CREATE DEFINER = clerk@'192.0.2.%' FUNCTION sunny(n int) RETURNS text DETERMINISTIC RETURN REPEAT('sun', n);
CREATE DEFINER = clerk@'192.0.2.%' VIEW sunny_letters AS SELECT sunny(id) AS suns FROM letters;
CREATE PROCEDURE greet() SQL SECURITY INVOKER SELECT 'hello; there';
CREATE TRIGGER doubled BEFORE INSERT ON letters FOR EACH ROW SET NEW.id = 2 * NEW.id;
CREATE TRIGGER raised BEFORE INSERT ON letters FOR EACH ROW PRECEDES doubled SET NEW.id = NEW.id + 1;
CREATE EVENT tidy ON SCHEDULE EVERY 1 WEEK STARTS '2035-01-01' DO DELETE FROM pictures;

-- What a dump cannot hold
CREATE TABLE places (longitude float);
INSERT INTO places VALUES (13.404954);
CREATE VIEW shown_places AS SELECT * FROM places;
CREATE TABLE sales (sold timestamp NULL, day date AS (DATE(sold)) STORED);
INSERT INTO sales (sold) VALUES ('2026-06-01 00:30');
CREATE TABLE imports (written varchar(10), day date AS (CAST(written AS date)) STORED);
SET sql_mode = '';
INSERT INTO imports (written) VALUES ('2026-02-30');
CREATE TABLE forecasts (sky enum('rain', '🌞'));
INSERT INTO forecasts VALUES ('🌞');
/*!80011 SET PERSIST max_heap_table_size = 33554432 */;
