const SEVERAL_WILDCARDS = /\*.*\*|\?.*\?|\[.*\]|\].*\[/s;
/** The part of a pattern before the first `*`. CoreDNS checks its syntax regardless of which files exist. */
const HEAD = /^(?:[^\\*]|\\.)*\\?/s;
/** Each path segment is a separate pattern, so a backslash cannot escape a `/`. */
const WELL_FORMED = /^(?:[^\\[]|\\[^/])*$/s;

/** Normalizes a relative pattern as a path join does: `a/../b` becomes `b`. Absolute patterns are unchanged. */
function joined(pattern: string): string {
  if (pattern.startsWith('/')) return pattern;
  const parts: string[] = [];
  for (const part of pattern.split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  }
  return parts.join('/');
}

/** The error that CoreDNS reports for an invalid import pattern, or undefined if the pattern is valid. */
export function patternProblem(pattern: string): string | undefined {
  const path = joined(pattern);
  if (SEVERAL_WILDCARDS.test(path)) return `Glob pattern may only contain one wildcard (*), but has others: ${pattern}`;
  if (!WELL_FORMED.test(HEAD.exec(path)![0])) return `Failed to use import pattern ${pattern}: syntax error in pattern`;
  return undefined;
}
