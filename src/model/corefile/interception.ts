import { Directive, Option, ServerBlock } from './cst';
import { blockZones } from './server-block';
import { covers, hasVariable, zoneOf } from './zone';

/** A plugin that answers for names before the kubernetes plugin sees the query. */
export interface Interception {
  readonly directive: Directive;
  /** What the plugin does, as a sentence about "every name in the zone". */
  readonly message: string;
  readonly fix: string;
}

interface Interceptor {
  /** How many arguments come before the plugin's zones. */
  readonly zonesFrom: number;
  /** Whether the plugin keeps an ordinary query for a name in its zones from reaching the next plugin. */
  readonly keeps: (directive: Directive, zone: string) => boolean;
  readonly fix: string;
}

/** Regular expressions that match every name. Users' expressions are not run, since they may take any time. */
const MATCHES_ALL = /^\^?(?:\.[*+]|\(\.[*+]\))?\$?$/;
const ALL_CLIENTS = ['*', '0.0.0.0/0'];

/**
 * The plugins that can take queries from the kubernetes plugin. CoreDNS runs plugins in the order of its plugin.cfg,
 * wherever they are written, so those that come later there, such as `forward` and `file`, are harmless.
 * e2e/dns/corefile/plugin-behaviour.ts compares this table with CoreDNS.
 */
const INTERCEPTORS: ReadonlyMap<string, Interceptor> = new Map<string, Interceptor>([
  [
    'acl',
    {
      zonesFrom: 0,
      keeps: refusesEveryone,
      fix: 'list the zones after acl, or limit the line to some clients with net',
    },
  ],
  [
    'template',
    {
      zonesFrom: 2,
      keeps: templateKeeps,
      fix: 'list the zones after the class and the type, or give the template both a match for your own names and fallthrough',
    },
  ],
  [
    'hosts',
    {
      zonesFrom: 1,
      keeps: (directive, zone) => !passesOn(directive, zone),
      fix: 'write fallthrough, without zones, as the last line in the block of hosts',
    },
  ],
  [
    'k8s_external',
    {
      zonesFrom: 0,
      keeps: (directive) => optionsNamed(directive, 'fallthrough').length === 0,
      fix: 'give k8s_external a zone outside the cluster domain',
    },
  ],
]);

/**
 * The plugins that keep the addresses of all names in a zone from being looked up.
 *
 * @param block the server block that answers for the zone
 * @param candidates its directives, or those of a file that it imports
 */
export function interceptions(block: ServerBlock, zone: string, candidates = block.directives): Interception[] {
  return candidates.flatMap((directive) => {
    const plugin = directive.name.text;
    const interceptor = INTERCEPTORS.get(plugin);
    if (interceptor === undefined || !isFullyWritten(directive)) return [];
    const ownZones = directive.args.slice(interceptor.zonesFrom).map(({ text }) => zoneOf(text));
    const zones = ownZones.length > 0 ? ownZones : blockZones(block);
    if (!zones.some((each) => covers(each, zone)) || !interceptor.keeps(directive, zone)) return [];
    const message = `${plugin} takes every query for ${zone}, and passes none on to the plugin that knows these names`;
    return [{ directive, message, fix: interceptor.fix }];
  });
}

/** A variable, an imported file or a misplaced brace may hide the option that makes a plugin harmless. */
function isFullyWritten({ tokens, args, block, imports }: Directive): boolean {
  const hasStrayWords = block === undefined && tokens.length > args.length + 1;
  return !hasStrayWords && imports.every(({ snippet }) => snippet) && !tokens.some(({ text }) => hasVariable(text));
}

function optionsNamed({ block }: Directive, name: string): readonly Option[] {
  return block?.options.filter((option) => option.name.text === name) ?? [];
}

/** Only the last `fallthrough` of a plugin counts. */
function passesOn(directive: Directive, zone: string): boolean {
  const zones = optionsNamed(directive, 'fallthrough').at(-1)?.args;
  return zones !== undefined && (zones.length === 0 || zones.some(({ text }) => covers(zoneOf(text), zone)));
}

/** A template answers the names that it matches. For the others it answers SERVFAIL, unless it falls through. */
function templateKeeps(directive: Directive, zone: string): boolean {
  const [queryClass, queryType] = directive.args.map(({ text }) => text);
  if (!['IN', 'ANY'].includes(queryClass) || !['A', 'ANY'].includes(queryType)) return false;
  if (!passesOn(directive, zone)) return true;
  if (optionsNamed(directive, 'expr').length > 0) return false;
  const patterns = optionsNamed(directive, 'match').flatMap(({ args }) => args);
  return patterns.length === 0 || patterns.some(({ text }) => text !== '^$' && MATCHES_ALL.test(text));
}

/** Whether the first line of an `acl` that applies to addresses denies them to all clients. */
function refusesEveryone({ block }: Directive): boolean {
  for (const { name, args } of block?.options ?? []) {
    const words = args.map(({ text }) => text);
    const [types, clients] = [valuesAfter('type', words), valuesAfter('net', words)];
    if (types.length > 0 && !types.includes('A') && !types.includes('*')) continue;
    if (name.text.toLowerCase() === 'allow') return false;
    if (clients.length === 0 || clients.some((each) => ALL_CLIENTS.includes(each))) return true;
  }
  return false;
}

/** The values of one part of an `acl` line, such as `block type A AAAA net 10.0.0.0/8`. */
function valuesAfter(part: string, words: readonly string[]): string[] {
  const values: string[] = [];
  let current: string | undefined;
  for (const word of words) {
    if (['type', 'net'].includes(word.toLowerCase())) current = word.toLowerCase();
    else if (current === part) values.push(word);
  }
  return values;
}
