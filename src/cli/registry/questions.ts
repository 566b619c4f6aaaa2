// What we ask a registry about one image, and how we read its answers.
import { findInTar } from './tar';
import { type Account, parsePasswd, userOf } from './users';
import { type Json, isMap, list, map, shown, text } from '../../model/values/json';

/** Runs a command of crane for an image, and yields its output. It throws at the end if crane has failed. */
export type Crane = (command: 'manifest' | 'config' | 'export', image: string) => AsyncIterable<Buffer>;

/** What we keep of an image's configuration. The rest, such as its variables and history, may contain secrets. */
export interface ImageConfig {
  readonly user: number | string;
  readonly volumes: readonly string[];
  /** The name under which the layers are found. For an index, it has the digest of the chosen platform. */
  readonly reference: string;
  /** The chosen platform, if the image is an index. */
  readonly platform?: string;
}

/** Registries accept manifests of up to 4 MiB. */
const LARGEST_DOCUMENT = 8 * 1024 * 1024;
const PREFERRED_ARCHITECTURES = ['amd64', 'arm64'];
const DIGEST = /^sha(256|512):[\da-f]+$/;
const MOST_LINKS = 4;

/** Reads the user and the volumes of an image, without downloading a layer. */
export async function readConfig(crane: Crane, image: string): Promise<ImageConfig> {
  const { manifests } = await jsonOf(crane('manifest', image));
  // Left to itself, crane would ask for linux/amd64, and fail for an index that lacks it.
  const chosen = manifests === undefined ? undefined : chooseFrom(list(manifests));
  const reference = chosen ? `${image.split('@')[0]}@${chosen.digest}` : image;
  const { os, rootfs, config } = await jsonOf(crane('config', reference));
  if (!isMap(rootfs)) throw new Error('this is not a container image');
  if (os && os !== 'linux') throw new Error(`this is an image for ${shown(os)}, not for Linux`);
  return {
    user: userOf(text(config?.User) ?? ''),
    volumes: Object.keys(map(config?.Volumes)).sort(),
    reference,
    platform: chosen?.platform && `linux/${text(chosen.platform.architecture)}`,
  };
}

/** Downloads layers until it finds /etc/passwd. The result is undefined if the image has no such file. */
export async function readAccounts(
  crane: Crane,
  { reference }: ImageConfig,
): Promise<Account[] | 'hardLink' | undefined> {
  let path = '/etc/passwd';
  // The target of a link may have gone by already, so each link takes a new download.
  for (let links = 0; links <= MOST_LINKS; links++) {
    const found = await findInTar(crane('export', reference), path);
    if (found === undefined || found === 'hardLink') return found;
    if ('text' in found) return parsePasswd(found.text);
    path = found.linkedTo;
  }
  throw new Error(`it leads through more than ${MOST_LINKS} links`);
}

/** Chooses one image of an index. Attestations, which are listed there too, have the system `unknown`. */
function chooseFrom(entries: readonly Json[]): Json {
  const images = entries.filter(
    (entry) => DIGEST.test(text(entry?.digest) ?? '') && (entry.platform?.os ?? 'linux') === 'linux',
  );
  const preferred = PREFERRED_ARCHITECTURES.flatMap((architecture) =>
    images.filter(({ platform }) => platform?.architecture === architecture),
  );
  const [chosen] = [...preferred, ...images];
  if (chosen === undefined) throw new Error('its index has no image for Linux');
  return chosen;
}

async function jsonOf(output: AsyncIterable<Buffer>): Promise<Record<string, Json>> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of output) {
    size += chunk.length;
    if (size > LARGEST_DOCUMENT) throw new Error("the registry's answer is larger than 8 MiB");
    chunks.push(chunk);
  }
  try {
    return map(JSON.parse(String(Buffer.concat(chunks))));
  } catch {
    // The parser's own message would quote the document.
    throw new Error("the registry's answer is not JSON");
  }
}
