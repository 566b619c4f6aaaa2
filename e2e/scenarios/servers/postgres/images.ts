import { readdirSync } from 'fs';
import { dirname, join, resolve } from 'path';
import { POSTGRES_EXPORTER } from '../../../../src/facts/catalogs/versions';
import { runTool } from '../../../harness/build/cached-folder';
import { condaPackages } from '../../../harness/build/conda-packages';
import { skippedBuild } from '../../../harness/build/skipped-builds';
import { condaPrograms } from '../../../harness/images/conda';
import { DEFAULT_TEXTS, Image } from '../../../harness/images/image';
import { DEBIAN_MAJOR, DEBIAN_VARIABLES, postgresRoot } from '../../../harness/images/postgres/debian';

/**
 * The tag under which the tests run each major version. The image for 17 contains Debian's current build, which may be
 * a later patch release.
 */
export const MAJOR_VERSIONS = { 15: '15.18', 16: '16.14', 17: '17.10', 18: '18.6' } as const;

const PROGRAMS = [
  'postgres',
  'initdb',
  'psql',
  'pg_basebackup',
  'pg_resetwal',
  'pg_controldata',
  'pg_ctl',
  'pg_dump',
  'pg_dumpall',
  'pg_isready',
  'pg_restore',
];
/** The programs that the scripts use and that behave differently from BusyBox's. */
const DEBIAN_PROGRAMS = [
  'bash',
  'chmod',
  'df',
  'env',
  'grep',
  'gzip',
  'id',
  'mawk',
  'mv',
  'sed',
  'sort',
  'sync',
  'timeout',
].map((name) => `/usr/bin/${name}`);
const ENTRY_POINT = resolve(__dirname, '../../../harness/images/postgres/docker-entrypoint.sh');
const EXPORTER = '/usr/bin/prometheus-postgres-exporter';
export const NSS_WRAPPER = `/usr/lib/${process.arch === 'arm64' ? 'aarch64' : 'x86_64'}-linux-gnu/libnss_wrapper.so`;

export const POSTGRES_PACKAGES: ReadonlyMap<string, string> = new Map([
  [EXPORTER, 'prometheus-postgres-exporter'],
  [NSS_WRAPPER, 'libnss-wrapper'],
]);

/** An image with the user, the variables, the writable folders and the stop signal of the published Debian image. */
export function serverImage(version: string): Image {
  return version === MAJOR_VERSIONS[DEBIAN_MAJOR] ? debianImage(version) : condaImage(version);
}

function debianImage(version: string): Image {
  return {
    name: `postgres:${version}`,
    root: postgresRoot(),
    programs: { '/usr/local/bin/docker-entrypoint.sh': ENTRY_POINT },
    writable: ['/var/lib/postgresql', '/run/postgresql', DEBIAN_VARIABLES.PGDATA],
    variables: DEBIAN_VARIABLES,
    stopSignal: 'SIGINT',
  };
}

/** conda-forge's build, for the versions that Debian does not have. */
function condaImage(version: string): Image {
  const folder = condaPackages(`postgresql=${version}`);
  const { programs, links } = condaPrograms(folder, PROGRAMS);
  const modules = ['plpgsql.so', 'dict_snowball.so', 'libpqwalreceiver.so', 'pg_stat_statements.so', 'pg_trgm.so'].map(
    (name) => join(folder, 'lib', name),
  );
  const shared = readdirSync(join(folder, 'share'))
    .filter((name) => /\.(sql|bki|sample|txt)$/.test(name))
    .map((name) => join(folder, 'share', name));
  const inPlace = (paths: readonly string[]) => Object.fromEntries(paths.map((path) => [path, path]));
  // The programs look for their files in the temporary folder in which they were installed, before it was renamed.
  const prefix = skippedBuild() ?? dirname(runTool(join(folder, 'bin', 'pg_config'), '--sharedir').trim());
  const major = version.split('.')[0];
  const hasVolumeAtData = Number(major) < 18;
  const data = hasVolumeAtData ? '/var/lib/postgresql/data' : `/var/lib/postgresql/${major}/docker`;
  return {
    name: `postgres:${version}`,
    programs: {
      ...programs,
      ...inPlace([...modules, ...shared, ...DEBIAN_PROGRAMS, NSS_WRAPPER]),
      '/usr/local/bin/docker-entrypoint.sh': ENTRY_POINT,
    },
    links: { ...links, '/bin/bash': '/usr/bin/bash', '/bin/awk': '/usr/bin/mawk', [prefix]: folder },
    folders: {
      ...inPlace(['extension', 'timezonesets', 'tsearch_data', 'zoneinfo'].map((name) => join(folder, 'share', name))),
      // C.utf8 is the only locale that every Debian has, so it stands in for the locale of the published image.
      '/usr/lib/locale/en_US.utf8': '/usr/lib/locale/C.utf8',
    },
    texts: { '/etc/passwd': `${DEFAULT_TEXTS['/etc/passwd']}postgres:x:999:999::/var/lib/postgresql:/bin/bash\n` },
    writable: ['/var/lib/postgresql', '/var/run/postgresql', ...(hasVolumeAtData ? [data] : [])],
    variables: { LANG: 'en_US.utf8', PG_MAJOR: major, PGDATA: data },
    stopSignal: 'SIGINT',
  };
}

/** This image has the tag that the class uses, but contains the older version that Debian has. */
export function exporterImage(): Image {
  return {
    name: POSTGRES_EXPORTER,
    programs: { '/bin/postgres_exporter': EXPORTER },
    entrypoint: ['/bin/postgres_exporter'],
    user: '65534:65534',
  };
}
