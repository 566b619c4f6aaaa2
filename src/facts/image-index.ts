import { DOCKER_HUB, type ImageName, parseImage } from './image';

/** Words in the name of a folder that holds copies of other people's images. */
const MIRROR =
  /(^|[-_.])(library|mirror(s|ed)?|proxy|cache|remote|virtual|upstream|external|vendor|third[-_]?party|(docker)?hub|docker[-_.]io)($|[-_.])/;
/** Docker also publishes each official image in a folder for each architecture. */
const ARCHITECTURE = /^(amd64|arm32v[5-7]|arm64v8|i386|ppc64le)$/;

export interface IndexedImage<T> {
  readonly value: T;
  /** True for a name that the publisher uses, false for what seems to be a copy. */
  readonly original: boolean;
}

/** Finds the entry for an image by its published name, or by the names that mirrors give to their copies. */
export class ImageIndex<T> {
  private readonly byPublishedName = new Map<string, T>();
  private readonly byRepository = new Map<string, T>();
  private readonly byFlatName = new Map<string, T>();

  /** @param entries published names without a tag, such as `couchdb` and `quay.io/thanos/thanos`, with their values */
  constructor(entries: ReadonlyArray<readonly [name: string, value: T]>) {
    for (const [name, value] of entries) {
      const { repository } = parseImage(name);
      this.byPublishedName.set(name, value);
      this.byRepository.set(repository, value);
      // A mirror may keep the registry as a folder, as in `example.com/registry.k8s.io/etcd`.
      this.byRepository.set(name, value);
      this.byFlatName.set(flatName(repository.includes('/') ? repository : `library/${repository}`), value);
    }
  }

  find(image: ImageName): IndexedImage<T> | undefined {
    const { registry, repository } = image;
    const name = DOCKER_HUB.includes(registry) ? repository.replace(/^library\//, '') : `${registry}/${repository}`;
    const published = this.byPublishedName.get(name);
    const value = published ?? this.copied(image);
    return value === undefined ? undefined : { value, original: published !== undefined };
  }

  private copied({ repository }: ImageName): T | undefined {
    const parts = repository.split('/');
    const [folder, name] = [parts.at(-2), parts.at(-1)!];
    // Any other folder names a publisher or a team, whose image may be a different build.
    const isInMirror = folder === undefined || MIRROR.test(folder) || ARCHITECTURE.test(folder);
    return (
      this.byRepository.get(`${folder}/${name}`) ??
      (isInMirror ? this.byRepository.get(name) : undefined) ??
      this.byFlatName.get(flatName(name))
    );
  }
}

/** The name in a mirror without folders: `rancher/mirrored-coreos-etcd` is a copy of `coreos/etcd`. */
export function flatName(name: string): string {
  return name.replace(/^mirrored-/, '').replace(/[/_]/g, '-');
}
