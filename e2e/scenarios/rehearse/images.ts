// Images of clustered servers that have no class, made of BusyBox and conda-forge's builds.
import { resolve } from 'path';
import { condaPackages } from '../../harness/build/conda-packages';
import { condaPrograms } from '../../harness/images/conda';
import { Image } from '../../harness/images/image';

const SCRIPTS = resolve(__dirname, '../../harness/images');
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
