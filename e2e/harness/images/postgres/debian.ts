import { debianRoot } from '../../build/debian-root';
import { USUAL_PATH } from '../image';

/** The major version that Debian has. */
export const DEBIAN_MAJOR = 17;

/** The environment variables of the published image. */
export const DEBIAN_VARIABLES = {
  PATH: `${USUAL_PATH}:/usr/lib/postgresql/${DEBIAN_MAJOR}/bin`,
  LANG: 'en_US.utf8',
  PG_MAJOR: `${DEBIAN_MAJOR}`,
  PGDATA: '/var/lib/postgresql/data',
};

/** The file system of the published image, with Debian's own build of Postgres, two more locales, and no JIT compiler. */
export function postgresRoot(): string {
  return debianRoot({
    name: 'postgres',
    commands: [
      'groupadd --system --gid 999 postgres',
      'useradd --system --uid 999 --gid postgres --home-dir /var/lib/postgresql --shell /bin/bash postgres',
      'install_packages locales libnss-wrapper postgresql-common',
      "printf '%s\\n' 'en_US.UTF-8 UTF-8' 'de_DE.UTF-8 UTF-8' 'de_DE ISO-8859-1' > /etc/locale.gen",
      'locale-gen',
      "echo 'create_main_cluster = false' >> /etc/postgresql-common/createcluster.conf",
      `install_packages postgresql-${DEBIAN_MAJOR}`,
      'rm -r /usr/share/i18n',
    ],
    without: ['/usr/lib/*/libLLVM*', '/usr/lib/*/libz3*', '/usr/lib/postgresql/*/lib/bitcode/*', '*/llvmjit*'],
  });
}

/** `postgresRoot` plus pgvector and PostGIS, as in the images derived from the published Postgres image. */
export function postgresRootWithExtensions(): string {
  const packages = ['pgvector', 'postgis-3', 'postgis-3-scripts'].map((name) => `postgresql-${DEBIAN_MAJOR}-${name}`);
  return debianRoot(
    { name: 'postgres-extensions', commands: [`install_packages ${packages.join(' ')}`] },
    postgresRoot(),
  );
}

/** `postgresRoot` plus pgvector and the extensions that run jobs on a schedule. */
export function postgresRootWithSchedulers(): string {
  const extensions = ['pgvector', 'cron', 'partman', 'squeeze', 'timescaledb'];
  const packages = extensions.map((name) => `postgresql-${DEBIAN_MAJOR}-${name}`);
  return debianRoot(
    { name: 'postgres-schedulers', commands: [`install_packages ${packages.join(' ')}`] },
    postgresRoot(),
  );
}
