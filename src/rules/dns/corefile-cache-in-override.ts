import type { ServerBlock } from '../../model/corefile/cst';
import { directives } from '../../model/corefile/server-block';
import { type CorefileView, corefileViews, problemAt } from '../../model/objects/corefiles';
import { causing } from '../../text/message';
import type { Rule } from '../rule';

/** Whether an import pattern such as `custom/*.override` matches the file of this ConfigMap key. */
function importsFile(pattern: string, key: string): boolean {
  const [prefix, suffix] = pattern.split('/').at(-1)!.split('*');
  return suffix === undefined ? prefix === key : key.startsWith(prefix) && key.endsWith(suffix);
}

/** The server blocks of the main Corefile that have imports; undefined if that Corefile is not in the manifests. */
function importingBlocks(views: readonly CorefileView[]): readonly ServerBlock[] | undefined {
  const main = views.find(({ role, object }) => role === 'main' && object.metadata.name === 'coredns');
  return main?.file.blocks.filter(({ imports }) => imports.length > 0);
}

export const corefileCacheInOverride: Rule = {
  id: 'corefile-cache-in-override',
  severity: 'error',
  title: 'no override adds a second cache to a server block',
  source:
    'Azure/AKS#3661; coredns v1.15.0 plugin/cache/setup.go ErrOnce; cases 71 and 72 of test/model/corefile/cases.json, refused by CoreDNS 1.15.0',
  all: (all, report) => {
    const views = corefileViews(all);
    const importing = importingBlocks(views);
    const filled = new Set<ServerBlock>();
    for (const view of views.filter(({ role, file }) => role === 'override' && file.errors.length === 0)) {
      const [cache] = view.file.blocks.flatMap((block) => directives(block, 'cache'));
      if (!cache) continue;
      const blocks = importing?.filter(({ imports }) =>
        imports.some(({ pattern }) => importsFile(pattern.text, view.key)),
      );
      const taken = blocks?.some((block) => filled.has(block) || directives(block, 'cache').length > 0) ?? true;
      blocks?.forEach((block) => filled.add(block));
      if (!taken) continue;
      report(
        problemAt(view, cache.name, {
          message: causing(
            `${view.key} is read inside a server block that already has a cache, and CoreDNS allows only one`,
            'it exits at its next start',
          ),
          fix: 'give the zone a separate server block with its own cache, under a key that ends in .server',
        }),
      );
    }
  },
};
