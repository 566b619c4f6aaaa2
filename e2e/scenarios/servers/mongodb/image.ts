import { resolve } from 'path';
import { condaPackages } from '../../../harness/build/conda-packages';
import { npmPackages } from '../../../harness/build/npm-packages';
import { condaPrograms } from '../../../harness/images/conda';
import { DEFAULT_TEXTS, Image } from '../../../harness/images/image';

const SHELL = resolve(__dirname, '../../../harness/images/mongodb/mongosh.sh');

/** The image that the example names, with conda-forge's build of that version and the variable of the published one. */
export function mongoDbImage(): Image {
  const { programs, links } = condaPrograms(condaPackages('mongodb=8.0.23'), ['mongod']);
  return {
    name: 'mongo:8.0.23',
    programs: { ...programs, '/usr/bin/node': process.execPath, '/usr/bin/mongosh': SHELL },
    links,
    folders: { '/opt/mongosh': npmPackages('mongosh') },
    variables: { GLIBC_TUNABLES: 'glibc.pthread.rseq=0' },
    texts: { '/etc/passwd': `${DEFAULT_TEXTS['/etc/passwd']}mongodb:x:999:999::/data/db:/bin/sh\n` },
  };
}
