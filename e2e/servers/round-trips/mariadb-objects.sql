-- The kinds of objects that MariaDB has besides those in mysql-objects.sql.
CREATE SEQUENCE tickets NOCACHE;
CREATE TABLE queue (ticket int DEFAULT NEXTVAL(tickets), visitor uuid, address inet6, icon char(1) DEFAULT '🌞');
INSERT INTO queue (visitor, address) VALUES (UUID(), '2001:db8::1');
CREATE TABLE salaries (id int PRIMARY KEY, amount int) WITH SYSTEM VERSIONING;
INSERT INTO salaries VALUES (1, 10), (2, 20);
UPDATE salaries SET amount = 11 WHERE id = 1;
SET sql_mode = ORACLE;
DELIMITER //
CREATE PACKAGE payroll AS PROCEDURE pay; END//
CREATE PACKAGE BODY payroll AS PROCEDURE pay AS BEGIN NULL; END; END//
