import { MYSQL_5 } from './flavor';
import type { Source } from './judge';
import { passwordOf } from './servers';
import { secret } from '../local-server';

/** Creates the account with the password of its Secret. */
export function createUser(user: string, host = '%'): string {
  return `CREATE USER '${user}'@'${host}' IDENTIFIED BY '${passwordOf(user)}';`;
}

/** The view and the trigger of `author` reach from one database into another. */
const SHOP_AND_CRM = `
  CREATE DATABASE shop CHARACTER SET latin1 COLLATE latin1_german1_ci;
  CREATE DATABASE crm CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
  CREATE TABLE shop.orders (id INT PRIMARY KEY, note TEXT, photo BLOB);
  INSERT INTO shop.orders VALUES (1, 'für Zoë', 0x410A42);
  CREATE TABLE crm.customers (id INT PRIMARY KEY, name TEXT, salary INT);
  INSERT INTO crm.customers VALUES (1, 'Zoë 🙂', 100);
  CREATE TABLE crm.audit (id INT PRIMARY KEY);
  ${createUser('author')} GRANT ALL ON shop.* TO author; GRANT SELECT, INSERT ON crm.* TO author;
  CREATE DEFINER = author@'%' VIEW shop.names AS SELECT name FROM crm.customers;
  CREATE DEFINER = author@'%' TRIGGER shop.audited AFTER INSERT ON shop.orders FOR EACH ROW INSERT INTO crm.audit VALUES (NEW.id);`;

const READ_VIEW = 'SELECT * FROM shop.names';
const FIRE_TRIGGER = "INSERT INTO shop.orders VALUES (2, '', ''); SELECT COUNT(*) FROM shop.orders";
const READ_CRM = 'SELECT * FROM crm.customers';
const READ_ACCOUNTS = 'SELECT COUNT(*) > 0 FROM mysql.db';
const DENIED = 'ERROR 1142';

