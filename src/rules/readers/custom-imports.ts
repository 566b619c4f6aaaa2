import type { CorefileView } from './corefiles';
import type { Import, ServerBlock } from '../../model/corefile/cst';
import { parse } from '../../model/corefile/parse';
import { DNS_PODS_ON_OTHER_PORTS } from '../../model/identity/dns-pods';

/**
 * What the Corefiles of AKS, k3s, DigitalOcean and Gardener have in common. Gardener uses the port 8053 and the others
 * use 53. The arguments of the plugins do not matter here.
 */
const PLATFORM_COREFILE = `.:53 .:${DNS_PODS_ON_OTHER_PORTS.gardener.port} {
    errors
    health
    ready
    kubernetes
    prometheus
    forward . /etc/resolv.conf
    cache
    loop
    reload
    loadbalance
    import custom/*
}`;

let assumedBlocks: readonly ServerBlock[] | undefined;

/** The Corefile that imports the keys of `coredns-custom`. */
export class ImportingCorefile {
  /** The ConfigMap `coredns`; undefined if it is not in the manifests, so that the platforms' Corefile is assumed. */
  public readonly main?: CorefileView;
  public readonly blocks: readonly ServerBlock[];
  private readonly withImports: readonly ServerBlock[];

  constructor(views: readonly CorefileView[]) {
    this.main = views.find(({ role, object }) => role === 'main' && object.metadata.name === 'coredns');
    this.blocks = this.main?.file.blocks ?? (assumedBlocks ??= parse(PLATFORM_COREFILE).blocks);
    this.withImports = this.blocks.filter(({ imports }) => imports.length > 0);
  }

  /** The server blocks into which a key with the role `override` is read. */
  public blocksReading({ key }: CorefileView): readonly ServerBlock[] {
    return this.withImports.filter(({ imports }) => imports.some((line) => importsKey(line, key)));
  }

  /** Whether the server blocks of a key with the role `server` are added to the Corefile. */
  public addsBlocksOf({ key }: CorefileView): boolean {
    return this.main?.file.imports.some((line) => importsKey(line, key)) ?? true;
  }
}

/** Whether a pattern such as `custom/*.override` matches the file of this ConfigMap key. */
function importsKey({ pattern }: Import, key: string): boolean {
  const [prefix, suffix] = pattern.text.split('/').at(-1)!.split('*');
  return suffix === undefined ? prefix === key : key.startsWith(prefix) && key.endsWith(suffix);
}
