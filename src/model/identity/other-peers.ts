// A peer list without the pod that reads it. A script computes it at run time, and a file gets it during the synth.
import { shellWord } from './shell-word';

/** The entries of all members, from which each pod's list is made. */
export interface OtherPeers {
  readonly members: ReadonlyArray<{ readonly pod: string; readonly entry: string }>;
  readonly separator: string;
}

/** How each result of `otherPeersInShell()` begins. */
export const OTHER_PEERS_START = '$(other_peers=;';

export function otherPeersOf({ members, separator }: OtherPeers, ownName: string): string {
  return members
    .filter(({ pod }) => pod !== ownName)
    .map(({ entry }) => entry)
    .join(separator);
}

/**
 * A command substitution that prints the same text as `otherPeersOf()`. It has each entry only once, runs no program,
 * and has no `${…}`, which Flux would replace. Its variable holds the separator once an entry has been printed.
 */
export function otherPeersInShell({ members, separator }: OtherPeers, nameEnv: string): string {
  const steps = members.map(
    ({ pod, entry }) =>
      ` [ "$${nameEnv}" = ${shellWord(pod)} ] || { printf %s "$other_peers" ${shellWord(entry)}; other_peers=${shellWord(separator)}; };`,
  );
  return `${OTHER_PEERS_START}${steps.join('')})`;
}

const SHELL_WORD = String.raw`(?:[^\s';\\]|'[^']*'|\\')+`;
const STEP = String.raw` \[ "\$\w+" = ${SHELL_WORD} \] \|\| \{ printf %s "\$other_peers" (${SHELL_WORD}); other_peers=(${SHELL_WORD}); \};`;
const SUBSTITUTION = new RegExp(String.raw`\$\(other_peers=;(?:${STEP})*\)`, 'g');

/**
 * Replaces each result of `otherPeersInShell()` with the entries of all members, still quoted for a shell. The rules
 * would otherwise take it for unknown arguments, and say nothing about the settings that a command lacks.
 */
export function withAllPeers(word: string): string {
  return word.replace(SUBSTITUTION, (substitution) => {
    const steps = [...substitution.matchAll(new RegExp(STEP, 'g'))];
    return steps.map(([, entry]) => entry).join(steps[0]?.[2]);
  });
}

/** Shortens each result of `otherPeersInShell()` to its beginning, so that its own quotes are not taken for the script's. */
export function withBareOtherPeers(script: string): string {
  return script.replace(SUBSTITUTION, () => `${OTHER_PEERS_START})`);
}

/** Replaces the command substitutions in the text of a pod's file with that pod's lists. */
export function withOtherPeers(text: string, lists: Iterable<[string, OtherPeers]>, ownName: string): string {
  let result = text;
  for (const [inShell, peers] of lists) result = result.split(inShell).join(otherPeersOf(peers, ownName));
  return result;
}