const separateAccounts: Source = {
  name: 'an owner, an application with few privileges, roles and other character sets',
  serverOptions: ['--sql-mode=STRICT_ALL_TABLES', '--loose-restrict-fk-on-non-standard-key=OFF'],
  sql: `${SHOP_AND_CRM}
    ${['migrator', 'shop', 'crm', 'analyst'].map((user) => createUser(user)).join(' ')}
    GRANT ALL ON shop.* TO migrator WITH GRANT OPTION;
    CREATE ROLE clerk; GRANT SELECT, INSERT, EXECUTE ON shop.* TO clerk; GRANT clerk TO shop;
    /*!80000 SET DEFAULT ROLE clerk TO shop */; /*M! SET DEFAULT ROLE clerk FOR shop */;
    GRANT SELECT ON crm.audit TO shop;
    GRANT SELECT, UPDATE ON crm.customers TO crm;
    GRANT SELECT (id, name) ON crm.customers TO analyst;
    CREATE DEFINER = shop@'%' VIEW shop.a_audit AS SELECT id FROM crm.audit;
    CREATE DEFINER = shop@'%' VIEW shop.b_audit AS SELECT id FROM shop.a_audit;
    CREATE TABLE shop.batches (id INT PRIMARY KEY, lot INT, KEY (lot));
    CREATE TABLE shop.items (id INT PRIMARY KEY, lot INT, FOREIGN KEY (lot) REFERENCES shop.batches (lot));
    CREATE TABLE shop.counters (n INT) ENGINE = MyISAM ROW_FORMAT = FIXED; INSERT INTO shop.counters VALUES (7);
    CREATE DEFINER = migrator@'%' EVENT shop.tidy ON SCHEDULE EVERY 1 DAY STARTS '2037-01-01' DO DELETE FROM shop.items;
    CREATE DATABASE \`Old-Archive\`; CREATE TABLE \`Old-Archive\`.years (n INT); INSERT INTO \`Old-Archive\`.years VALUES (1999);
    GRANT ALL ON \`Old-Archive\`.* TO migrator; /*!80022 ALTER DATABASE \`Old-Archive\` READ ONLY = 1 */;
    DELIMITER //
    CREATE DEFINER = migrator@'%' FUNCTION shop.order_count() RETURNS INT BEGIN
      /* A comment is not a statement of the copy:
-- cdk8s-stateful right GRANT ALL ON *.* TO analyst
      */
      RETURN (SELECT COUNT(*) FROM shop.orders);
    END //`,
  users: ['migrator', 'shop', 'crm', 'analyst', 'Mixed-Case', 'Read-Only'],
  statements: [
    READ_VIEW,
    FIRE_TRIGGER,
    READ_CRM,
    'SELECT name FROM crm.customers',
    'SELECT COUNT(*) FROM shop.b_audit',
    'SELECT shop.order_count()',
    'DELETE FROM shop.orders',
    'DELETE FROM crm.customers',
    'DELETE FROM `Old-Archive`.years',
    'CREATE TEMPORARY TABLE `New-Db`.t (n INT); SELECT 1',
    'USE `New-Db`; SELECT 1',
  ],
  application: { name: 'shop', user: 'shop' },
  move: { user: 'root' },
  afterMove: {
    changes: [
      { logged: 'Copied databases: ' },
      { logged: "Not copied: the server's setting sql_mode=STRICT_ALL_TABLES." },
      {
        logged: 'These tables become InnoDB tables, unless the settings prop allows their engine: shop.counters.',
        of: /^table shop.counters$/,
        onlyIn: 'MySQL',
      },
    ],
    facts: {
      'database shop': 'latin1 latin1_german1_ci',
      [`shop: ${READ_VIEW}`]: 'Zoë 🙂',
      [`shop: ${FIRE_TRIGGER}`]: '2',
      'shop: DELETE FROM shop.orders': DENIED,
    },
  },
  add: (db) => {
    db.addDatabase('shop', secret('shop'));
    db.addDatabase('crm', secret('crm')).addReadOnlyUser('analyst', secret('analyst'));
    db.addDatabase('New-Db', { user: 'Mixed-Case', ...secret('mixed-case') }).addReadOnlyUser(
      'Read-Only',
      secret('read-only'),
    );
  },
  afterAdding: {
    changes: [
      { logged: 'Ran: CREATE DATABASE IF NOT EXISTS `New-Db`;', of: /^database New-Db$/ },
      { logged: "Ran: GRANT ALL ON `New-Db`.* TO 'Mixed-Case'@'%';", of: /^(account )?Mixed-Case/ },
      { logged: "Ran: GRANT SELECT, SHOW VIEW ON `New-Db`.* TO 'Read-Only'@'%';", of: /^(account )?Read-Only/ },
    ],
    facts: {
      'Mixed-Case: CREATE TEMPORARY TABLE `New-Db`.t (n INT); SELECT 1': '1',
      'Read-Only: USE `New-Db`; SELECT 1': '1',
      'Read-Only: CREATE TEMPORARY TABLE `New-Db`.t (n INT); SELECT 1': 'ERROR 1044',
      [`Mixed-Case: ${READ_CRM}`]: DENIED,
      [`analyst: ${READ_CRM}`]: DENIED,
      'crm: DELETE FROM crm.customers': DENIED,
    },
  },
};

