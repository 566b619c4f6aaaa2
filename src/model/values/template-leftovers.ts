// Finds traces of a failed Go or Helm template, such as `<no value>`. Scripts and comments may contain them on purpose,
// so a match is only a suspicion.

/** What went wrong: a value was missing, had another type than the format expects, or the text was never rendered. */
export type TemplateFault = 'missing' | 'format' | 'number' | 'unrendered';

export interface Leftover {
  readonly word: string;
  readonly fault: TemplateFault;
}

const SUSPECT = /%!|<no value>|<nil>|map\[|\de\+\d\d|\{\{/;

/** @see pkg.go.dev/fmt (Format errors), pkg.go.dev/text/template (Option, missingkey) */
const LEFTOVERS: ReadonlyArray<readonly [RegExp, TemplateFault]> = [
  [
    /%![A-Za-z]?\((?:MISSING|BADINDEX|BADWIDTH|BADPREC|NOVERB|EXTRA |PANIC=|<nil>|[\w.*[\]{} ]{1,40}=)[^()\n]{0,80}\)/,
    'format',
  ],
  [/<no value>|(?<=[=:/@,] ?["']?|^\s*[\w.-]+ +["']?)<nil>/, 'missing'],
  [/(?<=^|[=:] ?["']?)map\[(?:[\w./-]+:[^\n]{0,80})?\](?=["']?$)/, 'format'],
  // Helm reads numbers as floats, and Go prints large ones like `1e+06`. That is valid in YAML and JSON, so values
  // after a colon are not matched.
  [/(?<=^|^\s*[\w.-]+(?: *= *| +)["']?|-Xm[sx])[1-9](?:\.\d+)?e\+(?:0[6-9]|1\d)(?=[A-Za-z]{0,2}["']?\s*$)/, 'number'],
  [/\{\{-? *(?:\.Values\.|\.Release\.|\.Chart\.|include ")[^{}\n]{0,80}\}\}/, 'unrendered'],
];

/** Lines that may contain a leftover on purpose: comments, and script or template code that searches for one. */
const MAY_MEAN_IT = /^\s*(?:#|\/\/|;|-- )|[=!]=|=~|\b(?:grep|sed|awk|case|if|eq|ne|replace|helm|tpl)\b|["']\)\s/;
/** A comparison in a shell, which has a single equals sign. */
const SHELL_TEST = /(?:^|[\s;(])(?:\[\[?|test) .* = /;
const LONGEST_LINE = 2000;

/** The first leftover of a template in a value, a script or a configuration file. */
export function templateLeftover(text: string): Leftover | undefined {
  if (!SUSPECT.test(text)) return undefined;
  const lines = text.split('\n').filter((line) => line.length <= LONGEST_LINE && SUSPECT.test(line));
  for (const line of lines.filter((each) => !MAY_MEAN_IT.test(each) && !SHELL_TEST.test(each))) {
    for (const [pattern, fault] of LEFTOVERS) {
      const word = pattern.exec(line)?.[0];
      if (word !== undefined) return { word, fault };
    }
  }
  return undefined;
}
