// Finds secrets in programs, SQL and the directives of web servers, where a name and its value are separate arguments.
// The patterns use bounded repetition, so that matching takes linear time.
import { isSecretName, isSecretSetting } from './names';
import { type Span, endOf } from './spans';
import { unlessOrdinary, valuesAfter, wordAt } from './value-extent';

const STRING = /"((?:[^"\\\n]|\\.){0,2000})"|'((?:[^'\\\n]|\\.|''){0,2000})'/g;
const STRING_HERE = new RegExp(STRING.source, 'y');

/** In each pattern, the first group is a name, and a string with its value follows the match. */
const BEFORE_A_STRING = [
  // A call or a tuple: `define('NAME', `, `getenv("NAME", default=`, and Erlang's `{name, <<`.
  /\(\s{0,80}["':]([\w.-]{2,200})["']?\s{0,80},\s{0,80}(?:\w{1,20} ?[=:] ?)?[bru]?(?=["'])/g,
  /\{\s{0,80}(?:<<)?["']?([\w.-]{2,200})["']?(?:>>)?,\s{0,80}(?:<<)?(?=["'])/g,
  // An index, a default or a comparison: `config['name'] = `, `env.NAME || `, `$name != `.
  /(?<![\w.-])([\w.-]{2,200})(?:["']\][ \t]{0,40}=>?|(?:["'][\])])?[ \t]{0,40}(?:\|\|=?|\?[?:]|\bor\b|[!=]==?))[ \t]{0,40}(?=["'])/g,
];

/** A directive that sets a header or variable, such as nginx's `proxy_set_header` or Apache's `RequestHeader set`. */
const SETS_NAME =
  /(?:header(?:_up|_down)?(?:[ \t]+(?:set|add|append))?|_param|^[ \t]*(?:set|setenv|env))[ \t]+["'$]?([\w-]{2,200})["']?[ \t]+(?![=:]|(?:for|to)\b)/gim;
const NGINX_VARIABLE = /^\$[a-z]+(?:_[a-z\d]+)+$/;

const INSERT = /\b(?:insert|replace)\s[^;()]{1,200}\(([^;()]{1,2000})\)\s{0,80}values\s{0,80}(?=\()/gi;
/** A string, a bracket, a comma or the end of an SQL statement. */
const SQL_TOKEN = new RegExp(`${STRING.source}|[(),;]`, 'g');

/** A call or an index with a string, such as `os.environ.get("NAME", "default")`, up to the end of its line. */
const EXPRESSION = /[$A-Za-z_][\w.:>-]{0,80}[([] ?["'].{0,1000}[)\]].{0,200}/y;

export function spansInCode(text: string): Span[] {
  const inserts = [...text.matchAll(INSERT)];
  return [
    ...BEFORE_A_STRING.flatMap((before) => valuesOfNames(before, text, (start) => stringAt(text, start))),
    ...valuesOfNames(SETS_NAME, text, (start) => {
      const value = wordAt(text, start);
      return NGINX_VARIABLE.test(text.slice(value.start, value.end)) ? undefined : value;
    }),
    ...inserts.flatMap((insert, i) => insertedSecrets(text.slice(0, inserts[i + 1]?.index), insert)),
  ];
}

/**
 * If a secret is assigned an expression, the span from its first to its last string that is not the name of a setting.
 * The span is empty if there is no such string, and undefined if no expression begins at `start`.
 */
export function stringsOfExpression(text: string, start: number): Span | undefined {
  EXPRESSION.lastIndex = start;
  const [expression] = EXPRESSION.exec(text) ?? [];
  if (expression === undefined) return undefined;
  const strings = [...expression.matchAll(STRING)];
  const looksUp = /env|get|fetch|conf|setting|propert|lookup/i.test(expression.slice(0, strings[0]?.index));
  const values = strings.slice(looksUp ? 1 : 0).map((match) => contentOf(match, start));
  return values.length === 0 ? { start, end: start } : { start: values[0].start, end: values.at(-1)!.end };
}

function valuesOfNames(before: RegExp, text: string, valueAt: (start: number) => Span | undefined): Span[] {
  return valuesAfter(before, text, (match) =>
    isSecretName(match[1]) ? unlessOrdinary(match[1], text, valueAt(endOf(match))) : undefined,
  );
}

function stringAt(text: string, start: number): Span | undefined {
  STRING_HERE.lastIndex = start;
  const match = STRING_HERE.exec(text);
  return match === null ? undefined : contentOf(match);
}

function contentOf(string: RegExpMatchArray, offset = 0): Span {
  return { start: offset + string.index! + 1, end: offset + endOf(string) - 1 };
}

/** The strings in each row of an INSERT statement that belong to a column with a secret name. */
function insertedSecrets(text: string, insert: RegExpMatchArray): Span[] {
  const columns = insert[1].split(',').map((column) => column.replace(/[\s"`\\]/g, ''));
  if (!columns.some(isSecretName)) return [];
  const spans: Span[] = [];
  let [depth, column, end] = [0, 0, endOf(insert)];
  SQL_TOKEN.lastIndex = end;
  for (let match = SQL_TOKEN.exec(text); match !== null; match = SQL_TOKEN.exec(text)) {
    const [token, doubleQuoted, value = doubleQuoted] = match;
    const isNextRow = '(,'.includes(token) && text.slice(end, match.index).trim() === '';
    if (token === ';' || (depth === 0 && !isNextRow)) break;
    end = endOf(match);
    if (token === '(') depth++;
    else if (token === ')') depth--;
    else if (token === ',' && depth <= 1) column = depth === 0 ? 0 : column + 1;
    else if (value !== undefined && isSecretSetting(columns[column] ?? '', value)) spans.push(contentOf(match));
  }
  return spans;
}