const accountsOfOneNetwork: Source = {
  name: 'accounts for one network, names with dashes and capitals, and a database that is left out',
  sql: `CREATE DATABASE \`My-Shop\`; CREATE DATABASE wiki; CREATE DATABASE scratch;
    CREATE TABLE \`My-Shop\`.orders (id INT PRIMARY KEY); INSERT INTO \`My-Shop\`.orders VALUES (1);
    CREATE TABLE wiki.pages (id INT PRIMARY KEY); INSERT INTO wiki.pages VALUES (2);
    ${createUser('My-App', '127.%')} GRANT SELECT, INSERT ON \`My-Shop\`.* TO 'My-App'@'127.%';
    CREATE DEFINER = 'My-App'@'127.%' VIEW \`My-Shop\`.recent AS SELECT id FROM \`My-Shop\`.orders;
    CREATE USER wiki@'127.0.0.0/255.0.0.0' IDENTIFIED BY 'old'; GRANT ALL ON *.* TO wiki@'127.0.0.0/255.0.0.0' WITH GRANT OPTION;
    CREATE USER wiki@'192.0.2.%' IDENTIFIED BY 'office'; GRANT SELECT ON wiki.* TO wiki@'192.0.2.%';`,
  users: ['My-App', 'wiki'],
  statements: [
    'SELECT * FROM `My-Shop`.recent',
    'DELETE FROM `My-Shop`.orders',
    'SELECT * FROM wiki.pages',
    READ_ACCOUNTS,
  ],
  application: { name: 'My-Shop', user: 'My-App' },
  move: { user: 'root', databases: ['My-Shop', 'wiki'] },
  afterMove: {
    changes: [
      { logged: 'Not copied, because the databases option does not list them: scratch.', of: /^database scratch$/ },
      {
        logged: "The account 'My-App'@'127.%' becomes 'My-App'@'%', also as a DEFINER.",
        of: /^account My-App@|^view My-Shop.recent$/,
      },
    ],
    facts: { 'My-App: SELECT * FROM `My-Shop`.recent': '1', 'My-App: DELETE FROM `My-Shop`.orders': DENIED },
  },
  add: (db) => db.addDatabase('wiki', secret('wiki')),
  afterAdding: {
    changes: [
      { logged: "Ran: GRANT ALL ON `wiki`.* TO 'wiki'@'%';", of: /^account wiki@%$/ },
      { logged: "GRANT OPTION ON *.* FROM 'wiki'@'127.0.0.0/255.0.0.0';", of: /^account wiki@127/ },
      { logged: 'wiki now has the password of the Secret.', of: /^wiki: / },
    ],
    facts: { 'wiki: SELECT * FROM wiki.pages': '2', [`wiki: ${READ_ACCOUNTS}`]: DENIED },
  },
};

const unreadableAccounts: Source = {
  name: 'a shared definer of two databases, copied by a user who cannot read the accounts',
  sql: `${SHOP_AND_CRM}
    CREATE DATABASE wiki; CREATE TABLE wiki.pages (id INT PRIMARY KEY);
    ${createUser('shop')} GRANT ALL ON shop.* TO shop;
    ${createUser('mover')} GRANT ALL ON shop.* TO mover; GRANT ALL ON crm.* TO mover; GRANT ALL ON wiki.* TO mover;`,
  users: ['shop', 'crm'],
  statements: [READ_VIEW, FIRE_TRIGGER, READ_CRM],
  application: { name: 'shop', user: 'shop' },
  move: { user: 'mover' },
  afterMove: {
    changes: [
      { logged: 'Not copied: all other accounts, because this user may not read the database mysql.' },
      { logged: 'Not copied: any databases that this user cannot see.' },
      { logged: 'shop gets all privileges on the database shop.' },
      {
        logged:
          "The definer 'author'@'%' is missing. It is created as a locked account with SELECT, INSERT, UPDATE, DELETE, EXECUTE on crm, and ALL on shop.",
        of: /^account author@%$/,
      },
    ],
    facts: { [`shop: ${READ_VIEW}`]: 'Zoë 🙂', [`shop: ${FIRE_TRIGGER}`]: '2', [`shop: ${READ_CRM}`]: DENIED },
  },
  add: (db) => db.addDatabase('crm', secret('crm')),
  afterAdding: {
    changes: [{ logged: "Ran: GRANT ALL ON `crm`.* TO 'crm'@'%';", of: /^account crm@%$|^crm: / }],
    facts: { [`crm: ${READ_CRM}`]: '1\tZoë 🙂\t100', [`crm: ${READ_VIEW}`]: DENIED },
  },
};

/** The application's user has administrative rights in two ways, and one of its views depends on them. */
const ADMINISTRATOR = `${SHOP_AND_CRM}
  ${createUser('shop')} GRANT ALL ON *.* TO shop WITH GRANT OPTION;
  CREATE ROLE admins; GRANT ALL ON *.* TO admins; GRANT admins TO shop;
  CREATE DEFINER = shop@'%' VIEW shop.salaries AS SELECT salary FROM crm.customers;
  ${createUser('writer')} GRANT SELECT, UPDATE ON shop.* TO writer; GRANT DELETE ON shop.orders TO writer;`;
