import { closedOnOptionLine, openedOnNextLine } from './braces';
import { Corefile, Directive, ServerBlock } from './cst';
import { Token } from './lexer';
import { PLUGIN_SHAPES, ArgumentShape } from './plugin-arguments';
import { nameProblem } from './plugin-names';
import { blockZones, directives, sharesZones } from './server-block';
import { atLeast, CoreDnsRelease, versionText } from './version';
import { hasVariable, keyAddress, keyProblem, zoneOf } from './zone';

/** A reason why CoreDNS fails to start although the Corefile parses. */
export interface StartProblem {
  readonly code:
    | 'unknown-plugin'
    | 'plugin-twice'
    | 'plugin-arguments'
    | 'one-line-block'
    | 'brace-next-line'
    | 'cache-malformed'
    | 'kubernetes-zone'
    | 'zone-name'
    | 'zone-twice';
  readonly token: Token;
  readonly message: string;
  readonly fix: string;
  /** The first CoreDNS version that fails to start, if older versions accept the configuration. */
  readonly until?: CoreDnsRelease;
}

/** A plugin that only a custom build of CoreDNS can have. */
export interface ForeignPlugin {
  readonly token: Token;
  readonly message: string;
  readonly fix: string;
}

/** Plugins of cluster DNS that a server block may have once (plugin.ErrOnce), from 1.8.0 to 1.15.0. */
export const ONCE: ReadonlySet<string> = new Set([
  'cache',
  'dnssec',
  'errors',
  'hosts',
  'kubernetes',
  'loop',
  'nsid',
  'pprof',
  'prometheus',
  'ready',
]);
/**
 * Rarer plugins that CoreDNS 1.15.0 allows once in a server block. They are no start problem, because `CoreDnsPatch`
 * accepts Corefiles that repeat them, and older versions of CoreDNS have not been tried.
 */
const ALSO_ONCE: ReadonlySet<string> = new Set(['grpc', 'shed', 'tsig', 'view']);

/**
 * What a server block may not have a second time: the name of the plugin, or `bind` with its addresses. Undefined for a
 * plugin that may be repeated.
 */
export function uniquePart({ name, args }: Directive): string | undefined {
  if (name.text === 'bind') return written([name, ...args]);
  return ONCE.has(name.text) || ALSO_ONCE.has(name.text) ? name.text : undefined;
}

/** Plugins known to stop CoreDNS from starting if their `{` is on the next line. */
export const REFUSING_NEXT_LINE: ReadonlySet<string> = new Set([
  'cache',
  'kubernetes',
  'hosts',
  'health',
  'forward',
  'template',
]);
/** Plugins that read only their first directive in a server block (plugin/reload/setup.go). */
const READS_FIRST: ReadonlySet<string> = new Set(['bufsize', 'reload']);
/** Plugins for which a `}` on the line of an option closes the block instead of becoming an argument. */
const READS_BRACES: ReadonlySet<string> = new Set(['forward']);
/** Matches reverse zones. `in-addr.arpa` and `ip6.arpa` themselves do not count: plugin/pkg/dnsutil/reverse.go. */
const REVERSE = /\.(?:in-addr|ip6)\.arpa$|\/\d+$/;

function written(words: readonly Token[]): string {
  return words.map(({ text }) => text || '""').join(' ');
}

function isKnown(words: readonly Token[]): boolean {
  return !words.some(({ text }) => hasVariable(text));
}

function taken({ accepts }: ArgumentShape, args: readonly Token[]): boolean {
  return accepts(args.map(({ text }) => text));
}

class StartProblemFinder {
  public readonly problems: StartProblem[] = [];
  public readonly foreign: ForeignPlugin[] = [];
  private readonly reportedTokens = new Set<Token>();
  private readonly served = new Map<string, number>();

  public constructor(private readonly file: Corefile) {}

  public read(): void {
    for (const block of this.file.blocks) {
      this.keys(block);
      const seen = new Set<string>();
      for (const directive of block.directives) {
        const { name } = directive;
        const again = seen.size === seen.add(name.text).size;
        if (again && ONCE.has(name.text)) {
          this.addProblem(
            'plugin-twice',
            name,
            `a second ${name.text} in one server block: CoreDNS does not start`,
            `keep one ${name.text}, with the options of both`,
          );
        } else if (openedOnNextLine(directive) && REFUSING_NEXT_LINE.has(name.text)) {
          this.openedLate(directive);
        } else if (!hasVariable(name.text)) {
          this.name(directive);
        }
        if (!again || !READS_FIRST.has(name.text)) this.arguments(directive);
        if (name.text === 'kubernetes') this.kubernetes(directive, block);
      }
    }
  }

  /** Records a problem once per token, even if several server blocks import the snippet that contains it. */
  private addProblem(
    code: StartProblem['code'],
    token: Token,
    message: string,
    fix: string,
    until?: CoreDnsRelease,
  ): void {
    if (this.reportedTokens.size !== this.reportedTokens.add(token).size) {
      this.problems.push({ code, token, message, fix, ...(until && { until }) });
    }
  }

