import { join, resolve } from 'path';
import { condaPackages } from '../../build/conda-packages';
import { goBinary } from '../../build/go-binary';
import { MYSQLD_EXPORTER } from '../../build/programs';
import { condaPrograms } from '../../images/conda';
import { Image } from '../../images/image';

const ENTRY_POINT = resolve(__dirname, '..', '..', 'images', 'mysql', 'docker-entrypoint.sh');
/** The paths of the published image. */
const SETTINGS = `[mysqld]
datadir=/var/lib/mysql
socket=/var/run/mysqld/mysqld.sock
lc-messages-dir=/usr/share/mysql
[client]
socket=/var/run/mysqld/mysqld.sock
`;

/** The image that the manifests name, with conda-forge's build of the same release line. */
export function mySqlImage(): Image {
  const folder = condaPackages('mysql-server=8.4.2', 'mysql-client=8.4.2');
  const { programs, links } = condaPrograms(folder, ['mysqld', 'mysql', 'mysqladmin', 'mysqldump']);
  const component = join(folder, 'lib', 'plugin', 'component_reference_cache.so');
  return {
    name: 'mysql:8.4.10',
    programs: { ...programs, [component]: component, '/bin/bash': '/bin/bash', '/usr/local/bin/docker-entrypoint.sh': ENTRY_POINT },
    links,
    folders: { '/usr/share/mysql/english': join(folder, 'share', 'mysql', 'english') },
    texts: { '/etc/my.cnf': SETTINGS },
    writable: ['/var/run/mysqld'],
  };
}

export function mySqlExporterImage(): Image {
  return { name: 'prom/mysqld-exporter:v0.17.2', programs: { '/bin/mysqld_exporter': goBinary(MYSQLD_EXPORTER) }, entrypoint: ['/bin/mysqld_exporter'] };
}
