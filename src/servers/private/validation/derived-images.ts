import { acceptableError, warning } from './warning';
import { parseImage } from '../../../facts/image';
import { IMAGE_LIMITED } from '../../../rules/rule';
import type { DeclarationProblem } from '../../../workload/stages/problem';
import type { AnyServerProps, ServerDefinition } from '../definition';

/** Matches Immich's Postgres image. Tags such as `17-vectorchord0.4.3` also identify it in another registry. */
const IMMICH = /(^|\/)immich-app\/postgres:|:.*vectorchord/;
/** Matches VectorChord's own image, which preloads the extension in its `CMD`. */
const VCHORD = /(^|\/)vchord-postgres:/;
const TIMESCALE = /(^|\/)timescaledb(-ha)?:/;

/** Reports images derived from Postgres that need something that the `Postgres` class does not provide. */
export function* derivedImageWarnings(
  props: AnyServerProps,
  { software }: ServerDefinition,
): Iterable<DeclarationProblem> {
  const { image, settings = {}, backup, restoreFrom } = props;
  if (image === undefined || software.id !== 'postgres') return;
  const { repository, tag } = parseImage(image);
  const name = `${repository}:${tag}`;
  const preloaded = String(settings.shared_preload_libraries ?? '');

  // See postgres/immich-docker-entrypoint.sh and postgres/postgresql.ssd.conf in immich-app/base-images.
  if ((IMMICH.test(name) || VCHORD.test(name)) && !/\bvchord\b/.test(preloaded)) {
    const libraries = [preloaded, 'vchord.so'].filter((library) => library !== '').join(',');
    yield warning(IMAGE_LIMITED, {
      field: 'image',
      message: `${image} loads VectorChord through its ${VCHORD.test(name) ? 'command' : 'entrypoint'}, which this class replaces, so the extension vchord would not work`,
      fix: `write settings: { shared_preload_libraries: '${libraries}' }`,
    });
  }
  // A restore would have to call timescaledb_pre_restore() and timescaledb_post_restore() in each database.
  const hasTimescale = TIMESCALE.test(name) || /\btimescaledb\b/.test(preloaded);
  if (hasTimescale && (backup || restoreFrom)) {
    yield acceptableError(IMAGE_LIMITED, {
      field: backup ? 'backup' : 'restoreFrom',
      message: `${image} contains TimescaleDB, whose hypertables this class cannot restore from a backup or copy from another server`,
      fix: "back up and restore this server with volume snapshots, or with TimescaleDB's own procedure",
    });
  }
}
