import { Names, hostFqdn, peerFqdn, peerServiceName, podName, serviceFqdn, shortNames } from './names';
import { stableId, stableUuid } from './stable-id';

/** A placeholder: `{fqdn}`, `{ordinal}`, `{ordinal+1}`; other braces stay as they are. */
const PLACEHOLDER = /\{([a-zA-Z]+)([+-]\d+)?\}/g;

/** Supplies placeholder values, either for a known ordinal at synth time or for the current pod at run time. */
export interface Placeholders {
  /** Value of a placeholder, or undefined where it cannot be known. */
  readonly value: (placeholder: string, offset: number) => string | undefined;
  /** Why a known placeholder has no value here, and what to write instead. */
  readonly reason: (placeholder: string, offset: number) => string;
}

export const PLACEHOLDERS: readonly string[] = [
  'name',
  'fqdn',
  'host',
  'ordinal',
  'service',
  'serviceFqdn',
  'namespace',
  'id',
  'uuid',
  'peer',
  'peerFqdn',
];

/** Placeholders for the per-pod peer Services, which are optional. */
const OF_PEERS: readonly string[] = ['peer', 'peerFqdn'];

export function hasPlaceholder(text: string): boolean {
  return [...text.matchAll(PLACEHOLDER)].some(([, word]) => PLACEHOLDERS.includes(word));
}

/** The first placeholder of a template that names a peer Service. */
export function peerPlaceholder(template: string): string | undefined {
  return [...template.matchAll(PLACEHOLDER)].find(([, word]) => OF_PEERS.includes(word))?.[0];
}

/** An error message for each placeholder in the template that cannot be filled. */
export function templateProblems(template: string, placeholders: Placeholders): string[] {
  const problems: string[] = [];
  for (const [text, word, offset] of template.matchAll(PLACEHOLDER)) {
    if (!PLACEHOLDERS.includes(word)) {
      problems.push(`${text} is not a placeholder (known: ${PLACEHOLDERS.map((p) => `{${p}}`).join(', ')})`);
    } else if (offset && word !== 'ordinal') {
      problems.push(`${text}: only {ordinal} takes an offset`);
    } else if (placeholders.value(word, Number(offset ?? 0)) === undefined) {
      problems.push(`${text}: ${placeholders.reason(word, Number(offset ?? 0))}`);
    }
  }
  return problems;
}

/** Fills in a template. Placeholders that have no value are left as written. */
export function fill(template: string, placeholders: Placeholders): string {
  return template.replace(PLACEHOLDER, (text: string, word: string, offset?: string) => {
    if (!PLACEHOLDERS.includes(word)) return text;
    if (offset && word !== 'ordinal') return text;
    return placeholders.value(word, Number(offset ?? 0)) ?? text;
  });
}

/**
 * Fills in the text of a file. `${name}`, `%{name}` and `{{name}}` belong to the program that reads the file, and are left as written.
 *
 * @param literals further placeholders to leave as written
 */
export function fillFile(template: string, placeholders: Placeholders, literals: readonly string[] = []): string {
  return template.replace(PLACEHOLDER, (text: string, _word: string, _offset: string, at: number) => {
    return isOfProgram(template, at, text) || literals.includes(text) ? text : fill(text, placeholders);
  });
}

function isOfProgram(template: string, at: number, text: string): boolean {
  const [before, after] = [template[at - 1], template[at + text.length]];
  return before === '$' || before === '%' || (before === '{' && after === '}');
}

/**
 * The placeholders that no program is likely to use itself. Only they are checked for typos, because words such as `{post}`
 * and `{names}` are too close to the others.
 */
const DISTINCTIVE: readonly string[] = ['fqdn', 'ordinal', 'serviceFqdn', 'peerFqdn'];

/** The texts in a file that are almost a placeholder, each with the placeholder that was probably meant. */
export function mistypedPlaceholders(
  template: string,
  isTypo: (word: string, other: string) => boolean,
): Map<string, string> {
  const found = new Map<string, string>();
  for (const { 0: text, 1: word, 2: offset = '', index } of template.matchAll(/\{([a-zA-Z]+)( ?[+-] ?\d+)?\}/g)) {
    const similar = DISTINCTIVE.find((each) => each === word || isTypo(each, word));
    const meant = `{${similar}${offset.replace(/ /g, '')}}`;
    if (similar && meant !== text && !isOfProgram(template, index, text)) found.set(text, meant);
  }
  return found;
}

