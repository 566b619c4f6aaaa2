import type { Corefile, ServerBlock } from '../../model/corefile/cst';
import type { Token } from '../../model/corefile/lexer';
import { shown } from '../../model/values/json';
import { causing } from '../../text/message';
import { endsInUnspacedBrace, overCorefiles } from '../readers/corefiles';
import type { Rule } from '../rule';

/** A token that ends in `{` without a space, such as `cache{`, and whether CoreDNS fails to start because of it. */
interface UnspacedBrace {
  readonly token: Token;
  readonly refused: boolean;
}

/** Options that are also plugin names, and so are still valid directly inside a server block. */
const ALSO_PLUGINS = new Set(['reload', 'tls']);

/** Matches a key for the root zone. CoreDNS rejects an attached `{` there, but accepts it in other zone names. */
const ROOT_KEY = /^(?:[a-z0-9]+:\/\/)?\./i;

/** Finds the tokens whose `{` opens no block because there is no space before it. */
export function unspacedBraces(file: Corefile): UnspacedBrace[] {
  return file.blocks.flatMap((block) => {
    const key = block.open ? undefined : block.keys.at(-1)?.token;
    return [
      ...(key && endsInUnspacedBrace(key) ? [{ token: key, refused: ROOT_KEY.test(key.text) }] : []),
      ...unspacedBracesInBlock(block),
    ];
  });
}

function unspacedBracesInBlock({ directives }: ServerBlock): UnspacedBrace[] {
  return directives.flatMap(({ name, args, block }, at) => {
    const token = args.at(-1) ?? name;
    if (block || !endsInUnspacedBrace(token)) return [];
    const options = directives.slice(at + 1, at + 3);
    return [{ token, refused: token === name || options.some((option) => !ALSO_PLUGINS.has(option.name.text)) }];
  });
}

export const corefileBraceGlued: Rule = {
  id: 'corefile-brace-glued',
  severity: 'error',
  proof: 'no-start',
  title: 'each "{" has a space before it',
  source:
    'coredns/caddy v1.1.4 caddyfile/lexer.go: white space alone ends a word; each form started in CoreDNS 1.15.0, ".:53{" refused by 1.11.1 too',
  all: (all, report) =>
    overCorefiles(all, report, ({ file }, say) => {
      for (const { token, refused } of unspacedBraces(file)) {
        say(token, {
          severity: refused ? 'error' : 'warning',
          message: causing(
            `${shown(token.text)} is one word, so no block opens here`,
            refused ? 'CoreDNS exits at its next start' : 'CoreDNS reads the brace as part of the name',
          ),
          fix: `write ${shown(token.text.replace(/\{$/, ' {'))}`,
        });
      }
    }),
};
