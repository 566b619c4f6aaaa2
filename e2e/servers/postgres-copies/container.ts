import { dirname, join } from 'path';
import { runTool } from '../../harness/build/cached-folder';
import { condaPackages } from '../../harness/build/conda-packages';
import { DEBIAN_MAJOR, DEBIAN_VARIABLES, postgresRootWithExtensions } from '../../harness/images/postgres/debian';
import { RootContainer, RootImage } from '../../harness/pod/root-container';
import type { Run } from '../../harness/process/run';
import { MAJOR_VERSIONS } from '../../scenarios/servers/postgres/images';

export type Major = keyof typeof MAJOR_VERSIONS;
export type Variables = Readonly<Record<string, string>>;

/** @param major Debian has only one version, so the others are conda-forge's builds */
export function postgresImage(root: string, major: Major = DEBIAN_MAJOR, port = 5432): RootImage {
  const variables = { ...DEBIAN_VARIABLES, PG_MAJOR: `${major}`, PGPORT: `${port}`, PGHOST: '/var/run/postgresql' };
  const writable = ['/var/run/postgresql', '/var/lib/postgresql', '/var/lib/postgresql/data'];
  if (major === DEBIAN_MAJOR) return { root, variables, writable };

  // The build keeps its path from this machine, because its programs look for their files there.
  const installed = condaPackages(`postgresql=${MAJOR_VERSIONS[major]}`);
  const place = dirname(runTool(join(installed, 'bin', 'pg_config'), '--sharedir').trim());
  const PATH = `${place}/bin:${variables.PATH}`;
  return { root, mounts: { [place]: installed }, variables: { ...variables, PATH }, writable };
}

/** The Debian image with pgvector and PostGIS. */
export class Container extends RootContainer {
  public constructor(run: Run, name: string, major: Major, port: number) {
    super(run, name, postgresImage(postgresRootWithExtensions(), major, port));
  }
}