/** The placeholders in a file that are ordinary words, such as `{host}`, and may therefore be meant for its program. */
export function ordinaryPlaceholders(template: string): string[] {
  const isOrdinary = (word: string): boolean => PLACEHOLDERS.includes(word) && !DISTINCTIVE.includes(word);
  const found = [...template.matchAll(PLACEHOLDER)].filter(
    ({ 0: text, 1: word, 2: offset, index }) => !offset && isOrdinary(word) && !isOfProgram(template, index, text),
  );
  return [...new Set(found.map(([text]) => text))];
}

/** Placeholder values for a member whose ordinal is known at synth time. */
export function knownMember(names: Names, ordinal: number): Placeholders {
  const name = podName(names.set, ordinal);
  return {
    reason: () => 'not known',
    value: (word, offset) =>
      common(names, word, name) ??
      (
        {
          ordinal: String(ordinal + offset),
          id: stableId(hostFqdn(names, name)),
          uuid: stableUuid(hostFqdn(names, name)),
        } as Record<string, string>
      )[word],
  };
}

/** Placeholder values based on `$(POD_NAME)`, which the kubelet expands in command, args and env without a shell. */
export function ownByEnv(names: Names, nameEnv: string, ordinalEnv: string | undefined): Placeholders {
  return {
    reason: (word, offset) => {
      if (word !== 'ordinal') return AT_SYNTH;
      const cause = ordinalEnv ? 'the kubelet cannot do arithmetic' : withoutLabel(nameEnv);
      const asked = offset === 0 ? '{ordinal}' : `{ordinal${signed(offset)}}`;
      return (
        `${cause}: start a shell and use selfShell() in its script, as in ${shellForm(asked)}, ` +
        `which also works as a command of byOrdinal()${ordinalEnv ? '; or set ordinalsStart' : ''}`
      );
    },
    value: (word, offset) =>
      common(names, word, `$(${nameEnv})`) ??
      (word === 'ordinal' && offset === 0 && ordinalEnv ? `$(${ordinalEnv})` : undefined),
  };
}

/** Placeholder values for the current pod, as POSIX shell expressions. */
export function ownByShell(names: Names, nameEnv: string): Placeholders {
  return {
    reason: () => AT_SYNTH,
    value: (word, offset) =>
      common(names, word, `\${${nameEnv}}`) ?? (word === 'ordinal' ? ordinalInShell(nameEnv, offset) : undefined),
  };
}

const AT_SYNTH = 'it can be computed only during the synth, not inside the pod: use peers() or byOrdinal()';

/** The error for Kubernetes versions without the pod-index label, where only the pod's name has the ordinal. */
function withoutLabel(nameEnv: string): string {
  return `this Kubernetes version has no pod-index label, and the kubelet cannot extract the ordinal from $(${nameEnv})`;
}

/** An example of a command that passes a placeholder to a program through a shell. */
export function shellForm(placeholder: string): string {
  return `['sh', '-c', 'exec server --id=' + workload.selfShell('${placeholder}')]`;
}

function common(names: Names, word: string, host: string): string | undefined {
  switch (word) {
    case 'name':
      return host;
    case 'fqdn':
      return hostFqdn(names, host);
    case 'host':
      return shortNames(names, host)[0];
    case 'service':
      return names.service;
    case 'serviceFqdn':
      return serviceFqdn(names);
    case 'namespace':
      return names.namespace;
    case 'peer':
      return peerServiceName(host);
    case 'peerFqdn':
      return peerFqdn(names, host);
    default:
      return undefined;
  }
}

function ordinalInShell(nameEnv: string, offset: number): string {
  const ordinal = `\${${nameEnv}##*-}`;
  if (offset === 0) return ordinal;
  return `$((${ordinal}${signed(offset)}))`;
}

function signed(offset: number): string {
  return offset > 0 ? `+${offset}` : String(offset);
}
