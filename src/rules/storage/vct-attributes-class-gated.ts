import { map, shown } from '../../model/values/json';
import { causing } from '../../text/message';
import type { Rule } from '../rule';
import { BY_RECREATING } from '../safe-fixes';

/** The minor versions that added `volumeAttributesClassName`, and that stopped dropping it by default. */
const KNOWN = 29;
const KEPT = 34;

export const vctAttributesClassGated: Rule = {
  id: 'vct-attributes-class-gated',
  severity: 'warning',
  title: 'a volume claim template does not rely on volumeAttributesClassName before Kubernetes 1.34',
  source:
    'kubernetes pkg/features/kube_features.go VolumeAttributesClass (off from 1.29, on from 1.34), pkg/api/persistentvolumeclaim/util.go DropDisabledFields',
  set: (set, report, { minor }) => {
    if (minor < KNOWN || minor >= KEPT) return;
    set.claims.forEach((claim, i) => {
      const name = map(claim.spec).volumeAttributesClassName;
      if (name === undefined || name === null || name === '') return;
      report({
        object: set.object,
        path: ['spec', 'volumeClaimTemplates', i, 'spec', 'volumeAttributesClassName'],
        message: causing(
          `volume claim template ${shown(set.claimNameAt(i))} has volumeAttributesClassName ${shown(name)}, but Kubernetes 1.${minor} silently drops that field from every PVC unless the feature gate VolumeAttributesClass is on`,
          'the volumes get only the settings of their StorageClass',
        ),
        fix: `target Kubernetes 1.${KEPT} or later, or remove the field; ${BY_RECREATING}`,
      });
    });
  },
};