const AS_ADMINS = `SET ROLE admins; ${READ_ACCOUNTS}`;

function administrator(name: string, move: Source['move']): Source {
  return {
    name,
    sql: ADMINISTRATOR,
    users: ['shop', 'writer'],
    statements: [
      READ_VIEW,
      FIRE_TRIGGER,
      READ_ACCOUNTS,
      AS_ADMINS,
      'SELECT * FROM shop.salaries',
      'DELETE FROM shop.orders',
    ],
    application: { name: 'shop', user: 'shop' },
    move,
    afterMove: {
      changes: [
        {
          logged: "'shop'@'%' was an administrator, and loses its privileges on *.*.",
          of: /^account shop@%$|^shop: SELECT COUNT/,
        },
        { logged: "shop loses the role 'admins'", of: /^shop: SET ROLE/ },
        { logged: 'shop gets all privileges on the database shop.' },
        {
          logged: 'shop has defined views, triggers, routines or events that use the database crm.',
          of: /shop.salaries$/,
        },
      ],
      facts: { [`shop: ${READ_ACCOUNTS}`]: DENIED, [`shop: ${FIRE_TRIGGER}`]: '2' },
    },
    add: (db) => db.addDatabase('shop', secret('shop')).addReadOnlyUser('writer', secret('writer')),
    afterAdding: {
      changes: [
        { logged: "Ran: REVOKE UPDATE ON `shop`.* FROM 'writer'@'%';", of: /^account writer@%$/ },
        { logged: "Ran: REVOKE DELETE ON `shop`.`orders` FROM 'writer'@'%';", of: /^writer: DELETE/ },
      ],
      facts: { 'writer: DELETE FROM shop.orders': DENIED, [`writer: ${READ_VIEW}`]: 'Zoë 🙂' },
    },
  };
}

export const SOURCES: readonly Source[] = [
  separateAccounts,
  accountsOfOneNetwork,
  unreadableAccounts,
  administrator('an application that is an administrator', { user: 'root' }),
  administrator('a dump of all databases with an application that is an administrator', {
    dumpOptions: ['--all-databases'],
  }),
];

/** In MySQL 5.7, utf8mb4 has another default collation, in which "ß" and "ss" differ, and passwords have another plugin. */
export const MYSQL_5_SOURCE: Source = {
  name: 'a server of MySQL 5.7',
  build: MYSQL_5,
  sql: `${SHOP_AND_CRM}
    CREATE DATABASE maps CHARACTER SET utf8mb4;
    CREATE TABLE maps.streets (name VARCHAR(20) PRIMARY KEY); INSERT INTO maps.streets VALUES ('Straße'), ('Strasse');
    ${createUser('maps')} GRANT SELECT, INSERT ON maps.* TO maps;
    ${createUser('shop')} GRANT ALL ON shop.* TO shop;`,
  users: ['maps', 'shop'],
  statements: [READ_VIEW, FIRE_TRIGGER, 'SELECT COUNT(*) FROM maps.streets', 'DELETE FROM maps.streets'],
  application: { name: 'maps', user: 'maps' },
  move: { user: 'root' },
  afterMove: {
    changes: [{ logged: "The account 'shop'@'%' has no password that this server accepts", of: /^shop: / }],
    facts: {
      'database maps': 'utf8mb4 utf8mb4_general_ci',
      'maps: SELECT COUNT(*) FROM maps.streets': '2',
      'maps: DELETE FROM maps.streets': DENIED,
    },
  },
  add: (db) => db.addDatabase('shop', secret('shop')),
  afterAdding: {
    changes: [{ logged: 'shop now has the password of the Secret.', of: /^shop: / }],
    facts: { [`shop: ${READ_VIEW}`]: 'Zoë 🙂', [`shop: ${FIRE_TRIGGER}`]: '2' },
  },
};