  private keys(block: ServerBlock): void {
    for (const { text, token } of block.keys.filter((key) => !hasVariable(key.text))) {
      const problem = keyProblem(text);
      if (problem !== undefined) {
        this.addProblem(
          'zone-name',
          token,
          `${text}: ${problem}, and CoreDNS does not start`,
          /\{$/.test(text) ? `write ${text.replace(/\{$/, ' {')}` : 'write a zone, then optionally a port',
        );
      } else if (!sharesZones(block)) {
        const before = this.served.get(keyAddress(text));
        if (before === undefined) {
          this.served.set(keyAddress(text), token.line);
        } else {
          this.addProblem(
            'zone-twice',
            token,
            `${text} is already served by the server block on line ${before}: CoreDNS does not start`,
            'merge the two server blocks, or give this one another zone or port',
          );
        }
      }
    }
  }

  private openedLate({ name, args, tokens }: Directive): void {
    this.addProblem(
      name.text === 'cache' ? 'cache-malformed' : 'brace-next-line',
      tokens[args.length + 1],
      `the "{" of ${name.text} is on the next line: CoreDNS does not start`,
      `write "{" on the line of ${name.text}`,
    );
  }

  private name({ name }: Directive): void {
    const problem = nameProblem(name.text, this.file.reading.version);
    if (!problem) return;
    const message = `${name.text || '""'}: ${problem.message}`;
    if (problem.surely) {
      this.addProblem('unknown-plugin', name, message, problem.fix, problem.until);
    } else if (this.reportedTokens.size !== this.reportedTokens.add(name).size) {
      this.foreign.push({ token: name, message, fix: problem.fix });
    }
  }

  private arguments(directive: Directive): void {
    const {
      name: { text: plugin },
      name,
      args,
      block,
      imports,
    } = directive;
    const shape = PLUGIN_SHAPES.get(plugin);
    const code = plugin === 'cache' ? 'cache-malformed' : 'plugin-arguments';
    // An imported file may add options that are not visible here.
    if (!shape || imports.some((line) => !line.snippet)) return;
    if (shape.args && isKnown(args) && !taken(shape.args, args)) {
      this.addProblem(
        code,
        args[0] ?? name,
        `CoreDNS does not start with ${written([name, ...args])}`,
        `give ${plugin} ${shape.args.takes}`,
      );
    }
    if (!shape.options) return;
    const before = this.problems.length;
    const shared = closedOnOptionLine(directive);
    const nested = block?.options.some(({ name: { text } }) => text === '{' || text === '}');
    for (const option of block?.options ?? []) {
      const last = shared !== undefined && option === block!.options.at(-1) && !READS_BRACES.has(plugin);
      const words = last ? [...option.args, shared] : option.args;
      if (!isKnown([option.name, ...option.args])) continue;
      const known = Object.hasOwn(shape.options, option.name.text) ? shape.options[option.name.text] : undefined;
      const until =
        shape.retired && Object.hasOwn(shape.retired, option.name.text) ? shape.retired[option.name.text] : undefined;
      if (until) {
        const { version } = this.file.reading;
        if (version && !atLeast(version, until)) continue;
        this.addProblem(
          code,
          option.name,
          `${plugin} no longer has the option ${option.name.text}: CoreDNS ${versionText(until)} and later does not start`,
          'remove it',
          until,
        );
      } else if (!known) {
        this.addProblem(
          code,
          option.name,
          `${plugin} has no option ${written([option.name, ...words])}: CoreDNS does not start`,
          `write one of ${Object.keys(shape.options).join(', ')}`,
        );
      } else if (!taken(known, words)) {
        this.addProblem(
          last && code !== 'cache-malformed' ? 'one-line-block' : code,
          option.name,
          `CoreDNS does not start with ${written([option.name, ...words])} of ${plugin}`,
          last
            ? 'write each option on its own line, and "}" alone on the last'
            : `give ${option.name.text} ${known.takes}`,
        );
      }
      // Options after a nested brace cannot be attributed to the plugin, so stop at the first problem.
      if (nested && this.problems.length > before) return;
    }
  }

  private kubernetes({ name, args }: Directive, block: ServerBlock): void {
    if (!isKnown(args) || (args.length === 0 && block.keys.some(({ text }) => hasVariable(text)))) return;
    const zones = args.length > 0 ? args.map(({ text }) => zoneOf(text)) : blockZones(block);
    if (zones.every((zone) => REVERSE.test(zone))) {
      this.addProblem(
        'kubernetes-zone',
        args[0] ?? name,
        `${written([name, ...args])} has only reverse zones: CoreDNS does not start`,
        'write the cluster domain in front of them',
      );
    }
  }
}

const readers = new WeakMap<Corefile, StartProblemFinder>();

function reader(file: Corefile): StartProblemFinder {
  let known = readers.get(file);
  if (!known) {
    readers.set(file, (known = new StartProblemFinder(file)));
    known.read();
  }
  return known;
}

/** All problems that stop CoreDNS from starting, in source order. */
export function startProblems(file: Corefile): readonly StartProblem[] {
  return reader(file).problems;
}

/** The uses of plugins that stock CoreDNS lacks, one per source position. */
export function foreignPlugins(file: Corefile): readonly ForeignPlugin[] {
  return reader(file).foreign;
}

/** Whether a server block has a plugin that stock CoreDNS lacks, and that may answer in the place of any other. */
export function hasForeignPlugin(file: Corefile, block: ServerBlock): boolean {
  return foreignPlugins(file).some(({ token }) => directives(block, token.text).length > 0);
}
