import { DebianLayer, debianRoot, minimalRoot } from '../../build/debian-root';

const LAYER: DebianLayer = {
  name: 'mariadb',
  commands: [
    'groupadd --system --gid 999 mysql',
    'useradd --system --uid 999 --gid mysql --home-dir /var/lib/mysql mysql',
    // This file keeps the package from creating a data directory.
    'mkdir -p /var/lib/mysql/mysql && touch /var/lib/mysql/mysql/user.frm',
    'install_packages tzdata mariadb-server',
    'rm -r /var/lib/mysql && mkdir -p /var/lib/mysql /run/mysqld',
    'chown mysql:mysql /var/lib/mysql /run/mysqld && chmod 1777 /run/mysqld',
    "sed -Ei 's/^(bind-address|log|user\\s)/#&/' /etc/mysql/mariadb.conf.d/*.cnf",
    "printf '[mariadb]\\nhost-cache-size=0\\nskip-name-resolve\\n' > /etc/mysql/mariadb.conf.d/05-skipcache.cnf",
    // The published image has no mysql* commands, because it does not install the compatibility packages.
    'find /usr/bin /usr/sbin -name "mysql*" -type l -delete',
  ],
  without: [
    ...['aria_*', 'myisam*', 'mariadb-binlog', 'mariadb-slap', 'mariadb-import', 'mariadb-show', 'innochecksum'].map(
      (name) => `/usr/bin/${name}`,
    ),
    '/usr/lib/*galera*',
  ],
};

/** The file system of the published image, with Debian's own build of MariaDB 11.8 and without the entry point. */
export function mariaDbRoot(): string {
  return debianRoot(LAYER);
}

/** The same with MariaDB 10.11, which is in Debian 12. */
export function oldMariaDbRoot(): string {
  return debianRoot(LAYER, minimalRoot('bookworm'));
}
