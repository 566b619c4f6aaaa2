import { some } from './allow';
import { metadata } from './metadata';
import type { Allow } from './shape';
import { typed } from './typed';
import { ALONE, ALONE_NEEDS, MODE, sourcesOf } from './volumes';
import { isDnsSubdomain } from '../../model/identity/dns-names';

const modes: Allow = (value: any[], minor) => {
  const isMixed = value.includes('ReadWriteOncePod') && value.some((mode) => mode !== 'ReadWriteOncePod');
  return isMixed ? 'ReadWriteOncePod without other access modes' : some(value, minor);
};

/** A standalone PVC, as opposed to a volume claim template. */
export const PERSISTENT_VOLUME_CLAIM = typed(
  'v1/PersistentVolumeClaim',
  {
    metadata: metadata(isDnsSubdomain, 'a DNS name in lower case'),
    spec: typed(
      'PersistentVolumeClaimSpec',
      { ...ALONE, accessModes: { each: MODE, all: modes } },
      ALONE_NEEDS,
      sourcesOf(() => true),
    ),
  },
  ['spec'],
);
