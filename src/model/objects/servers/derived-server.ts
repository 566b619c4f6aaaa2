// Many images add extensions to the official image of a server, under names that no list can keep up with.
import { SOFTWARE, type Server, serverOf } from '../../../facts';
import { vendorServerOf } from '../../../facts/catalogs/vendors';
import { TOOL, isHelperImage } from '../../../facts/helpers';
import { parseImage } from '../../../facts/image';
import type { SoftwareFacts } from '../../../facts/software';
import { type Version, versionOf } from '../../../facts/upgrades/version';
import { text } from '../../values/json';
import { containerCommands } from '../containers/container-commands';
import { containerConfig } from '../containers/container-config';
import { startOf } from '../containers/server-start';
import type { ContainerView, SetView } from '../set-view';
import { isWithin, mountsOf, normalPath } from '../storage/mounts';

export interface DerivedServer extends Server {
  /** Undefined if the tag does not show the version of the server. */
  readonly version?: Version;
}

const WITH_DERIVED_IMAGES = SOFTWARE.filter(({ derivedImages }) => derivedImages);

/**
 * The server that an unknown image is built on. The container must mount the server's data directory, must not run
 * another program, and must show the server in its tag, its image name or its variables.
 */
export function derivedServerIn(set: SetView, holder: ContainerView): DerivedServer | undefined {
  return WITH_DERIVED_IMAGES.map((software) => asDerivedFrom(software, set, holder)).find(Boolean);
}

function asDerivedFrom(software: SoftwareFacts, set: SetView, holder: ContainerView): DerivedServer | undefined {
  const signs = software.derivedImages!;
  const image = text(holder.container.image) ?? '';
  const { repository, tag } = parseImage(image);
  const name = repository.split('/').at(-1)!;
  if (mountsOf(holder).length === 0 || isHelperImage(image) || TOOL.test(name) || signs.tools.test(name)) {
    return undefined;
  }

  const isNamed = signs.name.test(name);
  const version = versionOf(tag, signs.tag) ?? (isNamed ? versionOf(tag, signs.leadingVersion) : undefined);
  const server = vendorServerOf(image) ?? serverOf(`${software.images[0]}:${version?.join('.') ?? 'latest'}`)!;
  if (server.software.id !== software.id || !mountsDataOf(server, set, holder)) return undefined;
  if (startOf(holder, containerCommands(set, holder), software.programs ?? []).by === 'unknown') return undefined;

  const variables = [...containerConfig(set, holder).variables.keys()];
  const has = (pattern: RegExp): boolean => variables.some((variable) => pattern.test(variable));
  const isShown = version !== undefined || ((isNamed || has(signs.variables)) && !has(signs.clientVariables));
  return isShown ? { ...server, version } : undefined;
}

function mountsDataOf({ software, fact }: Server, set: SetView, holder: ContainerView): boolean {
  const { settings = [], directory } = fact(software.data)!;
  const { variables } = containerConfig(set, holder);
  const stated = settings.flatMap((name) => variables.get(name)?.value ?? []);
  const usual = [directory!, ...(software.directories ?? [])];
  // A mount further up, such as /var/lib, may be there for any program.
  const holdsData = (at: string): boolean =>
    usual.includes(normalPath(at)) || stated.some((each) => isWithin(each, at));
  return mountsOf(holder).some(({ at, mount }) => at && mount.readOnly !== true && holdsData(at));
}
