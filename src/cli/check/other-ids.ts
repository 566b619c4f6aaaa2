import { RETIRED_IDS } from '../../rules/retired-ids';
import { OF_DECLARATIONS } from '../../rules/rule';
import { manualPage } from '../../text/manual';

/** The ids that docs/reference/hazards.md describes. */
const DATA_HAZARDS = [
  'diff-data-moved',
  'diff-data-deleted',
  'diff-data-format',
  'diff-data-owner',
  'diff-data-zone',
  'diff-data-ephemeral',
  'diff-stored-setting',
  'diff-setting-removed',
  'diff-program-missing',
  'diff-destructive-setting',
  'diff-memory-lowered',
  'diff-replicas-down',
  'diff-replicas-up',
  'diff-pods-overlap',
  'diff-merge-key',
  'diff-account-stays',
  'diff-quorum-restart',
  'diff-sts-removed',
  'diff-kind-changed',
  'diff-sts-rename',
  'diff-namespace',
  'diff-retention-to-delete',
  'diff-claim',
  'diff-claim-removed',
  'diff-volume-removed',
  'diff-namespace-removed',
  'diff-object-removed',
  'diff-database-removed',
  'diff-old-pods-cut-off',
  'diff-claim-exists',
  'diff-service-cluster-ip',
  'diff-service-health-port',
  'diff-service-ip-families',
  'diff-service-selector',
  'diff-service-type',
  'diff-ordinals-start',
  'diff-replicas-removed',
  'diff-prune-order',
  'diff-pdb-removed',
  'diff-pdb-selector',
  'diff-pdb-quorum',
  'diff-rollback',
  'diff-dns-block-removed',
  'diff-dns-key-removed',
  'diff-dns-removed',
  'diff-dns-invalid',
  'diff-build-broken',
  'diff-new-error',
  'diff-unknown-field',
];

/** The hash suffix of a hazard's acceptance id. */
const HASH = /-[0-9a-f]{8}$/;

/** Says where an id comes from that is not a rule of `check`, and which page to read. Undefined if it is none of ours. */
export function aboutOtherId(id: string): string | undefined {
  if (id === 'declaration' || OF_DECLARATIONS.includes(id)) {
    return `${id} is not a rule of check, but a finding that a synth reports about your code; see ${manualPage('guides/findings.md')}`;
  }
  if (RETIRED_IDS.includes(id)) return `${id} is no longer reported, so you can remove it wherever you name it`;
  if (!id.startsWith('diff-')) return undefined;
  const page = DATA_HAZARDS.includes(id.replace(HASH, '')) ? 'reference/hazards.md' : 'guides/changes.md';
  return `${id} is not a rule of check: ids that begin with diff- name the changes that diff reports; see ${manualPage(page)}`;
}
