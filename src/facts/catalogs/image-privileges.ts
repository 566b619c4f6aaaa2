// What images need from their security context, from all tables.
import { SOFTWARE } from '..';
import { presumedSoftwareOf } from './image-users';
import { memoized } from '../../text/memoized';
import type { Privileges } from '../privileges';
import { applicationOf } from '../recognition';
import type { ImageUser } from '../software';

export interface KnownPrivileges extends Privileges {
  readonly title: string;
  readonly programs: readonly string[];
  readonly user?: ImageUser;
  /** False for an image of the same name in another registry, which may be built differently. */
  readonly original: boolean;
}

/** Undefined if the facts do not say what an image needs. */
export const privilegesOf = memoized((image: string): KnownPrivileges | undefined => {
  const recognised = presumedSoftwareOf(image);
  if (recognised === undefined) return undefined;
  const { id, user, original } = recognised;
  // A variant of a server's image whose user is unknown may also have another entry point.
  const server = user && SOFTWARE.find((each) => each.id === id);
  const facts = applicationOf(image)?.value ?? server;
  const programs = server?.programs ?? server?.startup?.programs ?? [];
  return facts?.privileges && { title: facts.title, programs, user, original, ...facts.privileges };
});
