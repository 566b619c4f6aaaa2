// Images of clustered servers that have no class, made of BusyBox and conda-forge's builds, or of Debian's packages.
import { readFileSync, readdirSync } from 'fs';
import { join, resolve } from 'path';
import { cachedFolder, runTool } from '../../../harness/build/cached-folder';
import { condaPackages } from '../../../harness/build/conda-packages';
import { debianRoot, minimalRoot } from '../../../harness/build/debian-root';
import { condaPrograms } from '../../../harness/images/conda';
import { Image } from '../../../harness/images/image';
import { serverImage as postgresImage } from '../../servers/postgres/images';
import { curlImage } from '../../support/curl';

const SCRIPTS = resolve(__dirname, '../../../harness/images');
/** Keeps HashiCorp's servers from asking for news about their version. */
const NO_UPDATE_CHECK = { CHECKPOINT_DISABLE: '1' };

export function consulImage(): Image {
  const { programs, links } = condaPrograms(condaPackages('consul=1.7.3'), ['consul']);
  const entryPoint = '/usr/local/bin/docker-entrypoint.sh';
  return {
    name: 'hashicorp/consul:1.7.3',
    programs: { ...programs, [entryPoint]: `${SCRIPTS}/consul/docker-entrypoint.sh` },
    links,
    writable: ['/consul/data'],
    entrypoint: [entryPoint],
    variables: NO_UPDATE_CHECK,
  };
}

export function nomadImage(): Image {
  return {
    name: 'hashicorp/nomad:1.11.3',
    ...condaPrograms(condaPackages('nomad=1.11.3'), ['nomad']),
    entrypoint: ['nomad'],
    variables: NO_UPDATE_CHECK,
  };
}

export function seaweedImage(): Image {
  const { programs, links } = condaPrograms(condaPackages('seaweedfs=4.18'), ['weed']);
  return {
    name: 'chrislusf/seaweedfs:4.18',
    programs: { ...programs, '/entrypoint.sh': `${SCRIPTS}/seaweedfs/entrypoint.sh` },
    links,
    entrypoint: ['/entrypoint.sh'],
  };
}

const PATRONI = ['patroni==4.1.5', 'psycopg2-binary==2.9.10'];
const POSTGRES_OF_PATRONI = '17.9';

export function patroniImage(): Image {
  const postgres = postgresImage(POSTGRES_OF_PATRONI);
  const tools = condaPrograms(condaPackages(`postgresql=${POSTGRES_OF_PATRONI}`), ['pg_rewind', 'pg_waldump']);
  const python = condaPackages('python=3.11.11', 'pip');
  const [interpreter, library] = [join(python, 'bin/python3.11'), join(python, 'lib/python3.11')];
  const site = cachedFolder('pip/patroni', [python, ...PATRONI].join(), (folder) => {
    runTool(interpreter, '-m', 'pip', 'install', '--quiet', '--target', folder, ...PATRONI);
  });
  const modules = filesIn(join(library, 'lib-dynload'), /^(_ssl|_hashlib|_ctypes|_bz2|_lzma|_uuid|zlib)\./);
  const driver = filesIn(join(site, 'psycopg2'), /\.so$/);
  return {
    name: 'patroni:4.1.5',
    programs: { ...postgres.programs, ...tools.programs, ...inPlace([interpreter, ...modules, ...driver]) },
    links: { ...postgres.links, ...tools.links, '/usr/bin/patroni': join(site, 'bin/patroni') },
    folders: { ...postgres.folders, ...inPlace([library, site]) },
    texts: postgres.texts,
    variables: { PYTHONPATH: site },
  };
}

export function couchDbImage(): Image {
  const home = join(condaPackages('couchdb=3.3.1'), 'lib/couchdb');
  const { programs, links } = curlImage();
  const binaries = filesIn(home, /(\.so|beam\.smp|epmd|erlexec|erl_child_setup|inet_gethost)$/);
  // The package is set up for one node that listens only on loopback.
  const vmArgs = readFileSync(join(home, 'etc/vm.args'), 'utf8').replace(/^-.*127.0.0.1.*$/gm, '');
  return {
    name: 'couchdb:3.3.1',
    programs: { ...programs, ...inPlace(binaries), '/entrypoint.sh': `${SCRIPTS}/couchdb/entrypoint.sh` },
    links,
    folders: inPlace([home]),
    texts: { [join(home, 'etc/vm.args')]: vmArgs },
    writable: ['/opt/couchdb/data'],
    entrypoint: ['/entrypoint.sh', home],
    variables: { HOME: '/tmp' },
  };
}

/** The image of the example `mariadb` has the plain tag, and lacks Galera. */
export const GALERA_IMAGE = 'mariadb:10.11.19-galera';

export function galeraImage(): Image {
  const commands = [
    'groupadd --system --gid 999 mysql && useradd --system --uid 999 --gid mysql mysql',
    'install_packages mariadb-server',
    'rm -r /var/lib/mysql',
    "sed -i 's/^bind-address/#&/' /etc/mysql/mariadb.conf.d/*.cnf",
  ];
  const root = debianRoot(
    { name: 'galera', commands, without: ['/usr/bin/aria_*', '/usr/bin/myisam*'] },
    minimalRoot('bookworm'),
  );
  return { name: GALERA_IMAGE, root, programs: {}, writable: ['/run/mysqld', '/var/lib/mysql'] };
}

export function openLdapImage(): Image {
  const commands = ['install_packages slapd ldap-utils', 'rm -r /var/lib/ldap'];
  const root = debianRoot({ name: 'openldap', commands }, minimalRoot('bookworm'));
  return { name: 'example.com/openldap:2.5.13', root, programs: {} };
}

function filesIn(folder: string, pattern: RegExp): string[] {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => pattern.test(name));
  return names.sort().map((name) => join(folder, name));
}

function inPlace(paths: readonly string[]): Record<string, string> {
  return Object.fromEntries(paths.map((path) => [path, path]));
}
