import { claimNames } from '../../model/objects/storage/mounts';
import { type Json, list, map, shown, text } from '../../model/values/json';
import { explained } from '../../text/message';
import { CERTIFICATES } from '../fields/projected';
import { type Rule, since } from '../rule';

const KINDS = ['secret', 'configMap', 'downwardAPI', 'serviceAccountToken'];
/** The source kinds from minor version `CERTIFICATES` on. Older API servers drop the last two. */
const KINDS_LATER = [...KINDS, 'clusterTrustBundle', 'podCertificate'];

export const projectedSourcesValid: Rule = {
  id: 'projected-sources-valid',
  severity: 'error',
  title: 'each source of a projected volume is of one kind, and no two of them write the same file',
  source:
    'kubernetes v1.28.15 pkg/apis/core/validation/validation.go (validateProjectionSources), v1.36.3 L1152, v1.37.3 L1166; v1.28.15 pkg/volume/projected/projected.go (collectData)',
  rejected: since(34),
  set: (set, report, { minor }) => {
    const known = minor < CERTIFICATES ? KINDS : KINDS_LATER;
    const claims = claimNames(set);
    set.volumes.forEach((volume, i) => {
      if (!volume.projected || claims.has(volume.name)) return;
      const files = new Map<string, ProjectedPath>();
      list(volume.projected.sources)
        .map(map)
        .forEach((source, j) => {
          const at = { object: set.object, path: set.podPath('volumes', i, 'projected', 'sources', j) };
          const refused = (message: string, fix: string) =>
            report({
              ...at,
              message: explained(`source ${j} of volume ${shown(volume.name)} ${message}`, 'the pod cannot be created'),
              fix,
            });
          const kinds = known.filter((kind) => (source[kind] ?? undefined) !== undefined);
          if (kinds.length > 1) refused(`has ${kinds.join(' and ')}`, 'write each as a separate source');
          for (const { path, isToken } of writtenBy(source, minor)) {
            const before = files.get(path);
            if (before && (isToken || before.isToken)) {
              report({
                ...at,
                severity: 'warning',
                rejected: false,
                message: explained(
                  `source ${j} of volume ${shown(volume.name)} overwrites the file ${shown(path)} of source ${before.source}`,
                  'containers get a token where they expect the other file, or the other way round',
                ),
                fix: 'use a different path for one of them',
              });
            } else if (before) {
              refused(
                `writes the file ${shown(path)}, which source ${before.source} also writes`,
                'use a different path, or remove one of the two',
              );
            } else {
              files.set(path, { isToken, source: j });
            }
          }
        });
    });
  },
};

interface ProjectedPath {
  readonly isToken: boolean;
  readonly source: number;
}

/**
 * The files that a source writes. Tokens are flagged because the API server does not check their paths for conflicts:
 * the kubelet writes the sources in order, and the last one wins.
 */
function writtenBy(source: Json, minor: number): Array<{ readonly path: string; readonly isToken: boolean }> {
  const { secret, configMap, downwardAPI, serviceAccountToken } = source;
  const files = [secret, configMap, downwardAPI]
    .flatMap((each) => list(map(each).items))
    .map((item) => ({ path: text(map(item).path), isToken: false }));
  const token = { path: text(map(serviceAccountToken).path), isToken: true };
  const certificates = minor < CERTIFICATES ? [] : certificatesOf(source);
  return [...files, token, ...certificates].filter((each): each is { path: string; isToken: boolean } =>
    Boolean(each.path),
  );
}

function certificatesOf({
  clusterTrustBundle,
  podCertificate,
}: Json): Array<{ readonly path: string | undefined; readonly isToken: boolean }> {
  const { credentialBundlePath, keyPath, certificateChainPath } = map(podCertificate);
  return [map(clusterTrustBundle).path, credentialBundlePath, keyPath, certificateChainPath].map((path) => ({
    path: text(path),
    isToken: false,
  }));
}
